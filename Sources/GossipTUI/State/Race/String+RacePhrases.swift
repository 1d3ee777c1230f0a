/// The parts of the sentences about a race.
extension [String] {
    /// These sentences as one text, and then with ever fewer of them, so that a pane can choose the
    /// longest text that fits: `["A.", "B."]` gives `["A. B.", "A."]`. Empty sentences are skipped.
    var abridgments: [String] {
        let sentences = filter { !$0.isEmpty }
        return sentences.indices.reversed().map { lastKept in
            sentences[...lastKept].joined(separator: " ")
        }
    }

    /// These names in a phrase: `grid, heap and ring`.
    var joinedWithAnd: String {
        guard count > 1, let last else { return joined() }
        return dropLast().joined(separator: ", ") + " and " + last
    }

    /// Returns these figures with the names of their clusters: `4 hops in heap, 8 hops in grid`.
    /// Equal figures are joined: `4 hops in both`.
    func attributed(to names: [String]) -> String {
        if count > 1, allSatisfy({ $0 == self[0] }) {
            return "\(self[0]) in \(count == 2 ? "both" : "each")"
        }
        return zip(self, names).map { "\($0) in \($1)" }.joined(separator: ", ")
    }
}

extension String {
    /// The cluster's name for use in a sentence, quoted if it has several words.
    var quotedIfSeveralWords: String { contains(" ") ? "'\(self)'" : self }
}

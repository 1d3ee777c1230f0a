/// The recognition of a header such as `source,target,weight`, in a table with one link of a graph
/// in each row. Its headings tell which two columns hold the ends of the links.
extension TableRow {
    /// The headings for the first end of a link, in several languages.
    static let sourceWords: Set = [
        "source", "src", "from", "origin", "start", "sender", "parent", "tail", "von", "quelle",
        "origen", "origem", "origine",
    ]
    private static let targetWords: Set = [
        "target", "tgt", "dst", "dest", "destination", "to", "end", "receiver", "recipient",
        "child", "head", "sink", "neighbor", "neighbour", "nach", "ziel", "destino", "cible",
    ]
    /// The words for a node, which a heading may add to a word for an end: `source_node`.
    static let nodeWords: Set = [
        "node", "id", "name", "vertex", "host", "site", "city", "router", "station", "airport",
    ]

    /// The limit on the number of columns whose headings are examined.
    private static var maxHeadingCount: Int { 100 }
    /// The length at which a heading is cut off before it is examined.
    private static var maxHeadingByteCount: Int { 40 }

    /// The columns whose headings name the two ends of a link; nil if there are none.
    var linkColumns: (source: Int, target: Int)? {
        guard let source = column(for: Self.sourceWords),
            let target = column(for: Self.targetWords), source != target
        else { return nil }
        return (source, target)
    }

    /// Returns the first column whose heading is one of `words`, such as `Source`, or else the
    /// first with a compound of one, such as `from_node` or `FromNodeId`.
    private func column(for words: Set<String>) -> Int? {
        let headings = fields.prefix(Self.maxHeadingCount).map(Self.normalizedHeading)
        if let exact = headings.firstIndex(where: words.contains) { return exact }

        return headings.firstIndex { heading in
            words.contains { word in Self.isCompound(heading, of: word) }
        }
    }

    /// Returns only the letters and digits of `field`, in lower case: `fromnode` for `From_Node`.
    private static func normalizedHeading(_ field: String) -> String {
        let start = String(decoding: field.utf8.prefix(maxHeadingByteCount), as: UTF8.self)
        return start.lowercased().filter { $0.isLetter || $0.isNumber }
    }

    /// Returns true if `heading` is `word` with a word for a node after it or before it, as
    /// `fromnode` and `nodefrom` are. `nodeid` and `ip` count as such words too: `srcip`.
    private static func isCompound(_ heading: String, of word: String) -> Bool {
        let rest: Substring
        if heading.hasPrefix(word) {
            rest = heading.dropFirst(word.count)
        } else if heading.hasSuffix(word) {
            rest = heading.dropLast(word.count)
        } else {
            return false
        }
        return nodeWords.contains(String(rest)) || rest == "nodeid" || rest == "ip"
    }
}

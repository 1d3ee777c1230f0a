import ArgumentParser
import Engine
import Text

/// The translation between the names of a topology's nodes and `n0`, `n1` …, in which faults and
/// commands are parsed and printed.
///
/// A node goes by its name, by its label if that is unique, and by its position, such as `n3`. If a
/// name looks like the position of another node, positions are not accepted.
struct NodeResolver {
    /// Words that mean something else where a node may stand. In quotes, they are names.
    private static let keywords: Set<Substring> = [
        "*", "all", "at", "one", "subset", "minority-third", "minority", "majority",
    ]
    /// The verbs whose first argument is a share or a duration.
    private static let verbsWithQuantity: Set<Substring> = ["loss", "duplicate", "clog"]

    private let names: [String]
    private let shown: [String]
    private let groups: [String]

    /// Creates the resolver; nil if the nodes of `scenario` are called `n0`, `n1` ….
    init?(_ scenario: Scenario) {
        shown = scenario.overlay.nodeNames.list
        guard !shown.isEmpty else { return nil }
        names = scenario.overlay.names.isEmpty ? shown : scenario.overlay.names
        groups = scenario.network.latencyMap?.groups ?? []
    }

    /// True if a name looks like the position of another node.
    private var hasClash: Bool {
        names.indices.contains { index in
            [names[index], shown[index]].contains {
                $0.utf8.first == UInt8(ascii: "n") && $0 != "n\(index)" && Self.isPositions($0[...])
            }
        }
    }

    private static func isPositions(_ word: Substring) -> Bool {
        let ends = word.split(separator: "-", omittingEmptySubsequences: false)
        return ends.count <= 2 && ends.allSatisfy { position($0) != nil }
    }

    private static func position(_ word: Substring) -> Int? {
        Int(digits: word.dropFirst()).flatMap { word == "n\($0)" ? $0 : nil }
    }

    // MARK: Reading

    /// Returns `line`, a verb with its arguments, with positions in place of names.
    ///
    /// Throws a `ValidationError` about an unknown node, unless `allowsOtherWords` is true.
    func numbering(_ line: String, allowsOtherWords: Bool = false) throws -> String {
        try Self.replacingNodes(in: line) { word, mayBeUnit in
            if groups.contains(String(word)) { return String(word) }
            if let nodes = number(word) ?? range(word) { return nodes }
            let isAccepted = Self.isPositions(word) ? !hasClash : allowsOtherWords || mayBeUnit
            if isAccepted { return String(word) }
            let name = word.percentDecoded
            let list = shown.prefix(9).map { $0.contains(" ") ? "\"\($0)\"" : $0 }
            throw ValidationError(
                "there is no node '\(name.visible)'"
                    + name.suggestion(
                        among: Array(shown.prefix(2_000)),
                        or: ": nodes are called \(list.listed(atMost: 8, separator: ", "))"))
        }
    }

    /// Returns `line` with `n0` in place of whatever may be the name of a node.
    static func anonymizing(_ line: String) -> String {
        replacingNodes(in: line) { word, mayBeUnit in
            let isUnit =
                mayBeUnit && (word == "%" || OptionText.span("1\(word)"[...]) != nil)
            return isUnit || isPositions(word) ? String(word) : "n0"
        }
    }

    private static func replacingNodes(
        in line: String, with replace: (_ word: Substring, _ mayBeUnit: Bool) throws -> String
    ) rethrows -> String {
        var (verb, count, isOver) = (Substring(), 0, false)
        return try line.withQuotationsAsWords.replacing(#/[^\s|>,]+/#) { match in
            let word = match.output
            defer { count += 1 }
            if count == 0 { verb = word }
            let hasQuantity = verbsWithQuantity.contains(verb)
            isOver = isOver || word == "at" || verb == "partition"
            if isOver || count < (hasQuantity ? 2 : 1) || keywords.contains(word) {
                return String(word)
            }
            return try replace(word, hasQuantity && count == 2)
        }
    }

    private func number(_ word: Substring) -> String? {
        for name in [word.percentDecoded, String(word)] {
            if let index = names.firstIndex(of: name) ?? shown.firstIndex(of: name) {
                return "n\(index)"
            }
        }
        return nil
    }

    /// Returns a range such as `a-c`; names may have hyphens themselves.
    private func range(_ word: Substring) -> String? {
        for hyphen in word.indices where word[hyphen] == "-" {
            if let first = number(word[..<hyphen]), let last = number(word[hyphen...].dropFirst()) {
                return "\(first)-\(last)"
            }
        }
        return nil
    }

    // MARK: Writing

    /// Returns `line`, which has positions, so that `numbering` gives it back.
    func unambiguous(_ line: String) -> String {
        guard hasClash else { return line }
        return line.replacing(#/[^\s|>,]+/#) { match in
            guard Self.isPositions(match.output) else { return String(match.output) }
            let ends = match.output.split(separator: "-").compactMap(Self.position)
                .map { names.indices.contains($0) ? names[$0] : "n\($0)" }
            let positions = ends.compactMap { Self.position($0[...]) }
            // A parser that does not know the names yet would refuse a descending range.
            let isDescending = positions.count == 2 && positions[0] > positions[1]
            return ends.map { name in
                isDescending || Self.keywords.contains(name[...]) || groups.contains(name)
                    ? name.asLiteralWord : name.percentEncoded()
            }.joined(separator: "-")
        }
    }
}

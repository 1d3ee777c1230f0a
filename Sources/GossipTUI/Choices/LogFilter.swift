import ArgumentParser
import Engine
import Formats

/// The events that the log shows. The user sets it with a command such as `:log faults n3`, or
/// cycles through `ladder` with a key.
struct LogFilter: Hashable {
    /// The kinds to show, in the order of `Journal.Kind.allCases`. If it is empty, the log shows
    /// only the lines that a protocol file prints.
    var kinds = Journal.Kind.allCases
    /// Only events of this node; nil for all nodes.
    var node: NodeID?

    /// The word for the filter without events, which leaves the lines that a protocol file prints.
    private static let printed = "printed"
    static let choices = ["all"] + Journal.Kind.allCases.map(\.word) + [printed]

    /// True if the log has the lines that a protocol file prints.
    var showsPrinted: Bool { kinds.isEmpty || kinds == Journal.Kind.allCases }

    /// The filters that a key cycles through: everything, then one kind at a time.
    static let ladder: [LogFilter] =
        [LogFilter()] + Journal.Kind.allCases.map { LogFilter(kinds: [$0]) }

    /// The next filter that a key shows, for the same node.
    var next: LogFilter {
        // The printed lines are not on the ladder. They come between everything and the first kind.
        if kinds.isEmpty { return LogFilter(kinds: Self.ladder[1].kinds, node: node) }
        return LogFilter(kinds: Self.ladder.map(\.kinds).element(1, after: kinds), node: node)
    }

    /// The filter as text: `all`, `faults n3`.
    var words: String {
        var words: [String] =
            if kinds.isEmpty {
                [Self.printed]
            } else if kinds == Journal.Kind.allCases {
                ["all"]
            } else {
                kinds.map(\.word)
            }
        if let node { words.append("\(node)") }
        return words.joined(separator: " ")
    }
}

extension LogFilter {
    /// Creates the filter from kinds of events and at most one node: `faults losses n3`. Without a
    /// kind, it shows all.
    init(words: [NodeReference], nodes: NodeResolver) throws {
        self.init()
        var wanted: [Journal.Kind] = []
        for word in words {
            if nodes.isNode(word), node == nil {
                node = try nodes.node(word)
            } else if let kind = Journal.Kind.allCases.first(where: { $0.word == word.text }) {
                wanted.append(kind)
            } else if word.text == Self.printed {
                kinds = []
            } else if word.text != "all" {
                let names = Self.choices.joined(separator: ", ")
                throw ValidationError(
                    "the log has no '\(word.text)': use \(names), and one node such as n3")
            }
        }
        if !wanted.isEmpty { kinds = Journal.Kind.allCases.filter(wanted.contains) }
    }
}

extension Journal.Kind {
    /// The name of the kind in commands and in the log's title.
    var word: String { self == .learnings ? "values" : "\(self)" }
}

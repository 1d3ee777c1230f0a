import ArgumentParser
import Engine
import Formats

/// The events that the log shows. The user sets it with a command such as `:log faults n3`, or
/// cycles through `cycleOrder` with a key.
///
/// Besides events, the log can show *printed lines*: the output of a protocol file's own code.
struct LogFilter: Hashable {
    /// The kinds of events to show, in the order of `Journal.Kind.allCases`; empty to show only the
    /// printed lines.
    var kinds = Journal.Kind.allCases
    /// Only events of this node; nil for all nodes.
    var node: NodeID?

    private static let printed = "printed"
    /// The words that the command accepts, apart from a node.
    static let choices = ["all"] + Journal.Kind.allCases.map(\.word) + [printed]

    private var showsEverything: Bool { kinds == Journal.Kind.allCases }
    private var showsOnlyPrinted: Bool { kinds.isEmpty }

    var showsPrinted: Bool { showsOnlyPrinted || showsEverything }

    static let cycleOrder: [LogFilter] =
        [LogFilter()] + Journal.Kind.allCases.map { LogFilter(kinds: [$0]) }

    /// The next filter in `cycleOrder`, for the same node.
    var next: LogFilter {
        // The filter `printed` is not in the cycle, and counts as `all`.
        let current = showsOnlyPrinted ? Journal.Kind.allCases : kinds
        return LogFilter(kinds: Self.cycleOrder.map(\.kinds).element(1, after: current), node: node)
    }

    /// The filter as text: `all`, `faults n3`.
    var words: String {
        var parts: [String] =
            if showsOnlyPrinted {
                [Self.printed]
            } else if showsEverything {
                ["all"]
            } else {
                kinds.map(\.word)
            }
        if let node { parts.append("\(node)") }
        return parts.joined(separator: " ")
    }
}

extension LogFilter {
    /// Creates the filter from kinds of events and at most one node: `faults losses n3`. Without a
    /// kind, it shows everything, or only the printed lines if `printed` is among the words.
    ///
    /// Any word may be a node's name, so the words arrive as `NodeReference`s.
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

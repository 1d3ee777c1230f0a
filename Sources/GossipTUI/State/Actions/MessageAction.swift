import ArgumentParser
import Engine
import Formats

/// A request about the messages in the sequence diagram, whose state is in `MessageBrowser`.
enum MessageAction: Hashable {
    /// Opens the diagram with this filter; nil for the next filter.
    case filter(MessageBrowser.Scope?)
    /// Moves the selection by this many rows of the diagram, or messages on the map.
    case move(Int)
    /// Moves the selection by this many pages.
    case page(Int)
    /// Selects the message that this event sent.
    case selectEvent(Int)
    /// Selects a message by its own number, as in `:message 12`. This is not an event's number.
    case selectNumber(Int)
    /// Drops, duplicates or delays a message. A target of nil is the selected message.
    case alter(MessageCommand.Effect, MessageCommand.Target? = nil)
    /// Writes the diagram to a file; nil for files of both kinds.
    case export(String?)

    static let delay = MessageAction.alter(.delay(MessageCommand.defaultDelay))
}

/// Parsing the arguments of the typed commands `:delay`, `:messages` and `:message`.
extension MessageAction {
    static let scopeWords = ["value", "all", "flight"]

    /// Creates the action of `delay 200ms`, for the selected message; nil for other arguments.
    init?(delay words: [String]) throws {
        guard words.count == 1, let word = words.first else { return nil }

        // A word with `>` names a link, as in `n0>n1`. It is not a delay for the selected message.
        let isLink = word.contains(">")
        let isNumberWithUnit = word.first?.isNumber == true && word.last?.isLetter == true
        guard !isLink, isNumberWithUnit else { return nil }
        self = .alter(.delay(try MessageCommand.parseDelay(word)))
    }

    /// Creates the action of `:messages` with a scope, as in `all`, or with nodes, as in `n1 n4`.
    init(filter words: [NodeReference], nodes resolver: NodeResolver) throws {
        // A node may have the same name as a scope, and then the word means the node.
        if !words.contains(where: resolver.isNode), let scope = Self.scope(named: words.map(\.text))
        {
            self = .filter(scope)
            return
        }

        var nodes = NodeSet()
        for word in words {
            guard resolver.isNode(word) else {
                throw ValidationError(
                    "'\(word.text)' is not a filter: use value, all, flight, or nodes such as n1 n4"
                )
            }
            // A word is one node, or a range such as `n1-n4` with its ends in either order.
            let ends = try resolver.endpoints(of: word).map(\.index)
            let lowest = ends.min() ?? 0
            let highest = ends.max() ?? 0
            for index in lowest...highest { nodes.insert(NodeID(index)) }
        }
        self = .filter(.nodes(nodes))
    }

    /// Returns the scope that the arguments of `:messages` name; nil if they name none.
    private static func scope(named arguments: [String]) -> MessageBrowser.Scope? {
        if arguments.isEmpty || arguments == ["value"] { return .followedValue }
        if arguments == ["all"] { return .all }
        if arguments == ["flight"] { return .inFlight }
        return nil
    }

    /// Creates the action of `:message` with `next`, `previous` or the number of a message.
    init(selecting word: String) throws {
        if word == "next" {
            self = .move(1)
        } else if word == "previous" {
            self = .move(-1)
        } else if let number = Int(word), number >= 0 {
            self = .selectNumber(number)
        } else {
            throw ValidationError("'\(word)' is not a message: give its number, next or previous")
        }
    }
}

import ArgumentParser
import Engine
import Formats

/// The user's choices about messages: the filter of the sequence diagram, and the selection.
///
/// It refers to a message by the number of the event that sent it. The messages that these choices
/// put on the screen are in the `MessageWindow`.
struct MessageBrowser: Hashable {
    /// The messages that the diagram shows.
    enum Scope: Hashable {
        /// The messages of the followed value, or all messages if there is none.
        case followedValue
        case all
        case nodes(NodeSet)
        case inFlight
    }

    var scope = Scope.followedValue
    /// The event that sent the selected message; nil if none is selected.
    var selection: Int?
    /// The event of the diagram's first row; nil to show the newest messages.
    var firstRow: Int?
    /// The value that the diagram stays with, because the user delayed one of its messages; nil if
    /// there is none.
    var delayedValue: ValueID?

    /// Resets everything but the scope.
    mutating func deselect() { self = MessageBrowser(scope: scope) }

    /// Keeps a delayed message in the diagram, so that the user sees the effect of its delay.
    mutating func keepInView(_ record: MessageRecord, under filter: MessageFilter) {
        firstRow = record.event
        guard case .value(let value) = filter else { return }
        delayedValue = record.content.carries(value) ? value : record.content.values.first
    }
}

/// The messages on the screen, which are fetched only for the diagram and the selection.
struct MessageWindow: Hashable {
    var filter = MessageFilter.all
    var rows: [MessageRecord] = []
    /// True if there are matching messages above the rows, and below them.
    var hasEarlier = false
    var hasLater = false
    /// True if older messages can be reached only by rewinding.
    var hasForgottenMessages = false
    var selected: MessageRecord?
    /// The time for which the oldest value of the selected message waited for its batch.
    var batchWait: TimeSpan?
}

/// A request about messages.
enum MessageAction: Hashable {
    /// Opens the diagram with this filter; nil for the next filter.
    case filter(MessageBrowser.Scope?)
    /// Moves the selection by this many rows of the diagram, or messages on the map.
    case move(Int)
    /// Moves the selection by this many pages.
    case page(Int)
    /// Selects the message that this event sent.
    case selectEvent(Int)
    case selectNumber(Int)
    /// Drops, duplicates or delays a message; nil for the selected message.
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

        let isLink = word.contains(">")
        let isNumberWithUnit = word.first?.isNumber == true && word.last?.isLetter == true
        guard !isLink, isNumberWithUnit else { return nil }
        self = .alter(.delay(try MessageCommand.delay(word)))
    }

    /// Creates the action of `messages` and its arguments.
    init(filter words: [NodeReference], nodes resolver: NodeResolver) throws {
        let scopes: [[String]: MessageBrowser.Scope] = [
            []: .followedValue, ["value"]: .followedValue, ["all"]: .all, ["flight"]: .inFlight,
        ]
        // A node may have the same name as a scope, and then the word means the node.
        if !words.contains(where: resolver.isNode), let scope = scopes[words.map(\.text)] {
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
            // A word is one node, or a range of nodes between two ends.
            let indices = try resolver.ends(of: word).map(\.index)
            for index in (indices.min() ?? 0)...(indices.max() ?? 0) { nodes.insert(NodeID(index)) }
        }
        self = .filter(.nodes(nodes))
    }

    /// Creates the action of `message` and its argument.
    init(selecting word: String) throws {
        if let step = ["next": 1, "previous": -1][word] {
            self = .move(step)
        } else if let number = Int(word), number >= 0 {
            self = .selectNumber(number)
        } else {
            throw ValidationError("'\(word)' is not a message: give its number, next or previous")
        }
    }
}

import ArgumentParser
import Engine
import Formats

/// The user's choices about messages: the filter of the sequence diagram, and the selection.
///
/// The sequence diagram lists the messages between nodes, one in each row. A message is identified
/// by the number of the event that sent it. The messages that these choices put on the screen are
/// in the `MessageWindow`.
struct MessageBrowser: Hashable {
    /// The messages that the diagram shows.
    enum Scope: Hashable {
        /// The messages of the value that the map follows, or all messages if there is none.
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

    /// Scrolls the diagram to a message that the user has delayed, and keeps it there, so that the
    /// user sees the effect of the delay.
    mutating func keepInView(_ record: MessageRecord, under filter: MessageFilter) {
        firstRow = record.event

        // If the diagram shows a single value, stay with a value that this message carries.
        // Otherwise the message would disappear as soon as the map follows a newer value.
        guard case .value(let value) = filter else { return }
        delayedValue = record.content.carries(value) ? value : record.content.values.first
    }
}

/// The messages on the screen: the visible rows of the sequence diagram, and the selected message.
struct MessageWindow: Hashable {
    var filter = MessageFilter.all
    var rows: [MessageRecord] = []
    /// True if there are matching messages above the rows.
    var hasEarlier = false
    /// True if there are matching messages below the rows.
    var hasLater = false
    /// True if the log has dropped its oldest messages, so that only rewinding shows them again.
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
        self = .alter(.delay(try MessageCommand.delay(word)))
    }

    /// Creates the action of `:messages` with a scope, as in `all`, or with nodes, as in `n1 n4`.
    init(filter words: [NodeReference], nodes resolver: NodeResolver) throws {
        // The keys are whole lists of arguments, so `[]` is the command without any.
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
            // A word is one node, or a range such as `n1-n4` with its ends in either order.
            let ends = try resolver.ends(of: word).map(\.index)
            let lowest = ends.min() ?? 0
            let highest = ends.max() ?? 0
            for index in lowest...highest { nodes.insert(NodeID(index)) }
        }
        self = .filter(.nodes(nodes))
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

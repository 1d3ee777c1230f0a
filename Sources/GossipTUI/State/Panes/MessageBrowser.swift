import Engine
import Formats

/// The user's choices about messages: the filter of the sequence diagram, and the selection.
///
/// A message is identified by the number of the event that sent it. The messages that these choices
/// put on the screen are in the `MessageWindow`.
struct MessageBrowser: Hashable {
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

    mutating func deselect() { self = MessageBrowser(scope: scope) }

    /// Scrolls the diagram to a message that the user has delayed, and keeps it there, so that the
    /// user sees the effect of the delay.
    mutating func keepInView(_ record: MessageRecord, under filter: MessageFilter) {
        firstRow = record.eventNumber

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

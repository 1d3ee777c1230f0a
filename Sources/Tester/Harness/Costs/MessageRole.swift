import Engine

/// A finer division of `MessageOutcome`, which says why a real node's message was not useful.
///
/// A report counts the roles per value, as in `24 useful, 24 sent back, 32 by a second path, 80
/// acknowledgements`. The raw values are stored in logs.
enum MessageRole: String, CaseIterable, Sendable {
    /// The message brought its receiver a new value.
    case useful
    /// The values go back to the node from which their sender first got them.
    case sentBack = "sent-back"
    /// All values had been sent over the same link before.
    case retry
    /// The message repeats most of what its sender holds, as anti-entropy does.
    case wholeSet = "whole-set"
    /// The values were new on the link, but had already arrived by another path.
    case secondPath = "second-path"
    /// A batch without values.
    case empty
    /// The message only confirms another message, even if it lists values.
    case acknowledgement
    /// The message has the type `error`.
    case error
    /// Any other message that spreads no values, such as a heartbeat.
    case control
    /// The message was dropped, or is still in flight.
    case undelivered

    var outcome: MessageOutcome {
        switch self {
        case .useful: .useful
        case .sentBack, .retry, .wholeSet, .secondPath: .redundant
        case .empty: .empty
        case .acknowledgement, .error, .control: .control
        case .undelivered: .undelivered
        }
    }

    /// The words that follow a number of such messages.
    var label: String {
        switch self {
        case .useful, .undelivered: rawValue
        case .sentBack: "sent back"
        case .retry: "retries"
        case .wholeSet: "whole sets"
        case .secondPath: "by a second path"
        case .empty: "empty batches"
        case .acknowledgement: "acknowledgements"
        case .error: "errors"
        case .control: "control messages"
        }
    }
}

/// The behaviour of a node that has caused a message. The role says what came of the message: a
/// node that is `pushing` may send both `useful` and `sentBack` messages.
enum SendingHabit: Sendable {
    /// Sending single values or batches of them.
    case pushing
    case sendingWholeSets
    case sendingEmptyBatches
    case replyingWithValues
}

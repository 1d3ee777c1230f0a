import Engine

/// The contribution of a message between real nodes to the spreading of values.
///
/// It refines `MessageOutcome`: where the outcome is just "redundant", the role says why. A report
/// gives the number of messages per broadcast value, as in `24 useful, 24 sent back, 32 by a
/// second path, 80 acknowledgements`. The raw values are stored in logs.
enum MessageRole: String, CaseIterable, Sendable {
    /// The message brought its receiver a new value.
    case useful
    /// The values go back to the node from which their sender first got them.
    case sentBack = "sent-back"
    /// All values had been sent over the same link before.
    case retry
    /// The same, but of nodes that forward known values, so that it need not be a retry.
    case forwardedAgain = "forwarded-again"
    /// The message repeats most of what its sender holds, as anti-entropy does.
    case wholeSet = "whole-set"
    /// The values were new on the link, but had already arrived by another path.
    case secondPath = "second-path"
    /// A batch without values, such as `{"type":"gossip","messages":[]}`.
    case empty
    /// The message only confirms another message, even if it lists values.
    case acknowledgement
    case error
    /// Any other message that spreads no values, such as a heartbeat.
    case control
    /// The message was dropped, or is still in flight.
    case undelivered

    var outcome: MessageOutcome {
        switch self {
        case .useful: .useful
        case .sentBack, .retry, .forwardedAgain, .wholeSet, .secondPath: .redundant
        case .empty: .empty
        case .acknowledgement, .error, .control: .control
        case .undelivered: .undelivered
        }
    }

    /// The words that follow the count in a report, as in `24 sent back`.
    var label: String {
        switch self {
        case .useful, .undelivered: rawValue
        case .sentBack: "sent back"
        case .retry: "retries"
        case .forwardedAgain: "forwarded again"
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
    /// Repeating most of the values that the node holds.
    case sendingWholeSets
    case sendingEmptyBatches
    case replyingWithValues
}

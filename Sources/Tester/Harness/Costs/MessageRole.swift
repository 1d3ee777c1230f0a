import Engine

/// A finer division of `MessageOutcome`, which says why a real node's message was not useful.
///
/// The raw values are stored in logs.
enum MessageRole: String, CaseIterable, Sendable {
    case useful
    /// The values go back to the node from which their sender first got them.
    case sentBack = "sent-back"
    /// All values had been sent over the same link before.
    case retry
    /// The message repeats most of what its sender holds, as anti-entropy does.
    case wholeSet = "whole-set"
    /// The values were new on the link, but had already arrived by another path.
    case secondPath = "second-path"
    case empty
    case acknowledgement
    case error
    case control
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

/// The behaviour that has caused a message, whatever its outcome is.
enum Habit: Sendable {
    /// Sending single values or batches of them.
    case pushing
    case sendingWholeSets
    case sendingEmptyBatches
    case replyingWithValues
}

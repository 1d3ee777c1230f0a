package import JSON
import Text

/// A client's request and its outcome, as recorded in a history.
///
/// A history is a list of *entries*. An operation has one entry for its invocation and, unless it
/// is still *open*, one for its completion. In Jepsen's format, these two entries are a read of key
/// 5 that returns 1:
///
///     {:type :invoke, :process 3, :f :read, :value [5 nil]}
///     {:type :ok, :process 3, :f :read, :value [5 1]}
package struct HistoryOperation: Sendable {
    /// The position and the time of an entry of the history.
    package struct Moment: Hashable, Sendable {
        /// The number of entries before it.
        package let index: Int
        /// Nanoseconds since the start of the run; negative if the history has no times.
        package let nanoseconds: Int64

        package init(index: Int, nanoseconds: Int64) {
            self.index = index
            self.nanoseconds = nanoseconds
        }

        /// The time since the start, to the millisecond (`8.176 s`), or the entry's number if the
        /// history has no times.
        package var text: String {
            guard nanoseconds >= 0 else { return "entry \(index + 1)" }
            let wholeMilliseconds = nanoseconds / 1_000_000
            return (Double(wholeMilliseconds) / 1_000).fixed(3) + " s"
        }
    }

    package enum Outcome: Hashable, Sendable {
        case ok
        /// The operation did not take effect.
        case failed
        /// The operation may have taken effect, or may do so later: Jepsen's `:info`.
        case indeterminate
        /// The history ends before the operation completes, so it too may take effect.
        case open
    }

    /// The client's process number. After an indeterminate operation, the client gets a new number.
    package let process: Int
    /// The kind of request, such as `read` or `txn`.
    package let function: String
    /// The `:value` of the invocation, such as `[5, null]` for the read above.
    package let request: JSONValue
    package let begin: Moment
    package private(set) var outcome = Outcome.open
    /// The entry with the outcome; nil for an open operation.
    package private(set) var end: Moment?
    /// The `:value` of the completion, such as `[5, 1]`; the `request` if the operation is open.
    package private(set) var result: JSONValue
    /// True for an operation at the end of a test, after the nodes have had time to recover.
    package let isFinal: Bool
    /// The error that the client got instead of a valid reply; null if there was none.
    package var error = JSONValue.null
    /// The index of the node that received the request; nil if the history does not say.
    package var node: Int?
    /// The values that a read of a set returned, in a compact type that this module does not
    /// know. It replaces `result`, because the set grows, and so full lists would make each read
    /// slower than the last.
    package var compactReadValues: (any Sendable)?

    /// If `end` is nil, the operation is open.
    package init(
        process: Int, function: String, request: JSONValue, begin: Moment,
        end: (moment: Moment, outcome: Outcome, result: JSONValue)? = nil, isFinal: Bool = false
    ) {
        self.process = process
        self.function = function
        self.request = request
        self.begin = begin
        result = request
        self.isFinal = isFinal
        if let end { finish(at: end.moment, end.outcome, end.result) }
    }

    /// Returns a line for a counterexample, such as `read 1`, at the time when the client saw the
    /// outcome. For an open operation, it has the time of the invocation.
    package func evidence(_ text: String) -> Evidence { Evidence(process, at: end ?? begin, text) }

    /// Ends an open operation.
    package mutating func finish(at moment: Moment, _ outcome: Outcome, _ result: JSONValue) {
        end = moment
        self.outcome = outcome
        self.result = result
    }
}

package import Engine

/// A fact that the record of a run shows, whatever the bug is. It names no cause and gives no
/// advice.
package struct Observation: Hashable, Sendable {
    /// The subject of an observation, in the order of a report.
    package enum Kind: String, CaseIterable, Sendable {
        /// A node that has sent nothing since some moment.
        case silence
        /// A node that has stopped its periodic messages.
        case stoppedTimer = "stopped-timer"
        /// The source locations at which the threads of a silent node are blocked.
        case stacks
        /// The last lines that a node has printed to standard error.
        case standardError = "stderr"
        /// Requests that never got a reply.
        case openRequests = "open-requests"
        /// Values that nodes lack, and the messages that carried them.
        case missingValues = "missing-values"
        /// A wrong result, and the messages that led to it.
        case wrongResult = "wrong-result"
        /// The number or the rate of messages.
        case traffic
    }

    package let kind: Kind
    package let at: Instant
    /// The fact, as a sentence without its full stop.
    package let text: String
    /// The messages, stack frames or lines of standard error that show the fact, one per line.
    package let evidence: [String]
    /// True if a node with this behaviour does not pass, even if Maelstrom finds the run valid.
    package let isDefect: Bool

    init(
        _ kind: Kind, at instant: Instant, _ text: String, evidence: [String] = [],
        isDefect: Bool = false
    ) {
        (self.kind, at, self.isDefect) = (kind, instant, isDefect)
        self.text = Array(text.utf8)[...].excerpt(length: 1_000)
        self.evidence = evidence.map { Array($0.utf8)[...].excerpt(length: 300) }
    }
}

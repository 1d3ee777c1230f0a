package import Engine

/// A fact that the record of a run shows, whatever the bug is, such as `in n0, 3 goroutines wait
/// for the mutex at main.go:31`. Unlike a `Mistake`, it names no cause and gives no advice.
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
        /// Broadcast values or set elements that nodes lack, and the messages that carried them.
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

    private static let maxTextBytes = 1_000
    private static let maxEvidenceLineBytes = 300

    /// Creates an observation. A long text or line of evidence is cut off.
    init(
        _ kind: Kind, at instant: Instant, _ text: String, evidence: [String] = [],
        isDefect: Bool = false
    ) {
        self.kind = kind
        self.at = instant
        self.text = ArraySlice(text.utf8).excerpt(length: Self.maxTextBytes)
        self.evidence = evidence.map { line in
            ArraySlice(line.utf8).excerpt(length: Self.maxEvidenceLineBytes)
        }
        self.isDefect = isDefect
    }
}

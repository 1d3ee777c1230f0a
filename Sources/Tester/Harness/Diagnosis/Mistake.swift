package import Engine
import Text

/// A mistake of a node, as a report prints it: the *finding*, the *evidence* that shows it, and the
/// *advice*.
///
///     n0 printed a line that has not ended for a second:
///         {"src":"n0","dest":"c1","body":{"type":"init_ok","in_reply_to":1}}
///     End each message with a newline, and flush the output after it.
package struct Mistake: Hashable, Sendable {
    /// The kind of mistake, the worst first. A node's first mistake of each kind is reported in
    /// full. The raw values are stored with the results of a run.
    package enum Kind: String, CaseIterable, Sendable {
        /// The program has exited on its own.
        case ended
        /// A thread has died, and the rest of the program keeps running.
        case threadEnded = "thread-ended"
        case notAMessage = "not-a-message"
        /// A line whose newline has not come for a second.
        case unfinishedLine = "unfinished-line"
        /// Two threads print at the same time.
        case mixedLines = "mixed-lines"
        /// A reply that did not go to the client that waits for it.
        case misdirectedReply = "misdirected-reply"
        case notInitialized = "not-initialized"
        case deadlock
        /// A node that answers no client while it waits for another node.
        case blocked
        /// A node that drops requests while it waits for a reply. Only stored runs have this kind.
        case droppedRequests = "dropped-requests"
        /// A node that repeats a request although it always fails.
        case futileRequest = "vain-request"
        case notReading = "not-reading"
        case unknownReceiver = "unknown-receiver"
        /// A message whose `src` does not exist, or a reply to a client under another's name.
        case unknownSender = "unknown-sender"
        /// A reply that belongs to another request.
        case foreignReply = "foreign-reply"
        case malformedReply = "malformed-reply"
        /// A reply that belongs to no open request.
        case unexpectedReply = "unexpected-reply"
        /// A reply that is much longer than everything that clients have sent.
        case longReply = "long-reply"
        /// Nodes that do not replicate.
        case noReplication = "no-exchange"
        /// A node that has lost its state.
        case forgetting
        /// A node that does not relay values from other nodes.
        case noRelay = "no-relay"
        /// A node that never retransmits a message that the network has lost.
        case noRetry = "no-retry"
        /// A node that sends what its peers lack only when a request prompts it.
        case noTimer = "no-timer"
        /// Nodes that pass values on more slowly than clients add them.
        case backlog
        /// A wrong count of the updates that a node receives from other nodes.
        case miscount
        /// A lost update: a write over a value that another node had changed.
        case overwriting
        /// An `ok` reply to a client, although the service had refused the change.
        case okAfterFailure = "ok-after-failure"
        /// A change that was applied twice.
        case doubleChange = "double-change"
        /// A stale read, which the service allows.
        case staleRead = "old-state"
        /// Nodes that change the same data without coordination.
        case divergentReplicas = "own-data"
        /// A transaction whose steps interleave with another transaction.
        case mixedSteps = "mixed-steps"
        /// A reply from a copy that is out of date.
        case staleCopy = "old-copy"
        case repeatedIdentifier = "repeated-identifier"
        /// A value that comes back in another form.
        case changedValue = "changed-value"
        /// A `cas` whose comparison is ignored.
        case ignoredComparison = "ignored-comparison"
        /// An existing key that a node reports as missing.
        case missingKey = "missing-key"
        /// A poll that does not return the requested messages.
        case wrongPoll = "wrong-poll"
        /// An offset that does not belong to the message, or is shared with another message.
        case wrongOffset = "wrong-offset"
        /// An error in reply to `commit_offsets`.
        case refusedCommit = "refused-commit"
        /// A reply that is wrong for the workload.
        case wrongReply = "wrong-reply"
        /// A reply that is wrong, but that no checker rejects.
        case oddReply = "odd-reply"
        /// A request that a service does not support.
        case wrongCall = "wrong-call"
        /// Uncaught errors, each of which aborted the handling of one message.
        case uncaughtError = "uncaught-error"
        case errorReply = "error-reply"
        case noReply = "no-reply"
        case lateReply = "late-reply"
        /// The node reads its input more slowly than messages come.
        case tooMuchInput = "too-much-input"
        /// Messages that are retransmitted forever.
        case endlessRetransmission = "endless-repetition"
        /// Nodes that forward known values until the run ends.
        case forwardingLoop = "forwarding-loop"
        /// Nodes that forward known values for a while.
        case forwardingKnownValues = "forwarding-known-values"
        /// Nodes that wait for a neighbour's reply before they answer, or call the next neighbour.
        case waitingForPeers = "waiting-for-peers"
        /// Nodes that answer each other's errors with errors.
        case errorLoop = "error-loop"
        case flood
        /// Values cost more messages than a challenge allows.
        case tooCostly = "too-costly"
        /// Values take longer than a challenge allows.
        case tooSlow = "too-slow"
        /// The node prints too much to standard error.
        case errorFlood = "error-flood"
    }

    /// The placeholder for a node's name if a mistake concerns all nodes.
    static let allNodes = "the nodes"

    package let kind: Kind
    /// The node's name, or `allNodes`.
    package let node: String
    package let at: Instant
    /// The mistake, as the rest of a sentence that begins with the node's name.
    package let finding: String
    /// The messages that show the mistake best, or the last lines of standard error.
    package let evidence: [String]
    package let advice: String

    init(
        _ kind: Kind, of node: String, at instant: Instant, _ finding: String,
        evidence: [String] = [], advice: String
    ) {
        self.kind = kind
        self.node = node
        self.at = instant
        self.finding = Self.shortened(finding)
        self.evidence = evidence.map(Self.shortened)
        self.advice = Self.shortened(advice)
    }

    /// Truncates a text that quotes a long value from a node.
    private static func shortened(_ text: String) -> String {
        text.utf8.count > 4_000 ? Array(text.utf8)[...].excerpt(length: 1_000) : text
    }
}

/// The classes of kinds, by which a report decides what to show and whether a run passes.
extension Mistake.Kind {
    /// The kinds that explain a wrong result regardless of other mistakes.
    private static let decisive: Set = [
        ended, threadEnded, notAMessage, unfinishedLine, mixedLines, misdirectedReply,
        notInitialized, deadlock, futileRequest, malformedReply, foreignReply, noReplication,
        forgetting, noRelay, noRetry, noTimer, backlog, miscount, overwriting, okAfterFailure,
        doubleChange, staleRead, divergentReplicas, mixedSteps, staleCopy, missingKey, wrongPoll,
        wrongOffset, refusedCommit, repeatedIdentifier, wrongReply, changedValue, ignoredComparison,
    ]

    /// The kinds that a rule infers from many messages. The others are observed directly.
    private static let hypotheses: Set = [
        deadlock, blocked, droppedRequests, futileRequest, noReplication, forgetting, noRelay,
        noRetry, noTimer, backlog, miscount, overwriting, okAfterFailure, doubleChange, staleRead,
        divergentReplicas, mixedSteps, staleCopy, repeatedIdentifier, changedValue,
        ignoredComparison, missingKey, wrongPoll, wrongOffset, endlessRetransmission,
        forwardingLoop, forwardingKnownValues, waitingForPeers, errorLoop, tooCostly, tooSlow,
    ]

    /// The kinds that may be a mere consequence of a decisive mistake.
    private static let consequences: Set = [
        notReading, unexpectedReply, uncaughtError, errorReply, noReply, lateReply, tooMuchInput,
    ]

    /// The kinds that prove a node broken, but need not explain a wrong result.
    private static let otherDefects: Set = [
        droppedRequests, unknownReceiver, unknownSender, oddReply, wrongCall,
        endlessRetransmission, forwardingLoop, errorLoop,
    ]

    package var isDecisive: Bool { Self.decisive.contains(self) }

    package var isHypothesis: Bool { Self.hypotheses.contains(self) }

    /// True if the nodes are correct, but miss a limit of their challenge.
    package var isMissedLimit: Bool { self == .tooSlow || self == .tooCostly }

    /// True for a way of forwarding that explains a storm, time-outs or a missed limit, although
    /// correct nodes may have it (see `ForwardingHabits`).
    package var isHabit: Bool { self == .forwardingKnownValues || self == .waitingForPeers }

    var forwardsKnownValues: Bool { self == .forwardingLoop || self == .forwardingKnownValues }

    /// True if a node with this mistake does not pass, even if Maelstrom finds the run valid.
    var isDefect: Bool { isDecisive || Self.otherDefects.contains(self) }

    var isConsequence: Bool { Self.consequences.contains(self) }

    /// The words after the node's name in the sentence that withdraws a mistake of this kind. Only
    /// two kinds have their own words: those that a node disproves by merely being late.
    var withdrawalText: String? {
        switch self {
        case .unfinishedLine: "has ended its line after all, so it was only late"
        case .tooMuchInput: "has caught up with its messages, so it was only late"
        default: nil
        }
    }
}

extension Mistake: CustomStringConvertible {
    /// The mistake without its evidence and its advice, in one line.
    package var sentence: String {
        // The names of nodes are not capitalized.
        "\(node == Self.allNodes ? "The nodes" : node) \(finding)."
    }

    /// The mistake as a clause, without its full stop.
    package var clause: String { "\(node) \(finding)" }

    /// The sentence that withdraws the mistake if it proves false, such as
    /// `n0 has ended its line after all, so it was only late.` A kind without words of its own gets
    /// a general sentence.
    package var withdrawalSentence: String {
        "\(node) \(kind.withdrawalText ?? "is cleared by the rest of the run")."
    }

    /// The first three lines that show the mistake.
    package var shownEvidence: [String] {
        let lines = evidence.flatMap { $0.split(whereSeparator: \.isNewline) }
        return lines.prefix(3).map { String($0).replacing("\t", with: "  ") }
    }

    /// The evidence and the advice, each in a single line.
    package var evidenceLine: String { shownEvidence.joined(separator: " ") }
    package var adviceLine: String { advice.onOneLine }

    package var description: String {
        let indentedEvidence = shownEvidence.map { "    \($0)" }
        let withoutFullStop = sentence.dropLast()
        let punctuation = indentedEvidence.isEmpty ? "." : ":"

        var lines = ["\(withoutFullStop)\(punctuation)"]
        lines += indentedEvidence
        lines.append(advice)
        return lines.joined(separator: "\n")
    }
}

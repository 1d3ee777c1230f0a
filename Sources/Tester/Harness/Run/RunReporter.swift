import Checkers
import Engine
import Maelstrom

/// Queues the notifications of a `ProcessRun`, and remembers the mistakes among them.
///
/// Each kind of mistake is *reported* once per node, and the run goes on as before. If a line is
/// *rejected*, the node is also silenced: as in Maelstrom, nothing more is read from it, unless the
/// user has given `--forgiving`. A mistake that proves false is *withdrawn*.
final class RunReporter {
    private let nodeNames: [String]
    private let isForgiving: Bool
    private let clock: RunClock
    private let programs: NodePrograms

    private var pendingNotifications: [ProcessRun.Notification] = []
    /// The kinds of mistakes already reported, by the name of the node. A withdrawn kind stays, so
    /// it is not reported again.
    private var reportedKinds: [String: Set<Mistake.Kind>] = [:]
    /// The reported mistakes that may still prove false, as when an unfinished line ends later.
    private var provisionalMistakes: [Mistake] = []
    /// The first mistake of each kind that was noticed while the nodes ran.
    private(set) var firstMistakes: [Mistake.Kind: Mistake] = [:]
    /// The latest "not the leader" error of each node. Correct nodes send these too, so they are
    /// reported only at the end, if the run is not valid.
    private(set) var notLeaderErrors: [Mistake] = []

    init(_ plan: TestPlan, clock: RunClock, programs: NodePrograms) {
        nodeNames = plan.nodeNames
        isForgiving = plan.isForgiving
        self.clock = clock
        self.programs = programs
    }

    // MARK: Notifications

    /// Queues a notification that is neither a mistake nor a withdrawal.
    func post(_ notification: consuming ProcessRun.Notification) {
        pendingNotifications.append(notification)
    }

    func takeNotifications() -> [ProcessRun.Notification] {
        defer { pendingNotifications.removeAll(keepingCapacity: true) }
        return pendingNotifications
    }

    // MARK: Mistakes

    func report(
        _ kind: Mistake.Kind, _ nodeIndex: Int, _ finding: String, evidence: [String] = [],
        advice: String
    ) {
        let node = nodeNames[nodeIndex]
        report(
            Mistake(
                kind, of: node, at: clock.timeOfRun, finding, evidence: evidence, advice: advice))
    }

    func report(
        _ kind: Mistake.Kind, _ nodeIndex: Int, _ remark: ReplyMistake,
        _ line: ArraySlice<UInt8>? = nil
    ) {
        let evidence = line.map { [$0.excerpt()] } ?? []
        report(kind, nodeIndex, remark.finding, evidence: evidence, advice: remark.advice)
    }

    func report(_ mistake: Mistake) {
        let isNew = reportedKinds[mistake.node, default: []].insert(mistake.kind).inserted
        guard isNew else { return }

        pendingNotifications.append(.mistake(mistake))
        if firstMistakes[mistake.kind] == nil { firstMistakes[mistake.kind] = mistake }

        // Only the kinds that a node can disprove later have a text for their withdrawal.
        let mayProveFalse = mistake.kind.withdrawalText != nil
        if mayProveFalse { provisionalMistakes.append(mistake) }
    }

    /// Withdraws a mistake that has proved false, such as an unfinished line that the node
    /// completes later. Does nothing if the node has no such mistake.
    func withdraw(_ kind: Mistake.Kind, of nodeIndex: Int) {
        let index = provisionalMistakes.firstIndex {
            $0.kind == kind && $0.node == nodeNames[nodeIndex]
        }
        guard let index else { return }

        let mistake = provisionalMistakes.remove(at: index)
        pendingNotifications.append(.withdrawn(mistake))
    }

    /// Keeps a "not the leader" error for the end, in place of its node's previous one.
    func deferNotLeaderError(_ mistake: Mistake) {
        notLeaderErrors.removeAll { $0.node == mistake.node }
        notLeaderErrors.append(mistake)
    }

    func hasReported(_ kind: Mistake.Kind, of nodeIndex: Int) -> Bool {
        reportedKinds[nodeNames[nodeIndex]]?.contains(kind) ?? false
    }

    // MARK: Rejections

    func reject(
        _ nodeIndex: Int, _ kind: Mistake.Kind, _ finding: String, _ line: ArraySlice<UInt8>? = nil,
        advice: String
    ) {
        if isForgiving {
            let remark = ReplyMistake(finding, advice: "\(advice)\nThe line is skipped.")
            report(kind, nodeIndex, remark, line)
            return
        }

        let node = nodeNames[nodeIndex]
        let consequence =
            "Maelstrom reads nothing more from \(node); with --forgiving, only the line is skipped."
        // `report` ignores a kind of mistake that the node has made before. Forget any earlier one,
        // because the line that silences the node must always be reported.
        reportedKinds[node]?.remove(kind)
        report(kind, nodeIndex, ReplyMistake(finding, advice: "\(advice)\n\(consequence)"), line)
        programs[nodeIndex]?.wantsOutput = false
    }

    /// Rejects a line that is too long. It may not have ended yet.
    func rejectLine(from nodeIndex: Int, byteCount: Int) {
        let megabytes = byteCount >> 20
        let maxMegabytes = Packet.lineLimit >> 20
        reject(
            nodeIndex, .notAMessage, "printed a line of \(megabytes) MB",
            advice:
                "Lines have at most \(maxMegabytes) MB. End each message with a newline, and "
                + "send long lists in parts.")
    }
}

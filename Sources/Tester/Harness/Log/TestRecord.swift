package import Checkers
package import Engine
import Formats
import Maelstrom
package import Workloads

/// The record of a run of real nodes: its plan, its events, and the verdict so far.
///
/// It is built from the same events and mistakes that go into the run's log, so it is the same
/// during the run and when the log is read back.
///
/// The *verdict* (valid, invalid or unknown) is Maelstrom's. A *checker* derives it from the
/// history, in which it looks for anomalies such as a stale read.
///
/// A run has three phases: clients operate, the nodes recover and answer the final reads, and the
/// run is finished.
///
/// A run is not judged in three cases:
///
/// - It could not start or continue (`failure`).
/// - A node has exited (`nodeExits`).
/// - It was ended early, for example by Ctrl-C (`isPartial`).
///
/// Only this file changes what the verdict depends on. `+Causes` selects the mistakes to report,
/// `+Challenges` applies the limits, and `Judgement` puts both into words. `+JSON` and `+Maelstrom`
/// write the results, and `Reader` reads a log.
package struct TestRecord: Sendable {
    /// Options that an old log lacks have their default values.
    package let plan: TestPlan
    private var judge: Judge
    /// The verdict after the last event; nil before it.
    private var finalVerdict: Verdict?
    /// The counts of messages and operations, and the faults that have happened.
    package private(set) var measurements: Measurements
    package private(set) var load: ClientLoad
    /// The mistakes so far, each kind once for each node.
    package private(set) var mistakes: [Mistake] = []
    package private(set) var eventCount = 0
    /// The time of the latest event.
    package private(set) var end = Instant.zero
    private var phase = RunPhase.operating
    package private(set) var forwardCount = 0
    package private(set) var outageCounts: [NodeChange: [NodeID: Int]] = [:]
    private var finalReads = FinalReads()
    /// Entry i holds the nodes and services to which node i has sent a message.
    private(set) var receiversByNode: [NodeSet]

    // MARK: Set by `finish`

    /// A text for each node that exited on its own, such as `n0 ended with status 3`. Any entry
    /// prevents a verdict.
    package private(set) var nodeExits: [String] = []
    /// The reason why the run could not start or continue; nil if there is none.
    package private(set) var failure: String?
    /// The idle time that virtual time skipped.
    package private(set) var skippedTime = TimeSpan.zero
    /// The reason for falling back from virtual to real time; nil if there was no fallback.
    package private(set) var virtualTimeObstacle: String?
    /// True if the record comes from a log whose end line has not been read. Only that line says
    /// whether nodes have exited.
    package private(set) var isCutOff: Bool

    // MARK: Added by the diagnosis, after the verdict

    /// The facts that name no cause, in report order.
    package internal(set) var observations: [Observation] = []
    /// The hops of the slowest value; nil unless the run misses a latency limit and its messages
    /// show the hops.
    var slowestPath: DeliveryPath?
    /// The longest total time that a node waited for a CPU; zero unless the run misses a latency
    /// limit.
    var cpuWait = TimeSpan.zero
    /// The time lost to a busy machine; nil before the end, and if an old log does not have it.
    var lateness: MachineLateness?
    /// The number of messages that were useful, sent back and so on; nil before the end, in old
    /// logs, and without messages or values.
    package internal(set) var trafficFindings: TrafficFindings?

    /// A record that `isReadFromLog` is partial until `finish`.
    init(_ plan: TestPlan, isReadFromLog: Bool = false) {
        self.plan = plan
        isCutOff = isReadFromLog
        judge = plan.judge
        receiversByNode = Array(repeating: NodeSet(), count: plan.nodeNames.count)
        measurements = Measurements(nodeCount: plan.nodeNames.count)
        load = ClientLoad(plan)
    }

    // MARK: Recording

    /// Adds an event, with the client's request or the reply that belongs to it. Returns the
    /// operations that the event begins or ends, and a new mistake if the reply shows one. The
    /// mistake is not recorded yet.
    mutating func record(
        _ entry: TimedEvent, _ message: ClientMessage?
    ) -> (operations: [HistoryOperation], mistake: Mistake?) {
        eventCount += 1
        end = entry.instant
        if phase == .operating { load.record(entry) }

        switch entry.event {
        case .entered(let phase): self.phase = phase
        case .sent(let sent) where sent.source.index < receiversByNode.count:
            // A sender with a higher index is a service.
            receiversByNode[sent.source.index].insert(sent.destination)
        case .nodes(let nodes, let change) where change == .killed || change == .paused:
            for node in nodes { outageCounts[change, default: [:]][node, default: 0] += 1 }
        default: break
        }
        if phase == .recovering { finalReads.record(entry.event, message, of: plan.workload) }
        measurements.fold(entry.event, at: entry.instant)

        let (operations, flaw) = judge.record(entry.event, at: entry.instant, message)
        guard let flaw else { return (operations, nil) }
        return (operations, newMistake(from: flaw, on: entry, message))
    }

    /// Returns the mistake for a flaw that the judge has found in a reply; nil if the node that
    /// replied has made this kind of mistake before.
    private func newMistake(
        from flaw: ReplyMistake, on entry: TimedEvent, _ message: ClientMessage?
    ) -> Mistake? {
        guard case .completed(let operation) = entry.event else { return nil }

        // The reply may come from another node than the node that was asked.
        var replier = operation.node
        if case .reply(_, from: let otherNode?) = message { replier = otherNode }
        let name = plan.nodeNames[replier.index]

        // An odd reply is wrong too, but no checker rejects it.
        let kind: Mistake.Kind = flaw.isHarmful ? .wrongReply : .oddReply
        let isKnown = mistakes.contains { $0.kind == kind && $0.node == name }
        if isKnown { return nil }
        return Mistake(kind, of: name, at: entry.instant, flaw.finding, advice: flaw.advice)
    }

    mutating func record(_ notification: ProcessRun.Notification) {
        switch notification {
        case .mistake(let mistake): mistakes.append(mistake)
        case .withdrawn(let mistake): mistakes.removeAll { $0 == mistake }
        case .forwarded: forwardCount += 1
        case .event, .counterexample, .clientMessage: break
        }
    }

    // MARK: Verdict

    /// The verdict from the workload's checker and the operation counts. It is recomputed on each
    /// access until the run ends.
    package var verdict: Verdict {
        finalVerdict ?? verdict(isPartial: isCutShort)
    }

    /// With `isPartial`, a missing value does not count as lost, because it may still be in flight.
    func verdict(isPartial: Bool) -> Verdict {
        let longReply = mistakes.first { $0.kind == .longReply }
        let obstacle = longReply.map { "\($0.clause), which is too long to be read" }
        return judge.verdict(
            availability: plan.availability, isPartial: isPartial, obstacle: obstacle)
    }

    /// Discards all findings about the nodes, because the run failed for another reason.
    mutating func discard(because reason: String) {
        failure = reason
        nodeExits = []
        mistakes = []
        observations = []
        finalVerdict = judge.verdict(obstacle: reason)
    }

    /// Records how the run has ended, and computes the verdict. Call it after the last event.
    mutating func finish(
        failure: String?, nodeExits: [String] = [], skippedTime: TimeSpan = .zero,
        virtualTimeObstacle: String? = nil
    ) {
        self.failure = failure
        self.nodeExits = nodeExits
        self.skippedTime = skippedTime
        self.virtualTimeObstacle = virtualTimeObstacle
        isCutOff = false
        finalVerdict = verdict(isPartial: isCutShort)
    }

    /// Returns the history of a key in time order; nil if no client used the key, or if the
    /// workload has no keys.
    package func keyHistory(ofKey key: String) -> [Evidence]? {
        judge.checker.keyHistory(ofKey: key)
    }

    /// True if the history has an anomaly that makes it invalid, and that no later operation can
    /// disprove. A correct program never shows such an anomaly, however much it is delayed.
    var hasProvenAnomaly: Bool {
        verdict.findings.anomalies.contains { $0.isForbidden && $0.isCertain }
    }

    /// True if a busy machine is no excuse for a failure of this run, because no request timed out
    /// or an anomaly is proven. False for a run that is not judged.
    var rulesOutLateness: Bool {
        isJudged && (measurements.traffic.timeOutCount == 0 || hasProvenAnomaly)
    }

    /// The first value that was lost or, if none was, that a final read lacks; nil if there is
    /// none.
    package var firstMissingValue: ValueID? {
        // The checker reports any integer, but a `ValueID` is never negative.
        if let lost = verdict.findings.firstLost, lost >= 0 { return ValueID(lost) }
        return finalReads.firstMissingValue(below: measurements.traffic.broadcastCount)
    }

    package var hasCutLinks: Bool { measurements.disturbances.hasCutLinks }

    // MARK: How the run has ended

    /// True if the run was ended early, or its log is cut off.
    package var isPartial: Bool { failure == nil && (phase != .finished || isCutOff) }

    /// True if the history has all operations of the run, or the run never started.
    var isHistoryComplete: Bool { phase == .finished || (eventCount == 0 && failure != nil) }

    /// True if the run stopped midway, because it was ended early or could not continue. Missing
    /// values then prove nothing.
    private var isCutShort: Bool { isPartial || (failure != nil && eventCount > 0) }

    /// True if Maelstrom would give a verdict.
    package var isJudged: Bool { failure == nil && nodeExits.isEmpty && !isPartial }

    /// The exit status that Maelstrom would have: 0 for valid, 1 for invalid, 2 for unknown, and
    /// 255 without a verdict.
    package var exitStatus: Int32 { isJudged ? verdict.validity.exitStatus : 255 }

    var hasEndedInFailure: Bool { exitStatus != 0 && !isPartial }
}

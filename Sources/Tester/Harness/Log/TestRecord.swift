package import Checkers
package import Engine
import Formats
import Maelstrom
package import Workloads

/// The record of a run of real nodes: its plan, its events, and the verdict so far.
///
/// It is a fold of the run's log, so it is the same during the run and when the log is read back.
///
/// The *verdict* is Maelstrom's, and follows from the clients' operations. A *mistake*, such as a
/// line that is not a message, may explain it; a *decisive* mistake explains a wrong result.
///
/// A run is not judged in three cases:
///
/// - It could not start or continue (`failure`).
/// - A node has exited (`nodeExits`).
/// - It was ended early, for example by Ctrl-C (`isPartial`).
package struct TestRecord: Sendable {
    /// The plan of the run. Options that an old log lacks have their default values.
    package let plan: TestPlan
    /// Turns the events into the clients' operations, and checks their history.
    private var judge: Judge
    /// The verdict after the last event; nil before it.
    private var finalVerdict: Verdict?
    package private(set) var measurements: Measurements
    /// The mistakes so far, each kind once for each node.
    package private(set) var mistakes: [Mistake] = []
    /// The observations made at the end of the run, in report order.
    package internal(set) var observations: [Observation] = []
    /// The nodes that exited on their own, each with its exit status. Any entry prevents a verdict.
    package var nodeExits: [String] = []
    /// The reason why the run could not start or continue; nil if there is none.
    package var failure: String?
    /// The idle time that virtual time skipped.
    package var skippedTime = TimeSpan.zero
    /// The reason for falling back from virtual to real time; nil if there was no fallback.
    package var virtualTimeObstacle: String?
    package private(set) var eventCount = 0
    /// The time of the latest event.
    package private(set) var end = Instant.zero
    private var phase = RunPhase.operating
    /// The number of messages that nodes have forwarded under a client's name.
    package private(set) var forwardCount = 0
    /// The counts of injected kills and pauses for each node.
    package private(set) var outageCounts: [NodeChange: [NodeID: Int]] = [:]
    /// The path of the slowest delivery; nil unless the run is too slow and its messages show it.
    var slowestPath: DeliveryPath?
    /// The longest total time that a node waited for a CPU; zero unless the run is too slow.
    var cpuWait = TimeSpan.zero
    /// The delays of the machine; nil before the end, and if an old log does not have them.
    var lateness: MachineLateness?
    /// The roles of the messages; nil before the end, in old logs, and without messages or values.
    package internal(set) var trafficFindings: TrafficFindings?
    private var finalReads = FinalReads()
    /// Entry i holds the nodes and services to which node i has sent a message.
    private(set) var receiversByNode: [NodeSet]

    /// True while a log is being read, until its last line, which alone says whether nodes exited.
    var lacksEndLine = false

    init(_ plan: TestPlan) {
        self.plan = plan
        judge = plan.judge
        receiversByNode = Array(repeating: NodeSet(), count: plan.nodeNames.count)
        measurements = Measurements(nodeCount: plan.nodeNames.count)
    }

    // MARK: Recording

    /// Adds an event with the message that belongs to it. Returns the operations that it begins or
    /// ends, and a mistake if a reply shows one.
    mutating func record(
        _ entry: TimedEvent, _ message: ClientMessage?
    ) -> (operations: [HistoryOperation], mistake: Mistake?) {
        eventCount += 1
        end = entry.instant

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

        let (operations, remark) = judge.record(entry.event, at: entry.instant, message)
        guard let remark else { return (operations, nil) }
        return (operations, newMistake(from: remark, on: entry, message))
    }

    /// Returns the mistake for the judge's remark on a reply; nil if the node that replied has made
    /// this kind of mistake before.
    private func newMistake(
        from remark: ReplyMistake, on entry: TimedEvent, _ message: ClientMessage?
    ) -> Mistake? {
        guard case .completed(let operation) = entry.event else { return nil }

        // The reply may come from another node than the node that was asked.
        var replier = operation.node
        if case .reply(_, from: let otherNode?) = message { replier = otherNode }
        let name = plan.nodeNames[replier.index]

        let kind: Mistake.Kind = remark.isHarmful ? .wrongReply : .oddReply
        let isKnown = mistakes.contains { $0.kind == kind && $0.node == name }
        if isKnown { return nil }
        return Mistake(kind, of: name, at: entry.instant, remark.finding, advice: remark.advice)
    }

    /// Adds a mistake, removes one that has proved false, or counts a forwarded message.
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

    /// Computes the verdict on everything so far.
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

    /// Computes the verdict after the last event.
    mutating func finalizeVerdict() { finalVerdict = verdict(isPartial: isCutShort) }

    /// Returns the history of a key in time order; nil if no client used the key, or if the
    /// workload has no keys.
    package func keyHistory(ofKey key: String) -> [Evidence]? {
        judge.checker.keyHistory(ofKey: key)
    }

    /// True if the history has an anomaly that a correct program never shows, however late it is.
    var hasProvenAnomaly: Bool {
        verdict.findings.anomalies.contains { $0.isForbidden && $0.isCertain }
    }

    /// True if a busy machine cannot be blamed should the run have failed: no request timed out, or
    /// an anomaly is proven.
    var rulesOutLateness: Bool {
        isJudged && (measurements.traffic.timeOutCount == 0 || hasProvenAnomaly)
    }

    /// The first value that was lost or, if none was, that a final read lacks; nil if there is
    /// none.
    package var firstMissingValue: ValueID? {
        if let lost = verdict.findings.firstLost, lost >= 0 { return ValueID(lost) }
        return finalReads.firstMissingValue(below: measurements.traffic.broadcastCount)
    }

    package var hasCutLinks: Bool { measurements.disturbances.hasCutLinks }

    /// True if the run's challenge requires partitions, and the run has had none that counts. A
    /// partition counts if:
    ///
    /// - It is random, not scheduled.
    /// - It lasts as long as the default recovery period, within which even slow batches must be
    ///   sent, or for half of the time limit if that is shorter.
    /// - It lasts until the clients stop. After an earlier end, the next request could prompt the
    ///   repair that a node otherwise lacks.
    package var lacksPartitions: Bool {
        guard plan.requiresPartitions else { return false }

        let scenario = plan.scenario
        let arePartitionsRandom =
            scenario.faults.isEmpty && scenario.nemesis.families.contains(.partition)
        guard arePartitionsRandom, let timeLimit = scenario.workload.timeLimit,
            let separation = measurements.disturbances.latestSeparation
        else { return true }

        let requiredLength = min(Scenario().recovery, timeLimit / 2)
        let beginsEarlyEnough = separation.lowerBound.sinceStart <= timeLimit - requiredLength
        let lastsUntilClientsStop = separation.upperBound.sinceStart >= timeLimit
        return !(beginsEarlyEnough && lastsUntilClientsStop)
    }

    // MARK: How the run has ended

    /// True if the run was ended early, or its log is cut off.
    package var isPartial: Bool { failure == nil && (phase != .finished || lacksEndLine) }

    /// True if the history has all operations of the run, or the run never started.
    var isHistoryComplete: Bool { phase == .finished || (eventCount == 0 && failure != nil) }

    /// True if the run stopped midway, because it was ended early or could not continue. Missing
    /// values then prove nothing.
    private var isCutShort: Bool { isPartial || (failure != nil && eventCount > 0) }

    /// True if Maelstrom would give a verdict.
    package var isJudged: Bool { failure == nil && nodeExits.isEmpty && !isPartial }

    /// The exit status that Maelstrom would have.
    package var exitStatus: Int32 { isJudged ? verdict.validity.exitStatus : 255 }

    /// True if the run was not ended early, and yet has no valid verdict.
    var hasEndedInFailure: Bool { exitStatus != 0 && !isPartial }

    // MARK: Causes

    /// The mistakes to report, one of each kind, with causes first. Likely consequences of a
    /// decisive mistake are omitted.
    package var mistakesToReport: [Mistake] {
        let firstOfEachKind = Mistake.Kind.allCases.compactMap { kind in
            mistakes.first { $0.kind == kind }
        }
        let hasDecisiveMistake = firstOfEachKind.contains(where: \.kind.isDecisive)
        let hasLateReply = firstOfEachKind.contains { $0.kind == .lateReply }

        return firstOfEachKind.filter { mistake in
            if hasDecisiveMistake && mistake.kind.isConsequence { return false }
            if hasLateReply && mistake.kind == .noReply { return false }
            return true
        }
    }

    /// The mistake that explains why the run is not valid, by the first rule that applies:
    ///
    /// 1. The run is valid: nil.
    /// 2. There is a decisive mistake: the first one.
    /// 3. Nodes that share data gave a wrong result, which only a decisive mistake explains: nil.
    /// 4. Otherwise the worst mistake, if there is any.
    package var likelyCause: Mistake? {
        if isJudged && verdict.validity == .valid { return nil }

        let candidates = mistakesToReport
        if let decisive = candidates.first(where: \.kind.isDecisive) { return decisive }

        let findings = verdict.findings
        let hasWrongResult = findings.validity == .invalid || findings.worstForbiddenAnomaly != nil
        let nodesShareData = plan.workload.needsReplication
        if hasWrongResult && nodesShareData { return nil }

        return candidates.first
    }
}

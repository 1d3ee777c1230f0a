/// One side of a `ControlledExperiment`, with or without the changed setting: a cluster that nobody
/// watches, and a `ValueRecord` for each of its values.
///
/// `PairedRun` drives two arms. It advances each with `run`, calls `surveyIdleValues` to give up
/// values that no longer spread, and removes finished records with `takeRecords` once `hasSettled`
/// is true.
struct ExperimentArm: Sendable {
    /// The time without a delivery after which a value is examined.
    private static let idleTime = TimeSpan.milliseconds(500)

    var cluster: SimulatedCluster
    var recorder: ValueRecorder
    /// The most events that one call of `run` handles.
    private let stepLength: Int

    /// Continues a watched cluster.
    init(continuing watched: SimulatedCluster) {
        var cluster = watched
        cluster.stopMeasuring()
        self.init(cluster, checker: watched.measurements.checker)
    }

    /// Starts `scenario`.
    init(_ scenario: Scenario) {
        self.init(
            SimulatedCluster(scenario, isMeasured: false),
            checker: SetFullChecker(nodeCount: scenario.nodeCount))
    }

    private init(_ cluster: SimulatedCluster, checker: SetFullChecker) {
        self.cluster = cluster
        recorder = ValueRecorder(after: checker, in: cluster.phase)
        // An event of a protocol file takes as long as its handler likes.
        stepLength = cluster.current.broadcastProtocol.traits.file == nil ? 64 : 2
        updateConditions()
    }

    /// Handles some of the events up to `instant`. Returns true if none is left.
    mutating func run(until instant: Instant) -> Bool {
        // This count grows whenever a fault begins or ends.
        let faultCount = cluster.simulation.effort.faultCount
        var remainingCount = stepLength
        while remainingCount > 0, cluster.step(until: instant) {
            // Stop after a fault, so that the conditions are updated before the next value.
            let isFault = cluster.simulation.effort.faultCount != faultCount
            remainingCount = isFault ? 0 : remainingCount - 1
        }

        readTrace()
        if recorder.conditions.hasFault || cluster.simulation.effort.faultCount != faultCount {
            updateConditions()
        }

        guard remainingCount > 0 else { return false }
        cluster.moveClock(to: instant)
        return true
    }

    /// Carries out a command. A command for a single message counts as a fault.
    mutating func apply(_ command: LiveCommand) {
        cluster.apply(command)
        readTrace()
        if case .message = command { recorder.disturbSpreadingValues() }
        updateConditions()
    }

    private mutating func readTrace() {
        for next in cluster.takeTrace() { recorder.fold(next.event, at: next.instant) }
    }

    /// Tells the recorder what a new value would meet now.
    private mutating func updateConditions() {
        let spreading = cluster.simulation.current.broadcastProtocol
        recorder.conditions = ValueRecorder.Conditions(
            nodeStates: cluster.simulation.outages.states,
            hasFault: cluster.simulation.faults.contains { $0.killed == nil }
                || !cluster.simulation.pendingCommands.isEmpty,
            gossip: spreading.rule.sendsNothing ? nil : spreading.antiEntropy,
            isStream: cluster.simulation.current.workload.isStream)
    }

    /// Gives up the values that have made no progress for `idleTime`: as stopped if they cannot get
    /// any further, or as stalled once their `timeout` has passed.
    mutating func surveyIdleValues(at now: Instant) {
        let isFinished = cluster.simulation.phase == .finished
        let idle = recorder.records.filter { record in
            let isIdle = record.outcome == .spreading && now >= record.progressAt + Self.idleTime
            return isIdle && (record.acceptedAt != nil || isFinished)
        }
        guard !idle.isEmpty else { return }

        // Ask the simulation whether each value is still under way.
        let spreads = idle.map {
            ValueSpread(
                value: $0.value, origin: $0.origin, acceptedAt: $0.requestedAt,
                holders: cluster.simulation.holdings.holders(of: $0.value))
        }
        let states = ValueSurvey.states(
            of: spreads, among: spreads.count, in: cluster, faults: FaultLog())

        for record in idle {
            guard let index = recorder.index(of: record.value) else { continue }
            let state = states.state(of: record.value)
            let mayContinue = state.isUnderWay || state == .unknown
            let hasStopped = isFinished || !mayContinue
            guard hasStopped || now >= record.progressAt + timeout(in: state) else { continue }

            recorder.records[index].outcome = hasStopped ? .stopped : .stalled
            recorder.records[index].givenUpAt = now
        }
    }

    /// Returns the time without a delivery after which a value in `state` counts as stalled. Later
    /// values cannot be compared before that. The time of one hop is added, because the settings
    /// alone may make a value wait so long.
    private mutating func timeout(in state: ValueState) -> TimeSpan {
        let latency = cluster.simulation.current.network.meanLatencies.upperBound
        return .seconds(state == .unknown ? 10 : 120) + batchWait + latency
    }

    /// The longest time for which a node keeps a value for its next batch.
    private var batchWait: TimeSpan {
        mutating get { cluster.simulation.current.broadcastProtocol.batching.interval ?? .zero }
    }

    /// Returns true if the first `count` values have their outcomes, and if their last nodes have
    /// had the time to send their own batches by `now`.
    mutating func hasSettled(_ count: Int, at now: Instant) -> Bool {
        let wait = batchWait
        return recorder.records.prefix(count).allSatisfy {
            $0.outcome != .spreading && $0.progressAt + wait <= now
        }
    }

    /// Removes and returns the records of the first `count` values, as far as there are any.
    mutating func takeRecords(_ count: Int) -> [ValueRecord] {
        let taken = Array(recorder.records.prefix(count))
        recorder.records.removeFirst(taken.count)
        return taken
    }
}

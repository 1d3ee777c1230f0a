/// One side of a `ControlledExperiment`, with or without the changed setting: a cluster that nobody
/// watches, and a `ValueRecord` for each of its values.
///
/// `PairedRun` advances each side with `run`, and closes the records of values that no longer
/// spread with `giveUpIdleValues`. Once `haveOldestValuesSettled`, it calls `takeRecords`.
///
/// A value that meets a *fault* is marked as disturbed and left out of the comparison. Faults are
/// cuts, pauses and the like, and the user's commands for single messages, such as "drop the next
/// message from n1 to n2". A node that stays down is no fault: both sides have one node less.
///
/// Some members that only read are `mutating`, or an unoptimized build would copy `cluster`.
struct ExperimentSide: Sendable {
    /// The time without a delivery after which the side checks whether a value can still spread.
    private static let idleTime = TimeSpan.milliseconds(500)
    /// The time without a delivery after which a value that is under way counts as stalled.
    private static let stallTime = TimeSpan.seconds(120)
    /// Like `stallTime`, for a value whose state is unknown.
    private static let stallTimeIfUnknown = TimeSpan.seconds(10)
    /// The most events that one call of `run` handles. A protocol file gets fewer, because each of
    /// its events runs the user's Python code, which may be slow.
    private static let eventLimits = (builtIn: 64, protocolFile: 2)

    var cluster: SimulatedCluster
    var recorder: ValueRecorder
    private let eventLimit: Int

    /// Continues a copy of the dashboard's cluster, without the measurements that only the
    /// dashboard needs.
    init(continuing watched: SimulatedCluster) {
        var cluster = watched
        cluster.stopMeasuring()
        self.init(cluster, checker: watched.measurements.checker)
    }

    init(_ scenario: Scenario) {
        self.init(
            SimulatedCluster(scenario, isTraceMeasured: false),
            checker: SetFullChecker(nodeCount: scenario.nodeCount))
    }

    private init(_ cluster: SimulatedCluster, checker: SetFullChecker) {
        self.cluster = cluster
        recorder = ValueRecorder(after: checker, in: cluster.phase)
        let isProtocolFile = cluster.simulation.currentScenario.broadcastProtocol.traits.file != nil
        eventLimit = isProtocolFile ? Self.eventLimits.protocolFile : Self.eventLimits.builtIn
        updateConditions()
    }

    /// Handles some of the events up to `instant`. Returns true if none is left, and the clock is
    /// then at `instant`. Returns false if it must be called again.
    mutating func run(until instant: Instant) -> Bool {
        // Pause when a fault begins or ends, so that the next value meets the new conditions.
        let faultCountBefore = cluster.simulation.workCounts.faultChangeCount
        var handledCount = 0
        var mustPause = false
        while !mustPause, cluster.step(until: instant) {
            handledCount += 1
            mustPause =
                handledCount == eventLimit
                || cluster.simulation.workCounts.faultChangeCount != faultCountBefore
        }

        readTrace()
        let haveFaultsChanged = cluster.simulation.workCounts.faultChangeCount != faultCountBefore
        // A command such as "drop" ends without a new `faultChangeCount`, so look during any fault.
        if haveFaultsChanged || recorder.conditions.hasFault { updateConditions() }

        if mustPause { return false }
        cluster.moveClock(to: instant)
        return true
    }

    mutating func apply(_ command: ClusterCommand) {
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
        let broadcastProtocol = cluster.simulation.currentScenario.broadcastProtocol
        let hasFaultOtherThanKill = cluster.simulation.faults.active.contains {
            $0.killedGroup == nil
        }
        // A command such as "drop" may still be waiting for its message.
        let hasMessageCommand = !cluster.simulation.pendingMessageCommands.all.isEmpty

        // The recorder notes where anti-entropy overtakes the protocol's own forwarding, if any.
        let forwardsValues = !broadcastProtocol.rule.sendsNothing
        let antiEntropyBesideForwarding = forwardsValues ? broadcastProtocol.antiEntropy : nil

        let isStream = cluster.simulation.currentScenario.workload.isRapidlyPaced

        recorder.conditions = ValueRecorder.Conditions(
            nodeStates: cluster.simulation.outages.states,
            hasFault: hasFaultOtherThanKill || hasMessageCommand,
            antiEntropy: antiEntropyBesideForwarding,
            isStream: isStream)
    }

    // MARK: Closing records

    /// Gives up the values that have made no progress for `idleTime`: as stopped if they cannot get
    /// any further, or as stalled once their `stallTimeout` has passed.
    mutating func giveUpIdleValues(at now: Instant) {
        let isFinished = cluster.simulation.phase == .finished
        let idle = recorder.records.filter { record in
            let isIdle =
                record.outcome == .spreading && now >= record.lastDeliveryAt + Self.idleTime
            // A request that no node has accepted yet is given up only at the end of the run.
            return isIdle && (record.acceptedAt != nil || isFinished)
        }
        guard !idle.isEmpty else { return }

        let states = surveyStates(of: idle)
        for record in idle {
            guard let index = recorder.index(of: record.value) else { continue }
            let state = states.state(of: record.value)
            let mayContinue = state.isUnderWay || state == .unknown
            let hasStopped = isFinished || !mayContinue
            guard hasStopped || now >= record.lastDeliveryAt + stallTimeout(in: state) else {
                continue
            }

            recorder.records[index].outcome = hasStopped ? .stopped : .stalled
            recorder.records[index].givenUpAt = now
        }
    }

    private mutating func surveyStates(of records: [ValueRecord]) -> ValueStates {
        // `requestedAt` stands in for `acceptedAt`. The survey needs the exact time only to look up
        // past faults, and we give it an empty `FaultLog`.
        let spreads = records.map {
            ValueSpread(
                value: $0.value, origin: $0.origin, acceptedAt: $0.requestedAt,
                holders: cluster.simulation.holdings.holders(of: $0.value))
        }
        return ValueSurvey.states(
            of: spreads, acceptedCount: spreads.count, in: cluster, faults: FaultLog())
    }

    /// Returns the time without a delivery after which a value in `state` counts as stalled. Values
    /// are compared in order, so without a timeout one value could hold up all later values for
    /// ever.
    private mutating func stallTimeout(in state: ValueState) -> TimeSpan {
        let stallTime = state == .unknown ? Self.stallTimeIfUnknown : Self.stallTime

        // Add the time of one hop, which is long in itself with slow links or rare batches.
        let latency = cluster.simulation.currentScenario.network.meanLatencies.upperBound
        return stallTime + batchWait + latency
    }

    private var batchWait: TimeSpan {
        mutating get {
            cluster.simulation.currentScenario.broadcastProtocol.batching.interval ?? .zero
        }
    }

    /// Returns true if the first `count` values have their outcomes, and if their last nodes have
    /// had the time to send their own batches by `now`.
    mutating func haveOldestValuesSettled(_ count: Int, at now: Instant) -> Bool {
        let wait = batchWait
        return recorder.records.prefix(count).allSatisfy {
            $0.outcome != .spreading && $0.lastDeliveryAt + wait <= now
        }
    }

    /// Removes and returns the records of the first `count` values, as far as there are any.
    mutating func takeRecords(_ count: Int) -> [ValueRecord] {
        let taken = Array(recorder.records.prefix(count))
        recorder.records.removeFirst(taken.count)
        return taken
    }

    // MARK: Work and groups

    /// The number of events and messages so far.
    var work: Int {
        mutating get { cluster.simulation.eventCount + cluster.simulation.messageCount }
    }

    /// Returns the time within which values must begin to be in the same group. That is usually
    /// the length of a *burst*, the values that clients send together to give nodes a batch.
    ///
    /// Under a heavy load, the first group is longer. A comparison of only a few values could name
    /// a different winner from frame to frame.
    mutating func valueGroupSpan(isFirstGroup: Bool) -> TimeSpan {
        let workload = cluster.simulation.currentScenario.workload
        let burstLength = ValuePacer.burst.gap * Int64(Workload.burstSize)

        // Under load, values overlap: they come either at random times, or in a stream with a short
        // fixed interval.
        let heavyValuesPerSecond = 10.0
        let isHeavyLoad = workload.mayOverlapValues && workload.valueRate >= heavyValuesPerSecond
        guard isFirstGroup, isHeavyLoad else { return burstLength }

        // Values at random times get a longer span than a stream.
        return workload.sendsAtRandomTimes ? .milliseconds(500) : .milliseconds(200)
    }
}

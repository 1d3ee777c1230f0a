/// The results of one run, from which the programs print their reports and compute most metrics.
///
/// A report is built in two steps. The initializer takes what follows from the trace, which real
/// nodes have too. For a simulated run, `addingSimulationResults` then adds what only the
/// simulation knows, such as why a value is missing.
///
/// The *judged* nodes are those that must hold every value at the end. These are all nodes, or only
/// the live ones if the scenario `endsAtConvergence`. Such a *run until convergence*
/// spreads one value and ends when the gossip does.
public struct RunReport: Sendable {
    // MARK: The run

    /// The scenario that was run.
    public let scenario: Scenario
    /// A hash of the whole trace.
    public let digest: UInt64
    /// The lifetime of the nodes: operations, recovery and the final reads.
    public let duration: TimeSpan
    /// The number of events that were simulated; 0 for real nodes.
    package private(set) var eventCount = 0
    /// The number of nodes by which the metrics per node are divided. A node that has been down
    /// since before the first value took no part in the run, and is not counted.
    let participantCount: Int
    let disturbances: Disturbances
    package private(set) var scriptResult = ScriptResult()

    /// True if the caller stopped the run before the end that its scenario has.
    package let isInterrupted: Bool
    /// True if the end of the script stopped the run before its final reads, or before convergence.
    /// The run then gets no verdict, whatever `isValid` says.
    package var endsEarly: Bool { scriptResult.endsEarly }
    /// True if the caller or the script stopped the run. Values that seem missing may then still
    /// have been in flight.
    public var isPartial: Bool { isInterrupted || endsEarly }

    // MARK: Messages

    /// The counts of messages and operations.
    public let traffic: TrafficCounts
    /// The cost of the values that have spread; nil unless the run keeps a `WatchLog`, as the
    /// dashboard's runs do.
    var valueCost: ValueCost?

    /// Messages between nodes per second of the nodes' lifetime; nil if the lifetime is zero.
    public var messagesPerSecond: Double? {
        duration > .zero ? Double(traffic.serverSendCount) / duration.inSeconds : nil
    }

    // MARK: The spread of values

    /// The spread as Maelstrom's checker infers it from the clients' reads.
    public let workload: SetFullResults
    /// The spread as it really happened.
    public let propagation: Propagation
    /// The value with the highest latency; nil if none has reached all nodes.
    package let slowestValue: ValueID?
    /// The latencies of the deliveries.
    package let deliveryLatencies: LatencyHistogram
    /// The number of deliveries to judged nodes that never happened.
    let missedDeliveryCount: Int
    /// The share of the expected deliveries that took place; nil if none was expected. Here a value
    /// is expected at each other node that was up when the value entered the cluster.
    package let deliveredShare: Double?
    /// The figures by which epidemic protocols are usually judged, such as the number of rounds and
    /// the share of the nodes reached. Runs of other protocols get those that apply to them.
    package private(set) var epidemic = EpidemicResults()
    /// The time, the rounds and the messages until 90 % and 95 % of the live nodes had a value.
    private let coverages: (ninety: Coverage, ninetyFive: Coverage)

    /// A warning that values may have got through only because the run ended the remaining faults,
    /// as it normally does when its clients stop.
    ///
    /// - `instant` is the time at which it ended them.
    /// - `valueCount` values were spreading at that time, and reached all live nodes later.
    ///
    /// It is nil unless one of those values had been spreading for unusually long at `instant`.
    package private(set) var forcedHealing: (instant: Instant, valueCount: Int)?

    // MARK: Missing values

    /// The number of *missing* values: those that a live node lacks. In contrast,
    /// `propagation.incomplete` has those that a judged node lacks, even if that node is down.
    let missingAtLiveNodesCount: Int
    /// The numbers of missing values by their states, such as blocked; empty for real nodes.
    package private(set) var missingValues: [ValueStates.StateCount] = []
    /// A missing value that is worth explaining to the user; nil if there is none.
    package private(set) var exampleMissingValue: ValueID?
    /// True if messages with values still waited for a bandwidth limit at the end.
    package private(set) var hasQueuedValues = false
    /// A timer that had yet to fire at the end, and might have sent the missing values; nil if
    /// there is none.
    package private(set) var timerDueAfterEnd: LateTimer?

    /// The number of missing values that no node spreads any more.
    package var stoppedValueCount: Int {
        missingValues.filter(\.state.hasStopped).reduce(0) { $0 + $1.count }
    }

    // MARK: The protocol's own results

    /// The results that the protocol gives of itself; empty for real nodes.
    package private(set) var protocolReport = ProtocolReport()

    package var protocolMetrics: ProtocolMetricValues { protocolReport.metrics }

    // MARK: The verdict

    /// True if every judged node holds every value, and Maelstrom's checker finds no value lost.
    ///
    /// Maelstrom itself may overlook a value that only some nodes lack, because a later read at
    /// another node shows it. A protocol with a goal of its own must also meet it: with push-sum,
    /// every estimate must be within 0.1 % of the mean.
    public var isValid: Bool {
        let meetsProtocolGoal = protocolReport.progress?.isMet ?? true
        return propagation.incomplete.isEmpty && workload.validity != .invalid && meetsProtocolGoal
    }

    /// True if the stable latencies are zero merely because no client read before the end.
    package var hasOnlyFinalReads: Bool {
        // At the end of a complete run, each node is read once.
        let readCount = traffic.operationCount - traffic.broadcastCount
        let hasNoEarlierReads = !isPartial && readCount <= scenario.nodeCount
        // A *stable* value has a stable latency, and it is *stale* if that is above zero.
        let areLatenciesZero = workload.stableCount > 0 && workload.staleCount == 0
        return hasNoEarlierReads && areLatenciesZero
    }

    // MARK: Creating a report

    /// Creates the report on a run of `scenario` up to `now`. If `workload` is given, it replaces
    /// the checker's results in `measurements`.
    init(
        on measurements: Measurements, workload: SetFullResults? = nil, of scenario: Scenario,
        digest: UInt64, at now: Instant, in phase: RunPhase
    ) {
        let ledger = measurements.ledger
        self.scenario = scenario
        self.digest = digest
        isInterrupted = phase != .finished
        duration = now.sinceStart

        traffic = measurements.traffic
        deliveryLatencies = measurements.periods.deliveryLatencies
        self.workload = workload ?? measurements.workload
        disturbances = measurements.disturbances
        participantCount = measurements.participantCount
        deliveredShare = measurements.deliveredShare

        missingAtLiveNodesCount = ledger.incompleteCount(among: 0..<Int.max)
        slowestValue = ledger.slowestValue

        let judgesOnlyLiveNodes = scenario.endsAtConvergence
        let judgedNodeCount = judgesOnlyLiveNodes ? max(1, ledger.liveCount) : ledger.nodeCount
        propagation = Propagation(in: measurements, judgedNodeCount: judgedNodeCount)

        // Each value is due at all judged nodes except its origin.
        let acceptedCount = propagation.completeCount + propagation.incomplete.count
        let dueCount = acceptedCount * (judgedNodeCount - 1)
        missedDeliveryCount =
            propagation.incomplete.isEmpty ? 0 : max(0, dueCount - deliveryLatencies.count)

        let roundClock = RoundClock(scenario.broadcastProtocol)
        coverages = ledger.coverages(on: roundClock)
        epidemic.rounds = roundClock.flatMap(ledger.meanRounds)
        addReach(from: measurements)
    }

    private mutating func addReach(from measurements: Measurements) {
        let ledger = measurements.ledger
        epidemic.downCount = ledger.nodeCount - ledger.liveCount

        // Only an epidemic run leaves the nodes that are down out of the share. If 10 of 100 nodes
        // are down and the rest are reached, it reports 100 %. Any other run reports 90 %, because
        // saved results have that figure, and a repeated run must match them.
        let gossipsInRounds = scenario.broadcastProtocol.intervalIfOnlyRounds != nil
        let isEpidemic = scenario.endsAtConvergence || gossipsInRounds
        if isEpidemic { epidemic.excludedCount = epidemic.downCount }
        epidemic.reachedShare = ledger.reachedShare(of: ledger.nodeCount - epidemic.excludedCount)
    }

    package func coverage(_ level: Coverage.Level) -> Coverage {
        switch level {
        case .ninety: coverages.ninety
        case .ninetyFive: coverages.ninetyFive
        }
    }

    // MARK: The results of a simulation

    /// Returns the report with the results that only the simulation of `cluster` knows. Pass
    /// `measurements` if they were collected outside the cluster.
    func addingSimulationResults(
        of cluster: SimulatedCluster, _ states: ValueStates, _ measurements: Measurements? = nil
    ) -> RunReport {
        var report = self
        report.scriptResult = cluster.scriptResult
        report.eventCount = cluster.eventCount

        report.addMissingValues(states, in: cluster)
        report.addProtocolReport(of: cluster)
        report.correctRounds()  // Reads `protocolReport`.
        report.addEnding(of: cluster)  // Reads `missingValues`.
        report.addForcedHealing(of: cluster, measurements)
        return report
    }

    private mutating func addMissingValues(_ states: ValueStates, in cluster: SimulatedCluster) {
        missingValues = states.incompleteCountsByState

        // Choose the example that most clearly shows a failure:
        // 1. A value that the checker calls lost. In a partial run, it may merely be in flight.
        // 2. A stranded value: it has stopped spreading, is blocked, or waits for a repair.
        // 3. Any missing value.
        let lost = isPartial ? nil : workload.lost.first
        let stranded = states.incomplete.first(where: \.state.isStranded)?.value
        let anyMissing = states.incomplete.first?.value
        exampleMissingValue = lost ?? stranded ?? anyMissing

        let hasIncompleteValues = !propagation.incomplete.isEmpty
        hasQueuedValues = hasIncompleteValues && cluster.simulation.hasQueuedValues
        if hasIncompleteValues { timerDueAfterEnd = cluster.timerDueAfterEnd }
    }

    private mutating func addProtocolReport(of cluster: SimulatedCluster) {
        guard let monitor = cluster.simulation.convergence.monitor else { return }

        var monitored = cluster.simulation.monitoredCluster(cluster.nodes)
        monitored.broadcastCount = traffic.broadcastCount
        monitored.disseminationCount = traffic.serverSendCount - traffic.repairSendCount
        protocolReport = monitor.report(on: monitored)
        protocolReport.name = monitored.broadcastProtocol.rule.name
    }

    /// Corrects `epidemic.rounds` in the two cases where its initial value, the number of gossip
    /// rounds until all live nodes had a value, is not the number of rounds until convergence.
    private mutating func correctRounds() {
        let hasFailedToConverge =
            scenario.endsAtConvergence && !isPartial && !propagation.incomplete.isEmpty
        if hasFailedToConverge {
            // All live nodes may have had the value once, before one of them restarted without it.
            epidemic.rounds = nil
        } else if let progress = protocolReport.progress {
            // A protocol with a goal of its own, such as push-sum, counts the rounds to that goal.
            epidemic.rounds = progress.rounds.map(Double.init)
        }
    }

    private mutating func addEnding(of cluster: SimulatedCluster) {
        guard scenario.endsAtConvergence, !isPartial else { return }
        epidemic.ending = cluster.simulation.convergence.ending ?? endingAtLimit(of: cluster)
    }

    /// Returns the ending of a run until convergence that went on until its time limit. The value
    /// may still have reached all nodes or died out, for example if only redundant copies kept the
    /// run going.
    private func endingAtLimit(of cluster: SimulatedCluster) -> RunEnding {
        let broadcastProtocol = cluster.simulation.currentScenario.broadcastProtocol

        // We can tell the ending only if converging means that all live nodes have the value.
        let hasOwnGoal = broadcastProtocol.traits.goal != nil
        guard scenario.endsAtConvergence, !hasOwnGoal else { return .limit }

        if propagation.completeCount > 0 && propagation.incomplete.isEmpty { return .converged }

        let hasDiedOut =
            !broadcastProtocol.hasFullLossRepair && missingValues.allSatisfy(\.state.hasStopped)
        return hasDiedOut ? .diedOut : .limit
    }

    /// When its clients stop, a run normally ends the faults that are still active.
    private mutating func addForcedHealing(
        of cluster: SimulatedCluster, _ measurements: Measurements?
    ) {
        guard let healingTime = cluster.simulation.convergence.forcedHealingTime else { return }
        let ledger = (measurements ?? cluster.simulation.trace.measurements).ledger

        // The count is 0 if no value was overdue, since nothing then points to a fault.
        let valueCount = ledger.spreadingCountIfAnyOverdue(at: healingTime)
        if valueCount > 0 { forcedHealing = (instant: healingTime, valueCount: valueCount) }
    }
}

extension RunReport {
    /// The spread of a run's values as it really happened, whatever the clients' reads have shown.
    public struct Propagation: Sendable {
        /// The number of values that every judged node holds at the end.
        public let completeCount: Int
        /// The accepted values that a judged node lacks at the end, because they never reached it
        /// or a crash erased them; ascending.
        public let incomplete: [ValueID]
        /// The times from accepting a value until every live node held it for the first time.
        /// Values that never reached all nodes are left out.
        public let latencies: Quantiles<TimeSpan>
        /// The number of values with a latency, including those that a crash erased later.
        public let latencyCount: Int
        /// The times until all live nodes held a value, over all accepted values; `never` for a
        /// value that did not reach them all.
        package let timesToAllNodes: Quantiles<TimeSpan>
        /// The same as `timesToAllNodes`, but until 99 % of the live nodes held a value.
        package let timesToNearlyAllNodes: Quantiles<TimeSpan>
    }
}

extension RunReport.Propagation {
    /// Creates the spread of the measured values. A value is complete if `judgedNodeCount` nodes
    /// hold it.
    fileprivate init(in measurements: Measurements, judgedNodeCount: Int) {
        let ledger = measurements.ledger
        let latencies = ledger.latencies
        let timesToAll = ledger.propagationTimes(forNearlyAll: false, never: TimeSpan.never)
        let timesToNearlyAll = ledger.propagationTimes(forNearlyAll: true, never: TimeSpan.never)
        self.init(
            completeCount: ledger.count(heldBy: judgedNodeCount),
            incomplete: ledger.values(heldByFewerThan: judgedNodeCount),
            latencies: Quantiles(sorted: latencies), latencyCount: latencies.count,
            timesToAllNodes: Quantiles(sorted: timesToAll),
            timesToNearlyAllNodes: Quantiles(sorted: timesToNearlyAll))
    }
}

extension TimeSpan {
    /// A sentinel for the latency of a value that did not arrive.
    package static let never = TimeSpan.microseconds(.max)
}

extension SimulatedCluster {
    /// The report on the run so far. The cluster must have been created with `isTraceMeasured`.
    var report: RunReport {
        let states = valueStates
        var report = RunReport(
            on: simulation.trace.measurements,
            workload: simulation.trace.measurements.workload(in: simulation.holdings),
            of: simulation.initialScenario, digest: simulation.trace.digest.value, at: now,
            in: phase
        ).addingSimulationResults(of: self, states)
        if simulation.trace.isObserved {
            report.valueCost = valueCost(of: report.traffic, since: .zero, states)
        }
        return report
    }
}

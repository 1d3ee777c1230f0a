/// The results of one run, from which the programs print their reports and compute most metrics.
///
/// A report is built in two steps. The initializer takes what follows from the trace, which real
/// nodes have too. For a simulated run, `addingSimulationResults` then adds what only the
/// simulation knows, such as why a value is missing.
///
/// The spread of values is judged twice: `workload` as Maelstrom's checker infers it from the
/// clients' reads, and `propagation` as it really happened.
///
/// A node is *live* unless it has crashed and not restarted. A value is *missing* if a live node
/// lacks it.
///
/// The verdict asks that the *judged nodes* hold every value at the end. Usually these are all
/// nodes. A *run until convergence*, which spreads one value and ends when the gossip does,
/// normally judges only the live nodes.
public struct RunReport: Sendable {
    /// The scenario that was run.
    public let scenario: Scenario
    /// A hash of the whole trace.
    public let digest: UInt64
    /// True if the run was stopped early, by its caller (`isInterrupted`) or by its script
    /// (`endsEarly`). Values that seem missing may then still have been in flight.
    public var isPartial: Bool { isInterrupted || endsEarly }
    /// True if the caller stopped the run before the end that its scenario has.
    package let isInterrupted: Bool
    /// True if the end of the scenario's script stopped the run before its final reads, or before
    /// convergence. The run is then neither valid nor invalid.
    package var endsEarly: Bool { scriptResult.endsEarly }
    /// The course of the scenario's script.
    package private(set) var scriptResult = ScriptResult()
    /// The number of events that were simulated; 0 for real nodes.
    package private(set) var eventCount = 0
    /// The lifetime of the nodes: operations, recovery and the final reads.
    public let duration: TimeSpan
    /// The counts of messages and operations.
    public let traffic: TrafficCounts
    /// The results of Maelstrom's checker.
    public let workload: SetFullResults
    /// The true spread of the values, independent of reads.
    public let propagation: Propagation
    /// The number of gossip rounds, the share of the nodes that values reached, and how the run
    /// ended.
    package private(set) var epidemic = EpidemicResults()
    /// The results that the protocol gives of itself; empty for real nodes.
    package private(set) var protocolReport = ProtocolReport()

    /// True if messages with values still waited for a bandwidth limit at the end.
    package private(set) var hasQueuedValues = false
    /// A timer that had yet to fire at the end, and might have sent the missing values; nil if
    /// there is none.
    package private(set) var timerDueAfterEnd: LateTimer?

    /// The time at which the run ended the remaining faults, and the number of values that were
    /// spreading then and reached all nodes later; nil unless one of them had already been
    /// spreading for unusually long.
    package private(set) var forcedHealing: (instant: Instant, valueCount: Int)?

    /// True if the *stable latencies*, which Maelstrom infers from the clients' reads, are zero
    /// merely because no client read before the end.
    package var hasOnlyFinalReads: Bool {
        // At the end of a complete run, each node is read once.
        let readCount = traffic.operationCount - traffic.broadcastCount
        let hasNoEarlierReads = !isPartial && readCount <= scenario.nodeCount
        // A *stable* value has a stable latency, and it is *stale* if that is above zero.
        let areLatenciesZero = workload.stableCount > 0 && workload.staleCount == 0
        return hasNoEarlierReads && areLatenciesZero
    }

    /// The number of missing values that no node spreads any more.
    package var stoppedValueCount: Int {
        missingValues.filter(\.state.hasStopped).reduce(0) { $0 + $1.count }
    }

    /// The values of the protocol's own metrics.
    package var protocolMetrics: ProtocolMetricValues { protocolReport.metrics }

    /// The times from accepting a value until each other node had it.
    package let deliveryLatencies: LatencyHistogram
    /// The number of deliveries that never happened, among the judged nodes.
    let missedDeliveryCount: Int
    /// The kinds of changes and faults that have occurred.
    let disturbances: Disturbances
    /// The divisor of the metrics per node: all nodes but those that have been down since before
    /// the first value. It has no bearing on the verdict.
    let nodeCount: Int
    /// The share of the deliveries that took place, among the nodes that were up when a value was
    /// accepted; nil if none was due.
    package let deliveredShare: Double?
    /// The numbers of missing values by their states; empty for real nodes.
    package private(set) var missingValues: [ValueStates.StateCount] = []
    /// A missing value that is worth explaining to the user; nil if there is none.
    package private(set) var exampleMissingValue: ValueID?
    /// The value with the highest latency; nil if none has reached all nodes.
    package let slowestValue: ValueID?
    /// The number of missing values.
    let missingAtLiveNodesCount: Int
    /// The cost of the values that have spread; nil unless the run keeps a `WatchLog`, as the
    /// dashboard's runs do.
    var valueCost: ValueCost?
    /// The results for `coverage(_:)`: until 90 % and 95 % of the live nodes had a value.
    private let coverages: (ninety: Coverage, ninetyFive: Coverage)

    /// The spread of a run's values, taken from its trace.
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
        /// The times until 99 % of the live nodes held a value, in the same way.
        package let timesToNearlyAllNodes: Quantiles<TimeSpan>
    }

    /// True if every value reached every judged node, and Maelstrom would accept the run.
    ///
    /// Maelstrom itself may overlook a value that only some nodes lack, because a later read at
    /// another node shows it. A protocol with a goal of its own must also meet it: with push-sum,
    /// every estimate must be within 0.1 % of the mean.
    public var isValid: Bool {
        let meetsProtocolGoal = protocolReport.progress?.isMet ?? true
        return propagation.incomplete.isEmpty && workload.validity != .invalid && meetsProtocolGoal
    }

    /// Messages between nodes per second of the nodes' lifetime; nil if the lifetime is zero.
    public var messagesPerSecond: Double? {
        duration > .zero ? Double(traffic.serverSendCount) / duration.inSeconds : nil
    }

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
        nodeCount = measurements.participantCount
        deliveredShare = measurements.deliveredShare

        let allValues = 0..<Int.max
        missingAtLiveNodesCount = ledger.incompleteCount(among: allValues)
        slowestValue = ledger.slowestValue

        let judgedNodeCount =
            scenario.convergesOnLiveNodes ? max(1, ledger.liveCount) : ledger.nodeCount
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

    /// Adds the number of nodes that are down, and the share of the nodes that values have reached.
    ///
    /// An *epidemic*, a run that gossips in rounds or until convergence, excludes the nodes that
    /// are down from that share: if 10 of 100 are down and the rest are reached, it has 100 %.
    /// Other runs have 90 %, to agree with the results in stored files.
    private mutating func addReach(from measurements: Measurements) {
        let ledger = measurements.ledger

        // Under the rules of version 0.7.0, all nodes restart for the verdict: none counts as down.
        if !scenario.workload.hasLegacyConvergence {
            epidemic.downCount = ledger.nodeCount - ledger.liveCount
        }

        let gossipsInRounds = scenario.broadcastProtocol.intervalIfOnlyRounds != nil
        let isEpidemic = scenario.endsAtConvergence || gossipsInRounds
        if isEpidemic { epidemic.excludedCount = epidemic.downCount }
        epidemic.reachedShare = ledger.reachedShare(of: ledger.nodeCount - epidemic.excludedCount)
    }

    /// Returns the time, the rounds and the messages until the values reached `level`.
    package func coverage(_ level: Coverage.Level) -> Coverage {
        switch level {
        case .ninety: coverages.ninety
        case .ninetyFive: coverages.ninetyFive
        }
    }

    // MARK: Results of a simulation

    /// Returns the report with the results that only the simulation of `cluster` knows. Pass
    /// `measurements` if they were collected outside the cluster.
    func addingSimulationResults(
        of cluster: SimulatedCluster, _ states: ValueStates, _ measurements: Measurements? = nil
    ) -> RunReport {
        var report = self
        report.scriptResult = cluster.scriptResult
        report.eventCount = cluster.eventCount

        // `addEnding` reads the results of the two steps before it.
        report.addMissingValues(states, in: cluster)
        report.addProtocolReport(of: cluster)
        report.addEnding(of: cluster)

        if let instant = cluster.simulation.convergence.forcedHealingTime {
            let ledger = (measurements ?? cluster.simulation.measurements).ledger
            let spreadingCount = ledger.spreadingCountIfAnyOverdue(at: instant)
            if spreadingCount > 0 { report.forcedHealing = (instant, spreadingCount) }
        }
        return report
    }

    /// Adds the values that are missing, and the facts that may explain why.
    private mutating func addMissingValues(_ states: ValueStates, in cluster: SimulatedCluster) {
        missingValues = states.incompleteCountsByState

        // The best example is a value that Maelstrom's checker calls lost, except in a partial run,
        // where it may merely be in flight. The next best is stranded: it has stopped spreading, is
        // blocked by a fault, or waits for a repair.
        let lost = isPartial ? nil : workload.lost.first
        let stranded = states.incomplete.first(where: \.state.isStranded)?.value
        let anyMissing = states.incomplete.first?.value
        exampleMissingValue = lost ?? stranded ?? anyMissing

        let hasIncompleteValues = !propagation.incomplete.isEmpty
        hasQueuedValues = hasIncompleteValues && cluster.simulation.hasQueuedValues
        if hasIncompleteValues { timerDueAfterEnd = cluster.timerDueAfterEnd }
    }

    /// Adds what the protocol reports about itself, if it has a monitor that inspects its nodes.
    private mutating func addProtocolReport(of cluster: SimulatedCluster) {
        guard let monitor = cluster.simulation.convergence.monitor else { return }

        var monitored = cluster.simulation.monitoredCluster(cluster.nodes)
        monitored.broadcastCount = traffic.broadcastCount
        monitored.disseminationCount = traffic.serverSendCount - traffic.repairSendCount
        protocolReport = monitor.report(on: monitored)
        protocolReport.name = monitored.broadcastProtocol.rule.name
    }

    /// Adds the rounds that the protocol has counted, and the reason why a run until convergence
    /// has ended.
    private mutating func addEnding(of cluster: SimulatedCluster) {
        // A protocol with a goal of its own, such as push-sum, counts the rounds until that goal.
        if let progress = protocolReport.progress {
            epidemic.rounds = progress.rounds.map(Double.init)
        }

        guard scenario.endsAtConvergence, !isPartial else { return }
        epidemic.ending = cluster.simulation.convergence.ending ?? endingAtLimit(of: cluster)

        // All live nodes may have had the value at one time, which gave a number of rounds. If a
        // node has restarted without the value since, the run has not converged after all.
        if scenario.convergesOnLiveNodes, !propagation.incomplete.isEmpty { epidemic.rounds = nil }
    }

    /// Returns the ending of a run until convergence that went on until its time limit. The value
    /// may still have reached all nodes or died out, for example if only redundant copies kept the
    /// run going.
    private func endingAtLimit(of cluster: SimulatedCluster) -> RunEnding {
        let broadcastProtocol = cluster.simulation.currentScenario.broadcastProtocol

        // We can tell the ending only if converging means that all live nodes have the value.
        let hasOwnGoal = broadcastProtocol.traits.goal != nil
        guard scenario.convergesOnLiveNodes, !hasOwnGoal else { return .limit }

        if propagation.completeCount > 0 && propagation.incomplete.isEmpty { return .converged }

        let hasDiedOut =
            !broadcastProtocol.hasFullLossRepair && missingValues.allSatisfy(\.state.hasStopped)
        return hasDiedOut ? .diedOut : .limit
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
    /// The report on the run so far. The cluster must have been created with `isMeasured`.
    var report: RunReport {
        let states = valueStates
        var report = RunReport(
            on: simulation.measurements,
            workload: simulation.measurements.workload(in: simulation.holdings),
            of: simulation.initialScenario, digest: simulation.digest.value, at: now, in: phase
        ).addingSimulationResults(of: self, states)
        if simulation.isObserved {
            report.valueCost = valueCost(of: report.traffic, since: .zero, states)
        }
        return report
    }
}

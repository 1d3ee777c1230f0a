/// The results of one run, from which the programs print their reports and compute most metrics.
///
/// A report is built in two steps. The initializer takes what follows from the trace, the list of
/// the run's events, which real nodes have too. For a simulated run, `addingSimulationResults` then
/// adds what only the simulation knows, such as why a value is missing.
///
/// Two sets of nodes recur below:
/// - The *live* nodes are those that are up: they have not crashed, or have restarted since.
/// - The *judged* nodes are those that must hold every value at the end. These are all nodes, or
///   only the live ones if the scenario `convergesOnLiveNodes`. That is the normal case in a *run
///   until convergence*, which spreads one value and ends when the gossip does.
public struct RunReport: Sendable {
    // MARK: The run

    /// The scenario that was run.
    public let scenario: Scenario
    /// A hash of the whole trace.
    public let digest: UInt64
    /// The lifetime of the nodes: operations, recovery and the final reads.
    public let duration: TimeSpan
    /// The number of events that were simulated; 0 for real nodes.
    package internal(set) var eventCount = 0
    /// The number of nodes by which the metrics per node are divided. A node that has been down
    /// since before the first value took no part in the run, and is not counted.
    let participantCount: Int
    /// The kinds of changes and faults that have occurred.
    let disturbances: Disturbances
    /// The record of how the run followed its script, the scenario's timed commands.
    package internal(set) var scriptResult = ScriptResult()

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

    /// The spread as the checker of the test bench Maelstrom infers it from the clients' reads.
    public let workload: SetFullResults
    /// The spread as it really happened.
    public let propagation: Propagation
    /// The value with the highest latency; nil if none has reached all nodes.
    package let slowestValue: ValueID?
    /// The latencies of the *deliveries*, the arrivals of one value at one node.
    package let deliveryLatencies: LatencyHistogram
    /// The number of deliveries to judged nodes that never happened.
    let missedDeliveryCount: Int
    /// The share of the expected deliveries that took place; nil if none was expected. Here a value
    /// is expected at each other node that was up when the value entered the cluster.
    package let deliveredShare: Double?
    /// The figures by which epidemic protocols are usually judged, such as the number of rounds and
    /// the share of the nodes reached. Runs of other protocols get those that apply to them.
    package internal(set) var epidemic = EpidemicResults()
    /// The time, the rounds and the messages until 90 % and 95 % of the live nodes had a value.
    private let coverages: (ninety: Coverage, ninetyFive: Coverage)

    /// A warning that values may have got through only because the run ended the remaining faults,
    /// as it normally does when its clients stop.
    ///
    /// - `instant` is the time at which it ended them.
    /// - `valueCount` values were spreading at that time, and reached all live nodes later.
    ///
    /// It is nil unless one of those values had been spreading for unusually long at `instant`.
    package internal(set) var forcedHealing: (instant: Instant, valueCount: Int)?

    // MARK: Missing values

    /// The number of *missing* values: those that a live node lacks. In contrast,
    /// `propagation.incomplete` has those that a judged node lacks, even if that node is down.
    let missingAtLiveNodesCount: Int
    /// The numbers of missing values by their states, such as blocked; empty for real nodes.
    package internal(set) var missingValues: [ValueStates.StateCount] = []
    /// A missing value that is worth explaining to the user; nil if there is none.
    package internal(set) var exampleMissingValue: ValueID?
    /// True if messages with values still waited for a bandwidth limit at the end.
    package internal(set) var hasQueuedValues = false
    /// A timer that had yet to fire at the end, and might have sent the missing values; nil if
    /// there is none.
    package internal(set) var timerDueAfterEnd: LateTimer?

    /// The number of missing values that no node spreads any more.
    package var stoppedValueCount: Int {
        missingValues.filter(\.state.hasStopped).reduce(0) { $0 + $1.count }
    }

    // MARK: The protocol's own results

    /// The results that the protocol gives of itself; empty for real nodes.
    package internal(set) var protocolReport = ProtocolReport()

    /// The values of the protocol's own metrics.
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

        let allValues = 0..<Int.max
        missingAtLiveNodesCount = ledger.incompleteCount(among: allValues)
        slowestValue = ledger.slowestValue

        let judgesOnlyLiveNodes = scenario.convergesOnLiveNodes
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

    /// Adds the number of nodes that are down, and the share of the nodes that values have reached.
    private mutating func addReach(from measurements: Measurements) {
        let ledger = measurements.ledger

        // The legacy rules for a run until convergence restart all crashed nodes for the verdict,
        // so under them no node counts as down.
        if !scenario.workload.hasLegacyConvergence {
            epidemic.downCount = ledger.nodeCount - ledger.liveCount
        }

        // Only an epidemic run leaves the nodes that are down out of the share. If 10 of 100 nodes
        // are down and the rest are reached, it reports 100 %. Any other run reports 90 %, because
        // saved results have that figure, and a repeated run must match them.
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
}

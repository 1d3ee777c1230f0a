/// A simulated cluster that counts its work, so that a run can be stopped when it gets too costly.
/// Unlike a limit on real time, a limit on work has the same effect on every machine.
///
/// Events alone say little about time and memory: a message may carry many values, and building the
/// links may take longer than the run. Such costs are estimated in *steps*. A step is a unit of
/// cost: a few nanoseconds of an optimized build, or a byte of memory. The bare numbers in this
/// file are such estimates: `200 * nodeCount` means 200 steps for each node.
///
/// Commands and queries are charged their steps at once, which is why the queries are `mutating`.
/// Events are charged in bulk, from the growth of the simulation's counters. Limits apply to
/// `work`, which converts the steps into events.
package struct MeteredRun: Sendable {
    /// The steps that take about as long as an event.
    package static let stepsPerEvent = 100

    /// The growth of `activity` between two charges while events run.
    private static let chargingInterval = 256

    /// The simulation's running totals, whose growth is charged in steps.
    private struct Counts {
        /// The counts of timers, rounds, faults, and the contents of messages.
        var details = WorkCounts()
        var messageCount = 0
        /// The number of times that a message has brought a node a new value.
        var arrivalCount = 0
        var valueCount = 0

        /// The size of a set of values, which is a bit set with 64 values in each word.
        var wordsPerValueSet: Int { valueCount / 64 }
    }

    private var cluster: SimulatedCluster
    private let nodeCount: Int

    /// A cheap count that grows with the cluster's events and messages. It is not charged itself,
    /// but tells when the next charge or measurement is due.
    private var activity: Int {
        @inline(__always) mutating get { cluster.roughWorkCount }
    }

    /// The steps charged so far.
    private var steps = 0
    /// The counts that `steps` includes.
    private var counted = Counts()
    /// The most messages that were in flight when steps were charged.
    private var peakInFlightCount = 0

    /// The mean length of the lists that a node searches for each message, such as its queue of
    /// values to send, as last measured.
    private var listLength = 0
    /// The `activity` at which `listLength` is measured again.
    private var nextListMeasurement = 0

    private var protocolCosts = ProtocolCosts()

    /// The suspicions and deaths that the failure detectors have declared so far; nil if there is
    /// no detector, or no metric needs them.
    private(set) var detectorLog: DetectorLog?
    /// The number of changes of members and faults at the latest `sampleMembers`; nil after a
    /// command, which forces the next sample.
    private var sampledChangeCount: Int?

    /// Creates a cluster at the start of `scenario`, in which `metrics` can be measured. Times of
    /// failure detection count from `firstCommand`. Recording single messages makes it slower.
    package init(
        _ scenario: Scenario, measuring metrics: [Metric] = [], firstCommand: Instant = .zero,
        recordsMessages: Bool = false
    ) {
        // An observed cluster keeps the details of single messages, which the costs of values need.
        let isObserved = recordsMessages || metrics.contains { $0.subject == .valueCosts }
        cluster = SimulatedCluster(scenario, isTraceMeasured: true, isObserved: isObserved)
        if scenario.detectsFailures, metrics.contains(where: { $0.subject == .detector }) {
            detectorLog = DetectorLog(start: firstCommand)
        }
        nodeCount = scenario.nodeCount
        steps = 5_000 + 200 * nodeCount + linkSteps
        updateProtocolCosts()
    }

    /// The factor by which steps count less in `work`. Lessons use 20, so that 2,000 steps count as
    /// one event, and the estimates stop only a very costly run.
    package var stepCostDivisor = 1

    /// The work so far, in events: the largest of the events, the messages and the converted steps.
    package var work: Int {
        max(
            cluster.simulation.eventCount, counted.messageCount,
            steps / (Self.stepsPerEvent * stepCostDivisor))
    }

    package var now: Instant { cluster.simulation.now }
    package var isFinished: Bool { cluster.simulation.phase == .finished }

    /// The run with its messages; nil unless they are recorded.
    package var watchedRun: WatchedRun? {
        cluster.simulation.trace.isObserved ? WatchedRun(cluster) : nil
    }

    // MARK: Running

    /// Runs the events up to `instant`, and moves the clock there. Returns false if it has stopped
    /// earlier, because the work has reached `limit`.
    package mutating func run(until instant: Instant, workLimit limit: Int) -> Bool {
        var nextCharge = activity + Self.chargingInterval
        let eventCountBefore = cluster.simulation.eventCount
        // Each pass runs one event. (`cluster.step` is unrelated to the unit of cost.)
        while cluster.step(until: instant) {
            guard activity >= nextCharge else { continue }
            chargeNewEvents()
            if work >= limit { return false }
            nextCharge = activity + Self.chargingInterval
        }

        cluster.moveClock(to: instant)
        if cluster.simulation.eventCount > eventCountBefore { chargeNewEvents() }
        // The call itself costs a little, even if no event was due.
        steps += 10
        return true
    }

    /// Carries out a command at once; does nothing if the run is over.
    package mutating func apply(_ command: ClusterCommand) {
        cluster.apply(command)
        sampledChangeCount = nil

        switch command {
        case .broadcast: break
        case .message: steps += 5_000 + 50 * inFlightCount
        case .change:
            steps += 200 * nodeCount + linkSteps
            updateProtocolCosts()
        default:
            // The other commands begin or end faults.
            steps += 10 * nodeCount * (1 + cluster.simulation.faults.active.count) + inFlightCount
        }
        chargeNewEvents()
    }

    // MARK: Failure detection

    /// True if `sampleMembers` must be called after each `samplingInterval`.
    package var needsMemberSampling: Bool { detectorLog != nil }

    /// Returns the simulated time between two samples: 10 ms, or the time in which clients send
    /// two operations if that is shorter. At a `rate` of 1,000 operations per second, it is 2 ms.
    package static func samplingInterval(at rate: Double) -> TimeSpan {
        let microsecondsForTwoOperations = Int64(2e6 / max(1, rate))
        return min(.milliseconds(10), .microseconds(max(1, microsecondsForTwoOperations)))
    }

    /// Records the nodes' lists of members in `detectorLog`, if a member's status or a fault has
    /// changed since the previous sample, or a command was applied.
    package mutating func sampleMembers() {
        let counts = cluster.simulation.workCounts
        let changeCount = counts.memberStatusChangeCount + counts.faultChangeCount
        guard needsMemberSampling, sampledChangeCount != changeCount else { return }
        sampledChangeCount = changeCount
        if let matrix = membership() { detectorLog?.record(matrix, at: cluster.simulation.now) }
    }

    // MARK: Results

    package mutating func report() -> RunReport {
        steps += 2_000 + 50 * nodeCount + 4 * inFlightCount + valueSteps
        return cluster.report
    }

    /// Returns the nodes that hold each accepted value, oldest value first.
    mutating func holders() -> [NodeSet] {
        steps += nodeCount + 2 * valueSteps
        let ledger = cluster.simulation.trace.measurements.ledger
        let holdings = cluster.simulation.holdings
        return (0..<ledger.valueCount).map(ValueID.init).filter(ledger.isAccepted)
            .map(holdings.holders)
    }

    var liveNodes: [NodeID] {
        let states = cluster.simulation.outages.states
        return states.indices.filter { states[$0] != .down }.map(NodeID.init)
    }

    /// Returns the membership lists of all nodes; nil if they run no failure detector.
    mutating func membership() -> MembershipMatrix? {
        guard let matrix = cluster.membership else { return nil }
        let doubtedCount = matrix.unionOfRows.suspects.count + matrix.unionOfRows.dead.count
        steps += nodeCount * (40 + 2 * max(listLength, doubtedCount))
        return matrix
    }

    mutating func graphStatistics() -> GraphStatistics {
        steps += 50 * nodeCount + 10 * linkCount
        return graph.statistics
    }

    /// Returns the path lengths of the present topology; nil if it is not connected.
    mutating func hopStatistics() -> HopStatistics? {
        steps += min(nodeCount * (nodeCount + linkCount), TopologyGraph.defaultStepLimit) / 4
        return graph.hopStatistics()
    }

    private var graph: TopologyGraph { TopologyGraph(neighbors: cluster.simulation.links.lists) }

    // MARK: Counting

    /// The number of directed links. A complete graph may be implicit, and then stores no links.
    private var linkCount: Int {
        let topology = cluster.simulation.currentScenario.topology
        let isImplicit = topology.isImplicitCompleteGraph(nodeCount: nodeCount)
        return isImplicit ? nodeCount * (nodeCount - 1) : cluster.simulation.links.storedCount
    }

    private var linkSteps: Int {
        cluster.simulation.currentScenario.topology.steps(forLinks: linkCount)
    }

    /// The steps for visiting every value at every node.
    private var valueSteps: Int { counted.valueCount * (100 + nodeCount / 2) }

    /// The steps for searching a node's lists, at 8 entries per step.
    private var stepsPerSearch: Int { listLength / 8 }

    private var inFlightCount: Int { cluster.simulation.trace.measurements.traffic.inFlightCount }

    private mutating func updateProtocolCosts() {
        protocolCosts = ProtocolCosts(
            of: cluster.simulation.currentScenario, nodeCount: nodeCount, linkCount: linkCount)
    }

    /// Adds the steps for everything that has happened since the last call. Each kind of event
    /// costs the growth of its count, from `old` to `counted`, times the steps for one occurrence.
    private mutating func chargeNewEvents() {
        let old = counted
        counted = Counts(
            details: cluster.simulation.workCounts,
            messageCount: cluster.simulation.messageCount,
            arrivalCount: cluster.simulation.trace.measurements.traffic.usefulCopies,
            valueCount: cluster.simulation.trace.measurements.traffic.broadcastCount)
        if activity >= nextListMeasurement { measureListLength() }

        let inFlightCount = inFlightCount
        // A version vector has an entry for each origin. We assume that the origins all differ.
        let originCount = protocolCosts.usesVectors ? min(counted.valueCount, nodeCount) : 0
        chargeMessages(since: old, inFlightCount: inFlightCount)
        chargeValues(since: old, originCount: originCount)
        chargeTimersAndRounds(since: old, originCount: originCount, inFlightCount: inFlightCount)
        chargeFaults(since: old, inFlightCount: inFlightCount)
    }

    private mutating func chargeMessages(since old: Counts, inFlightCount: Int) {
        // Each message is checked against the active faults and the commands that wait for one.
        let checksPerMessage =
            cluster.simulation.faults.active.count
            + cluster.simulation.pendingMessageCommands.all.count
        steps += (counted.messageCount - old.messageCount) * checksPerMessage

        // A message may list values or numbers one by one. Each is searched in the node's lists.
        let listedItemCount = counted.details.listItemCount - old.details.listItemCount
        steps += listedItemCount * (4 + stepsPerSearch)

        // Or it may carry a whole set of values.
        let valueSetCount = counted.details.setMessageCount - old.details.setMessageCount
        steps += valueSetCount * counted.wordsPerValueSet * 8

        // Messages in flight cost memory, so only those beyond the previous peak are charged.
        if inFlightCount > peakInFlightCount {
            steps += (inFlightCount - peakInFlightCount) * 200
            peakInFlightCount = inFlightCount
        }
    }

    private mutating func chargeValues(since old: Counts, originCount: Int) {
        let stepsPerNewValue = 300 + nodeCount / 2
        steps += (counted.valueCount - old.valueCount) * stepsPerNewValue

        let newArrivalCount = counted.arrivalCount - old.arrivalCount
        steps += newArrivalCount * 16

        // An arrival costs much more if it adds an entry to the node's version vector. We assume
        // that the first arrivals do, until all vectors are full.
        let entriesOfAllVectors = originCount * nodeCount
        if counted.arrivalCount <= entriesOfAllVectors { steps += newArrivalCount * 400 }
    }

    private mutating func chargeTimersAndRounds(
        since old: Counts, originCount: Int, inFlightCount: Int
    ) {
        // When a timer fires, its node is assumed to visit its peers, to search its lists, and to
        // read its whole state once: the lists, the version vector and the set of values.
        let searchSteps = protocolCosts.searchesPerTimer * (1 + stepsPerSearch)
        let listSteps = 2 * listLength
        let vectorSteps = 4 * originCount
        let valueSetSteps = counted.wordsPerValueSet / 4
        let stateSteps = listSteps + vectorSteps + valueSetSteps
        let timerSteps = protocolCosts.peerStepsPerTimer + searchSteps + stateSteps
        let timerCount = counted.details.firedTimerCount - old.details.firedTimerCount
        steps += timerCount * timerSteps

        // The test for convergence after a round is charged per node and per message in flight.
        let roundSteps = 500 + 20 * nodeCount + 4 * inFlightCount
        steps += (counted.details.roundCount - old.details.roundCount) * roundSteps
    }

    private mutating func chargeFaults(since old: Counts, inFlightCount: Int) {
        // Each time, the simulation works out the combined effect of the active faults again. The
        // estimate covers each pair of nodes, whose link a fault may block, each node once more
        // for each fault, and the messages in flight.
        let nodePairSteps = nodeCount * nodeCount
        let nodeSteps = 20 * nodeCount * (1 + cluster.simulation.faults.active.count)
        let faultSteps = nodePairSteps + nodeSteps + inFlightCount
        let changeCount = counted.details.faultChangeCount - old.details.faultChangeCount
        steps += changeCount * faultSteps

        // A crash erases what the node has held, which touches every value.
        let crashCount = counted.details.crashCount - old.details.crashCount
        if crashCount > 0 { steps += crashCount * valueSteps }
    }

    private mutating func measureListLength() {
        // Measuring visits every node, so a large cluster is measured less often.
        nextListMeasurement = activity + max(2_000, 10 * nodeCount)

        // Only a protocol with a strategy has its lists counted.
        let hasStrategy = cluster.simulation.currentScenario.broadcastProtocol.strategyType != nil
        var total = 0
        if hasStrategy {
            for node in cluster.nodes.all { total += node.backlog }
        }
        steps += total
        listLength = total / nodeCount
    }
}

extension MeteredRun {
    /// The part of a run's estimated cost that depends on its protocol and topology.
    fileprivate struct ProtocolCosts: Sendable {
        /// The steps that a node spends on visiting its peers each time one of its timers fires.
        private(set) var peerStepsPerTimer = 0
        /// The searches of a node's lists that are charged when a timer fires: the mean number of
        /// neighbours if the protocol keeps a mesh of peers, and otherwise 0.
        private(set) var searchesPerTimer = 0
        private(set) var usesVectors = false
    }
}

extension MeteredRun.ProtocolCosts {
    /// Estimates the costs of `scenario`, whose topology has `linkCount` directed links.
    init(of scenario: Scenario, nodeCount: Int, linkCount: Int) {
        let broadcastProtocol = scenario.broadcastProtocol
        usesVectors = broadcastProtocol.keepsVersionVectors
        searchesPerTimer = broadcastProtocol.traits.sending.hasMesh ? linkCount / nodeCount : 0

        // A timer that sends a batch visits its receivers: all nodes, or the node's neighbours. A
        // round of anti-entropy visits the neighbours if it draws several of them as partners.
        // Batches are not charged if the protocol has a failure detector.
        let sendsBatches = broadcastProtocol.batchTimerInterval != nil && !scenario.detectsFailures
        let drawsSeveralNeighbors =
            broadcastProtocol.gossipsWithNeighbors
            && (broadcastProtocol.antiEntropy?.fanout ?? 1) > 1
        if sendsBatches && broadcastProtocol.rule.receivers == .all {
            peerStepsPerTimer = 4 * nodeCount
        } else if sendsBatches || drawsSeveralNeighbors {
            peerStepsPerTimer = linkCount / nodeCount
        }

        // Comparing version vectors with a partner visits every node.
        if let antiEntropy = broadcastProtocol.antiEntropy, antiEntropy.usesVectors {
            let partnerCount = min(antiEntropy.fanout, nodeCount)
            peerStepsPerTimer += 2 * nodeCount * partnerCount
        }
    }
}

extension ClusterTopology {
    /// Returns the work of building this topology's links between `nodeCount` nodes, in the unit of
    /// `MeteredRun.work`. To count the links, this method builds them itself.
    package func work(nodeCount: Int) -> Int {
        let linkCount = neighbors(nodeCount: nodeCount).reduce(0) { $0 + $1.count }
        return steps(forLinks: linkCount) / MeteredRun.stepsPerEvent + 1
    }

    /// Returns the steps for building `count` links of this topology, and for applying its
    /// `edits`, the changes made to it by hand.
    fileprivate func steps(forLinks count: Int) -> Int {
        count * (isRandom ? 40 : 10) + 200 * edits.count
    }
}

/// A simulated cluster that counts its work, so that a limit has the same effect on every machine.
/// Lessons run their clusters with it, and `RunSample` measures metrics in it.
///
/// Events alone say little about time and memory: a message may carry many values, and building the
/// links may take longer than the run. Such costs are estimated in *steps*. A step stands for a few
/// nanoseconds of an optimized build, or for a byte of memory. The bare numbers in this file are
/// such estimates: `200 * nodeCount` means 200 steps for each node.
///
/// Commands and queries add their steps at once, which is why the queries are `mutating`. Events
/// are charged in bulk, from the growth of the simulation's counters. `work` converts the steps
/// back into events, the unit of all limits.
package struct MeteredRun: Sendable {
    /// The steps that take about as long as an event.
    package static let stepsPerEvent = 100

    /// The simulation's running totals, whose growth is charged in steps.
    private struct Counts {
        var effort = Effort()
        var messageCount = 0
        var learnedCount = 0
        var valueCount = 0
    }

    private var cluster: SimulatedCluster
    private let nodeCount: Int

    /// The steps charged so far.
    private var steps = 0
    /// The counts that `steps` includes.
    private var counted = Counts()
    /// The most messages that were in flight when steps were charged.
    private var peakInFlightCount = 0

    /// The mean length of the lists that a node searches for each message, as last measured.
    private var backlog = 0
    /// The cluster's `activity` at which `backlog` is measured again.
    private var nextBacklogActivity = 0

    /// The steps for the peers that a node's timer visits.
    private var peerSteps = 0
    /// The number of neighbours for each of which a node's timer searches its lists.
    private var searchedPeerCount = 0
    /// True if the nodes keep version vectors.
    private var usesVectors = false

    /// The failure detector's verdicts so far; nil if no metric needs them.
    private(set) var detector: DetectorLog?
    /// The version of the member lists at the latest sample; nil after a command.
    private var sampledVersion: Int?

    /// Creates a cluster at the start of `scenario`, in which `metrics` can be measured. Times of
    /// failure detection count from `firstCommand`. Recording single messages makes it slower.
    package init(
        _ scenario: Scenario, measuring metrics: [Metric] = [], firstCommand: Instant = .zero,
        recordsMessages: Bool = false
    ) {
        let isObserved = recordsMessages || metrics.contains { $0.subject == .valueCosts }
        cluster = SimulatedCluster(scenario, isMeasured: true, isObserved: isObserved)
        if scenario.detectsFailures, metrics.contains(where: { $0.subject == .detector }) {
            detector = DetectorLog(start: firstCommand)
        }
        nodeCount = scenario.nodeCount
        steps = 5_000 + 200 * nodeCount + linkSteps
        updateProtocolCosts()
    }

    /// The factor by which other work may exceed a limit on events.
    package var allowance = 1

    /// The work so far, in events: the largest of the events, the messages and the converted steps.
    /// An event is worth `allowance` times `stepsPerEvent` steps.
    package var work: Int {
        max(
            cluster.simulation.eventCount, counted.messageCount,
            steps / (Self.stepsPerEvent * allowance))
    }

    package var now: Instant { cluster.simulation.now }
    package var isFinished: Bool { cluster.simulation.phase == .finished }

    /// The run with its messages; nil unless they are recorded.
    package var watched: WatchedRun? { cluster.simulation.isObserved ? WatchedRun(cluster) : nil }

    // MARK: Running

    /// Runs the events up to `instant`, and moves the clock there. Returns false if it has stopped
    /// earlier, because the work has reached `limit`.
    package mutating func run(until instant: Instant, workLimit limit: Int) -> Bool {
        var nextCharge = cluster.activity + Self.chargingInterval
        let eventCountBefore = cluster.simulation.eventCount
        while cluster.step(until: instant) {
            guard cluster.activity >= nextCharge else { continue }
            chargeNewWork()
            if work >= limit { return false }
            nextCharge = cluster.activity + Self.chargingInterval
        }

        cluster.moveClock(to: instant)
        if cluster.simulation.eventCount > eventCountBefore { chargeNewWork() }
        steps += 10
        return true
    }

    /// Carries out a command at once; does nothing if the run is over.
    package mutating func apply(_ command: LiveCommand) {
        cluster.apply(command)
        sampledVersion = nil

        switch command {
        case .broadcast: break
        case .message: steps += 5_000 + 50 * inFlightCount
        case .change:
            steps += 200 * nodeCount + linkSteps
            updateProtocolCosts()
        default: steps += 10 * nodeCount * (1 + cluster.simulation.faults.count) + inFlightCount
        }
        chargeNewWork()
    }

    // MARK: Failure detection

    /// True if `sampleMembers` must be called after each `samplingInterval`.
    package var samplesMembers: Bool { detector != nil }

    /// Returns the time between two samples: at most 10 ms, and at most two operations at `rate`.
    package static func samplingInterval(at rate: Double) -> TimeSpan {
        min(.milliseconds(10), .microseconds(max(1, Int64(2e6 / max(1, rate)))))
    }

    /// Records the member lists if they have changed.
    package mutating func sampleMembers() {
        // This sum grows with every verdict and every fault, so it serves as a version of the
        // lists.
        let version = cluster.simulation.effort.verdictCount + cluster.simulation.effort.faultCount
        guard samplesMembers, sampledVersion != version else { return }
        sampledVersion = version
        if let matrix = membership() { detector?.record(matrix, at: cluster.simulation.now) }
    }

    // MARK: Results

    /// Returns the report on the run so far.
    package mutating func report() -> RunReport {
        steps += 2_000 + 50 * nodeCount + 4 * inFlightCount + valueSteps
        return cluster.report
    }

    /// Returns the nodes that hold each accepted value, oldest value first.
    mutating func holders() -> [NodeSet] {
        steps += nodeCount + 2 * valueSteps
        let ledger = cluster.simulation.measurements.ledger
        let holdings = cluster.simulation.holdings
        return (0..<ledger.valueCount).map(ValueID.init).filter(ledger.isAccepted)
            .map(holdings.holders)
    }

    /// The nodes that are not down.
    var liveNodes: [NodeID] {
        let states = cluster.simulation.outages.states
        return states.indices.filter { states[$0] != .down }.map(NodeID.init)
    }

    /// Returns the membership lists of all nodes; nil if they run no failure detector.
    mutating func membership() -> MembershipMatrix? {
        guard let matrix = cluster.membership else { return nil }
        let doubtedCount = matrix.doubts.suspects.count + matrix.doubts.dead.count
        steps += nodeCount * (40 + 2 * max(backlog, doubtedCount))
        return matrix
    }

    /// Returns the statistics of the present topology.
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

    /// The growth of the cluster's `activity`, a cheap measure of work, between two charges.
    private static let chargingInterval = 256

    /// The number of directed links. An implicit topology links all nodes, and stores no links.
    private var linkCount: Int {
        let isImplicit = cluster.simulation.current.overlay.isImplicitCompleteGraph(
            nodeCount: nodeCount)
        return isImplicit ? nodeCount * (nodeCount - 1) : cluster.simulation.links.storedCount
    }

    /// The steps for building the links.
    private var linkSteps: Int { cluster.simulation.current.overlay.steps(forLinks: linkCount) }

    /// The steps for visiting every value at every node.
    private var valueSteps: Int { counted.valueCount * (100 + nodeCount / 2) }

    private var inFlightCount: Int { cluster.simulation.measurements.traffic.inFlightCount }

    /// Updates the estimates that depend on the protocol and the topology.
    private mutating func updateProtocolCosts() {
        let spreading = cluster.simulation.current.broadcastProtocol
        usesVectors = spreading.usesVectors
        searchedPeerCount = spreading.traits.sending.hasMesh ? linkCount / nodeCount : 0

        let sendsBatches = spreading.batchTick != nil && !cluster.simulation.current.detectsFailures
        let drawsSeveralNeighbors =
            spreading.gossipsWithNeighbors && (spreading.antiEntropy?.fanout ?? 1) > 1
        if sendsBatches && spreading.rule.receivers == .all {
            peerSteps = 4 * nodeCount
        } else if sendsBatches || drawsSeveralNeighbors {
            peerSteps = linkCount / nodeCount
        } else {
            peerSteps = 0
        }

        // Comparing two version vectors visits every node.
        if let repair = spreading.antiEntropy, repair.usesVectors {
            peerSteps += 2 * nodeCount * min(repair.fanout, nodeCount)
        }
    }

    /// Adds the steps for everything that has happened since the last call. Each kind of work costs
    /// the growth of its count, times the steps for one occurrence.
    private mutating func chargeNewWork() {
        let old = counted
        let new = Counts(
            effort: cluster.simulation.effort, messageCount: cluster.simulation.messageCount,
            learnedCount: cluster.simulation.measurements.traffic.usefulCopies,
            valueCount: cluster.simulation.measurements.traffic.broadcastCount)
        counted = new
        if cluster.activity >= nextBacklogActivity { measureBacklog() }

        let inFlightCount = inFlightCount
        let activeFaultCount = cluster.simulation.faults.count
        let wordsPerValueSet = new.valueCount / 64
        // A version vector has an entry for each origin, which the first values allocate.
        let originCount = usesVectors ? min(new.valueCount, nodeCount) : 0
        let areVectorsGrowing = new.learnedCount <= originCount * nodeCount

        // Messages, and the lists and sets of values in them.
        let checksPerMessage = activeFaultCount + cluster.simulation.pendingCommands.count
        steps += (new.messageCount - old.messageCount) * checksPerMessage
        steps += (new.effort.listedCount - old.effort.listedCount) * (4 + backlog / 8)
        steps += (new.effort.setCount - old.effort.setCount) * wordsPerValueSet * 8

        // New values, and their arrivals at nodes.
        steps += (new.valueCount - old.valueCount) * (300 + nodeCount / 2)
        steps += (new.learnedCount - old.learnedCount) * 16
        if areVectorsGrowing { steps += (new.learnedCount - old.learnedCount) * 400 }

        // Timers of nodes, and ends of rounds.
        let searchSteps = searchedPeerCount * (1 + backlog / 8)
        let stateSteps = 2 * (backlog + 2 * originCount) + wordsPerValueSet / 4
        let timerSteps = peerSteps + searchSteps + stateSteps
        steps += (new.effort.timerCount - old.effort.timerCount) * timerSteps
        let roundSteps = 500 + 20 * nodeCount + 4 * inFlightCount
        steps += (new.effort.roundCount - old.effort.roundCount) * roundSteps

        // Faults that begin or end, and crashes.
        let faultSteps = nodeCount * (nodeCount + 20 * (1 + activeFaultCount)) + inFlightCount
        steps += (new.effort.faultCount - old.effort.faultCount) * faultSteps
        let newCrashCount = new.effort.crashCount - old.effort.crashCount
        if newCrashCount > 0 { steps += newCrashCount * valueSteps }

        // Messages in flight are charged only as far as they exceed the previous peak.
        if inFlightCount > peakInFlightCount {
            steps += (inFlightCount - peakInFlightCount) * 200
            peakInFlightCount = inFlightCount
        }
    }

    /// Measures the backlog: the values that nodes have yet to send, and their lists of peers.
    private mutating func measureBacklog() {
        nextBacklogActivity = cluster.activity + max(2_000, 10 * nodeCount)

        let current = cluster.simulation.current
        var total = 0
        if current.broadcastProtocol.strategyType != nil {
            for node in cluster.nodes.all { total += node.backlog }
        }
        steps += total
        backlog = total / nodeCount
    }
}

extension Overlay {
    /// Returns the work of building the links between `nodeCount` nodes, in the events of
    /// `MeteredRun`. It builds them once.
    package func work(nodeCount: Int) -> Int {
        let linkCount = neighbors(nodeCount: nodeCount).reduce(0) { $0 + $1.count }
        return steps(forLinks: linkCount) / MeteredRun.stepsPerEvent + 1
    }

    /// Returns the steps for building `count` links of this topology, and for applying its edits.
    fileprivate func steps(forLinks count: Int) -> Int {
        count * (isRandom ? 40 : 10) + 200 * edits.count
    }
}

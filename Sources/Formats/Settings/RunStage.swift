import Engine

/// A part of a run in which the settings stay the same, with its costs for a `RunEstimate`.
///
/// The sizes in bytes are measured peaks of the resident memory, which include the spare capacity
/// of arrays.
struct RunStage {
    /// The memory and the work that an option causes in the stage.
    struct Cost {
        let option: String
        /// The memory that stays in use until the end of the run.
        var keptBytes = 0.0
        /// The memory of the messages that are in flight at one time.
        var peakBytes = 0.0
        var steps = 0.0
    }

    private static let bytesPerMessage = 200.0
    /// The memory for the record of a value or a fault, without its entry for each node.
    private static let bytesPerRecord = 300.0

    private(set) var scenario: Scenario
    private(set) var start = TimeSpan.zero
    var end = TimeSpan.zero
    private let mayKillNodes: Bool
    /// True if the stage begins with a command that keeps messages from arriving.
    private var beginsWithOutage = false
    private var earlierValueCount = 0.0

    init(of scenario: Scenario, mayKillNodes: Bool) {
        self.scenario = scenario
        self.mayKillNodes = mayKillNodes
    }

    /// Moves on to the stage that begins with `command`, at the `end` of this stage.
    mutating func beginNext(with command: ClusterCommand) {
        earlierValueCount += valueCount
        start = end
        beginsWithOutage = false
        switch command {
        case .change(let change): change.apply(to: &scenario)
        case .strike(let fault): beginsWithOutage = fault.stopsMessages
        case .partition: beginsWithOutage = true
        default: break
        }
    }

    var costs: [Cost] {
        let ownCosts = [clientCost, retryCost, nemesisCost, batchCost, antiEntropyCost]
        return (ownCosts + otherTimerCosts).compactMap(\.self)
    }

    private var nodeCount: Double { Double(scenario.nodeCount) }
    private var broadcastProtocol: BroadcastProtocol { scenario.broadcastProtocol }
    private var rule: DisseminationRule { broadcastProtocol.rule }
    private var seconds: Double { (end - start).inSeconds }

    /// The part of the stage in which the clients and the nemesis are active.
    private var activeSeconds: Double {
        let activeEnd = min(end, scenario.workload.timeLimit ?? end)
        return max(0, (activeEnd - start).inSeconds)
    }

    // MARK: Messages

    private var isCompleteGraph: Bool { rule.sendsToAll || scenario.topology == .total }

    /// The number of nodes to which a node sends a value. Counting the links would take long, so
    /// a node of any sparse topology has the four neighbours of a grid.
    private var receiverCount: Double {
        min(nodeCount - 1, Double(rule.fanout ?? (isCompleteGraph ? scenario.nodeCount : 4)))
    }

    /// The seconds that a message takes on the slowest link.
    private var latency: Double {
        var delay = TimeSpan.zero
        for case .clog(_, let clog) in scenario.faults.map(\.fault) { delay = max(delay, clog) }
        return (scenario.network.meanLatencies.upperBound + delay).inSeconds
    }

    /// Returns the memory of the messages in flight, and of those that wait for bandwidth, if the
    /// cluster sends `rate` messages a second for `seconds`.
    private func bytesInFlight(atRate rate: Double, for seconds: Double) -> Double {
        let network = scenario.network
        let bandwidth = min(
            network.nodeBandwidth.map(Double.init) ?? .infinity,
            network.linkBandwidth.map { Double($0) * receiverCount } ?? .infinity)
        let bitsOfShortestMessage = 8.0 * 64
        let queuedCount = max(0, rate - nodeCount * bandwidth / bitsOfShortestMessage) * seconds
        return (rate * min(latency, seconds) + queuedCount) * Self.bytesPerMessage
    }

    // MARK: Values

    /// The number of values that clients broadcast in a second.
    private var valueRate: Double {
        let workload = scenario.workload
        guard workload.rate > 0, !scenario.endsAtConvergence else { return 0 }
        guard let pause = workload.pauseAfterSpread else { return workload.valueRate }

        // A value spreads in no time if its origin is the only live node.
        let mayBeAlone = scenario.nodeCount == 1 || mayKillNodes
        let spread = mayBeAlone ? .zero : scenario.network.meanLatencies.lowerBound
        return Workload.valueRate(
            afterEvery: pause + spread, inBursts: broadcastProtocol.batching != .eager)
    }

    private var valueCount: Double { valueRate * activeSeconds }

    /// The number of messages that carry only one value, for each value. In a sparse topology, a
    /// value is only sure to reach one further node with each hop.
    private var messagesPerValue: Double {
        guard broadcastProtocol.batching == .eager else { return 0 }
        if rule.sendsToAll { return receiverCount }

        let floods = rule.forwardsWithoutRetries || broadcastProtocol.singleRetryInterval != nil
        guard floods else { return 0 }
        let hopCount = latency > 0 ? seconds / latency : .infinity
        return receiverCount * (isCompleteGraph ? nodeCount : min(nodeCount, hopCount))
    }

    private var clientCost: Cost {
        let option =
            switch scenario.workload.pace {
            case .pauseAfterSpread: "rest"
            case .interval: "value-interval"
            case nil: "rate"
            }

        let bytesPerNode = broadcastProtocol.keepsVersionVectors ? 8.0 : 1.0
        // The time-out of a request stays in the queue of events for five seconds.
        let timeoutBytes = valueRate * min(5, activeSeconds) * Self.bytesPerMessage
        let messageBytes = bytesInFlight(atRate: valueRate * messagesPerValue, for: activeSeconds)
        // The simulation has a fast path for such messages, so they count much less.
        let stepsPerValue = 10 + messagesPerValue / 100
        return Cost(
            option: option,
            keptBytes: valueCount * (Self.bytesPerRecord + bytesPerNode * nodeCount),
            peakBytes: timeoutBytes + messageBytes, steps: valueCount * stepsPerValue)
    }

    /// The cost of sending each value again, until its acknowledgement arrives.
    private var retryCost: Cost? {
        guard let interval = broadcastProtocol.singleRetryInterval?.inSeconds else { return nil }

        let retriesPerMessage = (min(2 * latency, seconds) / interval).rounded(.down)
        let rate = valueRate * messagesPerValue * retriesPerMessage

        // An outage holds up its values for half of its length, on average.
        var outage = beginsWithOutage ? activeSeconds : 0
        for fault in scenario.faults where fault.fault.stopsMessages {
            let overlap = min(end, fault.end ?? end) - max(start, fault.start)
            outage = max(outage, min(activeSeconds, overlap.inSeconds))
        }
        let retriesInOutage = valueRate * outage * outage / (2 * interval)

        // Each retry that arrives is acknowledged.
        return Cost(
            option: "retry-interval",
            peakBytes: bytesInFlight(atRate: 2 * rate, for: activeSeconds),
            steps: 2 * rate * activeSeconds + retriesInOutage * receiverCount)
    }

    // MARK: Timers

    /// Returns the cost of a timer that sends `messageCount` messages from each node, once in each
    /// `interval`; nil without an interval.
    private func timerCost(
        _ option: String, every interval: TimeSpan?, sending messageCount: Double,
        stepsPerMessage: Double = 1
    ) -> Cost? {
        guard let interval, interval > .zero else { return nil }

        let tickRate = nodeCount / interval.inSeconds
        return Cost(
            option: option, peakBytes: bytesInFlight(atRate: tickRate * messageCount, for: seconds),
            steps: tickRate * seconds * (1 + messageCount * stepsPerMessage))
    }

    private var batchCost: Cost? {
        // The failure detector has a timer of its own for its batches. The hub needs none.
        let batching = broadcastProtocol.batching
        let interval =
            scenario.detectsFailures ? batching.interval : broadcastProtocol.batchTimerInterval
        return timerCost(
            "batch-interval", every: interval, sending: batching.sendsEmpty ? receiverCount : 0)
    }

    private var antiEntropyCost: Cost? {
        guard let antiEntropy = broadcastProtocol.antiEntropy else { return nil }

        // A message without version vectors has all values so far, as a set of bits.
        let meanValueCount = earlierValueCount + valueCount / 2
        let messageCount = Double(antiEntropy.fanout) * (antiEntropy.mode == .push ? 1 : 2)
        return timerCost(
            "gossip-interval",
            every: broadcastProtocol.exchangeInterval(nodeCount: scenario.nodeCount),
            sending: messageCount,
            stepsPerMessage: antiEntropy.usesVectors ? 1 : 1 + meanValueCount / 4_000)
    }

    private var otherTimerCosts: [Cost?] {
        let detector = scenario.detectsFailures ? scenario.membership : nil
        return [
            timerCost("round-interval", every: rule.roundInterval, sending: 1),
            timerCost(
                "heartbeat-interval", every: rule[GossipSubKeys.heartbeatInterval], sending: 1),
            timerCost("probe-interval", every: detector?.probeInterval, sending: 2),
            timerCost("rejoin-interval", every: detector?.rejoinInterval, sending: 0),
        ]
    }

    // MARK: Faults

    private var nemesisCost: Cost {
        let nemesis = scenario.nemesis
        let turnCount = Double(nemesis.families.count) * activeSeconds / nemesis.interval.inSeconds
        return Cost(
            option: "nemesis-interval", keptBytes: turnCount * (Self.bytesPerRecord + nodeCount),
            steps: turnCount * nodeCount)
    }
}

extension Fault {
    fileprivate var stopsMessages: Bool {
        switch self {
        case .partition, .cut, .kill, .pause: true
        case .loss, .duplication, .clog: false
        }
    }
}

import Engine
import Text

/// The search for the fewest changes with which real nodes would meet a challenge's limits.
///
/// In a challenge such as 3d, nodes must broadcast values within limits on the latency and on the
/// *cost* in msgs/op. A flood over a grid costs 78 msgs/op where 3d allows 30. Its author gets a
/// recommendation with two *steps*: not to send values back, and to use a *star*, in which one hub
/// is every other node's only neighbour.
///
/// The advice rests on one measured run. That run has no faults, because only then do the limits
/// apply. If slow replies have held the clients back, the predictions are for the full load.
///
/// Two families of nodes are recognized, and each lists its own candidates for the advice:
///
/// - `PushDesign`: nodes that send new values on, alone or in batches.
/// - `RoundDesign`: nodes that send a message to each neighbour periodically.
///
/// All candidates are predicted to be fault-tolerant and fast enough. The advisor takes the one
/// with the fewest steps among those that are also cheap enough. If there is none, it advises to
/// replace all messages by *anti-entropy* (sending all values periodically) over a star.
///
/// `CostAdviceTests` applies the advice sentence by sentence, so a new wording needs a new edit in
/// `CostlyNode+Advice.swift`.
struct CostAdvisor {
    /// The share of the limit that a prediction may reach. The rest allows for its error.
    private static let costMargin = 0.87

    let audit: TrafficAudit
    let traffic: TrafficCounts
    let plan: TestPlan
    let limits: ChallengeLimits
    let stableLatencies: LatencyHistogram
    /// True if the machine, and not the program, may have made values wait at nodes.
    let isMachineBusy: Bool
    /// The number of operations at the full load; nil if the run has reached that load.
    let fullOperationCount: Int?
    /// The habits of `ForwardingHabits`.
    let waitsForPeers: Bool
    let forwardsKnownValues: Bool

    /// Nil if no changes are known to work.
    var recommendation: Recommendation? {
        // Reads lag if they miss a value for longer than the slowest delivery and one more hop, as
        // with a cache. If such a run is too slow, changing its messages may not help.
        let longestExpectedLatency = audit.deliveries.maxLatency + hopLatency
        let doReadsLag = (stableLatencies.maximum ?? .zero) > longestExpectedLatency
        if doReadsLag && !isFastEnough { return nil }

        let candidates = PushDesign(self)?.candidates ?? RoundDesign(self)?.candidates ?? []
        let simplest = candidates.filter(isCheapEnough).min { $0.steps.count < $1.steps.count }
        guard var recommendation = simplest ?? replacement else { return nil }
        recommendation.steps = firstSteps + recommendation.steps
        return recommendation
    }

    /// The steps that begin every recommendation, and that all predictions assume.
    var firstSteps: [Recommendation.Step] {
        var steps: [Recommendation.Step] = []
        if waitsForPeers || fullOperationCount != nil { steps.append(.answerFirst) }
        if forwardsKnownValues { steps.append(.forwardOnlyNew) }
        return steps
    }

    /// The number of values at the full load, where half of the operations are broadcasts.
    var valueCount: Int { fullOperationCount.map { $0 / 2 } ?? traffic.broadcastCount }

    /// Returns a `count` that grows with the number of values, as it would be at the full load.
    func atFullLoad(_ count: Int) -> Int { count * valueCount / max(1, traffic.broadcastCount) }

    /// Returns the msgs/op that are predicted if the advice is followed; 0 without operations.
    func cost(after recommendation: Recommendation) -> Double {
        guard let fullOperationCount else {
            return traffic.perOperation(Int(recommendation.messageCount)) ?? 0
        }
        let finalReadCount = plan.clientCount
        return recommendation.messageCount / Double(fullOperationCount + finalReadCount)
    }

    private func isCheapEnough(_ recommendation: Recommendation) -> Bool {
        cost(after: recommendation) <= limits.messagesPerOperation * Self.costMargin
    }

    /// Anti-entropy over a star, in place of all present messages, so that its cost does not depend
    /// on the present design; nil if it would be too slow or too costly.
    private var replacement: Recommendation? {
        guard let interval = longestInterval(along: .star) else { return nil }

        var steps: [Recommendation.Step] = []
        if !isStar { steps.append(.starForRounds(hub: hubName)) }
        steps.append(.onlyWholeSets(every: interval))

        let messageCount = Double(starLinkCount) * tickCount(every: interval)
        let replacement = Recommendation(steps: steps, messageCount: messageCount)
        return isCheapEnough(replacement) ? replacement : nil
    }

    // MARK: The cluster

    var hubName: String { plan.nodeNames[0] }

    /// The number of one-way links in a star.
    var starLinkCount: Int { 2 * (plan.nodeNames.count - 1) }

    /// True if the links in use already look like a star, whose longest path is node, hub, node.
    var isStar: Bool {
        audit.links.count == starLinkCount && audit.deliveries.maxHops == 2 && !usesServices
    }

    /// True if a service takes part. Services are numbered after the nodes.
    var usesServices: Bool { audit.links.keys.contains { $0.source.index >= plan.nodeNames.count } }

    /// The time in which clients send operations; zero if the plan has no time limit.
    var operatingTime: TimeSpan { plan.scenario.workload.timeLimit ?? .zero }

    /// The time in which timers fire, which includes the recovery period after the clients stop.
    var runDuration: TimeSpan { operatingTime + plan.scenario.recovery }

    /// Returns how often a timer fires in the whole run.
    func tickCount(every interval: TimeSpan) -> Double {
        runDuration.inSeconds / interval.inSeconds
    }
}

// MARK: - Latency

extension CostAdvisor {
    /// The numbers of hops that decide the median and the maximum latency.
    struct PathLengths {
        static let star = PathLengths(medianHops: 2, maxHops: 2)

        let medianHops: Double
        let maxHops: Double
    }

    /// The intervals that advice may suggest, ascending.
    private static let intervals = [60, 120, 250, 400, 1_000].map { TimeSpan.milliseconds($0) }

    /// The mean time that a message spends in the network.
    var hopLatency: TimeSpan { plan.scenario.network.latency.mean }

    /// The path lengths of this run.
    ///
    /// A value's latency ends with the last read that misses it, which is at one of the farther
    /// nodes. So the median is estimated halfway between the mean and the longest path.
    var pathLengths: PathLengths {
        let deliveries = audit.deliveries
        let meanHops = Double(deliveries.totalHops) / Double(max(1, deliveries.count))
        let maxHops = Double(deliveries.maxHops)
        return PathLengths(medianHops: (meanHops + maxHops) / 2, maxHops: maxHops)
    }

    /// True if the measured latencies keep the limits with room to spare.
    var isFastEnough: Bool {
        guard let median = stableLatencies.quantile(0.5), let maximum = stableLatencies.maximum
        else { return false }
        return keepsLimits(medianSeconds: median.inSeconds, maximumSeconds: maximum.inSeconds)
    }

    /// The margins are for other seeds, and for the time that nodes need to compute.
    private func keepsLimits(medianSeconds: Double, maximumSeconds: Double) -> Bool {
        medianSeconds < 0.96 * limits.median.inSeconds
            && maximumSeconds < 0.9 * limits.maximum.inSeconds
    }

    /// Returns true if values that wait for a timer before each hop would keep the latency limits.
    ///
    /// With 2 hops of 100 ms and an interval of 120 ms, the predictions are:
    ///
    ///               first wait   hop   second wait   hop   total
    ///     median    60           100   120           100   380 ms
    ///     maximum   120          100   120           100   440 ms
    func isFastEnough(along paths: PathLengths, every interval: TimeSpan) -> Bool {
        // The first wait is half an interval on average. At each later node, all values may just
        // miss the timer, and wait a whole interval.
        let intervalsWaited = paths.medianHops - 0.5
        // A node may have a separate timer for each neighbour. A value must then wait for the last
        // of them, which takes more than half an interval. So even 1 hop counts as 0.75 intervals.
        let leastIntervalsWaited = 0.75
        let medianWait = max(leastIntervalsWaited, intervalsWaited) * interval.inSeconds

        let median = paths.medianHops * hopLatency.inSeconds + medianWait
        let maximum = paths.maxHops * (hopLatency + interval).inSeconds
        return keepsLimits(medianSeconds: median, maximumSeconds: maximum)
    }

    /// Returns the longest interval that keeps the latency limits; nil if none does.
    func longestInterval(along paths: PathLengths) -> TimeSpan? {
        Self.intervals.last { isFastEnough(along: paths, every: $0) }
    }

    /// The mean time from the arrival of a value at a node until the node sent it on.
    var meanWait: TimeSpan { audit.deliveries.totalWait / Int64(max(1, audit.deliveries.count)) }

    /// Returns true if a timer with `interval` explains how long values have waited at nodes: their
    /// mean wait is at most about one interval. On a busy machine, any wait is accepted, because
    /// the program may not have caused it.
    func timerExplainsWaits(_ interval: TimeSpan) -> Bool {
        let tolerance = hopLatency / 3
        return isMachineBusy || meanWait <= interval + tolerance
    }
}

extension [Int] {
    /// True if these counts of messages on links could all come from timers with one interval:
    /// none is 0, and all are close to the highest. With a highest count of 50, 39 is close enough.
    var areUniform: Bool {
        guard let least = self.min(), let most = self.max(), least > 0 else { return false }
        let tolerance = 1 + most / 5
        return most - least <= tolerance
    }
}

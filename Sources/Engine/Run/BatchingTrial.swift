/// The gain and the cost of batching: two runs without faults, which get the same requests.
package struct BatchingTrial: Hashable, Sendable {
    package struct Result: Hashable, Sendable {
        package let traffic: TrafficCounts
        /// The longest time from a value's acceptance to its last node.
        package let maxLatency: TimeSpan
    }

    package let unbatched: Result
    package let batched: Result

    /// The number of events that a run may take during a key press.
    private static let maxEventCount = 600_000

    /// Nil if the cluster is too large, or if no value reaches all nodes.
    package init?(_ scenario: Scenario) {
        guard scenario.nodeCount <= 2_000 else { return nil }
        var batching = scenario
        (batching.nemesis, batching.faults) = (Nemesis(), [])
        var eager = batching
        eager.broadcastProtocol.batching = .eager
        let linkCount = scenario.overlay.neighbors(nodeCount: scenario.nodeCount).joined().count
        let valueCount = Self.maxEventCount / 6 / max(100, linkCount)
        guard let unbatched = Self.result(of: eager, valueCount: valueCount),
            let batched = Self.result(of: batching, valueCount: valueCount)
        else { return nil }
        (self.unbatched, self.batched) = (unbatched, batched)
    }

    private static func result(of scenario: Scenario, valueCount: Int) -> Result? {
        var trial = scenario
        let hasBursts = scenario.workload.isPaced || scenario.workload.rate == 0
        if hasBursts {
            trial.workload = Workload()
            trial.workload.valueSize = scenario.workload.valueSize
            (trial.workload.rate, trial.workload.timeLimit) = (0, nil)
        } else {
            let seconds = min(20, 2 * Double(valueCount) / scenario.workload.rate)
            trial.workload.timeLimit = .milliseconds(Int64(seconds * 1_000) + 1)
        }
        var run = WatchedRun(trial)
        var eventsLeft = maxEventCount
        func advance(by span: TimeSpan) {
            let end = run.now + span
            while eventsLeft > 0, run.step(until: end) { eventsLeft -= 1 }
            if eventsLeft > 0 { run.run(until: end) }
        }
        let burst = ValuePacer.burst
        let originCount =
            hasBursts ? max(1, min(25, scenario.nodeCount, valueCount / burst.count)) : 0
        for index in 0..<originCount where eventsLeft > 0 {
            for _ in 0..<burst.count {
                run.apply(.broadcast(at: NodeID(index * scenario.nodeCount / originCount)))
                advance(by: burst.gap)
            }
            let due = (index + 1) * burst.count * scenario.nodeCount
            for _ in 0..<600 where run.learnedCount < due { advance(by: .milliseconds(50)) }
            advance(by: scenario.workload.rest ?? .milliseconds(250))
        }
        if !hasBursts { advance(by: .seconds(3_600)) }
        let statistics = run.cluster.statistics
        guard eventsLeft > 0, let latency = statistics.propagation.maximum else { return nil }
        return Result(
            traffic: statistics.traffic,
            maxLatency: hasBursts ? scenario.nominalTime(latency) : latency)
    }
}

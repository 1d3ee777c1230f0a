/// A short run without faults that counts the messages of a scenario. Its requests do not depend on
/// the batch interval, so two trials compare two intervals under the same load.
package struct BatchingTrial {
    /// The number of events that a trial may take during a key press.
    private static let maxEventCount = 600_000

    private var run: WatchedRun
    private var eventsLeft = maxEventCount

    /// Returns the traffic of a trial; nil if the cluster is too large, or if no value reaches all
    /// nodes.
    package static func traffic(in scenario: Scenario) -> TrafficCounts? {
        guard scenario.nodeCount <= 2_000 else { return nil }
        let linkCount = scenario.overlay.neighbors(nodeCount: scenario.nodeCount).joined().count
        let valueCount = maxEventCount / 6 / max(100, linkCount)

        var faultless = scenario
        faultless.nemesis = Nemesis()
        faultless.faults = []
        faultless.network.loss = 0
        let hasBursts = scenario.workload.isPaced || scenario.workload.rate == 0
        let trial =
            hasBursts
            ? BatchingTrial(burstsIn: faultless, valueCount: valueCount)
            : BatchingTrial(loadOf: faultless, valueCount: valueCount)

        let statistics = trial.run.cluster.statistics
        return trial.eventsLeft > 0 && statistics.propagation.count > 0 ? statistics.traffic : nil
    }

    /// Runs the scenario's own load for 20 s, or for about `valueCount` values.
    private init(loadOf scenario: Scenario, valueCount: Int) {
        var limited = scenario
        let seconds = min(20, 2 * Double(valueCount) / scenario.workload.rate)
        limited.workload.timeLimit = .milliseconds(max(1, Int64(seconds * 1_000)))
        run = WatchedRun(limited)
        advance(by: .seconds(3_600))
    }

    /// Sends a burst from each of up to 25 nodes, with about `valueCount` values at most.
    private init(burstsIn scenario: Scenario, valueCount: Int) {
        var silent = scenario
        silent.workload = Workload()
        silent.workload.valueSize = scenario.workload.valueSize
        silent.workload.rate = 0
        silent.workload.timeLimit = nil
        run = WatchedRun(silent)

        let burst = ValuePacer.burst
        let originCount = max(1, min(25, scenario.nodeCount, valueCount / burst.count))
        for index in 0..<originCount where eventsLeft > 0 {
            for _ in 0..<burst.count {
                run.apply(.broadcast(at: NodeID(index * scenario.nodeCount / originCount)))
                advance(by: burst.gap)
            }

            let due = (index + 1) * burst.count * scenario.nodeCount
            for _ in 0..<600 where run.learnedCount < due { advance(by: .milliseconds(50)) }
            advance(by: scenario.workload.rest ?? .milliseconds(250))
        }
    }

    private mutating func advance(by span: TimeSpan) {
        let end = run.now + span
        while eventsLeft > 0, run.step(until: end) { eventsLeft -= 1 }
        if eventsLeft > 0 { run.run(until: end) }
    }
}

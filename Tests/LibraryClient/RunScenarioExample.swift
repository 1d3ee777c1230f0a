import Engine

/// Simulates Plumtree on 25 nodes under partitions, and summarizes the report.
func runScenario() -> [String] {
    let plumtree = BroadcastProtocol.plumtree(
        batching: .every(.milliseconds(50), sendsEmpty: false),
        antiEntropy: AntiEntropy(.pushPullDigest, every: .seconds(1), fanout: 2))
    var scenario = Scenario(nodeCount: 25, topology: .chords, protocol: plumtree)
    scenario.workload.timeLimit = .seconds(5)
    scenario.nemesis.families = [.partition]
    scenario.nemesis.interval = .seconds(2)

    let report = Experiment(scenario).run()
    let median = report.propagation.latencies[0.5] ?? .zero
    return [
        "valid: \(report.isValid)",
        "values at every node: \(report.propagation.completeCount)",
        "messages: \(report.traffic.serverSendCount)",
        "median latency: \(Int(median.inMilliseconds)) ms",
    ]
}

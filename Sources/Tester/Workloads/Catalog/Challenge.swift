package import Engine

/// A challenge, with the options of its `maelstrom test` command.
///
/// Challenge 4, for example, runs a grow-only counter on 3 nodes for 20 seconds, at 100 operations
/// per second and with partitions. The broadcast challenges come from `BroadcastChallenge`; some of
/// them also limit the messages and the latency.
package struct Challenge: Sendable {
    /// The name on the challenge's page, such as `3d`.
    package let name: String
    package let workload: any MaelstromWorkload
    package let nodeCount: Int
    var timeLimitSeconds: Int64 = 20
    /// Client operations per second.
    var rate = 1_000.0
    /// The mean latency between nodes.
    var latencyMilliseconds = 0
    var hasPartitions = false
    /// The limits on messages and latency; nil if there are none.
    package var limits: ChallengeLimits?
    /// True if every operation must succeed.
    package var requiresTotalAvailability = false
    package var clientsPerNode = 1
    /// The name of the model that transactions must satisfy; nil without transactions.
    package var consistencyModel: String?

    package static let all: [Challenge] = beforeBroadcast + broadcast + afterBroadcast

    private static let beforeBroadcast = [
        Challenge(name: "1", workload: EchoWorkload(), nodeCount: 1, timeLimitSeconds: 10, rate: 5),
        Challenge(
            name: "2", workload: UniqueIDsWorkload(), nodeCount: 3, timeLimitSeconds: 30,
            hasPartitions: true, requiresTotalAvailability: true),
    ]

    private static let broadcast = BroadcastChallenge.all.map {
        Challenge(
            name: $0.name, workload: BroadcastWorkload(), nodeCount: $0.nodeCount, rate: $0.rate,
            latencyMilliseconds: $0.latency, hasPartitions: $0.hasPartitions, limits: $0.limits)
    }

    private static let afterBroadcast = [
        Challenge(
            name: "4", workload: CounterWorkload.growOnly, nodeCount: 3, rate: 100,
            hasPartitions: true),
        Challenge(name: "5a", workload: KafkaWorkload(), nodeCount: 1, clientsPerNode: 2),
        Challenge(name: "5b", workload: KafkaWorkload(), nodeCount: 2, clientsPerNode: 2),
        Challenge(name: "5c", workload: KafkaWorkload(), nodeCount: 2, clientsPerNode: 2),
        transactions("6a", nodeCount: 1, model: "read-uncommitted"),
        // The page of 6b has two commands. This is the second, which requires more than the first.
        transactions("6b", nodeCount: 2, model: "read-uncommitted", hasPartitions: true),
        transactions("6c", nodeCount: 2, model: "read-committed", hasPartitions: true),
    ]

    private static func transactions(
        _ name: String, nodeCount: Int, model: String, hasPartitions: Bool = false
    ) -> Challenge {
        Challenge(
            name: name, workload: TransactionWorkload.registers, nodeCount: nodeCount,
            hasPartitions: hasPartitions, requiresTotalAvailability: true, clientsPerNode: 2,
            consistencyModel: model)
    }

    package static func named(_ name: String) -> Challenge? { all.first { $0.name == name } }

    package var requiresPartitions: Bool { rules.requiresPartitions }

    /// The conditions and limits by which a run is judged in this challenge.
    package var rules: ChallengeRules {
        var required = scenario
        required.workload.clientCount = clientsPerNode * nodeCount
        return ChallengeRules(required, limits: limits)
    }

    /// The cluster, load, network and faults that the challenge's command describes.
    package var scenario: Scenario {
        var scenario = Scenario.maelstromDefault
        scenario.nodeCount = nodeCount
        scenario.workload.timeLimit = .seconds(timeLimitSeconds)
        scenario.workload.rate = rate
        scenario.network.latency.meanMilliseconds = latencyMilliseconds
        if hasPartitions { scenario.nemesis.families = [.partition] }
        return scenario
    }
}

extension Scenario {
    /// The scenario of `maelstrom test` without options.
    package static var maelstromDefault: Scenario {
        var scenario = Scenario()
        scenario.nodeCount = 5
        scenario.workload.timeLimit = .seconds(60)
        scenario.workload.rate = 5
        scenario.network.latency.meanMilliseconds = 0
        return scenario
    }
}

/// A preset: a scenario that users choose by name, as in `--preset blog-heap`.
///
/// This file defines all presets. Each is written as its differences from the default `Scenario`,
/// or from another preset. "Blog" in a name means the article.
package struct NamedScenario: Hashable, Sendable {
    package let name: String
    /// A description in one line.
    package let summary: String
    package let scenario: Scenario

    private init(
        _ name: String, _ summary: String, from base: Scenario = Scenario(),
        change: (inout Scenario) -> Void = { _ in }
    ) {
        var scenario = base
        change(&scenario)

        self.name = name
        self.summary = summary
        self.scenario = scenario
    }

    /// All presets: first the stages of the article, then the best settings that we know, then
    /// memberlist's defaults, the textbook's gossip and Ethereum's.
    package static let all =
        [
            maelstromGrid, blogFaultTolerant, blogHeap, blogHeapBatched, defaultNode, frontier3d,
            frontier3e, lowLatency,
        ] + memberlistPresets + [epidemic, ethereum]

    package static func named(_ name: String) -> Scenario? {
        all.first { $0.name == name }?.scenario
    }

    // MARK: The stages of the article

    package static let maelstromGrid = NamedScenario(
        "maelstrom-grid", "25 nodes, grid, 100 op/s for 20 s, 100 ms, flood at once")

    package static let blogFaultTolerant = NamedScenario(
        "blog-fault-tolerant",
        "5 nodes, 10 op/s, no latency, partitions, a push to 2 random nodes every 2 s"
    ) {
        $0.nodeCount = 5
        $0.workload.rate = 10
        $0.network.latency.meanMilliseconds = 0
        $0.nemesis.families = [.partition]
        $0.broadcastProtocol.antiEntropy = .push(every: .seconds(2), fanout: 2, relays: true)
    }

    package static let blogHeap = NamedScenario(
        "blog-heap", "maelstrom-grid on the article's heap, a push to 5 random nodes every 5 s"
    ) {
        $0.topology = .heap
        $0.broadcastProtocol.antiEntropy = .push(every: .seconds(5), fanout: 5, relays: true)
    }

    package static let blogHeapBatched = NamedScenario(
        "blog-heap-batched", "blog-heap with 50 ms batches, empty ones sent too",
        from: blogHeap.scenario
    ) {
        $0.broadcastProtocol.batching = .every(.milliseconds(50), sendsEmpty: true)
    }

    // MARK: The best known settings

    /// The protocol of `maelstrom-broadcast` without options.
    ///
    /// Its batches use little of the challenges' message budget, and leave a margin of 0.4 s for a
    /// slow machine.
    package static let defaultNode = NamedScenario(
        "default-node",
        "maelstrom-broadcast without options: a hub with batches, hand-off and anti-entropy"
    ) {
        $0.broadcastProtocol = BroadcastProtocol(
            .hub, batching: .every(.milliseconds(100), sendsEmpty: false),
            antiEntropy: .versionVectors(every: .seconds(1), fanout: 1))
        $0.broadcastProtocol.rule[DisseminationRule.handOff] = true
    }

    private static let frontier3d = NamedScenario(
        "frontier-3d", "challenge 3d with few messages: a hub with batches every 350 ms"
    ) {
        $0.topology = .star
        $0.broadcastProtocol = BroadcastProtocol(
            .hub, batching: .every(.milliseconds(350), sendsEmpty: false))
    }

    private static let frontier3e = NamedScenario(
        "frontier-3e", "challenge 3e with few messages: a hub with batches every 1.4 s",
        from: frontier3d.scenario
    ) {
        $0.broadcastProtocol.batching = .every(.milliseconds(1_400), sendsEmpty: false)
    }

    private static let lowLatency = NamedScenario(
        "low-latency", "each node sends to all others at once, and compares version vectors"
    ) {
        $0.topology = .total
        var repair = AntiEntropy(.pushPullDigest, every: .seconds(1), fanout: 1)
        repair.usesVectors = true
        $0.broadcastProtocol = BroadcastProtocol(.direct, antiEntropy: repair)
    }

    // MARK: Textbooks and real systems

    /// The model of textbooks and courses: synchronous rounds, in which every node contacts one
    /// random neighbour. The run ends when all nodes have the value, or after 50,000 rounds.
    package static let epidemic = NamedScenario(
        "epidemic", "one value, pushed to one random neighbour per round until all have it"
    ) {
        let round = DisseminationRule.standardRoundInterval
        var exchange = AntiEntropy(.push, every: round, fanout: 1)
        exchange.clock = .synchronous
        exchange.hasStrictRounds = true
        $0.broadcastProtocol = .antiEntropyOnly(exchange)
        $0.broadcastProtocol.gossipsWithNeighbors = true
        $0.network.delivery = .ideal

        // Clients send a single value, and no other requests before their final reads.
        $0.workload.rate = 0
        $0.workload.isUntilConverged = true
        $0.workload.timeLimit = round * 50_000
        $0.recovery = .zero
    }

    /// GossipSub with the parameters of Ethereum's consensus layer (consensus-specs,
    /// phase0/p2p-interface.md), and values of the size of its blocks.
    package static let ethereum = NamedScenario(
        "ethereum",
        "GossipSub among 1,000 nodes with 20 peers, 50 ms, 50 Mbit/s, five values of 128 kB"
    ) {
        var rule = DisseminationRule.gossipSub()
        rule.meshDegree = 8
        rule[GossipSubKeys.mcacheLen] = 6
        rule[GossipSubKeys.heartbeatInterval] = .milliseconds(700)
        rule[GossipSubKeys.validation] = .milliseconds(1)
        $0.broadcastProtocol = BroadcastProtocol(rule)

        $0.nodeCount = 1_000
        $0.topology = GraphGenerator.randomRegular.topology([20])
        $0.network.latency.meanMilliseconds = 50
        $0.network.delivery = .ideal
        $0.network.nodeBandwidth = 50_000_000

        // Five values, at 5, 11, 17, 23 and 29 s.
        $0.workload.valueSize = 128_000
        $0.workload.warmUp = .seconds(5)
        $0.workload.valueInterval = .seconds(6)
        $0.workload.timeLimit = .seconds(30)
    }

    /// The default settings of memberlist for a LAN, a WAN and a single machine, as of 2026
    /// (`DefaultLANConfig` and so on), with ten small updates per second. Many more updates would
    /// not fit into memberlist's packets.
    private static let memberlistPresets = [
        memberlist(
            "memberlist-lan", "Consul and others with memberlist's defaults for a LAN, 1 ms",
            latencyMilliseconds: 1, gossipInterval: .milliseconds(200),
            pushPullInterval: .seconds(30)),
        memberlist(
            "memberlist-wan", "memberlist's defaults for a WAN, 100 ms",
            latencyMilliseconds: 100, gossipInterval: .milliseconds(500), fanout: 4,
            pushPullInterval: .seconds(60)
        ) {
            $0.probeInterval = .seconds(5)
            $0.probeTimeout = .seconds(3)
            $0.suspicionMultiplier = 6
            $0.gossipToDeadTime = .seconds(60)
        },
        memberlist(
            "memberlist-local", "memberlist's defaults for a single machine",
            latencyMilliseconds: 0, gossipInterval: .milliseconds(100), retransmitMultiplier: 2,
            pushPullInterval: .seconds(15)
        ) {
            $0.probeTimeout = .milliseconds(200)
            $0.suspicionMultiplier = 3
            $0.indirectProbeCount = 1
            $0.gossipToDeadTime = .seconds(15)
        },
    ]

    /// Returns a preset of HashiCorp's memberlist. `changeDetector` sets up its failure detector.
    private static func memberlist(
        _ name: String, _ summary: String, latencyMilliseconds: Int, gossipInterval: TimeSpan,
        fanout: Int = 3, retransmitMultiplier: Int = 4, pushPullInterval: TimeSpan,
        changeDetector: (inout MembershipSettings) -> Void = { _ in }
    ) -> NamedScenario {
        NamedScenario(name, summary) { scenario in
            // Half of the operations are reads, so this is ten updates per second.
            scenario.workload.rate = 20
            scenario.workload.valueSize = 100
            scenario.network.latency.meanMilliseconds = latencyMilliseconds
            scenario.network.delivery = .ideal

            scenario.broadcastProtocol = BroadcastProtocol(
                .memberlist(fanout: fanout, multiplier: retransmitMultiplier),
                batching: .every(gossipInterval, sendsEmpty: false),
                antiEntropy: AntiEntropy(.pushPull, every: pushPullInterval, fanout: 1))
            scenario.recovery = scenario.defaultRecovery
            changeDetector(&scenario.membership)
        }
    }
}

extension Scenario {
    /// The `recovery` time that this scenario needs before the final reads.
    ///
    /// Some protocols, such as memberlist, can miss a node even without faults, and only
    /// anti-entropy brings it the value. They get extra time: the interval between anti-entropy
    /// exchanges, or between a node's attempts to rejoin the cluster, whichever is longer.
    package var defaultRecovery: TimeSpan {
        let usual = Scenario().recovery
        guard broadcastProtocol.traits.sending.mayMissNodesWithoutFaults else { return usual }

        let exchange = broadcastProtocol.exchangeInterval(nodeCount: nodeCount) ?? .zero
        return usual + max(exchange, membership.rejoinInterval ?? .zero)
    }
}

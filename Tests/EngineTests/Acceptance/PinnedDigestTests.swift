import Engine
import TestSupport
import Testing

/// Digests of about a dozen runs, which must be the same in all versions and on all platforms.
///
/// A digest may change only for a reason that the commit and the changelog give. The same commit
/// raises `EngineVersion.current`, so that files of earlier runs are not taken for wrong.
///
/// The first digest is that of version 0.4.0. It shows that all events are the same since.
struct PinnedDigestTests {
    struct Pinned: Sendable, CustomTestStringConvertible {
        let name: String
        let digest: UInt64
        let firstDigest: UInt64
        let change: @Sendable (inout Scenario) -> Void

        init(
            _ name: String, _ digest: UInt64, first firstDigest: UInt64,
            _ change: @escaping @Sendable (inout Scenario) -> Void
        ) {
            self.name = name
            self.digest = digest
            self.firstDigest = firstDigest
            self.change = change
        }

        var testDescription: String { name }
    }

    static let runs: [Pinned] = [
        Pinned("default", 0x5AF7_E863_3DE5_AB49, first: 0xD68D_2B8E_F529_4912) { _ in },
        Pinned("seed 7", 0x3F54_7188_B781_ED3D, first: 0xAD3E_C7DC_EBAE_8DF8) {
            $0.seed = 7
            $0.topology = .tree2
        },
        Pinned("ideal network", 0x1BB5_DBC2_BA7D_663B, first: 0xCFB3_7F04_287C_312A) {
            $0.network.delivery = .ideal
        },
        Pinned("uniform latencies, loss", 0xEE00_2E23_C09A_338B, first: 0x35CD_07A7_AD57_11C6) {
            $0.topology = .ring
            $0.network.latency.distribution = .uniform
            $0.network.loss = 0.1
        },
        Pinned("exponential latencies", 0x2317_F027_65E5_68B6, first: 0xD992_F6FA_2A93_0058) {
            $0.topology = .tree3
            $0.network.latency.distribution = .exponential
        },
        Pinned("blog-fault-tolerant", 0xB692_BC7E_649B_556D, first: 0x4A0C_B85F_F739_B0AF) {
            $0 = NamedScenario.blogFaultTolerant.scenario
        },
        Pinned("blog-heap-batched", 0x82B9_B3E1_7AD2_DE4E, first: 0x1623_5AA5_5429_6C7C) {
            $0 = NamedScenario.blogHeapBatched.scenario
        },
        Pinned("infect and die", 0xEC20_6076_D124_5792, first: 0x35BC_C3B2_9F8F_331F) {
            $0.broadcastProtocol.rule = .infectAndDie(fanout: 3)
            $0.topology = .total
        },
        Pinned("digests at Poisson clocks", 0x90DC_7947_7DA2_D3D1, first: 0x7ED2_CD6D_E7EC_BF57) {
            var exchange = AntiEntropy(.pushPullDigest, every: .milliseconds(200), fanout: 1)
            exchange.clock = .poisson
            $0.broadcastProtocol = BroadcastProtocol(.antiEntropyOnly, antiEntropy: exchange)
        },
        Pinned("pull in rounds", 0x3A62_2C69_D9DA_C45C, first: 0x6455_C148_034F_E215) {
            var exchange = AntiEntropy(.pull, every: .milliseconds(500), fanout: 2)
            exchange.clock = .synchronous
            $0.topology = .star
            $0.broadcastProtocol.antiEntropy = exchange
        },
        Pinned("every fault at random", 0x5CC3_8F55_A1AB_8359, first: 0x568E_0F22_46DB_ED90) {
            $0.topology = .tree4
            $0.nemesis.families = Nemesis.Family.allCases
            $0.nemesis.interval = .seconds(1)
            $0.broadcastProtocol.antiEntropy = .push(every: .seconds(1), fanout: 2, relays: false)
        },
        Pinned("faults at set times", 0xB81F_93BA_6339_8F3E, first: 0xBA2C_6BC2_51F4_47B6) {
            $0.topology = .line
            $0.faults = [
                ScheduledFault(.kill(.one), from: .seconds(2), to: .seconds(4)),
                ScheduledFault(.pause(.minority), from: .seconds(3), to: .seconds(6)),
                ScheduledFault(.partition(.majoritiesRing), from: .seconds(5)),
            ]
        },
        Pinned("two data centres", 0x27EB_6C56_865F_EC4E, first: 0x16AD_EEEC_28B4_1D7C) {
            $0.network.latencyMap = LatencyMap(
                name: "two.map", groups: ["eu", "us"],
                groupOfNode: (0..<25).map { $0 < 10 ? 0 : 1 }, means: [[2, 80], [90, 3]])
        },
    ]

    @Test(arguments: runs)
    func theRunTakesTheCourseThatItAlwaysTook(run: Pinned) {
        var scenario = Scenario()
        scenario.workload.timeLimit = .seconds(8)
        run.change(&scenario)
        var simulator = Simulator(scenario, sink: FirstDigest())
        simulator.runToEnd()
        #expect(simulator.digest == run.digest, "now 0x\(String(simulator.digest, radix: 16))")
        #expect(simulator.sink.value == run.firstDigest, "other events")
    }

    @Test func aRunThatIsChangedTakesTheCourseThatItAlwaysTook() {
        var scenario = Scenario()
        scenario.workload.timeLimit = .seconds(8)
        var network = scenario.network
        network.loss = 0.2
        let batches = Batching.every(.milliseconds(20), sendsEmpty: false)
        let alone = LinkGroup(
            from: .nodes(NodeSet([NodeID(3)])), to: .everyone, isMutual: true)
        var simulator = Simulator(scenario, sink: FirstDigest())
        let commands: [ClusterCommand] = [
            .broadcast(at: NodeID(4)), .change(.topology(.heap)),
            .change(.broadcastProtocol(BroadcastProtocol(batching: batches))), .change(.rate(30)),
            .strike(.duplication(alone, share: 0.5)), .strike(.kill(.one)), .partition(.majority),
            .heal, .change(.network(network)), .restart(NodeID(0)),
        ]
        for (number, command) in commands.enumerated() {
            simulator.run(until: Instant(microseconds: Int64(number) * 700_000))
            simulator.apply(command)
        }
        simulator.runToEnd()
        #expect(
            simulator.digest == 0xDDBC_DDD7_42AF_8112,
            "now 0x\(String(simulator.digest, radix: 16))")
        #expect(simulator.sink.value == 0x7467_6466_FBD0_4717, "other events")
    }
}

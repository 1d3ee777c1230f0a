import Engine
import Formats
import Maelstrom
import Testing

@testable import LibraryClient

/// The public interface offers the same protocols and topologies as the command line.
@Suite struct LibraryTests {
    private static let batches = Batching.every(.milliseconds(50), sendsEmpty: false)
    private static let push = AntiEntropy(.push, every: .seconds(5), fanout: 5)

    static let generated: [ClusterTopology] = [
        .torus, .grid3D, .hypercube, .imperfectGrid, .randomRegular(degree: 3),
        .smallWorld(degree: 4, probability: 0.3), .scaleFree(links: 2), .geometric(radius: 0.5),
        .torus3D, .honeycomb, .imperfectLine, .imperfectGrid3D, .imperfectHoneycomb,
    ]

    static let topologies: [ClusterTopology] = [
        .grid, .line, .total, .tree2, .tree3, .tree4, .ring, .star, .heap, .chords,
    ]

    /// Options of the command line, and the protocol that they select.
    static let protocols: [(String, BroadcastProtocol)] = [
        ("--dissemination flood", .flood()),
        ("--dissemination infect-and-die", .infectAndDie()),
        ("--dissemination direct", .direct()),
        ("--dissemination none --gossip-mode push", .antiEntropyOnly(push)),
        ("--dissemination plumtree", .plumtree()),
        ("--dissemination hub", .hub()),
        (
            "--dissemination acked-flood --retry-interval 2s",
            .ackedFlood(retryInterval: .seconds(2))
        ),
        ("--dissemination memberlist", .memberlist()),
        ("--dissemination rumor", .rumor()),
        ("--dissemination push-sum", .pushSum()), ("--dissemination gossipsub", .gossipSub()),
        (
            "--dissemination gossipsub --d 3 --gossip-mode push",
            .gossipSub(degree: 3, antiEntropy: push)
        ),
        (
            "--dissemination rumor --rumor-counter 3 --round-interval 100ms",
            .rumor(counter: 3, roundInterval: .milliseconds(100))
        ),
        ("--dissemination hub --batch-interval 50ms", .hub(batching: batches)),
        (
            "--dissemination infect-and-die --dissemination-fanout 4 --batch-interval 50ms",
            .infectAndDie(fanout: 4, batching: batches)
        ),
        (
            "--dissemination plumtree --graft-after 200ms --batch-interval 50ms --gossip-mode push",
            .plumtree(graftTimeout: .milliseconds(200), batching: batches, antiEntropy: push)
        ),
        (
            "--dissemination memberlist --dissemination-fanout 2 --retransmit-mult 6 --no-probes",
            .memberlist(fanout: 2, retransmitMultiplier: 6, probes: false)
        ),
        (
            "--dissemination direct --gossip-mode vectors",
            .direct(antiEntropy: .versionVectors(every: .seconds(5), fanout: 5))
        ),
        (
            "--batch-interval 50ms --send-empty-batches",
            .flood(batching: .every(.milliseconds(50), sendsEmpty: true))
        ),
        ("--gossip-mode pull", flood(with: .pull)),
        ("--gossip-mode push-pull", flood(with: .pushPull)),
        ("--gossip-mode push-pull-digest", flood(with: .pushPullDigest)),
    ]

    private static func flood(with mode: AntiEntropy.Mode) -> BroadcastProtocol {
        .flood(antiEntropy: AntiEntropy(mode, every: .seconds(5), fanout: 5))
    }

    private func choices(of setting: String) throws -> Set<String> {
        Set(try #require(Setting.named(setting)).choices)
    }

    private func parse(_ options: String) throws -> Scenario {
        try ScenarioOptions.parse(reading: options.split(separator: " ").map(String.init))
            .scenario()
    }

    private func expectSameRun(_ scenario: Scenario, as options: String) throws {
        var short = scenario
        short.workload.timeLimit = .seconds(1)
        let expected = try parse(options + " --time-limit 1")
        #expect(short == expected)
        #expect(Experiment(short).run().digest == Experiment(expected).run().digest)
    }

    @Test func everyChoiceOfTheSettingsTableIsCovered() throws {
        let names = (Self.topologies + Self.generated).map { String($0.name.prefix { $0 != ":" }) }
        #expect(try choices(of: "topology") == Set(names))
        #expect(ClusterTopology.all == Self.topologies)
        let scenarios = Self.protocols.map { Scenario(protocol: $0.1) }
        for setting in ["dissemination", "gossip-mode"] {
            #expect(try choices(of: setting) == Set(scenarios.map { $0.text(of: setting) }))
        }
    }

    @Test func adjacencyListsGiveTheRunOfTheTopologyWithTheseLinks() {
        let lists = ClusterTopology.randomRegular().neighbors(nodeCount: 12, seed: 7)
        let digests = [ClusterTopology.graph(neighbors: lists), .randomRegular()].map {
            var scenario = Scenario(nodeCount: 12, topology: $0, protocol: .flood()).seeded(7)
            scenario.workload.timeLimit = .seconds(1)
            return Experiment(scenario).run().digest
        }
        #expect(digests[0] == digests[1])
    }

    @Test(arguments: topologies + generated)
    func aTopologyGivesTheRunOfTheCommandLine(topology: ClusterTopology) throws {
        try expectSameRun(
            Scenario(nodeCount: 12, topology: topology, protocol: .flood()),
            as: "--node-count 12 --topology \(topology.name)")
    }

    @Test(arguments: protocols)
    func aProtocolGivesTheRunOfTheCommandLine(options: String, chosen: BroadcastProtocol) throws {
        try expectSameRun(Scenario(protocol: chosen), as: options)
    }

    @Test func everyPresetIsFoundByItsName() throws {
        for name in try choices(of: "preset") {
            #expect(try parse("--preset \(name)") == Scenario.preset(named: name), "\(name)")
        }
        #expect(Scenario.preset(named: "cube") == nil)
    }

    @Test(arguments: protocols)
    func embeddedNodesSpreadAValue(options: String, chosen: BroadcastProtocol) {
        #expect(embedNodes(protocol: chosen) == Array(repeating: [ValueID(0)], count: 5))
    }

    @Test(arguments: topologies + generated)
    func aMaelstromNodeTakesTheTopology(topology: ClusterTopology) {
        var settings = NodeSettings(seed: 1)
        settings.clusterTopology = topology
        #expect(settings.clusterTopology == topology)
    }
}

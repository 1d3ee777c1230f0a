import ArgumentParser
import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

/// The first cluster gets its anti-entropy with the first fault.
struct DeferredAntiEntropyTests {
    private func player() -> Player {
        var player = Player(Scenario.interactiveDefault.withoutAntiEntropy)
        player.state.run.exploration.enablesAntiEntropyAtFault = true
        player.wait(4)
        return player
    }

    private func gossip(of player: Player) -> AntiEntropy? {
        player.state.run.cluster.snapshot.scenario.broadcastProtocol.antiEntropy
    }

    @Test(arguments: [
        "partition one", "cut n0|*", "kill n3", "loss 0.1", "nemesis kill", "dissemination none",
    ])
    func `A fault switches it on, and the printed line repeats the run`(line: String) throws {
        var player = player()
        player.type(line)
        #expect(gossip(of: player) == Scenario.dashboardBase.broadcastProtocol.antiEntropy)
        #expect(player.state.notice.text?.contains("anti-entropy is now on") == true)
        player.play(to: .zero + .seconds(2))
        let arguments = try #require(player.clusters.first.session.arguments)
        let session = try SessionOptions.parse(Array(arguments.suffix(2)))
            .session(with: ScenarioOptions.parse(reading: Array(arguments.dropLast(2))))
        #expect(session?.history.run.digest == player.clusters.first.history.run.digest)
    }

    @Test(.needsOptimizedEngine)
    func `Other changes leave it off, and a partition in the past switches it on again`() {
        var player = player()
        for line in ["heap", "batch-interval 50ms", "pause n1", "node-count 3"] {
            player.type(line)
        }
        #expect(gossip(of: player) == nil)
        player.wait(8)
        player.press("p")
        player.type("seek 0.1")
        #expect(gossip(of: player) == nil)
        player.press("p")
        #expect(gossip(of: player)?.fanout == 2)
    }

    @Test(arguments: [["gossip-mode none"], ["gossip-mode pull", "gossip-mode none"]])
    func `The user's no is final`(lines: [String]) {
        var player = player()
        for line in lines { player.type(line) }
        player.press("p")
        #expect(gossip(of: player) == nil)
    }

    @Test func `A change of topology in the middle of a flood loses no value`() {
        var player = player()
        player.wait(6)
        player.press("t")
        #expect(player.state.run.cluster.snapshot.spread(of: ValueID(0))?.holderCount == 25)
    }

    @Test func `Setting its interval switches it on`() {
        var player = player()
        player.type("gossip-interval 1s")
        #expect(gossip(of: player)?.interval == .seconds(1))
    }

    @Test(
        .needsOptimizedEngine,
        arguments: [
            ("", true), ("--topology heap --rate 100", true), ("--gossip-mode none", false),
            ("--gossip-interval 1s", false), ("--no-gossip-relay", false), ("--loss 0.1", false),
            ("--nemesis partition", false), ("--dissemination none", false),
            ("--preset maelstrom-grid", false), ("--dissemination rumor", true),
            ("--dissemination plumtree", true), ("--dissemination memberlist", false),
        ])
    func `Options that choose or need it are respected`(line: String, isDeferred: Bool) throws {
        let (options, none) = (
            try ScenarioOptions.parse(reading: line.shellWords()),
            try ScenarioOptions.parse(reading: [])
        )
        let scenario = try DefaultScenario.standard.scenario(with: options)
        #expect(
            DefaultScenario.standard.defersAntiEntropy(in: scenario, with: options) == isDeferred)
        let configured = try DefaultScenario(line: line)
        #expect(configured.defersAntiEntropy(in: configured.scenario, with: none) == isDeferred)
    }
}

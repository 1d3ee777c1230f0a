import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

/// The pane that answers `t`, `p` and `i`.
struct LatestChangeTests {
    private static func player(columns: Int = 80, rows: Int = 24) -> Player {
        var player = Player(
            Scenario.interactiveDefault.withoutAntiEntropy, columns: columns, rows: rows)
        player.state.run.exploration.enablesAntiEntropyAtFault = true
        player.play(to: .zero + .seconds(1))
        return player
    }

    private static func expect(_ phrases: String..., on player: Player) throws {
        let text = try player.text(of: .changeSummary)
        for phrase in phrases { #expect(text.contains(phrase)) }
    }

    @Test(arguments: [(80, 24), (120, 40), (200, 55)])
    func `The three keys answer in one pane, and only the raster of i moves another`(
        columns: Int, rows: Int
    ) throws {
        var player = Self.player(columns: columns, rows: rows)
        let frames = ScreenLayout(player.state).slots.map(\.frame)
        player.press("t")
        try Self.expect("heap against grid", rows > 24 ? "twice as many" : "can double", on: player)
        player.press("p")
        player.play(to: player.now + .milliseconds(1_400))
        try Self.expect(
            "partitioned for 1.4 s", "left 15 of 15 right 0 of 10", on: player)
        #expect(
            ScreenLayout(player.state).slots.map(\.frame) == frames
                && ScreenLayout(player.state).isVisible(.values))
        player.press("p")
        #expect(try #require(player.value).holderCount < 25)
        player.play(to: player.now + .seconds(6))
        try Self.expect("partition healed after 1.4 s", "late at", "across", on: player)
        player.press("i")
        try Self.expect("fewer messages, but slower", "per value", "50 ms", on: player)
        let framesUnderLoad = ScreenLayout(player.state).slots.map(\.frame)
        #expect(framesUnderLoad[0] == frames[0] && framesUnderLoad.count == frames.count)
        let header = render(player.state).text.prefix { $0 != "\n" }
        #expect(
            header.contains(/heap · (batches every 50 ms|50 ms batches) · 50 values.s · gossip/))
        player.press(.escape)
        #expect(!ScreenLayout(player.state).isVisible(.changeSummary))
    }

    @Test func `With a Poisson clock, the batch interval is the mean wait`() throws {
        var scenario = Scenario.interactiveDefault.withoutAntiEntropy
        scenario.broadcastProtocol.batchClock = .poisson
        var player = Player(scenario)
        player.play(to: .zero + .seconds(1))
        player.type("batch-interval 500ms")
        #expect(try player.text(of: .cluster).contains("about every 500 ms"))

        // During a cut, no table shows the price.
        player.press("p")
        player.type("batch-interval 200ms")
        try Self.expect("batches about every 200 ms", on: player)
    }

    @Test func `If nothing repairs a value, the pane says what would`() throws {
        var player = Self.player()
        player.type("gossip-mode none")
        for _ in 0..<2 {
            player.press("p")
            player.play(to: player.now + .seconds(2))
        }
        try Self.expect(
            "missing at 10 nodes", "Nothing repairs that", "never", ":gossip-mode push", on: player)
    }

    @Test(.needsOptimizedEngine, arguments: ["t", "p", "i"] as [Key])
    func `A closed answer stays closed until the next change`(key: Key) {
        var player = Self.player()
        for key in [key, .escape, "b"] { player.press(key) }
        player.wait(10)
        #expect(!ScreenLayout(player.state).isVisible(.changeSummary))
        player.press(key)
        #expect(ScreenLayout(player.state).isVisible(.changeSummary))
    }

    @Test func `Keys alone reach the results of the article`() {
        var player = Self.player()
        let steps: [(keys: [Key], verdict: String)] = [
            ([.enter, .up, .right, .escape], "3d NOT PASSED"), (["t"], "3d PASSED"),
            (["i"], "3e PASSED"),
        ]
        for step in steps {
            for key in step.keys { player.press(key) }
            player.play(to: .zero + .seconds(60))
            #expect(player.state.outcomes.map(\.word).contains(step.verdict))
        }
    }

    @Test(arguments: ["link n0 n24", "topology random-regular:6"])
    func `The keys for topologies come back to the user's graph`(line: String) {
        var player = Self.player()
        player.type(line)
        let own = player.state.run.cluster.snapshot.neighbors
        player.press("t")
        #expect(player.state.run.cluster.snapshot.neighbors != own)
        player.press("T")
        #expect(player.state.run.cluster.snapshot.neighbors == own)
    }

    @Test func `The intro ends in the running grid`() {
        var player = Self.player()
        player.model.replaceInitialRun(with: .run(.playIntro), speed: .realTime)
        player.play(to: Intro.end)
        let state = player.model.update(DashboardInput()).state
        #expect(state.run.cluster.snapshot.scenario.nodeCount == 25 && state.run.isClockRunning)
    }
}

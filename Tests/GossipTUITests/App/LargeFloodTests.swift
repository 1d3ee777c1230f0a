import Engine
import TestSupport
import Testing

@testable import Drawing
@testable import GossipTUI

/// The first 15 s of a large grid and heap, at the automatic speed.
struct LargeFloodTests {
    private func player(nodeCount: Int) throws -> Player {
        var player = try Player(options: "--node-count \(nodeCount)")
        player.state.preferences.hasAutomaticSpeed = true
        return player
    }

    /// Plays until `isDone`, and returns the seconds on the wall clock; nil after 15 s.
    private func watch(_ player: inout Player, until isDone: (Player) throws -> Bool) rethrows
        -> Double?
    {
        for turn in 1...300 {
            player.takeTurn()
            if try isDone(player) { return Double(turn) / 20 }
        }
        return nil
    }

    @Test(.needsOptimizedEngine, arguments: [100, 400, 2_500, 10_000])
    func `The first value crosses the grid in seconds, and its picture stays`(nodeCount: Int) throws
    {
        var player = try player(nodeCount: nodeCount)
        let time = try #require(watch(&player) { $0.state.run.clock.pacing == .autoPaused })
        #expect((2.5...9).contains(time))
        #expect(player.value?.value == ValueID(0) && player.value?.holderCount == nodeCount)

        // The colours cover the way to the opposite corner.
        let hops = 2 * (ClusterTopology.gridSide(nodeCount: nodeCount) - 1)
        let map = try #require(MapView.plainMap(of: player.state).arrivalMap)
        #expect(map.scale.onTimeSpan == .milliseconds(100) * Int64(hops))
    }

    @Test(.needsOptimizedEngine, arguments: [49, 400, 10_000])
    func `A race shows both times`(nodeCount: Int) throws {
        var player = try player(nodeCount: nodeCount)
        player.type("race grid heap")
        try #require(watch(&player) { render($0.state).text.contains(" later ") } != nil)

        let expected = [
            49: ["1,200 ms", "500 ms"], 400: ["3,800 ms", "800 ms"], 10_000: ["19.8 s", "1.3 s"],
        ]
        // The result stays long enough to be read.
        for _ in 0..<50 { player.takeTurn() }
        let screen = render(player.state).text
        for time in try #require(expected[nodeCount]) {
            #expect(screen.contains("this value  \(time)"))
        }
        #expect(screen.contains("Each hop can double the heap's reach"))
    }

    @Test(.needsOptimizedEngine)
    func `Once the heap has won, the grid's time is announced as computed`() throws {
        var player = try player(nodeCount: 10_000)
        player.type("race grid heap")
        try #require(watch(&player) { render($0.state).text.contains("first!") } != nil)
        #expect(render(player.state).text.contains("In grid, it will take 19.8 s (computed)."))
    }

    @Test(.needsOptimizedEngine, arguments: [(120, 40), (80, 24)])
    func `Without a control run, the grid's time is computed and says so`(size: (Int, Int)) throws {
        var player = try Player(options: "--node-count 22500", columns: size.0, rows: size.1)
        player.play(for: 500)
        player.press(.character("t"))
        #expect(try player.text(of: .changeSummary).contains("heap under way"))

        player.play(for: 1_600)
        // 150 by 150 nodes have 298 hops between their corners.
        let text = try player.text(of: .changeSummary)
        #expect(text.contains("heap beats grid") && text.contains("grid (computed) 29.8 s"))
        #expect(text.contains("from n0") && text.contains("heap 1.4 s"))

        // Later values start elsewhere, and so do not join the comparison.
        player.play(for: 6_000)
        #expect(try player.text(of: .changeSummary) == text)
    }

    @Test(.needsOptimizedEngine)
    func `Gossip makes the time unpredictable, so none is computed`() throws {
        var player = try Player(options: "--node-count 22500 --gossip-mode push")
        player.play(for: 500)
        player.press(.character("t"))
        player.play(for: 1_600)
        #expect(!render(player.state).text.contains("computed"))
    }

    @Test func `A speed that the user has chosen stays, and the map still follows the value`()
        throws
    {
        var player = try player(nodeCount: 1_000)
        player.type("speed 4")
        for _ in 0..<5 { player.takeTurn() }
        #expect(player.state.run.clock.speed == Speed(thousandths: 4_000))
        #expect(player.value?.value == ValueID(0))
    }
}

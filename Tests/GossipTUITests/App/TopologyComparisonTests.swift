import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

/// The screen after a change of topology.
struct TopologyComparisonTests {
    private static func player(
        _ topology: ClusterTopology = .grid, seed: UInt64 = 42, size: (Int, Int) = (120, 40),
        change: (inout Scenario) -> Void = { _ in }
    ) -> Player {
        var scenario = Scenario.interactiveDefault.withoutAntiEntropy
        (scenario.seed, scenario.topology) = (seed, topology)
        change(&scenario)
        return Player(scenario, columns: size.0, rows: size.1)
    }

    /// Lets time pass until the value on the map has reached every node.
    private static func finish(_ player: inout Player) -> TimeSpan? {
        for _ in 0..<200
        where player.value?.holderCount != player.state.run.cluster.snapshot.liveCount {
            player.play(to: player.now + .milliseconds(50))
        }
        return player.state.run.cluster.details.shownValueArrivals?.duration
    }

    @Test(arguments: LongTests.sample(0..<12, oneIn: 3))
    func `At any moment and with any seed, the screen proves that the heap wins`(trial: Int) throws
    {
        var player = Self.player(seed: UInt64(trial), size: trial % 2 == 0 ? (80, 24) : (120, 40))
        player.play(to: .zero + .milliseconds(Int64(trial * trial) * 37))
        if trial % 3 == 2 { player.press(" ") }
        player.press("t")
        let time = try #require(Self.finish(&player))
        #expect(player.value?.origin == NodeID(0) && abs(time.inMilliseconds - 400) < 15)
        #expect(player.state.run.cluster.snapshot.recentValues.allSatisfy { $0.holderCount == 25 })
        // The argument stays while values from other origins spread.
        for _ in 0..<3 {
            let text = try player.text(of: .changeSummary)
            // The hops are those of the bars: from n0 at first, and then from the worst origins.
            let hops =
                text.contains("node, from n0")
                ? ["grid 8, heap 4.", "grid needs 8 hops and the heap 4"]
                : ["grid 8 hops, heap 5.", "8 hops apart on the grid, and 5 on the heap."]
            #expect(text.contains(hops[trial % 2]), "\(text)")
            let reason = trial % 2 == 0 ? "can double" : "twice as many nodes"
            for words in ["heap beats grid", "grid 800 ms heap", reason] {
                #expect(text.contains(words), "\(text)")
            }
            let histograms = try player.text(of: .latency)
            #expect(
                histograms.contains(/grid.* max 800 ms.* heap.* max [45]00 ms/), "\(histograms)")
            player.wait(22)
        }
    }

    @Test(
        .needsOptimizedEngine, arguments: LongTests.sample(Scenario.topologyOrder.indices, oneIn: 2)
    )
    func `For any pair, the value starts at the worst origin and takes the stated time`(index: Int)
        throws
    {
        let order = Scenario.topologyOrder.filter { $0.nodeCounts.contains(16) }
        let (old, new) = (order[index % order.count], order[(index * 5 + 3) % order.count])
        var player = Self.player(old, seed: UInt64(index), size: (80, 24)) { $0.nodeCount = 16 }
        player.play(to: .zero + .milliseconds(130 * Int64(index)))
        player.model.perform(.cluster(.commands([.change(.topology(new))])))
        guard let comparison = player.state.run.cluster.comparison?.change.topologies,
            let origin = comparison.origin
        else {
            let rows = player.state.run.exploration.topologies.rows
            return #expect(old == new || rows.contains { $0.profile.diameter == nil })
        }
        let time = try #require(Self.finish(&player))
        let present = try #require(
            comparison.ranking.first {
                $0.topology == player.state.run.cluster.snapshot.scenario.topology
            })
        #expect(player.value?.origin == origin && comparison.isFromWorstOrigin)
        let hopCount = { (side: TopologyTable.Row) in
            side.profile.eccentricities[origin.index]
        }
        #expect(abs(time.inMilliseconds - 100 * Double(hopCount(present))) < 30)
        #expect(hopCount(comparison.winner) <= hopCount(comparison.loser))
        #expect(try player.text(of: .changeSummary).contains(/\b[Hh]ops?\b/))

        // A large screen has a dot for each origin. Wherever they favour the loser, it says so.
        player.state.display.columns = 200
        player.state.display.rows = 60
        let hops = comparison.ranking.map(\.profile.eccentricities)
        let text = try player.text(of: .changeSummary)
        #expect(
            zip(hops[0], hops[1]).contains { $1 < $0 }
                == text.contains("\(comparison.loser.topology.title) is faster"), "\(text)")
    }

    @Test func `The way back to the grid has the same verdict`() throws {
        var player = Self.player(.heap)
        player.press("T")
        let time = try #require(Self.finish(&player))
        #expect(abs(time.inMilliseconds - 800) < 15)
        #expect(try player.text(of: .changeSummary).hasPrefix("heap beats grid"))
    }

    @Test func `The clock waits before the next value, so that the picture can be read`() throws {
        var player = Self.player()
        player.press("t")
        #expect(
            player.state.notice.text == "topology heap; a value starts at n0, grid's worst origin")
        #expect(player.model.pacing.readingStop == nil)
        _ = Self.finish(&player)
        let (stop, value) = (try #require(player.model.pacing.readingStop), player.value)
        player.play(to: stop.instant)
        #expect(stop.readingTime == .seconds(6) && player.value == value)
        #expect(
            player.model.pacing.readingStop == nil
                && player.state.run.cluster.snapshot.messages.isEmpty)
    }

    @Test(
        .needsOptimizedEngine,
        arguments: [
            "batch-interval 200ms", "rate 40", "latency 300 latency-dist exponential", "pause n1",
        ], [ClusterTopology.grid, .line])
    func `No value is lost, whatever is in flight`(line: String, topology: ClusterTopology) throws {
        var player = Self.player(topology)
        player.type(line)
        for key: Key in ["t", "t", "T"] {
            player.play(to: player.now + .milliseconds(730))
            player.press(key)
        }
        let session = player.clusters.first.session
        #expect(session.history.run.digest == session.digest)
        player.type("resume")
        player.type("rate 0")
        player.play(to: player.now + .seconds(60))
        #expect(player.state.run.cluster.snapshot.valueCount > 0)
        #expect(player.state.run.cluster.snapshot.recentValues.allSatisfy { $0.holderCount == 25 })
    }

    @Test(.needsOptimizedEngine, arguments: [5, 60])
    func `A judged run starts again, so that the heap has its own verdict`(seconds: Int64) throws {
        var player = Player(NamedScenario.maelstromGrid.scenario)
        player.play(to: .zero + .seconds(seconds))
        player.press("t")
        let value = try #require(player.value)
        #expect(
            [0, 4, 20, 24].contains(value.origin.index) && player.state.run.cluster.hasPreviousRun)
        player.play(to: .zero + .seconds(60))
        #expect(try player.text(of: .changeSummary).hasPrefix("heap beats grid"))
        var scenario = NamedScenario.maelstromGrid.scenario
        scenario.topology = .heap
        var own = WatchedRun(scenario)
        own.run(until: .zero + .seconds(60))
        #expect(player.clusters.first.history.run.digest == own.digest)
        #expect(player.state.outcomes.first?.word == "3d PASSED")
    }

    @Test(
        .needsOptimizedEngine,
        arguments: ["batch-interval 50ms", "gossip-mode push", "kill n0", "latency-dist uniform"])
    func `The hops of the graphs need no qualification`(line: String) throws {
        var player = Self.player(size: (80, 24))
        player.type(line)
        player.press("t")
        let text = try player.text(of: .changeSummary)
        #expect(
            text.contains(/grid 8( hops)?, heap [45]\./) && !text.contains("Computed"), "\(text)")
        #expect(
            player.state.run.cluster.comparison?.change.topologies?.origin
                == NodeID(line == "kill n0" ? 4 : 0))
    }

    @Test func `Esc brings the usual panes back, and a crash gets its own answer`() {
        for key: Key in [.escape, "x"] {
            var player = Self.player(size: (80, 24))
            player.press("t")
            player.press(key)
            #expect(ScreenLayout(player.state).isVisible(.values))
            #expect(player.comparison?.change.topologies == nil)
            #expect(ScreenLayout(player.state).isVisible(.changeSummary) == (key == "x"))
            player.press("t")
            #expect(ScreenLayout(player.state).isVisible(.changeSummary))
        }
    }

    @Test func `The plot has every origin once, at any width`() throws {
        var player = Self.player(.line)
        player.model.perform(.cluster(.commands([.change(.topology(.heap))])))
        let comparison = try #require(player.state.run.cluster.comparison?.change.topologies)
        for columns in 20...70 {
            let plot = try #require(
                OriginPlot(
                    comparison, in: player.state.run.cluster.snapshot.scenario, glyphs: .ascii,
                    columns: columns))
            let lines = plot.lines(depth: 25)
            #expect(lines.allSatisfy { $0.columns <= columns })
            let text = lines.dropFirst().flatMap(\.spans).map(\.text).joined()
            #expect(text.count { $0 == "o" } == 50, "\(text)")
        }
    }
}

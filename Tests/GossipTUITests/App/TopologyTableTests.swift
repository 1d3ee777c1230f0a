import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

/// The table of the topologies that were tried.
struct TopologyTableTests {
    private func player(pressing keys: [Key]) -> Player {
        var player = Player(Scenario.interactiveDefault.withoutAntiEntropy)
        for key in keys {
            player.wait(4)
            player.press(key)
        }
        return player
    }

    private func text(of player: Player, columns: Int, rows: Int) -> String {
        var canvas = Canvas(columns: columns, rows: rows)
        TopologiesPane(player.state.run.exploration.topologies, of: player.state.run.cluster).draw(
            on: &canvas, in: canvas.bounds)
        return canvas.text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    @Test func `The heap comes first and the ring second, with the numbers of their graphs`() {
        let text = text(of: player(pressing: ["t", "t"]), columns: 50, rows: 7)
        for row in [
            "grid 40 8 hops 800 ms 56", "heap 48 5 hops 500 ms 49-50",
            "› ring 25 12 hops 1,200 ms 26",
            "heap beats ring",
        ] {
            #expect(text.contains(row), "\(text)")
        }
    }

    @Test func `The verdict has the worst case and the grid's middle, as far as there is room`() {
        let player = player(pressing: ["t"])
        let long = text(of: player, columns: 60, rows: 8)
        #expect(long.contains("heap beats grid: no node is more than 5 hops from another"))
        #expect(long.hasSuffix("grid wins only from its middle, n12: 4 hops against 5."))
        let short = text(of: player, columns: 30, rows: 4)
        #expect(short.contains("grid 40 8 800 ms 56 › heap 48 5 500 ms 49-50"), "\(short)")
        #expect(short.hasSuffix("heap wins: 5 hops, not 8."))
        for columns in [0, 1, 12, 29] {
            for rows in 0...3 {
                #expect(text(of: player, columns: columns, rows: rows).count < 130)
            }
        }
    }

    @Test(.needsOptimizedEngine, arguments: Scenario.topologyOrder)
    func `The profile is what the simulation does from the worst origin`(topology: ClusterTopology)
    {
        var scenario = Scenario()
        (scenario.topology, scenario.nodeCount, scenario.network.delivery) = (topology, 9, .ideal)
        scenario.workload.rate = 0
        let profile = FloodProfile(scenario)
        var (times, counts) = ([TimeSpan](), [Int]())
        for origin in 0..<9 {
            var run = WatchedRun(scenario)
            run.apply(ClusterCommand.broadcast(at: NodeID(origin)))
            run.run(until: .zero + .seconds(1))
            times += [run.snapshot(newest: 0).statistics.propagation.maximum].compactMap(\.self)
            counts.append(run.report.traffic.serverSendCount)
        }
        #expect(profile.worstLatency == (times.count == 9 ? times.max() : nil))
        let range = profile.hops?.floodMessageCounts
        #expect(range?.lowerBound == counts.min() && range?.upperBound == counts.max())
    }

    @Test(.needsOptimizedEngine)
    func `Rows follow the settings, and survive a seek, a restart and its undoing`() {
        var player = player(pressing: ["t"])
        let times = { (player: Player) in
            player.state.run.exploration.topologies.rows.map {
                $0.profile.worstLatency?.inMilliseconds
            }
        }
        player.wait(4)
        player.type("latency 10")
        #expect(times(player) == [80, 50])
        player.type("batch-interval 20ms")
        #expect(times(player) == [240, 150])
        player.type("node-count 16")
        #expect(times(player) == [180, 120])
        player.press("u")
        #expect(
            times(player) == [240, 150]
                && player.state.run.exploration.topologies.currentRowIndex == 1)
        player.type("seek 0")
        #expect(
            times(player) == [800, 500]
                && player.state.run.exploration.topologies.currentRowIndex == 0)
    }

    @Test func `A replayed session has the same rows`() {
        let player = player(pressing: ["t", "t", "T"])
        let replay = Player(ClusterRun(player.clusters.first.session))
        #expect(
            replay.state.run.exploration.topologies.rows
                == player.state.run.exploration.topologies.rows)
        #expect(replay.state.run.exploration.topologies.currentRowIndex == 1)
        #expect(
            replay.state.run.cluster.comparison?.change.topologies?.ranking.map(\.topology) == [
                .heap, .ring,
            ])
    }

    @Test func `A large graph is searched from a few origins only`() {
        var scenario = Scenario()
        scenario.nodeCount = 3_600
        let profile = FloodProfile(scenario)
        #expect(!profile.isExact && profile.diameter == 118 && profile.linkCount == 7_080)
    }

    @Test func `The key that ends the intro also leads to the heap`() {
        var player = Player()
        player.state.run.mode = .intro(IntroMode())
        player.press("t")
        #expect(player.state.run.exploration.topologies.rows.map(\.topology) == [.grid, .heap])
    }
}

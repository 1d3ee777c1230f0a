import Drawing
import Engine
import Testing

@testable import GossipTUI

/// The screen after Enter on the Pareto front. A combination may add the verdict and the table of
/// topologies, which compete with the map for rows.
@Suite struct CombinationLayoutTests {
    /// Clusters that a combination changes while they run, and one that it has to restart.
    private static let clusters = ["", "--rate 100", "--node-count 9 --latency 70 --topology ring"]

    /// Returns a dashboard that shows the front, with its first combination chosen.
    private func choosing(_ options: String, columns: Int, rows: Int) throws -> Player {
        var player = try Player(options: options, columns: columns, rows: rows)
        player.state.paretoSearch = .example
        player.state.paretoSearch.choose(-player.state.paretoSearch.combinations.count)
        player.press("5")
        return player
    }

    @Test(arguments: clusters, [80, 120, 160])
    func `Enter shows the cluster on a screen of any height`(options: String, columns: Int) throws {
        for rows in 24...44 {
            var player = try choosing(options, columns: columns, rows: rows)
            player.press(.right)
            player.press(.enter)

            #expect(player.state.run.cluster.snapshot.scenario.topology == .star, "\(rows) rows")
            #expect(ScreenLayout(player.state).hasFrame(for: .cluster), "\(rows) rows")
        }
    }

    @Test(arguments: clusters, [(120, 40), (160, 30)])
    func `The map and the front stay while one combination after another runs`(
        options: String, size: (columns: Int, rows: Int)
    ) throws {
        var player = try choosing(options, columns: size.columns, rows: size.rows)
        let own = player.state.run.cluster.snapshot.scenario

        for combination in ParetoSearch.example.combinations {
            player.press(.enter)
            player.play(for: 50)

            let layout = ScreenLayout(player.state)
            #expect(player.clusters.first.scenario.topology == combination.scenario.topology)
            #expect(
                layout.hasFrame(for: .cluster) && layout.hasFrame(for: .tradeOff),
                "\(combination.name)")
            player.press(.right)
        }

        player.press("u")
        #expect(player.state.run.cluster.snapshot.scenario == own)
    }
}

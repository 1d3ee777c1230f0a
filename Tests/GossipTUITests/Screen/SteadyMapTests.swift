import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

/// Nodes stay in their places, and visible, when something opens.
struct SteadyMapTests {
    private func player(columns: Int, rows: Int) -> Player {
        var player = Player(
            Scenario.interactiveDefault.withoutAntiEntropy, columns: columns, rows: rows)
        player.play(to: .zero + .milliseconds(250))
        return player
    }

    @Test(arguments: [(80, 24), (120, 40), (60, 24), (60, 50)])
    func `The box of a message hides no node`(columns: Int, rows: Int) throws {
        var player = player(columns: columns, rows: rows)
        let picture = try #require(ScreenGeometry(state: player.state).clusterArea)
        player.press("o")
        let box = try #require(
            MessageBox(
                for: player.state.run.selectedMessage, player.state.run.cluster,
                glyphs: player.state.glyphs, in: ScreenLayout(player.state))
        ).area
        #expect(ScreenGeometry(state: player.state).clusterArea == picture)
        #expect(box.column >= picture.endColumn || box.row >= picture.endRow)
        #expect(render(player.state).text.contains(#"{"src":"#))
    }

    @Test(arguments: [(80, 24), (120, 40)])
    func `An added link moves no node`(columns: Int, rows: Int) {
        var player = player(columns: columns, rows: rows)
        let (picture, layout) = (
            ScreenGeometry(state: player.state).clusterArea,
            ScreenGeometry(state: player.state).clusterLayout
        )
        player.type("link n0 n24")
        #expect(player.state.run.cluster.snapshot.topology.name == "grid+n0-n24")
        #expect(
            ScreenGeometry(state: player.state).clusterArea == picture
                && ScreenGeometry(state: player.state).clusterLayout == layout)
    }

    @Test func `An arrow right after a new node selects a node that exists`() {
        var state = player(columns: 120, rows: 40).state
        for key: Key in ["A", .right] { _ = state.preview(key) }
        #expect(state.run.selection.node.index < state.run.cluster.snapshot.neighbors.count)
    }
}

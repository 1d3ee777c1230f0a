import Engine
import Formats
import Testing

@testable import GossipTUI

/// Edits of the topology after `:`.
struct TopologyEditTests {
    @Test func aLinkIsAnsweredWithAValueAndRewinds() {
        var player = Player()
        player.play(to: .zero + .seconds(1))
        let valueCount = player.state.run.cluster.snapshot.valueCount
        player.type("link n0 n24")
        #expect(player.state.run.cluster.snapshot.neighbors[0].contains(NodeID(24)))
        #expect(
            player.clusters.first.history.run.latestPeriodBoundary?.before.values.count
                == valueCount)
        player.play(to: .zero + .seconds(2))
        player.type("seek 0.5")
        #expect(player.state.run.cluster.snapshot.topology == .grid)
        #expect(!player.state.run.cluster.snapshot.neighbors[0].contains(NodeID(24)))
    }

    @Test func twoLinksAreOneShortLine() {
        var player = Player()
        player.type("link n0 n24")
        player.type("link n20 n4")
        let line = player.clusters.first.session.arguments?.last ?? ""
        #expect(line.contains("link n0 n24@0") && line.contains("link n4 n20@1"), "\(line)")
    }

    @Test func aRemovedNodeStartsARunThatCanBeUndone() {
        var player = Player()
        player.type("remove-node n7")
        #expect(player.state.run.cluster.snapshot.scenario.nodeCount == 24)
        #expect(player.state.run.cluster.snapshot.names[NodeID(7)] == "n8")
        player.type("kill n7")
        #expect(player.state.notice.text?.contains("there is no node 'n7'") == true)
        player.type("kill n8")
        #expect(player.state.run.cluster.snapshot.nodeStates[7] == .down)
        player.type("add-node n24")
        #expect(player.state.run.cluster.snapshot.neighbors.last == [NodeID(23)])
        player.press("u")
        player.press("u")
        #expect(player.state.run.cluster.snapshot.topology == .grid)
    }

    @Test func aGraphWithNamesStartsANewRun() {
        var player = Player()
        player.type("topology graph:net:New%20York/7/Zürich:0-1/1-2")
        #expect(player.state.run.cluster.snapshot.scenario.nodeCount == 3)
        player.type("select Zürich")
        #expect(player.state.run.selection.node == NodeID(2))
        player.type(#"unlink "New York" 7"#)
        #expect(player.state.notice.text?.hasSuffix("has 2 parts that are not connected") == true)
        player.type(#"unlink "New York" 7"#)
        #expect(player.state.notice.text == "New York has no link to 7")
    }
}

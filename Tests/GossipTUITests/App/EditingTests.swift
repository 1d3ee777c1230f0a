import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

/// Editing the topology on the dashboard.
struct EditingTests {
    private func player() -> Player {
        var player = Player(Scenario.interactiveDefault.withoutAntiEntropy)
        player.wait(4)
        return player
    }

    private func point(_ gesture: Mouse.Gesture, at node: Int, _ player: inout Player) {
        let cell = ScreenGeometry(state: player.state).clusterLayout.positions[node]
        let area = ScreenGeometry(state: player.state).clusterArea ?? Rect(columns: 0, rows: 0)
        player.press(
            .mouse(
                Mouse(gesture: gesture, column: area.column + cell.column, row: area.row + cell.row)
            )
        )
    }

    private func drag(_ source: Int, _ destination: Int, _ player: inout Player) {
        point(.press, at: source, &player)
        point(.release, at: destination, &player)
    }

    @Test func `A drag adds a link, a second drag removes it, and other links are cut`() {
        var player = self.player()
        point(.press, at: 0, &player)
        point(.drag, at: 24, &player)
        #expect(render(player.state).text.contains("release to link n0 and n24"))
        #expect(!render(player.state).cells(styled: .addedLink).isEmpty)
        point(.release, at: 24, &player)
        #expect(player.state.run.cluster.snapshot.topology.name == "grid+n0-n24")
        #expect(
            player.state.run.selection.linkDraft == nil
                && player.state.run.cluster.demonstration?.origin != nil)
        drag(24, 0, &player)
        #expect(player.state.run.cluster.snapshot.topology == .grid)
        drag(0, 1, &player)
        #expect(
            player.state.run.cluster.snapshot.topology == .grid
                && player.state.run.cluster.snapshot.faults.count == 1)
    }

    @Test func `The table compares an edited grid with the grid`() {
        var player = self.player()
        drag(0, 24, &player)
        #expect(render(player.state).text.contains("grid + 1 link"))
        let longest = player.state.run.exploration.topologies.rows.last?.profile.hops?.longest
        #expect(longest?.origin == NodeID(4) && longest?.farthest == NodeID(20))
        drag(4, 20, &player)
        #expect(render(player.state).text.contains("grid + 2 links against grid + 1 link"))
        player.play(for: 500)
        #expect(render(player.state).text.contains("grid + 2 links beats grid + 1 link"))
        #expect(player.state.run.exploration.topologies.rows.map(\.profile.diameter) == [8, 8, 4])
    }

    @Test func `The value after an edit shows its benefit, and rewinding ends the comparison`() {
        var player = self.player()
        player.type("link n0 n24")
        #expect(player.state.run.cluster.demonstration?.origin == NodeID(0))
        player.wait(5)
        let times: [TimeSpan] =
            player.state.run.cluster.comparison?.change.topologies?.ranking.compactMap {
                $0.profile.floods.first?.time
            } ?? []
        #expect(times.count == 2 && times[0] < .milliseconds(500) && times[1] > .milliseconds(700))
        player.type("link n4 n20")
        #expect(
            player.state.run.cluster.demonstration?.origin == NodeID(4)
                && player.state.run.cluster.comparison?.change.topologies != nil)
        player.type("seek 0.05")
        #expect(player.state.run.cluster.comparison?.change.topologies == nil)
        #expect(!render(player.state).text.contains("beats"))
    }

    @Test func `A change of topology says if it renames nodes`() {
        var player = self.player()
        player.type("select n3")
        player.press("X")
        player.type("ring")
        #expect(player.state.notice.text?.contains("nodes are renamed: n4 is now n3") == true)
    }

    @Test func `The map view counts the messages in flight once`() {
        #expect(render(player().state).text.ranges(of: "in flight").count == 1)
    }

    @Test func `Keys add and remove a link, Esc cancels, and a seek undoes the edit`() {
        var player = self.player()
        for key: Key in ["a", .right, .down] { player.press(key) }
        #expect(NoticeLine.text(of: player.state) == "press a to link n12 and n18; Esc cancels")
        player.press(.escape)
        #expect(
            player.state.run.selection.linkDraft == nil
                && player.state.run.cluster.snapshot.topology == .grid)
        for key: Key in ["a", .left, .up, "a", "a", .left, "a"] { player.press(key) }
        #expect(
            player.state.run.cluster.snapshot.neighbors[12].sorted()
                == [7, 13, 17, 18].map(NodeID.init))
        player.type("seek 0")
        #expect(player.state.run.cluster.snapshot.topology == .grid)
    }

    @Test func `An edit of nodes repeats the value, gets a row, and can be undone`() throws {
        var player = self.player()
        let origin = try #require(player.value?.origin)
        player.press("A")
        #expect(player.state.run.cluster.snapshot.neighbors.last == [NodeID(12)])
        #expect(
            player.state.run.selection.node == NodeID(25)
                && player.state.run.cluster.demonstration?.origin == origin)
        #expect(player.state.run.exploration.topologies.rows.first?.profile.linkCount == 40)
        #expect(player.state.run.exploration.topologies.rows.last?.profile.linkCount == 41)
        player.type("select n3")
        player.press("X")
        #expect(player.state.run.cluster.snapshot.names[NodeID(3)] == "n4")
        player.press("u")
        player.press("u")
        #expect(player.state.run.cluster.snapshot.topology == .grid)
    }

    @Test(arguments: ["a", "A", "X"] as [Character])
    func `A race says why it cannot be edited`(key: Character) {
        var player = self.player()
        player.type("race heap")
        player.press(.character(key))
        #expect(
            player.state.notice.text?.hasPrefix("in a race each cluster keeps its topology") == true
        )
    }

    @Test(arguments: ["dot", "json"])
    func `A saved topology reads back, and replaces no other file`(ending: String) throws {
        let file = try TemporaryFile("", ending: ".\(ending)")
        file.remove()
        defer { file.remove() }
        let path = file.path
        var (player, other) = (self.player(), self.player())
        player.type("save \(path)")
        player.type("link n0 n24")
        player.type("save \(path)")
        #expect(player.state.notice.text == "wrote the topology to \(path); e saves the whole run")
        other.type("save \(path)")
        #expect(other.state.notice.text?.contains("exists already") == true)
        let graph = try TopologyGraph.read(file: path).0
        #expect(graph.neighbors == player.state.run.cluster.snapshot.neighbors.map { $0.sorted() })
        let positions = graph.positions.compactMap(\.self)
        try #require(positions.count == 25)
        #expect(positions[0].y == positions[4].y && positions[0].y > positions[20].y)
    }
}

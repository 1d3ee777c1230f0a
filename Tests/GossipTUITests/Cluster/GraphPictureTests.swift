import Engine
import Formats
import TestSupport
import Testing

@testable import Drawing

/// The pictures of generated, read and edited graphs.
struct GraphPictureTests {
    private func scenario(_ name: String, nodeCount: Int = 25) throws -> Scenario {
        var scenario = Scenario()
        (scenario.topology, scenario.nodeCount) = (
            try #require(ClusterTopology.named(name)), nodeCount
        )
        return scenario
    }

    private func layout(_ scenario: Scenario) -> ClusterLayout {
        ClusterLayout(
            topology: scenario.topology, nodeCount: scenario.nodeCount, columns: 70, rows: 30)
    }

    @Test(
        .needsOptimizedEngine,
        arguments: ["grid3d", "hypercube", "scale-free", "geometric", "ring", "star"])
    func `Nodes do not overlap, and the arrows reach them all`(name: String) throws {
        let layout = layout(try scenario(name).addingNode(linkedTo: [NodeID(3)]))
        var cells: Set<Point> = []
        for box in layout.positions.indices.map(layout.area) {
            #expect(box.column >= 0 && box.row >= 0 && box.endColumn <= 70 && box.endRow <= 30)
            let own = box.rowRange.flatMap { row in
                box.columnRange.map { Point(column: $0, row: row) }
            }
            #expect(cells.isDisjoint(with: own))
            cells.formUnion(own)
        }
        var (reached, frontier) = (Set([NodeID(0)]), [NodeID(0)])
        while let node = frontier.popLast() {
            let next = Direction.all.map { layout.neighbor(of: node, toward: $0) }
            frontier += next.filter { reached.insert($0).inserted }
        }
        #expect(!layout.isTerritory && reached.count == 26)
    }

    @Test(arguments: ["grid", "heap", "scale-free"])
    func `Edits of links and the removal of a node move no node`(name: String) throws {
        let original = try scenario(name)
        let neighbor = original.topology.neighbors(of: 0, nodeCount: 25)[0]
        let edited = try original.editing(link: (NodeID(0), neighbor), isPresent: false)
        var positions = layout(original).positions
        #expect(layout(edited).positions == positions)
        positions.remove(at: 7)
        let smaller = try edited.removingNode(NodeID(7))
        #expect(layout(smaller).positions == positions)
    }

    @Test(arguments: ["grid", "heap", "line"])
    func `An added node moves no other node`(name: String) throws {
        let original = try scenario(name)
        let larger = try original.addingNode(linkedTo: [NodeID(12)])
        #expect(Array(layout(larger).positions.dropLast()) == layout(original).positions)
    }

    @Test func `An added link is a line of its own that passes behind no node`() throws {
        let edited = try scenario("grid").editing(link: (NodeID(0), NodeID(24)), isPresent: true)
        let snapshot = ClusterSnapshot.example(edited.topology, nodeCount: 25)
        let line = try #require(
            ClusterPane(snapshot: snapshot, glyphs: .braille)
                .line(from: NodeID(0), to: NodeID(24), inPicture: Rect(columns: 70, rows: 30)))
        #expect(Set(snapshot.picture(70, 30).cells(styled: .addedLink)) == Set(line))
    }

    @Test(arguments: [1.0, 1e300])
    func `A graph is drawn at its own positions, with its labels`(unit: Double) {
        let places: [(Double, Double)] = [(0, 0), (1, 0), (0.5, 1)]
        let graph = TopologyGraph(
            neighbors: [[NodeID(1)], [NodeID(0), NodeID(2)], [NodeID(1)]], names: ["a", "b", "c"],
            labels: ["Rome", "BBN", "BBN"],
            positions: places.map { TopologyGraph.Position(x: $0.0 * unit, y: $0.1 * unit) })
        let layout = ClusterLayout(
            topology: ClusterTopology(graph, name: "three"), nodeCount: 3, columns: 70, rows: 30)
        let points = layout.positions
        #expect(points[0].column < points[2].column && points[2].column < points[1].column)
        #expect(points[2].row < min(points[0].row, points[1].row))
        #expect(layout.labels == ["Rome", "BBN b", "BBN c"])
    }

    @Test func `Long labels keep the part that tells them apart`() {
        let labels = ["NOAA (Boulder, Colorado)", "server-017", "server-018", "MIT"]
        #expect(labels.abbreviated(to: 5) == ["NOAA", "…-017", "…-018", "MIT"])
    }

    @Test func `Two triangles are partitioned at their bridge`() {
        let lists: [[Int]] = [[2, 4], [3, 5], [0, 4], [1, 5], [0, 2, 5], [1, 3, 4]]
        let graph = TopologyGraph(neighbors: lists.map { $0.map(NodeID.init) })
        let halves = ClusterTopology(graph, name: "triangles").halves(nodeCount: 6)
        #expect(halves.0 == NodeSet([0, 2, 4].map(NodeID.init)))
    }

    @Test func `A thread that must not wait draws a field until the graph is laid out`() throws {
        let topology = try scenario("scale-free", nodeCount: 1_001).topology
        let snapshot = ClusterSnapshot.example(topology, nodeCount: 1_001)
        let layout = ClusterLayout.$skipsSlowLayouts.withValue(true) {
            ClusterLayout(snapshot, columns: 160, rows: 50)
        }
        #expect(layout.isTerritory)
    }
}

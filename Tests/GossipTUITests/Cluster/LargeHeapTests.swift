import Engine
import Testing

@testable import Drawing
@testable import GossipTUI

/// The picture of a heap that is too large for its links, and the scales around it.
struct LargeHeapTests {
    private func finished(_ nodeCount: Int, from origin: Int, size: (Int, Int) = (120, 40)) throws
        -> Player
    {
        var player = try Player(
            options: "--topology heap --node-count \(nodeCount) --rate 0", columns: size.0,
            rows: size.1)
        player.play(for: 2_000)
        player.type("broadcast n\(origin)")
        player.play(for: 1_300)
        return player
    }

    private func levels(
        of topology: ClusterTopology, _ nodeCount: Int, from origin: Int = 0, sides: [Int] = [],
        in area: Rect
    ) throws -> HopLevels {
        let neighbors = topology.neighbors(nodeCount: nodeCount)
        return try #require(HopLevels(neighbors, from: NodeID(origin), sides: sides, in: area))
    }

    @Test(arguments: ["heap", "tree2", "tree3", "tree4"])
    func `Every node of a tree has a cell, in any size`(name: String) throws {
        let topology = try Player(options: "--topology \(name)").clusters.first.scenario.topology
        for nodeCount in [30, 100, 128, 1_000, 1_030, 20_000] {
            for (columns, rows) in [(20, 5), (20, 7), (44, 14), (72, 30), (131, 47)] {
                let area = Rect(columns: columns, rows: rows)
                let sides = (0..<nodeCount).map { $0 % 7 == 3 ? 1 : 0 }
                for (origin, sides) in [(0, []), (nodeCount - 1, sides)] {
                    let levels = try levels(
                        of: topology, nodeCount, from: origin, sides: sides, in: area)
                    expectEveryNode(of: nodeCount, in: levels, area)
                }
            }
        }
    }

    @Test(arguments: [100, 1_000, 100_000])
    func `The last full levels double in width`(nodeCount: Int) throws {
        let area = Rect(columns: 44, rows: 14)
        let levels = try levels(of: .heap, nodeCount, in: area)
        // Level k begins with node 2^k - 1. The last level is not full.
        let firstNodes = sequence(first: 0) { 2 * $0 + 1 }.prefix { $0 < nodeCount }
        let widths = firstNodes.dropLast().suffix(4).map { node in
            let row = levels.middle(of: node).row
            return area.columnRange.count { !levels.nodes(in: Point(column: $0, row: row)).isEmpty }
        }
        #expect(zip(widths, widths.dropFirst()).allSatisfy { abs($1 - 2 * $0) <= 1 }, "\(widths)")
    }

    @Test(arguments: [(120, 40), (80, 24)])
    func `The levels show the doubling of a value from a leaf`(size: (Int, Int)) throws {
        let lines = try finished(1_000, from: 700, size: size).lines(of: .cluster)
        let counts = lines.compactMap { $0.prefixMatch(of: /\d+ (\d+)/).flatMap { Int($0.1) } }
        #expect(counts == [1, 2, 4, 8, 16, 32, 64, 124, 239, 478, 32])
        #expect(lines.contains { $0.hasPrefix("hop nodes") && $0.hasSuffix("from n700") })
    }

    @Test(arguments: [(120, 40), (80, 24)])
    func `The links of a heap account for its messages`(size: (Int, Int)) throws {
        let text = try finished(100, from: 0, size: size).text(of: .cluster)
        #expect(text.contains(/198 (one-way )?links \+ 2 (self-)?loops/))
        #expect(text.contains("Unused links: 1 (back to the sender)") == (size.0 == 120))
    }

    @Test(arguments: [25, 1_000])
    func `At a high speed, only the nodes that have missed no value are green`(nodeCount: Int)
        throws
    {
        var player = try finished(nodeCount, from: 0)
        player.type("cut n0-n1,n3-n\(nodeCount - 1)|n2")
        player.type("broadcast n0")
        player.type("speed 5")
        player.play(for: 2_000)

        let geometry = ScreenGeometry(state: player.state)
        let area = try #require(geometry.clusterArea)
        let screen = render(player.state)
        let areGreen = [1, 2].map { node in
            let cell = geometry.clusterLayout.positions[node]
            let style = screen[area.column + cell.column, area.row + cell.row].style
            return style == .holder || style == .informed
        }
        #expect(areGreen == [true, false])
        #expect(screen.text.contains("is missing values") == geometry.clusterLayout.isTerritory)
    }

    @Test func `A single node that has missed a value is not green`() throws {
        var player = try finished(1_000, from: 0, size: (80, 24))
        player.type("partition n20")
        player.type("broadcast n0")
        player.type("speed 5")
        // The value is blocked only when gossip has brought it to all nodes below n20.
        player.play(for: 2_500)
        try #require(player.state.run.cluster.snapshot.outdatedNodes == NodeSet([NodeID(20)]))

        let geometry = ScreenGeometry(state: player.state)
        let area = try #require(geometry.clusterArea)
        let cell = geometry.clusterLayout.positions[20]
        let look = render(player.state)[area.column + cell.column, area.row + cell.row]
        #expect(look == TerritoryPicture.nodeDot)
    }

    @Test func `A node that is down is not up to date`() throws {
        var player = try finished(300, from: 0)
        player.type("kill n126")
        player.type("speed 5")
        player.play(for: 200)

        let pane = MapView.plainMap(of: player.state)
        #expect(pane.isAboutAllValues)
        #expect(pane.holderNodes.complement(nodeCount: 300) == NodeSet([NodeID(126)]))
    }

    @Test(arguments: [(120, 40), (80, 24)])
    func `After t, a sentence says how both topologies grow`(size: (Int, Int)) throws {
        var player = try Player(options: "--node-count 100", columns: size.0, rows: size.1)
        player.press(.character("t"))
        player.play(for: 2_000)
        #expect(try player.text(of: .changeSummary).contains(/nodes.*2 (more )?hops.*the grid/))
    }

    @Test func `Arrow keys and clicks select nodes in the levels`() throws {
        let geometry = ScreenGeometry(state: try finished(1_000, from: 0).state)
        #expect(geometry.neighbor(of: NodeID(1), toward: .up) == NodeID(0))
        #expect([3, 4].contains(geometry.neighbor(of: NodeID(1), toward: .down).index))

        let area = try #require(geometry.clusterArea)
        for node in [0, 5, 100, 700] {
            // Several nodes share a cell, and a click selects one of them.
            let cell = geometry.clusterLayout.positions[node]
            let point = Point(column: area.column + cell.column, row: area.row + cell.row)
            let clicked = try #require(geometry.node(at: point))
            let nodes = try #require(geometry.clusterLayout.levels).nodes(in: cell).joined()
            #expect(nodes.contains(node) && nodes.contains(clicked.index))
        }
    }

    @Test func `Each cell of a tall node answers a click`() throws {
        let geometry = ScreenGeometry(state: try finished(100, from: 0).state)
        let area = try #require(geometry.clusterArea)
        let cell = geometry.clusterLayout.positions[80]
        for row in cell.row - 1...cell.row + 1 {
            let point = Point(column: area.column + cell.column, row: area.row + row)
            #expect(geometry.node(at: point) == NodeID(80))
        }
    }

    @Test(arguments: ["n0-n99", "n0", "n0-n40", "n35"])
    func `A cut hides no node`(side: String) throws {
        var player = try finished(300, from: 0)
        player.type("partition \(side)")

        let geometry = ScreenGeometry(state: player.state)
        let area = try #require(geometry.clusterArea)
        let screen = render(player.state)
        let hidden = geometry.clusterLayout.positions.filter {
            screen[area.column + $0.column, area.row + $0.row].style == .cut
        }
        #expect(hidden.isEmpty)
        #expect(try player.text(of: .cluster).contains("┃"))
    }

    @Test func `A cut is a line through all levels`() throws {
        var player = try finished(1_000, from: 0)
        player.press(.character("p"))
        #expect(try player.lines(of: .cluster).count { $0.contains("┃") } >= 28)
    }

    @Test func `After a repair within one side, the missed nodes are those that remain`() throws {
        var player = try finished(1_000, from: 0)
        player.press(.character("p"))
        player.play(for: 2_000)
        #expect(try player.text(of: .changeSummary).contains("The flood still misses"))
    }

    @Test(arguments: [(80, 24), (120, 40), (160, 50)], [26, 49, 64, 100, 144, 400, 1_000])
    func `A race draws all links or none`(size: (Int, Int), nodeCount: Int) throws {
        var player = try Player(options: "--node-count \(nodeCount)", columns: size.0, rows: size.1)
        player.type("race grid heap")
        #expect(!render(player.state).text.contains("hidden"))

        let pictures = ScreenGeometry(state: player.state).pictures
        try #require(pictures.count == 2)
        let (area, grid) = pictures[0]
        if grid.isTerritory {
            // A cell is twice as high as wide.
            let width = grid.tiles(in: Rect(columns: area.columns, rows: area.rows)).area.columns
            #expect((1.5...2.6).contains(Double(width) / Double(area.rows)))
        }
        #expect(pictures[1].layout.nodeSize != .dot || pictures[1].layout.levels != nil)
    }

    @Test(arguments: [("heap", 1_000...1_100), ("star", 800...800), ("grid", 3_200...3_200)])
    func `The expected time follows the topology`(topology: String, range: ClosedRange<Int>) throws
    {
        let player = try Player(options: "--topology \(topology) --node-count 1000 --rate 0")
        #expect(
            range.contains(
                Int(player.clusters.first.scenario.expectedPropagationTime().inMilliseconds)))
    }

    @Test(arguments: [27, 39, 60])
    func `An axis of many hops ends soon after its maximum`(columns: Int) {
        for hopCount in 30...700 {
            let hop = TimeSpan.milliseconds(100)
            let axis = LinearLatencyAxis(
                upTo: hop * Int64(hopCount), columns: columns, constantHopTime: hop)
            let end = axis.barCount * axis.barMilliseconds
            #expect(axis.bar(of: hop * Int64(hopCount)) != nil)
            #expect(end <= 150 * hopCount, "\(hopCount) hops end at \(end) ms")
        }
    }
}

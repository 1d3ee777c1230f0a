import Engine
import Testing

@testable import Drawing
@testable import GossipTUI

/// Pictures of clusters with more nodes than there is room for.
struct TileGridTests {
    /// A square of 32 by 32 nodes; one node is two cells wide, and a row of cells has two of them.
    private let cluster = ClusterSnapshot.example(.grid, nodeCount: 1_024)
    private let columns = 64
    private let rows = 16

    private func nodes(where isWanted: (_ column: Int, _ row: Int) -> Bool) -> [Int] {
        (0..<1_024).filter { isWanted($0 % 32, $0 / 32) }
    }

    @Test("A territory has an area for every node, in any size")
    func everyNodeIsCovered() {
        for nodeCount in [1, 2, 25, 226, 1_000, 1_024, 5_000] {
            for columns in [1, 2, 3, 17, 40, 64, 118, 200] {
                for rows in [1, 2, 7, 16, 33, 60] {
                    let territory = TileGrid(nodeCount: nodeCount, columns: columns, rows: rows)
                    expectEveryNode(
                        of: nodeCount, in: territory, Rect(columns: columns, rows: rows))
                }
            }
        }
    }

    @Test("Small clusters have nodes with names, large ones are a territory")
    func largeClustersAreTerritories() {
        func isTerritory(_ topology: ClusterTopology, _ nodeCount: Int, _ size: (Int, Int)) -> Bool
        {
            ClusterLayout(
                topology: topology, nodeCount: nodeCount, columns: size.0, rows: size.1
            ).isTerritory
        }
        for topology in ClusterTopology.all {
            #expect(!isTerritory(topology, 25, (78, 14)))
            #expect(isTerritory(topology, 1_200, (78, 14)))
        }
        #expect(!isTerritory(.grid, 225, (198, 56)) && isTerritory(.grid, 226, (198, 56)))
    }

    @Test("The area of the nodes that know the value is filled")
    func holdersAreFilled() {
        let empty = cluster.knowing([]).picture(columns, rows, about: 0)
        #expect(empty.text.allSatisfy { $0.isWhitespace || $0 == "·" })
        let left = cluster.knowing(nodes { column, _ in column < 12 })
            .picture(columns, rows, about: 0)
        for row in 0..<rows {
            for column in 0..<columns {
                let lacking = column.isMultiple(of: 2) ? TerritoryPicture.nodeDot : .blank
                #expect(
                    left[column, row]
                        == (column < 24 ? Cell(glyph: "█", style: .informed) : lacking))
            }
        }
        let upper = cluster.knowing(nodes { _, row in row < 11 }).picture(columns, rows, about: 0)
        #expect((0..<rows).map { String(upper[9, $0].glyph) }.joined() == "█████▀          ")
    }

    @Test("An area has the colour of its latest arrival, and digits stand for colours")
    func arrivalsHaveColours() {
        var pane = ClusterPane(
            snapshot: cluster.knowing(nodes { column, _ in column < 3 })
                .sending(.useful, from: 2, to: 3, hundredths: 50)
                .sending(.redundant, from: 2, to: 33, hundredths: 50),
            glyphs: .braille)
        pane.focus = pane.snapshot.spread(of: ValueID(0))
        pane.arrivalMap = ArrivalMap(
            ValueArrivals(
                of: ValueID(0),
                nodes { column, _ in column < 3 }.map { node in
                    ValueArrivals.Arrival(
                        node: NodeID(node), at: .zero + .milliseconds(Int64(node % 32 * 400)))
                }), nodeCount: 1_024, initialSpan: .milliseconds(3_200))
        let colored = TerritoryPicture(
            pane, layout: pane.layoutWithoutAnimation(in: Rect(columns: columns, rows: rows)),
            columns: columns, rows: rows
        ).canvas
        #expect(
            (0..<6).map { colored[$0, 4].style } == [
                .heard1, .heard1, .heard1, .heard1, .heard2, .heard2,
            ])
        pane.arrivalDisplay = .digits
        let lines = TerritoryPicture(
            pane, layout: pane.layoutWithoutAnimation(in: Rect(columns: columns, rows: rows)),
            columns: columns, rows: rows
        ).canvas.text
            .split(separator: "\n").map { $0.filter { !"· ".contains($0) } }
        // The circle marks the node that heard it first.
        #expect(lines.first == "0●1122░░")
        #expect(lines.dropFirst().allSatisfy { $0 == "001122" })
        // Gossip leaves the coloured area as it is.
        pane.arrivalDisplay = .colors
        pane.snapshot = pane.snapshot.sending(.repair, from: 0, to: 1_023, hundredths: 50)
        let line = TerritoryPicture(
            pane, layout: pane.layoutWithoutAnimation(in: Rect(columns: columns, rows: rows)),
            columns: columns, rows: rows
        ).canvas
            .cells(styled: .repair)
        #expect(!line.isEmpty && line.allSatisfy { $0.column >= 6 })
    }

    @Test("A partition is a wall between its sides")
    func partitionIsAWall() {
        let wall = cluster.cut(off: nodes { column, _ in column >= 19 }).picture(columns, rows)
        let cells = wall.cells(styled: .cut)
        #expect(cells.count == rows && Set(cells.map(\.column)) == [37])
        let floor = cluster.cut(off: nodes { _, row in row >= 16 }).picture(columns, rows)
        #expect(Set(floor.cells(styled: .cut).map(\.row)) == [7])
        #expect(cluster.picture(columns, rows).cells(styled: .cut).isEmpty)
        // The sides of a chessboard have no wall between them.
        let scattered = cluster.cut(off: nodes { ($0 + $1) % 2 == 0 }).picture(columns, rows)
        #expect(scattered.cells(styled: .cut).isEmpty)
    }

    @Test("Gossip that brings the value is a line over the nodes that lack it")
    func gossipIsALine() {
        // From the top left corner to the bottom right one.
        func line(_ role: InFlightMessage.Role, knowing holders: [Int]) -> [Point] {
            cluster.knowing(holders).sending(role, from: 0, to: 1_023, hundredths: 50)
                .picture(columns, rows, about: 0).cells(styled: .repair)
        }
        let whole = line(.repair, knowing: [0])
        #expect(Set(whole.map(\.row)) == Set(0..<rows))
        #expect(whole.allSatisfy { abs($0.column - 4 * $0.row) <= 4 })
        let half = line(.repair, knowing: nodes { column, _ in column < 16 })
        #expect(half == whole.filter { $0.column >= 32 })
        #expect(line(.redundant, knowing: [0]).isEmpty)
    }

    @Test("Nodes that are down or paused and the selected one have their signs")
    func signsStandOut() {
        let picture = cluster.with([70, 700], .down).with([900], .paused)
            .picture(columns, rows, selecting: 500)
        #expect(picture.cells(styled: .crashed).count == 2)
        #expect(picture.cells(styled: .paused).count == 1)
        #expect(picture.cells(styled: .selected).count == 1)
    }

    @Test("A click finds the node below it")
    func clicksFindNodes() throws {
        var state = Scene.state(cluster, columns: 120, rows: 40)
        let area = try #require(ScreenGeometry(state: state).clusterArea)
        for node in [0, 33, 517, 1_023] {
            let point = ScreenGeometry(state: state).clusterLayout.positions[node]
            _ = state.perform(
                .mouse(
                    Mouse(
                        gesture: .press, column: area.column + point.column,
                        row: area.row + point.row)))
            #expect(
                ScreenGeometry(state: state).clusterLayout.positions[state.run.selection.node.index]
                    == point)
        }
    }

    @Test("A territory is drawn in any size", arguments: [226, 1_000])
    func anySize(nodeCount: Int) {
        let snapshot = ClusterSnapshot.example(.grid, nodeCount: nodeCount).cut(off: [0, 1, 2])
            .knowing(Array(0..<nodeCount)).with([5], .down)
            .sending(.repair, from: 0, to: nodeCount - 1, hundredths: 99)
        for (columns, rows) in [(1, 1), (1, 9), (9, 1), (2, 2), (17, 3), (200, 60)] {
            let picture = snapshot.picture(columns, rows, about: 0)
            #expect(picture.text.contains { !$0.isWhitespace }, "\(columns)x\(rows)")
        }
    }
}

/// Checks that each node is in some cell of `area`, and that some nodes are in their middle cells.
func expectEveryNode(of nodeCount: Int, in territory: some Territory, _ area: Rect) {
    var isCovered = [Bool](repeating: false, count: nodeCount)
    for row in area.rowRange {
        for column in area.columnRange {
            for node in territory.nodes(in: Point(column: column, row: row)).joined() {
                isCovered[node] = true
            }
        }
    }
    #expect(!isCovered.contains(false), "\(nodeCount) nodes in \(area)")

    for node in [0, nodeCount / 3, nodeCount / 2, nodeCount - 1] {
        let isInMiddle = territory.nodes(in: territory.middle(of: node)).joined().contains(node)
        #expect(isInMiddle, "n\(node) of \(nodeCount) in \(area)")
    }
}

import Engine
import TestSupport
import Testing

@testable import Drawing
@testable import GossipTUI

struct ClusterLayoutTests {
    private func layout(
        _ topology: ClusterTopology, _ nodeCount: Int = 25, _ columns: Int = 78, _ rows: Int = 14
    ) -> ClusterLayout {
        ClusterLayout(topology: topology, nodeCount: nodeCount, columns: columns, rows: rows)
    }

    /// Sizes of pictures from 1x1 to 200x60: the small ones, and a selection of the others.
    private static let sizes: [(columns: Int, rows: Int)] = {
        let widths = Array(1...12) + [17, 26, 38, 42, 60, 68, 78, 93, 118, 150, 200]
        let heights = Array(1...8) + [11, 14, 15, 20, 29, 35, 47, 60]
        return widths.flatMap { columns in heights.map { (columns, $0) } }
    }()

    /// Returns the free cells between two areas, across and down; negative where they overlap.
    private func gap(between one: Rect, _ other: Rect) -> (columns: Int, rows: Int) {
        (
            max(one.column, other.column)
                - min(one.column + one.columns, other.column + other.columns),
            max(one.row, other.row) - min(one.row + one.rows, other.row + other.rows)
        )
    }

    @Test(arguments: [(25, 76, 12), (25, 44, 17), (25, 38, 9), (40, 44, 17)])
    func `A crowded ring has a straight line from each node to the next`(
        nodeCount: Int, columns: Int, rows: Int
    ) {
        let layout = layout(.ring, nodeCount, columns, rows)
        for node in 0..<nodeCount {
            let (one, next) = (layout.area(of: node), layout.area(of: (node + 1) % nodeCount))
            #expect(one.row == next.row || one.column == next.column, "n\(node)")
            let gap = gap(between: one, next)
            #expect(max(gap.columns, gap.rows) >= 1, "n\(node)")
        }
    }

    @Test func `A ring with room for its links is round`() {
        #expect(layout(.ring, 25, 72, 34).positions.count { $0.row == 0 } == 1)
    }

    @Test(
        "In any size nodes are inside the picture and do not touch", .needsOptimizedEngine,
        arguments: LongTests.sample(ClusterTopology.all, oneIn: 2))
    func nodesAreApart(topology: ClusterTopology) {
        for (columns, rows) in Self.sizes {
            for nodeCount in [2, 25] {
                let layout = layout(topology, nodeCount, columns, rows)
                #expect(layout.positions.count == nodeCount)
                let picture = Rect(column: 0, row: 0, columns: columns, rows: rows)
                let areas = (0..<nodeCount).map(layout.area)
                let ends = areas.flatMap { area in
                    [
                        Point(column: area.column, row: area.row),
                        Point(
                            column: area.column + area.columns - 1, row: area.row + area.rows - 1),
                    ]
                }
                #expect(ends.allSatisfy(picture.contains), "\(nodeCount) in \(columns)x\(rows)")
                if layout.isTerritory { continue }
                let isClose = areas.indices.contains { index in
                    areas[..<index].contains { other in
                        let gap = gap(between: areas[index], other)
                        // A link needs two rows between high nodes to be seen. The smallest nodes
                        // with value sets make do with one.
                        let isSmallest = layout.nodeSize.rows == 2 && layout.nodeSize.columns <= 9
                        return gap.columns < (layout.nodeSize == .dot ? 0 : 1)
                            && gap.rows < (isSmallest ? 1 : layout.nodeSize.rows > 1 ? 2 : 0)
                    }
                }
                #expect(!isClose, "\(nodeCount) in \(columns)x\(rows): \(layout.nodeSize)")
            }
        }
    }

    @Test("25 nodes have names at common sizes, and boxes on a large screen")
    func nodesAreAsLargeAsPossible() {
        for topology in ClusterTopology.all {
            for (columns, rows) in [(78, 14), (68, 28), (118, 32), (150, 40), (198, 56)] {
                let size = layout(topology, 25, columns, rows).nodeSize
                #expect(size.columns >= 3, "\(topology) in \(columns)x\(rows)")
                let isRound = [.circle, .star].contains(topology.outline) || topology == .heap
                if columns >= (isRound ? 198 : 118) {
                    #expect(size.rows > 1, "\(topology) in \(columns)x\(rows)")
                }
            }
        }
    }

    @Test func `Nodes have room for their value sets where the links stay long`() {
        for topology in [ClusterTopology.grid, .line] {
            #expect(layout(topology, 25, 72, 33).nodeSize.hasValueSet, "\(topology)")
            #expect(!layout(topology, 25, 44, 17).nodeSize.hasValueSet, "\(topology)")
        }
        #expect(layout(.heap, 25, 96, 43).nodeSize.hasValueSet)
    }

    @Test("Any number of nodes is inside any picture", arguments: ClusterTopology.all)
    func everythingFitsAnywhere(topology: ClusterTopology) {
        for nodeCount in [1, 2, 3, 5, 24, 100, 1_000] {
            for (columns, rows) in [(1, 1), (1, 9), (9, 1), (2, 2), (17, 3), (78, 14)] {
                let positions = layout(topology, nodeCount, columns, rows).positions
                let area = Rect(column: 0, row: 0, columns: columns, rows: rows)
                #expect(positions.count == nodeCount)
                #expect(positions.allSatisfy(area.contains), "\(nodeCount) in \(columns)x\(rows)")
            }
        }
    }

    @Test("The picture is filled from edge to edge", arguments: ClusterTopology.all)
    func pictureIsFilled(topology: ClusterTopology) {
        for (columns, rows) in [(78, 14), (64, 22), (150, 40)] {
            let positions = layout(topology, 25, columns, rows).positions
            let across = positions.map(\.column)
            let down = positions.map(\.row)
            let width = (across.max() ?? 0) - (across.min() ?? 0)
            let height = (down.max() ?? 0) - (down.min() ?? 0)
            #expect(width * 10 >= columns * 7, "\(width) of \(columns)")
            #expect(height * 10 >= rows * 4, "\(height) of \(rows)")
        }
    }

    @Test("A grid has straight rows and columns, the last row shorter")
    func gridIsStraight() {
        let positions = layout(.grid, 23).positions
        for node in 0..<23 {
            #expect(positions[node].row == positions[node / 5 * 5].row)
            #expect(positions[node].column == positions[node % 5].column)
        }
        let rows = Set(positions.map(\.row)).sorted()
        #expect(rows.count == 5)
        #expect(Set(zip(rows, rows.dropFirst()).map { $1 - $0 }).count == 1)
    }

    @Test("A line that fits is one row; a longer one turns at the ends of its rows")
    func lineTurns() {
        #expect(Set(layout(.line, 5).positions.map(\.row)).count == 1)
        #expect(Set(layout(.line, 25, 400, 14).positions.map(\.row)).count == 1)
        let positions = layout(.line).positions
        for (one, next) in zip(positions, positions.dropFirst()) {
            #expect((one.row == next.row) != (one.column == next.column))
        }
    }

    @Test("A ring starts at the top and runs clockwise")
    func ringIsClockwise() {
        let positions = layout(.ring, 24, 64, 23).positions
        let rows = positions.map(\.row)
        #expect(rows[0] == rows.min() && rows[12] == rows.max())
        #expect(rows[6] == rows[18] && rows[6] == (rows[0] + rows[12]) / 2)
        #expect(positions[6].column > positions[0].column)
        #expect(positions[18].column < positions[0].column)
    }

    @Test("Each layer of a tree is a row, in order, parents above the middle of their children")
    func treesHaveLayers() {
        for (topology, arity) in [(ClusterTopology.tree2, 2), (.tree3, 3), (.tree4, 4)] {
            let positions = layout(topology, 25, 150, 40).positions
            for parent in 0..<25 {
                let children = (1...arity).map { arity * parent + $0 }.filter { $0 < 25 }
                guard let first = children.first, let last = children.last else { continue }
                #expect(children.allSatisfy { positions[$0].row > positions[parent].row })
                #expect(Set(children.map { positions[$0].row }).count == 1)
                let middle = (positions[first].column + positions[last].column) / 2
                #expect(abs(positions[parent].column - middle) <= 1)
            }
            for node in 1..<24 where positions[node].row == positions[node + 1].row {
                #expect(positions[node].column < positions[node + 1].column)
            }
        }
    }

    @Test("In a narrow picture parents are still above their children", arguments: [68, 84, 100])
    func narrowTreesKeepTheirShape(columns: Int) {
        for (topology, arity) in [(ClusterTopology.tree2, 2), (.tree3, 3), (.tree4, 4)] {
            let positions = layout(topology, 25, columns, 30).positions
            let pushedAside = (0...23 / arity).filter { parent in
                let children = (1...arity).map { arity * parent + $0 }.filter { $0 < 25 }
                let across = children.map { positions[$0].column }
                let span = (across.min() ?? 0)...(across.max() ?? 0)
                return !span.contains(positions[parent].column)
            }
            // Only leaves without room may push the last parents aside.
            #expect(
                pushedAside.count <= 2
                    && pushedAside.allSatisfy { arity * (arity * $0 + 1) + 1 >= 25 },
                "\(topology): \(pushedAside)")
        }
    }

    @Test("The hub of a star is in the middle")
    func hubIsInTheMiddle() {
        let hub = layout(.star, 25, 65, 23).positions[0]
        #expect(hub == Point(column: 32, row: 11))
    }

    @Test("On the grid the selection moves along rows and columns and stops at the edges")
    func selectionOnGrid() {
        let grid = layout(.grid)
        #expect(grid.neighbor(of: NodeID(0), toward: .right) == NodeID(1))
        #expect(grid.neighbor(of: NodeID(0), toward: .down) == NodeID(5))
        #expect(grid.neighbor(of: NodeID(12), toward: .up) == NodeID(7))
        #expect(grid.neighbor(of: NodeID(12), toward: .left) == NodeID(11))
        #expect(grid.neighbor(of: NodeID(4), toward: .right) == NodeID(4))
        #expect(grid.neighbor(of: NodeID(0), toward: .up) == NodeID(0))
    }

    @Test("Every node can be selected from every other with the four directions")
    func selectionReachesAll() {
        for topology in ClusterTopology.all {
            let layout = layout(topology)
            for start in 0..<25 {
                var reached: Set = [NodeID(start)]
                var frontier = [NodeID(start)]
                while let node = frontier.popLast() {
                    for direction in [Direction.up, .down, .left, .right] {
                        let next = layout.neighbor(of: node, toward: direction)
                        if reached.insert(next).inserted { frontier.append(next) }
                    }
                }
                #expect(reached.count == 25, "\(topology) from n\(start)")
            }
        }
    }
}

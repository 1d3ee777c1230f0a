import Engine
import TestSupport
import Testing

@testable import Drawing
@testable import GossipTUI

struct CutWallTests {
    /// Returns a cluster that is cut in halves.
    private func halved(_ topology: ClusterTopology, nodeCount: Int = 25) -> ClusterSnapshot {
        var snapshot = ClusterSnapshot.example(topology, nodeCount: nodeCount)
        let (one, other) = snapshot.halves
        snapshot.blockedLinks = .between(one, other, nodeCount: nodeCount)
        snapshot.sides = snapshot.blockedLinks.sides(nodeCount: nodeCount)
        return snapshot
    }

    private static let wall = Set("━┃┏┓┗┛┣┫┳┻╋".unicodeScalars)

    @Test func `A cut between two rows of a grid is one line across the picture`() {
        for (columns, rows) in [(78, 13), (118, 32), (158, 42)] {
            let picture = halved(.grid).picture(columns, rows)
            let cells = picture.cells(styled: .cut)
            #expect(cells.count == columns && Set(cells.map(\.row)).count == 1)
            #expect(cells.allSatisfy { picture[$0.column, $0.row].glyph == "━" })
            #expect(!picture.text.contains("╳"))
        }
    }

    @Test(arguments: [(44, 17), (72, 33), (96, 37), (134, 44), (134, 47), (134, 53), (180, 60)])
    func `The line through a heap is whole, and crosses only cut links`(columns: Int, rows: Int)
        throws
    {
        let pane = ClusterPane(snapshot: halved(.heap), glyphs: .braille)
        let bounds = Rect(columns: columns, rows: rows)
        let plan = pane.linkPlan(
            for: pane.layoutWithoutAnimation(in: bounds), columns: columns, rows: rows)
        let wall = try #require(CutWall(between: pane.snapshot.sides, in: plan))

        // In the narrowest heap, the links of n10 and n11 touch, so the line passes behind one.
        for (cell, sides) in wall.cells where columns > 44 {
            for heading in [Direction.up, .down, .left, .right] where sides & heading.bit != 0 {
                #expect(wall.cells[cell.moved(heading)] != nil)
            }
        }
        for link in plan.links where !wall.separates(link.source, link.destination) {
            #expect(link.route.steps.allSatisfy { wall.cells[$0.cell] == nil })
        }
    }

    @Test(
        "The line separates the sides of every topology", .needsOptimizedEngine,
        arguments: ClusterTopology.all)
    func separates(topology: ClusterTopology) {
        for (columns, rows) in [(78, 13), (118, 32)] {
            let picture = halved(topology).picture(columns, rows)
            let cells = picture.cells(styled: .cut)
            #expect(cells.count >= min(columns, rows) / 2, "\(topology)")
            // The labels of the heap's cut links are red as well.
            let walls = cells.count { Self.wall.contains(picture[$0.column, $0.row].glyph) }
            #expect(topology == .heap ? walls >= min(columns, rows) / 2 : walls == cells.count)
        }
    }

    @Test(arguments: [(44, 17, 4), (72, 27, 2), (72, 33, 2), (98, 43, 2)])
    func `The cut of the heap has few corners`(columns: Int, rows: Int, cornerCount: Int) {
        let text = halved(.heap).picture(columns, rows).text
        #expect(text.count(where: "┏┓┗┛".contains) == cornerCount, "\(text)")
    }

    @Test(arguments: [(64, 44, 17), (100, 72, 33), (127, 72, 33)])
    func `A heap whose sides touch still has a line`(nodeCount: Int, columns: Int, rows: Int) {
        let picture = halved(.heap, nodeCount: nodeCount).picture(columns, rows)
        let line = picture.cells(styled: .cut).filter {
            Self.wall.contains(picture[$0.column, $0.row].glyph)
        }
        #expect(Set(line.map(\.row)).count > rows / 2, "\(picture.text)")
        #expect(!picture.text.contains("╳"), "\(picture.text)")
    }

    @Test func `Without a line, a dot that is cut off is red, and still a dot`() {
        let odd = (0..<100).filter { $0 % 3 == 1 }
        let snapshot = ClusterSnapshot.example(.heap, nodeCount: 100).underLoad.cut(off: odd)
        let picture = snapshot.picture(72, 33)
        let positions = ClusterLayout(snapshot, columns: 72, rows: 33).positions
        for node in odd {
            let cell = picture[positions[node].column, positions[node].row]
            #expect(cell.glyph == "○" && cell.style == .cut, "n\(node)")
        }
    }

    @Test func `A node in the middle gets a frame`() {
        let text = ClusterSnapshot.example(.grid, nodeCount: 25).cut(off: [12]).picture(72, 33).text
        #expect(text.filter("┏┓┗┛".contains) == "┏┓┗┛", "\(text)")
    }

    @Test(.needsOptimizedEngine, arguments: ClusterTopology.all, [5, 12, 25])
    func `No path leads around the line to the other side`(
        topology: ClusterTopology, nodeCount: Int
    ) throws {
        let snapshot = halved(topology, nodeCount: nodeCount)
        let layout = snapshot.layout(72, 33)
        let plan = ClusterPane(snapshot: snapshot, glyphs: .braille).linkPlan(
            for: layout, columns: 72, rows: 33)
        let wall = try #require(CutWall(between: snapshot.sides, in: plan))

        var reached: Set<Point> = []
        var next = [layout.positions[0]]
        while let cell = next.popLast() {
            guard plan.input.bounds.contains(cell), wall.cells[cell] == nil,
                reached.insert(cell).inserted
            else { continue }
            next += Direction.all.map(cell.moved)
        }
        #expect(
            layout.positions.map(reached.contains) == snapshot.sides.map { $0 == snapshot.sides[0] }
        )
    }

    @Test func `Scattered sides have a mark at each link instead`() {
        var snapshot = ClusterSnapshot.example(.grid, nodeCount: 100)
        let odd = (0..<100).filter { $0 % 10 % 2 != $0 / 10 % 2 }.map(NodeID.init)
        let even = NodeSet(odd).complement(nodeCount: 100)
        snapshot.blockedLinks = .between(odd, even, nodeCount: 100)
        snapshot.sides = snapshot.blockedLinks.sides(nodeCount: 100)
        let picture = snapshot.picture(118, 32)
        #expect(picture.text.contains("╳") && !picture.text.contains("━━━"))
    }
}

import Drawing
import Engine
import Testing

@testable import GossipTUI

struct CutWallTests {
    /// Returns a cluster that is cut in halves.
    private func halved(_ topology: Overlay, nodeCount: Int = 25) -> ClusterSnapshot {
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

    @Test("The line separates the sides of every topology", arguments: Overlay.all)
    func separates(topology: Overlay) {
        for (columns, rows) in [(78, 13), (118, 32)] {
            let picture = halved(topology).picture(columns, rows)
            let cells = picture.cells(styled: .cut)
            #expect(cells.count >= min(columns, rows) / 2, "\(topology)")
            // The labels of the heap's cut links are red as well.
            let walls = cells.count { Self.wall.contains(picture[$0.column, $0.row].glyph) }
            #expect(topology == .heap ? walls >= min(columns, rows) / 2 : walls == cells.count)
        }
    }

    @Test func `Where a cut is over, the line is broken and no longer red`() {
        var snapshot = halved(.grid)
        let previous = snapshot.blockedLinks
        snapshot.blockedLinks = .none
        snapshot.sides = [Int](repeating: 0, count: 25)
        var pane = ClusterPane(snapshot: snapshot, glyphs: .braille)
        pane.previousCut = previous
        pane.caption = nil
        var canvas = Canvas(columns: 78, rows: 13)
        pane.draw(on: &canvas, in: canvas.bounds)
        #expect(canvas.cells(styled: .cut).isEmpty)
        #expect(canvas.text.contains("┄┄┄┄"))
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

import Engine
import TestSupport
import Testing

@testable import Drawing
@testable import GossipTUI

struct ClusterNodesTests {
    private static let sizes = [(78, 14), (64, 22), (118, 32), (150, 40), (198, 56)]
    private let names = (0..<25).map { "n\($0)" }.sorted()

    @Test(
        "All 25 names are readable, each once", .needsOptimizedEngine,
        arguments: ClusterTopology.all)
    func namesAreReadable(topology: ClusterTopology) {
        let snapshot = ClusterSnapshot.example(topology, nodeCount: 25).knowing([0, 3, 24])
        for (columns, rows) in Self.sizes {
            let picture = snapshot.picture(columns, rows, about: 0)
            #expect(
                picture.words(in: snapshot.layout(columns, rows)).sorted() == names,
                "\(columns)x\(rows)")
        }
    }

    @Test(
        "At any width either all names or numbers are readable, or none is shown",
        .needsOptimizedEngine,
        arguments: ClusterTopology.all)
    func namesAreAllOrNone(topology: ClusterTopology) {
        let snapshot = ClusterSnapshot.example(topology, nodeCount: 25)
        for columns in stride(from: 10, through: 90, by: 3) {
            let words = snapshot.picture(columns, 14).words(in: snapshot.layout(columns, 14))
            let numbers = names.map { String($0.dropFirst()) }
            #expect(
                words.isEmpty || [names, numbers.sorted()].contains(words.sorted()),
                "\(columns) columns")
        }
    }

    @Test(
        "A node is filled if it knows the value", .needsOptimizedEngine,
        arguments: ClusterTopology.all)
    func holdersAreFilled(topology: ClusterTopology) {
        let holders = [0, 3, 8, 24]
        let snapshot = ClusterSnapshot.example(topology, nodeCount: 25).knowing(holders)
            .knowing([1, 2])
        for (columns, rows) in Self.sizes {
            let picture = snapshot.picture(columns, rows, about: 0)
            let layout = snapshot.layout(columns, rows)
            let filled = (0..<25).filter { node in
                picture.cells(in: layout.area(of: node)).allSatisfy { $0.style == .holder }
            }
            #expect(filled == holders, "\(columns)x\(rows)")
            #expect(
                picture.cells(styled: .holder).count
                    == holders.count * picture.cells(in: layout.area(of: 0)).count)
        }
    }

    @Test(
        "Without colours, each node has a mark for its arrival time",
        arguments: [(60, 20), (14, 5)])
    func digitsStandForColours(columns: Int, rows: Int) {
        let snapshot = ClusterSnapshot.example(.grid, nodeCount: 4).knowing([0, 1, 2])
        var pane = ClusterPane(
            snapshot: snapshot, glyphs: .braille, focus: snapshot.spread(of: ValueID(0)))
        pane.caption = nil
        pane.arrivalDisplay = .digits
        pane.arrivalMap = ArrivalMap(
            ValueArrivals(
                of: ValueID(0),
                [0, 1, 2].map {
                    ValueArrivals.Arrival(
                        node: NodeID($0), at: .zero + .milliseconds(Int64($0) * 300))
                }), nodeCount: 4, initialSpan: .milliseconds(800))
        var canvas = Canvas(columns: columns, rows: rows)
        pane.draw(on: &canvas, in: canvas.bounds)
        let layout = snapshot.layout(columns, rows)
        for node in 0..<4 { canvas.fill(layout.area(of: node), with: .blank) }
        #expect(["+0", "+3", "+6"].allSatisfy(canvas.text.contains), "\(canvas.text)")
    }

    @Test("Without room for names, a node is a full or an empty circle")
    func dots() throws {
        let snapshot = ClusterSnapshot.example(.ring, nodeCount: 150).knowing([7, 30])
        let layout = snapshot.layout(150, 40)
        try #require(layout.nodeSize == .dot && !layout.isTerritory)
        let picture = snapshot.picture(150, 40, selecting: 9, about: 0)
        let cells = layout.positions.map { picture[$0.column, $0.row] }
        #expect(cells.indices.filter { cells[$0].glyph == "●" } == [7, 30])
        #expect(cells.count { $0.glyph == "○" } == 148)
        #expect(picture.cells(styled: .selected) == [layout.positions[9]])
        #expect(picture.words.isEmpty)
    }

    @Test(
        "Nodes that are down or paused have signs of their own", .needsOptimizedEngine,
        arguments: LongTests.sample(ClusterTopology.all, oneIn: 4))
    func outagesHaveSigns(topology: ClusterTopology) {
        let snapshot = ClusterSnapshot.example(topology, nodeCount: 25)
            .knowing(Array(0..<25)).with([3, 17], .down).with([8], .paused)
        for (set, signs) in [(GlyphSet.braille, "⊗‖"), (.blocks, "!║"), (.ascii, "!\"")] {
            let signs = Array(signs.unicodeScalars)
            for (columns, rows) in Self.sizes + [(40, 9)] {
                let layout = snapshot.layout(columns, rows)
                if layout.isTerritory { continue }
                let picture = snapshot.picture(columns, rows, set, about: 0)
                for (node, sign, style) in [
                    (3, 0, Style.crashed), (17, 0, .crashed), (8, 1, .paused),
                ] {
                    let around = picture.cells(
                        in: layout.area(of: node).inset(columns: -1, rows: -1))
                    #expect(around.contains(Cell(glyph: signs[sign], style: style)))
                }
                #expect(picture.text.unicodeScalars.count(where: signs.contains) == 3)
                #expect(
                    picture.words(in: layout)
                        == snapshot.with([3, 8, 17], .running).picture(columns, rows, set).words(
                            in: layout))
            }
        }
    }

    @Test("No sign of a node stands for anything else in the picture", arguments: GlyphSet.allCases)
    func signsAreUnique(set: GlyphSet) {
        let glyphs = ClusterGlyphs(set)
        let others =
            [glyphs.emptyNode, glyphs.fullNode] + glyphs.arrows + Direction.all.map(glyphs.head)
            + [glyphs.redundant, glyphs.repair, glyphs.cut]
            + [1, 2, 4, 8].map { MessageMark(valueCount: $0).glyph(in: glyphs) }
        #expect(glyphs.down != glyphs.paused)
        #expect(!others.contains(glyphs.down) && !others.contains(glyphs.paused))
    }

    @Test(.needsOptimizedEngine, arguments: ClusterTopology.all, [2, 5, 6, 9])
    func `In a small cluster, each node shows its value set`(
        topology: ClusterTopology, nodeCount: Int
    ) {
        let snapshot = (0..<8).reduce(ClusterSnapshot.example(topology, nodeCount: nodeCount)) {
            $0.knowing((5...6).contains($1) ? [0] : [0, 1])
        }
        for (columns, rows) in [(44, 14), (68, 28), (198, 56)] {
            // Four layers with labels leave no rows for boxes.
            if topology == .heap && nodeCount == 9 && rows == 14 { continue }
            let text = snapshot.picture(columns, rows, about: 7).text
            #expect(text.contains("{0-7}"), "\(columns)x\(rows)")
            #expect(text.contains("{0-4 7}"), "\(columns)x\(rows)")
        }
    }

    @Test(arguments: [ArrivalDisplay.colors, .digitsOnColors, .digits])
    func `A node of the first screen has both its arrival time and its values`(
        scale: ArrivalDisplay
    ) throws {
        var player = Player()
        player.play(to: .zero + .milliseconds(1_750))
        var pane = MapView.mainMap(of: player.state, in: nil)
        pane.arrivalDisplay = scale
        let (focus, area) = (
            try #require(pane.focus), try #require(ScreenGeometry(state: player.state).clusterArea)
        )
        var canvas = Canvas(columns: area.columns, rows: area.rows)
        let layout = try #require(pane.drawPicture(on: &canvas, in: canvas.bounds))
        try #require(layout.nodeSize.hasValueSet && focus.holderCount > 0)
        for node in 0..<25 {
            let (box, holds) = (layout.area(of: node), focus.holders.contains(NodeID(node)))
            let values = canvas.cells(in: box.line(1)).map { "\($0.glyph)" }.joined()
            #expect(values.filter { !" ░".contains($0) } == (holds ? "{0-1}" : "{0}"))
            #expect(Style.heard.contains(canvas[box.column, box.row].style) == holds)
        }
    }

    @Test("The name of the selected node stands out, and no other")
    func selectionStandsOut() {
        let grid = ClusterSnapshot.example(.grid, nodeCount: 25)
        let picture = grid.picture(78, 14, selecting: 17)
        let marked = picture.cells(styled: .selected)
        #expect(marked.map { picture[$0.column, $0.row].glyph } == ["n", "1", "7"])
        #expect(grid.picture(78, 14).cells(styled: .selected).isEmpty)
    }
}

extension ClusterLayout {
    /// Returns the cells of a node without its value set.
    fileprivate func nameArea(of node: Int) -> Rect {
        hasRoomForValueSets ? area(of: node).topRows(1) : area(of: node)
    }
}

extension Canvas {
    /// Returns the words within the nodes, without their values and the labels of links.
    fileprivate func words(in layout: ClusterLayout) -> [String] {
        var nodes = Canvas(columns: columns, rows: rows)
        for area in layout.positions.indices.map(layout.nameArea) {
            for row in area.rowRange {
                for column in area.columnRange { nodes[column, row] = self[column, row] }
            }
        }
        return nodes.words
    }
}

import Engine
import Testing

@testable import Drawing

/// The lines and labels of links.
struct LinkPlanTests {
    private func plan(_ snapshot: ClusterSnapshot, _ columns: Int, _ rows: Int) -> LinkPlan {
        ClusterPane(snapshot: snapshot, glyphs: .braille)
            .linkPlan(for: snapshot.layout(columns, rows), columns: columns, rows: rows)
    }

    /// Checks that each arc has a label, or an unbroken line that joins its nodes and meets no
    /// other node.
    private func expectTruthful(_ plan: LinkPlan, _ comment: Comment) {
        func touches(_ cell: Point, _ area: Rect) -> Bool {
            area.inset(columns: -1, rows: -1).contains(cell)
        }
        let boxes = plan.input.boxes
        for link in plan.links {
            let cells = link.route.steps.map(\.cell)
            #expect(
                cells.allSatisfy { plan.router.owners[$0] < 0 && plan.input.bounds.contains($0) },
                comment)
            #expect(touches(cells[0], boxes[link.source.index]), comment)
            #expect(touches(cells[cells.count - 1], boxes[link.destination.index]), comment)
            let steps = zip(cells, cells.dropFirst())
            #expect(
                steps.allSatisfy { abs($0.column - $1.column) <= 1 && abs($0.row - $1.row) <= 1 },
                comment)
        }
        var shown: Set<[NodeID]> = []
        for link in plan.links {
            shown.insert([link.source, link.destination])
            if link.isMutual { shown.insert([link.destination, link.source]) }
        }
        for label in plan.labels { shown.formUnion(label.destinations.map { [label.source, $0] }) }
        let arcs = plan.input.neighbors.enumerated().flatMap { index, destinations in
            destinations.map { [NodeID(index), $0] }
        }
        #expect(plan.omitsLinks ? shown.isSubset(of: arcs) : shown == Set(arcs), comment)
    }

    @Test(arguments: ClusterTopology.all)
    func `Every link is shown, and passes behind no node`(topology: ClusterTopology) {
        for (columns, rows) in [(44, 14), (68, 28), (118, 32)] {
            let plan = plan(.example(topology, nodeCount: 25), columns, rows)
            expectTruthful(plan, "\(columns)x\(rows)")
            #expect(!plan.omitsLinks || topology == .total, "\(columns)x\(rows)")
        }
    }

    @Test(arguments: 0..<12)
    func `Any graph at any positions is drawn truthfully`(seed: Int) {
        var state = UInt64(seed)
        func next(_ limit: Int) -> Int {
            state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            return Int(state >> 33) % limit
        }
        let boxes = (0..<12).map { index in
            Rect(
                column: index % 4 * 15 + next(5), row: index / 4 * 6 + next(4),
                columns: 3 + 2 * next(4), rows: 1)
        }
        let neighbors = boxes.map { _ in (0..<next(3)).map { _ in NodeID(next(12)) } }
        let input = LinkPlan.Input(
            boxes: boxes, neighbors: neighbors, bounds: Rect(columns: 60, rows: 18),
            glyphs: GlyphSet.allCases[seed % 3])
        expectTruthful(LinkPlan(input), "seed \(seed)")
    }

    @Test func `Links across a grid are detours that join no other link`() {
        var grid = ClusterSnapshot.example(.grid, nodeCount: 25)
        for (one, other) in [(0, 24), (4, 20), (10, 13)] {
            grid.neighbors[one].append(NodeID(other))
            grid.neighbors[other].append(NodeID(one))
        }
        for (columns, rows) in [(44, 14), (68, 28)] {
            let plan = plan(grid, columns, rows)
            expectTruthful(plan, "\(columns)x\(rows)")
            #expect(plan.links.count == 43 && plan.labels.isEmpty)
            #expect(!plan.canvas.text.contains { "┼├┤┬┴".contains($0) })
        }
    }

    @Test func `Only the direction that the value took is highlighted`() {
        // In the heap of six, n0 and n2 send to each other.
        let heap = ClusterSnapshot.example(.heap, nodeCount: 6)
        var pane = ClusterPane(snapshot: heap, glyphs: .braille)
        let arrivals = [
            ValueArrivals.Arrival(node: NodeID(2), at: .zero),
            ValueArrivals.Arrival(
                node: NodeID(0), source: NodeID(2), kind: .dissemination, sentAt: .zero, at: .zero),
        ]
        pane.followedValue = FollowedValue(
            ValueArrivals(of: ValueID(0), arrivals), nodeStates: heap.nodeStates)
        var canvas = Canvas(columns: 68, rows: 28)
        pane.drawPicture(on: &canvas, in: canvas.bounds)
        let heads = canvas.cells(styled: .tree).filter {
            "▸▾◂▴".unicodeScalars.contains(canvas[$0].glyph)
        }
        #expect(heads.map { heap.layout(68, 28).area(of: 0).side(facing: $0) != nil } == [true])
    }

    @Test func `The links of the selected node are double lines`() {
        let grid = ClusterSnapshot.example(.grid, nodeCount: 25)
        let text = grid.picture(44, 14, selecting: 7).text
        #expect(text.contains("═n7 ═") && text.count { $0 == "║" } == 4, "\n\(text)")
        #expect(!grid.picture(44, 14).text.contains("═"))
    }
}

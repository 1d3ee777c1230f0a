import Engine
import Text

/// The picture of a cluster that is too large for names and links, in which each node is an unnamed
/// area. `ClusterPane` draws it in place of a `ClusterPicture`.
///
/// A `Territory` says which nodes lie in which cell: a `TileGrid`, or `TreeLevels` for a tree. The
/// initializer draws the whole picture into `canvas`, in layers:
///
/// 1. The nodes' areas, which `TerritoryShading` fills as the value in focus spreads.
/// 2. The outline: the forks and labels of a tree, or a dot for each node of a grid.
/// 3. Walls between the sides of a partition.
/// 4. Dotted lines for anti-entropy messages that deliver the value.
/// 5. Signs for single nodes: the origin, repairs, outages and the selection.
struct TerritoryPicture {
    @Indirect private var pane: ClusterPane
    private let glyphs: ClusterGlyphs
    private let territory: any Territory
    /// The cell for nodes without the value.
    private let lackingCell: Cell
    private(set) var canvas: Canvas
    private let states: [NodeState]
    /// Each node's side of the partition.
    private let sides: [Int]

    init(_ pane: ClusterPane, layout: ClusterLayout, columns: Int, rows: Int) {
        let snapshot = pane.snapshot
        self.pane = pane
        glyphs = ClusterGlyphs(pane.glyphs)
        canvas = Canvas(columns: columns, rows: rows)
        let map = TerritoryMap(layout, in: canvas.bounds)
        territory = map.territory
        let fillsLackingNodes = Self.fillsLackingNodes(pane, in: layout)
        lackingCell = fillsLackingNodes ? Self.lackingCell(of: pane, in: layout) : .blank
        states = snapshot.nodeStates
        sides = snapshot.sides

        let shading = TerritoryShading(pane, layout: layout, lackingCell: lackingCell)
        shading.draw(map.nodes, on: &canvas)
        if let levels = layout.levels {
            levels.drawOutline(on: &canvas)
            if snapshot.drawnOverlay.hasLinksOutsideTree { drawNoteOnLeaves() }
        } else {
            drawNodeDots()
        }
        drawWalls()
        drawRepairPaths()
        markOriginAndRepairs()
        markOutagesAndSelection()
    }

    private var cellCount: Int { canvas.columns * canvas.rows }

    // MARK: Cells that the legend shows too

    /// The mark of a filled node without an arrival time.
    static let filledCell = Cell(glyph: "█", style: .informed)

    /// Returns true if nodes without the value cover their areas too. Otherwise a tree would have
    /// no shape, and the map would be empty when every node has missed some value.
    private static func fillsLackingNodes(_ pane: ClusterPane, in layout: ClusterLayout) -> Bool {
        layout.levels != nil || pane.isAboutAllValues
    }

    /// Returns the mark of a node without the value.
    static func lackingCell(of pane: ClusterPane, in layout: ClusterLayout) -> Cell {
        let isGrey = fillsLackingNodes(pane, in: layout) && pane.scale(in: layout) == .colors
        return isGrey ? Cell(glyph: " ", style: .tile) : Cell(glyph: "·", style: .frame)
    }

    // MARK: Outline

    /// Draws a dot for each node without the value, if that leaves enough space between the dots.
    private mutating func drawNodeDots() {
        // Each node needs 2.5 cells.
        guard 2 * cellCount >= 5 * states.count else { return }
        for index in states.indices {
            let point = territory.middle(of: index)
            if canvas[point] == .blank { canvas[point] = Cell(glyph: "·", style: .frame) }
        }
    }

    /// Says beside the root that the heap topology has more links than the tree shows. Without this
    /// note, a value from a leaf would seem to jump.
    private mutating func drawNoteOnLeaves() {
        let free = canvas.bounds.line(0).droppingColumns(territory.middle(of: 0).column + 2)
        let notes = [
            "the leaves link back to all levels", "links from leaves not drawn",
            "leaf links hidden",
        ]
        guard let note = notes.first(where: { $0.columns <= free.columns }) else { return }
        canvas.write(note, column: free.endColumn - note.columns, row: 0, style: .faint)
    }

    // MARK: Walls

    /// Draws a line between the sides of a partition, unless they are too scattered. Where it can,
    /// the line takes a cell without nodes, so that it hides as few nodes as possible.
    private mutating func drawWalls() {
        guard sides.contains(where: { $0 > 0 }) else { return }

        var walls: [(point: Point, glyph: Unicode.Scalar)] = []
        for row in 0..<canvas.rows {
            for column in 0..<canvas.columns {
                let cell = Point(column: column, row: row)
                guard let side = side(of: cell) else { continue }

                let right = Point(column: column + 1, row: row)
                let below = Point(column: column, row: row + 1)
                if let other = self.side(of: right), other != side {
                    walls.append((hasNodes(cell) && !hasNodes(right) ? right : cell, "┃"))
                } else if let other = self.side(of: below), other != side {
                    walls.append((hasNodes(below) ? cell : below, "━"))
                }
            }
        }

        let isTooScattered = 3 * walls.count >= cellCount
        if isTooScattered { return }
        for (point, glyph) in walls {
            canvas[point] = Cell(glyph: glyph, style: .cut)
        }
    }

    /// Returns the side of the partition that a cell belongs to; nil if there is none.
    private func side(of cell: Point) -> Int? {
        territory.owner(of: cell).map { sides[$0] }
    }

    private func hasNodes(_ cell: Point) -> Bool { !territory.nodes(in: cell).isEmpty }

    // MARK: Repairs and signs

    /// Draws the paths of anti-entropy messages that deliver the value, across nodes that lack it.
    private mutating func drawRepairPaths() {
        // Where gossip brings every value, its paths would cover the nodes that still lack it.
        guard !pane.snapshot.scenario.broadcastProtocol.rule.sendsNothing else { return }
        for repairPath in pane.repairPaths {
            let path = LinkPath(
                from: territory.middle(of: repairPath.source.index),
                to: territory.middle(of: repairPath.destination.index), resolution: .cell)
            for step in 0...path.lastStep {
                let cell = path.cell(at: step)
                let below = canvas[cell]
                guard below == .blank || below == lackingCell || below.glyph == "·" else {
                    continue
                }
                canvas[cell] = Cell(glyph: glyphs.useful, style: .repair)
            }
        }
    }

    /// Marks the origin and, unless there are too many, the nodes that anti-entropy reached.
    private mutating func markOriginAndRepairs() {
        guard let arrivalMap = pane.arrivalMap else { return }
        canvas[territory.middle(of: arrivalMap.origin.index)].glyph = glyphs.fullNode
        guard 8 * arrivalMap.repairedNodes.count < cellCount else { return }
        for node in arrivalMap.repairedNodes {
            canvas[territory.middle(of: node.index)].glyph = glyphs.repair
        }
    }

    private mutating func markOutagesAndSelection() {
        for (index, state) in states.enumerated() where state != .running {
            if let sign = state.sign(in: glyphs) { canvas[territory.middle(of: index)] = sign }
        }
        if let node = pane.selectedNode {
            canvas[territory.middle(of: node.index)] = Cell(glyph: "+", style: .selected)
        }
    }
}

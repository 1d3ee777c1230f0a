import Engine
import Text

/// The picture of a `Territory`. The initializer draws it into `canvas`, in layers:
///
/// 1. The nodes' areas, which `TerritoryShading` fills as the value in focus spreads.
/// 2. The outline: the labels of a tree's levels, or dots for the nodes of a grid.
/// 3. Walls between the sides of a partition.
/// 4. Dotted lines for repairs.
/// 5. Signs for single nodes: the value's origin, repaired nodes, outages and the selection.
struct TerritoryPicture {
    /// The pane that the picture is for. It is large, so it is stored behind a reference.
    @Indirect private var pane: ClusterPane
    private let glyphs: ClusterGlyphs
    private let territory: any Territory
    /// The cell that fills the area of a node without the value; blank if such areas are not drawn.
    private let lackingFill: Cell
    private(set) var canvas: Canvas
    private let states: [NodeState]
    /// Entry i is the side of the partition that node i is on; all zeros without a partition.
    private let sides: [Int]

    /// The dot for a node without the value.
    static let nodeDot = Cell(glyph: "·", style: .frame)
    /// The least number of cells per node at which each node gets a dot.
    private static let minCellsPerNodeDot = 2.5
    /// The limit on walls: they are left out if they would take 1 in 3 of all cells, or more.
    private static let minCellsPerWallCell = 3
    /// The limit on the signs of repaired nodes, which are left out from 1 in 8 of all cells on.
    private static let minCellsPerRepairSign = 8

    init(_ pane: ClusterPane, layout: ClusterLayout, columns: Int, rows: Int) {
        let snapshot = pane.snapshot
        self.pane = pane
        glyphs = ClusterGlyphs(pane.glyphs)
        canvas = Canvas(columns: columns, rows: rows)
        let map = TerritoryMap(layout, in: canvas.bounds)
        territory = map.territory
        let fillsLackingNodes = Self.fillsLackingNodes(pane, in: layout)
        lackingFill = fillsLackingNodes ? Self.nodeDot : .blank
        states = snapshot.nodeStates
        sides = snapshot.sides

        let shading = TerritoryShading(pane, layout: layout, lackingFill: lackingFill)
        shading.draw(map.nodes, on: &canvas)

        if let levels = layout.levels {
            levels.drawOutline(on: &canvas, names: snapshot.names)
        } else {
            let tiles = layout.tiles(in: canvas.bounds)
            drawNodeDots(in: tiles)
            drawWalls(in: tiles)
        }

        drawRepairPaths()
        markOriginAndRepairs()
        markOutagesAndSelection()
    }

    private var cellCount: Int { canvas.columns * canvas.rows }

    // MARK: Cells that the legend shows too

    /// The cell for nodes that hold the value, if the picture shows no arrival time for them.
    static let filledCell = Cell(glyph: "█", style: .informed)

    private static func fillsLackingNodes(_ pane: ClusterPane, in layout: ClusterLayout) -> Bool {
        // A tree needs these areas to show its shape.
        let isTree = layout.levels != nil
        // With no value in focus, the picture fills the nodes that are up to date. There may be
        // none, and without these areas it would then look empty.
        let showsUpToDateNodes = pane.isAboutAllValues
        return isTree || showsUpToDateNodes
    }

    // MARK: Outline

    /// Draws a dot in the middle of each node that is still blank. If those dots would be too
    /// dense, every second column gets them, which still shows the area that a value must cross.
    private mutating func drawNodeDots(in tiles: TileGrid) {
        let area = tiles.area
        var points: [Point] = []
        if Double(area.columns * area.rows) >= Self.minCellsPerNodeDot * Double(states.count) {
            points = states.indices.map(tiles.middle)
        } else {
            for row in area.rowRange {
                let columns = stride(from: area.column, to: area.endColumn, by: 2)
                points += columns.map { Point(column: $0, row: row) }
            }
            points.removeAll { tiles.nodes(in: $0).isEmpty }
        }
        for point in points where canvas[point] == .blank { canvas[point] = Self.nodeDot }
    }

    // MARK: Walls

    /// Draws a line between the sides of a partition, unless they are too scattered.
    private mutating func drawWalls(in tiles: TileGrid) {
        let isPartitioned = sides.contains { $0 > 0 }
        guard isPartitioned else { return }

        func side(of cell: Point) -> Int? { tiles.owner(of: cell).map { sides[$0] } }

        // Where two adjacent cells are on different sides, the first becomes a piece of wall.
        var walls: [(point: Point, glyph: Unicode.Scalar)] = []
        for row in 0..<canvas.rows {
            for column in 0..<canvas.columns {
                let cell = Point(column: column, row: row)
                guard let own = side(of: cell) else { continue }

                let right = Point(column: column + 1, row: row)
                let below = Point(column: column, row: row + 1)
                if let other = side(of: right), other != own {
                    walls.append((cell, "┃"))
                } else if let other = side(of: below), other != own {
                    walls.append((cell, "━"))
                }
            }
        }

        let isTooScattered = Self.minCellsPerWallCell * walls.count >= cellCount
        if isTooScattered { return }
        for (point, glyph) in walls {
            canvas[point] = Cell(glyph: glyph, style: .cut)
        }
    }

    // MARK: Repairs and signs

    /// Draws a dotted line from the sender to the receiver of each repair that is under way or has
    /// just arrived. The line shows only in blank cells and on nodes without the value.
    private mutating func drawRepairPaths() {
        // If the protocol spreads values by anti-entropy alone, every delivery is a repair. So many
        // lines would cover the nodes that still lack the value.
        let usesOnlyAntiEntropy = pane.snapshot.scenario.broadcastProtocol.rule.sendsNothing
        guard !usesOnlyAntiEntropy else { return }

        let lineDot = Cell(glyph: glyphs.boldDot, style: .repair)
        for repairPath in pane.dottedRepairPaths {
            let path = LinkPath(
                from: territory.middle(of: repairPath.source.index),
                to: territory.middle(of: repairPath.destination.index), resolution: .cell)
            for step in 0...path.lastStep {
                let point = path.cell(at: step)
                let old = canvas[point]
                let mayCover =
                    old == .blank || old == lackingFill || old.glyph == Self.nodeDot.glyph
                if mayCover { canvas[point] = lineDot }
            }
        }
    }

    private mutating func markOriginAndRepairs() {
        guard let arrivalMap = pane.arrivalMap else { return }
        canvas[territory.middle(of: arrivalMap.origin.index)].glyph = glyphs.fullNode

        let areTooMany = Self.minCellsPerRepairSign * arrivalMap.repairedNodes.count >= cellCount
        if areTooMany { return }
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

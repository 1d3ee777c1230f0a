import Engine
import Text

/// The picture of a large cluster, in which each node is an unnamed area. A node that holds the
/// value in focus is filled with the colour of its arrival time.
///
/// A partition is drawn as a wall, and an anti-entropy message that delivers the value as a dotted
/// line.
struct TerritoryPicture {
    @Indirect private var pane: ClusterPane
    private let glyphs: ClusterGlyphs
    private let territory: any Territory
    /// True if the territory is the levels of a tree, whose shape shows before a value fills it.
    private let isTree: Bool
    /// True if the picture shows which nodes are up to date, instead of one value.
    private let isAboutAllValues: Bool
    /// The cell for nodes without the value.
    private let lackingCell: Cell
    private(set) var canvas: Canvas
    /// The nodes that have the value in focus or, without a focus, that are up to date.
    private let holders: NodeSet
    private let states: [NodeState]
    private let arrivalMap: ArrivalMap?
    private let scale: ArrivalScale
    /// Entry i is true if a message in flight is about to deliver the value to node i.
    private var isArriving: [Bool]
    /// Each node's side of the partition.
    private let sides: [Int]

    init(_ pane: ClusterPane, layout: ClusterLayout, columns: Int, rows: Int) {
        let (snapshot, nodeCount) = (pane.snapshot, pane.snapshot.neighbors.count)
        (self.pane, glyphs) = (pane, ClusterGlyphs(pane.glyphs))
        canvas = Canvas(columns: columns, rows: rows)
        let map = TerritoryMap(layout, in: canvas.bounds)
        territory = map.territory
        isTree = layout.levels != nil
        isAboutAllValues = pane.isAboutAllValues
        scale = pane.scale(in: layout)
        let hasGround = Self.hasGround(pane, in: layout)
        lackingCell = hasGround ? Self.lackingCell(of: pane, in: layout) : .blank
        holders = pane.filledNodes
        states = snapshot.nodeStates
        arrivalMap = pane.arrivalMap
        sides = snapshot.sides
        isArriving = Array(repeating: false, count: nodeCount)
        if let focus = pane.focus {
            for message in snapshot.messages
            where message.brings(focus.value) && message.departure <= snapshot.now {
                isArriving[message.destination.index] = !focus.holders.contains(message.destination)
            }
        }
        drawAreas(of: map.nodes)
        if let levels = layout.levels { levels.drawOutline(on: &canvas) } else { drawNodes() }
        if isTree, snapshot.drawnOverlay.hasMinorLinks { drawNoteOnLeaves() }
        drawWalls()
        drawRepairPaths()
        markRepairedNodes()
        for (index, state) in states.enumerated() where state != .running {
            if let sign = state.sign(in: glyphs) { canvas[territory.middle(of: index)] = sign }
        }
        if let node = pane.selectedNode {
            canvas[territory.middle(of: node.index)] = Cell(glyph: "+", style: .selected)
        }
    }

    // MARK: Areas

    /// The mark of a filled node without an arrival time.
    static let filledCell = Cell(glyph: "█", style: .informed)

    /// Returns true if nodes without the value cover their areas too. Otherwise a tree would have
    /// no shape, and the map would be empty when every node has missed some value.
    private static func hasGround(_ pane: ClusterPane, in layout: ClusterLayout) -> Bool {
        layout.levels != nil || pane.isAboutAllValues
    }

    /// Returns the mark of a node without the value.
    static func lackingCell(of pane: ClusterPane, in layout: ClusterLayout) -> Cell {
        let isGrey = hasGround(pane, in: layout) && pane.scale(in: layout) == .colors
        return isGrey ? Cell(glyph: " ", style: .tile) : Cell(glyph: "·", style: .frame)
    }

    /// Fills each cell by the nodes in it. Neighbouring cells often have the same nodes.
    private mutating func drawAreas(of cells: CellMap<[Range<Int>]>) {
        var previous: [Range<Int>] = []
        var cell = Cell.blank
        for row in 0..<canvas.rows {
            for column in 0..<canvas.columns {
                let nodes = cells[column, row]
                if nodes != previous { cell = nodes.isEmpty ? .blank : self.cell(for: nodes) }
                canvas[column, row] = cell
                previous = nodes
            }
        }
    }

    /// Returns the cell for some rows of nodes. It shows their latest arrival once all live ones
    /// have the value, and is half filled from half of them on.
    private func cell(for rows: [Range<Int>]) -> Cell {
        // In a band with several levels, the few nodes of the upper ones must not hide a value's
        // spread. But the cell is not up to date if one of them has missed a value.
        let deciding = isTree && !isAboutAllValues ? rows.suffix(1) : rows[...]
        var nodeCount = 0
        var holderCount = 0
        var isExpected = false
        var lackingRow: Range<Int>?
        for row in deciding {
            nodeCount += row.count
            for index in row {
                if holders.contains(NodeID(index)) {
                    holderCount += 1
                } else if states[index] != .down {
                    lackingRow = lackingRow ?? row
                }
                if isArriving[index] { isExpected = true }
            }
        }

        guard 2 * holderCount >= nodeCount else {
            let ground = isTree ? lackingCell.style : .frame
            // The first hops in a tree reach single nodes, far apart.
            if isTree, holderCount > 0 || rows.dropLast().contains(where: hasHolder) {
                return Cell(glyph: glyphs.useful, style: ground)
            }
            return isExpected ? Cell(glyph: "░", style: ground) : lackingCell
        }
        if let lackingRow {
            let style = isAboutAllValues ? Self.filledCell.style : .bar
            return Cell(glyph: lackingRow == rows[0] ? "▄" : "▀", style: style)
        }
        return arrivalMap?.cell(forLatestOf: deciding, among: holders, scale) ?? Self.filledCell
    }

    private func hasHolder(_ nodes: Range<Int>) -> Bool {
        nodes.contains { holders.contains(NodeID($0)) }
    }

    // MARK: Markers

    /// Draws a dot for each node without the value, if that leaves enough space between the dots.
    private mutating func drawNodes() {
        guard 2 * canvas.columns * canvas.rows >= 5 * states.count else { return }
        for index in states.indices {
            let point = territory.middle(of: index)
            if canvas[point] == .blank { canvas[point] = Cell(glyph: "·", style: .frame) }
        }
    }

    /// Says beside the root that the heap has more links than the tree. Without them, a value from
    /// a leaf would seem to jump.
    private mutating func drawNoteOnLeaves() {
        let free = canvas.bounds.line(0).droppingColumns(territory.middle(of: 0).column + 2)
        let notes = [
            "the leaves link back to all levels", "links from leaves not drawn",
            "leaf links hidden",
        ]
        guard let note = notes.first(where: { $0.columns <= free.columns }) else { return }
        canvas.write(note, column: free.endColumn - note.columns, row: 0, style: .faint)
    }

    /// Draws a line between the sides of a partition, unless they are too scattered. The line takes
    /// the gaps between the nodes and the levels of a tree, so that it hides as few as possible.
    private mutating func drawWalls() {
        guard sides.contains(where: { $0 > 0 }) else { return }
        var walls: [(Point, Unicode.Scalar)] = []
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
        guard 3 * walls.count < canvas.columns * canvas.rows else { return }
        for (point, glyph) in walls {
            canvas[point] = Cell(glyph: glyph, style: .cut)
        }
    }

    /// Returns the side of the partition that a cell belongs to; nil if there is none.
    private func side(of cell: Point) -> Int? {
        territory.owner(of: cell).map { sides[$0] }
    }

    private func hasNodes(_ cell: Point) -> Bool { !territory.nodes(in: cell).isEmpty }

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
                guard [.blank, lackingCell].contains(canvas[cell]) || canvas[cell].glyph == "·"
                else {
                    continue
                }
                canvas[cell] = Cell(glyph: glyphs.useful, style: .repair)
            }
        }
    }

    /// Marks the origin and, unless there are too many, the nodes that anti-entropy reached.
    private mutating func markRepairedNodes() {
        guard let arrivalMap else { return }
        canvas[territory.middle(of: arrivalMap.origin.index)].glyph = glyphs.fullNode
        guard 8 * arrivalMap.repairedNodes.count < canvas.columns * canvas.rows else { return }
        for node in arrivalMap.repairedNodes {
            canvas[territory.middle(of: node.index)].glyph = glyphs.repair
        }
    }
}

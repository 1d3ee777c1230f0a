import Engine

/// The picture of a large cluster, in which each node is an unnamed area. A node that holds the
/// value in focus is filled with the colour of its arrival time.
///
/// A partition is drawn as a wall, and an anti-entropy message that delivers the value as a dotted
/// line.
struct TerritoryPicture {
    @Indirect private var pane: ClusterPane
    private let glyphs: ClusterGlyphs
    private let territory: TileGrid
    private(set) var canvas: Canvas
    /// Entry i is true if a message in flight is about to deliver the value to node i.
    private var isArriving: [Bool]
    /// Each node's side of the partition.
    private let sides: [Int]

    init(_ pane: ClusterPane, columns: Int, rows: Int) {
        let (snapshot, nodeCount) = (pane.snapshot, pane.snapshot.neighbors.count)
        (self.pane, glyphs) = (pane, ClusterGlyphs(pane.glyphs))
        canvas = Canvas(columns: columns, rows: rows)
        territory = TileGrid(nodeCount: nodeCount, columns: columns, rows: rows)
        sides = snapshot.sides
        isArriving = Array(repeating: false, count: nodeCount)
        if let focus = pane.focus {
            for message in snapshot.messages
            where message.brings(focus.value) && message.departure <= snapshot.now {
                isArriving[message.destination.index] = !focus.holders.contains(message.destination)
            }
        }
        drawAreas()
        drawNodes()
        drawWalls()
        drawRepairPaths()
        markRepairedNodes()
        for (index, state) in snapshot.nodeStates.enumerated() {
            if let sign = state.sign(in: glyphs) { canvas[territory.middle(of: index)] = sign }
        }
        if let node = pane.selectedNode {
            canvas[territory.middle(of: node.index)] = Cell(glyph: "+", style: .selected)
        }
    }

    // MARK: Areas

    /// Fills each cell by the nodes in it. Neighbouring cells often have the same nodes.
    private mutating func drawAreas() {
        let pane = pane
        let nodeColumns = (0..<canvas.columns).map { territory.nodeColumns(at: $0) }
        for row in 0..<canvas.rows {
            let nodeRows = territory.nodeRows(at: row)
            var cell = Cell.blank
            for column in 0..<canvas.columns {
                if column == 0 || nodeColumns[column] != nodeColumns[column - 1] {
                    cell = self.cell(nodeColumns[column], nodeRows, of: pane)
                }
                canvas[column, row] = cell
            }
        }
    }

    /// Returns the cell for a block of nodes. It shows their latest arrival time once all live
    /// ones have the value, and is half filled from half of them on.
    private func cell(_ columns: ClosedRange<Int>, _ rows: ClosedRange<Int>, of pane: ClusterPane)
        -> Cell
    {
        var nodeCount = 0
        var holderCount = 0
        var age = -1
        var isExpected = false
        var lackingRow: Int?
        for nodeRow in rows {
            for nodeColumn in columns {
                let index = nodeRow * territory.side + nodeColumn
                guard index < territory.nodeCount else { continue }
                nodeCount += 1
                if pane.focus?.holders.contains(NodeID(index)) ?? (pane.snapshot.valueCount > 0) {
                    holderCount += 1
                    age = max(age, pane.arrivalMap?.age(at: index) ?? -1)
                } else if pane.snapshot.nodeStates[index] != .down {
                    lackingRow = lackingRow ?? nodeRow
                }
                if isArriving[index] { isExpected = true }
            }
        }
        guard nodeCount > 0 && 2 * holderCount >= nodeCount else {
            return isExpected ? Cell(glyph: "░", style: .frame) : .blank
        }
        if let lackingRow {
            return Cell(glyph: lackingRow == rows.lowerBound ? "▄" : "▀", style: .bar)
        }
        guard age >= 0 else { return Cell(glyph: "█", style: .informed) }
        return ArrivalMap.cell(age: age, pane.scale == .digits ? .digits : .colors)
    }

    // MARK: Markers

    /// Draws a dot for each node without the value, if that leaves enough space between the dots.
    private mutating func drawNodes() {
        guard 2 * canvas.columns * canvas.rows >= 5 * territory.nodeCount else { return }
        for index in 0..<territory.nodeCount {
            let point = territory.middle(of: index)
            if canvas[point] == .blank { canvas[point] = Cell(glyph: "·", style: .frame) }
        }
    }

    /// Draws a line between the sides of a partition, unless they are too scattered.
    private mutating func drawWalls() {
        guard sides.contains(where: { $0 > 0 }) else { return }
        var walls: [(Point, Unicode.Scalar)] = []
        for row in 0..<canvas.rows {
            for column in 0..<canvas.columns {
                guard let side = side(column, row) else { continue }
                if let right = self.side(column + 1, row), right != side {
                    walls.append((Point(column: column, row: row), "┃"))
                } else if let below = self.side(column, row + 1), below != side {
                    walls.append((Point(column: column, row: row), "━"))
                }
            }
        }
        guard 3 * walls.count < canvas.columns * canvas.rows else { return }
        for (point, glyph) in walls {
            canvas[point] = Cell(glyph: glyph, style: .cut)
        }
    }

    /// Returns the side of the partition of the last node in a cell; nil if there is none.
    private func side(_ column: Int, _ row: Int) -> Int? {
        guard column < canvas.columns, row < canvas.rows else { return nil }
        let nodeRow = territory.nodeRows(at: row).upperBound
        let index = nodeRow * territory.side + territory.nodeColumns(at: column).lowerBound
        return index < territory.nodeCount ? sides[index] : nil
    }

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
                guard canvas[cell] == .blank || canvas[cell].glyph == "·" else { continue }
                canvas[cell] = Cell(glyph: glyphs.useful, style: .repair)
            }
        }
    }

    /// Marks the origin and, unless there are too many, the nodes that anti-entropy reached.
    private mutating func markRepairedNodes() {
        guard let arrivalMap = pane.arrivalMap else { return }
        canvas[territory.middle(of: arrivalMap.origin.index)].glyph = glyphs.fullNode
        guard 8 * arrivalMap.repairedNodes.count < canvas.columns * canvas.rows else { return }
        for node in arrivalMap.repairedNodes {
            canvas[territory.middle(of: node.index)].glyph = glyphs.repair
        }
    }
}

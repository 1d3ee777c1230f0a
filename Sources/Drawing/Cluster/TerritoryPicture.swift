import Engine

/// The picture of a large cluster: a territory in which each node has an area, filled if the node
/// holds the value in focus, with the colour of the time at which it heard it.
///
/// A partition is a wall, and gossip that brings the value to a node is a dotted line.
struct TerritoryPicture {
    private let snapshot: ClusterSnapshot
    private let glyphs: ClusterGlyphs
    private let focus: ValueSpread?
    private let territory: Territory
    private(set) var canvas: Canvas
    /// True for each node that a message is about to bring the value.
    private var isArriving: [Bool]
    private let leaps: [GossipLeap]
    private let news: NewsMap?
    private let scale: NewsScale
    /// The side of each node on which it is or, if all are on one, was while the value spread.
    private let sides: [Int]
    /// True if these sides are connected again.
    private let isHealed: Bool

    init(_ pane: ClusterPane, columns: Int, rows: Int) {
        snapshot = pane.snapshot
        glyphs = ClusterGlyphs(pane.glyphs)
        focus = pane.focus
        canvas = Canvas(columns: columns, rows: rows)
        territory = Territory(
            nodeCount: snapshot.neighbors.count, columns: columns, rows: rows)
        leaps = pane.leaps
        isArriving = Array(repeating: false, count: snapshot.neighbors.count)
        (news, scale) = (pane.news, pane.scale == .digitsOnColors ? .colors : pane.scale)
        isHealed = !snapshot.sides.contains { $0 > 0 }
        sides =
            isHealed
            ? pane.formerCut.sides(nodeCount: snapshot.neighbors.count) : snapshot.sides
        for message in arrivingMessages { isArriving[message.destination.index] = true }
        for row in 0..<rows {
            for column in 0..<columns { canvas[column, row] = cell(column, row) }
        }
        drawNodes()
        drawWalls()
        drawLeaps()
        drawGossip()
        drawOutages()
        if let node = pane.selectedNode {
            let point = territory.middle(of: node.index)
            canvas[point.column, point.row] = Cell(glyph: "+", style: .selected)
        }
    }

    /// The messages that bring the value in focus to a node that lacks it.
    private var arrivingMessages: [InFlightMessage] {
        guard let focus else { return [] }
        return snapshot.messages.filter {
            $0.role != .redundant && $0.fate == .arrives && $0.content.carries(focus.value)
                && !focus.holders.contains($0.destination)
        }
    }

    // MARK: Areas

    /// Returns the cell for the nodes at a place: the latest news among them if most have heard it.
    private func cell(_ column: Int, _ row: Int) -> Cell {
        var (nodeCount, holderCount, age) = (0, 0, -1)
        var isExpected = false
        for nodeRow in territory.nodeRows(at: row) {
            for nodeColumn in territory.nodeColumns(at: column) {
                let index = nodeRow * territory.side + nodeColumn
                guard index < territory.nodeCount else { continue }
                nodeCount += 1
                if focus.map({ $0.holders.contains(NodeID(index)) }) ?? (snapshot.valueCount > 0) {
                    holderCount += 1
                    age = max(age, news?.age(at: index) ?? -1)
                }
                if isArriving[index] { isExpected = true }
            }
        }
        guard nodeCount > 0 && 2 * holderCount >= nodeCount else {
            return isExpected ? Cell(glyph: "░", style: .frame) : .blank
        }
        guard age >= 0 else { return Cell(glyph: "█", style: .informed) }
        return NewsMap.cell(age: age, scale)
    }

    // MARK: Above the areas

    /// Draws a dot for each node without the value, if that leaves enough dark between them.
    private mutating func drawNodes() {
        guard 2 * canvas.columns * canvas.rows >= 5 * territory.nodeCount else { return }
        for index in 0..<territory.nodeCount {
            let point = territory.middle(of: index)
            if canvas[point.column, point.row] == .blank {
                canvas[point.column, point.row] = Cell(glyph: "·", style: .frame)
            }
        }
    }

    /// Draws a line between areas on different sides of a partition, unless these are scattered all
    /// over. It is broken where the partition is over.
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
            let broken: Unicode.Scalar = glyph == "┃" ? "┊" : "┄"
            canvas[point.column, point.row] = Cell(
                glyph: isHealed ? broken : glyph, style: isHealed ? .label : .cut)
        }
    }

    /// Returns the side of the partition of the last node in a cell; nil if there is none.
    private func side(_ column: Int, _ row: Int) -> Int? {
        guard column < canvas.columns, row < canvas.rows,
            let nodeRow = territory.nodeRows(at: row).last,
            let nodeColumn = territory.nodeColumns(at: column).first
        else { return nil }
        let index = nodeRow * territory.side + nodeColumn
        return index < territory.nodeCount ? sides[index] : nil
    }

    /// Draws the ways of gossip that has just brought the value to a node, or is about to, over the
    /// nodes that lack the value.
    private mutating func drawLeaps() {
        for leap in leaps {
            let path = LinkPath(
                from: territory.middle(of: leap.source.index),
                to: territory.middle(of: leap.destination.index), grain: .cell)
            for step in 0...path.lastStep {
                let cell = path.cell(at: step)
                let former = canvas[cell.column, cell.row]
                guard former == .blank || former.glyph == "·" else { continue }
                canvas[cell.column, cell.row] = Cell(glyph: glyphs.useful, style: .repair)
            }
        }
    }

    /// Marks the node that heard the value first, and those that random gossip brought it, unless
    /// these are all over.
    private mutating func drawGossip() {
        if let news {
            let point = territory.middle(of: news.origin.index)
            canvas[point.column, point.row].glyph = glyphs.fullNode
        }
        guard let news, 8 * news.gossiped.count < canvas.columns * canvas.rows else { return }
        for node in news.gossiped {
            let point = territory.middle(of: node.index)
            canvas[point.column, point.row].glyph = glyphs.repair
        }
    }

    private mutating func drawOutages() {
        for (index, state) in snapshot.nodeStates.enumerated() {
            guard let sign = state.sign(in: glyphs) else { continue }
            let point = territory.middle(of: index)
            canvas[point.column, point.row] = sign
        }
    }
}

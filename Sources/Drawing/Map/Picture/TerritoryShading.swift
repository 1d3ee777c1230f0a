import Engine

/// The lowest layer of a `TerritoryPicture`, the map of a cluster that is too large for names. It
/// fills each cell according to how many of the nodes in that cell are holders.
///
/// A holder has the value in focus (the value that the picture follows) or, if no value is in
/// focus, is up to date. A cell may have one node or many.
///
/// The first rule that applies decides what a cell shows:
///
/// 1. Fewer than half of its nodes are holders: the cell is mostly empty.
/// 2. Some node that is not down lacks the value: a half block, `▀` or `▄`.
/// 3. All nodes are holders or down: the latest arrival time of the holders, or else `█`.
///
/// A cell of a tree may span several levels. For a value in focus, the rules count only the nodes
/// of its lowest level, so that the few nodes above do not hide how far the value has spread.
struct TerritoryShading {
    private let glyphs: ClusterGlyphs
    /// True if the picture shows the levels of a tree (`TreeLevels`), and false for a `TileGrid`.
    private let isTree: Bool
    /// True if the picture shows which nodes are up to date, instead of one value.
    private let isAboutAllValues: Bool
    /// The cell for nodes without the value.
    private let lackingFill: Cell
    private let holders: NodeSet
    private let states: [NodeState]
    /// The time at which each node got the value in focus; nil if unknown.
    private let arrivalMap: ArrivalMap?
    /// The way to show these times: as colours or as digits.
    private let arrivalDisplay: ArrivalDisplay
    /// Entry i is true if a message in flight is about to deliver the value to node i.
    private var isArriving: [Bool]

    init(_ pane: ClusterPane, layout: ClusterLayout, lackingFill: Cell) {
        let snapshot = pane.snapshot
        glyphs = ClusterGlyphs(pane.glyphs)
        isTree = layout.levels != nil
        isAboutAllValues = pane.isAboutAllValues
        self.lackingFill = lackingFill
        holders = pane.holderNodes
        states = snapshot.nodeStates
        arrivalMap = pane.arrivalMap
        arrivalDisplay = pane.arrivalDisplay(in: layout)

        let nodeCount = snapshot.neighbors.count
        isArriving = Array(repeating: false, count: nodeCount)
        guard let focus = pane.focus else { return }
        for message in snapshot.messages {
            let hasDeparted = message.departsAt <= snapshot.now
            guard message.brings(focus.value), hasDeparted else { continue }
            isArriving[message.destination.index] = !focus.holders.contains(message.destination)
        }
    }

    /// Fills the whole canvas. `nodesByCell` has the nodes in each cell, as ranges of indices.
    func draw(_ nodesByCell: CellMap<[Range<Int>]>, on canvas: inout Canvas) {
        // Neighbouring cells often have the same nodes, and then the previous result is reused.
        var previous: [Range<Int>] = []
        var cell = Cell.blank
        for row in 0..<canvas.rows {
            for column in 0..<canvas.columns {
                let nodes = nodesByCell[column, row]
                if nodes != previous { cell = nodes.isEmpty ? .blank : self.cell(for: nodes) }
                canvas[column, row] = cell
                previous = nodes
            }
        }
    }

    /// Returns the cell for some nodes. `nodeRows` has a range of nodes for each row of the grid,
    /// or each level of the tree, that lies in the cell; the upper ones come first.
    private func cell(for nodeRows: [Range<Int>]) -> Cell {
        let countsOnlyLowestLevel = isTree && !isAboutAllValues
        let countedRows = countsOnlyLowestLevel ? nodeRows.suffix(1) : nodeRows[...]
        let tally = tally(of: countedRows)

        // Rule 1: fewer than half of the nodes are holders.
        if 2 * tally.holderCount < tally.nodeCount {
            return mostlyEmptyCell(for: nodeRows, tally)
        }

        // Rule 2: at least half are holders, but some node still lacks the value.
        if let firstLackingRow = tally.firstLackingRow {
            // If only the lowest level counts, a cell of one level gets `▄`, and any other `▀`.
            let topRowOfCell = nodeRows.first
            return halfBlock(lacksInTopRow: firstLackingRow == topRowOfCell)
        }

        // Rule 3: all nodes are holders, or down.
        return arrivalMap?.cell(forLatestOf: countedRows, among: holders, arrivalDisplay)
            ?? TerritoryPicture.filledCell
    }

    /// The facts about the counted rows of a cell.
    private struct Tally {
        var nodeCount = 0
        var holderCount = 0
        /// True if a message in flight is about to deliver the value to one of the nodes.
        var isValueArriving = false
        /// The uppermost row with a node that is neither a holder nor down.
        var firstLackingRow: Range<Int>?
    }

    private func tally(of rows: ArraySlice<Range<Int>>) -> Tally {
        var tally = Tally()
        for row in rows {
            tally.nodeCount += row.count
            for index in row {
                if holders.contains(NodeID(index)) {
                    tally.holderCount += 1
                } else if states[index] != .down {
                    tally.firstLackingRow = tally.firstLackingRow ?? row
                }
                if isArriving[index] { tally.isValueArriving = true }
            }
        }
        return tally
    }

    /// Returns the cell for nodes of which fewer than half are holders: a dot for the first holders
    /// in a tree, `░` if a message is bringing the value, and otherwise `lackingFill`.
    private func mostlyEmptyCell(for nodeRows: [Range<Int>], _ tally: Tally) -> Cell {
        // In a tree, a dot or `░` takes the colours of the empty cells around it. In a grid, it is
        // plain grey.
        let style = isTree ? lackingFill.style : .frame

        // The first hops in a tree reach single nodes, far apart, and would fill no cell. So a dot
        // shows any holder, even one in the upper levels, which the tally may have left out.
        if isTree, tally.holderCount > 0 || nodeRows.dropLast().contains(where: hasHolder) {
            return Cell(glyph: glyphs.boldDot, style: style)
        }
        return tally.isValueArriving ? Cell(glyph: "░", style: style) : lackingFill
    }

    /// Returns the cell for nodes of which some, but not all, are holders. Its empty half hints at
    /// where the value is lacking: in the top row of nodes (`▄`), or further down (`▀`).
    private func halfBlock(lacksInTopRow: Bool) -> Cell {
        let style = isAboutAllValues ? TerritoryPicture.filledCell.style : .bar
        return Cell(glyph: lacksInTopRow ? "▄" : "▀", style: style)
    }

    private func hasHolder(_ nodes: Range<Int>) -> Bool {
        nodes.contains { holders.contains(NodeID($0)) }
    }
}

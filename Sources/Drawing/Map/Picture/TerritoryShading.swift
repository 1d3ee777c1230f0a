import Engine

/// The lowest layer of a `TerritoryPicture`, the map of a cluster that is too large for names. It
/// fills each cell according to how many of the nodes in that cell are holders.
///
/// A holder has the value in focus (the value that the picture follows) or, if no value is in
/// focus, is up to date. A cell may have one node or many.
///
/// | Holders in the cell                                     | The cell shows                   |
/// |---------------------------------------------------------|----------------------------------|
/// | at least half, and all nodes that are not down          | their latest arrival time        |
/// | at least half                                           | `▀` or `▄`                       |
/// | fewer but some, in a tree                               | a dot                            |
/// | fewer, and a message is bringing the value to a node    | `░`                              |
/// | otherwise                                               | `lackingCell`                    |
struct TerritoryShading {
    private let glyphs: ClusterGlyphs
    /// True if the picture shows the levels of a tree (`TreeLevels`), and false for a `TileGrid`.
    private let isTree: Bool
    /// True if the picture shows which nodes are up to date, instead of one value.
    private let isAboutAllValues: Bool
    /// The cell for nodes without the value.
    private let lackingCell: Cell
    private let holders: NodeSet
    private let states: [NodeState]
    private let arrivalMap: ArrivalMap?
    private let scale: ArrivalScale
    /// Entry i is true if a message in flight is about to deliver the value to node i.
    private var isArriving: [Bool]

    init(_ pane: ClusterPane, layout: ClusterLayout, lackingCell: Cell) {
        let snapshot = pane.snapshot
        glyphs = ClusterGlyphs(pane.glyphs)
        isTree = layout.levels != nil
        isAboutAllValues = pane.isAboutAllValues
        self.lackingCell = lackingCell
        holders = pane.filledNodes
        states = snapshot.nodeStates
        arrivalMap = pane.arrivalMap
        scale = pane.scale(in: layout)

        isArriving = Array(repeating: false, count: snapshot.neighbors.count)
        guard let focus = pane.focus else { return }
        for message in snapshot.messages {
            guard message.brings(focus.value), message.departure <= snapshot.now else { continue }
            isArriving[message.destination.index] = !focus.holders.contains(message.destination)
        }
    }

    /// Fills the whole canvas. `nodesByCell` has the nodes in each cell.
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

    /// Returns the cell for some nodes. `rows` has a range of nodes for each row of the grid, or
    /// each level of the tree, that lies in the cell; the upper ones come first.
    private func cell(for rows: [Range<Int>]) -> Cell {
        // If levels of a tree share a cell, the lowest decides, because the few nodes of the upper
        // ones must not hide a value's spread. But a cell is up to date only if all levels are.
        let deciding = isTree && !isAboutAllValues ? rows.suffix(1) : rows[...]
        var nodeCount = 0
        var holderCount = 0
        var isExpected = false
        var firstLackingRow: Range<Int>?
        for row in deciding {
            nodeCount += row.count
            for index in row {
                if holders.contains(NodeID(index)) {
                    holderCount += 1
                } else if states[index] != .down {
                    firstLackingRow = firstLackingRow ?? row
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
        if let firstLackingRow {
            // The upper half is empty if a node of the top row lacks the value.
            let style = isAboutAllValues ? TerritoryPicture.filledCell.style : .bar
            return Cell(glyph: firstLackingRow == rows[0] ? "▄" : "▀", style: style)
        }
        return arrivalMap?.cell(forLatestOf: deciding, among: holders, scale)
            ?? TerritoryPicture.filledCell
    }

    private func hasHolder(_ nodes: Range<Int>) -> Bool {
        nodes.contains { holders.contains(NodeID($0)) }
    }
}

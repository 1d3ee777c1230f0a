import Engine

/// The lowest layer of a `TerritoryPicture`. It fills each cell, which may have one node or many,
/// according to how many of them are holders (`ClusterPane.holderNodes`).
///
/// The first rule that applies decides what a cell shows:
///
/// 1. Fewer than half of its nodes are holders: the cell is mostly empty.
/// 2. Some node that is not down lacks the value: a half block, `▀` or `▄`.
/// 3. All nodes are holders or down: the latest arrival time of the holders, or else `█`.
struct TerritoryShading {
    /// The indices of consecutive nodes in a cell. In a grid, they are a piece of one row of nodes,
    /// and the strips of a cell go from top to bottom.
    typealias Strip = Range<Int>

    private let glyphs: ClusterGlyphs
    /// True if the picture shows the levels of a tree (`HopLevels`), and false for a `TileGrid`.
    private let isTree: Bool
    /// True if the picture shows which nodes are up to date, instead of one value.
    private let isAboutAllValues: Bool
    /// The *empty* cell, for nodes without the value.
    private let lackingFill: Cell
    private let holders: NodeSet
    private let states: [NodeState]
    /// The time at which each node got the value in focus; nil if unknown.
    private let arrivalMap: ArrivalMap?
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

    func draw(_ stripsByCell: CellMap<[Strip]>, on canvas: inout Canvas) {
        // Neighbouring cells often have the same nodes, and then the previous result is reused.
        var previous: [Strip] = []
        var cell = Cell.blank
        for row in 0..<canvas.rows {
            for column in 0..<canvas.columns {
                let strips = stripsByCell[column, row]
                if strips != previous { cell = strips.isEmpty ? .blank : self.cell(for: strips) }
                canvas[column, row] = cell
                previous = strips
            }
        }
    }

    private func cell(for strips: [Strip]) -> Cell {
        let tally = tally(of: strips)

        // Rule 1.
        if 2 * tally.holderCount < tally.nodeCount { return mostlyEmptyCell(tally) }

        // Rule 2.
        if let lackingStrip = tally.firstLackingStrip {
            return halfBlock(lacksAtTop: isTree || lackingStrip == strips.first)
        }

        // Rule 3.
        let arrival = arrivalMap?.cell(forLatestOf: strips, among: holders, arrivalDisplay)
        // In a level, the digit of a time would be taken for the hop. Only late ones are needed.
        let isDigitOnTime = arrivalDisplay == .digits && arrival?.style == .label
        guard let arrival, !(isTree && isDigitOnTime) else { return TerritoryPicture.filledCell }
        return arrival
    }

    private struct Tally {
        var nodeCount = 0
        var holderCount = 0
        /// True if a message in flight is about to deliver the value to one of the nodes.
        var isValueArriving = false
        /// The uppermost of these strips with a node that is neither a holder nor down.
        var firstLackingStrip: Strip?
    }

    private func tally(of strips: [Strip]) -> Tally {
        var tally = Tally()
        for strip in strips {
            tally.nodeCount += strip.count
            for index in strip {
                if holders.contains(NodeID(index)) {
                    tally.holderCount += 1
                } else if states[index] != .down {
                    tally.firstLackingStrip = tally.firstLackingStrip ?? strip
                }
                if isArriving[index] { tally.isValueArriving = true }
            }
        }
        return tally
    }

    /// Returns the cell for nodes of which fewer than half are holders: a dot if the cell is in a
    /// tree and has a holder, else `░` if a message is bringing the value, else `lackingFill`.
    private func mostlyEmptyCell(_ tally: Tally) -> Cell {
        // Gossip and detours reach single nodes of a level, far apart, and often fill no cell.
        if isTree, tally.holderCount > 0 {
            return Cell(glyph: glyphs.boldDot, style: styleOfSomeHolders)
        }
        return tally.isValueArriving ? Cell(glyph: "░", style: .frame) : lackingFill
    }

    /// Returns the cell for nodes of which some, but not all, are holders. Its empty half is where
    /// the value is lacking: in the cell's top strip (`▄`), or further down (`▀`).
    private func halfBlock(lacksAtTop: Bool) -> Cell {
        Cell(glyph: lacksAtTop ? "▄" : "▀", style: styleOfSomeHolders)
    }

    private var styleOfSomeHolders: Style {
        isAboutAllValues ? TerritoryPicture.filledCell.style : .bar
    }
}

package import Engine
import Text

/// The chart of the values pane, which shows the nodes that hold each value. It is a matrix if the
/// area has room to identify every node, and otherwise a list. These are its three forms:
///
/// ```
///  rowPerNode          columnPerNode               list
///      0-30 31 32      value n0    n5    n10       0-30 ▰▰▰▰▰▰ all 29 nodes
///  n0  ■    ■  ·        0-30 ■■■■■ ■■■■■ ■■■         31 ▰▰▰▰▰▱ all but MIT, UTAH
///  n1  ■    ·  ·          31 ··■·· ■■■·· ■··         32 ▰▰▱▱▱▱ RAND, SDC and 7 more
/// ```
///
/// `ValueSets` divides the values into as many entries, such as `0-30` and `31`, as there is room
/// for. Each form is drawn in an extension.
package struct ValueSetChart {
    /// The area in which an entry was drawn, and the newest value of that entry.
    typealias EntryPlace = (place: Rect, value: ValueID)

    let sets: ValueSets
    /// Element i is the state of node i.
    let states: [NodeState]
    /// Element i is the name of node i; empty if the cluster is too large for `ShortNames`.
    private(set) var names: [String] = []
    let clusterGlyphs: ClusterGlyphs
    let selectedNode: NodeID?
    let area: Rect
    private var form = Form.list
    /// The width of the names in `rowPerNode`, including the `columnsAfterName`.
    private(set) var nameColumns = 0

    /// The cells after a name in `rowPerNode`: one for the sign of the node's state, and a gap.
    static let columnsAfterName = 2
    /// The least width of the entries' labels in `columnPerNode`.
    static let minLabelColumns = 5
    /// The number of nodes from one name to the next in `columnPerNode`: n0, n5, n10.
    static let groupSize = 5
    static let cornerHeading = "value "

    package init(
        _ sets: ValueSets, in snapshot: ClusterSnapshot, glyphs: GlyphSet, selectedNode: NodeID?,
        area: Rect
    ) {
        self.sets = sets
        self.selectedNode = selectedNode
        self.area = area
        states = snapshot.nodeStates
        clusterGlyphs = ClusterGlyphs(glyphs)

        // A matrix needs names, so a cluster that is too large for `ShortNames` keeps the list.
        guard let shortNames = ShortNames.of(snapshot) else { return }
        names = shortNames.names
        nameColumns = shortNames.columns + Self.columnsAfterName
        form = bestForm(for: shortNames)
    }

    /// True if the chart has a symbol for each node and value.
    package var isMatrix: Bool { form != .list }

    /// True if the chart is a matrix in which some node holds only a part of an entry's values.
    package var hasMixedRanges: Bool { isMatrix && entries.contains(where: \.isMixed) }

    var entries: [ValueSets.Entry] {
        switch form {
        case .rowPerNode(let blockCount): entriesThatFitBlock(blockCount: blockCount)
        case .columnPerNode(let bandCount):
            sets.entries(atMost: entriesPerBand(bandCount: bandCount))
        case .list: sets.entries(atMost: area.rows)
        }
    }

    // MARK: Drawing

    /// Draws the chart. Returns an `EntryPlace` for each drawn entry, with which the pane finds the
    /// value at a point of the screen.
    @discardableResult
    package func draw(on canvas: inout Canvas) -> [(place: Rect, value: ValueID)] {
        switch form {
        case .rowPerNode(let blockCount): drawRows(blockCount: blockCount, on: &canvas)
        case .columnPerNode(let bandCount): drawColumns(bandCount: bandCount, on: &canvas)
        case .list: drawList(on: &canvas)
        }
    }

    /// Divides the indices of the nodes into at most `count` chunks, for a matrix that does not fit
    /// in one piece. All but the last have the same size, a multiple of `unit`. With a `count` of 2
    /// and a `unit` of 5, 23 nodes become `0..<15` and `15..<23`.
    func nodeChunks(atMost count: Int, multipleOf unit: Int = 1) -> [Range<Int>] {
        let nodeCount = states.count
        let unitsPerChunk = nodeCount.dividedRoundingUp(by: count * unit)
        let size = unitsPerChunk * unit
        return stride(from: 0, to: nodeCount, by: size).map { $0..<min($0 + size, nodeCount) }
    }

    /// Returns the symbol of a matrix for node `index`: the node is down (─), or holds none (·),
    /// some (▒) or all (■) of the entry's values. `style` applies if it holds all.
    func cell(of entry: ValueSets.Entry, at index: Int, style: Style) -> Cell {
        guard states[index] != .down else { return Cell(glyph: "─", style: .crashed) }

        let node = NodeID(index)
        let heldRangeCount = entry.ranges.count { $0.holders.contains(node) }
        if heldRangeCount == 0 { return Cell(glyph: clusterGlyphs.missingValue, style: .faint) }
        if heldRangeCount < entry.ranges.count { return Cell(glyph: "▒", style: .faint) }

        // The square is hollow if the node is only presumed to hold a value.
        let isPresumed = entry.ranges.contains { $0.presumedHolders.contains(node) }
        return Cell(glyph: isPresumed ? clusterGlyphs.presumedValue : "■", style: style)
    }

    /// Writes the `cornerHeading` right-aligned in `corner`, if there is room.
    func drawCornerHeading(on canvas: inout Canvas, in corner: Rect) {
        let heading = Self.cornerHeading
        guard heading.displayWidth <= corner.columns else { return }
        let start = corner.endColumn - heading.displayWidth
        canvas.write(heading, column: start, row: corner.row, style: .label)
    }

    /// Writes the label of an entry right-aligned in `place`, with a blank after it.
    func drawLabel(of entry: ValueSets.Entry, on canvas: inout Canvas, in place: Rect) {
        let label = entry.label(within: place.columns - 1)
        let start = max(place.column, place.endColumn - 1 - label.displayWidth)
        canvas.write(
            label, column: start, row: place.row, style: sets.labelStyle(of: entry),
            width: place.columns)
    }

    // MARK: Choosing the form

    // The forms are compared by their *capacity*: the number of entries for which they have room.
    // It depends only on the area and the nodes, so the form stays while values come and go.

    private enum Form: Equatable {
        /// A row for each node. Rows that do not fit continue in further *blocks* to the right.
        case rowPerNode(blockCount: Int)
        /// A column for each node. Columns that do not fit continue in further *bands* below.
        case columnPerNode(bandCount: Int)
        /// A line for each entry, with a bar and the names or the number of its holders.
        case list
    }

    /// The least capacity for which `rowPerNode` is used.
    private static let minRowFormCapacity = 2
    /// The capacity with which `rowPerNode` wins even if `columnPerNode` has more.
    private static let ampleCapacity = 6

    /// Returns the first form that applies:
    ///
    /// 1. `rowPerNode`, if it has room for 2 entries, and also for 6 or as many as `columnPerNode`.
    /// 2. `columnPerNode`, if it has room for 2 entries, or for 1 with all nodes in a single band.
    /// 3. `list`.
    private func bestForm(for shortNames: ShortNames) -> Form {
        guard let blockCount = neededBlockCount, let bandCount = neededBandCount else {
            return .list
        }
        let rowCapacity = rowFormCapacity(blockCount: blockCount)
        let columnCapacity = columnFormCapacity(bandCount: bandCount, names: shortNames)

        let areRowsPreferred = rowCapacity >= Self.ampleCapacity || rowCapacity >= columnCapacity
        if rowCapacity >= Self.minRowFormCapacity, areRowsPreferred {
            return .rowPerNode(blockCount: blockCount)
        }

        let minColumnCapacity = bandCount == 1 ? 1 : 2
        if columnCapacity >= minColumnCapacity { return .columnPerNode(bandCount: bandCount) }
        return .list
    }

    // MARK: The capacity of rows

    /// The width that is assumed for an entry: three digits and a gap.
    private static let assumedEntryColumns = 4
    /// The width that is assumed to stay free in each block.
    private static let assumedMarginColumns = 2

    /// The number of blocks that `rowPerNode` needs; nil if no node fits below the row of headings.
    private var neededBlockCount: Int? {
        let nodesPerBlock = area.rows - 1
        guard nodesPerBlock > 0 else { return nil }
        return states.count.dividedRoundingUp(by: nodesPerBlock)
    }

    /// Estimates the number of entries that fit beside the names in a block.
    private func rowFormCapacity(blockCount: Int) -> Int {
        let room = area.columns / blockCount - nameColumns - Self.assumedMarginColumns
        return room / Self.assumedEntryColumns
    }

    // MARK: The capacity of columns

    /// The number of bands that `columnPerNode` needs; nil if the area is too narrow for it.
    private var neededBandCount: Int? {
        // The nodes stand in groups of five. If they need several bands, no group is divided.
        var nodesPerBand = area.columns - Self.minLabelColumns
        if states.count > nodesPerBand { nodesPerBand -= nodesPerBand % Self.groupSize }
        guard nodesPerBand > 0 else { return nil }
        return states.count.dividedRoundingUp(by: nodesPerBand)
    }

    /// Returns the number of entries that fit into a band; zero if the names do not suit the form.
    private func columnFormCapacity(bandCount: Int, names: ShortNames) -> Int {
        // Only the first node of a group is named. That name must be narrower than the group, and
        // the others must follow from it, as n6 and n7 do from n5.
        let canNameGroups = names.areConsecutive && names.columns < Self.groupSize
        return canNameGroups ? entriesPerBand(bandCount: bandCount) : 0
    }
}

package import Engine
import Text

/// The chart of the values pane, which shows the nodes that hold each value. It is a matrix if the
/// area has room to identify every node, and otherwise a list. These are its three forms:
///
/// ```
///      0-30 31 32      value n0    n5    n10       0-30 ▰▰▰▰▰▰ all 29 nodes
///  n0  ■    ■  ·        0-30 ■■■■■ ■■■■■ ■■■         31 ▰▰▰▰▰▱ all but MIT, UTAH
///  n1  ■    ·  ·          31 ··■·· ■■■·· ■··         32 ▰▰▱▱▱▱ RAND, SDC and 7 more
/// ```
///
/// `ValueSets` divides the values into as many *entries*, such as `0-30` and `31`, as there is room
/// for. The form depends only on the area and the nodes, so it stays while
/// values come and go.
package struct ValueSetChart {
    private enum Form: Equatable {
        /// A row for each node, in blocks side by side.
        case rows(blockCount: Int)
        /// A column for each node, in bands one below the other. Every fifth node is named.
        case columns(bandCount: Int)
        /// A bar for each value, and the names or the number of its holders.
        case list
    }

    private let sets: ValueSets
    private let states: [NodeState]
    /// Entry i is the name of node i; empty for a very large cluster.
    private var names: [String] = []
    private let signs: ClusterGlyphs
    private let selectedNode: NodeID?
    private let area: Rect
    private var form = Form.list
    /// The width of the names in the form `rows`, with a cell for the node's state and a gap.
    private var nameColumns = 0

    /// The least room for the numbers of values beside a column for each node.
    static let labelColumns = 5
    /// The number of nodes below one name in the form `columns`.
    private static let groupSize = 5
    /// The heading in the corner of a matrix.
    private static let corner = "value "

    package init(
        _ sets: ValueSets, in snapshot: ClusterSnapshot, glyphs: GlyphSet, selectedNode: NodeID?,
        area: Rect
    ) {
        self.sets = sets
        self.selectedNode = selectedNode
        self.area = area
        states = snapshot.nodeStates
        signs = ClusterGlyphs(glyphs)

        guard let short = ShortNames.of(snapshot) else { return }
        names = short.names
        nameColumns = short.columns + 2
        form = bestForm(for: short)
    }

    /// Returns the first form that has room for enough entries:
    ///
    /// 1. Rows, if they show at least 2 entries, and either 6 or as many as columns would.
    /// 2. Columns, if they show 1 entry in a single band, or 2 in each of several bands.
    /// 3. The list.
    private func bestForm(for short: ShortNames) -> Form {
        let nodeCount = states.count
        var nodesPerBand = area.columns - Self.labelColumns
        if nodeCount > nodesPerBand { nodesPerBand -= nodesPerBand % Self.groupSize }
        guard area.rows >= 2, nodesPerBand > 0 else { return .list }

        // A block and a band each need one row for their headings.
        let nodesPerBlock = area.rows - 1
        let blockCount = (nodeCount + nodesPerBlock - 1) / nodesPerBlock
        let bandCount = (nodeCount + nodesPerBand - 1) / nodesPerBand

        // The heading of an entry is assumed to take three digits and a gap.
        let entriesInRows = (area.columns / blockCount - nameColumns - 2) / 4
        let canNameGroups = short.areConsecutive && short.columns < Self.groupSize
        let entriesInColumns = canNameGroups ? area.rows / bandCount - 1 : 0

        if entriesInRows >= max(2, min(entriesInColumns, 6)) {
            return .rows(blockCount: blockCount)
        }
        if entriesInColumns >= (bandCount == 1 ? 1 : 2) { return .columns(bandCount: bandCount) }
        return .list
    }

    /// True if the chart has a symbol for each node and value.
    package var isMatrix: Bool { form != .list }

    /// True if the matrix has the symbol for a node that holds only some values of a range.
    package var hasMixedRanges: Bool { isMatrix && entries.contains(where: \.isMixed) }

    /// The entries for which the chart has room.
    private var entries: [ValueSets.Entry] {
        switch form {
        case .rows(let blockCount):
            let room = max(0, blockColumns(blockCount) - nameColumns)
            // Start as if each heading were one digit and a gap, and merge until the headings fit.
            var entries = sets.entries(atMost: room / 2)
            while entries.reduce(-1, { $0 + $1.heading.columns + 1 }) > room {
                entries = sets.entries(atMost: entries.count - 1)
            }
            return entries
        case .columns(let bandCount): return sets.entries(atMost: area.rows / bandCount - 1)
        case .list: return sets.entries(atMost: area.rows)
        }
    }

    /// Returns the width of each of `count` blocks, without the gap after it.
    private func blockColumns(_ count: Int) -> Int { area.columns / count - (count > 1 ? 1 : 0) }

    /// Draws the chart. Returns the places of the entries, each with its newest value, with which
    /// the pane finds the value at a point of the screen.
    @discardableResult
    package func draw(on canvas: inout Canvas) -> [(place: Rect, value: ValueID)] {
        var places: [(place: Rect, value: ValueID)] = []
        switch form {
        case .rows(let blockCount):
            let width = area.columns / blockCount
            for (block, nodes) in parts(blockCount).enumerated() {
                let part = area.droppingColumns(block * width).leftmost(blockColumns(blockCount))
                places += drawRows(of: nodes, on: &canvas, in: part)
            }
        case .columns(let bandCount):
            let height = area.rows / bandCount
            let bands = parts(bandCount, multipleOf: Self.groupSize)
            for (band, nodes) in bands.enumerated() {
                let part = area.droppingRows(band * height).highest(height)
                places += drawColumns(of: nodes, on: &canvas, in: part, slots: bands[0].count)
            }
        case .list: places = drawList(on: &canvas)
        }
        return places
    }

    /// Divides the nodes into at most `count` parts. All but the last have the same size, a
    /// multiple of `unit`.
    private func parts(_ count: Int, multipleOf unit: Int = 1) -> [Range<Int>] {
        let size = (states.count + count * unit - 1) / (count * unit) * unit
        return stride(from: 0, to: states.count, by: size).map { $0..<min($0 + size, states.count) }
    }

    /// Returns the symbol for node `index`: it is down (─), or holds none, some (▒) or all (■) of
    /// the entry's values. A hollow square means that this is known only from messages.
    private func cell(of entry: ValueSets.Entry, at index: Int, style: Style) -> Cell {
        guard states[index] != .down else { return Cell(glyph: "─", style: .crashed) }

        let node = NodeID(index)
        let heldCount = entry.ranges.count { $0.holders.contains(node) }
        if heldCount == 0 { return Cell(glyph: signs.missingValue, style: .faint) }
        if heldCount < entry.ranges.count { return Cell(glyph: "▒", style: .faint) }
        let isPresumed = entry.ranges.contains { $0.presumedHolders.contains(node) }
        return Cell(glyph: isPresumed ? signs.pick("□", "o", "o") : "■", style: style)
    }

    private func nameStyle(of index: Int) -> Style {
        index == selectedNode?.index ? .selected : states[index].sign(in: signs)?.style ?? .label
    }

    /// Writes the word `value` in the corner of a matrix, if there is room.
    private func drawHeading(on canvas: inout Canvas, in corner: Rect) {
        let heading = Self.corner
        guard heading.columns <= corner.columns else { return }
        let start = corner.endColumn - heading.columns
        canvas.write(heading, column: start, row: corner.row, style: .label)
    }

    // MARK: A row for each node

    /// Draws one block: the names of `nodes`, and a column for each entry.
    private func drawRows(
        of nodes: Range<Int>, on canvas: inout Canvas, in block: Rect
    ) -> [(place: Rect, value: ValueID)] {
        let entries = entries
        let (headings, gap, indent) = headings(of: entries, in: block)
        let firstRow = block.row + (headings.first?.count ?? 1)

        for (offset, index) in nodes.enumerated() {
            let row = firstRow + offset
            canvas.write(names[index], column: block.column, row: row, style: nameStyle(of: index))
            if let sign = states[index].sign(in: signs) {
                canvas[block.column + nameColumns - 2, row] = sign
            }
        }

        drawHeading(on: &canvas, in: block.leftmost(indent))
        var rest = block.droppingColumns(indent)
        return zip(entries, headings).map { entry, heading in
            let style = sets.style(of: entry)
            let place = rest.leftmost(heading.map(\.columns).reduce(0, max))
            canvas.write(heading.map { StyledText($0, sets.labelStyle(of: entry)) }, in: place)
            for (offset, index) in nodes.enumerated() {
                canvas[place.middle.column, firstRow + offset] = cell(
                    of: entry, at: index, style: style)
            }
            rest = rest.droppingColumns(place.columns + gap)
            return (place, ValueID(entry.values.upperBound))
        }
    }

    /// Returns the lines of each entry's heading, the gap between two entries, and the indent of
    /// the first entry.
    ///
    /// Headings with words, such as `left only`, need a gap of at least two cells, or they would
    /// read as one phrase. They take two lines if possible, else one, else their short form.
    private func headings(
        of entries: [ValueSets.Entry], in block: Rect
    ) -> (lines: [[String]], gap: Int, indent: Int) {
        let short = (lines: entries.map { [$0.heading] }, gap: 1, indent: nameColumns)
        guard entries.contains(where: { !$0.names.isEmpty }) else { return short }

        // In a single line, the corner must say that the columns are values.
        let tall = (lines: entries.map(\.tallHeading), indent: nameColumns)
        let wide = (
            lines: entries.map { [$0.label()] }, indent: max(nameColumns, Self.corner.columns)
        )
        let hasRoomForTwoLines = block.rows >= states.count + 2
        for (lines, indent) in hasRoomForTwoLines ? [tall, wide] : [wide] {
            let used = lines.reduce(indent) { $0 + $1.map(\.columns).reduce(0, max) }
            let gap = min(6, (block.columns - used) / max(1, entries.count - 1))
            if gap >= 2 { return (lines, gap, indent) }
        }
        return short
    }

    // MARK: A column for each node

    /// Draws one band: a column for each of `nodes`, and a row for each entry. The spacing is that
    /// for `slots` nodes, so that a shorter last band lines up with the others.
    private func drawColumns(
        of nodes: Range<Int>, on canvas: inout Canvas, in band: Rect, slots: Int
    ) -> [(place: Rect, value: ValueID)] {
        // If there is room, nodes are two columns apart, and a gap after each group makes them
        // easier to count.
        let gapCount = (slots - 1) / Self.groupSize
        let room = band.columns - Self.labelColumns - 3
        let step = 2 * slots - 1 + gapCount <= room ? 2 : 1
        let gap = slots + gapCount <= room ? 1 : 0
        let matrixColumns = (slots - 1) * step + 1 + gapCount * gap

        let entries = entries
        let wantedLabelColumns = entries.reduce(10) { max($0, $1.label().columns + 1) }
        let labelColumns = min(wantedLabelColumns, band.columns - matrixColumns)
        let columns = (0..<nodes.count).map {
            band.column + labelColumns + $0 * step + $0 / Self.groupSize * gap
        }

        drawHeading(on: &canvas, in: band.leftmost(labelColumns))
        for offset in stride(from: 0, to: nodes.count, by: Self.groupSize) {
            let name = names[nodes.lowerBound + offset]
            let column = columns[offset]
            guard column + name.columns <= band.endColumn else { continue }
            canvas.write(name, column: column, row: band.row, style: .label)
        }

        return entries.enumerated().map { offset, entry in
            let line = band.line(1 + offset)
            let style = sets.style(of: entry)
            drawLabel(of: entry, on: &canvas, in: line.leftmost(labelColumns))
            for (index, column) in zip(nodes, columns) {
                // The selected node is marked in the first row only.
                let isSelected = index == selectedNode?.index && offset == 0
                canvas[column, line.row] = cell(of: entry, at: index, style: style)
                if isSelected { canvas[column, line.row].style = .selected }
            }
            return (line, ValueID(entry.values.upperBound))
        }
    }

    /// Writes the label of an entry right-aligned in `place`, with a blank after it.
    private func drawLabel(of entry: ValueSets.Entry, on canvas: inout Canvas, in place: Rect) {
        let label = entry.label(within: place.columns - 1)
        canvas.write(
            label, column: max(place.column, place.endColumn - 1 - label.columns), row: place.row,
            style: sets.labelStyle(of: entry), width: place.columns)
    }

    // MARK: A list

    /// Draws a line for each entry: its label, a bar for the share of its holders, and their names.
    private func drawList(on canvas: inout Canvas) -> [(place: Rect, value: ValueID)] {
        let entries = entries
        let labelColumns = min(area.columns, entries.reduce(3) { max($0, $1.label().columns) } + 1)

        let total = max(1, sets.liveCount)
        let room = area.columns - labelColumns
        let spare = max(0, room - "\(total.grouped) of \(total.grouped) nodes".columns - 1)
        // If there are names, they need the room more than the bar, which gets at most a sixth.
        let barColumns = names.isEmpty ? spare : min(spare, room / 6)

        return entries.enumerated().map { offset, entry in
            let line = area.line(offset)
            let holders = entry.holders
            drawLabel(of: entry, on: &canvas, in: line.leftmost(labelColumns))

            let count = holders.count
            let filled = min(barColumns, max(count > 0 ? 1 : 0, count * barColumns / total))
            let bar = StyledText.bar(filled, of: barColumns, sets.style(of: entry), isThin: true)

            // The values of a merged entry may all have holders, although no node holds them all.
            let isScattered = count == 0 && entry.values.count > 1
            let words =
                isScattered ? "none has all" : words(for: holders, within: room - barColumns - 1)
            canvas.writeLine(bar + .label(" " + words), in: line.droppingColumns(labelColumns))
            return (line, ValueID(entry.values.upperBound))
        }
    }

    /// Returns the names of the holders, `RAND, SDC and 7 more`, or of the other live nodes if
    /// those are fewer, `all but MIT, UTAH`. If not even one name fits, returns `9 of 29 nodes`.
    private func words(for holders: NodeSet, within columns: Int) -> String {
        let count = holders.count
        let total = sets.liveCount
        guard count > 0 else { return "no node" }
        guard count < total else { return total == 1 ? "1 node" : "all \(total.grouped) nodes" }

        let listsHolders = 2 * count <= total
        let listedNodes = names.indices.lazy.filter {
            states[$0] != .down && holders.contains(NodeID($0)) == listsHolders
        }

        // Add one name after the other, and keep the last text that fits.
        var fitting = "\(count.grouped) of \(total.grouped) nodes"
        var list = listsHolders ? "" : "all but "
        var unnamedCount = listsHolders ? count : total - count
        for (offset, index) in listedNodes.enumerated() where list.columns <= columns {
            list += (offset > 0 ? ", " : "") + names[index]
            unnamedCount -= 1
            let text = unnamedCount > 0 ? "\(list) and \(unnamedCount.grouped) more" : list
            if text.columns <= columns { fitting = text }
        }
        return fitting
    }
}

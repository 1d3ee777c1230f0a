package import Engine
import Text

/// The holders of each value: a matrix in which every node can be identified, or else a list.
///
/// ```
///      0-30 31 32      value n0    n5    n10       0-30 ▰▰▰▰▰▰ all 29 nodes
///  n0  ■    ■  ·        0-30 ■■■■■ ■■■■■ ■■■         31 ▰▰▰▰▰▱ all but MIT, UTAH
///  n1  ■    ·  ·          31 ··■·· ■■■·· ■··         32 ▰▰▱▱▱▱ RAND, SDC and 7 more
/// ```
///
/// The form depends only on the area and the nodes, so it stays while values come and go.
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
    private var nameColumns = 0

    /// The least room for the numbers of values beside a column for each node.
    static let labelColumns = 5
    /// The number of columns that one name heads.
    private static let groupSize = 5
    /// The heading in the corner of a matrix.
    private static let corner = "value "

    package init(
        _ sets: ValueSets, in snapshot: ClusterSnapshot, glyphs: GlyphSet, selectedNode: NodeID?,
        area: Rect
    ) {
        (self.sets, self.selectedNode, self.area) = (sets, selectedNode, area)
        (states, signs) = (snapshot.nodeStates, ClusterGlyphs(glyphs))
        guard let short = ShortNames.of(snapshot) else { return }
        (names, nameColumns) = (short.names, short.columns + 2)
        let count = states.count
        var room = area.columns - Self.labelColumns
        if count > room { room -= room % Self.groupSize }
        guard area.rows >= 2, room > 0 else { return }
        let blockCount = (count + area.rows - 2) / (area.rows - 1)
        let bandCount = (count + room - 1) / room
        // The numbers of values that fit, if each has three digits.
        let inRows = (area.columns / blockCount - nameColumns - 2) / 4
        let hasHeading = short.areConsecutive && short.columns < Self.groupSize
        let inColumns = hasHeading ? area.rows / bandCount - 1 : 0
        if inRows >= max(2, min(inColumns, 6)) {
            form = .rows(blockCount: blockCount)
        } else if inColumns >= (bandCount == 1 ? 1 : 2) {
            form = .columns(bandCount: bandCount)
        }
    }

    /// True if the chart has a symbol for each node and value.
    package var isMatrix: Bool { form != .list }

    /// True if the matrix has the symbol for a node that holds only some values of a range.
    package var hasMixedRanges: Bool { isMatrix && entries.contains(where: \.isMixed) }

    /// The rows or columns for which the chart has room.
    private var entries: [ValueSets.Entry] {
        switch form {
        case .rows(let blockCount):
            let room = max(0, blockColumns(blockCount) - nameColumns)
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

    /// Draws the chart. Returns the places of the entries, each with its newest value.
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

    /// Divides the nodes into at most `count` parts of similar size.
    private func parts(_ count: Int, multipleOf unit: Int = 1) -> [Range<Int>] {
        let size = (states.count + count * unit - 1) / (count * unit) * unit
        return stride(from: 0, to: states.count, by: size).map { $0..<min($0 + size, states.count) }
    }

    private func cell(of entry: ValueSets.Entry, at index: Int, style: Style) -> Cell {
        guard states[index] != .down else { return Cell(glyph: "─", style: .crashed) }
        let node = NodeID(index)
        let count = entry.ranges.count { $0.holders.contains(node) }
        if count == 0 { return Cell(glyph: signs.missingValue, style: .faint) }
        if count < entry.ranges.count { return Cell(glyph: "▒", style: .faint) }
        let isPresumed = entry.ranges.contains { $0.presumedHolders.contains(node) }
        return Cell(glyph: isPresumed ? signs.pick("□", "o", "o") : "■", style: style)
    }

    private func nameStyle(of index: Int) -> Style {
        index == selectedNode?.index ? .selected : states[index].sign(in: signs)?.style ?? .label
    }

    /// Says that the numbers are values, in the corner of a matrix, if there is room.
    private func drawHeading(on canvas: inout Canvas, in corner: Rect) {
        let heading = Self.corner
        guard heading.columns <= corner.columns else { return }
        let start = corner.endColumn - heading.columns
        canvas.write(heading, column: start, row: corner.row, style: .label)
    }

    // MARK: A row for each node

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

    /// Returns the lines above each column, the gap between two columns, and the columns before the
    /// first. Words need more room than numbers, or the headings would read as one phrase.
    private func headings(
        of entries: [ValueSets.Entry], in block: Rect
    ) -> (lines: [[String]], gap: Int, indent: Int) {
        let short = (entries.map { [$0.heading] }, 1, nameColumns)
        guard entries.contains(where: { !$0.names.isEmpty }) else { return short }

        // In a single line, the corner must say that the columns are values.
        let tall = (lines: entries.map(\.tallHeading), indent: nameColumns)
        let wide = (
            lines: entries.map { [$0.label()] }, indent: max(nameColumns, Self.corner.columns)
        )
        for (lines, indent) in block.rows >= states.count + 2 ? [tall, wide] : [wide] {
            let used = lines.reduce(indent) { $0 + $1.map(\.columns).reduce(0, max) }
            let gap = min(6, (block.columns - used) / max(1, entries.count - 1))
            if gap >= 2 { return (lines, gap, indent) }
        }
        return short
    }

    // MARK: A column for each node

    /// Draws a band that has room for `slots` nodes.
    private func drawColumns(
        of nodes: Range<Int>, on canvas: inout Canvas, in band: Rect, slots: Int
    ) -> [(place: Rect, value: ValueID)] {
        // Gaps between the groups make the nodes easier to count.
        let (gapCount, room) = ((slots - 1) / Self.groupSize, band.columns - Self.labelColumns - 3)
        let step = 2 * slots - 1 + gapCount <= room ? 2 : 1
        let gap = slots + gapCount <= room ? 1 : 0
        let columnCount = (slots - 1) * step + 1 + gapCount * gap
        let entries = entries
        let wanted = entries.reduce(10) { max($0, $1.label().columns + 1) }
        let labelColumns = min(wanted, band.columns - columnCount)
        let columns = (0..<nodes.count).map {
            band.column + labelColumns + $0 * step + $0 / Self.groupSize * gap
        }
        drawHeading(on: &canvas, in: band.leftmost(labelColumns))
        for offset in stride(from: 0, to: nodes.count, by: Self.groupSize) {
            let (name, column) = (names[nodes.lowerBound + offset], columns[offset])
            guard column + name.columns <= band.endColumn else { continue }
            canvas.write(name, column: column, row: band.row, style: .label)
        }
        return entries.enumerated().map { offset, entry in
            let (line, style) = (band.line(1 + offset), sets.style(of: entry))
            drawLabel(of: entry, on: &canvas, in: line.leftmost(labelColumns))
            for (index, column) in zip(nodes, columns) {
                let isSelected = index == selectedNode?.index && offset == 0
                canvas[column, line.row] = cell(of: entry, at: index, style: style)
                if isSelected { canvas[column, line.row].style = .selected }
            }
            return (line, ValueID(entry.values.upperBound))
        }
    }

    private func drawLabel(of entry: ValueSets.Entry, on canvas: inout Canvas, in place: Rect) {
        let label = entry.label(within: place.columns - 1)
        canvas.write(
            label, column: max(place.column, place.endColumn - 1 - label.columns), row: place.row,
            style: sets.labelStyle(of: entry), width: place.columns)
    }

    // MARK: A list

    private func drawList(on canvas: inout Canvas) -> [(place: Rect, value: ValueID)] {
        let entries = entries
        let labelColumns = min(area.columns, entries.reduce(3) { max($0, $1.label().columns) } + 1)
        let total = max(1, sets.liveCount)
        let room = area.columns - labelColumns
        let spare = max(0, room - "\(total.grouped) of \(total.grouped) nodes".columns - 1)
        // Names need the room more than the bar.
        let cellCount = names.isEmpty ? spare : min(spare, room / 6)
        return entries.enumerated().map { offset, entry in
            let (line, holders) = (area.line(offset), entry.holders)
            drawLabel(of: entry, on: &canvas, in: line.leftmost(labelColumns))
            let count = holders.count
            let filled = min(cellCount, max(count > 0 ? 1 : 0, count * cellCount / total))
            let bar = StyledText.bar(filled, of: cellCount, sets.style(of: entry), isThin: true)
            let isScattered = count == 0 && entry.values.count > 1
            let words =
                isScattered ? "none has all" : words(for: holders, within: room - cellCount - 1)
            canvas.writeLine(bar + .label(" " + words), in: line.droppingColumns(labelColumns))
            return (line, ValueID(entry.values.upperBound))
        }
    }

    /// Returns the names of the holders or, if they are fewer, of the other live nodes. If not even
    /// one name fits, returns the number of holders.
    private func words(for holders: NodeSet, within columns: Int) -> String {
        let (count, total) = (holders.count, sets.liveCount)
        guard count > 0 else { return "no node" }
        guard count < total else { return total == 1 ? "1 node" : "all \(total.grouped) nodes" }
        var words = "\(count.grouped) of \(total.grouped) nodes"
        let namesHolders = 2 * count <= total
        let named = names.indices.lazy.filter {
            states[$0] != .down && holders.contains(NodeID($0)) == namesHolders
        }
        var (list, rest) = (namesHolders ? "" : "all but ", namesHolders ? count : total - count)
        for (offset, index) in named.enumerated() where list.columns <= columns {
            list += (offset > 0 ? ", " : "") + names[index]
            rest -= 1
            let longer = rest > 0 ? "\(list) and \(rest.grouped) more" : list
            if longer.columns <= columns { words = longer }
        }
        return words
    }
}

package import Engine
import Text

/// A matrix of nodes and values, in which no two nodes share a cell.
///
/// ```
///      0-30 31 32            n0        n10            0-30 ██████████ all
///  n0  ■    ■  ·             0123456789012            31   ████░░░░░░ 412
///  n1  ■    ·  ·        0-30 ■■■■■■■■■■■■■
///                         31 ··■··■■■··■··
/// ```
///
/// The form depends only on the area and the nodes, so it stays while values come and go.
package struct ValueSetChart {
    private enum Form {
        /// A row for each node, in blocks side by side.
        case rows(blockCount: Int)
        /// A column for each node, in bands one below the other.
        case columns(bandCount: Int)
        /// A bar for the number of nodes that hold each value.
        case shares
    }

    private let sets: ValueSets
    private let states: [NodeState]
    private let names: NodeNames
    private let signs: ClusterGlyphs
    private let selectedNode: NodeID?
    private let selectedName: String
    private let area: Rect
    private var form = Form.shares
    private var nameColumns = 0

    /// The least room for the numbers of values beside a column for each node.
    private static let labelColumns = 5

    package init(
        _ sets: ValueSets, in snapshot: ClusterSnapshot, glyphs: GlyphSet, selectedNode: NodeID?,
        area: Rect
    ) {
        (self.sets, self.selectedNode, self.area) = (sets, selectedNode, area)
        (states, names, signs) = (snapshot.nodeStates, snapshot.names, ClusterGlyphs(glyphs))
        selectedName = selectedNode.map(snapshot.label) ?? ""
        let (count, room) = (states.count, area.columns - Self.labelColumns)
        guard count > 0, area.rows >= 2, room > 0, count <= area.rows * room else { return }
        nameColumns = min(12, states.indices.reduce(0) { max($0, names[NodeID($1)].columns) }) + 2
        let blockCount = (count + area.rows - 2) / (area.rows - 1)
        let bandCount = (count + room - 1) / room
        // The numbers of values that fit, if each has three digits.
        let inRows = (area.columns / blockCount - nameColumns - 2) / 4
        let inColumns = area.rows / bandCount - 2
        if inRows >= max(2, min(inColumns, areNumbered ? 6 : 2)) {
            form = .rows(blockCount: blockCount)
        } else if inColumns >= (bandCount == 1 ? 1 : 2) {
            form = .columns(bandCount: bandCount)
        }
    }

    /// True if all names end in a digit, which can then head a column.
    private var areNumbered: Bool {
        states.indices.allSatisfy { names[NodeID($0)].last?.isNumber ?? false }
    }

    /// Draws the chart. Returns the places of the entries, each with its newest value.
    @discardableResult
    package func draw(on canvas: inout Canvas) -> [(place: Rect, value: ValueID)] {
        var places: [(place: Rect, value: ValueID)] = []
        switch form {
        case .rows(let blockCount):
            let width = area.columns / blockCount
            for (block, nodes) in parts(blockCount).enumerated() {
                let part = area.droppingColumns(block * width).leftmost(
                    width - (blockCount > 1 ? 1 : 0))
                places += drawRows(of: nodes, on: &canvas, in: part)
            }
        case .columns(let bandCount):
            let height = area.rows / bandCount
            for (band, nodes) in parts(bandCount).enumerated() {
                let part = area.droppingRows(band * height).highest(height)
                places += drawColumns(
                    of: nodes, on: &canvas, in: part, slots: parts(bandCount)[0].count)
            }
        case .shares: places = drawShares(on: &canvas)
        }
        return places
    }

    /// Divides the nodes into at most `count` parts of similar size.
    private func parts(_ count: Int) -> [Range<Int>] {
        let size = (states.count + count - 1) / count
        return stride(from: 0, to: states.count, by: size).map { $0..<min($0 + size, states.count) }
    }

    private func cell(of entry: ValueSets.Entry, at index: Int, style: Style) -> Cell {
        guard states[index] != .down else { return Cell(glyph: "─", style: .crashed) }
        let node = NodeID(index)
        let count = entry.ranges.count { $0.holders.contains(node) }
        if count == 0 { return Cell(glyph: signs.pick("·", "·", "."), style: .missing) }
        if count < entry.ranges.count { return Cell(glyph: "▒", style: .partlyInformed) }
        let isPresumed = entry.ranges.contains { $0.presumedHolders.contains(node) }
        return Cell(glyph: isPresumed ? signs.pick("□", "o", "o") : "■", style: style)
    }

    private func nameStyle(of index: Int) -> Style {
        index == selectedNode?.index ? .selected : states[index].sign(in: signs)?.style ?? .label
    }

    // MARK: A row for each node

    private func drawRows(
        of nodes: Range<Int>, on canvas: inout Canvas, in block: Rect
    ) -> [(place: Rect, value: ValueID)] {
        for (offset, index) in nodes.enumerated() {
            let row = block.row + 1 + offset
            let name = names[NodeID(index)].shortened(to: nameColumns - 2)
            canvas.write(name, column: block.column, row: row, style: nameStyle(of: index))
            if let sign = states[index].sign(in: signs) {
                canvas[block.column + nameColumns - 2, row] = sign
            }
        }
        var rest = block.droppingColumns(nameColumns)
        var entries = sets.entries(atMost: rest.columns / 2)
        while entries.reduce(-1, { $0 + $1.label().columns + 1 }) > rest.columns {
            entries = sets.entries(atMost: entries.count - 1)
        }
        return entries.map { entry in
            let (label, style) = (entry.label(), sets.style(of: entry))
            let place = rest.leftmost(label.columns)
            canvas.write(
                label, column: place.column, row: place.row,
                style: style == .followed ? .selected : .label)
            for (offset, index) in nodes.enumerated() {
                canvas[place.middle.column, place.row + 1 + offset] = cell(
                    of: entry, at: index, style: style)
            }
            rest = rest.droppingColumns(label.columns + 1)
            return (place, ValueID(entry.values.upperBound))
        }
    }

    // MARK: A column for each node

    /// Draws a band that has room for `slots` nodes.
    private func drawColumns(
        of nodes: Range<Int>, on canvas: inout Canvas, in band: Rect, slots: Int
    ) -> [(place: Rect, value: ValueID)] {
        let labelColumns = min(10, band.columns - slots)
        let plot = band.droppingColumns(labelColumns)
        let step = 2 * slots - 1 <= plot.columns ? 2 : 1
        // A gap after every five nodes makes them easier to count.
        let hasGaps = step == 1 && slots + (slots - 1) / 5 <= plot.columns
        let columns = (0..<nodes.count).map { plot.column + $0 * step + (hasGaps ? $0 / 5 : 0) }
        let headerRows = 2
        drawHeader(of: nodes, at: columns, on: &canvas, in: plot.highest(headerRows))
        return sets.entries(atMost: band.rows - headerRows).enumerated().map { offset, entry in
            let (line, style) = (band.line(headerRows + offset), sets.style(of: entry))
            drawLabel(of: entry, on: &canvas, in: line.leftmost(labelColumns))
            for (index, column) in zip(nodes, columns) {
                canvas[column, line.row] = cell(of: entry, at: index, style: style)
            }
            return (line, ValueID(entry.values.upperBound))
        }
    }

    /// Draws the last digit of each node below the name of every tenth node. Names without numbers
    /// have their initials below the name of the selected node.
    private func drawHeader(
        of nodes: Range<Int>, at columns: [Int], on canvas: inout Canvas, in header: Rect
    ) {
        let areNumbered = areNumbered
        var free = header.column
        for (index, column) in zip(nodes, columns) {
            let name = names[NodeID(index)]
            canvas.write(
                String(areNumbered ? name.suffix(1) : name.prefix(1)), column: column,
                row: header.endRow - 1, style: nameStyle(of: index), width: 1)
            if !areNumbered, index == selectedNode?.index {
                drawPointer(to: column, on: &canvas, in: header)
            }
            guard areNumbered, index == nodes.lowerBound || name.last == "0", column >= free,
                column + name.columns <= header.endColumn
            else { continue }
            canvas.write(name, column: column, row: header.row, style: .label)
            free = column + name.columns + 1
        }
    }

    /// Marks the column of the selected node, with its name on the side that has more room.
    private func drawPointer(to column: Int, on canvas: inout Canvas, in header: Rect) {
        canvas[column, header.row] = Cell(glyph: signs.pick("▾", "v", "v"), style: .label)
        let (before, after) = (column - header.column - 1, header.endColumn - column - 2)
        let name = selectedName.shortened(to: max(0, before, after))
        let start = name.columns <= after ? column + 2 : column - 1 - name.columns
        canvas.write(name, column: start, row: header.row, style: .label)
    }

    private func drawLabel(of entry: ValueSets.Entry, on canvas: inout Canvas, in place: Rect) {
        let label = entry.label(within: place.columns)
        canvas.write(
            label, column: max(place.column, place.endColumn - 1 - label.columns), row: place.row,
            style: sets.style(of: entry) == .followed ? .selected : .metric, width: place.columns)
    }

    // MARK: Many nodes

    private func drawShares(on canvas: inout Canvas) -> [(place: Rect, value: ValueID)] {
        let entries = sets.entries(atMost: area.rows)
        let labelColumns = min(area.columns, entries.reduce(4) { max($0, $1.label().columns) } + 1)
        let total = max(1, sets.liveCount)
        let cellCount = max(0, area.columns - labelColumns - "\(total.grouped) nodes".columns - 1)
        return entries.enumerated().map { offset, entry in
            let line = area.line(offset)
            drawLabel(of: entry, on: &canvas, in: line.leftmost(labelColumns))
            // For merged ranges, these are the nodes that hold all of them.
            let first = entry.ranges[entry.ranges.startIndex].holders
            let count = entry.ranges.dropFirst().reduce(first) { $0.intersection($1.holders) }.count
            let filled = min(cellCount, max(count > 0 ? 1 : 0, count * cellCount / total))
            let bar = StyledText.bar(filled, of: cellCount, sets.style(of: entry), isThin: true)
            canvas.writeLine(
                bar + .label(" " + count.grouped("node")), in: line.droppingColumns(labelColumns))
            return (line, ValueID(entry.values.upperBound))
        }
    }
}

import Engine
import Text

/// The form `rowPerNode`, here in two blocks:
///
/// ```
///      0-30 31 32       0-30 31 32
///  n0  ■    ■  ·    n2  ■    ■  ■
///  n1  ■    ·  ·    n3  ■    ·  ■
/// ```
///
/// During a partition, an entry can instead gather values by who holds them. If their numbers are
/// not consecutive (3, 5, 8), its heading names the holders: `all nodes`, or `left only` for the
/// left side of the partition. Such headings have three layouts:
///
/// ```
///  two lines           one line                     short
///      all    left
///      nodes  only         all nodes  left only         all left
///  n0    ■      ■      n0      ■          ■         n0   ■    ■
/// ```
///
/// If there is room above the names, the top left corner of a block shows the word `value`.
extension ValueSetChart {
    /// The least gap between headings with words, such as `left only`. With a single blank, they
    /// would read as one phrase.
    private static let minWordGap = 2
    /// The widest gap between such headings, however much room there is.
    private static let maxWordGap = 6

    private struct Headings {
        /// Element i holds the lines of the heading of entry i. All have equally many lines.
        let lines: [[String]]
        /// The columns before the first heading.
        let indent: Int
        /// The free columns between two headings.
        var gap = 1
    }

    /// Returns the entries whose short headings fit side by side into a block.
    func entriesThatFitBlock(blockCount: Int) -> [ValueSets.Entry] {
        let room = max(0, blockColumns(blockCount: blockCount) - nameColumns)
        func width(of entries: [ValueSets.Entry]) -> Int {
            let gapCount = entries.count - 1
            return entries.reduce(0) { $0 + $1.shortHeading.displayWidth } + gapCount
        }

        // An entry takes at least two columns: a digit and a gap. Start with as many as could fit,
        // and merge them into ever fewer until the headings do fit.
        var entries = sets.entries(atMost: room / 2)
        while width(of: entries) > room { entries = sets.entries(atMost: entries.count - 1) }
        return entries
    }

    /// Returns the width of a block, without the gap that separates it from the next.
    private func blockColumns(blockCount: Int) -> Int {
        let gap = blockCount > 1 ? 1 : 0
        return area.columns / blockCount - gap
    }

    func drawRows(blockCount: Int, on canvas: inout Canvas) -> [EntryPlace] {
        let blockDistance = area.columns / blockCount
        let width = blockColumns(blockCount: blockCount)

        var places: [EntryPlace] = []
        for (number, nodes) in nodeChunks(atMost: blockCount).enumerated() {
            let block = area.droppingColumns(number * blockDistance).leftColumns(width)
            places += drawBlock(of: nodes, on: &canvas, in: block)
        }
        return places
    }

    private func drawBlock(of nodes: Range<Int>, on canvas: inout Canvas, in block: Rect)
        -> [EntryPlace]
    {
        let entries = entries
        let headings = headings(of: entries, in: block)
        let headingRows = headings.lines.first?.count ?? 1
        let firstNodeRow = block.row + headingRows

        let signColumn = block.column + nameColumns - Self.columnsAfterName
        for (offset, index) in nodes.enumerated() {
            let row = firstNodeRow + offset
            canvas.write(names[index], column: block.column, row: row, style: nameStyle(of: index))
            if let sign = states[index].sign(in: clusterGlyphs) { canvas[signColumn, row] = sign }
        }
        drawCornerHeading(on: &canvas, in: block.leftColumns(headings.indent))

        // The symbols stand below the middle of the heading.
        var places: [EntryPlace] = []
        var rest = block.droppingColumns(headings.indent)
        for (entry, lines) in zip(entries, headings.lines) {
            let place = rest.leftColumns(Self.width(ofHeading: lines))
            canvas.write(lines.map { StyledText($0, sets.labelStyle(of: entry)) }, in: place)

            let style = sets.style(of: entry)
            for (offset, index) in nodes.enumerated() {
                let symbol = cell(of: entry, at: index, style: style)
                canvas[place.middle.column, firstNodeRow + offset] = symbol
            }

            places.append((place, entry.newestValue))
            rest = rest.droppingColumns(place.columns + headings.gap)
        }
        return places
    }

    private func nameStyle(of index: Int) -> Style {
        if index == selectedNode?.index { return .selected }
        return states[index].sign(in: clusterGlyphs)?.style ?? .label
    }

    /// Returns the headings of `entries` in the first layout that fits: two lines, one line, or
    /// short. Headings that are all numbers, such as `0-30`, get the short layout.
    private func headings(of entries: [ValueSets.Entry], in block: Rect) -> Headings {
        let short = Headings(lines: entries.map { [$0.shortHeading] }, indent: nameColumns)
        let namesHolders = entries.contains(where: \.isNonConsecutive)
        guard namesHolders else { return short }

        // Two lines are used only if all nodes of the cluster would fit below them.
        let hasRoomForTwoLines = block.rows >= states.count + 2
        let twoLines = Headings(lines: entries.map(\.twoLineHeading), indent: nameColumns)
        if hasRoomForTwoLines, let spaced = Self.spacedOut(twoLines, in: block) { return spaced }

        // The indent leaves room for the word "value" in the top left corner.
        let oneLine = Headings(
            lines: entries.map { [$0.label()] },
            indent: max(nameColumns, Self.cornerHeading.displayWidth))
        return Self.spacedOut(oneLine, in: block) ?? short
    }

    /// Returns `headings` with the widest gap that `block` allows, up to `maxWordGap`; nil if that
    /// is less than `minWordGap`.
    private static func spacedOut(_ headings: Headings, in block: Rect) -> Headings? {
        let usedColumns = headings.lines.reduce(headings.indent) { $0 + width(ofHeading: $1) }
        let gapCount = max(1, headings.lines.count - 1)
        let gap = min(maxWordGap, (block.columns - usedColumns) / gapCount)
        guard gap >= minWordGap else { return nil }
        return Headings(lines: headings.lines, indent: headings.indent, gap: gap)
    }

    private static func width(ofHeading lines: [String]) -> Int {
        lines.map(\.displayWidth).reduce(0, max)
    }
}

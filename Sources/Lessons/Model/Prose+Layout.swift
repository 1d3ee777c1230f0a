package import Engine
import Formats
import Text

/// Turning the text into lines for the screen.
extension Prose {
    /// A line of a paragraph, or a row of a table.
    package struct Line {
        package let text: String
        /// True for the first row of a table that has several columns.
        package var isHeader = false
        /// True if the paragraph continues in the next line.
        package var isContinued = false
    }

    /// A space at which a paragraph is not wrapped. The finished lines have plain spaces instead.
    private static let noBreakSpace = "\u{A0}"
    /// The width, in columns of the screen, up to which the cells of a table are aligned.
    private static let maxTableWidth = 200
    /// The spaces between the columns of a table.
    private static let columnGap = 3

    /// Returns all lines. Paragraphs are wrapped to `width`; tables are not.
    package func lines(width: Int, _ readings: Readings) -> [String] {
        Self.layout(blocks, width: width, readings).map(\.text)
    }

    /// Returns the first lines: at least as many as a screen has room for. Only the start of the
    /// text is laid out, so a huge text takes no longer.
    package func visibleLines(width: Int, _ readings: Readings) -> [Line] {
        Self.layout(visibleStart, width: width, readings)
    }

    /// Returns the text in one line, as far as a screen has room for it.
    package func singleLineText(_ readings: Readings) -> String {
        visibleLines(width: .max, readings).map(\.text).joined(separator: " ")
    }

    // MARK: Paragraphs and tables

    private static func layout(_ blocks: [Block], width: Int, _ readings: Readings) -> [Line] {
        blocks.flatMap { block -> [Line] in
            switch block {
            case .paragraph(let parts, let marker, let indent):
                // A number and its unit stay in one line.
                let text = text(of: parts, readings, spaceInValues: noBreakSpace)
                return layout(paragraph: text, marker: marker, indent: indent, width: width)
            case .table(let rows, let alignments):
                return layout(table: rows.map { cellTexts(of: $0, readings) }, alignments)
            }
        }
    }

    private static func layout(paragraph text: String, marker: String, indent: String, width: Int)
        -> [Line]
    {
        let wrapped = text.wrapped(to: width - marker.displayWidth)
        var lines = wrapped.enumerated().map { index, line in
            let prefix = index == 0 ? marker : indent
            return prefix + line
        }

        // Rows are scarce, so further lines are indented only if that takes no additional row. To
        // find out, wrap the marker and the text together at the full width.
        if !marker.isEmpty {
            let unbreakableMarker = marker.replacing(" ", with: noBreakSpace)
            let unindented = (unbreakableMarker + text.trimmed).wrapped(to: width)
            if unindented.count < lines.count { lines = unindented }
        }

        return lines.enumerated().map { index, line in
            Line(
                text: line.replacing(noBreakSpace, with: " "), isContinued: index < lines.count - 1)
        }
    }

    private static func layout(table rows: [[String]], _ alignments: [MarkdownBlock.Alignment])
        -> [Line]
    {
        var columnWidths = [Int](repeating: 0, count: rows.map(\.count).max() ?? 0)
        for row in rows {
            for (column, cell) in row.enumerated() {
                columnWidths[column] = max(columnWidths[column], cell.displayWidth)
            }
        }

        return rows.enumerated().map { index, cells in
            Line(
                text: aligned(cells, to: columnWidths, alignments),
                isHeader: index == 0 && columnWidths.count > 1)
        }
    }

    private static func aligned(
        _ cells: [String], to columnWidths: [Int], _ alignments: [MarkdownBlock.Alignment]
    ) -> String {
        var line = ""
        var widthLeft = maxTableWidth
        for (column, cell) in cells.enumerated() {
            let width = columnWidths[column]
            let room = min(width, widthLeft)
            let alignment = column < alignments.count ? alignments[column] : .left
            let leadingSpaceCount =
                switch alignment {
                case .left: 0
                case .center: (room - cell.displayWidth) / 2
                case .right: room - cell.displayWidth
                }

            let indentedCell = String(repeating: " ", count: max(0, leadingSpaceCount)) + cell
            line += indentedCell.padded(to: min(width + columnGap, widthLeft))
            widthLeft -= width + columnGap
        }
        return line.trimmingTrailingBlanks
    }

    // MARK: Placeholders

    private static func cellTexts(of row: Row, _ readings: Readings) -> [String] {
        row.map { text(of: $0, readings).replacingBytes(of: noBreakSpace, with: " ") }
    }

    /// Joins `parts`, with a value such as `300 ms` in place of each placeholder, and with control
    /// characters escaped.
    private static func text(of parts: [Part], _ readings: Readings, spaceInValues: String = " ")
        -> String
    {
        let texts = parts.map { part in
            switch part {
            case .text(let text): text
            case .placeholder(let quantity):
                quantity.metric.text(of: readings[quantity]).replacing(" ", with: spaceInValues)
            }
        }
        return texts.joined().terminalEscaped
    }

    // MARK: The visible start

    /// The start of the text: more rows and characters than any screen shows.
    private var visibleStart: [Block] {
        var budget = Budget()
        return blocks.prefix(Budget.maxBlockCount).map { budget.take($0) }
    }

    /// The amount of text that may still be kept. All blocks draw on one budget.
    private struct Budget {
        static let maxBlockCount = 20
        /// The cost of a part apart from its text, so that placeholders use up the budget too.
        private static let bytesPerPart = 4

        var tableRowsLeft = 20
        var bytesLeft = 8_000

        /// Returns as much of `block` as the budget covers, and deducts it.
        mutating func take(_ block: Block) -> Block {
            switch block {
            case .paragraph(let parts, let marker, let indent):
                return .paragraph(take(parts), marker: marker, indent: indent)
            case .table(let rows, let alignments):
                // Each cell takes at least one column of the screen, so a row cannot show more
                // cells than `maxTableWidth`, which is in such columns.
                let maxCellCount = Prose.maxTableWidth
                var keptRows: [Row] = []
                for row in rows.prefix(tableRowsLeft) {
                    keptRows.append(row.prefix(maxCellCount).map { cell in take(cell) })
                }
                tableRowsLeft -= keptRows.count
                return .table(keptRows, alignments)
            }
        }

        /// Returns the parts of a paragraph or a cell until the bytes are used up.
        private mutating func take(_ parts: [Part]) -> [Part] {
            var kept: [Part] = []
            for part in parts {
                guard bytesLeft > 0 else { break }
                bytesLeft -= Self.bytesPerPart
                if case .text(let text) = part {
                    // A single part may be huge too: `clipped` keeps a screenful of it.
                    kept.append(.text(text.clipped))
                    bytesLeft -= text.utf8.count
                } else {
                    kept.append(part)
                }
            }
            return kept
        }
    }
}

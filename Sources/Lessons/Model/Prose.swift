import ArgumentParser
package import Engine
import Formats
import Text

/// Text of a lesson, with placeholders such as `{max}` for numbers from the run.
package struct Prose: Hashable, Sendable {
    private enum Part: Hashable {
        case text(String)
        case placeholder(Quantity)
    }

    private enum Block: Hashable {
        /// A paragraph, with the text before its first line, and before its further lines.
        case paragraph([Part], marker: String, indent: String)
        /// Rows of cells. A code block is a table of one column.
        case table([[[Part]]], [MarkdownBlock.Alignment])
    }

    /// The place of a text on a screen of 80x24.
    struct TextAreaSize: Hashable {
        var columns = Chapter.textColumns
        var rows = Chapter.textRows
    }

    private var blocks: [Block] = []
    private(set) var availableSize = TextAreaSize()
    /// The first line in the lesson; 0 if the text is empty.
    private(set) var line = 0
    /// The parts of the source that are not shown as on GitHub.
    private(set) var remarks: [LessonError] = []

    /// The line of the first paragraph with a hard line break; nil if there is none.
    private var breakLine: Int?
    private var joinsLines = false

    package var isEmpty: Bool { blocks.isEmpty }

    var quantities: [Quantity] {
        let parts: [Part] = blocks.flatMap { block in
            switch block {
            case .paragraph(let parts, _, _): parts
            case .table(let rows, _): Array(rows.joined().joined())
            }
        }
        return parts.compactMap {
            if case .placeholder(let quantity) = $0 { quantity } else { nil }
        }
    }

    /// A line of a paragraph, or a row of a table.
    package struct Line {
        package let text: String
        /// True for the first row of a table that has several columns.
        package var isHeader = false
        /// True if the paragraph continues in the next line.
        package var isContinued = false
    }

    /// Returns all lines. Paragraphs are wrapped to `width`; tables are not.
    package func lines(width: Int, _ readings: Readings) -> [String] {
        Self.layout(blocks, width: width, readings).map(\.text)
    }

    /// Returns at least the lines that a screen has room for. The time does not grow with the rest
    /// of the text.
    package func visibleLines(width: Int, _ readings: Readings) -> [Line] {
        Self.layout(opening, width: width, readings)
    }

    /// Returns the text in one line, as far as a screen has room for it.
    package func singleLineText(_ readings: Readings) -> String {
        visibleLines(width: .max, readings).map(\.text).joined(separator: " ")
    }

    /// The start of the text: more rows and characters than any screen shows.
    private var opening: [Block] {
        var (result, rowsLeft, bytesLeft) = ([Block](), 20, 8_000)
        func shortened(_ parts: [Part]) -> [Part] {
            var kept: [Part] = []
            for part in parts {
                guard bytesLeft > 0 else { break }
                bytesLeft -= 4
                if case .text(let text) = part {
                    kept.append(.text(text.clipped))
                    bytesLeft -= text.utf8.count
                } else {
                    kept.append(part)
                }
            }
            return kept
        }
        for block in blocks.prefix(rowsLeft) {
            switch block {
            case .paragraph(let parts, let marker, let indent):
                result.append(.paragraph(shortened(parts), marker: marker, indent: indent))
            case .table(let rows, let alignments):
                let shown = rows.prefix(rowsLeft)
                rowsLeft -= shown.count
                let cells = shown.map { row in row.prefix(Self.widestTable).map { shortened($0) } }
                result.append(.table(cells, alignments))
            }
        }
        return result
    }

    /// The column beyond which no screen shows a table, so that cells are not aligned.
    private static let widestTable = 200

    private static func layout(_ blocks: [Block], width: Int, _ readings: Readings) -> [Line] {
        blocks.flatMap { block -> [Line] in
            switch block {
            case .paragraph(let parts, let marker, let indent):
                // A number and its unit stay in one line.
                let text = text(of: parts, readings, space: "\u{A0}")
                return layout(paragraph: text, marker: marker, indent: indent, width: width)
            case .table(let rows, let alignments):
                let cells = rows.map { row in
                    row.map { text(of: $0, readings).replacingBytes(of: "\u{A0}", with: " ") }
                }
                return layout(table: cells, alignments)
            }
        }
    }

    private static func layout(paragraph text: String, marker: String, indent: String, width: Int)
        -> [Line]
    {
        let wrapped = text.wrapped(to: width - marker.displayWidth)
        var lines = wrapped.enumerated().map { ($0 == 0 ? marker : indent) + $1 }
        // Rows are scarce, so further lines are indented only if that takes no additional row.
        if !marker.isEmpty, case let glued = marker.replacing(" ", with: "\u{A0}"),
            case let flush = (glued + text.trimmed).wrapped(to: width), flush.count < lines.count
        {
            lines = flush
        }
        return lines.enumerated().map { index, line in
            Line(text: line.replacing("\u{A0}", with: " "), isContinued: index < lines.count - 1)
        }
    }

    private static func layout(table rows: [[String]], _ alignments: [MarkdownBlock.Alignment])
        -> [Line]
    {
        var widths = [Int](repeating: 0, count: rows.map(\.count).max() ?? 0)
        for row in rows {
            for (column, cell) in row.enumerated() {
                widths[column] = max(widths[column], cell.displayWidth)
            }
        }
        return rows.enumerated().map { index, row -> Line in
            var (line, room) = ("", widestTable)
            for (column, (cell, width)) in zip(row, widths).enumerated() {
                let alignment = column < alignments.count ? alignments[column] : .left
                let gap = alignment == .left ? 0 : min(width, room) - cell.displayWidth
                line += ("".padded(to: alignment == .center ? gap / 2 : gap) + cell)
                    .padded(to: min(width + 3, room))
                room -= width + 3
            }
            return Line(text: line.trimmingTrailingBlanks, isHeader: index == 0 && widths.count > 1)
        }
    }

    private static func text(of parts: [Part], _ readings: Readings, space: String = " ") -> String
    {
        parts.map { part in
            switch part {
            case .text(let text): text
            case .placeholder(let quantity):
                quantity.metric.text(of: readings[quantity]).replacing(" ", with: space)
            }
        }.joined().terminalEscaped
    }
}

extension Prose {
    /// Creates the text of `source`, in a chapter whose clusters have the names `scenes`.
    /// Hard line breaks become spaces if `room` has too few rows for them.
    init(_ source: some Collection<MarkdownBlock>, scenes: [String], in room: TextAreaSize)
        throws(LessonError)
    {
        self.availableSize = room
        try read(source, scenes)
        guard let breakLine, lines(width: room.columns, [:]).count > room.rows else { return }
        (blocks, remarks, joinsLines) = ([], [], true)
        try read(source, scenes)
        remarks.append(
            LessonError(
                line: breakLine, "the text has no room for its line breaks: they are left out"))
    }

    private mutating func read(_ source: some Collection<MarkdownBlock>, _ scenes: [String])
        throws(LessonError)
    {
        for block in source {
            if blocks.isEmpty { line = block.line }
            switch block.kind {
            case .code(let lines) where block.text == "math":
                try add("$$\(lines.joined(separator: " "))$$", of: block, scenes)
            case .code(let code):
                let lines = code.map(\.precomposed)
                if let remark = Self.remarksOnCode[block.text]
                    ?? lines.joined().remarkOnCombiningMark
                {
                    remarks.append(LessonError(line: block.line, remark))
                }
                blocks.append(.table(lines.map { [[.text($0)]] }, []))
            case .row(let alignments): try add(row: block, alignments, scenes)
            case .heading, .paragraph, .task: try add(block.text, of: block, scenes)
            }
        }
    }

    /// The remarks on code blocks, by their language.
    private static let remarksOnCode = [
        "gossip": "this block is shown, and not run: begin its chapter with '## '",
        "mermaid": "a diagram cannot be shown: its source stands in its place",
    ]

    /// Adds a paragraph, and another after each hard line break.
    private mutating func add(_ source: String, of block: MarkdownBlock, _ scenes: [String])
        throws(LessonError)
    {
        let text = inline(source, of: block, scenes)
        let lines = (joinsLines ? text.onOneLine : text)[...].split(atScalars: { $0 == "\n" })
        if lines.count > 1 { breakLine = breakLine ?? block.line }
        for (index, line) in lines.enumerated() {
            let parts = try LessonError.attributingToLine(block.line) {
                try Self.parts(of: line, scenes)
            }
            let marker = index == 0 ? block.firstLinePrefix : block.continuationPrefix
            blocks.append(.paragraph(parts, marker: marker, indent: block.continuationPrefix))
        }
    }

    /// Adds a row to the last table, or begins a table if `alignments` are given.
    private mutating func add(
        row block: MarkdownBlock, _ alignments: [MarkdownBlock.Alignment]?, _ scenes: [String]
    ) throws(LessonError) {
        let cells = block.text.tableCells.map { inline($0, of: block, scenes).onOneLine }
        let row = try LessonError.attributingToLine(block.line) {
            try cells.map { try Self.parts(of: $0[...], scenes) }
        }
        var table = (rows: [[[Part]]](), alignments: alignments ?? [])
        if alignments == nil, case .table(let rows, let alignments)? = blocks.last {
            // The rows must have one owner, or each further row would copy them.
            table = (rows, alignments)
            blocks.removeLast()
        }
        if row.count > table.rows.first?.count ?? .max {
            let remark = "GitHub hides the cells beyond the header's: write \\| for a bar in a cell"
            remarks.append(LessonError(line: block.line, remark))
        }
        table.rows.append(row)
        blocks.append(.table(table.rows, table.alignments))
    }

    /// Returns `source` without its markup, and keeps the remarks on it.
    private mutating func inline(_ source: String, of block: MarkdownBlock, _ scenes: [String])
        -> String
    {
        let inline = InlineText(source, in: block) {
            Quantity.canParse($0.withASCIIPunctuation, sceneNames: scenes)
        }
        remarks += inline.remarks
        return inline.text
    }

    /// Returns true if `text` ends like TeX before an argument: `\frac`, `e^`.
    private static func followsTeX(_ text: Substring.UnicodeScalarView) -> Bool {
        let name = text.reversed().prefix { $0.properties.isAlphabetic }
        return (name.isEmpty ? "^_" : "\\").unicodeScalars.contains(
            text.dropLast(name.count).last ?? " ")
    }

    /// Splits the text of an `InlineText` at its placeholders.
    private static func parts(of text: Substring, _ scenes: [String]) throws -> [Part] {
        let pieces = text.unicodeScalars.split(
            separator: InlineText.placeholderMark, omittingEmptySubsequences: false)
        return try pieces.map { String(Substring($0)) }.enumerated().map { index, piece in
            guard !index.isMultiple(of: 2) else { return .text(piece) }
            guard piece != "{" else {
                throw ValidationError("the placeholder has no end: add }, or write \\{ for a brace")
            }
            do {
                return .placeholder(
                    try Quantity(parsing: piece.withASCIIPunctuation, sceneNames: scenes))
            } catch  where followsTeX(pieces[index - 1]) {
                throw ValidationError(
                    "'{\(piece.prefix(30))}' is no metric: put a formula between $ signs")
            }
        }
    }
}

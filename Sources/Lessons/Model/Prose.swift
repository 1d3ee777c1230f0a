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
        case paragraph([Part])
        /// Rows of cells. A code block is a table of one column.
        case table([[[Part]]])
    }

    private var blocks: [Block] = []
    /// The first line in the lesson; 0 if the text is empty.
    private(set) var line = 0

    package var isEmpty: Bool { blocks.isEmpty }

    var quantities: [Quantity] {
        let parts: [Part] = blocks.flatMap { block in
            switch block {
            case .paragraph(let parts): parts
            case .table(let rows): Array(rows.joined().joined())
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
    package func layout(width: Int, _ readings: Readings) -> [Line] {
        Self.layout(opening, width: width, readings)
    }

    /// Returns the text in one line, as far as a screen has room for it.
    package func text(_ readings: Readings) -> String {
        layout(width: .max, readings).map(\.text).joined(separator: " ")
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
            case .paragraph(let parts): result.append(.paragraph(shortened(parts)))
            case .table(let rows):
                let shown = rows.prefix(rowsLeft)
                rowsLeft -= shown.count
                let cells = shown.map { row in row.prefix(Self.widestTable).map { shortened($0) } }
                result.append(.table(cells))
            }
        }
        return result
    }

    /// The column beyond which no screen shows a table, so that cells are not aligned.
    private static let widestTable = 200

    private static func layout(_ blocks: [Block], width: Int, _ readings: Readings) -> [Line] {
        blocks.flatMap { block -> [Line] in
            switch block {
            case .paragraph(let parts):
                // A number and its unit stay in one line.
                let lines = text(of: parts, readings, space: "\u{A0}").wrapped(to: width)
                return lines.enumerated().map { index, line in
                    Line(
                        text: line.replacing("\u{A0}", with: " "),
                        isContinued: index < lines.count - 1)
                }
            case .table(let rows):
                return layout(table: rows.map { $0.map { text(of: $0, readings) } })
            }
        }
    }

    private static func layout(table rows: [[String]]) -> [Line] {
        var widths = [Int](repeating: 0, count: rows.map(\.count).max() ?? 0)
        for row in rows {
            for (column, cell) in row.enumerated() {
                widths[column] = max(widths[column], cell.columns)
            }
        }
        return rows.enumerated().map { index, row -> Line in
            var (line, room) = ("", widestTable)
            for (cell, width) in zip(row, widths) {
                line += cell.padded(to: min(width + 3, room))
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
        }.joined().withoutMarkup.visible
    }
}

extension Prose {
    /// Creates the text of `source`, in a chapter whose clusters have the names `scenes`.
    init(_ source: some Sequence<MarkdownBlock>, scenes: [String]) throws(LessonError) {
        var lastRow = 0
        for block in source {
            if blocks.isEmpty { line = block.line }
            switch block.kind {
            case .code(let lines): blocks.append(.table(lines.map { [[.text("`\($0)`")]] }))
            case .row:
                let cells = block.text.dropFirst().dropLast(block.text.hasSuffix("|") ? 1 : 0)
                    .split(separator: "|", omittingEmptySubsequences: false)
                let row = try LessonError.at(block.line) {
                    try cells.map { try Self.parts(of: $0.trimmed, scenes) }
                }
                // One line may lie between two rows: the rule below the header.
                var rows: [[[Part]]] = []
                if block.line <= lastRow + 2, case .table(let previous)? = blocks.last {
                    // The rows must have one owner, or each further row would copy them.
                    rows = previous
                    blocks.removeLast()
                }
                rows.append(row)
                blocks.append(.table(rows))
                lastRow = block.line
            case .heading, .paragraph, .task:
                let parts = try LessonError.at(block.line) {
                    try Self.parts(of: block.text, scenes)
                }
                blocks.append(.paragraph(parts))
            }
        }
    }

    /// Splits `text` at its placeholders: braces around a word, outside of code and escapes.
    private static func parts(of text: String, _ scenes: [String]) throws -> [Part] {
        guard text.utf8.contains(UInt8(ascii: "{")) else { return [.text(text)] }
        var (parts, plain, isCode) = ([Part](), "", false)
        var rest = text[...]
        while let character = rest.popFirst() {
            if character == "`" { isCode.toggle() }
            guard character == "{", !isCode, plain.last != "\\",
                rest.first(where: { $0 != " " })?.isLetter == true
            else {
                plain.append(character)
                continue
            }
            guard let end = rest.firstIndex(of: "}"), !rest[..<end].contains("{") else {
                throw ValidationError("the placeholder has no end: add }, or write \\{ for a brace")
            }
            let quantity = try Quantity(parsing: rest[..<end].withoutTypography, scenes: scenes)
            parts += [.text(plain), .placeholder(quantity)]
            (plain, rest) = ("", rest[end...].dropFirst())
        }
        return parts + [.text(plain)]
    }
}

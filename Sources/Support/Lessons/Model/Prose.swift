import ArgumentParser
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

    /// Returns the lines on a screen. Paragraphs are wrapped to `width`; tables are not.
    package func lines(width: Int, _ readings: Readings) -> [String] {
        layout(width: width, readings).map(\.text)
    }

    /// Like `lines`, with a mark on the first row of each table that has several columns.
    package func layout(width: Int, _ readings: Readings) -> [(text: String, isHeader: Bool)] {
        blocks.flatMap { block -> [(text: String, isHeader: Bool)] in
            switch block {
            case .paragraph(let parts):
                // A number and its unit stay in one line.
                return Self.text(of: parts, readings, space: "\u{A0}").wrapped(to: width)
                    .map { ($0.replacing("\u{A0}", with: " "), false) }
            case .table(let rows):
                let cells = rows.map { $0.map { Self.text(of: $0, readings) } }
                let widths = (0..<(cells.map(\.count).max() ?? 0)).map { column in
                    cells.map { column < $0.count ? $0[column].columns : 0 }.max() ?? 0
                }
                return cells.enumerated().map { index, row in
                    let line = zip(row, widths).map { $0.padded(to: $1 + 3) }.joined()
                    return (line.trimmingTrailingBlanks, index == 0 && widths.count > 1)
                }
            }
        }
    }

    /// Returns the text in one line.
    package func text(_ readings: Readings) -> String {
        lines(width: .max, readings).joined(separator: " ")
    }

    private static func text(of parts: [Part], _ readings: Readings, space: String = " ") -> String
    {
        parts.map { part in
            switch part {
            case .text(let text): text
            case .placeholder(let quantity):
                quantity.measure.text(of: readings[quantity]).replacing(" ", with: space)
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
                if case .table(let rows)? = blocks.last, block.line <= lastRow + 2 {
                    blocks[blocks.count - 1] = .table(rows + [row])
                } else {
                    blocks.append(.table([row]))
                }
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
            let quantity = try Quantity(rest[..<end].withoutTypography, scenes: scenes)
            parts += [.text(plain), .placeholder(quantity)]
            (plain, rest) = ("", rest[end...].dropFirst())
        }
        return parts + [.text(plain)]
    }
}

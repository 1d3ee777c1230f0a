import ArgumentParser
import Engine
import Formats
import Text

/// Text of a lesson, with placeholders such as `{max}` for numbers from the run.
///
/// The source `The value reaches *everyone* in {max}.` is stored as a paragraph of three parts:
/// text without its markup, a placeholder, and more text. `lines(width:_:)` fills in the numbers:
/// "The value reaches everyone in 300 ms."
///
/// The words between the braces name a `Quantity`: a measurement such as `max`, optionally of one
/// of the chapter's clusters and at one time, as in `{reached of pull at 1.5}`.
package struct Prose: Hashable, Sendable {
    /// A piece of a paragraph or of a table's cell.
    enum Part: Hashable {
        case text(String)
        case placeholder(Quantity)
    }

    typealias Cell = [Part]
    typealias Row = [Cell]

    enum Block: Hashable {
        /// A paragraph. The `marker`, such as a list's `- `, stands before its first line, and the
        /// `indent` before the others.
        case paragraph([Part], marker: String, indent: String)
        /// A table, or a code block, which is a table of one column.
        case table([Row], [MarkdownBlock.Alignment])

        fileprivate var parts: [Part] {
            switch self {
            case .paragraph(let parts, _, _): parts
            case .table(let rows, _): Array(rows.joined().joined())
            }
        }
    }

    /// The room for a text on a screen of 80x24.
    struct TextAreaSize: Hashable {
        var columns = Chapter.textColumns
        var rows = Chapter.textRows
    }

    private(set) var blocks: [Block] = []
    private(set) var availableSize = TextAreaSize()
    /// The number of the text's first line in the lesson's file; 0 if the text is empty.
    private(set) var line = 0
    /// The warnings to the author about parts of the source that the screen cannot show as GitHub
    /// does.
    private(set) var remarks: [LessonError] = []

    /// The line of the first paragraph with a hard line break; nil if there is none.
    private var firstHardBreakLine: Int?
    private var ignoresHardBreaks = false

    package var isEmpty: Bool { blocks.isEmpty }

    var quantities: [Quantity] {
        var quantities: [Quantity] = []
        for case .placeholder(let quantity) in blocks.flatMap(\.parts) {
            quantities.append(quantity)
        }
        return quantities
    }

    /// Adds a warning that depends on the text's place in its chapter.
    mutating func addRemark(_ remark: LessonError) { remarks.append(remark) }
}

// MARK: - Reading Markdown

extension Prose {
    /// The remarks on code blocks, by their language. A `gossip` block says what a chapter runs, so
    /// one among the texts suggests a missing heading.
    private static let remarksOnCode = [
        "gossip": "this block is shown, and not run: begin its chapter with '## '",
        "mermaid": "a diagram cannot be shown: its source stands in its place",
    ]

    /// Creates the text of `source`, in a chapter whose clusters have the names `sceneNames`.
    /// Hard line breaks become spaces if `room` has too few rows for them.
    init(_ source: some Collection<MarkdownBlock>, sceneNames: [String], in room: TextAreaSize)
        throws(LessonError)
    {
        availableSize = room
        try read(source, sceneNames)

        guard let firstHardBreakLine else { return }

        // Nothing has run yet, so the height is measured without the placeholders' numbers.
        guard lines(width: room.columns, [:]).count > room.rows else { return }

        // The text is too tall, so read it again without its line breaks.
        blocks = []
        remarks = []
        ignoresHardBreaks = true
        try read(source, sceneNames)
        let remark = "the text has no room for its line breaks: they are left out"
        remarks.append(LessonError(line: firstHardBreakLine, remark))
    }

    private mutating func read(_ source: some Collection<MarkdownBlock>, _ sceneNames: [String])
        throws(LessonError)
    {
        for block in source {
            if blocks.isEmpty { line = block.line }

            switch block.kind {
            case .code(let lines):
                let language = block.text
                if language == "math" {
                    let formula = "$$\(lines.joined(separator: " "))$$"
                    try addParagraphs(formula, of: block, sceneNames)
                } else {
                    addCode(lines, language: language, at: block.line)
                }
            case .row(let headerAlignments):
                try addRow(block, headerAlignments, sceneNames)
            case .heading, .paragraph, .task:
                try addParagraphs(block.text, of: block, sceneNames)
            }
        }
    }

    /// Adds the lines of a code block, in which braces are not placeholders.
    private mutating func addCode(_ source: [String], language: String, at lineNumber: Int) {
        // The screen shows no combining marks, so join them with their letters where possible.
        let lines = source.map(\.precomposed)
        if let remark = Self.remarksOnCode[language] ?? lines.joined().remarkOnCombiningMark {
            remarks.append(LessonError(line: lineNumber, remark))
        }

        let rows = lines.map { line -> Row in [[.text(line)]] }
        blocks.append(.table(rows, []))
    }

    /// Adds a paragraph such as `It takes **{max}**.`, and another after each hard line
    /// break.
    private mutating func addParagraphs(
        _ source: String, of block: MarkdownBlock, _ sceneNames: [String]
    ) throws(LessonError) {
        var text = removeMarkup(from: source, of: block, sceneNames)
        if ignoresHardBreaks { text = text.onOneLine }

        let lines = text[...].split(atScalars: { $0 == "\n" })
        if lines.count > 1, firstHardBreakLine == nil { firstHardBreakLine = block.line }

        for (index, line) in lines.enumerated() {
            let parts = try LessonError.attributingToLine(block.line) {
                try Self.parts(of: line, sceneNames)
            }
            let marker = index == 0 ? block.firstLinePrefix : block.continuationPrefix
            blocks.append(.paragraph(parts, marker: marker, indent: block.continuationPrefix))
        }
    }

    /// Adds a row such as `| grid | {max} |` to the last table, or begins a table if
    /// `headerAlignments` are given.
    private mutating func addRow(
        _ block: MarkdownBlock, _ headerAlignments: [MarkdownBlock.Alignment]?,
        _ sceneNames: [String]
    ) throws(LessonError) {
        let cellTexts = block.text.tableCells.map {
            removeMarkup(from: $0, of: block, sceneNames).onOneLine
        }
        let row = try LessonError.attributingToLine(block.line) {
            try cellTexts.map { try Self.parts(of: $0[...], sceneNames) }
        }

        var rows: [Row] = []
        var alignments = headerAlignments ?? []
        let continuesTable = headerAlignments == nil
        if continuesTable, case .table(let rowsAbove, let alignmentsAbove)? = blocks.last {
            rows = rowsAbove
            alignments = alignmentsAbove
            // Removing the table leaves `rows` uniquely referenced, so appending copies nothing.
            blocks.removeLast()
        }

        if let header = rows.first, row.count > header.count {
            let remark = "GitHub hides the cells beyond the header's: write \\| for a bar in a cell"
            remarks.append(LessonError(line: block.line, remark))
        }
        rows.append(row)
        blocks.append(.table(rows, alignments))
    }

    /// Returns `source` without its markup, and with a placeholder mark in place of each brace of a
    /// placeholder. Adds the remarks on `source` to `remarks`.
    private mutating func removeMarkup(
        from source: String, of block: MarkdownBlock, _ sceneNames: [String]
    ) -> String {
        let isQuantity = { (textInBraces: String) in
            Quantity.canParse(textInBraces.withASCIIPunctuation, sceneNames: sceneNames)
        }
        let inline = InlineText(source, in: block, isQuantity: isQuantity)
        remarks += inline.remarks
        return inline.text
    }

    /// Splits a result of `removeMarkup` at its placeholders. With `␀` for the placeholder mark,
    /// `text` looks like `It takes ␀max␀ in all.`
    private static func parts(of text: Substring, _ sceneNames: [String]) throws -> [Part] {
        let pieces = text.unicodeScalars.split(
            separator: InlineText.placeholderMark, omittingEmptySubsequences: false)

        // Text and placeholders alternate, beginning with text.
        return try pieces.indices.map { index -> Part in
            let piece = String(Substring(pieces[index]))
            if index.isMultiple(of: 2) { return .text(piece) }
            return try placeholder(piece, after: pieces[index - 1], sceneNames)
        }
    }

    /// Parses the source between the braces of a placeholder: `reached at 0.5`.
    private static func placeholder(
        _ source: String, after textBefore: Substring.UnicodeScalarView, _ sceneNames: [String]
    ) throws -> Part {
        // For a `{` that is never closed, `removeMarkup` gives `␀{␀`.
        guard source != "{" else {
            throw ValidationError("the placeholder has no end: add }, or write \\{ for a brace")
        }

        do {
            let quantity = try Quantity(
                parsing: source.withASCIIPunctuation, sceneNames: sceneNames)
            return .placeholder(quantity)
        } catch {
            // In `e^{-x}`, the braces belong to a formula whose `$` signs are missing.
            guard awaitsTeXArgument(textBefore) else { throw error }
            throw ValidationError(
                "'{\(source.prefix(30))}' is no metric: put a formula between $ signs")
        }
    }

    /// Returns true if `text` ends like TeX before an argument: `\frac`, `e^`.
    private static func awaitsTeXArgument(_ text: Substring.UnicodeScalarView) -> Bool {
        let nameLength = text.reversed().prefix(while: \.properties.isAlphabetic).count
        if nameLength == 0 { return text.last == "^" || text.last == "_" }
        return text.dropLast(nameLength).last == "\\"
    }
}

import Formats
import Lessons
import Text

/// A table of solutions, as a form, a learning platform or a spreadsheet exports it.
///
///     Homework 3,,                    a title
///     Time,Name,Answer                the header
///     10:00,Ada,link n0 n6            the body
///
/// This type finds the separator and the header, and repairs rows in which an unquoted comma has
/// split a cell. `SubmissionColumns` decides what each column means.
///
/// A *solution* is a list of *moves*, such as `link n0 n4, link n0 n8`. A cell has either the bare
/// moves, or a *command* with them: `gossip-tui lesson … --solution 'link n0 n6'`. An *attempt* is
/// text that some puzzle accepts as its moves. The `scanner` recognizes all of these.
struct SubmissionTable {
    struct Row {
        let line: Int
        var cells: [String]

        /// The cell in `column`; empty beyond the last.
        subscript(column: Int) -> String { column < cells.count ? cells[column] : "" }
    }

    /// The rows above the header.
    let titles: [Row]
    /// The header. If the table has none, its line is 0 and its cells are empty.
    let header: Row
    /// The meaning of each cell of the header.
    let headings: [ColumnHeading]
    private(set) var body: [Row] = []
    let scanner: SolutionScanner

    /// The number of rows in which a header is looked for.
    private static let headerDepth = 20
    /// The size in bytes from which a cell is not joined with further cells.
    private static let maxJoinedCellSize = 10_000

    var hasHeader: Bool { header.line != 0 }

    /// Reads the table with the separator that gives the clearest header; nil if the text is no
    /// table. If a table `isRequired`, it needs no header.
    init?(_ text: String, scanner: SolutionScanner, isRequired: Bool) {
        // The semicolon of an HTML entity separates no cells.
        var text = text.replacingBytes(of: "&gt;", with: ">")
        for apostrophe in ["&#39;", "&#x27;", "&apos;"] {
            text = text.replacingBytes(of: apostrophe, with: "'")
        }

        let tables = TableRow.candidateParses(ofCSV: text).compactMap { parse in
            let rows = parse.map { Row(line: $0.line, cells: $0.fields) }
            return Self(rows, scanner: scanner, isRequired: isRequired)
        }
        let clearest = tables.max {
            Self.headerScore(of: $0.header) < Self.headerScore(of: $1.header)
        }
        guard let clearest else { return nil }
        self = clearest
    }

    private init?(_ rows: [Row], scanner: SolutionScanner, isRequired: Bool) {
        var header: Row
        let rowsBelowHeader: ArraySlice<Row>
        if let headerIndex = Self.headerIndex(in: rows, scanner: scanner) {
            titles = Array(rows[..<headerIndex])
            header = rows[headerIndex]
            while header.cells.last == "" { header.cells.removeLast() }
            rowsBelowHeader = rows.dropFirst(headerIndex + 1)
        } else if isRequired {
            let width = rows.map(\.cells.count).max() ?? 0
            titles = []
            header = Row(line: 0, cells: Array(repeating: "", count: width))
            rowsBelowHeader = rows[...]
        } else {
            return nil
        }

        self.header = header
        self.scanner = scanner
        headings = header.cells.map(ColumnHeading.init)
        body = rowsBelowHeader.filter(hasContent).map(rejoiningMoves)
        guard hasMostlyTabularAnswers(isRequired: isRequired) else { return nil }
    }

    /// Returns the heading of `column` in quotes, or else its number.
    func displayName(ofColumn column: Int) -> String {
        header[column].isEmpty ? "\(column + 1)" : header[column].excerpt
    }

    // MARK: The header

    /// Returns twice the number of headings that identify a student, and one more if a heading
    /// names the solutions: 5 for `Name,Email,Answer`. Returns 0 if none identifies a student.
    private static func headerScore(of row: Row) -> Int {
        let headings = row.cells.prefix(100).map(ColumnHeading.init)
        let identifyingCount = headings.count { $0.isName || $0.isEmailAddress || $0.isID }
        guard identifyingCount > 0 else { return 0 }

        let solutionBonus = headings.contains(where: \.isSolution) ? 1 : 0
        return 2 * identifyingCount + solutionBonus
    }

    /// Returns the index of the row with the best score. If no heading is known, as in `Q1,Q2`,
    /// returns that of the fullest row above the first solution that is neither a title nor data.
    private static func headerIndex(in rows: [Row], scanner: SolutionScanner) -> Int? {
        func filledCellCount(_ index: Int) -> Int { rows[index].cells.count { !$0.isEmpty } }

        let candidates = rows.indices.prefix(headerDepth).filter { index in
            let isComment = rows[index][0].hasPrefix("# ")
            return filledCellCount(index) > 1 && !isComment
        }
        let scores = candidates.map { headerScore(of: rows[$0]) }
        if let best = scores.max(), best > 0, let position = scores.firstIndex(of: best) {
            return candidates[position]
        }

        let firstAnswer = rows.firstIndex { $0.cells.contains(where: scanner.hasSolution) }
        guard let firstAnswer else { return nil }
        let possibleHeaders = candidates.filter { $0 < firstAnswer && !isTitleOrData(rows[$0]) }
        return possibleHeaders.max { filledCellCount($0) < filledCellCount($1) }
    }

    private static func isTitleOrData(_ row: Row) -> Bool {
        ColumnHeading(row[0]).isTitle || row.cells.contains { $0.isEmailAddress || $0.isDateOrTime }
    }

    // MARK: The body

    /// Returns false for an empty row, the header of a further export in the same file, and the
    /// rule below a header in Markdown: `|---|---|`.
    private func hasContent(_ row: Row) -> Bool {
        let repeatsHeader = row.cells.starts(with: header.cells)
        let isEmptyOrRule = row.cells.allSatisfy { $0.allSatisfy("-: `".contains) }
        return !repeatsHeader && !isEmptyOrRule
    }

    /// Returns true if most rows with a solution look like rows of this table. A list can be split
    /// at its commas, too: `Ada: link n0 n4, link n0 n8`.
    private func hasMostlyTabularAnswers(isRequired: Bool) -> Bool {
        let isHeaderKnown = Self.headerScore(of: header) > 0

        func isAnswer(_ cell: String) -> Bool {
            scanner.hasSolution(cell) || (isHeaderKnown && scanner.isAttempt(cell))
        }

        func isTabular(_ row: Row) -> Bool {
            guard row.cells.count > 1 else { return false }
            if isHeaderKnown { return true }
            guard isRequired || row.cells.count >= header.cells.count else { return false }
            // In a list, the name is in the same cell as the command.
            return !row.cells.contains(where: hasLabelBeforeCommand)
        }

        let answers = body.filter { $0.cells.contains(where: isAnswer) }
        return 2 * answers.count(where: isTabular) > answers.count
    }

    private func hasLabelBeforeCommand(_ cell: String) -> Bool {
        guard let command = scanner.commands(in: cell).first else { return false }
        return LabeledText(command.textBefore) != nil
    }

    // MARK: Cells that a comma has split

    /// Returns `row` as plain text, with the cells joined that a comma between moves has split, as
    /// in `Ada,link n0 n4, link n0 n8` below `Name,Solution`.
    private func rejoiningMoves(in row: Row) -> Row {
        var pieces = row.cells.map(\.withoutHTML.trimmed)
        while pieces.count > headings.count, pieces.last == "" { pieces.removeLast() }

        var cells: [String] = []
        var surplusCount = pieces.count - headings.count
        for piece in pieces {
            let isOutOfPlace = surplusCount > 0 || isMisplacedMove(piece, inColumn: cells.count)
            if let last = cells.last, last.utf8.count < Self.maxJoinedCellSize,
                continues(last, with: piece, isOutOfPlace: isOutOfPlace)
            {
                cells[cells.count - 1] += ", " + piece
                surplusCount -= 1
            } else {
                cells.append(piece)
            }
        }
        return Row(line: row.line, cells: cells)
    }

    /// Returns true if `piece` is a move in a column that is for other text.
    private func isMisplacedMove(_ piece: String, inColumn column: Int) -> Bool {
        guard column < headings.count else { return false }

        let heading = headings[column]
        let isForOtherText =
            heading.isComment || heading.isName || heading.isEmailAddress || heading.isID
        return isForOtherText && scanner.beginsWithMove(piece) && scanner.isAttempt(piece)
    }

    /// Returns true if `piece` continues the solution in `cell`. It does in two cases:
    ///
    ///     cell                      piece
    ///     --solution 'link n0 n4    link n0 n8'    the quote is still open
    ///     link n0 n4                link n0 n8     no quotes, and the piece is out of place
    ///
    /// - Parameter isOutOfPlace: True if the row has too many cells, or if `piece` is a move in a
    ///   column for other text.
    private func continues(_ cell: String, with piece: String, isOutOfPlace: Bool) -> Bool {
        let isMove = scanner.beginsWithMove(piece)
        guard isMove || isOutOfPlace else { return false }
        // A piece with a command is a solution of its own.
        guard !piece.isEmpty, scanner.commands(in: piece).isEmpty else { return false }

        // The scanner returns a command without moves if their quote is not closed.
        let command = scanner.commands(in: cell).last
        let isQuoteOpen = command != nil && command?.solution.moves == nil
        if isQuoteOpen { return true }

        // Moves without quotes go on only if `piece` cannot be a cell of its own.
        let endsInUnquotedMoves = command?.isUnquoted ?? scanner.beginsWithMove(cell)
        guard isOutOfPlace, endsInUnquotedMoves else { return false }

        // A piece that does not begin with a move must make sense together with the moves so far.
        let movesSoFar = command?.solution.moves ?? cell
        return isMove || scanner.isAttempt("\(movesSoFar), \(piece)")
    }

    /// Returns the table with the cells joined that a comma in a name has split, as in
    /// `Lovelace, Ada,link n0 n6` below `Name,Solution`.
    func rejoiningNames(inColumn nameColumn: Int) -> SubmissionTable {
        var table = self
        table.body = body.map { rejoiningName(in: $0, column: nameColumn) }
        return table
    }

    private func rejoiningName(in row: Row, column nameColumn: Int) -> Row {
        let expectedColumn = headings.firstIndex(where: \.isSolution) ?? headings.count - 1
        guard nameColumn < expectedColumn,
            let actualColumn = row.cells.firstIndex(where: scanner.hasSolution)
        else { return row }

        // Each comma in the name adds a cell, and moves the solution one column to the right.
        let commaCount = min(actualColumn - expectedColumn, row.cells.count - headings.count)
        guard commaCount > 0 else { return row }

        var row = row
        let parts = nameColumn...(nameColumn + commaCount)
        row.cells.replaceSubrange(parts, with: [row.cells[parts].joined(separator: ", ")])
        return row
    }
}

/// The kinds of cells.
extension String {
    /// True for an empty cell, or the word that an export has in its place.
    var isBlankCell: Bool { ["", "-", "anonymous", "n/a"].contains(lowercased()) }

    /// True for an e-mail address, such as `a@x.org`.
    var isEmailAddress: Bool { dropFirst().contains("@") && !contains(where: \.isWhitespace) }

    /// True if the text has a date or a time of day in digits, such as `12/20/26` or `10:00`.
    var isDateOrTime: Bool {
        contains(where: \.isNumber) && prefix(60).contains(#/\d:\d\d|\d[./-]\d\d?[./-]\d/#)
    }
}

import Formats
import Lessons
import Text

/// A table of solutions, as a form, a learning platform or a spreadsheet exports it.
///
///     Homework 3,,                    a title
///     Time,Name,Answer                the header
///     10:00,Ada,link n0 n6            the body
///
/// This type finds the separator and the header, and turns the rows into submissions. `CellJoiner`
/// repairs rows in which an unquoted comma has split a cell, `SubmissionColumns` decides what each
/// column means, and `SolutionScanner` recognizes the solutions.
struct SubmissionTable {
    struct Row {
        let line: Int
        var cells: [String]

        /// The cell in `column`; empty beyond the last.
        subscript(column: Int) -> String { column < cells.count ? cells[column] : "" }
    }

    private let titles: [Row]
    /// The header. If the table has none, its line is 0 and its cells are empty.
    let header: Row
    let headings: [ColumnHeading]
    private(set) var body: [Row] = []
    let scanner: SolutionScanner

    /// The number of rows in which a header is looked for.
    private static let headerDepth = 20
    /// The number of cells of a row that are examined as headings.
    private static var scoredCellCount: Int { 100 }

    var hasHeader: Bool { header.line != 0 }

    private var joiner: CellJoiner { CellJoiner(headings: headings, scanner: scanner) }

    /// Reads the table with the separator that gives the clearest header; nil if the text is no
    /// table. A table `isRequired` if the teacher has chosen columns. It then needs no header.
    init?(_ text: String, scanner: SolutionScanner, isRequired: Bool) {
        // Decode these HTML entities first, so that their semicolons separate no cells.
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

    /// Divides the rows into titles, header and body; nil if they do not look like a table.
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
        body = rowsBelowHeader.filter(hasContent).map(joiner.rejoiningMoves)
        guard hasMostlyTabularAnswers(isRequired: isRequired) else { return nil }
    }

    /// Returns the heading of `column` in quotes, or else its number.
    func displayName(ofColumn column: Int) -> String {
        header[column].isEmpty ? "\(column + 1)" : header[column].excerpt
    }

    // MARK: The header

    /// Rates how clearly `row` is a header: 2 for each heading that identifies a student, and 1 if
    /// a heading names the solutions. So `Name,Email,Answer` gets 5. The score is 0 if no heading
    /// identifies a student.
    private static func headerScore(of row: Row) -> Int {
        let headings = row.cells.prefix(scoredCellCount).map(ColumnHeading.init)
        let identifyingCount = headings.count { $0.isName || $0.isEmailAddress || $0.isID }
        guard identifyingCount > 0 else { return 0 }

        let solutionBonus = headings.contains(where: \.isSolution) ? 1 : 0
        return 2 * identifyingCount + solutionBonus
    }

    /// Returns the index of the header, by the first rule that applies; nil if none does.
    ///
    /// 1. Some row has known headings, such as `Name,Answer`: the row with the best `headerScore`.
    /// 2. The headings are unknown, such as `Q1,Q2`: the fullest row above the first solution that
    ///    is neither a title nor data.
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

    /// Returns true for a title such as `Homework 3`, and for a row with an address or a time.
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

    /// Returns true if most rows with a solution look like rows of this table. This rules out a
    /// list with lines such as `Ada: link n0 n4, link n0 n8`, which also splits at commas.
    private func hasMostlyTabularAnswers(isRequired: Bool) -> Bool {
        let isHeaderKnown = Self.headerScore(of: header) > 0

        // `hasSolution` goes by the look of a cell. Below known headings, any attempt counts too.
        func isAnswer(_ cell: String) -> Bool {
            scanner.hasSolution(cell) || (isHeaderKnown && scanner.isAttempt(cell))
        }

        func isTabular(_ row: Row) -> Bool {
            guard row.cells.count > 1 else { return false }
            if isHeaderKnown { return true }

            // Without known headings such as `Name`, the row itself must show that it is no list.
            // It must have all columns, unless a table is required, and no cell may look like a
            // line of a list.
            let fillsAllColumns = row.cells.count >= header.cells.count
            guard isRequired || fillsAllColumns else { return false }
            return !row.cells.contains(where: hasLabelBeforeCommand)
        }

        let answers = body.filter { $0.cells.contains(where: isAnswer) }
        return 2 * answers.count(where: isTabular) > answers.count
    }

    /// Returns true for `Ada: gossip-tui lesson … --solution …`. That is a line of a list, where
    /// the name is in the same cell as the command.
    private func hasLabelBeforeCommand(_ cell: String) -> Bool {
        guard let command = scanner.commands(in: cell).first else { return false }
        return LabeledText(command.textBefore) != nil
    }

    /// Returns the table with the cells joined that a comma in a name has split, as in
    /// `Lovelace, Ada,link n0 n6` below `Name,Solution`.
    private func rejoiningNames(inColumn nameColumn: Int) -> SubmissionTable {
        var table = self
        table.body = body.map { joiner.rejoiningName(in: $0, column: nameColumn) }
        return table
    }

    // MARK: Submissions

    private struct Answers {
        var solutions: [(solution: Submission.Solution, doubt: Doubt?)] = []
        /// The first cell in a column of solutions that has other text; empty if there is none.
        var textWithoutMoves = ""
    }

    /// Returns a submission for each solution, and one without a solution for each row that has
    /// none. `chosen` has the columns of names and IDs that the teacher has specified, if any.
    /// Throws a `ValidationError` if one of them does not exist.
    func makeSubmissionFile(with chosen: SubmissionFile.Columns) throws -> SubmissionFile {
        // A comma may have split a name into two cells: `Lovelace, Ada`. Joining them shifts the
        // cells after them, so the columns are then found again.
        var repaired = self
        if let nameColumn = try SubmissionColumns(of: self, chosen: chosen).nameColumns.first {
            repaired = rejoiningNames(inColumn: nameColumn)
        }
        let columns = try SubmissionColumns(of: repaired, chosen: chosen)

        var file = SubmissionFile(withColumns: columns)
        for column in columns.ignoredColumns {
            guard body.contains(where: { scanner.hasSolution($0[column]) }) else { continue }
            file.note(onTeachersColumn: displayName(ofColumn: column))
        }

        // A solution above the header may be a student's, or the teacher's example.
        for row in titles where row.cells.contains(where: scanner.hasSolution) {
            file.submissions.append(
                Submission(
                    line: row.line, student: studentName(in: row, columns),
                    id: studentID(in: row, columns), doubt: .aboveHeader))
        }
        for row in repaired.body { read(row, columns, into: &file) }
        return file
    }

    private func read(_ row: Row, _ columns: SubmissionColumns, into file: inout SubmissionFile) {
        let student = studentName(in: row, columns)
        let id = studentID(in: row, columns)
        let answers = readAnswers(in: row, columns)
        let hasExtraCells = row.cells.dropFirst(headings.count).contains { !$0.isEmpty }
        let rowDoubt: Doubt? = hasExtraCells ? .extraCells : nil

        guard !answers.solutions.isEmpty else {
            // A row such as `# late` or `Overall average` is a remark, and stands for no student.
            let isComment = student.hasPrefix("#") && id.isEmpty
            file.submissions.append(
                Submission(
                    line: row.line, student: student, id: id,
                    textInsteadOfSolution: answers.textWithoutMoves,
                    isRemark: isComment || ColumnHeading(student).isTitle, doubt: rowDoubt))
            return
        }

        if !answers.textWithoutMoves.isEmpty {
            file.note(row.line, "has no moves in \(answers.textWithoutMoves.excerpt)")
        }
        file.submissions += answers.solutions.map {
            Submission(
                line: row.line, student: student, id: id, solution: $0.solution,
                doubt: $0.doubt ?? rowDoubt)
        }
    }

    // MARK: The student

    private func studentName(in row: Row, _ columns: SubmissionColumns) -> String {
        let parts = columns.nameColumns.map { column in
            // If the cell also has a command, as in `Ada: gossip-tui …`, the name precedes it.
            let command = scanner.commands(in: row[column]).first
            return command?.textBefore.withoutQuotesAndBullets ?? row[column]
        }
        return parts.filter { !$0.isBlankCell }.joined(separator: " ").onOneLine.terminalEscaped
    }

    private func studentID(in row: Row, _ columns: SubmissionColumns) -> String {
        guard let column = columns.idColumn, !row[column].isBlankCell else { return "" }
        return row[column].onOneLine.terminalEscaped
    }

    // MARK: The solutions

    /// Reads commands in every column but the teacher's. In the columns of solutions, also reads
    /// bare moves, or else moves within a sentence (`my answer is link n0 n6`).
    private func readAnswers(in row: Row, _ columns: SubmissionColumns) -> Answers {
        var answers = Answers()
        var latestByPuzzle: [String: (column: Int, moves: String?)] = [:]
        for column in row.cells.indices where !columns.ignoredColumns.contains(column) {
            let cell = row[column]
            let heading = header[column]

            var doubt: Doubt?
            var solutions = scanner.commands(in: cell, below: heading).map(\.solution)
            if solutions.isEmpty, columns.solutionColumns.contains(column), !cell.isBlankCell {
                if let solution = scanner.bareSolution(in: cell, below: heading) {
                    solutions = [solution]
                } else if let solution = scanner.solution(inSentence: cell, below: heading) {
                    solutions = [solution]
                    doubt = .withinSentence
                } else if answers.textWithoutMoves.isEmpty {
                    answers.textWithoutMoves = cell
                }
            }

            // An empty name is an unknown puzzle.
            for solution in solutions where !solution.puzzleName.isEmpty {
                if let earlier = latestByPuzzle[solution.puzzleName], earlier.column != column,
                    earlier.moves != solution.moves
                {
                    doubt = .twoColumns(
                        displayName(ofColumn: earlier.column), displayName(ofColumn: column))
                }
                latestByPuzzle[solution.puzzleName] = (column, solution.moves)
            }
            answers.solutions += solutions.map { ($0, doubt) }
        }
        return answers
    }
}

extension String {
    /// True for an empty cell, or the word that an export has in its place.
    var isBlankCell: Bool { ["", "-", "anonymous", "n/a"].contains(lowercased()) }

    var isEmailAddress: Bool { dropFirst().contains("@") && !contains(where: \.isWhitespace) }

    /// True if the text has a date or a time of day in digits, such as `12/20/26` or `10:00`.
    var isDateOrTime: Bool {
        let searchedLength = 60
        return contains(where: \.isNumber)
            && prefix(searchedLength).contains(#/\d:\d\d|\d[./-]\d\d?[./-]\d/#)
    }
}

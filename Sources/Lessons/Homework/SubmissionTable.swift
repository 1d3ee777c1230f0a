import Formats
import Lessons
import Text

/// A table of solutions, as a form, a learning platform or a spreadsheet exports it.
struct SubmissionTable {
    struct Row {
        let line: Int
        var cells: [String]

        /// The cell in `column`; empty beyond the last.
        subscript(column: Int) -> String { column < cells.count ? cells[column] : "" }
    }

    /// The header, whose cells are empty if the table has none.
    let header: Row
    let headings: [ColumnHeading]
    private(set) var body: [Row] = []
    let scanner: SolutionScanner
    /// The rows above the header.
    private let titles: [Row]

    /// The number of rows in which a header is looked for.
    private static let headerDepth = 20

    /// Reads the table with the separator that gives the clearest header; nil if the text is no
    /// table. If a table `isRequired`, it needs no header.
    init?(_ text: String, scanner: SolutionScanner, isRequired: Bool) {
        // The semicolon of an entity separates no cells.
        let entities = [("&gt;", ">"), ("&#39;", "'"), ("&#x27;", "'"), ("&apos;", "'")]
        let text = entities.reduce(text) { $0.replacingBytes(of: $1.0, with: $1.1) }
        let tables = TableRow.candidateParses(ofCSV: text).compactMap { rows in
            let rows = rows.map { Row(line: $0.line, cells: $0.fields) }
            return Self(rows, scanner: scanner, isRequired: isRequired)
        }
        guard let best = tables.max(by: { Self.score(of: $0.header) < Self.score(of: $1.header) })
        else { return nil }
        self = best
    }

    private init?(_ rows: [Row], scanner: SolutionScanner, isRequired: Bool) {
        let start = Self.headerIndex(in: rows, scanner: scanner)
        guard start != nil || isRequired else { return nil }
        let width = rows.map(\.cells.count).max() ?? 0
        var header =
            start.map { rows[$0] } ?? Row(line: 0, cells: .init(repeating: "", count: width))
        while start != nil, header.cells.last == "" { header.cells.removeLast() }
        (self.header, self.scanner) = (header, scanner)
        (headings, titles) = (header.cells.map(ColumnHeading.init), Array(rows[..<(start ?? 0)]))
        // A file may have several exports, and a table in Markdown has a rule below its header.
        body = rows.dropFirst(start.map { $0 + 1 } ?? 0).filter { row in
            !row.cells.starts(with: header.cells)
                && !row.cells.allSatisfy { $0.allSatisfy("-: `".contains) }
        }.map(rejoining)
        let isKnown = Self.score(of: header) > 0
        let answers = body.filter { row in
            row.cells.contains { scanner.hasSolution($0) || isKnown && scanner.isAttempt($0) }
        }
        let tabular = answers.count { row in
            // In a list, the name is in the same cell as the command.
            row.cells.count > 1 && (isKnown || isRequired || row.cells.count >= header.cells.count)
                && (isKnown
                    || !row.cells.contains {
                        scanner.commands(in: $0).first?.textBefore.labelAndText != nil
                    })
        }
        guard 2 * tabular > answers.count else { return nil }
    }

    // MARK: The header

    /// Returns the number of headings that identify a student, doubled; one more if another names
    /// the solutions.
    private static func score(of row: Row) -> Int {
        let headings = row.cells.prefix(100).map(ColumnHeading.init)
        let count = headings.count { $0.isName || $0.isEmailAddress || $0.isID }
        return count == 0 ? 0 : 2 * count + (headings.contains(where: \.isSolution) ? 1 : 0)
    }

    /// Returns the index of the row with the most known headings, or else of the fullest row above
    /// the first solution that has no data.
    private static func headerIndex(in rows: [Row], scanner: SolutionScanner) -> Int? {
        let filled = { (index: Int) in rows[index].cells.count { !$0.isEmpty } }
        let candidates = rows.indices.prefix(headerDepth).filter {
            filled($0) > 1 && !rows[$0][0].hasPrefix("# ")
        }
        let scores = candidates.map { score(of: rows[$0]) }
        if let best = scores.max(), best > 0 {
            return scores.firstIndex(of: best).map { candidates[$0] }
        }
        let first = rows.firstIndex { $0.cells.contains(where: scanner.hasSolution) } ?? 0
        return candidates.filter { index in
            index < first && !ColumnHeading(rows[index][0]).isTitle
                && !rows[index].cells.contains { $0.isEmailAddress || $0.isDateOrTime }
        }.max { filled($0) < filled($1) }
    }

    // MARK: Rows

    /// Returns `row` as plain text, with the cells joined that a comma between moves has split.
    private func rejoining(_ row: Row) -> Row {
        var source = row.cells.map(\.withoutHTML.trimmed)
        while source.count > headings.count, source.last == "" { source.removeLast() }
        var (cells, surplus) = ([String](), source.count - headings.count)
        for cell in source {
            guard let last = cells.last, last.utf8.count < 10_000,
                continues(
                    last, with: cell, hasSurplus: surplus > 0 || isMisplaced(cell, in: cells.count))
            else {
                cells.append(cell)
                continue
            }
            cells[cells.count - 1] += ", " + cell
            surplus -= 1
        }
        return Row(line: row.line, cells: cells)
    }

    /// Returns true if `cell` is a move in a column that is for other text.
    private func isMisplaced(_ cell: String, in column: Int) -> Bool {
        guard let heading = headings.dropFirst(column).first else { return false }
        return (heading.isComment || heading.isName || heading.isEmailAddress || heading.isID)
            && scanner.beginsWithMove(cell) && scanner.isAttempt(cell)
    }

    private func continues(_ last: String, with cell: String, hasSurplus: Bool) -> Bool {
        let isMove = scanner.beginsWithMove(cell)
        guard isMove || hasSurplus, !cell.isEmpty, scanner.commands(in: cell).isEmpty else {
            return false
        }
        let command = scanner.commands(in: last).last
        if command != nil, command?.solution.moves == nil { return true }
        return hasSurplus && (command?.isUnquoted ?? scanner.beginsWithMove(last))
            && (isMove || scanner.isAttempt("\(command?.solution.moves ?? last), \(cell)"))
    }

    /// Returns `row` with the cells joined that a comma in the name has split.
    private func rejoiningName(in row: Row, column: Int) -> Row {
        let usual = headings.firstIndex(where: \.isSolution) ?? headings.count - 1
        guard let own = row.cells.firstIndex(where: scanner.hasSolution), column < usual,
            case let shift = min(own - usual, row.cells.count - headings.count), shift > 0
        else { return row }
        var row = row
        let parts = column...(column + shift)
        row.cells.replaceSubrange(parts, with: [row.cells[parts].joined(separator: ", ")])
        return row
    }

    // MARK: Submissions

    /// Returns the submissions. Throws a `ValidationError` if a chosen column does not exist.
    func makeSubmissionFile(with chosen: SubmissionFile.Columns) throws -> SubmissionFile {
        var table = self
        if let first = try SubmissionColumns(of: self, chosen: chosen).nameColumns.first {
            table.body = body.map { rejoiningName(in: $0, column: first) }
        }
        let columns = try SubmissionColumns(of: table, chosen: chosen)
        var file = SubmissionFile()
        (file.columnSummary, file.isNameGuessed) = (columns.summary, columns.isNameGuessed)
        for row in titles where row.cells.contains(where: scanner.hasSolution) {
            file.warn(row.line, "is above the header, and is not graded")
        }
        for column in columns.ignoredColumns
        where body.contains(where: { scanner.hasSolution($0[column]) }) {
            file.warnings.append(
                "Column \(displayName(ofColumn: column)) is the teacher's, and is not graded.")
        }
        for row in table.body { read(row, columns, into: &file) }
        return file
    }

    private func read(_ row: Row, _ columns: SubmissionColumns, into file: inout SubmissionFile) {
        // A row that was typed as in a list has its name before the command.
        let names = columns.nameColumns.map {
            scanner.commands(in: row[$0]).first?.textBefore.withoutQuotesAndBullets ?? row[$0]
        }
        let student = names.filter { !$0.isBlankCell }.joined(separator: " ").onOneLine
            .terminalEscaped
        var own = Submission(line: row.line, student: student)
        own.id =
            columns.idColumn.map { row[$0].isBlankCell ? "" : row[$0].onOneLine.terminalEscaped }
            ?? ""
        var (solutions, columnOfPuzzle) = ([Submission.Solution](), [String: Int]())
        for column in row.cells.indices where !columns.ignoredColumns.contains(column) {
            let cell = row[column]
            var found = scanner.commands(in: cell, below: header[column]).map(\.solution)
            if found.isEmpty, columns.solutionColumns.contains(column), !cell.isBlankCell {
                found = [scanner.bareSolution(in: cell, below: header[column])].compactMap(\.self)
                if found.isEmpty,
                    let inner = scanner.solution(inSentence: cell, below: header[column])
                {
                    found = [inner]
                    file.warn(row.line, ofSentenceWith: inner)
                }
                if found.isEmpty, own.textInsteadOfSolution.isEmpty {
                    own.textInsteadOfSolution = cell
                }
            }
            for puzzle in found.map(\.puzzleName) where !puzzle.isEmpty {
                let other = columnOfPuzzle.updateValue(column, forKey: puzzle) ?? column
                guard other != column else { continue }
                file.warn(
                    row.line,
                    "has solutions of one puzzle in \(displayName(ofColumn: other)) and \(displayName(ofColumn: column))"
                )
            }
            solutions += found
        }
        if row.cells.count > headings.count {
            file.warn(row.line, "has more cells than the header")
        }
        guard !solutions.isEmpty else {
            own.isRemark =
                ColumnHeading(student).isTitle || student.hasPrefix("#") && own.id.isEmpty
            return file.submissions.append(own)
        }
        if !own.textInsteadOfSolution.isEmpty {
            file.warn(row.line, "has no moves in \(own.textInsteadOfSolution.excerpt)")
        }
        file.submissions += solutions.map {
            Submission(line: row.line, student: student, id: own.id, solution: $0)
        }
    }

    /// Returns the heading of `column` in quotes, or else its number.
    func displayName(ofColumn column: Int) -> String {
        header[column].isEmpty ? "\(column + 1)" : header[column].excerpt
    }
}

extension SolutionScanner {
    /// Returns true if `cell` has a command, or begins with a move.
    fileprivate func hasSolution(_ cell: String) -> Bool {
        beginsWithMove(cell) || !commands(in: cell).isEmpty
    }
}

/// The kinds of cells.
extension String {
    /// True for an empty cell, or the word that an export has in its place.
    var isBlankCell: Bool { ["", "-", "anonymous", "n/a"].contains(lowercased()) }

    /// True for an e-mail address.
    var isEmailAddress: Bool { dropFirst().contains("@") && !contains(where: \.isWhitespace) }

    /// True if the text has a date or a time of day in digits.
    var isDateOrTime: Bool {
        contains(where: \.isNumber) && prefix(60).contains(#/\d:\d\d|\d[./-]\d\d?[./-]\d/#)
    }
}

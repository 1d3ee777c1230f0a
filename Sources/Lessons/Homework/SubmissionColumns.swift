import ArgumentParser
import Lessons
import Text

/// The roles of the columns of a table of solutions, inferred from their headings and their cells.
///
/// In this table, columns 1 and 2 make up the name, 3 is the ID, and 4 has the solutions. Columns
/// are counted from 0, except in what the teacher types and reads.
///
///     Time,  First name, Last name, Email,   Answer
///     10:01, Ada,        Lovelace,  a@x.org, link n0 n6
struct SubmissionColumns {
    private(set) var nameColumns: [Int] = []
    /// True if neither the teacher nor a heading says which column has the names.
    private(set) var isNameGuessed = false
    /// The column that tells students of one name apart.
    private(set) var idColumn: Int?
    /// The columns with solutions, as commands or as bare moves.
    private(set) var solutionColumns: [Int] = []
    /// The columns with the text of a question, the right answer or the teacher's feedback.
    let ignoredColumns: [Int]

    private let table: SubmissionTable
    /// The cells of each column that are not blank.
    private let cells: [[String]]

    /// The number of cells at the top of a column from which its kind is judged.
    private static let sampleSize = 50

    /// Finds the columns that the teacher has not `chosen`. Throws a `ValidationError` if a chosen
    /// column does not exist.
    init(of table: SubmissionTable, chosen: SubmissionFile.Columns) throws {
        self.table = table
        cells = Self.filledCells(of: table)
        ignoredColumns = Self.teacherColumns(under: table.headings)

        // The order matters: solutions are looked for outside the known names, a name is guessed
        // outside the solutions, and the ID is looked for outside the names.
        nameColumns = try chosen.nameColumns.map(column(matching:))
        if nameColumns.isEmpty { nameColumns = nameColumnsByHeading }

        solutionColumns = likelySolutionColumns

        if nameColumns.isEmpty {
            isNameGuessed = true
            if let guess = guessedNameColumn { nameColumns = [guess] }
        }

        idColumn = try chosen.idColumn.map(column(matching:)) ?? likelyIDColumn
    }

    private static func filledCells(of table: SubmissionTable) -> [[String]] {
        var cells = [[String]](repeating: [], count: table.headings.count)
        for row in table.body {
            for (column, cell) in zip(cells.indices, row.cells) where !cell.isBlankCell {
                cells[column].append(cell)
            }
        }
        return cells
    }

    /// Returns columns such as "Right answer 1", and "Question 1" if "Response 1" follows it.
    private static func teacherColumns(under headings: [ColumnHeading]) -> [Int] {
        headings.indices.filter { column in
            let heading = headings[column]
            let precedesSolution = column + 1 < headings.count && headings[column + 1].isSolution
            return heading.isFilledByTeacher || (heading.isQuestion && precedesSolution)
        }
    }

    /// The columns that students have filled.
    private var studentColumns: [Int] {
        cells.indices.filter { !cells[$0].isEmpty && !ignoredColumns.contains($0) }
    }

    private func distinctCellCount(in column: Int) -> Int { Set(cells[column]).count }

    /// Returns the column with the most cells that are not blank; the first of equal ones.
    private func fullest(of columns: [Int]) -> Int? {
        columns.max { cells[$0].count < cells[$1].count }
    }

    private func mostCells(in column: Int, satisfy test: (String) -> Bool) -> Bool {
        let sample = cells[column].prefix(Self.sampleSize)
        return 2 * sample.count(where: test) > sample.count
    }

    // MARK: Solutions

    /// The columns in which some cell has a command, or moves that a puzzle accepts. If there are
    /// none, the columns with anything like moves, such as the incomplete `link n0`.
    private var likelySolutionColumns: [Int] {
        let scanner = table.scanner
        let candidates = studentColumns.filter { !nameColumns.contains($0) }

        func isClearSolution(_ cell: String) -> Bool {
            !scanner.commands(in: cell).isEmpty
                || (scanner.beginsWithMove(cell) && scanner.isAttempt(cell))
        }
        let clearColumns = candidates.filter { cells[$0].contains(where: isClearSolution) }
        if !clearColumns.isEmpty { return clearColumns }

        return candidates.filter { column in
            cells[column].contains { cell in scanner.bareSolution(in: cell) != nil }
        }
    }

    // MARK: Names

    /// The columns whose headings say that they have names: all that have a part of the name, such
    /// as "First name" and "Surname". With fewer than two of those, the fullest column with a
    /// heading such as "Name" is added.
    private var nameColumnsByHeading: [Int] {
        let candidates = studentColumns.filter { table.headings[$0].isName }
        let partColumns = candidates.filter { table.headings[$0].isPartOfName }
        if partColumns.count > 1 { return partColumns }

        let wholeNameColumns = candidates.filter { !partColumns.contains($0) }
        guard let wholeNameColumn = fullest(of: wholeNameColumns) else { return partColumns }
        return (partColumns + [wholeNameColumn]).sorted()
    }

    /// The best substitute for a column of names, by the first rule that applies:
    ///
    /// 1. A question that asks for the name, such as "Who are you?".
    /// 2. A login, which is an ID with letters.
    /// 3. An e-mail address or another ID.
    /// 4. The column with the most distinct cells, preferably of words.
    private var guessedNameColumn: Int? {
        let candidates = studentColumns.filter {
            !solutionColumns.contains($0) && !mostCells(in: $0, satisfy: \.isDateOrTime)
        }
        let wordColumns = candidates.filter { column in
            mostCells(in: column) { cell in cell.contains(where: \.isLetter) }
        }

        if let question = candidates.first(where: { table.headings[$0].asksForName }) {
            return question
        }
        if let login = wordColumns.first(where: { table.headings[$0].isID }) { return login }
        if let id = possibleIDColumns.first { return id }

        let preferred = wordColumns.isEmpty ? candidates : wordColumns
        return preferred.max { distinctCellCount(in: $0) < distinctCellCount(in: $1) }
    }

    // MARK: IDs

    /// The columns that may identify a student, best first: e-mail addresses with such a heading,
    /// logins and student numbers, and then e-mail addresses with any heading.
    private var possibleIDColumns: [Int] {
        let addresses = studentColumns.filter { mostCells(in: $0, satisfy: \.isEmailAddress) }
        let headedAddresses = addresses.filter { table.headings[$0].isEmailAddress }
        let ids = studentColumns.filter { table.headings[$0].isID && !isResponseNumber($0) }
        return headedAddresses + ids + addresses
    }

    /// Returns true for a first column "ID" before a column of times. In that column, Microsoft
    /// Forms numbers the responses, so it identifies no student.
    private func isResponseNumber(_ column: Int) -> Bool {
        column == 0 && table.headings[0].words == ["id"]
            && cells.count > 1 && mostCells(in: 1, satisfy: \.isDateOrTime)
    }

    /// The fullest of the `possibleIDColumns` that have more than half as many distinct cells as
    /// there are names. That rules out an address which many students share, such as their tutor's.
    private var likelyIDColumn: Int? {
        let nameCount = nameColumns.map(distinctCellCount(in:)).max() ?? 0
        let candidates = possibleIDColumns.filter {
            !nameColumns.contains($0) && 2 * distinctCellCount(in: $0) > nameCount
        }
        return fullest(of: candidates)
    }

    // MARK: What the teacher types and reads

    /// Returns the column with the heading `text`, or with that number from 1, or else the only
    /// one whose heading contains `text`.
    private func column(matching text: String) throws -> Int {
        let titles = table.header.cells.map { $0.lowercased() }
        let wanted = text.trimmed.lowercased()
        if let column = titles.firstIndex(of: wanted) { return column }

        let number = Int(wanted)
        if let number, number > 0, number <= titles.count { return number - 1 }

        let matches = titles.indices.filter { titles[$0].contains(wanted) }
        // A number that is out of range is an error: `7` does not choose the heading `Question 7`.
        if matches.count == 1, number == nil { return matches[0] }

        // For example: "there is no column 'who': use a number from 1 to 2, or one of 'Q1', 'Q2'".
        let problem = matches.count > 1 ? "several columns match" : "there is no column"
        var message = "\(problem) \(text.excerpt): use a number from 1 to \(titles.count)"
        if table.hasHeader {
            let names = titles.indices.map(table.displayName)
            message += ", or one of \(names.listed(atMost: 20, separator: ", "))"
        }
        throw ValidationError(message)
    }

    /// A sentence such as `Columns: names from 'Name', IDs from 'Email', solutions from 'Answer'.`
    var summary: String {
        var phrases: [String] = []
        if !nameColumns.isEmpty { phrases.append("names from \(displayNames(of: nameColumns))") }
        if let idColumn { phrases.append("IDs from \(displayNames(of: [idColumn]))") }
        if !solutionColumns.isEmpty {
            phrases.append("solutions from \(displayNames(of: solutionColumns))")
        }
        return "Columns: \(phrases.joined(separator: ", "))."
    }

    private func displayNames(of columns: [Int]) -> String {
        columns.map(table.displayName).listed(atMost: 10, separator: " and ")
    }
}

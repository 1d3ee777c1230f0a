import ArgumentParser
import Lessons
import Text

/// The meaning of the columns of a table of solutions, by their headings and their cells.
struct SubmissionColumns {
    /// The columns that make up a student's name.
    private(set) var nameColumns: [Int] = []
    /// True if no heading says which column has the names.
    private(set) var isNameGuessed = false
    /// The column that tells students of one name apart.
    private(set) var idColumn: Int?
    /// The columns with solutions, whose cells may also have bare moves.
    private(set) var solutionColumns: [Int] = []
    /// The columns with the text of a question, the right answer or the teacher's feedback.
    let ignoredColumns: [Int]

    private let table: SubmissionTable
    /// The cells of each column that are not empty.
    private let cells: [[String]]

    /// Throws a `ValidationError` if a chosen column does not exist.
    init(of table: SubmissionTable, chosen: SubmissionFile.Columns) throws {
        self.table = table
        let (headings, scanner) = (table.headings, table.scanner)
        var cells = headings.map { _ in [String]() }
        for row in table.body {
            for (column, cell) in zip(cells.indices, row.cells) where !cell.isBlankCell {
                cells[column].append(cell)
            }
        }
        self.cells = cells
        ignoredColumns = headings.indices.filter { column in
            headings[column].isFilledByTeacher
                || headings[column].isQuestion
                    && headings.dropFirst(column + 1).first?.isSolution == true
        }
        nameColumns = try chosen.nameColumns.map(column)
        if nameColumns.isEmpty { nameColumns = headedNames }
        let others = filled.filter { !nameColumns.contains($0) }
        solutionColumns = others.filter { column in
            cells[column].contains {
                !scanner.commands(in: $0).isEmpty
                    || scanner.beginsWithMove($0) && scanner.isAttempt($0)
            }
        }
        if solutionColumns.isEmpty {
            solutionColumns = others.filter { column in
                cells[column].contains { scanner.bareSolution(in: $0) != nil }
            }
        }
        if nameColumns.isEmpty {
            (nameColumns, isNameGuessed) = (guessedName.map { [$0] } ?? [], true)
        }
        idColumn = try chosen.idColumn.map(column) ?? likelyID
    }

    /// The columns that students have filled.
    private var filled: [Int] {
        cells.indices.filter { !cells[$0].isEmpty && !ignoredColumns.contains($0) }
    }

    private func distinctCount(_ column: Int) -> Int { Set(cells[column]).count }

    /// Returns true if most cells of `column` pass `test`.
    private func mostly(_ column: Int, _ test: (String) -> Bool) -> Bool {
        2 * cells[column].prefix(50).count(where: test) > min(50, cells[column].count)
    }

    // MARK: Names

    /// The columns of the first and the last name, or else the fullest column of whole names.
    private var headedNames: [Int] {
        let named = filled.filter { table.headings[$0].isName }
        let parts = named.filter { table.headings[$0].isPartOfName }
        let whole = named.filter { !parts.contains($0) }.max { cells[$0].count < cells[$1].count }
        return parts.count > 1 ? parts : (parts + [whole].compactMap(\.self)).sorted()
    }

    /// A question for the name, a login, an address, or else the text that differs most.
    private var guessedName: Int? {
        let texts = filled.filter { !solutionColumns.contains($0) && !mostly($0, \.isDateOrTime) }
        let words = texts.filter { mostly($0) { $0.contains(where: \.isLetter) } }
        return texts.first { table.headings[$0].asksForName }
            ?? words.first { table.headings[$0].isID } ?? ids.first
            ?? (words.isEmpty ? texts : words).max { distinctCount($0) < distinctCount($1) }
    }

    // MARK: IDs

    /// The columns of e-mail addresses, and then those of logins and student numbers.
    private var ids: [Int] {
        let addresses = filled.filter { mostly($0, \.isEmailAddress) }
        // Microsoft Forms numbers the responses in a column "ID" before their time.
        let isSerial = cells.count > 1 && mostly(1, \.isDateOrTime)
        let headed = filled.filter {
            table.headings[$0].isID && !($0 == 0 && isSerial && table.headings[0].words == ["id"])
        }
        return addresses.filter { table.headings[$0].isEmailAddress } + headed + addresses
    }

    /// The fullest of those columns, unless many students share a value, as that of a tutor.
    private var likelyID: Int? {
        let nameCount = nameColumns.map(distinctCount).max() ?? 0
        return ids.filter { !nameColumns.contains($0) && 2 * distinctCount($0) > nameCount }
            .max { cells[$0].count < cells[$1].count }
    }

    // MARK: Text

    /// Returns the column with this heading or number, or the only heading that contains `text`.
    private func column(_ text: String) throws -> Int {
        let titles = table.header.cells.map { $0.lowercased() }
        let word = text.trimmed.lowercased()
        if let column = titles.firstIndex(of: word) { return column }
        if let number = Int(word), number > 0, number <= titles.count { return number - 1 }
        let matches = titles.indices.filter { titles[$0].contains(word) }
        if matches.count == 1, Int(word) == nil { return matches[0] }
        let all = titles.indices.map(table.displayName).listed(atMost: 20, separator: ", ")
        throw ValidationError(
            (matches.count > 1 ? "several columns match " : "there is no column ") + text.excerpt
                + ": use a number from 1 to \(titles.count)"
                + (table.header.line == 0 ? "" : ", or one of \(all)"))
    }

    /// A sentence that names the columns.
    var summary: String {
        let parts: [(String, [Int])] = [
            ("names", nameColumns), ("IDs", [idColumn].compactMap(\.self)),
            ("solutions", solutionColumns),
        ]
        let phrases = parts.filter { !$1.isEmpty }.map { noun, columns in
            "\(noun) from \(columns.map(table.displayName).listed(atMost: 10, separator: " and "))"
        }
        return "Columns: \(phrases.joined(separator: ", "))."
    }
}

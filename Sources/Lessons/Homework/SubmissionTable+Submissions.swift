import Lessons
import Text

/// Turning the rows of a table into submissions.
///
/// A row such as `Ada,a@x.org,link n0 n6` gives one submission for each of its solutions. A row
/// without any gives one submission that has no solution.
///
/// A *solution* of a puzzle is a list of *moves*, such as `link n0 n6`. A cell has either the bare
/// moves, or a *command* with them: `gossip-tui lesson lesson.md shortcut --solution 'link n0 n6'`.
extension SubmissionTable {
    /// The solutions in the cells of one row.
    private struct Answers {
        var solutions: [Submission.Solution] = []
        /// The first cell in a column of solutions that has other text; empty if there is none.
        var textWithoutMoves = ""
    }

    /// Returns the submissions. `chosen` has the columns of names and IDs that the teacher has
    /// specified, if any. Throws a `ValidationError` if one of them does not exist.
    func makeSubmissionFile(with chosen: SubmissionFile.Columns) throws -> SubmissionFile {
        // A comma may have split a name into two cells: `Lovelace, Ada`. Joining them shifts the
        // cells after them, so the columns are then found again.
        var repaired = self
        if let nameColumn = try SubmissionColumns(of: self, chosen: chosen).nameColumns.first {
            repaired = rejoiningNames(inColumn: nameColumn)
        }
        let columns = try SubmissionColumns(of: repaired, chosen: chosen)

        var file = SubmissionFile()
        file.columnSummary = columns.summary
        file.isNameGuessed = columns.isNameGuessed
        warnOfUngradedSolutions(columns, in: &file)
        for row in repaired.body { read(row, columns, into: &file) }
        return file
    }

    /// Warns of solutions in the rows above the header, and in the teacher's columns, such as
    /// "Right answer 1".
    private func warnOfUngradedSolutions(
        _ columns: SubmissionColumns, in file: inout SubmissionFile
    ) {
        for row in titles where row.cells.contains(where: scanner.hasSolution) {
            file.warn(row.line, "is above the header, and is not graded")
        }

        for column in columns.ignoredColumns {
            guard body.contains(where: { scanner.hasSolution($0[column]) }) else { continue }
            file.warnings.append(
                "Column \(displayName(ofColumn: column)) is the teacher's, and is not graded.")
        }
    }

    private func read(_ row: Row, _ columns: SubmissionColumns, into file: inout SubmissionFile) {
        let student = studentName(in: row, columns)
        let id = studentID(in: row, columns)
        let answers = readAnswers(in: row, columns, addingWarningsTo: &file)
        if row.cells.count > headings.count {
            file.warn(row.line, "has more cells than the header")
        }

        guard !answers.solutions.isEmpty else {
            // A row such as `# late` or `Overall average` is a remark, and stands for no student.
            let isComment = student.hasPrefix("#") && id.isEmpty
            file.submissions.append(
                Submission(
                    line: row.line, student: student, id: id,
                    textInsteadOfSolution: answers.textWithoutMoves,
                    isRemark: isComment || ColumnHeading(student).isTitle))
            return
        }

        if !answers.textWithoutMoves.isEmpty {
            file.warn(row.line, "has no moves in \(answers.textWithoutMoves.excerpt)")
        }
        file.submissions += answers.solutions.map {
            Submission(line: row.line, student: student, id: id, solution: $0)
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
    private func readAnswers(
        in row: Row, _ columns: SubmissionColumns, addingWarningsTo file: inout SubmissionFile
    ) -> Answers {
        var answers = Answers()
        var lastColumnOfPuzzle: [String: Int] = [:]
        for column in row.cells.indices where !columns.ignoredColumns.contains(column) {
            let cell = row[column]
            let heading = header[column]

            var solutions = scanner.commands(in: cell, below: heading).map(\.solution)
            if solutions.isEmpty, columns.solutionColumns.contains(column), !cell.isBlankCell {
                if let solution = scanner.bareSolution(in: cell, below: heading) {
                    solutions = [solution]
                } else if let solution = scanner.solution(inSentence: cell, below: heading) {
                    solutions = [solution]
                    file.warn(row.line, ofSentenceWith: solution)
                } else if answers.textWithoutMoves.isEmpty {
                    answers.textWithoutMoves = cell
                }
            }
            answers.solutions += solutions

            // Warn if two columns have solutions of one puzzle. An empty name is an unknown puzzle.
            for puzzle in solutions.map(\.puzzleName) where !puzzle.isEmpty {
                if let earlier = lastColumnOfPuzzle[puzzle], earlier != column {
                    let both =
                        "\(displayName(ofColumn: earlier)) and \(displayName(ofColumn: column))"
                    file.warn(row.line, "has solutions of one puzzle in \(both)")
                }
                lastColumnOfPuzzle[puzzle] = column
            }
        }
        return answers
    }
}

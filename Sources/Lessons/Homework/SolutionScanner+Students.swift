import Lessons
import Text

/// Finding a student in a line that has no solution.
extension SolutionScanner {
    /// Returns the row of the student whom `line` may name, as `Ada` and `Ada: too hard` do.
    func candidateRow(
        in line: SubmissionLineReader.Line, labeled: LabeledText?, caption: ColumnHeading
    )
        -> Submission
    {
        var row = line.emptyRow(of: studentName(in: line.text))
        if let labeled {
            // In `Name: Ada`, the text after the colon is the name itself.
            if !caption.isName { row.textInsteadOfSolution = labeled.text }
            return row
        }

        // Neither a name such as `Lovelace, Ada` nor a title such as `Name, Solution` is split into
        // a student and a text.
        if row.student.mayBeStudentName || caption.isTitle { return row }
        return rowFromCells(of: line) ?? row
    }

    /// Splits `Ada,it is too hard` into a name and a text; nil if the line has no separator.
    private func rowFromCells(of line: SubmissionLineReader.Line) -> Submission? {
        func isSeparator(_ character: Character) -> Bool { ",;\t".contains(character) }

        // In a table without a header, a time or an address may precede the name, which then
        // extends to the last separator: `ada@example.org,Ada,it is too hard`.
        let text = line.text
        let firstCell = String(text.prefix { !isSeparator($0) }).withoutQuotesAndBullets
        let nameHasSeveralCells = firstCell.isEmailAddress || MessageHeader.isTime(firstCell)
        let endOfName =
            nameHasSeveralCells
            ? text.lastIndex(where: isSeparator) : text.firstIndex(where: isSeparator)
        guard let endOfName else { return nil }

        var row = line.emptyRow(of: studentName(in: String(text[..<endOfName])))
        row.textInsteadOfSolution = text[endOfName...].dropFirst().trimmed
        return row
    }
}

import ArgumentParser
import Files
import Homework
import Lessons

/// The options of `gossip-lab lesson` that go with `--grade`.
struct GradeOptions: ParsableArguments {
    @Flag(help: "Print a row for each student, with the best solution of each puzzle.")
    var perStudent = false

    @Option(
        name: .customLong("name-column"),
        help: ArgumentHelp(
            "The heading or number of the column with the names. Repeat it for first and last names.",
            valueName: "column"))
    var nameColumns: [String] = []

    @Option(
        help: ArgumentHelp(
            "The column that tells students apart. (default: e-mail addresses or IDs)",
            valueName: "column"))
    var idColumn: String?

    /// The first of these options that was given; nil if none was.
    var firstGivenOption: String? {
        let options = [
            ("--per-student", perStudent), ("--name-column", !nameColumns.isEmpty),
            ("--id-column", idColumn != nil),
        ]
        return options.first(where: \.1)?.0
    }

    /// Prints the grades of the solutions in the file at `path`.
    ///
    /// Throws an `InputFailure` if the file has none, and a `LessonError` if a sample solution is
    /// wrong.
    func printGrades(_ path: String, in lesson: Lesson, isCSV: Bool) throws {
        guard lesson.chapters.contains(where: { $0.puzzle != nil }) else {
            throw InputFailure("\(lesson.name) has no puzzles: there is nothing to grade")
        }
        let file: SubmissionFile
        do {
            file = try SubmissionFile(
                path: path, for: lesson,
                columns: .init(names: nameColumns, id: idColumn))
        } catch {
            throw InputFailure("\(path): \(error)")
        }
        guard file.submissions.contains(where: { $0.solution != nil }) else {
            let cause = file.submissions.compactMap(\.readFailure).first
            throw InputFailure(
                "\(path) has no solutions: " + (cause ?? "a line is like \(GradeTable.example)"))
        }
        let grades = try GradeTable(file.submissions, in: lesson)
        let students = StudentTable(grades, in: lesson)
        // A script that reads the CSV hears only of doubts.
        let columns =
            file.columnSummary.map { [$0 + " '--name-column' chooses other names."] } ?? []
        let notes =
            (!isCSV || file.isNameGuessed ? columns : []) + file.warnings
            + (!isCSV || perStudent ? students.warnings : [])
        guard !isCSV else {
            try StandardOutput.writeRawLine(perStudent ? students.csv : grades.csv)
            return notes.forEach { StandardError.writeLine("gossip-lab: \($0)") }
        }
        var lines: [String] = perStudent ? students.lines : grades.lines
        lines.append("")
        lines += notes
        lines += perStudent ? [students.summaryLine] : [students.summaryLine, grades.summaryLine]
        try StandardOutput.writeLine(lines.joined(separator: "\n"))
    }
}

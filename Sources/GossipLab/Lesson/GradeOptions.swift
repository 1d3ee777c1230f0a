import ArgumentParser
import Files
import Homework
import Lessons

/// The options of `gossip-lab lesson` that go with `--grade`, and the grading itself.
///
/// `gossip-lab lesson lesson.md --grade class.csv` prints a `GradeTable`. With `--per-student`, it
/// prints a `StudentTable` instead.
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

    var firstGivenOption: String? {
        if perStudent { return "--per-student" }
        if !nameColumns.isEmpty { return "--name-column" }
        if idColumn != nil { return "--id-column" }
        return nil
    }

    /// Prints the grades of the solutions at `path`, and returns false if one is undecided.
    ///
    /// Throws an `InputFailure` if the file has none, and a `LessonError` if the lesson's own
    /// solution of a puzzle is wrong.
    func printGrades(_ path: String, in lesson: Lesson, isCSV: Bool) throws -> Bool {
        guard lesson.chapters.contains(where: { $0.puzzle != nil }) else {
            throw InputFailure("\(lesson.name) has no puzzles: there is nothing to grade")
        }
        let file = try readSubmissions(at: path, for: lesson)
        let grades = try GradeTable(file.submissions, in: lesson)
        let students = StudentTable(grades, in: lesson)
        let notes = notes(on: file, students: students, isCSV: isCSV)

        if isCSV {
            try StandardOutput.writeRawLine(perStudent ? students.csv : grades.csv)
            for note in notes { StandardError.writeLine("gossip-lab: \(note)") }
            return (perStudent ? students.undecidedCount : grades.undecidedCount) == 0
        }

        var lines = perStudent ? students.lines : grades.lines
        lines.append("")
        lines += notes
        lines.append(students.summaryLine)
        if !perStudent { lines.append(grades.summaryLine) }
        try StandardOutput.writeLine(lines.joined(separator: "\n"))
        return students.undecidedCount == 0 && (perStudent || grades.undecidedCount == 0)
    }

    private func readSubmissions(at path: String, for lesson: Lesson) throws -> SubmissionFile {
        let file: SubmissionFile
        do {
            file = try SubmissionFile(
                path: path, for: lesson, columns: .init(names: nameColumns, id: idColumn))
        } catch {
            throw InputFailure("\(path): \(error)")
        }

        let hasSolution = file.submissions.contains {
            $0.solution != nil || $0.doubt == .onlyQuoted
        }
        guard hasSolution else {
            let readFailure = file.submissions.compactMap(\.readFailure).first
            let explanation = readFailure ?? "a line is like \(GradeTable.exampleLine)"
            throw InputFailure("\(path) has no solutions: \(explanation)")
        }
        return file
    }

    /// Returns the sentences about how the file was read.
    private func notes(on file: SubmissionFile, students: StudentTable, isCSV: Bool) -> [String] {
        var notes: [String] = []

        // CSV names the columns that were read only if no heading says which has the names.
        let showsColumns = !isCSV || file.isNameGuessed
        if showsColumns, let columnSummary = file.columnSummary {
            notes.append(columnSummary + " '--name-column' chooses other names.")
        }

        notes += file.notes

        // The CSV with a row for each submission does not depend on who counts as one student.
        let groupsByStudent = !isCSV || perStudent
        if groupsByStudent, let note = students.ignoredLinesNote { notes.append(note) }

        // The table of students has these reasons among its remarks.
        if groupsByStudent, !perStudent { notes += students.namesakeNotes }
        return notes
    }
}

import Formats
import Homework
import Lessons
import Text

/// The grades of a class: a row for each student, with the best solution of each puzzle.
///
/// `gossip-lab lesson --grade FILE --per-student` prints it:
///
///     student  shortcut    lines  remark
///     Ada      solved, 2   1
///     Bob      not solved  3      line 3: diameter 6, needs <= 4
///
/// It groups the rows of a `GradeTable` by the student's ID (such as an e-mail address) or name.
/// A puzzle is represented by the lesson's chapter that has it.
struct StudentTable {
    private struct Student {
        /// The student's submissions; at least one.
        var rows: [GradeTable.Row]
        /// True if a submission is unreadable, or names no puzzle of the lesson.
        var hasUnassignedSolution = false

        var name: String { rows.map(\.submission.student).first { !$0.isEmpty } ?? "" }
        var id: String { rows[0].submission.id }
        var isKnown: Bool { !name.isEmpty || !id.isEmpty }

        /// The places of the submissions, such as `12` or `ada.txt:1`, without repetitions.
        var locations: [String] {
            var seen: Set<String> = []
            return rows.map(\.submission.sourceLocation).filter { seen.insert($0).inserted }
        }

        /// The result of a puzzle for which the student has no submission. An unassigned solution
        /// makes it `.invalid`.
        var defaultVerdict: GradeTable.Verdict { hasUnassignedSolution ? .invalid : .absent }

        /// Returns the best submission for the puzzle of `chapter`, the last of equal ones. Scores
        /// decide if both submissions have one, and otherwise verdicts do.
        func best(at chapter: Chapter) -> GradeTable.Row? {
            func isWorse(_ row: GradeTable.Row, than other: GradeTable.Row) -> Bool {
                guard let score = row.scores?.own, let otherScore = other.scores?.own else {
                    return row.verdict < other.verdict
                }
                guard let objective = chapter.puzzle?.score else { return false }
                return objective.isBetter(otherScore, than: score)
            }

            // `max` returns the first of equal elements.
            return rows.filter { $0.puzzleName == chapter.name }.reversed().max(by: isWorse)
        }
    }

    private var students: [Student] = []
    private let puzzles: [Chapter]
    /// The places of the lines with neither a name nor a solution, such as `Homework 3`.
    private let ignoredLocations: [String]

    init(_ grades: GradeTable, in lesson: Lesson) {
        puzzles = lesson.chapters.filter { $0.puzzle != nil }
        ignoredLocations = grades.rows.map(\.submission).filter(\.isRemark).map(\.sourceLocation)

        var indicesByKey: [String: Int] = [:]
        for row in grades.rows where !row.submission.isRemark {
            let key = Self.groupingKey(of: row.submission)
            let index: Int
            if let knownIndex = indicesByKey[key] {
                index = knownIndex
            } else {
                index = students.count
                indicesByKey[key] = index
                students.append(Student(rows: []))
            }

            students[index].rows.append(row)
            if row.verdict == .invalid, !namesPuzzle(row) {
                students[index].hasUnassignedSolution = true
            }
        }
    }

    /// Returns a text that is equal for the submissions of one student.
    private static func groupingKey(of submission: Submission) -> String {
        let id = submission.id.studentKey
        if !id.isEmpty { return "id \(id)" }
        let name = submission.student.studentKey
        if !name.isEmpty { return "name \(name)" }
        return submission.sourceLocation
    }

    private func namesPuzzle(_ row: GradeTable.Row) -> Bool {
        puzzles.contains { $0.name == row.puzzleName }
    }

    /// The puzzles for which there is a submission. A lesson's only puzzle is always included.
    private var attemptedPuzzles: [Chapter] {
        guard puzzles.count > 1 else { return puzzles }
        return puzzles.filter { puzzle in students.contains { $0.best(at: puzzle) != nil } }
    }

    /// Returns the submissions on which a student is graded: the best for each puzzle, and each
    /// that names no puzzle. A line without a solution counts only if there is nothing else.
    private func countedRows(of student: Student) -> [GradeTable.Row] {
        let hasNoSolution = student.rows.allSatisfy { $0.verdict == .absent }
        var countedRows = puzzles.compactMap(student.best)
        for row in student.rows where !namesPuzzle(row) {
            if row.verdict != .absent || hasNoSolution { countedRows.append(row) }
        }
        return countedRows
    }

    /// Returns the reasons why the counted submissions have failed, each after its place:
    /// "line 3: diameter 6, needs <= 4".
    private func remark(on student: Student) -> String {
        var reasons: [String] = []
        for row in countedRows(of: student) where row.verdict != .solved && !row.remark.isEmpty {
            let location = row.submission.sourceLocation
            // In a folder of files, the location is like `ada.txt:1`, and otherwise a bare number.
            let isFromFolder = !row.submission.file.isEmpty
            let place = isFromFolder ? location : "line \(location)"
            reasons.append("\(place): \(row.remark)")
        }
        return reasons.joined(separator: "; ")
    }

    // MARK: Output

    var lines: [String] {
        let shownPuzzles = attemptedPuzzles
        let hasIDs = students.contains { !$0.id.isEmpty }

        var header = ["student"]
        if hasIDs { header.append("id") }
        header += shownPuzzles.map(\.name)
        header += ["lines", "remark"]

        var rows = [header]
        for student in students {
            var cells = [student.isKnown ? student.name.shortened(to: 40) : "(no name)"]
            if hasIDs { cells.append(student.id.shortened(to: 40)) }
            cells += shownPuzzles.map { resultText(of: student, at: $0) }
            cells.append(student.locations.listed(atMost: 6).shortened(to: 60))
            cells.append(remark(on: student).terminalEscaped)
            rows.append(cells)
        }
        return GradeTable.aligned(rows)
    }

    /// Returns a cell such as `not solved`, or `solved, 2` with a score.
    private func resultText(of student: Student, at puzzle: Chapter) -> String {
        guard let best = student.best(at: puzzle) else { return student.defaultVerdict.text }
        let score = best.scoreText
        return score.isEmpty ? best.verdict.text : "\(best.verdict.text), \(score)"
    }

    var csv: String {
        var header = ["student", "id", "solved"]
        for puzzle in puzzles { header += ["\(puzzle.name) result", "\(puzzle.name) score"] }
        header += ["lines", "remark"]

        let rows = [header] + students.map(csvCells)
        return rows.map(\.csvRow).joined(separator: "\n")
    }

    private func csvCells(of student: Student) -> [String] {
        let bestRows = puzzles.map(student.best)
        let solvedCount = bestRows.count { $0?.verdict == .solved }

        var cells = [student.name, student.id, "\(solvedCount)"]
        for best in bestRows {
            let verdict = best?.verdict ?? student.defaultVerdict
            cells += [verdict.text, GradeTable.csvCell(best?.scores?.own)]
        }
        cells += [student.locations.listed(atMost: .max), remark(on: student)]
        return cells
    }

    /// The number of students who have solved each puzzle: "Students: 1 of 2 solved shortcut."
    var summaryLine: String {
        let known = students.filter(\.isKnown)
        let counts = attemptedPuzzles.map { puzzle in
            let solvedCount = known.count { $0.best(at: puzzle)?.verdict == .solved }
            return "\(solvedCount) of \(known.count) solved \(puzzle.name)"
        }
        let summary =
            "Students: " + (counts.isEmpty ? "\(known.count)" : counts.joined(separator: ", "))

        let namelessCount = students.count - known.count
        guard namelessCount > 0 else { return summary + "." }
        return "\(summary); not counted: \(namelessCount.withNoun("line")) without a name."
    }

    /// Sentences about lines that count for one student but may be from several, or for none.
    var warnings: [String] {
        var warnings = students.compactMap(Self.warningAboutGrouping)
        if !ignoredLocations.isEmpty {
            let lines = ignoredLocations.listed(atMost: 10, separator: ", ")
            warnings.append("Lines that count for no student: \(lines).")
        }
        return warnings
    }

    /// Returns a warning if the lines of `student` may be from several people:
    ///
    /// 1. They have one ID, but different names.
    /// 2. They have only a name in common, and two of them answer the same puzzle. This applies
    ///    only if the whole class is in one file. A folder has a file or folder for each student.
    private static func warningAboutGrouping(of student: Student) -> String? {
        let lines = student.locations.listed(atMost: 6, separator: ", ")

        let names = Set(student.rows.map(\.submission.student.studentKey)).subtracting([""])
        if names.count > 1 {
            return "Lines \(lines) have different names, but count for one student, "
                + "'\(student.id.shortened(to: 40))'."
        }

        let isFromFolder = !student.rows[0].submission.file.isEmpty
        if isFromFolder { return nil }
        let areLinesGroupedByName = student.id.isEmpty && student.locations.count > 1
        guard areLinesGroupedByName else { return nil }

        let solutions = student.rows.filter { $0.verdict != .absent }
        let repeatsPuzzle = Set(solutions.map(\.puzzleName)).count < solutions.count
        guard repeatsPuzzle else { return nil }
        return "Lines \(lines) have no ID, and count for one student, "
            + "'\(student.name.shortened(to: 40))'."
    }
}

extension String {
    /// The name or ID without differences in case and spacing.
    var studentKey: String {
        lowercased().split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
}

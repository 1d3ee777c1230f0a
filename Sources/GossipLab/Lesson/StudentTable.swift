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
/// A result is undecided if a submission for it is, or if namesakes may have different results.
/// A puzzle is represented by the lesson's chapter that has it.
struct StudentTable {
    private struct Student {
        /// The student's submissions; at least one.
        var rows: [GradeTable.Row]
        /// True if a submission names no puzzle of the lesson.
        var hasUnassignedSolution = false
        /// True if a file or a doubtful line may have a solution of any puzzle.
        var mayHaveFurtherSolution = false

        var name: String { rows.map(\.submission.student).first { !$0.isEmpty } ?? "" }
        var id: String { rows[0].submission.id }
        var isKnown: Bool { !name.isEmpty || !id.isEmpty }

        /// The places of the submissions, such as `12` or `ada.txt:1`, without repetitions.
        var locations: [String] {
            var seen: Set<String> = []
            return rows.map(\.submission.sourceLocation).filter { seen.insert($0).inserted }
        }

        /// The reason why the submissions may be from several people, with advice; nil if there is
        /// none. They have one ID but different names, or only a name in common.
        var identityDoubt: String? {
            let lines = locations.listed(atMost: 6, separator: ", ")
            let names = Set(rows.map(\.submission.student.studentKey)).subtracting([""])
            if names.count > 1 {
                return "lines \(lines) have one ID, but different names and results: make the "
                    + "names equal, or the IDs different"
            }

            let sharesOnlyName = id.isEmpty && !rows.allSatisfy(\.submission.isNamedByFile)
            guard sharesOnlyName, locations.count > 1 else { return nil }
            return "lines \(lines) have one name, but different results: delete those that do not "
                + "count, or make the names different"
        }

        /// Returns the submission that counts for the puzzle of `chapter`; nil if there is none.
        func result(at chapter: Chapter) -> GradeTable.Row? {
            guard let best = best(at: chapter) else { return nil }
            guard let identityDoubt, hasConflict(at: chapter) else { return best }
            return GradeTable.Row(
                submission: best.submission, puzzleName: best.puzzleName, verdict: .undecided,
                remark: identityDoubt)
        }

        /// Returns true if the lines have different results for the puzzle, and none is undecided.
        func hasConflict(at chapter: Chapter) -> Bool {
            guard let best = best(at: chapter), best.verdict != .undecided else { return false }

            // One line is from one person, so only each line's best attempt is compared.
            let attemptsByLine = Dictionary(grouping: rows, by: \.submission.sourceLocation)
            let results = attemptsByLine.values.compactMap { Student(rows: $0).best(at: chapter) }
            return results.contains {
                $0.verdict != best.verdict || $0.scores?.own != best.scores?.own
            }
        }

        /// Returns the best submission for the puzzle of `chapter`, the last of equal ones. Scores
        /// decide if both submissions have one, and otherwise verdicts do.
        private func best(at chapter: Chapter) -> GradeTable.Row? {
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
    /// The puzzles for which there is a submission. A lesson's only puzzle is always included.
    private let attemptedPuzzles: [Chapter]
    /// The places of the lines with neither a name nor a solution, such as `Homework 3`.
    private let ignoredLocations: [String]

    init(_ grades: GradeTable, in lesson: Lesson) {
        let puzzles = lesson.chapters.filter { $0.puzzle != nil }
        let attemptedNames = Set(grades.rows.map(\.puzzleName))
        self.puzzles = puzzles
        attemptedPuzzles = puzzles.filter { puzzles.count == 1 || attemptedNames.contains($0.name) }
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
            let isUndecidedForAnyPuzzle = row.verdict == .undecided && !namesPuzzle(row)
            if isUndecidedForAnyPuzzle || row.submission.readFailure != nil {
                students[index].mayHaveFurtherSolution = true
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

    private func verdict(of student: Student, at puzzle: Chapter) -> GradeTable.Verdict {
        if let result = student.result(at: puzzle) { return result.verdict }

        let isAttempted = attemptedPuzzles.contains { $0.name == puzzle.name }
        if student.mayHaveFurtherSolution, isAttempted { return .undecided }
        return student.hasUnassignedSolution ? .invalid : .absent
    }

    private func isUndecided(_ student: Student) -> Bool {
        attemptedPuzzles.contains { verdict(of: student, at: $0) == .undecided }
    }

    /// The number of students with an undecided result.
    var undecidedCount: Int { students.count(where: isUndecided) }

    /// Returns the submissions on which a student is graded: the best for each puzzle, and each
    /// that names no puzzle. A line without a solution counts only if there is nothing else.
    private func countedRows(of student: Student) -> [GradeTable.Row] {
        let hasNoSolution = student.rows.allSatisfy { $0.verdict == .absent }
        var countedRows = puzzles.compactMap(student.result)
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

        // A solved row has no remark on a file that was not read, which may solve another puzzle.
        if reasons.isEmpty, isUndecided(student) {
            reasons = student.rows.compactMap(\.submission.readFailure).suffix(1)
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
        let result = verdict(of: student, at: puzzle).text
        let score = student.result(at: puzzle)?.scoreText ?? ""
        return score.isEmpty ? result : "\(result), \(score)"
    }

    var csv: String {
        var header = ["student", "id", "solved"]
        for puzzle in puzzles { header += ["\(puzzle.name) result", "\(puzzle.name) score"] }
        header += ["lines", "remark"]

        let rows = [header] + students.map(csvCells)
        return rows.map(\.csvRow).joined(separator: "\n")
    }

    private func csvCells(of student: Student) -> [String] {
        let solvedCount = puzzles.count { verdict(of: student, at: $0) == .solved }

        var cells = [student.name, student.id, "\(solvedCount)"]
        for puzzle in puzzles {
            let score = student.result(at: puzzle)?.scores?.own
            cells += [verdict(of: student, at: puzzle).text, GradeTable.csvCell(score)]
        }
        cells += [student.locations.listed(atMost: .max), remark(on: student)]
        return cells
    }

    /// The number of students who have solved each puzzle: "Students: 1 of 2 solved shortcut."
    var summaryLine: String {
        let known = students.filter(\.isKnown)
        let counts = attemptedPuzzles.map { puzzle in
            let solvedCount = known.count { verdict(of: $0, at: puzzle) == .solved }
            return "\(solvedCount) of \(known.count) solved \(puzzle.name)"
        }
        var summary =
            "Students: " + (counts.isEmpty ? "\(known.count)" : counts.joined(separator: ", "))
        if undecidedCount > 0 { summary += "; \(undecidedCount) undecided" }

        let namelessCount = students.count - known.count
        guard namelessCount > 0 else { return summary + "." }
        return "\(summary); not counted: \(namelessCount.withNoun("line")) without a name."
    }

    /// A sentence on the lines with neither a name nor a solution; nil if there are none.
    var ignoredLinesNote: String? {
        guard !ignoredLocations.isEmpty else { return nil }
        let lines = ignoredLocations.listed(atMost: 10, separator: ", ")
        return "Lines that count for no student: \(lines)."
    }

    /// A sentence for each student whose result is undecided, although no submission is.
    var namesakeNotes: [String] {
        students.compactMap { student in
            guard let doubt = student.identityDoubt, puzzles.contains(where: student.hasConflict)
            else { return nil }
            return "\(student.name.excerpt) is undecided: \(doubt)."
        }
    }
}

extension String {
    /// The name or ID without differences in case and spacing.
    var studentKey: String {
        lowercased().split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
}

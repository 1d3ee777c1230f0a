import Formats
import Homework
import Lessons
import Text

/// The grades of a class: a row for each student, with the best solution of each puzzle.
struct StudentTable {
    private struct Student {
        /// The student's submissions; at least one.
        var rows: [GradeTable.Row]

        var name: String { rows.map(\.submission.student).first { !$0.isEmpty } ?? "" }
        var id: String { rows[0].submission.id }
        var isKnown: Bool { !name.isEmpty || !id.isEmpty }
        var lines: [String] {
            var seen: Set<String> = []
            return rows.map(\.submission.sourceLocation).filter { seen.insert($0).inserted }
        }

        /// The result of a puzzle without a submission.
        var fallback: GradeTable.Verdict { hasUnassigned ? .invalid : .absent }
        /// True if a submission is unreadable, or names no puzzle of the lesson.
        var hasUnassigned = false

        /// Returns the best submission for the puzzle of `chapter`, the last of equal ones.
        func best(at chapter: Chapter) -> GradeTable.Row? {
            rows.filter { $0.puzzle == chapter.name }.reversed().max { one, other in
                guard let score = one.scores?.own, let better = other.scores?.own else {
                    return one.verdict < other.verdict
                }
                return chapter.puzzle?.score?.isBetter(better, than: score) == true
            }
        }
    }

    private var students: [Student] = []
    private let puzzles: [Chapter]
    /// The lines that are titles or remarks.
    private let remarkLines: [String]

    /// Groups the rows by their ID, or else by their name. Rows with neither stay apart.
    init(_ grades: GradeTable, in lesson: Lesson) {
        puzzles = lesson.chapters.filter { $0.puzzle != nil }
        remarkLines = grades.rows.map(\.submission).filter(\.isRemark).map(\.sourceLocation)
        var indices: [String: Int] = [:]
        for row in grades.rows where !row.submission.isRemark {
            let (name, id) = (row.submission.student.studentKey, row.submission.id.studentKey)
            let key =
                !id.isEmpty
                ? "id \(id)" : name.isEmpty ? row.submission.sourceLocation : "name \(name)"
            let index = indices[key] ?? students.count
            if index == students.count { students.append(Student(rows: [])) }
            indices[key] = index
            students[index].rows.append(row)
            if row.verdict == .invalid, !puzzles.contains(where: { $0.name == row.puzzle }) {
                students[index].hasUnassigned = true
            }
        }
    }

    /// The puzzles for which there is a submission, or the only one.
    private var attempted: [Chapter] {
        puzzles.filter { puzzle in
            puzzles.count == 1 || students.contains { $0.best(at: puzzle) != nil }
        }
    }

    /// Returns the reasons why a student's submissions that count are no solutions.
    private func remark(on student: Student) -> String {
        let unplaced = student.rows.filter { row in
            !puzzles.contains { $0.name == row.puzzle }
                && (row.verdict != .absent || student.rows.allSatisfy { $0.verdict == .absent })
        }
        return (puzzles.compactMap(student.best) + unplaced)
            .filter { $0.verdict != .solved && !$0.remark.isEmpty }
            .map {
                ($0.submission.file.isEmpty ? "line " : "")
                    + "\($0.submission.sourceLocation): \($0.remark)"
            }.joined(separator: "; ")
    }

    /// The lines of the table for people.
    var lines: [String] {
        let (shown, hasIDs) = (attempted, students.contains { !$0.id.isEmpty })
        let header = ["student"] + (hasIDs ? ["id"] : []) + shown.map(\.name) + ["lines", "remark"]
        let cells = students.map { student -> [String] in
            let results = shown.map(student.best).map { row -> String in
                guard let row else { return student.fallback.text }
                return row.verdict.text + (row.scoreText.isEmpty ? "" : ", \(row.scoreText)")
            }
            let name = student.isKnown ? student.name.shortened(to: 40) : "(no name)"
            return [name] + (hasIDs ? [student.id.shortened(to: 40)] : []) + results
                + [
                    student.lines.listed(atMost: 6).shortened(to: 60),
                    remark(on: student).terminalEscaped,
                ]
        }
        return GradeTable.aligned([header] + cells)
    }

    /// The table as CSV, with two columns for each puzzle of the lesson.
    var csv: String {
        let header =
            ["student", "id", "solved"]
            + puzzles.flatMap { ["\($0.name) result", "\($0.name) score"] }
        let rows = students.map { student -> [String] in
            let best = puzzles.map(student.best)
            let results = best.flatMap {
                [($0?.verdict ?? student.fallback).text, GradeTable.cell($0?.scores?.own)]
            }
            return [student.name, student.id, "\(best.count { $0?.verdict == .solved })"] + results
                + [student.lines.listed(atMost: .max), remark(on: student)]
        }
        return ([header + ["lines", "remark"]] + rows).map(\.csvRow).joined(separator: "\n")
    }

    /// The number of students who have solved each puzzle.
    var summaryLine: String {
        let known = students.filter(\.isKnown)
        let counts = attempted.map { puzzle in
            "\(known.count { $0.best(at: puzzle)?.verdict == .solved }) of \(known.count) solved "
                + puzzle.name
        }
        let nameless = students.count - known.count
        return "Students: " + (counts.isEmpty ? "\(known.count)" : counts.joined(separator: ", "))
            + (nameless == 0 ? "." : "; not counted: \(nameless.withNoun("line")) without a name.")
    }

    /// Sentences about lines that count for one student but may be from several, or for none.
    var warnings: [String] {
        let merged = students.compactMap { student -> String? in
            let lines = student.lines.listed(atMost: 6, separator: ", ")
            let solutions = student.rows.filter { $0.verdict != .absent }
            if Set(student.rows.map(\.submission.student.studentKey)).subtracting([""]).count > 1 {
                return "Lines \(lines) have different names, but count for one student, "
                    + "'\(student.id.shortened(to: 40))'."
            }
            guard student.id.isEmpty, student.lines.count > 1,
                student.rows[0].submission.file.isEmpty,
                Set(solutions.map(\.puzzle)).count < solutions.count
            else { return nil }
            return "Lines \(lines) have no ID, and count for one student, "
                + "'\(student.name.shortened(to: 40))'."
        }
        let remarks = remarkLines.listed(atMost: 10, separator: ", ")
        return merged + (remarks.isEmpty ? [] : ["Lines that count for no student: \(remarks)."])
    }
}

extension String {
    /// The name or ID without differences in case and spacing.
    var studentKey: String {
        lowercased().split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
}

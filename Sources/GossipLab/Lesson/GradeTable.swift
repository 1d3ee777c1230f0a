import ArgumentParser
import Lessons
import Settings
import Text

/// The grades of a class: a row for each submitted line.
struct GradeTable {
    private struct Row {
        let submission: Submission
        var puzzle = ""
        var result = "invalid"
        /// The measure of the score, with the values of this solution and of the sample solution.
        var scores: (measure: Measure, own: Double?, best: Double?)?
        var remark = ""
    }

    static let example = "Ada: gossip-tui lesson FILE PUZZLE --solution 'link n0 n24'"

    private var rows: [Row] = []

    /// Grades all submissions. Throws if the sample solution of a puzzle among them is invalid.
    init(_ submissions: [Submission], in lesson: Lesson) throws(LessonError) {
        var results: [Int: ChapterResult] = [:]
        for submission in submissions {
            var row = Row(submission: submission)
            defer { rows.append(row) }
            guard let solution = submission.solution else {
                row.remark = "no solution: a line is like \(Self.example)"
                continue
            }
            guard let index = try? lesson.index(of: solution.puzzle),
                lesson.chapters[index].puzzle != nil
            else {
                let names = lesson.chapters.filter { $0.puzzle != nil }.map(\.name)
                row.puzzle = solution.puzzle
                row.remark =
                    "there is no such puzzle"
                    + solution.puzzle.suggestion(
                        among: names, or: ": use \(names.joined(separator: ", "))")
                continue
            }
            if results[index] == nil { results[index] = try ChapterResult(lesson.chapters[index]) }
            Self.grade(solution.moves, at: lesson.chapters[index], results[index]?.best, into: &row)
        }
    }

    private static func grade(
        _ moves: String, at chapter: Chapter, _ best: Grade?, into row: inout Row
    ) {
        row.puzzle = chapter.name
        do {
            guard let puzzle = chapter.puzzle,
                let grade = try Grade(puzzle.attempt(moves), in: chapter)
            else { return }
            row.result = grade.isSolved ? "solved" : "not solved"
            row.scores = puzzle.score.map {
                ($0.quantity.measure, grade.isSolved ? grade.score : nil, best?.score)
            }
            if !grade.isSolved {
                row.remark = grade.shortfall
            } else if grade.beats(best, in: puzzle) {
                row.remark = "beats the sample solution"
            } else if puzzle.score != nil, best?.beats(grade, in: puzzle) == false {
                row.remark = puzzle.proof == nil ? "best known" : "optimal"
            }
        } catch {
            row.remark = "\(error)".replacing("\n", with: " ")
        }
    }

    /// The table for people, with a sum below it.
    var text: String {
        let cells =
            [["line", "student", "puzzle", "result", "score", "best", "remark"]]
            + rows.map { row in
                [
                    "\(row.submission.line)", row.submission.student.shortened(to: 40),
                    row.puzzle.shortened(to: 24), row.result,
                    row.scores.flatMap { $0.own.map($0.measure.text) } ?? "",
                    row.scores.flatMap { $0.best.map($0.measure.text) } ?? "", row.remark.visible,
                ]
            }
        let widths = cells[0].indices.map { column in cells.map { $0[column].columns }.max() ?? 0 }
        let lines = cells.map {
            zip($0, widths).map { $0.padded(to: $1 + 2) }.joined().trimmingTrailingBlanks
        }
        let solvedCount = rows.count { $0.result == "solved" }
        return (lines + ["", "\(solvedCount) of \(rows.count) solved."]).joined(separator: "\n")
    }

    /// The table as CSV. Times are in milliseconds, and shares from 0 to 1.
    var csv: String {
        let header = "line,student,puzzle,result,measure,score,best,remark,moves"
        let number = { (value: Double?) in
            value.map { $0.isFinite ? (($0 * 1e6).rounded() / 1e6).plain : "inf" } ?? ""
        }
        let lines = rows.map { row in
            let cells: [String] = [
                "\(row.submission.line)", row.submission.student, row.puzzle, row.result,
                row.scores?.measure.name ?? "", number(row.scores?.own), number(row.scores?.best),
                row.remark, row.submission.solution?.moves ?? "",
            ]
            return cells.map(\.visible.csvCell).joined(separator: ",")
        }
        return ([header] + lines).joined(separator: "\n")
    }
}

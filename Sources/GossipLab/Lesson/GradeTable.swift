import ArgumentParser
import Engine
import Formats
import Lessons
import Text

/// The grades of a class: a row for each submission.
struct GradeTable {
    private enum Verdict: String {
        case solved
        case unsolved = "not solved"
        /// The solution cannot be read, or breaks the rules.
        case invalid
        case absent = "no solution"
    }

    private struct Row {
        var submission: Submission
        var puzzle = ""
        var verdict = Verdict.invalid
        /// The measure of the score, with the values of this solution and of the sample solution.
        var scores: (metric: Metric, own: Double?, best: Double?)?
        var remark = ""
    }

    static let example = "NAME: gossip-tui lesson FILE PUZZLE --solution 'link n0 n24'"

    private var rows: [Row] = []

    /// Grades all submissions. Throws if the sample solution of a puzzle among them is wrong.
    init(_ submissions: [Submission], in lesson: Lesson) throws(LessonError) {
        var samples: [Int: Grade] = [:]
        // Each solution has a budget of its own, so that no student's grade depends on another's.
        let budget = WorkBudget()
        var graded: [Submission.Solution: Row] = [:]
        for submission in submissions {
            var row = Row(submission: submission)
            defer { rows.append(row) }
            guard let solution = submission.solution else {
                row.verdict = .absent
                continue
            }
            if let same = graded[solution] {
                row = same
                row.submission = submission
                continue
            }
            defer { graded[solution] = row }
            guard let index = try? lesson.index(of: solution.puzzle),
                lesson.chapters[index].puzzle != nil
            else {
                let names = lesson.chapters.filter { $0.puzzle != nil }.map(\.name)
                let advice = ": use \(names.joined(separator: ", "))"
                row.puzzle = solution.puzzle
                row.remark =
                    "there is no such puzzle" + solution.puzzle.suggestion(among: names, or: advice)
                continue
            }
            let chapter = lesson.chapters[index]
            if samples[index] == nil {
                let result = try ChapterResult(chapter, within: budget)
                if let mistake = chapter.puzzleMistakes(in: result).first { throw mistake }
                samples[index] = result.sample
            }
            row.puzzle = chapter.name
            do {
                try Self.grade(solution, at: chapter, beside: samples[index], into: &row)
            } catch {
                row.remark = "\(error)".onOneLine
            }
        }
    }

    private static func grade(
        _ solution: Submission.Solution, at chapter: Chapter, beside sample: Grade?,
        into row: inout Row
    ) throws {
        guard let moves = solution.moves else {
            throw ValidationError("the quote around the moves is not closed: some may be missing")
        }
        guard let puzzle = chapter.puzzle, let grade = try Grade(puzzle.attempt(moves), in: chapter)
        else { return }
        row.verdict = grade.isSolved ? .solved : .unsolved
        row.scores = puzzle.score.map {
            ($0.quantity.metric, grade.isSolved ? grade.score : nil, sample?.score)
        }
        if !grade.isSolved {
            row.remark = grade.shortfall
        } else if grade.beats(sample, in: puzzle) {
            row.remark =
                "beats the sample solution" + (puzzle.proof == nil ? "" : ": 'optimal' is wrong")
        } else if puzzle.score != nil, sample?.beats(grade, in: puzzle) == false {
            row.remark = puzzle.proof == nil ? "best known" : "optimal"
        }
    }

    /// The table for people, with a sum below it.
    var text: String {
        let cells: [[String]] =
            [["line", "student", "puzzle", "result", "score", "best", "remark"]]
            + rows.map { row in
                let scores = row.scores.map { measure, own, best in
                    [(own, best), (best, own)].map {
                        $0 == nil ? "" : measure.text(of: $0, beside: $1)
                    }
                }
                let start: [String] = [
                    "\(row.submission.line)", row.submission.student.shortened(to: 40),
                    row.puzzle.shortened(to: 24), row.verdict.rawValue,
                ]
                return start + (scores ?? ["", ""]) + [row.remark.visible]
            }
        // The remark is last, and needs no padding however long another one is.
        var widths = cells[0].indices.map { column in cells.map { $0[column].columns }.max() ?? 0 }
        widths[widths.count - 1] = 0
        let lines = cells.map {
            zip($0, widths).map { $0.padded(to: $1 + 2) }.joined().trimmingTrailingBlanks
        }
        let absentCount = rows.count { $0.verdict == .absent }
        let sum =
            "\(rows.count { $0.verdict == .solved }) of \(rows.count - absentCount) solved"
            + (absentCount == 0 ? "." : "; \(absentCount.of("line")) without a solution.")
        return (lines + ["", sum]).joined(separator: "\n")
    }

    /// The table as CSV. Times are in milliseconds, and shares from 0 to 1.
    var csv: String {
        let header = "line,student,puzzle,result,measure,score,best,remark,moves"
        let number = { (value: Double?) in
            value.map { $0.isFinite ? (($0 * 1e6).rounded() / 1e6).plain : "inf" } ?? ""
        }
        let lines = rows.map { row in
            let cells: [String] = [
                "\(row.submission.line)", row.submission.student, row.puzzle, row.verdict.rawValue,
                row.scores?.metric.name ?? "", number(row.scores?.own), number(row.scores?.best),
                row.remark, row.submission.solution?.moves ?? "",
            ]
            return cells.csvRow
        }
        return ([header] + lines).joined(separator: "\n")
    }
}

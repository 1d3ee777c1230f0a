import ArgumentParser
import Engine
import Formats
import Homework
import Lessons
import Text

/// The grades of a class: a row for each submission.
struct GradeTable {
    /// The results, from the worst to the best.
    enum Verdict: Comparable {
        case absent
        /// The solution cannot be read, or breaks the rules.
        case invalid
        case unsolved
        case solved

        var text: String {
            switch self {
            case .absent: "no solution"
            case .invalid: "invalid"
            case .unsolved: "not solved"
            case .solved: "solved"
            }
        }
    }

    struct Row {
        var submission: Submission
        var puzzle = ""
        var verdict = Verdict.invalid
        /// The measure of the score, with the values of this solution and of the sample solution.
        var scores: (metric: Metric, own: Double?, best: Double?)?
        var remark = ""

        /// The score for people; empty if there is none.
        var scoreText: String {
            scores.map { $0.own == nil ? "" : $0.metric.text(of: $0.own, distinctFrom: $0.best) }
                ?? ""
        }
    }

    static let example = "NAME: gossip-tui lesson FILE PUZZLE --solution 'link n0 n24'"

    private(set) var rows: [Row] = []

    /// Grades all submissions. Throws if the sample solution of a puzzle among them is wrong.
    ///
    /// Each solution has its own `WorkBudget`, because a grade must not depend on other
    /// submissions. The time for a class therefore grows with the number of different solutions.
    init(_ submissions: [Submission], in lesson: Lesson) throws(LessonError) {
        var results: [Int: ChapterResult] = [:]
        var graded: [Submission.Solution: Row] = [:]
        for submission in submissions {
            var row = Row(submission: submission)
            defer { rows.append(row) }
            guard let solution = submission.solution else {
                row.verdict = submission.readFailure == nil ? .absent : .invalid
                let text = submission.textInsteadOfSolution.onOneLine.terminalEscaped.shortened(
                    to: 40)
                if !text.isEmpty { row.remark = "no moves in '\(text)'" }
                if let failure = submission.readFailure { row.remark = failure }
                continue
            }
            if let same = graded[solution] {
                row = same
                row.submission = submission
                continue
            }
            defer { graded[solution] = row }
            guard let index = try? lesson.index(of: solution.puzzleName),
                lesson.chapters[index].puzzle != nil
            else {
                (row.puzzle, row.remark) = (
                    solution.puzzleName, Self.absence(of: solution, in: lesson)
                )
                continue
            }
            let chapter = lesson.chapters[index]
            if results[index] == nil {
                let result = try ChapterResult(chapter)
                if let mistake = chapter.puzzleMistakes(in: result).first { throw mistake }
                results[index] = result
            }
            row.puzzle = chapter.name
            do {
                try Self.grade(
                    solution, at: chapter, beside: results[index]?.solutionGrade, into: &row)
                if let rule = lesson.earlierRule(of: chapter) {
                    try Self.addRemark(on: solution, under: rule, to: &row)
                }
            } catch {
                row.remark = "\(error)".onOneLine
            }
        }
    }

    private static func absence(of solution: Submission.Solution, in lesson: Lesson) -> String {
        let names = lesson.chapters.filter { $0.puzzle != nil }.map(\.name)
        let advice = ": use \(names.joined(separator: ", "))"
        return solution.puzzleName.isEmpty
            ? "the solution does not name its puzzle" + advice
            : "there is no such puzzle"
                + solution.puzzleName.didYouMeanSuffix(among: names, or: advice)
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
        } else if sample != nil, grade.beats(sample, in: puzzle) {
            row.remark =
                "beats the sample solution" + (puzzle.proof == nil ? "" : ": 'optimal' is wrong")
        } else if puzzle.score != nil, sample?.beats(grade, in: puzzle) == false {
            row.remark = puzzle.proof == nil ? "best known" : "optimal"
        }
    }

    /// Adds a remark if a solution that fails today met an earlier rule.
    private static func addRemark(
        on solution: Submission.Solution, under rule: (chapter: Chapter, change: String),
        to row: inout Row
    ) throws {
        guard row.verdict == .unsolved else { return }
        var earlier = row
        try grade(solution, at: rule.chapter, beside: nil, into: &earlier)
        guard earlier.verdict == .solved, earlier.scores?.own != row.scores?.own else { return }
        row.remark +=
            (row.remark.isEmpty ? "" : "; ")
            + "\(rule.change): this met the earlier rule, with \(earlier.scoreText)"
    }

    /// The lines of the table for people. Students of one name have their IDs.
    var lines: [String] {
        let namesakes = Dictionary(grouping: rows.map(\.submission), by: \.student.studentKey)
            .mapValues { Set($0.map(\.id.studentKey)).count }
        let cells: [[String]] = rows.map { row in
            let (name, id) = (row.submission.student, row.submission.id)
            let isClear = id.isEmpty || !name.isEmpty && namesakes[name.studentKey] == 1
            let best = row.scores.map {
                $0.best == nil ? "" : $0.metric.text(of: $0.best, distinctFrom: $0.own)
            }
            return [
                row.submission.sourceLocation.shortened(to: 60),
                (name.shortened(to: 40) + (isClear ? "" : " (\(id.shortened(to: 40)))")).trimmed,
                row.puzzle.terminalEscaped.shortened(to: 24), row.verdict.text, row.scoreText,
                best ?? "",
                row.remark.terminalEscaped,
            ]
        }
        let header = ["line", "student", "puzzle", "result", "score", "best", "remark"]
        return Self.aligned([header] + cells)
    }

    /// The number of solutions that meet their goal.
    var summaryLine: String {
        let absentCount = rows.count { $0.verdict == .absent }
        return "Solutions: \(rows.count { $0.verdict == .solved }) of \(rows.count - absentCount) "
            + "solved"
            + (absentCount == 0 ? "." : "; \(absentCount.withNoun("line")) without a solution.")
    }

    /// The table as CSV. Times are in milliseconds, and shares from 0 to 1.
    var csv: String {
        let header = "line,student,puzzle,result,measure,score,best,remark,moves,id,file"
        let lines = rows.map { row in
            let cells: [String] = [
                "\(row.submission.line)", row.submission.student, row.puzzle, row.verdict.text,
                row.scores?.metric.name ?? "", Self.cell(row.scores?.own),
                Self.cell(row.scores?.best), row.remark, row.submission.solution?.moves ?? "",
                row.submission.id, row.submission.file,
            ]
            return cells.csvRow
        }
        return ([header] + lines).joined(separator: "\n")
    }

    /// Returns a score for CSV.
    static func cell(_ score: Double?) -> String {
        score?.csvNumber ?? ""
    }

    /// Returns a line for each row of cells, in columns.
    static func aligned(_ cells: [[String]]) -> [String] {
        // The remark is last, and needs no padding however long another one is.
        var widths = cells[0].indices.map { column in
            cells.map { $0[column].displayWidth }.max() ?? 0
        }
        widths[widths.count - 1] = 0
        return cells.map {
            zip($0, widths).map { $0.padded(to: $1 + 2) }.joined().trimmingTrailingBlanks
        }
    }
}

import ArgumentParser
import Engine
import Formats
import Homework
import Lessons
import Text

/// The grades of a class: a row for each submission, as `gossip-lab lesson --grade` prints them.
///
/// A row says whether a student's moves solve a puzzle, and compares their score with that of the
/// lesson's sample solution, which is the best known. The private `Grader` below makes the rows.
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

    /// The scores of a solution and of the sample solution.
    struct Scores {
        let metric: Metric
        /// Nil if the puzzle is not solved, or if the metric has no value.
        let own: Double?
        let sample: Double?
    }

    struct Row {
        var submission: Submission
        /// The name of the puzzle's chapter, or the student's own word if there is no such puzzle.
        var puzzleName = ""
        var verdict = Verdict.invalid
        /// Nil unless the solution was run for a puzzle that has a score.
        var scores: Scores?
        var remark = ""

        /// The score for people; empty if there is none.
        var scoreText: String {
            guard let scores, let own = scores.own else { return "" }
            return scores.metric.text(of: own, distinctFrom: scores.sample)
        }

        /// The score of the sample solution for people; empty if there is none.
        var sampleScoreText: String {
            guard let scores, let sample = scores.sample else { return "" }
            return scores.metric.text(of: sample, distinctFrom: scores.own)
        }
    }

    /// The form of a line in a file of submissions.
    static let exampleLine = "NAME: gossip-tui lesson FILE PUZZLE --solution 'link n0 n24'"

    private(set) var rows: [Row] = []

    /// Grades all submissions. Throws if the sample solution of a puzzle among them is wrong.
    ///
    /// Each solution has its own `WorkBudget`, because a grade must not depend on other
    /// submissions. The time for a class therefore grows with the number of different solutions.
    init(_ submissions: [Submission], in lesson: Lesson) throws(LessonError) {
        var grader = Grader(lesson: lesson)
        for submission in submissions { rows.append(try grader.row(for: submission)) }
    }

    // MARK: Output

    /// The lines of the table for people.
    var lines: [String] {
        // Two students may share a name. A `studentKey` ignores differences in case and spacing.
        let submissionsByName = Dictionary(
            grouping: rows.map(\.submission), by: \.student.studentKey)
        let idCountsByName = submissionsByName.mapValues { Set($0.map(\.id.studentKey)).count }

        let header = ["line", "student", "puzzle", "result", "score", "best", "remark"]
        let cells: [[String]] = rows.map { row in
            [
                row.submission.sourceLocation.shortened(to: 60),
                Self.studentCell(for: row.submission, idCountsByName: idCountsByName),
                row.puzzleName.terminalEscaped.shortened(to: 24),
                row.verdict.text,
                row.scoreText,
                row.sampleScoreText,
                row.remark.terminalEscaped,
            ]
        }
        return Self.aligned([header] + cells)
    }

    /// Returns the student's name. If that is missing or shared, the ID follows: `Ada (b@x.org)`.
    private static func studentCell(for submission: Submission, idCountsByName: [String: Int])
        -> String
    {
        let name = submission.student
        let isNameUnique = !name.isEmpty && idCountsByName[name.studentKey] == 1

        var cell = name.shortened(to: 40)
        if !isNameUnique, !submission.id.isEmpty { cell += " (\(submission.id.shortened(to: 40)))" }
        return cell.trimmed
    }

    /// The number of solutions that meet their goal: "Solutions: 2 of 4 solved."
    var summaryLine: String {
        let solvedCount = rows.count { $0.verdict == .solved }
        let absentCount = rows.count { $0.verdict == .absent }
        let summary = "Solutions: \(solvedCount) of \(rows.count - absentCount) solved"
        guard absentCount > 0 else { return summary + "." }
        return "\(summary); \(absentCount.withNoun("line")) without a solution."
    }

    /// The table as CSV. Times are in milliseconds, and shares from 0 to 1.
    var csv: String {
        let header = "line,student,puzzle,result,measure,score,best,remark,moves,id,file"
        let lines = rows.map { row in
            let submission = row.submission
            let cells: [String] = [
                "\(submission.line)", submission.student, row.puzzleName, row.verdict.text,
                row.scores?.metric.name ?? "", Self.csvCell(row.scores?.own),
                Self.csvCell(row.scores?.sample), row.remark, submission.solution?.moves ?? "",
                submission.id, submission.file,
            ]
            return cells.csvRow
        }
        return ([header] + lines).joined(separator: "\n")
    }

    /// Returns a score for CSV; empty if there is none.
    static func csvCell(_ score: Double?) -> String {
        score?.csvNumber ?? ""
    }

    /// Returns a line for each row of cells, in columns with two spaces between them.
    static func aligned(_ rows: [[String]]) -> [String] {
        var widths = rows[0].indices.map { column in
            rows.map { $0[column].displayWidth }.max() ?? 0
        }
        // The remark is last, and needs no padding however long another one is.
        widths[widths.count - 1] = 0

        return rows.map { cells in
            let paddedCells = zip(cells, widths).map { cell, width in cell.padded(to: width + 2) }
            return paddedCells.joined().trimmingTrailingBlanks
        }
    }
}

/// Makes the row of each submission. Equal solutions are run only once, and so is the sample
/// solution of each puzzle.
private struct Grader {
    private let lesson: Lesson
    private var resultsByChapterIndex: [Int: ChapterResult] = [:]
    private var rowsBySolution: [Submission.Solution: GradeTable.Row] = [:]

    init(lesson: Lesson) { self.lesson = lesson }

    /// Returns the row of `submission`. Throws if the sample solution of its puzzle is wrong.
    mutating func row(for submission: Submission) throws(LessonError) -> GradeTable.Row {
        guard let solution = submission.solution else { return rowWithoutSolution(submission) }
        if var row = rowsBySolution[solution] {
            row.submission = submission
            return row
        }

        let row = try newRow(for: solution, in: submission)
        rowsBySolution[solution] = row
        return row
    }

    private func rowWithoutSolution(_ submission: Submission) -> GradeTable.Row {
        if let failure = submission.readFailure {
            return GradeTable.Row(submission: submission, verdict: .invalid, remark: failure)
        }
        let text = submission.textInsteadOfSolution.onOneLine.terminalEscaped.shortened(to: 40)
        let remark = text.isEmpty ? "" : "no moves in '\(text)'"
        return GradeTable.Row(submission: submission, verdict: .absent, remark: remark)
    }

    private mutating func newRow(for solution: Submission.Solution, in submission: Submission)
        throws(LessonError) -> GradeTable.Row
    {
        guard let index = try? lesson.index(of: solution.puzzleName),
            lesson.chapters[index].puzzle != nil
        else {
            return GradeTable.Row(
                submission: submission, puzzleName: solution.puzzleName, verdict: .invalid,
                remark: remark(onUnknownPuzzle: solution.puzzleName))
        }
        let chapter = lesson.chapters[index]
        let sample = try checkedResult(ofChapterAt: index).solutionGrade

        // A mistake in the student's moves is a remark, and does not end the grading.
        var row = GradeTable.Row(submission: submission, puzzleName: chapter.name)
        do {
            try row.grade(solution, in: chapter, beside: sample)
            if let rule = lesson.earlierRule(of: chapter) {
                try row.addRemark(if: solution, solved: rule.chapter, before: rule.change)
            }
        } catch {
            row.remark = "\(error)".onOneLine
        }
        return row
    }

    /// Returns the result of running a chapter. Throws the first mistake in its puzzle.
    private mutating func checkedResult(ofChapterAt index: Int) throws(LessonError) -> ChapterResult
    {
        if let result = resultsByChapterIndex[index] { return result }

        let chapter = lesson.chapters[index]
        let result = try ChapterResult(chapter)
        if let mistake = chapter.puzzleMistakes(in: result).first { throw mistake }
        resultsByChapterIndex[index] = result
        return result
    }

    /// Returns a remark such as "there is no such puzzle; did you mean 'shortcut'?"
    private func remark(onUnknownPuzzle name: String) -> String {
        let names = lesson.chapters.filter { $0.puzzle != nil }.map(\.name)
        let advice = ": use \(names.joined(separator: ", "))"
        if name.isEmpty { return "the solution does not name its puzzle" + advice }
        return "there is no such puzzle" + name.didYouMeanSuffix(among: names, or: advice)
    }
}

extension GradeTable.Row {
    /// Runs `solution`, and sets the verdict, the scores and the remark. `sample` is the grade of
    /// the sample solution; nil if there is none to compare with.
    fileprivate mutating func grade(
        _ solution: Submission.Solution, in chapter: Chapter, beside sample: Grade?
    ) throws {
        guard let moves = solution.moves else {
            throw ValidationError("the quote around the moves is not closed: some may be missing")
        }
        guard let puzzle = chapter.puzzle, let grade = try Grade(puzzle.attempt(moves), in: chapter)
        else { return }

        verdict = grade.isSolved ? .solved : .unsolved
        scores = puzzle.score.map { ranking in
            GradeTable.Scores(
                metric: ranking.quantity.metric, own: grade.isSolved ? grade.score : nil,
                sample: sample?.score)
        }
        remark = Self.remark(on: grade, beside: sample, in: puzzle)
    }

    /// Returns what `grade` lacks to solve the puzzle, or else whether it matches or beats the
    /// `sample`; empty if it does neither.
    private static func remark(on grade: Grade, beside sample: Grade?, in puzzle: Puzzle) -> String
    {
        guard grade.isSolved else { return grade.shortfall }
        guard let sample else { return "" }

        let isSampleCalledOptimal = puzzle.proof != nil
        if grade.beats(sample, in: puzzle) {
            return "beats the sample solution"
                + (isSampleCalledOptimal ? ": 'optimal' is wrong" : "")
        }

        let matchesSample = puzzle.score != nil && !sample.beats(grade, in: puzzle)
        guard matchesSample else { return "" }
        return isSampleCalledOptimal ? "optimal" : "best known"
    }

    /// Adds a remark if a `solution` that fails today solved the puzzle of `earlierChapter`, which
    /// has the rules before `change`.
    fileprivate mutating func addRemark(
        if solution: Submission.Solution, solved earlierChapter: Chapter, before change: String
    ) throws {
        guard verdict == .unsolved else { return }
        var earlier = self
        try earlier.grade(solution, in: earlierChapter, beside: nil)
        guard earlier.verdict == .solved, earlier.scores?.own != scores?.own else { return }

        if !remark.isEmpty { remark += "; " }
        remark += "\(change): this met the earlier rule, with \(earlier.scoreText)"
    }
}

import ArgumentParser
import Engine
import Formats
import Homework
import Lessons
import Text

/// Grades students' submissions, by running their moves in the puzzles of a lesson.
///
/// Equal solutions are run only once, and so is the sample solution of each puzzle.
struct Grader {
    private let lesson: Lesson
    private var resultsByChapterIndex: [Int: ChapterResult] = [:]
    private var rowsBySolution: [Submission.Solution: GradeTable.Row] = [:]

    init(lesson: Lesson) { self.lesson = lesson }

    /// Throws if the sample solution of the submission's puzzle is wrong.
    mutating func row(for submission: Submission) throws(LessonError) -> GradeTable.Row {
        let row = try rowAsRead(for: submission)

        // A part that was not read cannot take a solved puzzle back.
        let readFailure = row.verdict == .solved ? nil : submission.readFailure
        let unreadPart = readFailure.map { "\($0); replace it by its moves as text, or delete it" }
        guard !submission.isRemark, let reason = submission.doubt?.description ?? unreadPart else {
            return row
        }
        return GradeTable.Row(
            submission: submission, puzzleName: row.puzzleName, verdict: .undecided, remark: reason)
    }

    private mutating func rowAsRead(for submission: Submission) throws(LessonError)
        -> GradeTable.Row
    {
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
        } catch {
            row.remark = "\(error)".onOneLine
        }
        return row
    }

    /// Returns the result of running a chapter with its sample solution. Throws the first mistake
    /// that the lesson's author has made in the puzzle.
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
        // The moves are nil for a line that ends like `--solution 'link n0 n4, li`.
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

        let ranksSolutions = puzzle.score != nil
        let matchesSample = ranksSolutions && !sample.beats(grade, in: puzzle)
        guard matchesSample else { return "" }
        return isSampleCalledOptimal ? "optimal" : "best known"
    }
}

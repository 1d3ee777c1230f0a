import Engine
import Lessons
import Search

/// The user's attempts at a puzzle: the attempt on the screen, the earlier attempts for undo, and
/// the best solution. Each is kept as its `Grade`, which has the moves and the result of running
/// them. Moves are stored as a *line* of text, such as `link n0 n24, link n4 n20`.
struct PuzzleAttempts: Hashable {
    @Indirect private(set) var current: Grade
    /// The attempts before it, oldest first.
    private(set) var earlier: [Grade] = []
    /// The user's best solution, from this session or an earlier one; nil if there is none.
    @Indirect private(set) var best: Grade?

    private static let maxUndoCount = 200

    init(_ grade: Grade, best: Grade?) {
        current = grade
        self.best = best
    }

    /// Creates the attempts with which the puzzle of `chapter` opens; nil if the chapter is no
    /// puzzle.
    ///
    /// - Parameters:
    ///   - result: The chapter's precomputed results, with the grades of no moves and of the
    ///     author's solution.
    ///   - given: The attempt to begin with; nil for the attempt in `record`.
    ///   - record: The user's stored progress, with the last attempt and the best solution.
    ///   - known: Grades whose moves need not be run again.
    ///   - budget: The limit on the work of simulating the moves.
    init?(
        at chapter: Chapter, _ result: ChapterResult, from given: Attempt?,
        _ record: LearnerProgress.Record, known: [Grade], within budget: WorkBudget
    ) {
        guard let gradeWithoutMoves = result.untouchedGrade else { return nil }
        let known = known + [gradeWithoutMoves, result.solutionGrade].compactMap(\.self)

        let grades = Self.grades(
            ofAttempt: given?.movesText ?? record.latestAttempt, best: record.bestSolution
        ) {
            Grade.of($0, in: chapter, known: known, within: budget)
        }

        // If the puzzle has changed, the stored best solution may no longer solve it.
        let isStillSolution = grades.best?.isSolved ?? false
        self.init(grades.attempt ?? gradeWithoutMoves, best: isStillSolution ? grades.best : nil)
    }

    /// Applies `grading` to two lines of moves in parallel, or only once if they are the same.
    private static func grades(
        ofAttempt attempt: String?, best: String?, by grading: @Sendable (String?) -> Grade?
    ) -> (attempt: Grade?, best: Grade?) {
        let lines: [String?] = attempt == best ? [attempt] : [attempt, best]
        let results = lines.concurrentMap(chunkSize: 1) { grading($0) }
        // With a single line, the first result is also the last.
        return (attempt: results[0], best: results[results.count - 1])
    }

    mutating func add(_ grade: Grade, at puzzle: Puzzle) {
        earlier = earlier.suffix(Self.maxUndoCount - 1) + [current]
        current = grade
        if grade.beats(best, in: puzzle) { best = grade }
    }

    /// Returns to the previous attempt; false if there is none.
    mutating func undo() -> Bool {
        guard let previous = earlier.popLast() else { return false }
        current = previous
        return true
    }
}

extension Grade {
    /// Returns the grade of stored moves, from `known` if it is there. Nil if `moves` is nil, if
    /// the chapter is no puzzle, or if the moves cannot be played, as after a change of the puzzle.
    static func of(
        _ moves: String?, in chapter: Chapter, known: [Grade],
        within budget: WorkBudget = WorkBudget()
    ) -> Grade? {
        guard let moves, let puzzle = chapter.puzzle else { return nil }
        if let grade = known.first(where: { $0.attempt.movesText == moves }) { return grade }
        return try? Grade(puzzle.attempt(moves, within: budget), in: chapter, within: budget)
    }
}

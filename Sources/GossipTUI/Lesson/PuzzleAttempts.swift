import Engine
import Lessons
import Search

/// The user's attempts at a puzzle: the attempt on the screen, the earlier attempts for undo, and
/// the best solution. Each is kept as its `Grade`, which has the moves and the result of running
/// them.
struct PuzzleAttempts: Hashable {
    /// The attempt on the screen.
    @Indirect private(set) var current: Grade
    /// The attempts before it, oldest first.
    private(set) var earlier: [Grade] = []
    /// The user's best solution, also of earlier sessions; nil if there is none.
    @Indirect private(set) var best: Grade?

    private static let maxUndoCount = 200

    init(_ grade: Grade, best: Grade?) {
        current = grade
        self.best = best
    }

    /// Creates the first attempt at the puzzle of `chapter`: the `given` attempt, or else the
    /// attempt in `record`. If there is none that the puzzle allows, it is the puzzle without any
    /// move. Nil if the chapter is no puzzle. The `known` grades are not computed again.
    init?(
        at chapter: Chapter, _ result: ChapterResult, from given: Attempt?,
        _ record: LearnerProgress.Record, known: [Grade], within budget: WorkBudget
    ) {
        guard let start = result.start else { return nil }
        let known = known + [start, result.sample].compactMap(\.self)

        // Grade the attempt and the stored best solution in parallel, or once if they are the same.
        let moves = given?.line ?? record.attempt
        let movesToGrade: [String?] = moves == record.best ? [moves] : [moves, record.best]
        let grades = movesToGrade.concurrentMap(chunkSize: 1) {
            Grade.of($0, in: chapter, known: known, within: budget)
        }

        let attempt = grades[0]
        let storedBest = grades[grades.count - 1]
        self.init(attempt ?? start, best: storedBest?.isSolved == true ? storedBest : nil)
    }

    /// Makes `grade` the current attempt, and keeps the previous attempt for `undo`.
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
    /// Returns the grade of stored moves, from `known` if it is there. Nil if there are no moves,
    /// or if the puzzle no longer allows them.
    static func of(
        _ moves: String?, in chapter: Chapter, known: [Grade],
        within budget: WorkBudget = WorkBudget()
    ) -> Grade? {
        guard let moves, let puzzle = chapter.puzzle else { return nil }
        if let grade = known.first(where: { $0.attempt.line == moves }) { return grade }
        return try? Grade(puzzle.attempt(moves, within: budget), in: chapter, within: budget)
    }
}

package import Engine
import Search

/// The results of running a chapter without a screen, such as the 800 ms that replace `{max}` in
/// its text.
///
/// A chapter is run before it is shown, so that its numbers are known from the start. The dashboard
/// and the checker both get them from here.
package struct ChapterResult: Hashable, Sendable {
    /// The value of each quantity in the chapter's placeholders and conditions. For a puzzle, these
    /// are the values without any move.
    package let readings: Readings
    /// The time at which the last scene ended.
    package let end: Instant
    /// The grade of the author's sample solution of a puzzle, which has the best known score; nil
    /// if there is none, as in a handout.
    @Indirect package private(set) var solutionGrade: Grade?
    /// The grade of a puzzle without any move.
    @Indirect package private(set) var untouchedGrade: Grade?

    /// Runs all scenes of `chapter`; for a puzzle, the untouched cluster and the sample solution.
    /// Throws if that takes more work than `budget` allows, or if a command cannot take effect.
    package init(_ chapter: Chapter, within budget: WorkBudget = WorkBudget()) throws(LessonError) {
        if let puzzle = chapter.puzzle {
            try self.init(grading: puzzle, in: chapter, within: budget)
        } else {
            try self.init(runningScenesOf: chapter, within: budget)
        }
    }

    private init(grading puzzle: Puzzle, in chapter: Chapter, within budget: WorkBudget)
        throws(LessonError)
    {
        let quantities = chapter.quantitiesToMeasure

        // An attempt is the text of its moves. The first has none. The second is the sample
        // solution, if there is one.
        var attempts = [""]
        if let solution = puzzle.solution { attempts.append(solution) }
        let grades = attempts.concurrentMap(chunkSize: 1) { moves in
            Result<Grade, any Error> {
                try Grade(
                    moves, at: puzzle, until: chapter.end, measuring: quantities, within: budget)
            }
        }

        let untouched = try LessonError.attributingToLine(chapter.line) { try grades[0].get() }
        let solution = try LessonError.attributingToLine(puzzle.solutionLine) {
            try grades.dropFirst().first?.get()
        }

        readings = untouched.readings
        end = untouched.end
        untouchedGrade = untouched
        solutionGrade = solution
    }

    private init(runningScenesOf chapter: Chapter, within budget: WorkBudget) throws(LessonError) {
        // An expression such as `max of a / max of b` has one operand from scene a, and one from
        // scene b. So each scene measures only its own operands, and `deriving` computes the
        // expressions afterwards.
        let quantities = chapter.quantitiesToMeasure
        let operands = quantities.flatMap(\.operands)
        let outcomes = try LessonError.attributingToLine(chapter.line) {
            try budget.withChapterBudget { budget in
                try SceneRunner.run(chapter.scenes, until: chapter.end, within: budget) { index in
                    operands.filter { $0.sceneIndex == index }
                }
            }
        }

        var measured = Readings()
        for outcome in outcomes { measured.merge(outcome.readings) { first, _ in first } }

        readings = measured.deriving(quantities)
        end = outcomes.map(\.end).max() ?? .zero
        untouchedGrade = nil
        solutionGrade = nil
    }

    /// Returns true if the author has marked an answer as right, and its conditions hold.
    package func confirms(_ question: Chapter.Question) -> Bool {
        guard let answer = question.correctChoiceIndex else { return false }
        return question.choices[answer].conditions.allSatisfy { $0.holds(in: readings) }
    }
}

extension Chapter {
    fileprivate var quantitiesToMeasure: [Quantity] {
        let answerConditions = question?.choices.flatMap(\.conditions) ?? []
        let conditions = checks + answerConditions
        return texts.flatMap(\.quantities) + conditions.flatMap(\.quantities)
    }
}

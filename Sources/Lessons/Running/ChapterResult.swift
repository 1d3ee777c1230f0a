package import Engine
import Search

/// The results of running a chapter without a screen.
///
/// A chapter is run before it is shown, so that its numbers are known from the start. The dashboard
/// and the checker both get them from here.
package struct ChapterResult: Hashable, Sendable {
    /// The values of the chapter's placeholders and conditions.
    package let readings: Readings
    /// The time at which the last scene ended.
    package let end: Instant
    /// The grade of a puzzle's sample solution, which has the best known score; nil in a handout.
    @Indirect package private(set) var solutionGrade: Grade?
    /// The grade of a puzzle without any move.
    @Indirect package private(set) var untouchedGrade: Grade?

    /// Runs all scenes of `chapter`; for a puzzle, the untouched cluster and the sample solution.
    package init(_ chapter: Chapter, within budget: WorkBudget = WorkBudget()) throws(LessonError) {
        let conditions = chapter.checks + (chapter.question?.choices.flatMap(\.conditions) ?? [])
        let quantities = chapter.texts.flatMap(\.quantities) + conditions.flatMap(\.quantities)
        if let puzzle = chapter.puzzle {
            let lines: [String?] = ["", puzzle.solution]
            let grades = lines.compactMap(\.self).concurrentMap(chunkSize: 1) { moves in
                Result<Grade, any Error> {
                    try Grade(
                        moves, at: puzzle, until: chapter.end, measuring: quantities, within: budget
                    )
                }
            }
            let grade = try LessonError.attributingToLine(chapter.line) { try grades[0].get() }
            let best = try LessonError.attributingToLine(puzzle.solutionLine) {
                try grades.dropFirst().first?.get()
            }
            (readings, end, untouchedGrade) = (grade.readings, grade.end, grade)
            solutionGrade = best
            return
        }
        let runs = try LessonError.attributingToLine(chapter.line) {
            try budget.withChapterBudget { budget in
                try SceneRunner.run(chapter.scenes, until: chapter.end, within: budget) { index in
                    quantities.flatMap(\.operands).filter { $0.sceneIndex == index }
                }
            }
        }
        readings = runs.reduce([:]) { $0.merging($1.readings) { first, _ in first } }
            .deriving(quantities)
        (end, solutionGrade, untouchedGrade) = (runs.map(\.end).max() ?? .zero, nil, nil)
    }

    /// Returns true if an answer is marked as right, and the run shows it.
    package func confirms(_ question: Chapter.Question) -> Bool {
        guard let answer = question.correctChoiceIndex else { return false }
        return question.choices[answer].conditions.allSatisfy { $0.holds(in: readings) }
    }
}

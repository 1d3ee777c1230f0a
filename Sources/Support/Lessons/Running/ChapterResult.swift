package import Engine

/// The results of running a chapter without a screen.
package struct ChapterResult: Hashable, Sendable {
    /// The values of the chapter's placeholders and conditions.
    package let readings: Readings
    /// The time at which the last scene ended.
    package let end: Instant
    /// The grade of a puzzle's sample solution, which has the best known score.
    package let sample: Grade?
    /// The grade of a puzzle without any move.
    package let start: Grade?

    /// Runs all scenes of `chapter`; for a puzzle, the untouched cluster and the sample solution.
    package init(_ chapter: Chapter) throws(LessonError) {
        let conditions = chapter.checks + (chapter.question?.choices.flatMap(\.conditions) ?? [])
        let quantities = chapter.texts.flatMap(\.quantities) + conditions.flatMap(\.quantities)
        if let puzzle = chapter.puzzle {
            let grade = try LessonError.at(chapter.line) {
                try Grade(puzzle.untouched, at: puzzle, until: chapter.end, measuring: quantities)
            }
            (readings, end, start) = (grade.readings, grade.end, grade)
            sample = try LessonError.at(puzzle.solutionLine) {
                let attempt = try puzzle.attempt(puzzle.solution)
                return try Grade(attempt, at: puzzle, until: chapter.end, measuring: quantities)
            }
            return
        }
        var runner = SceneRunner()
        let runs = try LessonError.at(chapter.line) {
            try chapter.scenes.enumerated().map { index, scene in
                try runner.run(
                    scene, until: chapter.end, measuring: quantities.filter { $0.scene == index })
            }
        }
        readings = runs.reduce([:]) { $0.merging($1.readings) { first, _ in first } }
        (end, sample, start) = (runs.map(\.end).max() ?? .zero, nil, nil)
    }

    /// Returns true if the run shows the answer that is marked as right.
    package func confirms(_ question: Chapter.Question) -> Bool {
        question.choices[question.answer].conditions.allSatisfy { $0.holds(in: readings) }
    }
}

import ArgumentParser
package import Engine
import Settings
import Text

/// The result of an attempt at a puzzle, over all runs that the puzzle demands.
package struct Grade: Hashable, Sendable {
    /// A condition of the goal in the run that is worst for it.
    package struct Finding: Hashable, Sendable {
        package let condition: Condition
        package let readings: Readings

        package var isMet: Bool { condition.holds(in: readings) }

        /// A number from 0 to 1 that shows how near the quantity is to its limit; 1 if it is met.
        package var progress: Double {
            guard !isMet else { return 1 }
            guard let value = readings[condition.quantity],
                let limit = condition.limit(in: readings), max(value, limit).isFinite
            else { return 0 }
            return min(value, limit) == 0 ? 0 : min(value, limit) / max(value, limit)
        }
    }

    package let attempt: Attempt
    package let findings: [Finding]
    /// The worst score of all runs; nil if the puzzle has none, or a run gives none.
    package let score: Double?
    /// The run that fails most conditions, or else the slowest. Its name describes it.
    package let scene: Chapter.Scene
    /// The values and the end of that run.
    package let readings: Readings
    package let end: Instant
    package let runCount: Int

    package var isSolved: Bool { findings.allSatisfy(\.isMet) }

    /// The conditions that are not met, and the run that shows it: `max never, needs <= 1 s (n3
    /// crashes)`.
    package var shortfall: String {
        let failures = findings.filter { !$0.isMet }
        let isOfRun = failures.contains { $0.condition.quantities.contains(where: \.dependsOnRun) }
        return failures.map { $0.condition.shortfall(in: $0.readings) }.joined(separator: "; ")
            + (isOfRun && !scene.name.isEmpty ? " (\(scene.name))" : "")
    }

    /// Grades `attempt` at the puzzle of `chapter`; nil if it has none.
    ///
    /// Throws a `ValidationError` if that takes too many runs or events.
    package init?(_ attempt: Attempt, in chapter: Chapter) throws {
        guard let puzzle = chapter.puzzle else { return nil }
        try self.init(attempt, at: puzzle, until: chapter.end, measuring: [])
    }

    init(_ attempt: Attempt, at puzzle: Puzzle, until end: Instant, measuring others: [Quantity])
        throws
    {
        let latency = try Quantity("max", scenes: [""])
        let quantities =
            puzzle.goal.flatMap(\.quantities) + others + [latency]
            + [puzzle.score?.quantity].compactMap(\.self)
        var runner = SceneRunner()
        var runs: [(scene: Chapter.Scene, readings: Readings, end: Instant)] = []
        for scene in try puzzle.scenes(for: attempt) {
            // The graph and the moves are the same in all runs with one seed.
            let known = runs.last { $0.scene.scenario.seed == scene.scenario.seed }?.readings
            let result = try runner.run(
                scene, until: end, measuring: quantities.filter { known == nil || $0.dependsOnRun },
                moves: attempt.counts)
            let shared = (known ?? [:]).filter { !$0.key.dependsOnRun }
            runs.append((scene, result.readings.merging(shared) { own, _ in own }, result.end))
        }
        let all = runs.map(\.readings)
        findings = puzzle.goal.map { condition in
            let worst = all.max { condition.excess(in: $0) < condition.excess(in: $1) }
            return Finding(condition: condition, readings: worst ?? [:])
        }
        score = puzzle.score.flatMap { score in
            let values = all.compactMap { $0[score.quantity] }
            return values.count < all.count ? nil : score.isMinimized ? values.max() : values.min()
        }
        let ranks: [(Int, Double)] = all.map { readings in
            (puzzle.goal.count { !$0.holds(in: readings) }, readings[latency] ?? 0)
        }
        let worst = runs[ranks.indices.max { ranks[$0] < ranks[$1] } ?? 0]
        (scene, readings, self.end) = worst
        (self.attempt, runCount) = (attempt, runs.count)
    }

    /// Returns true if this grade is a solution, and better than `other`.
    package func beats(_ other: Grade?, in puzzle: Puzzle) -> Bool {
        guard isSolved else { return false }
        guard let other, other.isSolved else { return true }
        guard let score, let rule = puzzle.score else { return false }
        return other.score.map { rule.isBetter(score, than: $0) } ?? true
    }
}

extension Quantity {
    fileprivate var dependsOnRun: Bool { measure.subject == .run || measure.subject == .detector }
}

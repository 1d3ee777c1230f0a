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
        /// The index of that run, and its name.
        fileprivate let run: Int
        fileprivate let runName: String

        package var isMet: Bool { condition.holds(in: readings) }

        /// A number from 0 to 1 that shows how near the quantity is to its limit; 1 if it is met.
        package var closeness: Double {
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
    /// The run to show: the worst for the first condition that a run misses, or else the slowest.
    /// Its name describes it.
    package let scene: Chapter.Scene
    /// The values and the end of that run.
    package let readings: Readings
    package let end: Instant
    package let runCount: Int

    package var isSolved: Bool { findings.allSatisfy(\.isMet) }

    /// The conditions that are not met, each with the run that shows it: `max never, needs <= 1 s
    /// (n3 crashes)`.
    package var shortfall: String {
        findings.filter { !$0.isMet }.map { finding in
            let hasRun = finding.condition.dependsOnRun && !finding.runName.isEmpty
            return finding.condition.shortfall(in: finding.readings)
                + (hasRun ? " (\(finding.runName))" : "")
        }.joined(separator: "; ")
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
        // The latency decides which run is shown if none fails.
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
            let ranks: [(Int, Double)] = all.map {
                (condition.holds(in: $0) ? 0 : 1, condition.excess(in: $0))
            }
            let worst = ranks.indices.max { ranks[$0] < ranks[$1] } ?? 0
            return Finding(
                condition: condition, readings: all[worst], run: worst,
                runName: runs[worst].scene.name)
        }
        score = puzzle.score.flatMap { score in
            let values = all.compactMap { $0[score.quantity] }
            return values.count < all.count ? nil : score.isMinimized ? values.max() : values.min()
        }
        let failure = findings.first { !$0.isMet && $0.condition.dependsOnRun }
        let slowest = all.indices.max { all[$0][latency] ?? 0 < all[$1][latency] ?? 0 } ?? 0
        (scene, readings, self.end) = runs[failure?.run ?? slowest]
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

extension Condition {
    fileprivate var dependsOnRun: Bool { quantities.contains(where: \.dependsOnRun) }
}

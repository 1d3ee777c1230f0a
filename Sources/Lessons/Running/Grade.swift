import ArgumentParser
package import Engine
import Formats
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
            return min(value, limit) <= 0 ? 0 : min(value, limit) / max(value, limit)
        }
    }

    @Indirect package private(set) var attempt: Attempt
    package let findings: [Finding]
    /// The worst score of all runs; nil if the puzzle has none, or a run gives none.
    package let score: Double?
    /// The run to show: the worst for the first condition that a run misses, or else the slowest.
    /// Its name describes it.
    @Indirect package private(set) var sceneToShow: Chapter.Scene
    /// The values and the end of that run.
    package let readings: Readings
    package let end: Instant
    package let runCount: Int

    package var isSolved: Bool { findings.allSatisfy(\.isMet) }

    /// The conditions that are not met, each with the run that shows it: `unreached 4, needs 0
    /// (n3 crashes)`.
    package var shortfall: String {
        findings.filter { !$0.isMet }.map { finding in
            let hasRun = finding.condition.dependsOnRun && !finding.runName.isEmpty
            return finding.shortfall + (hasRun ? " (\(finding.runName))" : "")
        }.joined(separator: "; ")
    }

    /// Grades `attempt` at the puzzle of `chapter`; nil if it has none.
    ///
    /// Throws a `ValidationError` if that takes too many runs, or too much work for a chapter of
    /// the lesson whose budget is `budget`.
    package init?(_ attempt: Attempt, in chapter: Chapter, within budget: WorkBudget = WorkBudget())
        throws
    {
        guard let puzzle = chapter.puzzle else { return nil }
        try self.init(attempt, at: puzzle, until: chapter.end, measuring: [], within: budget)
    }

    /// Grades the attempt with these moves, and also measures `others`.
    init(
        _ moves: String, at puzzle: Puzzle, until end: Instant, measuring others: [Quantity],
        within budget: WorkBudget
    ) throws {
        let attempt =
            moves.isEmpty ? puzzle.emptyAttempt : try puzzle.attempt(moves, within: budget)
        try self.init(attempt, at: puzzle, until: end, measuring: others, within: budget)
    }

    /// Grades `attempt` with all seeds, or only with the first if it fails there and the others
    /// would take long. A wasteful attempt is thus not solved, instead of exceeding the budget.
    private init(
        _ attempt: Attempt, at puzzle: Puzzle, until end: Instant, measuring others: [Quantity],
        within budget: WorkBudget
    ) throws {
        func grade(seedCount: Int) throws -> (grade: Grade, work: Int) {
            var rules = puzzle
            rules.seedCount = seedCount
            return try budget.withChapterBudget { part in
                let grade = try Grade(
                    attempt, at: rules, until: end, measuring: others, chapterBudget: part)
                return (grade, part.spent)
            }
        }
        let first = try grade(seedCount: 1)
        let isCostly = first.work * puzzle.seedCount > WorkBudget.chapterLimit / 10
        let isFinal = puzzle.seedCount == 1 || isCostly && !first.grade.isSolved
        self = isFinal ? first.grade : try grade(seedCount: puzzle.seedCount).grade
    }

    private init(
        _ attempt: Attempt, at puzzle: Puzzle, until end: Instant, measuring others: [Quantity],
        chapterBudget budget: WorkBudget
    ) throws {
        // The latency decides which run is shown if none fails.
        let latency = Quantity(.timeToAllNodes(1))
        let quantities =
            puzzle.goal.flatMap(\.quantities) + others + [latency]
            + [puzzle.score?.quantity].compactMap(\.self)
        let ofRun = quantities.filter(\.metric.dependsOnRun)
        let scenes = try puzzle.scenes(for: attempt, within: budget)
        // The graph and the moves are the same in all runs with one seed.
        let seeds = scenes.map(\.scenario.seed)
        let isFirst = seeds.indices.map { $0 == 0 || seeds[$0] != seeds[$0 - 1] }
        try budget.spend(scenes.count * quantities.count)
        let outcomes = try SceneRunner.run(
            scenes, until: end, moves: attempt.counts, within: budget
        ) { isFirst[$0] ? quantities : ofRun }
        var runs: [(scene: Chapter.Scene, readings: Readings, end: Instant)] = []
        var shared = Readings()
        for (index, outcome) in outcomes.enumerated() {
            if isFirst[index] { shared = outcome.readings.filter { !$0.key.metric.dependsOnRun } }
            let readings = outcome.readings.merging(shared) { own, _ in own }
            runs.append((scenes[index], readings, outcome.end))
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
        (sceneToShow, readings, self.end) = runs[failure?.run ?? slowest]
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

extension Condition {
    fileprivate var dependsOnRun: Bool { quantities.contains(where: \.metric.dependsOnRun) }
}

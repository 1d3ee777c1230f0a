import ArgumentParser
package import Engine
import Formats
import Text

/// The result of an attempt at a puzzle, over all runs that the puzzle demands.
///
/// Attempts that meet the goal may be ranked by a score.
///
/// A puzzle may demand a run for each seed, each fault and each origin. The worst run counts. For
/// example, the goal `unreached = 0` with `survive: any crash` is missed if the crash of just one
/// particular node cuts other nodes off.
package struct Grade: Hashable, Sendable {
    /// A condition of the goal in the run that is worst for it.
    package struct Finding: Hashable, Sendable {
        package let condition: Condition
        /// The measured value of each quantity in that run.
        package let readings: Readings
        /// The index of that run, and its name: `from n0, n1 crashes`.
        fileprivate let runIndex: Int
        fileprivate let runName: String

        package var isMet: Bool { condition.holds(in: readings) }

        /// A number from 0 to 1 that shows how near the quantity is to its limit; 1 if it is met.
        package var closeness: Double {
            guard !isMet else { return 1 }
            guard let value = readings[condition.quantity],
                let limit = condition.limit(in: readings)
            else { return 0 }

            // A value of 6 and a limit of 4 give 4 / 6, whichever side of the limit is required.
            let smaller = min(value, limit)
            let larger = max(value, limit)
            if smaller <= 0 || !larger.isFinite { return 0 }
            return smaller / larger
        }
    }

    @Indirect package private(set) var attempt: Attempt
    package let findings: [Finding]
    /// The worst score of all runs; nil if the puzzle has none, or a run gives none.
    package let score: Double?
    /// The run to show: the worst for the first missed condition that depends on the run, or else
    /// the slowest.
    @Indirect package private(set) var sceneToShow: Chapter.Scene
    /// The measured quantities and the end of that run.
    package let readings: Readings
    package let end: Instant
    package let runCount: Int

    package var isSolved: Bool { findings.allSatisfy(\.isMet) }

    /// The conditions that are not met, each with the run that shows it: `unreached 4, needs 0
    /// (n3 crashes)`.
    package var shortfall: String {
        let parts = findings.filter { !$0.isMet }.map { finding in
            // A condition such as `diameter <= 4` needs no run to show it.
            let namesRun = finding.condition.dependsOnRun && !finding.runName.isEmpty
            return namesRun ? "\(finding.shortfall) (\(finding.runName))" : finding.shortfall
        }
        return parts.joined(separator: "; ")
    }

    /// Returns true if this grade is a solution, and better than `other`.
    package func beats(_ other: Grade?, in puzzle: Puzzle) -> Bool {
        guard isSolved else { return false }
        guard let other, other.isSolved else { return true }

        guard let score, let ranking = puzzle.score else { return false }
        guard let otherScore = other.score else { return true }
        return ranking.isBetter(score, than: otherScore)
    }
}

// MARK: - Grading

/// An attempt is first *screened* with one seed, to decide whether to try all seeds. Each try
/// simulates the puzzle's runs, and finds the worst. It measures the quantities that the puzzle
/// needs, and any `extraQuantities` of the caller.
extension Grade {
    private struct Run {
        let scene: Chapter.Scene
        let readings: Readings
        let end: Instant
    }

    /// Grades `attempt` at the puzzle of `chapter`; nil if it has none.
    ///
    /// Throws a `ValidationError` if that takes too many runs, or too much work for a chapter of
    /// the lesson whose budget is `budget`.
    package init?(_ attempt: Attempt, in chapter: Chapter, within budget: WorkBudget = WorkBudget())
        throws
    {
        guard let puzzle = chapter.puzzle else { return nil }
        try self.init(
            screening: attempt, at: puzzle, until: chapter.end, measuring: [], within: budget)
    }

    init(
        _ moves: String, at puzzle: Puzzle, until end: Instant,
        measuring extraQuantities: [Quantity], within budget: WorkBudget
    ) throws {
        let attempt =
            moves.isEmpty ? puzzle.emptyAttempt : try puzzle.attempt(moves, within: budget)
        try self.init(
            screening: attempt, at: puzzle, until: end, measuring: extraQuantities, within: budget)
    }

    /// Screens `attempt` with the puzzle's first seed, and then grades it with all seeds.
    ///
    /// If the attempt fails with the first seed, and all seeds would take over a tenth of a
    /// chapter's budget, the first grade stands. So the learner is told that a wasteful attempt
    /// misses the goal, and gets no error about the budget.
    private init(
        screening attempt: Attempt, at puzzle: Puzzle, until end: Instant,
        measuring extraQuantities: [Quantity], within budget: WorkBudget
    ) throws {
        func grade(seedCount: Int) throws -> (grade: Grade, work: Int) {
            var puzzle = puzzle
            puzzle.seedCount = seedCount
            // Each try gets a chapter's budget of its own, and its work is added to the lesson's.
            return try budget.withChapterBudget { chapterBudget in
                let grade = try Grade(
                    inAllRuns: attempt, at: puzzle, until: end, measuring: extraQuantities,
                    within: chapterBudget)
                return (grade, chapterBudget.spent)
            }
        }

        let firstSeed = try grade(seedCount: 1)
        let expectedWork = firstSeed.work * puzzle.seedCount
        let isCostly = expectedWork > WorkBudget.chapterLimit / 10
        if puzzle.seedCount == 1 || (isCostly && !firstSeed.grade.isSolved) {
            self = firstSeed.grade
        } else {
            self = try grade(seedCount: puzzle.seedCount).grade
        }
    }

    /// Grades `attempt` in all runs of `puzzle`, within the `budget` of one chapter.
    private init(
        inAllRuns attempt: Attempt, at puzzle: Puzzle, until end: Instant,
        measuring extraQuantities: [Quantity], within budget: WorkBudget
    ) throws {
        // The longest time until all nodes have a value decides which run is shown if none fails.
        let maximumQuantile = 1.0
        let latency = Quantity(.timeToAllNodes(maximumQuantile))
        var quantities = puzzle.goal.flatMap(\.quantities) + extraQuantities
        quantities.append(latency)
        if let ranking = puzzle.score { quantities.append(ranking.quantity) }

        let runs = try Self.runs(
            of: attempt, at: puzzle, until: end, measuring: quantities, within: budget)
        self.attempt = attempt
        runCount = runs.count
        findings = puzzle.goal.map { Self.worstFinding(for: $0, in: runs) }
        score = puzzle.score.flatMap { Self.worstScore(by: $0, in: runs) }

        let failure = findings.first { !$0.isMet && $0.condition.dependsOnRun }
        let latencies = runs.map { $0.readings[latency] ?? 0 }
        let slowestIndex = runs.indices.max { latencies[$0] < latencies[$1] } ?? 0
        let runToShow = runs[failure?.runIndex ?? slowestIndex]
        sceneToShow = runToShow.scene
        readings = runToShow.readings
        self.end = runToShow.end
    }

    /// Runs `attempt` in all scenes of `puzzle`. There is at least one.
    private static func runs(
        of attempt: Attempt, at puzzle: Puzzle, until end: Instant,
        measuring quantities: [Quantity], within budget: WorkBudget
    ) throws -> [Run] {
        let scenes = try puzzle.scenes(for: attempt, within: budget)
        // Each measurement counts as one unit of work.
        try budget.spend(scenes.count * quantities.count)

        // The graph and the moves are the same in all runs with one seed. So only the first of
        // these runs measures quantities such as the diameter. The scenes are ordered by seed.
        let seeds = scenes.map(\.scenario.seed)
        let isFirstOfSeed = seeds.indices.map { $0 == 0 || seeds[$0] != seeds[$0 - 1] }
        let perRunQuantities = quantities.filter(\.metric.dependsOnRun)
        let outcomes = try SceneRunner.run(
            scenes, until: end, moves: attempt.counts, within: budget,
            measuring: { isFirstOfSeed[$0] ? quantities : perRunQuantities })

        // The other runs with that seed copy those readings from the first.
        var runs: [Run] = []
        var readingsOfSeed = Readings()
        for (index, outcome) in outcomes.enumerated() {
            if isFirstOfSeed[index] {
                readingsOfSeed = outcome.readings.filter { !$0.key.metric.dependsOnRun }
            }
            let readings = outcome.readings.merging(readingsOfSeed) { own, _ in own }
            runs.append(Run(scene: scenes[index], readings: readings, end: outcome.end))
        }
        return runs
    }

    /// Returns `condition` in its worst run. A run that misses the condition is worse than a run
    /// that meets it; otherwise the worse run has the greater `excess`, which grows as the
    /// quantity moves to the wrong side of its limit.
    private static func worstFinding(for condition: Condition, in runs: [Run]) -> Finding {
        let isMet = runs.map { condition.holds(in: $0.readings) }
        let excess = runs.map { condition.excess(in: $0.readings) }
        func isBetter(_ index: Int, than other: Int) -> Bool {
            if isMet[index] != isMet[other] { return isMet[index] }
            return excess[index] < excess[other]
        }

        let worst = runs.indices.max(by: isBetter) ?? 0
        return Finding(
            condition: condition, readings: runs[worst].readings, runIndex: worst,
            runName: runs[worst].scene.name)
    }

    /// Returns the worst score of `runs`; nil if a run has none.
    private static func worstScore(by ranking: Puzzle.Score, in runs: [Run]) -> Double? {
        let scores = runs.compactMap { $0.readings[ranking.quantity] }
        guard scores.count == runs.count else { return nil }
        return ranking.isMinimized ? scores.max() : scores.min()
    }
}

extension Condition {
    /// False if the topology, the settings or the moves alone decide the condition.
    fileprivate var dependsOnRun: Bool { quantities.contains(where: \.metric.dependsOnRun) }
}

// MARK: - Words

/// A condition of a puzzle's goal and its measured value in words: as a sentence or a summary for
/// the learner, and as a shortfall for the lesson's author.
extension Grade.Finding {
    /// The finding for a learner: `The diameter is 6, but must be at most 4.`
    package var sentence: String {
        let quantity = condition.quantity
        guard let value = readings[quantity] else {
            return "The \(quantity.noun) cannot be measured in this run."
        }

        let limit = condition.limit(in: readings)
        let requirement =
            condition.relation.words + quantity.valuePhrase(for: limit, distinctFrom: value)
        if isNeverReached {
            let fact = "A value never reaches some nodes."
            return isMet ? fact : "\(fact) The time must be \(requirement)."
        }

        let measured = quantity.valuePhrase(for: value, distinctFrom: limit)
        let fact = "The \(quantity.noun) is \(measured)"
        guard isMet else { return "\(fact), but must be \(requirement)." }
        if condition.relation == .equal { return "\(fact), as required." }
        return "\(fact), and must be \(requirement)."
    }

    /// The measured value in few words: `added links: 3`.
    package var summary: String {
        if isNeverReached { return "some nodes are never reached" }

        let quantity = condition.quantity
        let measured = quantity.valuePhrase(
            for: readings[quantity], distinctFrom: condition.limit(in: readings))
        return "\(quantity.title): \(measured)"
    }

    /// The value and its limit, as the author names them: `diameter 6, needs <= 4`.
    fileprivate var shortfall: String {
        guard isNeverReached else { return condition.shortfall(in: readings) }
        let requirement = condition.requirementText(in: readings)
        return "\(summary), needs \(condition.quantity.text) \(requirement)"
    }

    /// True if the quantity is the time until nodes have a value, and they never do.
    private var isNeverReached: Bool {
        let metric = condition.quantity.metric
        // The section of the JSON report tells what a metric is about.
        let isPropagationTime = metric.isTime && metric.jsonPath.first == "propagation"
        return isPropagationTime && readings[condition.quantity] == .infinity
    }
}

extension Quantity {
    /// The title of the metric, with the time at which it is taken: `added links`, or
    /// `messages at 1.5 s`.
    package var title: String {
        guard let instant else { return metric.title }
        return "\(metric.title) at \(instant.sinceStart.inSeconds.compactText) s"
    }

    /// The title as the singular subject of a sentence:
    ///
    ///     diameter              diameter
    ///     added links           number of added links
    ///     mean hops             mean number of hops
    ///     bytes per broadcast   traffic per broadcast
    package var noun: String {
        // A single metric is its own only operand, unlike `max / median`.
        let isExpression = operands != [self]
        if isExpression { return "value of \(title)" }
        if metric.unit == .bytes { return title.replacing("bytes", with: "traffic") }
        if metric.isTime { return title }
        if title.hasPrefix("mean ") { return "mean number of " + title.dropFirst("mean ".count) }

        // A plural needs a singular noun before it: "share of" for a percentage, else "number of".
        let hasPluralWord = metric.title.split(separator: " ").contains { $0.last == "s" }
        guard hasPluralWord else { return title }
        return metric.unit == .share ? "share of \(title)" : "number of \(title)"
    }

    /// Returns `value` with its unit, such as `800 ms`, to follow "The … is". It has enough digits
    /// to tell it from `other`.
    package func valuePhrase(for value: Double?, distinctFrom other: Double? = nil) -> String {
        guard let value else { return "unknown" }
        guard value.isFinite else { return "infinite" }

        let text = metric.text(of: value, distinctFrom: other)
        guard metric.unit == .bytes else { return text }

        // Prefer a size with an SI prefix. But that is rounded, so if two different sizes would
        // look the same, give the number of bytes.
        guard let size = Self.roundedSize(value) else { return "\(text) bytes" }
        let isAmbiguous = other != value && other.flatMap(Self.roundedSize) == size
        return isAmbiguous ? "\(text) bytes" : size
    }

    /// Returns `bytes` with an SI prefix; nil if the number does not fit an `Int`.
    private static func roundedSize(_ bytes: Double) -> String? {
        Int(exactly: bytes.rounded())?.withSIPrefix("B")
    }
}

extension Condition.Relation {
    fileprivate var words: String {
        switch self {
        case .atMost: "at most "
        case .atLeast: "at least "
        case .below: "below "
        case .above: "above "
        case .equal: ""
        case .near: "about "
        }
    }
}

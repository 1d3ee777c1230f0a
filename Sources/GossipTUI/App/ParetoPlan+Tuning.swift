import Engine
import Formats
import Search

/// Choosing the combinations of settings that a Pareto search tries for the user's cluster.
///
/// An *axis* is a setting with the values to try. The first axis is the batch or gossip interval,
/// and the others come from the `SearchSpace`, such as the topology or the fan-out. The plan has
/// the user's own settings, followed by every valid combination of one value from each axis.
extension ParetoPlan {
    /// The batch or gossip intervals to try, ascending.
    private static let intervals = ["20ms", "50ms", "100ms", "200ms", "500ms", "1s", "2s"]
    /// The limit for the number of combinations.
    private static let maxCombinations = 120
    /// The largest cluster for which the full mesh is tried.
    private static let maxFullMeshSize = 50

    /// Creates the plan for the cluster of `scenario`, without its faults.
    init(for scenario: Scenario) {
        self =
            Self.isChallenge(scenario)
            ? .challenge : ParetoPlan(subject: Self.subject(of: scenario))
    }

    /// Creates the plan that varies the settings of `subject`.
    private init(subject: Scenario) {
        let axes = Self.axes(for: subject)
        let own = Self.withShortRun(subject)
        let combinations = Self.combinations(of: axes)
            .compactMap { Self.scenario($0, base: subject) }
            .map(Self.withShortRun)

        self.init(
            subject: subject, scenarios: [own] + combinations.filter { $0 != own }, seedCount: 3,
            axes: axes.map {
                Axis(name: $0.name, title: SearchSpace.name(of: $0.name, for: subject))
            })
    }

    /// Returns the settings to vary, with their values. The interval comes first.
    private static func axes(for subject: Scenario) -> [SearchSpace.Axis] {
        let space = SearchSpace(for: subject, given: [])

        // Also try no batches at all, if the protocol can do without them.
        var intervals = Self.intervals
        if space.period.name == "batch-interval",
            !subject.broadcastProtocol.traits.sending.alwaysBatches
        {
            intervals.insert("0ms", at: 0)
        }
        let intervalAxis = SearchSpace.Axis(name: space.period.name, values: intervals)

        // A setting with only one value stays as it is, and needs no axis.
        let isFullMeshTooSlow = subject.nodeCount > maxFullMeshSize
        let others = space.others.filter { $0.values.count > 1 }.map { axis in
            let values = axis.values.filter { !(isFullMeshTooSlow && $0 == Overlay.total.name) }
            return SearchSpace.Axis(name: axis.name, values: values)
        }
        return [intervalAxis]
            + downsampled(others, toCombinations: maxCombinations / intervals.count)
    }

    /// Returns every choice of one value from each axis. The last axis varies fastest.
    private static func combinations(of axes: [SearchSpace.Axis]) -> [[(
        name: String, value: String
    )]] {
        var combinations: [[(name: String, value: String)]] = [[]]
        for axis in axes {
            combinations = combinations.flatMap { settings in
                axis.values.map { settings + [(axis.name, $0)] }
            }
        }
        return combinations
    }

    /// Returns `base` with `settings` applied; nil if they are invalid, such as too large a
    /// fan-out.
    private static func scenario(
        _ settings: [(name: String, value: String)], base: Scenario
    ) -> Scenario? {
        try? GivenSettings(settings.map { try Setting.reader(of: $0.name)($0.value) })
            .scenario(base: base)
    }

    /// Returns the axes with so few values that they make at most `limit` combinations, but cuts no
    /// axis below two values. An axis keeps its first and last value, and others evenly between.
    private static func downsampled(
        _ axes: [SearchSpace.Axis], toCombinations limit: Int
    ) -> [SearchSpace.Axis] {
        func combinationCount(withValuesPerAxis count: Int) -> Int {
            axes.reduce(1) { product, axis in product * min(count, axis.values.count) }
        }

        var valuesPerAxis = axes.map(\.values.count).max() ?? 0
        while valuesPerAxis > 2, combinationCount(withValuesPerAxis: valuesPerAxis) > limit {
            valuesPerAxis -= 1
        }

        return axes.map { axis in
            guard axis.values.count > valuesPerAxis else { return axis }

            let lastIndex = axis.values.count - 1
            let gapCount = valuesPerAxis - 1
            // This is position * lastIndex / gapCount, rounded to the nearest index.
            let indices = (0..<valuesPerAxis).map { position in
                (position * lastIndex + gapCount / 2) / gapCount
            }
            return SearchSpace.Axis(name: axis.name, values: indices.map { axis.values[$0] })
        }
    }

    /// Returns `scenario` with a short time limit, which still allows some values and several
    /// batches. Slow settings send few messages, so their runs can be longer.
    private static func withShortRun(_ scenario: Scenario) -> Scenario {
        // Values travel in batches or, if the rule sends nothing, by anti-entropy.
        let spreading = scenario.broadcastProtocol
        let gossipInterval = spreading.rule.sendsNothing ? spreading.antiEntropy?.interval : nil
        let interval = gossipInterval ?? spreading.batching.interval ?? .zero

        // Aim at 10,000 deliveries, but with 40 to 200 values.
        let valueCount = Double(min(200, max(40, 10_000 / scenario.nodeCount)))
        // Half of the operations are broadcasts.
        let secondsForValues = 2 * valueCount / scenario.workload.rate
        let secondsForBatches = 5 * interval.inSeconds
        let seconds = min(20, max(secondsForValues, secondsForBatches))

        var scenario = scenario
        scenario.workload.timeLimit = .milliseconds(Int64(1_000 * seconds))
        scenario.recovery = Scenario().recovery
        if spreading.traits.sending.missesNodes {
            // These nodes never go quiet, and a value spreads within a few rounds or not at all.
            let fifteenRounds = TimeSpan.milliseconds(Int64(15_000 * interval.inSeconds))
            scenario.recovery = min(scenario.recovery, .seconds(3) + fifteenRounds)
        }
        return scenario
    }
}

extension ParetoSearch {
    /// Starts or resumes the search for the cluster of `scenario`. Does nothing if it is complete.
    mutating func search(for scenario: Scenario) {
        search(plan.isAbout(scenario) ? plan : ParetoPlan(for: scenario))
    }
}

import Engine
import Formats
import Search

/// Plans for any cluster.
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

    private init(subject: Scenario) {
        let space = SearchSpace(for: subject, given: [])
        var intervals = Self.intervals
        if space.period.name == "batch-interval",
            !subject.broadcastProtocol.traits.sending.alwaysBatches
        {
            intervals.insert("0ms", at: 0)
        }
        // A setting with only one value stays as it is, and needs no name.
        let others = space.others.filter { $0.values.count > 1 }.map { axis in
            let isSlow = { subject.nodeCount > Self.maxFullMeshSize && $0 == Overlay.total.name }
            return SearchSpace.Axis(name: axis.name, values: axis.values.filter { !isSlow($0) })
        }
        let axes =
            [SearchSpace.Axis(name: space.period.name, values: intervals)]
            + Self.downsampled(others, toCombinations: Self.maxCombinations / intervals.count)
        let own = Self.timed(subject)
        let combinations = axes.reduce([[]]) { lists, axis in
            lists.flatMap { list in axis.values.map { list + [(axis.name, $0)] } }
        }.compactMap { Self.scenario($0, base: subject) }.map(Self.timed)
        self.init(
            subject: subject, scenarios: [own] + combinations.filter { $0 != own }, seedCount: 3,
            axes: axes.map {
                Axis(name: $0.name, title: SearchSpace.name(of: $0.name, for: subject))
            })
    }

    /// Returns `base` with `settings` applied; nil if they are invalid, such as too large a
    /// fan-out.
    private static func scenario(
        _ settings: [(name: String, value: String)], base: Scenario
    ) -> Scenario? {
        try? GivenSettings(settings.map { try Setting.reader(of: $0.name)($0.value) })
            .scenario(base: base)
    }

    /// Returns the axes with fewer values each, evenly spread.
    private static func downsampled(
        _ axes: [SearchSpace.Axis], toCombinations limit: Int
    ) -> [SearchSpace.Axis] {
        var count = axes.map(\.values.count).max() ?? 0
        while count > 2, axes.reduce(1, { $0 * min(count, $1.values.count) }) > limit { count -= 1 }
        return axes.map { axis in
            guard axis.values.count > count else { return axis }
            let last = axis.values.count - 1
            return SearchSpace.Axis(
                name: axis.name,
                values: (0..<count).map { axis.values[($0 * last + (count - 1) / 2) / (count - 1)] }
            )
        }
    }

    /// Returns a short run that is long enough for some values and several batches. Slow settings
    /// send few messages, so their runs can be longer.
    private static func timed(_ scenario: Scenario) -> Scenario {
        let spreading = scenario.broadcastProtocol
        let period =
            (spreading.rule.sendsNothing ? spreading.antiEntropy?.interval : nil)
            ?? spreading.batching.interval ?? .zero
        let valueCount = Double(min(200, max(40, 10_000 / scenario.nodeCount)))
        // Half of the operations are broadcasts.
        let seconds = min(20, max(2 * valueCount / scenario.workload.rate, 5 * period.inSeconds))
        var scenario = scenario
        scenario.workload.timeLimit = .milliseconds(Int64(1_000 * seconds))
        scenario.recovery = Scenario().recovery
        if spreading.traits.sending.missesNodes {
            // These nodes never go quiet, and a value spreads within a few rounds or not at all.
            let rounds = TimeSpan.milliseconds(Int64(15_000 * period.inSeconds))
            scenario.recovery = min(scenario.recovery, .seconds(3) + rounds)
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

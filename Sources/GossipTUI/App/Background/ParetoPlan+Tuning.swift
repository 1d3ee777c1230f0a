import Engine
import Formats
import Search

/// Choosing the combinations of settings that a Pareto search tries for the user's cluster.
///
/// The first axis is the batch or gossip interval, and the others come from the `SearchSpace`, such
/// as the topology or the fan-out. The plan has the user's own settings, followed by every valid
/// combination of one value from each axis.
extension ParetoPlan {
    /// A setting and one of its values, as on a command line: `batch-interval` and `100ms`.
    private typealias SettingText = (name: String, value: String)

    /// The batch or gossip intervals to try, ascending.
    private static let intervals = ["20ms", "50ms", "100ms", "200ms", "500ms", "1s", "2s"]
    /// The number of combinations above which the axes are thinned out.
    private static let maxCombinations = 120
    /// The largest cluster for which the full mesh, `ClusterTopology.total`, is tried.
    private static let maxFullMeshSize = 50

    init(for scenario: Scenario) {
        if Self.usesChallengePlan(scenario) {
            self = .challenge
        } else {
            self = ParetoPlan(varying: Self.baseScenario(of: scenario))
        }
    }

    private init(varying base: Scenario) {
        let axes = Self.axes(for: base)
        let own = Self.withShortRun(base)
        let combinations = Self.combinations(of: axes)
            .compactMap { Self.scenario($0, base: base) }
            .map(Self.withShortRun)

        let titledAxes = axes.map { axis in
            ParetoPlan.Axis(
                name: axis.name, title: SearchSpace.libraryName(of: axis.name, for: base))
        }
        self.init(
            baseScenario: base, scenarios: [own] + combinations.filter { $0 != own },
            seedCount: 3, axes: titledAxes)
    }

    /// Returns the settings to vary, with their values. The interval comes first.
    private static func axes(for base: Scenario) -> [SearchSpace.Axis] {
        let space = SearchSpace(for: base, given: [])

        // Also try no batches at all, if the protocol can do without them.
        let intervalName = space.period.name
        let canSendAtOnce = !base.broadcastProtocol.traits.sending.alwaysBatches
        var intervals = Self.intervals
        if intervalName == "batch-interval", canSendAtOnce { intervals.insert("0ms", at: 0) }
        let intervalAxis = SearchSpace.Axis(name: intervalName, values: intervals)

        // A setting with only one value stays as it is, and needs no axis.
        let varying = space.others.filter { $0.values.count > 1 }
        let others = varying.map { axis in
            guard base.nodeCount > maxFullMeshSize else { return axis }
            let withoutFullMesh = axis.values.filter { $0 != ClusterTopology.total.name }
            return SearchSpace.Axis(name: axis.name, values: withoutFullMesh)
        }

        let combinationsPerInterval = maxCombinations / intervals.count
        return [intervalAxis] + downsampled(others, toCombinations: combinationsPerInterval)
    }

    /// Returns every choice of one value from each axis. The last axis varies fastest.
    private static func combinations(of axes: [SearchSpace.Axis]) -> [[SettingText]] {
        var combinations: [[SettingText]] = [[]]
        for axis in axes {
            combinations = combinations.flatMap { settings in
                axis.values.map { settings + [(axis.name, $0)] }
            }
        }
        return combinations
    }

    /// Returns `base` with `settings` applied; nil if they are invalid, such as too large a
    /// fan-out.
    private static func scenario(_ settings: [SettingText], base: Scenario) -> Scenario? {
        do {
            let parsed = try settings.map { setting in
                let parse = Setting.parser(of: setting.name)
                return try parse(setting.value)
            }
            return try GivenSettings(parsed).scenario(base: base)
        } catch {
            return nil
        }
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
            // Round to the nearest index. For example, 4 of 6 values are those at 0, 2, 3 and 5.
            let indices = (0..<valuesPerAxis).map { position in
                (position * lastIndex + gapCount / 2) / gapCount
            }
            return SearchSpace.Axis(name: axis.name, values: indices.map { axis.values[$0] })
        }
    }

    /// Returns `scenario` with a short run, since the search has many combinations to simulate.
    private static func withShortRun(_ scenario: Scenario) -> Scenario {
        let interval = sendingInterval(of: scenario.broadcastProtocol)
        var shortened = scenario
        shortened.workload.timeLimit = timeLimit(for: scenario, sendingEvery: interval)
        shortened.recovery = recoveryPeriod(for: scenario, sendingEvery: interval)
        return shortened
    }

    /// Returns the time in which values can still spread after the clients' last request.
    private static func recoveryPeriod(for scenario: Scenario, sendingEvery interval: TimeSpan)
        -> TimeSpan
    {
        let defaultPeriod = Scenario().recovery
        let gossipsLikeMemberlist =
            scenario.broadcastProtocol.traits.sending.mayMissNodesWithoutFaults
        guard gossipsLikeMemberlist else { return defaultPeriod }

        // Memberlist's probes go on even when idle, which is costly to simulate. A short period is
        // enough for its gossip, which spreads a value within a few rounds or not at all.
        let roundCount = 15.0
        let margin = TimeSpan.seconds(3)
        let millisecondsForRounds = Int64(roundCount * 1_000 * interval.inSeconds)
        return min(defaultPeriod, margin + .milliseconds(millisecondsForRounds))
    }

    /// Returns the interval that is set for passing values on; zero if there is none. It is that of
    /// the batches or, if the dissemination rule sends nothing, that of anti-entropy.
    private static func sendingInterval(of broadcastProtocol: BroadcastProtocol) -> TimeSpan {
        if broadcastProtocol.rule.sendsNothing, let antiEntropy = broadcastProtocol.antiEntropy {
            return antiEntropy.interval
        }
        return broadcastProtocol.batching.interval ?? .zero
    }

    /// Returns the time for which the clients send requests: enough for a sample of values and for
    /// several sending intervals, but at most `maxSeconds`.
    private static func timeLimit(for scenario: Scenario, sendingEvery interval: TimeSpan)
        -> TimeSpan
    {
        let wantedDeliveryCount = 10_000
        let minValueCount = 40
        let maxValueCount = 200
        let wantedIntervalCount = 5.0
        let maxSeconds = 20.0

        // Each value is delivered to every node, and every second request broadcasts a value.
        let valueCount = min(
            maxValueCount, max(minValueCount, wantedDeliveryCount / scenario.nodeCount))
        let requestCount = 2 * Double(valueCount)

        let secondsForValues = requestCount / scenario.workload.rate
        let secondsForIntervals = wantedIntervalCount * interval.inSeconds
        let seconds = min(maxSeconds, max(secondsForValues, secondsForIntervals))
        return .milliseconds(Int64(1_000 * seconds))
    }
}

extension ParetoSearch {
    mutating func search(for scenario: Scenario) {
        // The present plan still applies if `scenario` differs only in settings that it varies.
        search(plan.appliesTo(scenario) ? plan : ParetoPlan(for: scenario))
    }
}

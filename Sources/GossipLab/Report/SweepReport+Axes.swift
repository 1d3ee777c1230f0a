import Engine
import Formats
import Text

/// The kinds of sweeps, the axes on which each is compared, and the best combinations on them.
///
/// The *standard axes* are the latency (x) and the messages per operation (y). `choosingAxes`
/// replaces them in three cases:
///
/// 1. The user names an axis, as in `--y-axis bytes`.
/// 2. The runs have no clients, and so no operations: `axesWithoutClients`.
/// 3. The runs are about deliveries: `deliveryAxes`.
///
/// A combination competes only within its task; see `CombinationNames.tasks(of:)`.
extension SweepReport {
    private static let deliveryAxes = Axes(
        x: Quantity(.duplicatesPerNode), y: Quantity(.meanDeliveryLatency))

    /// The most tasks for which the report names the best combination of each.
    static let maxAnsweredTasks = 8

    // MARK: Kinds of sweeps

    /// True if some combination spreads values only in rounds.
    var hasRounds: Bool {
        combinations.contains { $0.scenario.broadcastProtocol.intervalIfOnlyRounds != nil }
    }

    /// True if every run is meant to end at convergence, or when its protocol has met its own goal,
    /// such as an estimate of a mean.
    var endsAtConvergence: Bool {
        !combinations.isEmpty && combinations.allSatisfy(\.scenario.endsAtConvergence)
    }

    /// True if the number of rounds until convergence takes the place of the latency.
    var isMeasuredInRounds: Bool { endsAtConvergence && hasRounds }

    /// True if all combinations are variants of the preset `epidemic`: their runs end at
    /// convergence, and nodes forward nothing, so that values spread by gossip alone.
    var isEpidemic: Bool {
        endsAtConvergence && combinations.allSatisfy(\.scenario.broadcastProtocol.rule.sendsNothing)
    }

    /// True if the runs are about deliveries: their latency, and their cost in duplicates and
    /// bytes.
    var comparesDeliveryLatency: Bool {
        guard combinations.contains(where: \.scenario.callsForDeliveryMetrics) else { return false }
        // Runs that gossip in rounds until they converge are compared by their number of rounds.
        guard !isMeasuredInRounds else { return false }

        // Stored runs may lack the metrics of deliveries.
        let runs = combinations.lazy.flatMap(\.outcomes)
        return runs.allSatisfy { Metric.duplicatesPerNode.value(in: $0) != nil }
    }

    /// True if some run has clients, or if the report is empty. Without clients, only messages and
    /// a protocol's own metrics can be compared.
    var hasClients: Bool {
        combinations.isEmpty || combinations.contains(where: \.scenario.hasClients)
    }

    /// The metrics that protocol files define in any run, such as `estimate.mean`.
    var fileMetrics: [Metric] {
        // A number that a protocol file records has the unit `real`.
        combinations.flatMap(\.outcomes).protocolMetrics.filter { $0.unit == .real }
    }

    // MARK: Axes

    /// The axes of runs without clients, from the first row that applies:
    ///
    ///     if                                  x               y
    ///     a numeric option varies             that option     messages
    ///     a protocol file records a mean      messages        the first such mean
    ///     otherwise                           messages        bytes
    var axesWithoutClients: Axes {
        // For `--topology grid,heap --fanout 1..4`, the option is `fanout`: the numeric one with
        // the most values. `CombinationNames` would prefer an option that is on a chosen axis
        // already, so it gets a report without chosen axes.
        let withoutChosenAxes = SweepReport(combinations)
        let variedNumericOption = CombinationNames(withoutChosenAxes).optionAlongChartLines
        if let name = variedNumericOption, let option = try? Quantity(parsing: "--\(name)") {
            return Axes(x: option, y: Quantity(.messages))
        }

        let recordedMean = fileMetrics.first { $0.name.hasSuffix(".mean") }
        return Axes(x: Quantity(.messages), y: Quantity(recordedMean ?? .bytes))
    }

    /// Returns the report with its `chosenAxes` set, in the three cases at the top of this file.
    /// `x` and `y` are the axes that the user has named, if any.
    func choosingAxes(x: Quantity? = nil, y: Quantity? = nil) -> SweepReport {
        var report = self
        let hasUserChoice = x != nil || y != nil
        if hasUserChoice {
            report.chosenAxes = completingAxes(x: x, y: y)
        } else if !hasClients {
            report.chosenAxes = axesWithoutClients
        } else if prefersDeliveryAxes {
            report.chosenAxes = Self.deliveryAxes
        }
        return report
    }

    /// True if the runs are about deliveries, unless the sweep is over the node count. Such a sweep
    /// needs the standard axes for its chart of how latency and cost grow with the cluster.
    private var prefersDeliveryAxes: Bool {
        comparesDeliveryLatency && !CombinationNames(self).isNodeCountSweep
    }

    /// Returns the axes `x` and `y`, and takes any that is nil from the `fallbackAxes`.
    ///
    /// The fallback avoids the metric of the other axis. If the user puts the messages per
    /// operation on x, y becomes the latency, and not the messages per operation again.
    private func completingAxes(x: Quantity?, y: Quantity?) -> Axes {
        let fallback = fallbackAxes
        let isFallbackXTaken = y?.metric == fallback.x.metric
        let isFallbackYTaken = x?.metric == fallback.y.metric
        let fallbackX = isFallbackXTaken ? fallback.y : fallback.x
        let fallbackY = isFallbackYTaken ? fallback.x : fallback.y
        return Axes(x: x ?? fallbackX, y: y ?? fallbackY)
    }

    private var fallbackAxes: Axes {
        if !hasClients { return axesWithoutClients }
        if comparesDeliveryLatency { return Self.deliveryAxes }

        // Until `chosenAxes` is set, these are the standard axes.
        return axes
    }

    // MARK: The best combinations

    /// Returns the Pareto front of each task, as indices of combinations by ascending x.
    ///
    /// There are no fronts if each of several tasks has only one combination, nor on chosen axes if
    /// the runs have no clients or less is not better. A task that the model cannot judge has none.
    func paretoFronts(_ names: CombinationNames) -> [[Int]] {
        if let chosenAxes {
            guard hasClients, chosenAxes.x.metric.isCost, chosenAxes.y.metric.isCost else {
                return []
            }
        }

        let tasks = names.tasks(of: self)
        let hasCompetitors = tasks.count < combinations.count
        let isSingleStandardTask = chosenAxes == nil && tasks.count == 1
        guard hasCompetitors || isSingleStandardTask else { return [] }
        return tasks.filter(isModelReliable).map(front(among:))
    }

    /// Returns false if the model is known to be wrong for one of the combinations at `indices`.
    func isModelReliable(among indices: [Int]) -> Bool {
        indices.allSatisfy { combinations[$0].scenario.modelCaveat == nil }
    }

    /// Returns the line that takes the place of the winners which the model cannot name, if any.
    func unreliableTaskFacts(_ names: CombinationNames) -> [Fact] {
        let tasks = names.tasks(of: self).filter { !isModelReliable(among: $0) }
        guard !tasks.isEmpty else { return [] }

        let conditions = tasks.map {
            names.text(of: combinations[$0[0]], for: names.conditionOptions)
        }
        let subject = conditions == [""] ? "" : conditions.listed(atMost: 4, separator: "; ") + ": "
        return [Fact("not judged", subject + "the model is unreliable, as the caution explains")]
    }

    /// Returns report lines with the lowest combination of each task on each of the chosen axes;
    /// none if there are too many tasks:
    ///
    ///     lowest y     tree4: messages 1,440, max 508 ms
    ///     lowest x     tree4: messages 1,440, max 508 ms
    func lowestOnAxesFacts(_ names: CombinationNames) -> [Fact] {
        let axes = axes
        func description(of combination: Combination) -> String {
            let y = combination.meanText(of: axes.y)
            let x = combination.meanText(of: axes.x)
            return "\(names.name(of: combination)): \(y), \(x)"
        }

        // Along a front, x rises and y falls.
        let fronts = paretoFronts(names)
        let hasDeliveryAxes = axes == Self.deliveryAxes
        return facts(hasDeliveryAxes ? "fastest" : "lowest y", fronts.map(\.last), description)
            + facts(hasDeliveryAxes ? "cheapest" : "lowest x", fronts.map(\.first), description)
    }

    /// Returns a line for the winner of each task, which is nil for a task without one; no lines if
    /// there are too many tasks.
    func facts(_ title: String, _ winners: [Int?], _ description: (Combination) -> String) -> [Fact]
    {
        guard winners.count <= Self.maxAnsweredTasks else { return [] }
        return winners.compactMap(\.self).enumerated().map { position, index in
            Fact(position == 0 ? title : "", description(combinations[index]))
        }
    }
}

extension SweepReport.Combination {
    /// The mean number of messages per live node. Runs without live nodes are left out.
    var messagesPerNode: MeanEstimate {
        let sample = outcomes.compactMap { outcome -> Double? in
            let downCount = Metric.down.value(in: outcome) ?? 0
            let liveCount = Double(scenario.nodeCount) - downCount
            guard liveCount > 0, let messages = Metric.messages.value(in: outcome) else {
                return nil
            }
            return messages / liveCount
        }
        return MeanEstimate(of: sample)
    }

    /// Returns the name of `quantity` with its mean: `max 508 ms`.
    fileprivate func meanText(of quantity: Quantity) -> String {
        "\(quantity.text) \(quantity.metric.text(of: mean(of: quantity).mean))"
    }
}

extension Scenario {
    /// True if the run is about deliveries: clients send values at an interval, or the bandwidth is
    /// limited.
    ///
    /// Under a bandwidth limit, the number of messages is a poor measure, because a message of 100
    /// bytes and a message of 100 kB would count alike.
    fileprivate var callsForDeliveryMetrics: Bool {
        if workload.valueInterval != nil { return true }
        // The exception is the cluster of a challenge that limits the messages per operation. It is
        // still compared by messages, unless its values have a size.
        let isChallenge = ChallengeLimits.areMeant(for: self) && workload.valueSize == 0
        return network.hasBandwidthLimit && !isChallenge
    }
}

extension Metric {
    /// True if less counts as better. That is not so for an option, for a number that a protocol
    /// file records, or for the nodes that values have reached.
    fileprivate var isCost: Bool {
        let isOption = subject == .settings
        let isFromProtocolFile = unit == .real
        let isReach = name.hasPrefix("reached") || name.hasPrefix(Metric.deliveredShare.name)
        return !isOption && !isFromProtocolFile && !isReach
    }
}

/// Adds further measurements to a `RunOutcome`, the small summary that is kept of a run once its
/// full `RunReport` is discarded. An outcome stores a fixed list of metrics. A sweep over many runs
/// may need others, for the user's goals, such as `detect <= 5s`, and for the axes of its chart.
///
/// A `Quantity` is a metric at some time, and a *reading* is its value in one run. Some readings
/// are in the run's report. The others, such as `reached at 1.5`, take a second simulation of the
/// same run.
extension RunOutcome {
    /// Summarizes `report`, and adds readings for `quantities`. If the report lacks some of them,
    /// the run is simulated again. That simulation is cancelled as soon as `isWanted` returns
    /// false, and the result is then nil.
    package init?(_ report: RunReport, measuring quantities: [Quantity], while isWanted: () -> Bool)
    {
        // This copies only the fixed list of metrics, although the report can answer more.
        self.init(report)

        // Take what the report has, and leave the rest to `measure`. Unlike a subscript,
        // `updateValue` also stores nil, which means "nothing to measure".
        for quantity in unmeasured(among: quantities) where quantity.isInReport {
            readings.updateValue(quantity.metric.value(in: report), forKey: quantity.key)
        }
        guard measure(quantities, in: report.scenario, while: isWanted) else { return nil }
    }

    /// Repeats the run of `scenario` if some of `quantities` have not been measured. It calls
    /// `isWanted` regularly, and gives up and returns false if that returns false.
    package mutating func measure(
        _ quantities: [Quantity], in scenario: Scenario, while isWanted: () -> Bool
    ) -> Bool {
        let lacking = unmeasured(among: quantities)
        guard !lacking.isEmpty else { return true }

        guard let values = Experiment(scenario).readings(of: lacking, while: isWanted) else {
            return false
        }

        for quantity in lacking { readings.updateValue(values[quantity], forKey: quantity.key) }
        return true
    }

    /// Returns true if `operand` has a value, or if it is known that there was nothing to measure.
    package func hasMeasured(_ operand: Quantity) -> Bool {
        readings.keys.contains(operand.key) || value(of: operand) != nil
    }

    /// Returns what has yet to be measured for `quantities`.
    ///
    /// A formula such as `max / median` needs each of its operands, and perhaps a variant of each.
    /// A latency covers only the deliveries that happened, so a run whose values missed some nodes
    /// could look fast. Such a run is *invalid*, and a goal then reads a variant in which a missing
    /// delivery is infinitely late. `judged` returns that variant, or else the operand itself.
    private func unmeasured(among quantities: [Quantity]) -> [Quantity] {
        let operands = quantities.flatMap(\.operands)
        let needed = operands.flatMap { operand in [operand, judged(operand)] }
        return needed.filter { !hasMeasured($0) }
    }
}

extension Quantity {
    /// The name of the quantity among the readings of a run: `detect`, `reached at 1.5`.
    package var key: String {
        instant.map { "\(metric.name) at \($0.sinceStart.inSeconds)" } ?? metric.name
    }

    /// True if the report on a finished run has the value.
    fileprivate var isInReport: Bool {
        // A sweep's report has no sample of the cluster's state, and does not count the messages
        // for each broadcast separately.
        if case .sample = metric.formula { return false }
        if metric.subject == .valueCosts { return false }

        let isAtEnd = instant == nil
        return isAtEnd
    }
}

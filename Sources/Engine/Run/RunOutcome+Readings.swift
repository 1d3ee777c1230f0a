/// Adds further measurements to a `RunOutcome`, the small summary that is kept of a run once its
/// full `RunReport` is discarded. An outcome stores a fixed list of metrics. A sweep over many runs
/// may need others, for the user's goals, such as `detect <= 5s`, and for the axes of its chart.
///
/// A `Quantity` is a metric at some time, and a *reading* is its value in one run. Some readings
/// are in the run's report. The others, such as `reached at 1.5`, take a second simulation of the
/// same run.
///
/// A computed quantity, such as `max / median`, gets a reading for each of its *operands*, here
/// `max` and `median`. Any other quantity is its own single operand.
extension RunOutcome {
    /// Summarizes `report`, and adds readings for `quantities`. If the report lacks some of them,
    /// the run is simulated again. That simulation is cancelled as soon as `isWanted` returns
    /// false, and the result is then nil.
    package init?(_ report: RunReport, measuring quantities: [Quantity], while isWanted: () -> Bool)
    {
        self.init(report)

        // Take what the report has, and leave the rest to `measure`. Unlike a subscript,
        // `updateValue` also stores nil, which means "nothing to measure".
        for quantity in unmeasured(among: quantities) where quantity.isInReport {
            readings.updateValue(quantity.metric.value(in: report), forKey: quantity.readingKey)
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

        for quantity in lacking {
            readings.updateValue(values[quantity], forKey: quantity.readingKey)
        }
        return true
    }

    /// Returns true if `operand` has a value, or a reading of nil, "nothing to measure". A metric
    /// of the fixed list that is nil counts as unmeasured until it has such a reading.
    package func hasMeasured(_ operand: Quantity) -> Bool {
        readings.keys.contains(operand.readingKey) || value(of: operand) != nil
    }

    /// Returns the operands that have yet to be measured for `quantities`.
    private func unmeasured(among quantities: [Quantity]) -> [Quantity] {
        let operands = quantities.flatMap(\.operands)
        // `quantityForGoal` usually returns the operand itself. For a latency of an invalid run, it
        // returns a variant in which a missed node is infinitely late, and both must be measured.
        let needed = operands.flatMap { operand in [operand, quantityForGoal(operand)] }
        return needed.filter { !hasMeasured($0) }
    }
}

extension Quantity {
    /// The name of the quantity among the readings of a run: `detect`, `reached at 1.5`.
    package var readingKey: String {
        instant.map { "\(metric.name) at \($0.sinceStart.inSeconds)" } ?? metric.name
    }

    /// True if the report on a finished run has the value.
    fileprivate var isInReport: Bool {
        // A sample is read from the running cluster, which the report does not keep.
        if case .sample = metric.formula { return false }
        // A sweep's report does not count the messages for each value separately.
        if metric.subject == .valueCosts { return false }

        let isAtEnd = instant == nil
        return isAtEnd
    }
}

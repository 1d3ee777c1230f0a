/// Measures the quantities that a sweep's goals and axes ask for, beyond the metrics that every
/// outcome stores.
///
/// A `Quantity` is a metric at some time, and a *reading* is its value in one run. Some readings
/// are in the run's report. The others, such as `reached at 1.5`, take a second simulation of the
/// same run.
extension RunOutcome {
    /// Creates the outcome of the run in `report`, with the values of `quantities`; nil if
    /// `isWanted` has returned false. The run is repeated if the report lacks some of them.
    package init?(_ report: RunReport, measuring quantities: [Quantity], while isWanted: () -> Bool)
    {
        self.init(report)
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

        // Unlike a subscript, `updateValue` also stores nil, which means "nothing to measure".
        for quantity in lacking { readings.updateValue(values[quantity], forKey: quantity.key) }
        return true
    }

    /// Returns true if `operand` has a value, or if it is known that there was nothing to measure.
    package func hasMeasured(_ operand: Quantity) -> Bool {
        readings.keys.contains(operand.key) || value(of: operand) != nil
    }

    /// Returns what has yet to be measured for `quantities`: their operands, and the variants of
    /// the operands that a goal reads in an invalid run.
    private func unmeasured(among quantities: [Quantity]) -> [Quantity] {
        let needed = quantities.flatMap(\.operands).flatMap { operand in [operand, judged(operand)]
        }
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
        if case .sample = metric.formula { return false }
        return instant == nil && metric.subject != .valueCosts
    }
}

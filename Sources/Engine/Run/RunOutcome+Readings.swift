/// The quantities of goals and axes, of which a report has only some.
extension RunOutcome {
    /// Creates the outcome of the run in `report`, with the values of `quantities`; nil if
    /// `isWanted` has returned false. The run is repeated for those that no report has.
    package init?(_ report: RunReport, measuring quantities: [Quantity], while isWanted: () -> Bool)
    {
        self.init(report)
        for quantity in unmeasured(among: quantities) where quantity.isInReport {
            readings.updateValue(quantity.metric.value(in: report), forKey: quantity.key)
        }
        guard measure(quantities, in: report.scenario, while: isWanted) else { return nil }
    }

    /// Repeats the run of `scenario` if some of `quantities` have not been measured. Returns false
    /// if `isWanted`, which is called regularly, has.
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

    private func unmeasured(among quantities: [Quantity]) -> [Quantity] {
        quantities.flatMap(\.operands).flatMap { [$0, judged($0)] }.filter { !hasMeasured($0) }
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

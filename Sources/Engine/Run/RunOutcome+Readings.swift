/// Adds further measurements to a `RunOutcome`, the small summary that is kept of a run once its
/// full `RunReport` is discarded. An outcome stores a fixed list of metrics. A sweep over many runs
/// may need others, for the user's goals, such as `detect <= 5s`, and for the axes of its chart.
///
/// A `Quantity` is a metric at some time, and a *reading* is its value in one run. Some readings
/// are in the run's report. The others, such as `reached at 1.5`, take a second simulation of the
/// same run.
///
/// A metric may be computed from other quantities, its *operands*: `max / median` has two. Any
/// other quantity is its own single operand. Readings are kept for the operands.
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

    /// Returns true if `operand` has a value, or if it is known that there was nothing to measure.
    package func hasMeasured(_ operand: Quantity) -> Bool {
        // The first test finds an added reading, even one that is nil. The second finds a metric of
        // the fixed list.
        readings.keys.contains(operand.readingKey) || value(of: operand) != nil
    }

    /// Returns the operands that have yet to be measured for `quantities`.
    private func unmeasured(among quantities: [Quantity]) -> [Quantity] {
        let operands = quantities.flatMap(\.operands)
        // A run whose values missed some nodes could look fast. So in such a run, a goal reads a
        // substitute for a latency, in which a miss is infinitely late. `quantityForGoal` returns that
        // substitute, or else the operand itself. Both must be measured.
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
        // A metric's `formula` says where its value comes from. A `.sample` needs a look at the
        // running cluster, which a report cannot give. Nor does a sweep's report count the messages
        // for each broadcast separately (`.valueCosts`).
        if case .sample = metric.formula { return false }
        if metric.subject == .valueCosts { return false }

        let isAtEnd = instant == nil
        return isAtEnd
    }
}

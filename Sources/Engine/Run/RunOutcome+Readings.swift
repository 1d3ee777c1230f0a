/// Adds further measurements to a `RunOutcome`, the small summary that is kept of a run once its
/// full `RunReport` is discarded.
///
/// Every outcome stores the same standard metrics. The user may ask for other *quantities*, that
/// is, metrics at some time, such as `reached at 1.5`. Their values go into the outcome's
/// `readings`, a `[String: Double?]`, in which a quantity has one of three states:
///
///     no entry    not measured yet
///     nil         measured, but the run has no such value
///     a number    measured
///
/// A computed quantity, such as `max / median`, is measured through its *operands*, here `max` and
/// `median`. Any other quantity is its own single operand.
extension RunOutcome {
    /// Summarizes `report`, and adds readings for `quantities`. If the report lacks some of them,
    /// the run is simulated again. That simulation is cancelled as soon as `isWanted` returns
    /// false, and the result is then nil.
    package init?(_ report: RunReport, measuring quantities: [Quantity], while isWanted: () -> Bool)
    {
        self.init(report)

        // Take what the report has, and leave the rest to `measure`.
        for quantity in unmeasured(among: quantities) where quantity.isInReport {
            setReading(quantity.metric.value(in: report), of: quantity)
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
            setReading(values[quantity], of: quantity)
        }
        return true
    }

    /// Returns true if `operand` has an entry in `readings`, or is a standard metric with a value.
    package func hasMeasured(_ operand: Quantity) -> Bool {
        readings.keys.contains(operand.readingKey) || value(of: operand) != nil
    }

    /// Enters `value` in `readings`, even if it is nil.
    private mutating func setReading(_ value: Double?, of operand: Quantity) {
        readings.updateValue(value, forKey: operand.readingKey)
    }

    /// Returns the operands that have yet to be measured for `quantities`.
    private func unmeasured(among quantities: [Quantity]) -> [Quantity] {
        let operands = quantities.flatMap(\.operands)

        // The caller may show an operand, or test a goal on it, such as `latency <= 500`. These can
        // need different readings: if a value has missed a node, `latency` leaves that value out,
        // but the goal reads a variant that counts it as infinitely late.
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
        // The runs that are summarized here do not count each value's messages separately.
        if metric.subject == .valueCosts { return false }

        let isAtEnd = instant == nil
        return isAtEnd
    }
}

/// Metrics that are not in the table `Metric.all`, but are made from what the user writes in a goal
/// or a lesson: the value of a setting, and arithmetic on other metrics.
///
/// A metric with arithmetic is *derived*. It is not measured itself: its operands are measured, and
/// its value is computed from their `Readings`.
extension Metric {
    /// The definition of a metric that is not in the table, and so is not listed in the guide.
    static let noDefinition = ""

    /// Returns the metric whose value is that of a setting at the start of the run.
    package static func setting(
        _ name: String, _ unit: MetricUnit, value: @escaping @Sendable (Scenario) -> Double?
    ) -> Metric {
        Metric(name, unit, name, of: .settings, noDefinition, .scenario(value))
    }

    /// Returns the metric that `value` computes from the readings of `operands`. Its name is
    /// `text`, such as `max / median`.
    package static func derived(
        _ text: String, _ unit: MetricUnit, from operands: [Quantity],
        value: @escaping @Sendable (Readings) -> Double?
    ) -> Metric {
        // The derived metric depends on the run if any operand does. `.settings` stands for all
        // subjects that do not, including the topology.
        let subject: Subject = operands.contains(where: \.metric.dependsOnRun) ? .run : .settings
        return Metric(text, unit, text, of: subject, noDefinition, .derived(operands, value))
    }
}

extension Quantity {
    /// The quantities to measure for this quantity: its operands if it is derived, or else itself.
    package var operands: [Quantity] {
        if case .derived(let operands, _) = metric.formula { operands } else { [self] }
    }

    /// Returns the value, given a function that reads each of the `operands`; nil if an operand is
    /// not known.
    package func value(from reading: (Quantity) -> Double?) -> Double? {
        guard case .derived(let operands, let compute) = metric.formula else {
            return reading(self)
        }

        var readings = Readings()
        for operand in operands { readings[operand] = reading(operand) }
        return compute(readings)
    }
}

extension Readings {
    /// Returns these readings with the values of `quantities` added. The operands of `quantities`
    /// must be among the readings already.
    package func deriving(_ quantities: [Quantity]) -> Readings {
        var all = self
        for quantity in quantities {
            all[quantity] = quantity.value { operand in self[operand] }
        }
        return all
    }
}

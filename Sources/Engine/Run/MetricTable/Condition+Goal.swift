/// A condition that is judged over many runs, as with `--goal`.
package typealias Goal = Condition

/// The judging of a condition, such as `max <= 500`, over runs with several seeds. It takes two
/// steps:
///
/// 1. `Quantity.estimate(in:)` sums up the runs in one *typical value* for each side of the
///    condition: a mean, a median or a percentile, often with a confidence interval.
/// 2. `limitRatio` says how near those estimates are to meeting the goal.
extension Condition {
    /// The metric on the left side.
    package var metric: Metric { quantity.metric }

    /// True if the goal mentions only `detect` and `false-deaths`, at the end of a run. The command
    /// `advise` measures such a goal in runs of the failure detector alone.
    package var isAboutFailureDetection: Bool {
        quantities.flatMap(\.operands).allSatisfy {
            [.detectionTime, .falseDeaths].contains($0.metric) && $0.instant == nil
        }
    }

    /// The number that the quantity must stay below; nil for any other kind of condition.
    package var upperLimit: Double? {
        guard case .number(let limit) = bound, limit.isFinite else { return nil }
        return relation == .atMost || relation == .below ? limit : nil
    }

    /// Returns a ratio that is at most 1 if the goal is met, and grows with the distance from it.
    /// It is infinite if a quantity was not measured in every run. For `max <= 500`, a value of 400
    /// gives 0.8, and a value of 750 gives 1.5.
    ///
    /// It uses the worse end of the left side's 95 % confidence interval, so that favourable seeds
    /// do not decide the result; with `isOptimistic`, the better end. `=` and `~` use the estimate
    /// itself.
    package func limitRatio(
        isOptimistic: Bool = false, estimatedBy estimate: (Quantity) -> MeanEstimate
    ) -> Double {
        let left = estimate(quantity)
        let right =
            switch bound {
            case .number(let number): MeanEstimate(meanAllowingInfinity: [number])
            case .quantity(let other): estimate(other)
            }
        guard left.isMeasuredForGoal, right.isMeasuredForGoal else { return .infinity }

        // An estimate without an interval, such as that of a single run, is taken as exact.
        let typical = left.typicalValue
        let limit = right.typicalValue
        let low = left.interval?.lowerBound ?? typical
        let high = left.interval?.upperBound ?? typical

        let value: Double =
            switch relation {
            case .atMost, .below: isOptimistic ? low : high
            case .atLeast, .above: isOptimistic ? high : low
            case .equal, .near: typical
            }

        // The relation decides on which side of 1 the result is. The ratio alone would not do: it
        // is 1 for `500 < 500`, and NaN for `0 <= 0`.
        let ratio = rawRatio(of: value, to: limit)
        let holds = relation.holds(value, limit)
        guard !ratio.isNaN else { return holds ? 0 : .infinity }
        return holds ? min(ratio, 1) : max(ratio, Double(1).nextUp)
    }

    /// Returns a ratio that is 1 where the relation just holds, and grows as `value` gets worse.
    ///
    ///     relation   value   ratio
    ///     <= 500      750     1.5
    ///     >= 500      250     2
    ///     =  500      550     1.1
    ///     ~  500      550     1      the edge of the tolerance, a tenth of the limit
    private func rawRatio(of value: Double, to limit: Double) -> Double {
        switch relation {
        case .atMost, .below: max(0, value) / limit
        case .atLeast, .above: limit / max(0, value)
        // Goals such as `lost = 0` are divided by 1 instead of 0, so 2 lost values rank before 5.
        case .equal: 1 + abs(value - limit) / max(1, limit)
        // The divisor is the tolerance itself, so that the ratio is 1 at its edge.
        case .near: abs(value - limit) / (abs(limit) / 10)
        }
    }

    /// Like `limitRatio(isOptimistic:estimatedBy:)`, for the runs with these outcomes.
    package func limitRatio(in outcomes: [RunOutcome]) -> Double {
        limitRatio { $0.estimate(in: outcomes) }
    }
}

extension Quantity {
    /// Returns the typical value over `outcomes`: the 95th percentile of `detect` (the time to
    /// detect a crash), the median of any other time, or else the mean.
    ///
    /// The estimate is empty unless every run has a value.
    package func estimate(in outcomes: [RunOutcome]) -> MeanEstimate {
        let values = outcomes.compactMap { valueForGoal(in: $0) }
        guard values.count == outcomes.count else { return MeanEstimate(of: []) }

        if metric == .detectionTime { return MeanEstimate(detectionTimes: values) }
        if metric.isTime { return MeanEstimate(medianOf: values) }
        return MeanEstimate(meanAllowingInfinity: values)
    }

    /// Returns the value of this quantity in one run. An expression such as `max / median` is
    /// computed from its operands; any other quantity is its own single operand.
    private func valueForGoal(in run: RunOutcome) -> Double? {
        // A run whose values miss some nodes must not look fast. In such a run, `quantityForGoal`
        // replaces a latency with one that counts a missing delivery as infinitely late.
        self.value(from: { operand in run.value(of: run.quantityForGoal(operand)) })
    }
}

extension MeanEstimate {
    /// True if the estimate is not empty.
    fileprivate var isMeasuredForGoal: Bool { count > 0 }

    /// The mean, median or percentile of a measured estimate. `mean` stores any of the three, and
    /// is nil for infinity, such as the time for a value that never arrives.
    fileprivate var typicalValue: Double { mean ?? .infinity }

    /// Creates the 95th percentile of the times until all nodes knew of a crash.
    ///
    /// Without any crash, it is 0. The percentile counts as one measurement even then, so that a
    /// goal such as `detect <= 500` is met.
    package init(detectionTimes times: [Double]) {
        let p95 = times.isEmpty ? 0 : times.sorted()[(times.count - 1) * 95 / 100]
        self.init(typicalValue: p95, count: 1)
    }

    /// Creates the mean of `sample`, which is infinite if an element is.
    fileprivate init(meanAllowingInfinity sample: [Double]) {
        if sample.contains(.infinity) {
            self.init(typicalValue: .infinity, count: sample.count)
        } else {
            self.init(of: sample)
        }
    }

    /// Creates an estimate of `count` measurements that has no confidence interval.
    private init(typicalValue: Double, count: Int) {
        self.count = count
        mean = typicalValue.isFinite ? typicalValue : nil
        interval = nil
    }

}

extension [Goal] {
    /// The quantities of all goals, each once.
    package var quantities: [Quantity] {
        var distinct: [Quantity] = []
        for quantity in flatMap(\.quantities) where !distinct.contains(quantity) {
            distinct.append(quantity)
        }
        return distinct
    }
}

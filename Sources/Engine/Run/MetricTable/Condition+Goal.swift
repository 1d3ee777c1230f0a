/// A condition that is judged over many runs, as with `--goal`.
package typealias Goal = Condition

extension Condition {
    /// The metric on the left side.
    package var metric: Metric { quantity.metric }

    /// True if `advise` measures the goal in runs of the failure detector alone.
    package var isAboutFailureDetection: Bool {
        quantities.flatMap(\.operands).allSatisfy {
            [.detection, .falseDeaths].contains($0.metric) && $0.instant == nil
        }
    }

    /// The number that the quantity must stay below; nil for any other kind of condition.
    package var upperLimit: Double? {
        guard case .number(let limit) = bound, limit.isFinite else { return nil }
        return relation == .atMost || relation == .below ? limit : nil
    }

    /// Returns a ratio that is at most 1 if the goal is met, and grows with the distance from it.
    /// It is infinite if a quantity was not measured in every run.
    ///
    /// It uses the worse end of the 95 % confidence interval, so that favourable seeds do not
    /// decide the result; with `isOptimistic`, the better end. `=` and `~` use the estimate itself.
    package func limitRatio(isOptimistic: Bool = false, of estimate: (Quantity) -> MeanEstimate)
        -> Double
    {
        let own = estimate(quantity)
        let other =
            switch bound {
            case .number(let number): [number].estimate
            case .quantity(let other): estimate(other)
            }
        guard own.count > 0, other.count > 0 else { return .infinity }
        let (mean, limit) = (own.mean ?? .infinity, other.mean ?? .infinity)
        let (low, high) = (own.interval?.lowerBound ?? mean, own.interval?.upperBound ?? mean)
        let (value, ratio): (Double, Double)
        switch relation {
        case .atMost, .below:
            value = isOptimistic ? low : high
            ratio = max(0, value) / limit
        case .atLeast, .above:
            value = isOptimistic ? high : low
            ratio = limit / max(0, value)
        case .equal: (value, ratio) = (mean, 1 + abs(mean - limit) / max(1, limit))
        case .near: (value, ratio) = (mean, abs(mean - limit) / (abs(limit) / 10))
        }
        let holds = relation.holds(value, limit)
        guard !ratio.isNaN else { return holds ? 0 : .infinity }
        return holds ? min(ratio, 1) : max(ratio, Double(1).nextUp)
    }

    /// Like `limitRatio(isOptimistic:of:)`, for the runs with these outcomes.
    package func limitRatio(in outcomes: [RunOutcome]) -> Double {
        limitRatio { $0.estimate(in: outcomes) }
    }
}

extension Quantity {
    /// Returns the typical value over `outcomes`: the median of a time (p95 of `detect`), or else
    /// the mean. It is
    /// empty unless every run has a value, and has no mean if that would be infinite.
    package func estimate(in outcomes: [RunOutcome]) -> MeanEstimate {
        let values = outcomes.compactMap { run in value { run.value(of: run.judged($0)) } }
        guard values.count == outcomes.count else { return MeanEstimate(of: []) }
        guard metric != .detection else { return MeanEstimate(detectionTimes: values) }
        return metric.isTime ? MeanEstimate(medianOf: values) : values.estimate
    }
}

extension MeanEstimate {
    /// Creates the p95 of the times until all nodes knew of a crash; 0 if there are none.
    package init(detectionTimes times: [Double]) {
        self.init(medianOf: [times.isEmpty ? 0 : times.sorted()[(times.count - 1) * 95 / 100]])
    }
}

extension [Double] {
    /// The estimate of the mean, which has no mean if an element is infinite.
    fileprivate var estimate: MeanEstimate {
        contains(.infinity)
            ? MeanEstimate(medianOf: map { _ in .infinity }) : MeanEstimate(of: self)
    }
}

extension [Goal] {
    /// The quantities of all goals, each once.
    package var quantities: [Quantity] {
        flatMap(\.quantities).reduce([]) { $0.contains($1) ? $0 : $0 + [$1] }
    }
}

/// A condition that is judged over many runs, as with `--goal`.
package typealias Goal = Condition

/// The parts of a condition, such as `max <= 500`, that a `GoalResult` and its reports need.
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

    /// Returns a ratio that is at most 1 if a run meets the goal, and grows with the distance from
    /// it; infinity if a side has no reading. For `max <= 500`, a value of 400 gives 0.8, and a
    /// value of 750 gives 1.5.
    package func limitRatio(in run: Readings) -> Double {
        guard let value = run[quantity], let limit = limit(in: run) else { return .infinity }

        // The raw ratio can be wrong at the limit: it is 1 for the unmet `500 < 500`, and NaN for
        // the met `0 <= 0`. So move it to the side of 1 that the relation demands.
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

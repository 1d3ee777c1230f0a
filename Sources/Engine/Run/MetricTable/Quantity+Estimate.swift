/// The summary of a quantity over runs with several seeds, by which a goal such as `max <= 500` is
/// judged.
///
/// The summary is one *typical value*: a mean, a median or a percentile. Despite its name, a
/// `MeanEstimate` can hold any of the three. The value may be infinite, like the latency of a
/// broadcast that never arrives.
extension Quantity {
    /// Returns the typical value over `outcomes`: the 95th percentile of `detect` (the time to
    /// detect a crash), the median of any other time, or else the mean.
    ///
    /// The estimate is unmeasured if a run has no value, as a run without a crash has no `detect`.
    package func estimate(in outcomes: [RunOutcome]) -> MeanEstimate {
        let values = outcomes.compactMap { valueForGoal(in: $0) }
        guard values.count == outcomes.count else { return .unmeasured }

        if metric == .detectionTime { return MeanEstimate(detectionTimes: values) }
        if metric.isTime { return MeanEstimate(medianOf: values) }
        return MeanEstimate(meanAllowingInfinity: values)
    }

    private func valueForGoal(in run: RunOutcome) -> Double? {
        self.value(from: { operand in run.value(of: run.quantityForGoal(operand)) })
    }
}

/// An estimate stores its typical value as follows:
///
///                   count    mean
///     unmeasured    0        nil
///     infinite      > 0      nil
///     finite        > 0      the typical value
extension MeanEstimate {
    /// The mean, median or percentile, which may be infinite; nil if nothing was measured.
    var typicalValue: Double? {
        guard count > 0 else { return nil }
        return mean ?? .infinity
    }

    fileprivate static var unmeasured: MeanEstimate { MeanEstimate(of: []) }

    /// Returns the estimate of a known `number`, such as the 500 in `max <= 500`.
    static func exactly(_ number: Double) -> MeanEstimate {
        MeanEstimate(meanAllowingInfinity: [number])
    }

    /// Creates the 95th percentile of the times until all nodes knew of a crash.
    ///
    /// The command `advise` also calls this, with one time for each crash, and may have none. The
    /// result is then a measured 0, which meets a goal such as `detect <= 500`.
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

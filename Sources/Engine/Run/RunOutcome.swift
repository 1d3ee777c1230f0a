/// A small summary of a `RunReport`. It is kept of each run where many runs are compared: in a
/// series, a sweep or a race.
///
/// `isValid` means only "not judged invalid". A run *ends early* if its script stops it before it
/// can be judged, so such a run is valid. It has still failed if it had a *stopped value*, one that
/// some live node lacks and no node spreads any more:
///
///     the run                                  isValid   endsEarly   hasFailed
///     passed                                   true      false       false
///     did not pass                             false     false       true
///     ended early, without a stopped value     true      true        false
///     ended early, with a stopped value        true      true        true
///
/// An outcome is made from a report, or read from a file of earlier runs, which stores less.
package struct RunOutcome: Hashable, Sendable {
    /// The seed of the run.
    package let seed: UInt64
    /// A hash of the run's trace.
    package let digest: UInt64
    /// False if the run was judged and did not pass, for example because a value did not reach a
    /// node. `RunReport.isValid` has the conditions.
    package let isValid: Bool
    /// True if the scenario's script ended the run before it could be judged.
    package var endsEarly = false
    package var hasStoppedValues = false
    package var hasFailed: Bool { !isValid || hasStoppedValues }

    /// The values of `Metric.storedInOutcomes`, in that order. An element is nil if there was
    /// nothing to measure, or if the run comes from a file without it.
    let storedMetricValues: [Double?]
    /// The values of further quantities that the user has asked for, by keys such as `reached at
    /// 1.5`. A missing key means "not measured", and a nil value means "there was nothing to
    /// measure".
    package var readings: [String: Double?] = [:]
    package var protocolMetrics: ProtocolMetricValues = [:]
    package var trafficByKind: [KindCounts.Entry] = []
    /// The messages by their outcome, such as useful or redundant; all zero if the run comes from a
    /// file.
    package private(set) var messageOutcomes = OutcomeCounts()

    /// The changes and faults of the run; nil if it comes from a file without them.
    package var disturbances: Disturbances?
    /// True if some values reached all nodes only after the run had ended the remaining faults.
    /// Files do not store this.
    package private(set) var neededForcedHealing = false
    /// See `RunReport.hasOnlyFinalReads`. Files do not store this.
    package private(set) var hasOnlyFinalReads = false
    /// The script's commands for single messages, such as dropping one, whose message was never
    /// sent. Files do not store them.
    package private(set) var unusedCommands: [MessageCommand] = []

    /// Creates an outcome, calling `value` for each metric of `Metric.storedInOutcomes`.
    package init(seed: UInt64, digest: UInt64, isValid: Bool, measuring value: (Metric) -> Double?)
    {
        self.seed = seed
        self.digest = digest
        self.isValid = isValid
        storedMetricValues = Metric.storedInOutcomes.map(value)
    }

    /// Creates the outcome of the run that `report` describes.
    package init(_ report: RunReport) {
        // `report.isValid` may be false merely because the script stopped the run while values were
        // in flight. That is no verdict against the run.
        let isJudgedInvalid = !report.isValid && !report.endsEarly
        self.init(
            seed: report.scenario.seed, digest: report.digest,
            isValid: !isJudgedInvalid, measuring: { $0.value(in: report) })
        endsEarly = report.endsEarly
        hasStoppedValues = endsEarly && report.stoppedValueCount > 0
        unusedCommands = report.scriptResult.unusedCommands
        protocolMetrics = report.protocolMetrics
        trafficByKind = report.traffic.byKind
        messageOutcomes = report.traffic.outcomes
        disturbances = report.disturbances
        neededForcedHealing = report.forcedHealing != nil
        hasOnlyFinalReads = report.hasOnlyFinalReads
    }

    /// Returns the value of `quantity`; nil if it is neither stored nor among the `readings`.
    package func value(of quantity: Quantity) -> Double? {
        quantity.value { operand in
            // Testing for `isEmpty` first saves building the key.
            if !readings.isEmpty, let reading = readings[operand.readingKey] { return reading }

            // The stored metrics describe only the end of the run.
            let isAtEnd = operand.instant == nil
            return isAtEnd ? operand.metric.value(in: self) : nil
        }
    }

    /// True if two metrics have a value: `msgs/op` and the maximum stable latency. The challenges
    /// set limits on both.
    package var isMeasured: Bool { isMeasured(by: .maxStableLatency) }

    /// True if both `msgs/op` and the metric `latency` have a value.
    package func isMeasured(by latency: Metric) -> Bool {
        Metric.messagesPerOperation.value(in: self) != nil && latency.value(in: self) != nil
    }

    /// True if the run was judged valid, is measured, and is below all of `limits`. That alone does
    /// not pass the challenge, because the run may be shorter or easier than the challenge demands.
    package func isWithin(_ limits: ChallengeLimits) -> Bool {
        isValid && !endsEarly && isMeasured && limits.excesses(in: self).isEmpty
    }

    // MARK: Readings

    /// Summarizes `report`, and adds readings for `quantities`. If the report lacks some of them,
    /// the run is simulated again. That simulation is cancelled as soon as `isWanted` returns
    /// false, and the result is then nil.
    package init?(_ report: RunReport, measuring quantities: [Quantity], while isWanted: () -> Bool)
    {
        self.init(report)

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

/// Three comparisons, each stricter than the one before:
///
///     hasSameMetrics(as:)   the basic metrics, which even the oldest files store
///     isSame(as:)           also the seed, the digest and the validity
///     ==                    also all other metrics, the readings and the traffic by kind
extension RunOutcome {
    /// True if both agree in `Metric.basicColumns`, the metrics that even the oldest files store.
    package func hasSameMetrics(as other: RunOutcome) -> Bool {
        Metric.basicColumns.allSatisfy { $0.value(in: self) == $0.value(in: other) }
    }

    /// True if both are outcomes of the same run, even if one comes from an older file.
    package func isSame(as other: RunOutcome) -> Bool {
        (seed, digest, isValid) == (other.seed, other.digest, other.isValid)
            && hasSameMetrics(as: other)
    }

    /// Returns true if both are outcomes of the same run, and have all the same measurements.
    package static func == (left: RunOutcome, right: RunOutcome) -> Bool {
        left.isSame(as: right) && left.storedMetricValues == right.storedMetricValues
            && left.readings == right.readings
            && left.protocolMetrics == right.protocolMetrics
            && left.trafficByKind == right.trafficByKind
    }

    /// Hashes the seed and the digest.
    package func hash(into hasher: inout Hasher) {
        hasher.combine(seed)
        hasher.combine(digest)
    }
}

extension [RunOutcome] {
    /// The runs that have a verdict, because they did not end early.
    package var withVerdict: [RunOutcome] { filter { !$0.endsEarly } }

    /// The metrics that the runs' protocols define themselves, without duplicates.
    package var protocolMetrics: [Metric] {
        var metrics: [ProtocolMetric] = []
        for entry in lazy.flatMap(\.protocolMetrics.entries) where !metrics.contains(entry.metric) {
            metrics.append(entry.metric)
        }
        return metrics.map(Metric.of)
    }

    /// Returns the mean of `metric` over the runs that have it.
    package func mean(of metric: Metric) -> MeanEstimate {
        MeanEstimate(of: compactMap { metric.value(in: $0) })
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

        return instant == nil
    }
}

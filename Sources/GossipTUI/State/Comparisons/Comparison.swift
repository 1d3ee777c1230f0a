import Engine

/// The user's latest change, such as another batch interval or a partition, with the latencies that
/// were measured without the change and with it.
///
/// It is derived from the history of the run, in two steps:
///
///     history ──ChangeDetector──▶ LatestChange ──ComparisonRunner──▶ Comparison
///
/// `ChangeSummary` turns it into words and bars, and `HistogramPairPane` draws its two histograms.
struct Comparison: Hashable {
    /// A batch interval that the user had tried before the two that are compared.
    struct EarlierInterval: Hashable {
        /// The interval; nil for no batches.
        let interval: TimeSpan?
        /// Its figures under the present settings; nil if there are none, or none yet.
        let result: SettingTrial.Result?
        let isStillSimulating: Bool
    }

    /// A value with its time to the last node, which is nil while it spreads.
    struct FirstValue: Hashable {
        let origin: NodeID
        let time: TimeSpan?
    }

    let change: LatestChange
    /// The measurements without the change and with it; nil while there is no fair comparison.
    @Indirect private(set) var measuredSides: Pair<ComparedValues>?
    /// The control run's result, which has the sides; nil if the change has no control run.
    @Indirect private(set) var controlRunResult: ControlledResult?
    var earlierIntervals: [EarlierInterval] = []
    /// The value that began with a change of settings that has no control run; nil for none.
    var firstValue: FirstValue?

    /// True if the screen shows this comparison in place of the `EarlierRun`.
    var isShownInsteadOfEarlierRun: Bool { measuredSides != nil && change.faults == nil }

    /// True if a control run has yet to catch up with the moment shown, or a trial to finish.
    var awaitsControl: Bool {
        controlRunResult?.isStillSimulating == true
            || earlierIntervals.contains(where: \.isStillSimulating)
    }
}

extension Comparison {
    /// Returns the maxima of the two histograms or, while their first values still spread, those
    /// that the control run has found for them. Nil if they are unknown, or a value is missing.
    func expectedMaxima(_ measure: LatencyMeasure, in snapshot: ClusterSnapshot) -> Pair<TimeSpan>?
    {
        var sides = measuredSides
        if let result = controlRunResult, let finished = result.sidesOfFirstValues {
            sides = finished.map { ComparedValues($0, of: result) }
        }
        guard let sides, !sides.isDisturbed else { return nil }
        return sides.maxima(measure, in: snapshot)
    }
}

extension Pair<ComparedValues> {
    /// Returns each side's longest latency as the screen shows it; nil until both are known.
    func maxima(_ measure: LatencyMeasure, in snapshot: ClusterSnapshot) -> Pair<TimeSpan>? {
        mapBoth { side -> TimeSpan? in
            guard let maximum = side.maximum(measure) else { return nil }
            return snapshot.shownTime(maximum, measure, of: side)
        }
    }

    var isDisturbed: Bool {
        baseline.backlog.hasMissing || changed.backlog.hasMissing
    }
}

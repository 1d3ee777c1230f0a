import Engine

/// One side of a comparison: some values, and how fast they have spread. They come from a
/// `ControlledResult`, or else from a *period* of the live run: a span with unchanged settings.
///
/// A *delivery* is the arrival of one value at one node. Each delivery of these values is in one of
/// three groups, as the run's record decides:
///
/// - *timely*: it has happened, and no fault has delayed it;
/// - *late*: it has happened, but a fault has delayed it;
/// - in the `backlog`: it has not happened yet.
struct ComparedValues: Hashable {
    /// The values of a period that are compared.
    enum Selection {
        /// All values, to show the effect of a fault.
        case all
        /// The values that have met no fault, to show the usual latency.
        case undisturbed
        /// The undisturbed values that a control run repeats with the old setting, to show the
        /// effect of a setting.
        case paired
    }

    /// The settings of this side, and the latencies of all its values.
    let period: RunPeriod
    let selection: Selection
    /// The number of values that are compared.
    let valueCount: Int
    /// The number of values that `undisturbed` leaves out; 0 for another selection.
    let omittedCount: Int
    /// The node at which the only value began; nil if there are several.
    let origin: NodeID?
    /// The latencies of the deliveries that were not late.
    let deliveries: LatencyHistogram
    /// The deliveries that have not happened yet.
    var backlog: Backlog
    /// False if the backlog may never arrive: the plans of the nodes are unknown or, with a control
    /// run, a value has stalled.
    let isForeseeable: Bool
    /// True if a fault that holds deliveries up still lasts.
    let isBlocked: Bool
    /// True if some deliveries that are held up belong to values from before the period.
    var includesEarlierValues = false

    var scenario: Scenario { period.scenario }

    /// True if any delivery is late, will be late, or is missing.
    var isHeldUp: Bool { lateCount(.delivery) > 0 || backlog.isDisturbed }

    /// True if some value has spread as far as it can, and no fault has stopped it. Until then, a
    /// maximum would be too low.
    var hasFinishedValue: Bool {
        // Both maxima must cover the same values, so all of them must have finished.
        if selection == .paired { return valueCount > 0 && backlog.spreadingCount == 0 }

        // With a fault, some value must have reached its last node in time.
        if selection == .all, isHeldUp { return period.timely.propagation.count > 0 }

        return valueCount > backlog.spreadingCount
    }

    /// The word for the deliveries that a fault has held up, and that have not happened.
    var heldUpWord: String {
        if isBlocked { return "blocked" }
        return isForeseeable ? "overdue" : "unfinished"
    }

    /// Returns the latencies that are not late.
    func timely(_ measure: LatencyMeasure) -> LatencyHistogram {
        switch measure {
        case .delivery: deliveries
        case .lastNode: period.timely.propagation
        case .stable: period.timely.stable
        }
    }

    /// Returns the longest latency that is not late; nil until a value has finished.
    func maximum(_ measure: LatencyMeasure) -> TimeSpan? {
        hasFinishedValue ? timely(measure).maximum : nil
    }

    /// Returns the number of late samples: deliveries for `.delivery`, and otherwise values.
    func lateCount(_ measure: LatencyMeasure) -> Int {
        guard selection == .all else { return 0 }
        return measure == .delivery
            ? period.lateCount : period.propagation.count - period.timely.propagation.count
    }

    /// Returns the number of samples that are late, held up or missing.
    func heldUpCount(_ measure: LatencyMeasure) -> Int {
        lateCount(measure) + backlog.heldUp[measure] + backlog.missing[measure]
    }
}

extension Backlog.Count {
    /// The number of samples in a histogram of `measure`.
    subscript(measure: LatencyMeasure) -> Int { measure == .delivery ? deliveries : values }
}

extension ClusterSnapshot {
    /// Returns a latency of `side` as the screen shows it. A stable latency is an estimate, and
    /// has no jitter to remove.
    func shownTime(_ latency: TimeSpan, _ measure: LatencyMeasure, of side: ComparedValues)
        -> TimeSpan
    {
        measure == .stable ? latency : nominalTime(latency, under: side.scenario)
    }
}

import Engine

/// One side of a comparison: some broadcast values, and how fast they have spread.
///
/// The values come from one of two sources. A `ControlledResult` has the same values twice: from
/// the live run, and from a *control run* that repeats them with the old setting. Without a control
/// run, they are taken from a *period* of the live run, which is a span with unchanged settings.
///
/// A *delivery* is the arrival of one value at one node. Each delivery is in one of three groups:
///
/// - *timely*: it has happened, and no fault has delayed it;
/// - *late*: it has happened, but a fault has delayed it;
/// - in the `backlog`: it has not happened yet. There it is either under way, or `heldUp` by a
///   fault so that it will be late, or `missing` because it will never happen.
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
    /// The number of values of the period that are not compared; 0 for `.paired`.
    let omittedCount: Int
    /// The node at which the only value began; nil unless there is exactly one value.
    let origin: NodeID?
    /// The latencies of the deliveries that were not late.
    let deliveries: LatencyHistogram
    /// The deliveries that have not happened yet.
    var backlog: Backlog
    /// False if the backlog may never arrive. For a period, that is the case with real nodes or a
    /// protocol file, whose next steps we cannot know. For `.paired`, it is the case once a value
    /// is held up.
    let isForeseeable: Bool
    /// True if a fault that holds deliveries up still lasts.
    let isBlocked: Bool
    /// True if some deliveries that are held up belong to values from before the period.
    var includesEarlierValues = false

    var scenario: Scenario { period.scenario }

    /// True if any delivery is late, will be late, or is missing.
    var isHeldUp: Bool { lateCount(.delivery) > 0 || backlog.isDisturbed }

    /// True if enough values have finished spreading for a maximum latency to be shown. While the
    /// first value is still on its way, the longest latency so far would be too low.
    var hasFinishedValue: Bool {
        // The two sides of a pair must cover the same values, so all values must have finished.
        if selection == .paired { return valueCount > 0 && backlog.spreadingCount == 0 }

        // A value that a fault has stopped is no longer spreading, but has not finished either. So
        // look for a value that has reached every node in time.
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
        // The other selections leave out the values that have met a fault.
        guard selection == .all else { return 0 }
        if measure == .delivery { return period.lateCount }

        let completeValueCount = period.propagation.count
        return completeValueCount - period.timely.propagation.count
    }

    /// Returns the number of samples that are late, held up or missing.
    func heldUpCount(_ measure: LatencyMeasure) -> Int {
        lateCount(measure) + backlog.heldUp[measure] + backlog.missing[measure]
    }
}

extension Backlog.Count {
    /// The number of samples in a histogram of `measure`, which has one for each delivery if the
    /// measure is `.delivery`, and otherwise one for each value.
    subscript(measure: LatencyMeasure) -> Int { measure == .delivery ? deliveries : values }
}

extension ClusterSnapshot {
    /// Returns a latency of `side` as the screen shows it. Where it can, `nominalTime` removes the
    /// jitter, so that six hops of 100 ms show as 600 ms and not 603. A stable latency is only an
    /// estimate from the clients' reads, and is shown as measured.
    func shownTime(_ latency: TimeSpan, _ measure: LatencyMeasure, of side: ComparedValues)
        -> TimeSpan
    {
        measure == .stable ? latency : nominalTime(latency, under: side.scenario)
    }
}

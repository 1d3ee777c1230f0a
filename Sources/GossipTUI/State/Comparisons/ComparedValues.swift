import Engine

/// One side of a comparison: some broadcast values, and how fast they have spread.
///
/// Each side selects its values from one `RunPeriod`. A delivery is *timely* unless it is late. A
/// value is *undisturbed* if none of its deliveries is late.
struct ComparedValues: Hashable {
    /// The values of a period that are compared.
    enum Selection {
        /// All values, to show the effect of a fault.
        case all
        /// The undisturbed values, to show the usual latency.
        case undisturbed
        /// All values of an experiment that shows the effect of a setting. It simulates each value
        /// with the old and the new setting, and its period has undisturbed values only.
        case paired
    }

    /// The settings of this side, and the latencies of all values of the period.
    let period: RunPeriod
    let selection: Selection
    let valueCount: Int
    /// The number of values of the period that are not compared; 0 for `.paired`.
    let omittedCount: Int
    /// The node at which the only value began or, on a paired side, all the values; otherwise nil.
    let origin: NodeID?
    /// The latencies of the timely deliveries of the selected values.
    let deliveries: LatencyHistogram
    /// The deliveries of the selected values that have not happened.
    var backlog: Backlog
    /// True if this side begins with a fault, and also counts the deliveries of older values since
    /// then. `valueCount` leaves those values out.
    var includesEarlierValues = false

    var scenario: Scenario { period.scenario }

    private var completeUndisturbedCount: Int { period.timely.propagation.count }

    /// True if a delivery was late, or is missing.
    var hasDisturbedDeliveries: Bool { lateCount(.delivery) > 0 || backlog.hasMissing }

    /// True if enough values have finished spreading for a maximum latency to be shown. While the
    /// first value is still on its way, the longest latency so far would be too low.
    var hasEnoughFinishedValues: Bool {
        switch selection {
        case .paired:
            // The two sides of a pair must cover the same values, so none may still be spreading.
            return valueCount > 0 && backlog.spreadingValueCount == 0
        case .all where hasDisturbedDeliveries || completeUndisturbedCount > 0:
            // A value may have stopped spreading only because it is blocked. So require one that
            // has reached every live node undisturbed, which may have begun before the fault.
            return completeUndisturbedCount > 0
        case .all, .undisturbed:
            // A value that is no longer spreading has reached every node, or has died out.
            return valueCount > backlog.spreadingValueCount
        }
    }

    // MARK: The samples of a histogram

    /// Returns the timely samples of a `measure`: one for each delivery for `.delivery`, and
    /// otherwise one for each value.
    ///
    /// The timely samples of values are those of the period's undisturbed values. No `selection`
    /// omits any of these, so they come straight from `period`.
    func timelyLatencies(_ measure: LatencyMeasure) -> LatencyHistogram {
        switch measure {
        case .delivery: deliveries
        case .lastNode: period.timely.propagation
        case .stable: period.timely.stable
        }
    }

    /// Returns the longest timely latency; nil until enough values have finished.
    func maximum(_ measure: LatencyMeasure) -> TimeSpan? {
        hasEnoughFinishedValues ? timelyLatencies(measure).maximum : nil
    }

    /// Returns the number of late samples: deliveries for `.delivery`, and otherwise values.
    func lateCount(_ measure: LatencyMeasure) -> Int {
        // Only a fault makes a sample late, and only `.all` includes the disturbed values.
        guard selection == .all else { return 0 }
        if measure == .delivery { return period.lateDeliveryCount }

        let completeValueCount = period.propagation.count
        return completeValueCount - completeUndisturbedCount
    }

    /// Returns the number of samples that are late or missing. Even undisturbed values can have
    /// missing samples, for example if random gossip dies out.
    func lateOrMissingCount(_ measure: LatencyMeasure) -> Int {
        lateCount(measure) + backlog.missing[measure]
    }
}

extension Backlog.Count {
    /// The number of samples in a histogram of `measure`, which has one for each delivery if the
    /// measure is `.delivery`, and otherwise one for each value.
    subscript(measure: LatencyMeasure) -> Int { measure == .delivery ? deliveryCount : valueCount }
}

extension ClusterSnapshot {
    /// Returns a latency of `side` as the screen shows it. Where possible, the jitter is removed,
    /// so that six hops of 100 ms show as 600 ms and not 603. A stable latency is only an estimate
    /// from the clients' reads, and is shown as measured.
    func shownTime(_ latency: TimeSpan, _ measure: LatencyMeasure, of side: ComparedValues)
        -> TimeSpan
    {
        measure == .stable ? latency : roundedToWholeHops(latency, under: side.scenario)
    }
}

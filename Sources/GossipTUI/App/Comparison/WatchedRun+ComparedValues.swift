import Drawing
import Engine
import Formats

/// Comparing the values before an event with those since, within one run. `ComparisonRunner` does
/// that when it has no *control run*, a second simulation of the same values without the change.
///
/// The two *sides* of such a comparison are the earlier values (`baseline`) and the later ones
/// (`changed`). A value is *undisturbed* if no fault has held it up.
extension WatchedRun {
    /// Returns the values before and since the cut that began the latest partition; nil if there
    /// was none.
    func valuesBeforeAndSinceCut(at snapshot: ClusterSnapshot) -> Pair<ComparedValues>? {
        guard let partition = latestPartition else { return nil }
        return Pair(
            baseline: ComparedValues(
                .undisturbed, of: partition.periodBeforeCut, in: self, snapshot),
            changed: ComparedValues(since: partition, in: self, snapshot))
    }

    /// Returns the values before and since a `change` of settings, which real nodes and very large
    /// clusters have in place of a control run.
    ///
    /// Returns nil unless the two sides are comparable: both have a steady load, or each has a
    /// single value and the two have the same origin.
    func valuesBeforeAndSince(_ change: LatestChange, at snapshot: ClusterSnapshot)
        -> Pair<ComparedValues>?
    {
        guard let earlier = latestPeriodBoundary?.before else { return nil }

        // Crashes, restarts and new anti-entropy (the periodic repair of losses) also affect the
        // latencies. Their effect would be mistaken for that of the change.
        let hasAntiEntropyStartedSince = change.antiEntropyStart > earlier.start
        guard !hasAntiEntropyStartedSince, !faultLog.hasCrashOrRestart(after: earlier.start)
        else { return nil }

        // Values that have met a fault are usually left out. But if the rate of loss has changed,
        // they are precisely its effect.
        let periods = Pair(baseline: earlier, changed: currentPeriod)
        let isAboutLoss = periods.differs { $0.scenario.network.loss }
        let sides = periods.map {
            ComparedValues(isAboutLoss ? .all : .undisturbed, of: $0, in: self, snapshot)
        }

        let isSteady = sides.both.allSatisfy { hasSteadyLoad($0) }
        // A side has an `origin` only if it consists of a single value.
        let hasSameOrigin = sides.baseline.origin != nil && !sides.differs { $0.origin }
        guard isSteady || hasSameOrigin else { return nil }
        return sides
    }

    /// Returns true if `side` has the load with which the run began, its clients send at random
    /// times, and at least as many of its values have finished spreading as there are nodes.
    private func hasSteadyLoad(_ side: ComparedValues) -> Bool {
        let initialLoad = scenario.workload
        // Clients send to the nodes in turn, so fewer values would leave out some origins.
        let finishedCount = side.valueCount - side.backlog.spreadingValueCount
        return initialLoad.sendsAtRandomTimes && side.scenario.workload == initialLoad
            && finishedCount >= side.scenario.nodeCount
    }
}

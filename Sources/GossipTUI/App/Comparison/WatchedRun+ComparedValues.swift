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
    /// A *period* is a part of the run. Most changes of the settings or the load begin a new
    /// one. The periods before and since the change are comparable in two cases:
    ///
    /// * Both have the steady load with which the run began.
    /// * Each has a single value, and the two values have the same origin.
    ///
    /// Otherwise the result is nil: the screen has one histogram, and no winner.
    func valuesBeforeAndSince(_ change: LatestChange, at snapshot: ClusterSnapshot)
        -> Pair<ComparedValues>?
    {
        guard let earlier = latestSettingsChange?.before else { return nil }

        // A crash, a restart, and the start of anti-entropy (the periodic repair of losses) affect
        // the latencies, but begin no new period. If one has happened since the earlier period
        // began, its effect would be mistaken for that of the change.
        // `antiEntropyStart` is zero if no command has started anti-entropy.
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

        // `scenario` has the settings with which the run began, and `side.scenario` has those of
        // one period. If the sides share a load that the user has set later, they do not count as
        // steady.
        //
        // A steady load is *concurrent*: clients send at a fixed rate, without waiting for earlier
        // values to spread. They send to the nodes in turn, so each side must have finished as many
        // values as there are nodes. With fewer, some origins would be missing.
        let load = scenario.workload
        let isSteady = sides.both.allSatisfy { side in
            let finishedCount = side.valueCount - side.backlog.spreadingCount
            return load.sendsAtRandomTimes && side.scenario.workload == load
                && finishedCount >= side.scenario.nodeCount
        }

        // A side has an `origin` only if it consists of a single value.
        let hasSameOrigin = sides.baseline.origin != nil && !sides.differs { $0.origin }
        guard isSteady || hasSameOrigin else { return nil }
        return sides
    }
}

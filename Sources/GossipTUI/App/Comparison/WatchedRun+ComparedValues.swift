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
    /// A *period* is a part of the run with the same settings and load. The periods before and
    /// since the change are comparable if both have the same steady load, or one value each from
    /// the same origin. Otherwise the result is nil: the screen has one histogram, and no winner.
    func valuesBeforeAndSince(_ change: LatestChange, at snapshot: ClusterSnapshot)
        -> Pair<ComparedValues>?
    {
        guard let earlier = latestSettingsChange?.before else { return nil }

        // Switching anti-entropy on, a crash and a restart begin no new period. If one of them has
        // happened since the earlier period began, the sides differ in more than their labels say.
        // (`antiEntropyStart` is zero if no command has switched anti-entropy on.)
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

        // A steady load is *concurrent*: clients send at a fixed rate, without waiting for earlier
        // values to spread. They send to the nodes in turn, so each side must have finished as many
        // values as there are nodes. With fewer, some origins would be missing.
        let load = scenario.workload
        let isSteady = sides.both.allSatisfy { side in
            let finishedCount = side.valueCount - side.backlog.spreadingCount
            return load.isConcurrent && side.scenario.workload == load
                && finishedCount >= side.scenario.nodeCount
        }

        // A side has an `origin` only if it consists of a single value.
        let hasSameOrigin = sides.baseline.origin != nil && !sides.differs { $0.origin }
        guard isSteady || hasSameOrigin else { return nil }
        return sides
    }
}

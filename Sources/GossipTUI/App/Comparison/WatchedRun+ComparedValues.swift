import Drawing
import Engine
import Formats

/// Comparing the values before an event with those since, within one run. `ComparisonRunner` does
/// that when it has no control run.
extension WatchedRun {
    /// Returns the values before and since an `episode` of faults began; nil for real nodes, whose
    /// own histogram has the figures of their verdict.
    func valuesBeforeAndSince(_ episode: FaultEpisode, at snapshot: ClusterSnapshot)
        -> Pair<ComparedValues>?
    {
        guard !hasRealNodes else { return nil }
        return Pair(
            baseline: ComparedValues(undisturbedIn: episode.periods.baseline, of: self, snapshot),
            changed: ComparedValues(since: episode, in: self, snapshot))
    }

    /// Returns the values before and since the latest change of settings; nil unless the two sides
    /// are comparable. Both must have a steady load, or each a single value from the same origin.
    ///
    /// `antiEntropyStart` is the time at which anti-entropy was last switched on during the run;
    /// zero if it never was.
    func valuesBeforeAndSinceNewSettings(at snapshot: ClusterSnapshot, antiEntropyStart: Instant)
        -> Pair<ComparedValues>?
    {
        guard let earlier = latestPeriodBoundary?.before else { return nil }

        // New anti-entropy, a crash or a restart also affects the latencies. That would be mistaken
        // for an effect of the settings.
        if antiEntropyStart > earlier.start { return nil }
        if faultLog.hasCrashOrRestart(after: earlier.start) { return nil }

        // Values that have met a fault are usually left out. But if the rate of loss has changed,
        // they are precisely its effect.
        let periods = Pair(baseline: earlier, changed: currentPeriod)
        let isAboutLoss = periods.differs { $0.scenario.network.loss }
        let sides = periods.map { period in
            isAboutLoss
                ? ComparedValues(allIn: period, of: self, snapshot)
                : ComparedValues(undisturbedIn: period, of: self, snapshot)
        }

        let areBothSteady = sides.both.allSatisfy { hasSteadyLoad($0) }
        // A side has an `origin` only if it consists of a single value.
        let hasSameOrigin = sides.baseline.origin != nil && !sides.differs { $0.origin }
        guard areBothSteady || hasSameOrigin else { return nil }
        return sides
    }

    /// Returns true if `side` is a fair sample of a steady load: the one with which the run began.
    private func hasSteadyLoad(_ side: ComparedValues) -> Bool {
        let initialLoad = scenario.workload
        guard side.scenario.workload == initialLoad else { return false }

        // Clients that send at random times do not wait for earlier values to spread, so their load
        // is the same under fast and slow settings.
        guard initialLoad.sendsAtRandomTimes else { return false }

        // With fewer values than nodes, the sample would leave out some origins.
        let finishedValueCount = side.valueCount - side.backlog.spreadingValueCount
        return finishedValueCount >= side.scenario.nodeCount
    }
}

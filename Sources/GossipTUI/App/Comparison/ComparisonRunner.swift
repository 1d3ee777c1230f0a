import Drawing
import Engine
import Formats

/// Measures a `LatestChange`, which gives a `Comparison`. Its baseline has one of three sources:
///
/// * for a setting, a control run, which repeats the same values without the change;
/// * for a setting of a cluster that cannot be simulated twice, the values before the change;
/// * for a partition, the values before the cut.
///
/// Each `ClusterRun` has a runner. Whenever the state is updated, it calls `measure` for the first
/// cluster.
struct ComparisonRunner: Sendable {
    /// The run that this run replaced, and the comparison that has been closed.
    var facts = ComparisonFacts()
    /// The experiment of the latest change; nil if there is none. It lasts from frame to frame.
    @Indirect private(set) var experiment: ControlledExperiment?

    /// Returns the comparison of `change` at the moment that `history` shows, whose state is
    /// `snapshot`. Returns nil if there is no change, or if its comparison has ended.
    ///
    /// A control run is simulated only while `shouldContinue` returns true, and continues with the
    /// next call.
    mutating func measure(
        _ change: LatestChange?, in history: RunHistory, at snapshot: ClusterSnapshot,
        while shouldContinue: () -> Bool
    ) -> Comparison? {
        let previous = experiment.take()
        guard let change else { return nil }

        // A change without a setting is a partition.
        guard let setting = change.setting else {
            return Comparison(change: change, sides: history.run.sidesOfCut(at: snapshot))
        }
        guard ControlledExperiment.isPossible(for: setting, in: history.run) else {
            let sides = history.run.sidesWithoutControl(of: change, at: snapshot)
            return Comparison(change: change, sides: sides)
        }

        // Continue the previous experiment if it is about the same setting. It is moved, not
        // copied, or its clusters would be copied when they change.
        var running =
            (consume previous).flatMap { $0.change == setting ? $0 : nil }
            ?? ControlledExperiment(of: setting, in: history)
        let result = running.result(
            for: history, countsMessages: change.kind == .batching, while: shouldContinue)
        experiment = running

        guard !result.isOutdated(by: snapshot) else { return nil }
        return Comparison(
            change: change, sides: Self.sides(of: result, at: snapshot), result: result)
    }

    /// Gives both sides another version of their protocol file, and discards what the earlier
    /// version has led to.
    mutating func adopt(_ file: ProtocolFile) {
        experiment = nil
        guard facts.predecessor?.protocolFile?.path == file.path else { return }
        facts.predecessor = facts.predecessor?.replacingProtocolFile(with: file)
    }

    /// Returns the histograms of `result`; nil if it has no value, and will not get one soon.
    private static func sides(of result: ControlledResult, at snapshot: ClusterSnapshot)
        -> Pair<ComparedValues>?
    {
        // Two empty histograms are better than one that is replaced a moment later.
        let awaitsValue =
            (result.isBehind || snapshot.hasActiveClients) && !result.hasOmissions && !result.isFull
            && !snapshot.blocksDeliveries
        guard !result.values.isEmpty || awaitsValue else { return nil }
        return result.sides.map { ComparedValues($0, of: result) }
    }
}

extension WatchedRun {
    /// Returns the values before and since the latest cut; nil if there was none.
    fileprivate func sidesOfCut(at snapshot: ClusterSnapshot) -> Pair<ComparedValues>? {
        guard let recovery else { return nil }
        return Pair(
            baseline: ComparedValues(
                .undisturbed, of: recovery.periods.baseline, in: self, snapshot),
            changed: ComparedValues(since: recovery, in: self, snapshot))
    }

    /// Returns the values before and since a `change` of settings, which real nodes and very large
    /// clusters have in place of a control run.
    ///
    /// Nil unless both periods have the same steady load, or one value each from the same origin.
    /// They must also have the same gossip and the same dead nodes. Otherwise the screen has one
    /// histogram, and names no winner.
    fileprivate func sidesWithoutControl(of change: LatestChange, at snapshot: ClusterSnapshot)
        -> Pair<ComparedValues>?
    {
        guard let earlier = latestSettingsChange?.before else { return nil }

        // Switching anti-entropy on, a crash and a restart begin no new period. If one of them has
        // happened since the earlier period began, the sides differ in more than their labels say.
        guard change.antiEntropyStart <= earlier.start,
            !faultLog.hasCrashOrRestart(after: earlier.start)
        else { return nil }

        // Values that have met a fault are usually left out. But if the rate of loss has changed,
        // they are precisely its effect.
        let periods = Pair(baseline: earlier, changed: currentPeriod)
        let isAboutLoss = periods.differs { $0.scenario.network.loss }
        let sides = periods.map {
            ComparedValues(isAboutLoss ? .all : .undisturbed, of: $0, in: self, snapshot)
        }

        // Clients take turns, so with fewer values than nodes, some origins are missing.
        let load = scenario.workload
        let isSteady = sides.both.allSatisfy { side in
            let finishedCount = side.valueCount - side.backlog.spreadingCount
            return load.isConcurrent && side.scenario.workload == load
                && finishedCount >= side.scenario.nodeCount
        }
        let hasSameOrigin = sides.baseline.origin != nil && !sides.differs { $0.origin }
        return isSteady || hasSameOrigin ? sides : nil
    }
}

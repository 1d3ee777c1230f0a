import Drawing
import Engine
import Formats

/// Measures the effect of a `LatestChange`. The resulting `Comparison` has two sides: the latencies
/// with the change, and a *baseline* without it. The baseline has one of three sources:
///
/// * for a setting, a control run, which repeats the same values without the change;
/// * for a setting of a cluster that cannot be simulated twice, the values before the change;
/// * for a partition, the values before the cut.
///
/// Each `ClusterRun` has a runner. Whenever the state is updated, it calls `measure` for the first
/// cluster.
struct ComparisonRunner: Sendable {
    /// The facts that the commands do not tell, and that a session therefore saves: the scenario
    /// of the run that this run has replaced, and the comparison that has been closed.
    var facts = ComparisonFacts()
    /// The experiment with the control run for the latest change; nil if there is none. It is kept
    /// from frame to frame, so that each frame only continues the simulation.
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
        // This clears `experiment`. It is put back below only if it is still needed.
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

        // Continue the previous experiment if it is about the same setting. `consume` leaves no
        // second reference to it, which would make Swift copy its clusters when they change.
        var running =
            (consume previous).flatMap { $0.change == setting ? $0 : nil }
            ?? ControlledExperiment(of: setting, in: history)

        // For a new batch interval, the cost in messages is measured as well as the latency.
        let result = running.result(
            for: history, countsMessages: change.kind == .batching, while: shouldContinue)
        experiment = running

        // The comparison ends if a value that the experiment has given up on moves on after all.
        guard !result.isOutdated(by: snapshot) else { return nil }
        return Comparison(
            change: change, sides: Self.sides(of: result, at: snapshot), controlResult: result)
    }

    /// Switches to another version of the protocol file. The experiment ran the old version, so it
    /// is discarded. The scenario of the replaced run gets the new version if it uses that file.
    mutating func adopt(_ file: ProtocolFile) {
        experiment = nil
        guard facts.predecessor?.protocolFile?.path == file.path else { return }
        facts.predecessor = facts.predecessor?.replacingProtocolFile(with: file)
    }

    /// Returns the histograms of `result`; nil if it has no value, and will not get one soon.
    private static func sides(of result: ControlledResult, at snapshot: ClusterSnapshot)
        -> Pair<ComparedValues>?
    {
        // While a value is expected, show two empty histograms. Otherwise the screen would have a
        // single histogram, and replace it a moment later.
        guard !result.values.isEmpty || expectsValue(for: result, at: snapshot) else { return nil }
        return result.sides.map { ComparedValues($0, of: result) }
    }

    /// Returns true if the experiment is likely to add a value to `result` soon.
    private static func expectsValue(for result: ControlledResult, at snapshot: ClusterSnapshot)
        -> Bool
    {
        // The experiment takes a limited number of values, and omits those that meet a fault.
        if result.isFull || result.hasOmissions || snapshot.blocksDeliveries { return false }

        let isStillSimulating = result.isBehind
        return isStillSimulating || snapshot.hasActiveClients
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
    /// A *period* is a part of the run with the same settings and load. The periods before and
    /// since the change are comparable if both have the same steady load, or one value each from
    /// the same origin. Otherwise the result is nil: the screen has one histogram, and no winner.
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

        // Clients send to the nodes in turn. So a side counts as steady only if it has finished as
        // many values as there are nodes; with fewer, some origins would be missing.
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

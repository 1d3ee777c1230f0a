import Drawing
import Engine
import Formats

/// Measures the effect of a `LatestChange`. The baseline of the resulting `Comparison` has one of
/// three sources:
///
/// * for a setting, a control run, which repeats the same values without the change;
/// * for a setting of a cluster that cannot be simulated twice, the values before the change;
/// * for a fault, the values before it.
struct ComparisonRunner: Sendable {
    /// The inputs of a comparison that the run's history does not record.
    var facts = ComparisonFacts()
    /// The experiment with the control run for the latest change; nil if there is none. It is kept
    /// from frame to frame, so that each frame only continues the simulation.
    @Indirect private(set) var experiment: ControlledExperiment?
    /// The ways of batching in the runs that this run has replaced, oldest first. A session file
    /// has only that of the `predecessor`.
    var batchingsOfReplacedRuns: [Batching] = []
    private var trials = IntervalTrials()

    /// Returns the comparison of `change` at the moment that `history` shows, whose state is
    /// `snapshot`. Returns nil if there is no change, or if its comparison has ended.
    ///
    /// A control run is simulated only while `shouldContinue` returns true, and continues with the
    /// next call.
    mutating func measure(
        _ change: LatestChange?, in history: RunHistory, at snapshot: ClusterSnapshot,
        while shouldContinue: () -> Bool
    ) -> Comparison? {
        guard let change else {
            discardSimulations()
            return nil
        }
        if let settingChange = change.settingChange,
            ControlledExperiment.isPossible(for: settingChange, in: history.run)
        {
            if experiment?.change != settingChange { experiment = nil }
            // `take` empties the property. A second reference would make Swift copy the clusters.
            var running = experiment.take() ?? ControlledExperiment(of: settingChange, in: history)

            let result = running.result(
                for: history, countsMessages: change.kind == .batching, while: shouldContinue)
            experiment = running

            var comparison = Self.comparison(of: change, from: result, at: snapshot)
            // A trial has all nodes, and so would not be comparable with a run that lacks some.
            if comparison?.measuredSides != nil, !result.hasDownNodes {
                comparison?.earlierIntervals = trials.measure(
                    change.earlierBatchings, in: change.difference.scenarios.changed,
                    while: shouldContinue)
            }
            return comparison
        }

        discardSimulations()
        return Self.comparisonWithEarlierValues(of: change, in: history.run, at: snapshot)
    }

    private mutating func discardSimulations() {
        experiment = nil
        trials = IntervalTrials()
    }

    /// Switches to another version of the protocol file. The experiment ran the old version, so it
    /// is discarded. The `predecessor` gets the new version if it uses that file.
    mutating func switchProtocolFile(_ file: ProtocolFile) {
        discardSimulations()
        guard facts.predecessor?.protocolFile?.path == file.path else { return }
        facts.predecessor = facts.predecessor?.replacingProtocolFile(with: file)
    }

    /// Returns the comparison of a `change` that has no control run.
    private static func comparisonWithEarlierValues(
        of change: LatestChange, in run: WatchedRun, at snapshot: ClusterSnapshot
    ) -> Comparison {
        let sides =
            if let faults = change.faults {
                run.valuesBeforeAndSince(faults.episode, at: snapshot)
            } else {
                run.valuesBeforeAndSinceNewSettings(
                    at: snapshot, antiEntropyStart: change.antiEntropyStart)
            }
        var comparison = Comparison(change: change, measuredSides: sides)

        if change.faults == nil, let index = run.currentPeriod.values.first,
            let first = run.spread(of: ValueID(index)),
            first.acceptedAt - change.time < Demonstration.timeout
        {
            comparison.firstValue = Comparison.FirstValue(
                origin: first.origin, time: run.timeToLastNode(of: first.value))
        }
        return comparison
    }

    /// Returns the comparison of `change` from the `result` of its experiment; nil if that result
    /// is outdated.
    private static func comparison(
        of change: LatestChange, from result: ControlledResult, at snapshot: ClusterSnapshot
    ) -> Comparison? {
        // The experiment gives up on a value that stops making progress. If that value has since
        // moved on in the user's run, the result would contradict the map.
        guard !result.isOutdated(by: snapshot) else { return nil }
        return Comparison(
            change: change, measuredSides: sides(of: result, at: snapshot),
            controlRunResult: result)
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
        // The experiment omits each value that meets a fault. After one omission, or during a
        // fault, the next value may be omitted too.
        if result.takesNoMoreValues || result.hasOmittedValues || snapshot.hasBlockingFault {
            return false
        }
        return result.isStillSimulating || snapshot.hasActiveClients
    }
}

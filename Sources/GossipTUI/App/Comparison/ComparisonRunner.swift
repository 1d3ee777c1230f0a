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
/// Each `ClusterRun` has a runner. The dashboard calls `measure` for its first cluster whenever it
/// updates its state.
struct ComparisonRunner: Sendable {
    /// The inputs of a comparison that the run's history does not record: the scenario of the run
    /// that this run has replaced, and the comparison that the user has closed. They are saved with
    /// the run in a session file, so that it reopens with the same comparison.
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
        // This clears `experiment`. It is put back below if `change` has a control run.
        let previous = experiment.take()
        guard let change else { return nil }

        // A change that is not a change of settings is a partition, or its healing.
        guard let settingChange = change.setting else {
            return Comparison(
                change: change, sides: history.run.valuesBeforeAndSinceCut(at: snapshot))
        }
        guard ControlledExperiment.isPossible(for: settingChange, in: history.run) else {
            let sides = history.run.valuesBeforeAndSince(change, at: snapshot)
            return Comparison(change: change, sides: sides)
        }

        // Use the previous experiment if it is about the same change, and otherwise start a new
        // one. `consume` gives up the variable `previous`. A second reference would make Swift copy
        // the experiment's clusters when they change.
        var running =
            (consume previous).flatMap { $0.change == settingChange ? $0 : nil }
            ?? ControlledExperiment(of: settingChange, in: history)

        // For a new batch interval, the cost in messages is measured as well as the latency.
        let result = running.result(
            for: history, countsMessages: change.kind == .batching, while: shouldContinue)
        experiment = running

        // The experiment gives up on a value that stops making progress. The user may yet see that
        // value move on, for example after switching anti-entropy on. The result would then
        // contradict the map, so show no comparison. The experiment is kept even so: the next call
        // repeats this test, and would otherwise have to simulate everything again.
        guard !result.isOutdated(by: snapshot) else { return nil }
        return Comparison(
            change: change, sides: Self.sides(of: result, at: snapshot), controlResult: result)
    }

    /// Switches to another version of the protocol file. The experiment ran the old version, so it
    /// is discarded. The scenario of the replaced run gets the new version if it uses that file.
    mutating func switchProtocolFile(_ file: ProtocolFile) {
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
        // A full result takes no more values. The experiment also omits each value that meets a
        // fault. If it has omitted one, or a fault is blocking deliveries now, the next value may
        // be omitted too, so do not count on it.
        if result.takesNoMoreValues || result.hasOmittedValues || snapshot.hasBlockingFault {
            return false
        }

        let isStillSimulating = result.isStillSimulating
        return isStillSimulating || snapshot.hasActiveClients
    }
}

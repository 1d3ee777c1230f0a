/// Measures the effect of a changed setting, by running the values since the change again with the
/// old setting. That second run is the *control*.
///
/// The values before the change would not be a fair comparison, because they also differ in their
/// origins, load and gossip. Instead, two copies of the cluster continue from before the change,
/// with the same requests, gossip, loss rate and dead nodes. A value that spans the change or meets
/// another fault is on neither side. A loss rate and a node that stays down are conditions of both
/// sides, however: leaving out the values that they delay would hide the failures of the more
/// fragile setting.
///
/// The result is a function of the commands up to the moment shown, and the live run is never
/// touched. Everything here is therefore a cache, which any seek or command leaves valid.
///
/// A value's course depends on later requests, which may share its batches. So a copy of the live
/// run goes ahead of the clock to supply them, on the assumption that no command follows. If one
/// does, both runs return to a checkpoint before it.
package struct ControlledExperiment: Sendable {
    /// The largest cluster that gets a control. Merely copying a larger one would stall the screen.
    private static let maxNodeCount = 20_000
    private static let maxCheckpointCount = 4
    private static let checkpointInterval = TimeSpan.seconds(1)

    private var runs: PairedRun
    /// Earlier states of `runs`, oldest first.
    private var checkpoints: [PairedRun] = []
    /// The commands that the runs follow.
    private var commands: [RunHistory.Entry]
    /// The result of the first samples, with the time by which the live run had finished them.
    private var finished: (result: ControlledResult, sampleCount: Int, end: Instant)?

    /// Returns true if the values of `run` can be repeated without the `change`.
    package static func isPossible(for change: SettingChange, in run: WatchedRun) -> Bool {
        let scenario = run.scenario
        return !run.hasRealNodes && scenario.script == nil && scenario.nodeCount <= maxNodeCount
            && scenario.nodeCount == change.previous.nodeCount
    }

    /// Prepares the experiment, which must be possible, for the latest `change` in `history`.
    package init(of change: SettingChange, in history: RunHistory) {
        runs = PairedRun(of: change, in: history)
        commands = Array(history.appliedEntries)
    }

    package var change: SettingChange { runs.change }

    /// Simulates in small steps while `shouldContinue` returns true, and returns the result for the
    /// moment that `history` shows. If the steps were too few, it has fewer values.
    ///
    /// `countsMessages` asks for the costs. They cover a few hundred values, even if the clock has
    /// not reached those yet. The values so far would not do: in slow motion, the first of them
    /// takes ten seconds with long batches, and the share of anti-entropy settles only after a
    /// whole gossip interval.
    package mutating func result(
        for history: RunHistory, countsMessages: Bool, while shouldContinue: () -> Bool
    ) -> ControlledResult {
        adoptCommands(of: history)
        let now = history.run.now
        while checkpoints.count > 1, checkpoints[1].horizon < now { checkpoints.removeFirst() }

        while isBehind(now, countsMessages), shouldContinue() {
            runs.step(through: commands)
            keepCheckpoint()
        }

        var (result, sampleCount) = values(in: history.run)
        result.isBehind = isBehind(now, countsMessages)
        result.isFull = runs.isCutShort && sampleCount == runs.samples.count
        result.hasOmissions = runs.firstOmission.map { $0 <= now } ?? false

        let countedSamples = max(min(1, result.valueCount), sampleCount, runs.forecastCount)
        if countsMessages, !isBehind(change.start, true), countedSamples > 0 {
            let totals = runs.samples[countedSamples - 1].totals
            if totals.live.valueCount > 0 { result.costs = totals }
        }
        return result
    }

    private func isBehind(_ now: Instant, _ countsMessages: Bool) -> Bool {
        guard !runs.isCutShort else { return false }
        return runs.commandCount < commands.count || runs.settledUntil <= now
            || (countsMessages && !runs.hasForecast)
    }

    /// Returns the result of the samples that the live `run` has finished, and their number.
    ///
    /// A value enters both histograms once the live run has finished it and all earlier values. A
    /// value that is still spreading would have its maximum only in the control, which is ahead,
    /// and so favour the new setting. It is shown only while there is no other, and then has no
    /// live maximum.
    private mutating func values(in run: WatchedRun) -> (ControlledResult, sampleCount: Int) {
        let now = run.now
        let first = runs.samples.first.flatMap { $0.start <= now ? $0 : nil }
        let firstValue = first?.live[0].value.index ?? 0
        var known =
            finished.take().flatMap { $0.sampleCount > 0 && $0.end <= now ? $0 : nil }
            ?? (
                ControlledResult(of: change, in: run.currentScenario, firstValue: firstValue), 0,
                .zero
            )
        for sample in runs.samples[known.sampleCount...].prefix(while: { $0.end <= now }) {
            known.result.add(sample, at: now)
            known.sampleCount += 1
            known.end = max(known.end, sample.end)
        }
        finished = known

        if known.sampleCount == 0, let first {
            known.result.add(first, at: now)
        }
        return (known.result, known.sampleCount)
    }

    // MARK: Checkpoints

    /// Follows the commands of `history` from now on, and discards what others have led to.
    private mutating func adoptCommands(of history: RunHistory) {
        let present = history.appliedEntries
        let sharedCount = zip(commands, present).prefix { $0 == $1 }.count
        let others = commands.dropFirst(sharedCount) + present.dropFirst(sharedCount)
        guard let divergence = others.map(\.moment.instant).min() else { return }

        commands = Array(present)
        finished = nil
        guard runs.horizon >= divergence else { return }
        checkpoints.removeAll { $0.horizon >= divergence }
        runs = checkpoints.last ?? PairedRun(of: change, in: history)
    }

    private mutating func keepCheckpoint() {
        guard checkpoints.count < Self.maxCheckpointCount,
            runs.horizon >= (checkpoints.last?.horizon ?? change.start) + Self.checkpointInterval
        else { return }
        checkpoints.append(runs)
    }
}

/// Measures the effect of a changed setting, by running the values since the change again with the
/// old setting. That second run is the *control run*, and supplies the baseline of the comparison.
///
/// The values before the change would not be a fair baseline, because they also differ in their
/// origins, load and gossip. Instead, two copies of the cluster continue from before the change,
/// with the same requests, gossip, loss rate and dead nodes. A value that spans the change or meets
/// another fault is on neither side. A loss rate and a node that stays down are conditions of both
/// sides, however: leaving out the values that they delay would hide the failures of the more
/// fragile setting.
///
/// The *live run*, which the user watches, is never touched. The changed side is a copy of it,
/// because a value's course depends on later requests, which may share its batches. That copy goes
/// ahead of the clock to supply them, on the assumption that no command follows. If one does, both
/// sides return to a checkpoint before it.
///
/// `PairedRun` simulates the two sides and collects their values in samples. This type adds up the
/// samples into a `ControlledResult`. The result is a function of the commands up to the moment
/// shown, so everything here is a cache, which any seek or command leaves valid.
package struct ControlledExperiment: Sendable {
    /// The sum of the first samples, which saves adding them again in each frame.
    private struct Tally {
        var result: ControlledResult
        var sampleCount = 0
        /// The time by which the live run had finished these samples.
        var end = Instant.zero
    }

    /// The largest cluster that gets a control. Merely copying a larger one would stall the screen.
    private static let maxNodeCount = 20_000
    private static let maxCheckpointCount = 4
    private static let checkpointInterval = TimeSpan.seconds(1)

    private(set) var runs: PairedRun
    /// Earlier states of `runs`, oldest first.
    private var checkpoints: [PairedRun] = []
    /// The commands that the runs follow.
    private var commands: [RunHistory.Entry]
    private var tally: Tally?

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
        let now = history.run.now
        adoptCommands(of: history)
        while checkpoints.count > 1, checkpoints[1].horizon < now { checkpoints.removeFirst() }

        while isBehind(now, countsMessages: countsMessages), shouldContinue() {
            runs.step(through: commands)
            keepCheckpoint()
        }

        let finished = finishedSamples(in: history.run)
        var result = finished.result

        // Until a sample has finished, the screen shows the first one as it spreads.
        if finished.sampleCount == 0, let first = runs.samples.first { result.add(first, at: now) }

        result.isBehind = isBehind(now, countsMessages: countsMessages)
        result.isFull = runs.isCutShort && finished.sampleCount == runs.samples.count
        result.hasOmissions = runs.firstOmission.map { $0 <= now } ?? false
        if countsMessages {
            let shownCount = result.values.isEmpty ? 0 : max(1, finished.sampleCount)
            result.costs = costs(ofAtLeast: shownCount)
        }
        return result
    }

    /// Returns true if the runs need more steps: to apply a command, to finish the values up to
    /// `now`, or to complete the *forecast*, the values whose messages are counted ahead of the
    /// clock.
    private func isBehind(_ now: Instant, countsMessages: Bool) -> Bool {
        guard !runs.isCutShort else { return false }
        return runs.commandCount < commands.count || runs.settledUntil <= now
            || (countsMessages && !runs.hasForecast)
    }

    /// Returns the sum of the samples that the live `run` has finished.
    ///
    /// After the first sample, a value enters the histograms only once the live run has finished it
    /// and all earlier values. A value that is still spreading would have its maximum only on the
    /// baseline, which is ahead, and so favour the new setting.
    private mutating func finishedSamples(in run: WatchedRun) -> Tally {
        let now = run.now

        // After a rewind, the tally contains values that have not finished yet. An empty tally does
        // not know its first value.
        if let old = tally, old.sampleCount == 0 || old.end > now { tally = nil }
        var sum = tally.take() ?? Tally(result: emptyResult(in: run))

        for sample in runs.samples[sum.sampleCount...] {
            guard sample.end <= now else { break }
            sum.result.add(sample, at: now)
            sum.sampleCount += 1
            sum.end = max(sum.end, sample.end)
        }
        tally = sum
        return sum
    }

    private func emptyResult(in run: WatchedRun) -> ControlledResult {
        var firstValue = 0
        if let first = runs.samples.first, first.start <= run.now {
            firstValue = first.records.changed[0].value.index
        }
        return ControlledResult(of: change, in: run.currentScenario, firstValue: firstValue)
    }

    /// Returns the messages of the forecast, or of the first `sampleCount` samples if those are
    /// more; nil until the forecast is complete.
    private func costs(ofAtLeast sampleCount: Int) -> Pair<SpreadingCost>? {
        let count = max(sampleCount, runs.forecastCount)
        guard count > 0, !isBehind(change.start, countsMessages: true) else { return nil }

        // The samples of the warm-up have no costs.
        let totals = runs.samples[count - 1].totals
        return totals.changed.valueCount > 0 ? totals : nil
    }

    // MARK: Checkpoints

    /// Follows the commands of `history` from now on. If they differ from the commands so far,
    /// after a new command or a rewind, the runs return to a state before the first difference.
    private mutating func adoptCommands(of history: RunHistory) {
        let present = history.appliedEntries
        let sharedCount = zip(commands, present).prefix { $0 == $1 }.count
        let differing = commands.dropFirst(sharedCount) + present.dropFirst(sharedCount)
        guard let divergence = differing.map(\.moment.instant).min() else { return }

        commands = Array(present)
        tally = nil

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

/// Measures the effect of a changed setting, by running the values since the change again with the
/// old setting. That second run is the *control run*, and supplies the baseline of the comparison.
///
/// The values before the change would not be a fair baseline, because they also differ in their
/// origins, load and gossip. Instead, two copies of the cluster continue from before the change,
/// with the same requests. The *baseline* side keeps the old setting, and the *changed* side gets
/// the new one. The *live run*, which the user watches, is never touched.
///
/// A value that spans the change or meets a fault is left out on both sides. A loss rate and nodes
/// that stay down do not count as faults here. Leaving out the values that they delay would hide
/// the failures of the more fragile setting.
///
/// Both sides run ahead of the live run's clock, because a value's course depends on later
/// requests, which may share its batches. They assume that the user gives no further command. If
/// the user does, both sides return to a checkpoint before that command.
///
/// `PairedRun` simulates the two sides, and groups their finished values into *samples*. This type
/// adds up the samples into a `ControlledResult`. The result depends only on the commands up to the
/// moment shown, so the experiment remains usable after any seek or command.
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
    /// The least simulated time between two checkpoints.
    private static let checkpointInterval = TimeSpan.seconds(1)

    private(set) var runs: PairedRun
    /// Earlier states of `runs`, oldest first.
    private var checkpoints: [PairedRun] = []
    /// The user's commands up to the moment shown, which both sides replay.
    private var commands: [RunHistory.Entry]
    private var tally: Tally?

    /// Returns true if the values of `run` can be repeated without the `change`.
    package static func isPossible(for change: SettingChange, in run: WatchedRun) -> Bool {
        let scenario = run.scenario
        guard !run.hasRealNodes, scenario.script == nil else { return false }

        // Each request goes to the same node on both sides, so they need the same nodes.
        let hasSameNodes = scenario.nodeCount == change.previous.nodeCount
        return hasSameNodes && scenario.nodeCount <= maxNodeCount
    }

    /// Prepares the experiment for the latest `change` in `history`. `isPossible` must be true.
    package init(of change: SettingChange, in history: RunHistory) {
        runs = PairedRun(of: change, in: history)
        commands = Array(history.appliedEntries)
    }

    package var change: SettingChange { runs.change }

    /// Simulates in small steps while `shouldContinue` returns true, and returns the result for the
    /// moment that `history` shows. If the steps were too few, it has fewer values.
    ///
    /// If `countsMessages`, the result also has the costs in messages. They are counted over the
    /// *forecast*: up to a few hundred values after the change, even if the clock has not reached
    /// them yet. The values so far would be too few, above all in slow motion: the share of
    /// anti-entropy, for example, settles only after a whole gossip interval.
    package mutating func result(
        for history: RunHistory, countsMessages: Bool, while shouldContinue: () -> Bool
    ) -> ControlledResult {
        let now = history.run.now
        adoptCommands(of: history)
        discardCheckpoints(supersededAt: now)

        while isBehind(now, countsMessages: countsMessages), shouldContinue() {
            runs.step(through: commands)
            addCheckpointIfDue()
        }

        let finished = finishedSamples(in: history.run)
        var result = finished.result

        // Until a sample has finished, the screen shows the first one as it spreads.
        if finished.sampleCount == 0, let first = runs.samples.first { result.add(first, at: now) }

        result.isBehind = isBehind(now, countsMessages: countsMessages)
        let hasAllSamples = finished.sampleCount == runs.samples.count
        result.isFull = runs.isCutShort && hasAllSamples
        result.hasOmissions = runs.firstOmission.map { $0 <= now } ?? false
        if countsMessages {
            // The first sample may be shown before it has finished.
            let shownCount = result.values.isEmpty ? 0 : max(1, finished.sampleCount)
            result.costs = costs(ofAtLeast: shownCount)
        }
        return result
    }

    /// Returns true if the runs need more steps: to apply a command, to finish the values up to
    /// `now`, or to complete the forecast.
    private func isBehind(_ now: Instant, countsMessages: Bool) -> Bool {
        guard !runs.isCutShort else { return false }
        if runs.commandCount < commands.count { return true }
        if runs.settledUntil <= now { return true }
        return countsMessages && !runs.isForecastComplete
    }

    // MARK: Adding up samples

    /// Returns the sum of the samples that the live `run` has finished.
    ///
    /// After the first sample, a value enters the histograms only once the live run has finished it
    /// and all earlier values. The baseline shows all deliveries of a value at once, but the
    /// changed side only those up to now. A value that is still spreading would therefore lack its
    /// slowest deliveries on the changed side, and make the new setting look faster.
    private mutating func finishedSamples(in run: WatchedRun) -> Tally {
        let now = run.now

        if let old = tally {
            // After a rewind, the tally may contain values that have not finished yet.
            let isFromFuture = old.end > now
            // An empty tally may date from before the first value, whose number a result needs.
            let isEmpty = old.sampleCount == 0
            if isFromFuture || isEmpty { tally = nil }
        }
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

    /// Returns a result without values, which begins at the first compared value if that has begun.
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
        guard count > 0 else { return nil }

        // Wait for the forecast, but not for the values up to the moment shown. Hence the question
        // is asked for the time of the change, and not for now.
        guard !isBehind(change.start, countsMessages: true) else { return nil }

        // Each sample has the totals up to itself. They leave out the first values of a steady
        // stream, whose messages are not typical, and so may still be empty.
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

        // Nothing after a run's `horizon` has been simulated, so a later difference does no harm.
        guard runs.horizon >= divergence else { return }
        checkpoints.removeAll { $0.horizon >= divergence }
        runs = checkpoints.last ?? PairedRun(of: change, in: history)
    }

    /// Keeps only the newest of the checkpoints before `now`, and all later checkpoints. A command
    /// at `now` would return to that newest checkpoint.
    private mutating func discardCheckpoints(supersededAt now: Instant) {
        while checkpoints.count > 1, checkpoints[1].horizon < now { checkpoints.removeFirst() }
    }

    private mutating func addCheckpointIfDue() {
        guard checkpoints.count < Self.maxCheckpointCount else { return }
        let previous = checkpoints.last?.horizon ?? change.start
        if runs.horizon >= previous + Self.checkpointInterval { checkpoints.append(runs) }
    }
}

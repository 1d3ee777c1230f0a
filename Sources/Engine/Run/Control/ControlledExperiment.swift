/// Measures the effect of a setting that the user has changed, by simulating the same broadcasts
/// with and without the change. The values from before the change would not be a fair comparison,
/// because they also differ in their origins, load and gossip.
///
/// Three runs are involved. The two *sides* are copies of the cluster from before the change, and
/// get the same requests:
///
///     live run        the run that the user watches; it is only read here
///     changed side    gets the new setting, and so repeats the live run
///     baseline side   keeps the old setting; it is the experiment's *control*
///
/// Faults that the user causes, such as a crash, are replayed on both sides.
///
/// Both sides run ahead of the live run's clock, because a value's course depends on later
/// requests, which may share its batches. The sides cannot know the user's future commands. So when
/// the user gives a new command, they return to a checkpoint before it, and replay it.
///
/// `PairedRun` simulates the two sides, and groups their finished values into *samples*: one or
/// more values that began together. It omits values that meet a fault, such as a partition. It
/// keeps values that suffer only from a loss rate or from nodes that stay down, because omitting
/// those would hide the failures of the more fragile setting.
///
/// This type adds up the samples into a `ControlledResult`:
///
///     runs.samples    0   1   2   3   4   5   6   7
///     latencies       ─────────▶|                       those that the live run has finished
///     messages        ─────────────────────▶|           the forecast
///
/// The *forecast* predicts the cost in messages. The values that the user has seen are too few for
/// a steady count, so it takes the first few hundred values, whether the live run has reached them
/// or not, or fewer if they take too much work to simulate (see `CostForecast`).
///
/// The result depends only on the commands up to the moment shown, so the experiment remains usable
/// after any seek or command.
package struct ControlledExperiment: Sendable {
    /// The sum of the first samples, which saves adding them again in each frame.
    private struct Tally {
        var result: ControlledResult
        var sampleCount = 0
        /// The time of the last delivery in these samples, in the live run.
        var lastDelivery = Instant.zero
    }

    /// The largest cluster for an experiment. Merely copying a larger one would stall the screen.
    private static let maxNodeCount = 20_000

    private(set) var runs: PairedRun
    /// Earlier states of `runs`.
    private var checkpoints = ExperimentCheckpoints()
    /// The user's commands up to the moment shown, which `runs` replays.
    private var commands: [RunHistory.Entry]
    private var tally: Tally?

    /// Returns true if the values of `run` can be repeated without the `change`.
    package static func isPossible(for change: SettingChange, in run: WatchedRun) -> Bool {
        let scenario = run.scenario
        guard !run.hasRealNodes, scenario.script == nil else { return false }

        // Each request goes to the same node on both sides, so they need the same nodes.
        let hasSameNodes = scenario.nodeCount == change.previousScenario.nodeCount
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
    /// If `countsMessages`, the result also has the forecast of the costs in messages.
    package mutating func result(
        for history: RunHistory, countsMessages: Bool, while shouldContinue: () -> Bool
    ) -> ControlledResult {
        let now = history.run.now
        adoptCommands(of: history)
        // A command at `now` would return to the newest checkpoint before `now`. Drop the older
        // ones.
        checkpoints.discard(supersededAt: now)

        while isBehind(now, countsMessages: countsMessages), shouldContinue() {
            runs.step(through: commands)
            checkpoints.addIfDue(runs)
        }

        let finished = finishedSamples(in: history.run)
        var result = finished.result

        // So that the screen is not empty until a sample has finished, it shows the first sample as
        // it spreads. The changed side then still lacks deliveries, which the result lists as
        // pending.
        var shownSampleCount = finished.sampleCount
        if shownSampleCount == 0, let first = runs.valueGroups.first {
            // `add` skips the values that begin after `now`, which may be all of them.
            result.add(first, at: now)
            let hasBegun = !result.values.isEmpty
            if hasBegun { shownSampleCount = 1 }
        }

        // The runs halt for good at their limit of values or work, or if the protocol fails. Once
        // the result has their last sample, it is *full*: it will take no more values.
        let hasLastSample = finished.sampleCount == runs.valueGroups.count
        result.takesNoMoreValues = runs.isHalted && hasLastSample

        result.isStillSimulating = isBehind(now, countsMessages: countsMessages)
        result.hasOmittedValues = runs.firstOmissionTime.map { $0 <= now } ?? false
        if countsMessages { result.costs = costs(shownSampleCount: shownSampleCount) }
        return result
    }

    /// Returns true if the runs need more steps to give the whole result for `now`.
    private func isBehind(_ now: Instant, countsMessages: Bool) -> Bool {
        needsSteps(forValuesUpTo: now) || (countsMessages && needsStepsForForecast)
    }

    /// Returns true if the runs have yet to apply a command, or to finish a value that begins by
    /// `moment`.
    private func needsSteps(forValuesUpTo moment: Instant) -> Bool {
        guard !runs.isHalted else { return false }
        return runs.appliedCommandCount < commands.count || runs.collectedUntil <= moment
    }

    private var needsStepsForForecast: Bool { !runs.isHalted && !runs.costForecast.isComplete }

    // MARK: Adding up samples

    /// Returns the sum of the samples that the live `run` has finished.
    ///
    /// `ControlledResult.add(_:at:)` takes all of a sample's deliveries on the baseline, but on the
    /// changed side only those up to now, which the user has seen in the live run. A sample that is
    /// still spreading would thus lack its slowest deliveries on that side alone, and make the new
    /// setting look faster. The sum therefore ends before the first such sample.
    private mutating func finishedSamples(in run: WatchedRun) -> Tally {
        let now = run.now

        if let old = tally {
            // After a rewind, the tally may contain values that have not finished yet.
            let isFromFuture = old.lastDelivery > now
            // An empty tally may date from before the first compared value began. Its result then
            // has a placeholder for the number of that value (see `emptyResult`), so make it again.
            let isEmpty = old.sampleCount == 0
            if isFromFuture || isEmpty { tally = nil }
        }
        var sum = tally.take() ?? Tally(result: emptyResult(in: run))

        for sample in runs.valueGroups[sum.sampleCount...] {
            guard sample.lastDeliveryTime <= now else { break }
            sum.result.add(sample, at: now)
            sum.sampleCount += 1
            sum.lastDelivery = max(sum.lastDelivery, sample.lastDeliveryTime)
        }
        tally = sum
        return sum
    }

    /// Returns a result without values. A result covers a range of value numbers, which starts at
    /// `firstValue`: the number of the first compared value, or 0 until that value has begun.
    private func emptyResult(in run: WatchedRun) -> ControlledResult {
        var firstValue = 0
        if let first = runs.valueGroups.first, first.start <= run.now {
            firstValue = first.records.changed[0].value.index
        }
        return ControlledResult(of: change, in: run.currentScenario, firstValue: firstValue)
    }

    /// Returns the messages of the forecast, or of the samples on the screen if those are more; nil
    /// until the forecast is complete.
    private func costs(shownSampleCount: Int) -> Pair<SpreadingCost>? {
        // Until the sides have been simulated past the change, the forecast may be stale: it can
        // count as complete although commands are still to be replayed.
        let hasPassedChange = !needsSteps(forValuesUpTo: change.start)
        guard hasPassedChange, !needsStepsForForecast else { return nil }

        // Both counts start at the first sample. A sample's `cumulativeCosts` are running totals, so only
        // the last of the counted samples is needed.
        let count = max(shownSampleCount, runs.costForecast.groupCount)
        guard count > 0 else { return nil }
        let totals = runs.valueGroups[count - 1].cumulativeCosts

        // In a fast stream of values, the traffic takes a while to build up. So `PairedRun` leaves
        // the first samples of a stream out of the totals, which may therefore still be empty.
        return totals.changed.valueCount > 0 ? totals : nil
    }

    // MARK: New commands

    /// Follows the commands of `history` from now on. If they differ from the commands so far,
    /// after a new command or a rewind, the runs return to a state before the first difference.
    private mutating func adoptCommands(of history: RunHistory) {
        let present = history.appliedEntries
        let sharedCount = zip(commands, present).prefix { $0 == $1 }.count
        let differing = commands.dropFirst(sharedCount) + present.dropFirst(sharedCount)
        guard let divergence = differing.map(\.moment.instant).min() else { return }

        commands = Array(present)
        tally = nil

        // The runs have simulated nothing after their `horizon`, so a later difference is harmless.
        guard runs.horizon >= divergence else { return }
        runs = checkpoints.rewind(toBefore: divergence) ?? PairedRun(of: change, in: history)
    }
}

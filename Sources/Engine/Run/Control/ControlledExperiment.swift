/// Measures the effect of a setting that the user has changed, by simulating the same broadcasts
/// with and without the change. The values from before the change would not be a fair comparison,
/// because they may also differ in their origins, load and random peers.
///
/// The *live run*, which the user watches, is only read. Two copies of it, the *sides*, continue
/// from before the change with the same requests and faults. The *changed* side gets the new
/// setting, and so repeats the live run. The *baseline* side keeps the old setting.
///
/// Both sides run ahead of the live run's clock, because a value's course depends on later
/// requests, which may share its batches. When the user gives a new command, they return to a
/// state before it, and replay it.
///
/// `PairedRun` simulates the sides, and collects their finished values in *groups*, usually one for
/// each burst of requests. It omits a group that meets a passing fault, such as a partition. It
/// keeps one that a loss rate or a dead node delays, so that a fragile setting shows its failures.
///
/// This type adds up the groups:
///
///     runs.valueGroups    0   1   2   3   4   5   6   7
///     latencies           ─────────▶|                    those that the live run has finished
///     messages            ─────────────────────▶|        the forecast
///
/// * Latencies: the changed side keeps pace with the live run, so its deliveries count only up to
///   the moment shown. Nobody watches the baseline, so all deliveries of its values count at once.
/// * Messages: the values that the user has seen are too few for a steady count. So the *forecast*
///   aims at a few hundred values, whether the live run has reached them or not. If values come at
///   a short fixed interval, it skips the *warm-up*: the first groups, while traffic builds up.
package struct ControlledExperiment: Sendable {
    /// The sum of the first groups, which saves adding them again in each frame.
    private struct Tally {
        var result: ControlledResult
        var groupCount = 0
        /// The time of the last delivery in these groups, in the live run.
        var lastDelivery = Instant.zero
    }

    private static let maxNodeCount = 20_000

    private(set) var runs: PairedRun
    private var checkpoints = ExperimentCheckpoints()
    /// The user's commands up to the moment shown, which `runs` replays.
    private var commands: [RunHistory.Entry]
    /// The latest sum of finished groups; nil if it had no group.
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
        // Of the checkpoints before `now`, a new command would need only the newest.
        checkpoints.discard(supersededAt: now)

        while isBehind(now, countsMessages: countsMessages), shouldContinue() {
            runs.step(through: commands)
            checkpoints.addIfDue(runs)
        }

        let finished = finishedGroups(in: history.run)
        var result = finished.result

        // Rather than nothing, show the first group while it spreads, as the one unfinished group.
        var shownGroupCount = finished.groupCount
        if shownGroupCount == 0, let first = runs.valueGroups.first {
            if countsMessages {
                var whole = result
                whole.add(first, at: .distantFuture)
                result.sidesOfFirstValues = whole.sides
            }
            result.add(first, at: now)  // only its values that have begun by now
            if !result.values.isEmpty { shownGroupCount = 1 }
        }

        // The runs halt for good at their limit of values or work, or if the protocol fails.
        let hasLastGroup = finished.groupCount == runs.valueGroups.count
        result.takesNoMoreValues = runs.isHalted && hasLastGroup

        result.isStillSimulating = isBehind(now, countsMessages: countsMessages)
        result.hasOmittedValues = runs.firstOmissionTime.map { $0 <= now } ?? false
        if countsMessages { result.costs = costs(shownGroupCount: shownGroupCount) }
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
        return hasCommandsToReplay || !hasCollectedValues(begunBy: moment)
    }

    /// Returns true if each value that begins by `moment` is in a group, or has been omitted.
    private func hasCollectedValues(begunBy moment: Instant) -> Bool {
        runs.collectedUntil > moment
    }

    private var hasCommandsToReplay: Bool { runs.appliedCommandCount < commands.count }

    private var needsStepsForForecast: Bool { !runs.isHalted && !runs.costForecast.isComplete }

    // MARK: Adding up groups

    /// Returns the sum of the groups that the live `run` has finished.
    ///
    /// The sum ends before the first group that is still spreading. That group would count whole on
    /// the baseline, but without its slowest deliveries on the changed side, which would make the
    /// new setting look faster.
    private mutating func finishedGroups(in run: WatchedRun) -> Tally {
        let now = run.now

        // After a rewind, the tally may include deliveries that have not happened yet.
        if let lastDelivery = tally?.lastDelivery, lastDelivery > now { tally = nil }
        var sum = tally.take() ?? Tally(result: emptyResult(in: run))

        for group in runs.valueGroups[sum.groupCount...] {
            guard group.lastDeliveryTime <= now else { break }
            sum.result.add(group, at: now)
            sum.groupCount += 1
            sum.lastDelivery = max(sum.lastDelivery, group.lastDeliveryTime)
        }
        if sum.groupCount > 0 { tally = sum }
        return sum
    }

    /// Returns a result to which no group has been added yet. Values are numbered through the whole
    /// run, so it needs the number at which the compared values begin.
    private func emptyResult(in run: WatchedRun) -> ControlledResult {
        let firstValue = firstComparedValue(begunBy: run.now)?.index ?? 0
        return ControlledResult(of: change, in: run.currentScenario, firstValue: firstValue)
    }

    /// Returns the oldest value of the first group; nil if the user has not seen it begin by `now`.
    private func firstComparedValue(begunBy now: Instant) -> ValueID? {
        guard let first = runs.valueGroups.first, first.start <= now else { return nil }
        return first.records.changed[0].value
    }

    // MARK: Costs

    /// Returns the messages of the forecast, or of the groups on the screen if those are more; nil
    /// until the forecast is ready.
    private func costs(shownGroupCount: Int) -> Pair<SpreadingCost>? {
        let groupCount = max(shownGroupCount, runs.costForecast.groupCount)
        guard isForecastReady, groupCount > 0 else { return nil }

        // The totals have no values if all of these groups belong to the warm-up.
        let totals = runs.valueGroups[groupCount - 1].cumulativeCosts
        return totals.changed.valueCount > 0 ? totals : nil
    }

    /// True if the forecast can be shown without waiting for further steps.
    private var isForecastReady: Bool {
        if runs.isHalted { return true }
        if hasCommandsToReplay { return false }  // they may add values
        return hasCollectedValues(begunBy: change.start) && runs.costForecast.isComplete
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

        // A difference is harmless if it lies beyond the time that the runs have simulated.
        let simulatedUntil = runs.horizon
        guard simulatedUntil >= divergence else { return }
        runs = checkpoints.rewind(toBefore: divergence) ?? PairedRun(of: change, in: history)
    }
}

/// The two sides of a `ControlledExperiment`, which measures the effect of a change of settings.
/// The *changed* side has the new setting, and the baseline, or control run, keeps the old one.
///
/// They are simulated side by side in small steps. After each *slice* of simulated time, the values
/// that have finished on both sides become `valueGroups`.
///
/// From the change on, the baseline gets only the commands that leave its old setting in place,
/// such as a partition. It also has no clients of its own: it gets each request of the changed
/// side, at the same time and the same node. The result does not depend on how the steps are spread
/// over frames.
///
///     ────────┬──────────────┬──────────────┬───────────┬────▶ simulated time
///      collectedUntil  baseline's now  changed's now   horizon
///
/// * Each value between the change and `collectedUntil` is in `valueGroups` or *omitted*, usually
///   because its group met a fault, such as a partition, and so says little about the setting.
/// * The baseline never passes the changed side, or it would miss a request.
/// * Neither side passes `horizon`, the end of the present slice.
///
/// The sides run ahead of the live run, so the user may give a command at a time that they have
/// already passed. The experiment then resumes a saved copy whose `horizon` is before that time,
/// or starts again if it has none.
///
/// The screen shows the messages per value of both sides before the live run has got that far. That
/// *forecast* (`CostForecast`) covers the first groups only: it grows until it has enough values,
/// or has taken too much work.
///
/// If the clients send a *stream* of values, at a short fixed interval, the traffic takes a while
/// to build up. The groups that begin before the first has finished are this *warm-up*, and their
/// costs are left out.
///
/// Some members that only read are `mutating`, or an unoptimized build would copy the clusters.
struct PairedRun: Sendable {
    /// Values that were requested in quick succession, with their final records on both sides. If
    /// nodes batch, clients may send values in bursts. A group enters a comparison as a whole, to
    /// keep a burst together.
    struct ValueGroup: Sendable {
        /// The records on each side; never empty, and oldest first.
        let records: Pair<[ValueRecord]>
        /// The cost of these and all earlier values, without the warm-up, whose values are charged
        /// too few messages. The last group of a run is charged too many, as the traffic ebbs, so
        /// its sum includes the warm-up again.
        let cumulativeCosts: Pair<SpreadingCost>

        var start: Instant { records.changed[0].requestedAt }
        /// The time of the last delivery on the changed side.
        var lastDeliveryTime: Instant { records.changed.map(\.lastDeliveryAt).reduce(start, max) }
    }

    /// The simulated time between two looks for finished values.
    private static let slice = TimeSpan.milliseconds(100)
    /// The longest time for which a group waits for the next value to begin.
    private static let longestGap = TimeSpan.seconds(60)
    /// The number of values and the `work` at which the sides halt. They bound the memory, and the
    /// time that it takes to catch up after a seek.
    static let limit = (valueCount: 2_000, work: 4_000_000)

    let change: SettingChange
    // The sides are not in a `Pair`, or an unoptimized build would copy both clusters to read one.
    @Indirect private(set) var baseline: ExperimentSide
    @Indirect private(set) var changed: ExperimentSide
    /// The number of the history's commands that have been applied.
    private(set) var appliedCommandCount: Int
    private(set) var horizon: Instant

    /// The finished values that have met no fault, oldest first.
    private(set) var valueGroups: [ValueGroup] = []
    private var valueCount = 0
    /// The start of the first value that was omitted from `valueGroups`; nil if none was.
    private(set) var firstOmissionTime: Instant?
    /// The start of the oldest value that is not yet in a group or omitted. If there is no such
    /// value, it is the end of the last finished slice.
    private(set) var collectedUntil = Instant.zero
    private(set) var costForecast = CostForecast()

    /// True if the sides will go no further: they have reached the `limit`, or a protocol file has
    /// failed.
    private(set) var isHalted = false
    /// The `work` that was done before the comparison began, and does not count for the `limit`.
    private var workAtChange = 0

    /// Prepares both sides at a moment of `history` before the `change`.
    init(of change: SettingChange, in history: RunHistory) {
        self.change = change
        let scenario = history.run.scenario
        let beforeChange = history.checkpoint(beforeCommand: change.commandIndices.lowerBound)
        let isNewRun = change.commandIndices.isEmpty
        // Copies of a protocol file's node would all share one object in the Python process.
        let canCopyNodes = scenario.broadcastProtocol.traits.file == nil

        var start = Instant.zero
        if isNewRun {
            // Some settings cannot change during a run. Changing one has started a new run, without
            // a command, so `scenario` has the new setting and the baseline must undo it.
            baseline = ExperimentSide(change.baselineScenario(for: scenario))
            changed = ExperimentSide(scenario)
            appliedCommandCount = 0
        } else if canCopyNodes, let watched = beforeChange.run.cluster as? SimulatedCluster {
            // Both sides continue a saved state of the live run. The change will come as a command.
            let side = ExperimentSide(continuing: watched)
            baseline = side
            changed = side
            appliedCommandCount = beforeChange.commandCount
            start = watched.now
        } else {
            // Both sides repeat the run from its start. The change will come as a command.
            baseline = ExperimentSide(scenario)
            changed = ExperimentSide(scenario)
            appliedCommandCount = 0
        }

        // Round `start` up to a whole number of slices, at least one. The slices then end at the
        // same times, whichever saved state the sides have started from.
        let sliceLength = Self.slice.microseconds
        let sliceCount = max(1, (start.microseconds + sliceLength - 1) / sliceLength)
        horizon = .zero + Self.slice * sliceCount

        // A new run has the change from its start. Any other must first reach the change's command.
        if isNewRun { beginRecording() }
    }

    // MARK: Advancing

    /// Does a bounded amount of work. `commands` are those of the history, from its start.
    mutating func step(through commands: [RunHistory.Entry]) {
        advance(through: commands)
        if changed.recorder.isRecording, work - workAtChange > Self.limit.work { isHalted = true }
    }

    /// Takes the following steps in order, as far as one call gets. A side's `run` does a bounded
    /// amount of work, and returns false if it has not reached its target yet.
    private mutating func advance(through commands: [RunHistory.Entry]) {
        let nextCommandTime =
            appliedCommandCount < commands.count
            ? commands[appliedCommandCount].moment.instant : .distantFuture
        let end = min(nextCommandTime, horizon)

        // 1. Hand over the oldest request, once the baseline has reached its time.
        if let request = changed.recorder.requests.first {
            guard baseline.run(until: request.instant) else { return }
            changed.recorder.requests.removeFirst()
            baseline.cluster.repeatRequest(request.operation)
            return
        }

        // 2. Advance the changed side. If it makes a request, the baseline must get that first.
        guard changed.run(until: end), changed.recorder.requests.isEmpty else { return }

        // 3. No request is left before `end`, so the baseline may catch up.
        guard baseline.run(until: end) else { return }

        // 4. Both are at `end`, which is the time of a command or the end of the slice.
        if nextCommandTime == end {
            apply(commands[appliedCommandCount].command, at: appliedCommandCount)
            appliedCommandCount += 1
        } else {
            endSlice()
        }
    }

    /// The events and messages so far. Slices count too, so that an idle run reaches the `limit`.
    private var work: Int {
        mutating get {
            changed.work + baseline.work + Int(horizon.microseconds / Self.slice.microseconds)
        }
    }

    /// Starts the comparison. From now on, each side records the course of its values, and the
    /// baseline gets its requests from the changed side.
    private mutating func beginRecording() {
        baseline.cluster.stopClientRequests()
        changed.recorder.isRecording = true
        baseline.recorder.isRecording = true
        workAtChange = work
    }

    private mutating func endSlice() {
        let now = horizon
        horizon = now + Self.slice
        guard changed.cluster.simulation.protocolFailure == nil,
            baseline.cluster.simulation.protocolFailure == nil
        else {
            isHalted = true
            return
        }
        guard changed.recorder.isRecording else { return }

        // Both recorders queue their requests, but only the changed side's are handed over.
        baseline.recorder.requests = []
        collectFinishedGroups(at: now)
    }

    // MARK: Commands

    /// Applies `command`, which has `index` in the history of the run. The changed side gets every
    /// command. So does the baseline before the change. From then on, it gets only those that leave
    /// its old setting in place, like faults.
    private mutating func apply(_ command: ClusterCommand, at index: Int) {
        changed.apply(command)
        let isBeforeChange = index < change.commandIndices.lowerBound
        if isBeforeChange {
            baseline.apply(command)
            return
        }

        if let counterpart = counterpart(of: command) { baseline.apply(counterpart) }
        reopenCollection()

        // A broadcast only adds a value. The rest concerns commands that alter the cluster.
        if case .broadcast = command { return }
        renewForecastAllowance()

        // A change may consist of several commands. The comparison begins after the last.
        let isLastOfChange = index == change.commandIndices.upperBound - 1
        if isLastOfChange {
            synchronizeSides()
            beginRecording()
        }
    }

    /// Returns the command that the baseline gets in place of `command`; nil if it gets none.
    private mutating func counterpart(of command: ClusterCommand) -> ClusterCommand? {
        switch command {
        case .broadcast, .change(.rate), .change(.pace): return nil
        // Such a command, like "drop", is meant for a message of the changed side.
        case .message: return nil
        // The baseline keeps the topology and network from before `change`. If the user changes
        // them again, that too becomes part of the difference between the sides.
        case .change(.topology), .change(.network): return nil
        case .change(.broadcastProtocol): return protocolChangeForBaseline()
        case .change(.nemesis), .partition, .strike, .heal, .healLinks, .restart, .resume:
            return command
        }
    }

    /// Returns the command that updates the baseline's protocol after the changed side has switched
    /// its own; nil if none is needed.
    ///
    /// `baselineScenario(for:)` decides which protocol the baseline should have. That is its old
    /// one, unless the user has added anti-entropy to the same rule of spreading, such as flooding.
    /// The baseline then gets the anti-entropy too.
    private mutating func protocolChangeForBaseline() -> ClusterCommand? {
        let dueProtocol = change.baselineScenario(for: changed.cluster.current).broadcastProtocol
        let isNew = dueProtocol != baseline.cluster.current.broadcastProtocol
        return isNew ? .change(.broadcastProtocol(dueProtocol)) : nil
    }

    /// Notes that there may be new values to collect from now on. A broadcast starts one, and so
    /// may another command, such as one that raises the clients' rate from 0.
    private mutating func reopenCollection() {
        costForecast.isComplete = false
        collectedUntil = min(collectedUntil, changed.cluster.now)
    }

    /// Gives the forecast a fresh allowance of `work`.
    ///
    /// Values that meet a fault are not compared, so a long partition can use up the allowance for
    /// nothing. Any command that alters the cluster is treated as the possible end of such a fault.
    private mutating func renewForecastAllowance() {
        costForecast.renewWorkAllowance(workSoFar: work)
    }

    /// Gives the running nodes of both sides the same random numbers and aligns their batch timers,
    /// so that the sides differ less by chance, for example in their choice of peers.
    private mutating func synchronizeSides() {
        let changedCluster = changed.cluster
        baseline.cluster.synchronizeNodes(with: changedCluster)
    }

    // MARK: Collecting finished values

    // Each side keeps a `ValueRecord` for each of its values, oldest first. The baseline repeats
    // the requests of the changed side, so the records at the same index are those of the same
    // value. Once the oldest records are final on both sides, they are removed and become a
    // `ValueGroup`. They are omitted instead if one has met a fault, or if the baseline ended
    // before their requests.

    /// Takes all groups that have finished by `now`, the end of a slice of simulated time.
    private mutating func collectFinishedGroups(at now: Instant) {
        // A value that makes no more progress counts as finished too.
        changed.giveUpIdleValues(at: now)
        baseline.giveUpIdleValues(at: now)
        while !isHalted, takeOldestGroup(at: now) {}

        // Tell the experiment how far the groups reach, so that it knows when to stop simulating.
        let oldestUncollected = changed.recorder.records.first?.requestedAt
        collectedUntil = oldestUncollected ?? now
        costForecast.isComplete = !canForecastGrow
    }

    /// Turns the oldest records into a group, or omits them. Returns false if they may yet change.
    private mutating func takeOldestGroup(at now: Instant) -> Bool {
        guard let start = changed.recorder.records.first?.requestedAt else { return false }

        // A group has the values that begin within a short span, usually that of one burst. Under a
        // heavy load the first span is longer, so that a comparison starts with enough values.
        let end = start + changed.valueGroupSpan(isFirstGroup: valueGroups.isEmpty)
        let count = changed.recorder.records.prefix { $0.requestedAt < end }.count

        // Periodic messages, such as those of anti-entropy, are charged to the newest value. So the
        // cost of a group keeps growing until a later value begins.
        let hasLaterValue = count < changed.recorder.records.count
        let hasWholeCost = hasLaterValue || !expectsRequests || now > start + Self.longestGap

        // Values have *settled* once they have their outcomes, and their last nodes have had the
        // time to send their own batches.
        guard hasWholeCost, changed.haveOldestValuesSettled(count, at: now),
            baseline.haveOldestValuesSettled(count, at: now)
        else { return false }

        let records = Pair(
            baseline: baseline.takeRecords(count), changed: changed.takeRecords(count))
        let isDisturbed = records.both.joined().contains { $0.outcome == .disturbed }
        // The baseline has too few records if its run was over before a request came.
        let isBaselineShort = records.baseline.count != count
        if isDisturbed || isBaselineShort {
            firstOmissionTime = firstOmissionTime ?? start
        } else {
            addGroup(of: records, beginningAt: start)
        }
        return true
    }

    private mutating func addGroup(of records: Pair<[ValueRecord]>, beginningAt start: Instant) {
        let isWarmUp = isInWarmUp(start)
        extendForecastToNextGroup(isWarmUp: isWarmUp)

        var costs = valueGroups.last?.cumulativeCosts ?? Pair { _ in SpreadingCost() }
        var counted = isWarmUp ? [] : [records]
        let isLast = changed.recorder.records.isEmpty && !expectsRequests
        if isLast {
            costs = Pair { _ in SpreadingCost() }
            counted = valueGroups.map(\.records) + [records]
        }
        for group in counted {
            for record in group.baseline { costs.baseline.add(record.cost) }
            for record in group.changed { costs.changed.add(record.cost) }
        }

        valueGroups.append(ValueGroup(records: records, cumulativeCosts: costs))
        valueCount += records.changed.count
        isHalted = valueCount >= Self.limit.valueCount
    }

    /// Returns true if a group that begins at `start` belongs to the warm-up, which lasts until the
    /// first group has made its last delivery on both sides.
    private mutating func isInWarmUp(_ start: Instant) -> Bool {
        guard changed.recorder.conditions.isStream else { return false }
        guard let first = valueGroups.first else { return true }
        let firstRecords = first.records.both.joined()
        return firstRecords.contains { record in record.lastDeliveryAt > start }
    }

    /// True if requests are still to come that would add to the groups or to their costs.
    private var expectsRequests: Bool {
        mutating get {
            let phase = changed.cluster.simulation.phase

            // With requests at random times, the screen may show the cost per client request. Each
            // side may end its run with reads of its own, which are charged to the newest value.
            // So wait until both sides have finished.
            let awaitsFinalReads =
                changed.cluster.simulation.currentScenario.workload.sendsAtRandomTimes
            if awaitsFinalReads {
                return phase != .finished || baseline.cluster.simulation.phase != .finished
            }

            // Otherwise, only the clients of the changed side matter.
            return phase == .operating && changed.cluster.simulation.operations.nextTime != nil
        }
    }

    // MARK: The forecast

    private var hasRoomInForecast: Bool {
        mutating get {
            let countedValues = valueGroups.last?.cumulativeCosts.changed.valueCount ?? 0
            return costForecast.hasRoom(afterValues: countedValues, work: work)
        }
    }

    /// Includes the group that is about to be appended in the forecast, if there is room.
    private mutating func extendForecastToNextGroup(isWarmUp: Bool) {
        // The costs of the warm-up are not counted, so neither is the work that it has taken.
        if isWarmUp { costForecast.renewWorkAllowance(workSoFar: work) }
        if hasRoomInForecast { costForecast.groupCount = valueGroups.count + 1 }
    }

    /// True if the forecast has room, and further values may come to fill it.
    private var canForecastGrow: Bool {
        mutating get {
            let hasUncollectedValues = !changed.recorder.records.isEmpty
            return hasRoomInForecast && (hasUncollectedValues || expectsRequests)
        }
    }
}

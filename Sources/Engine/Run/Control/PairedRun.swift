/// The two sides of a `ControlledExperiment`, which measures the effect of a changed setting. The
/// *changed* side is a copy of the live run that the user watches, and the *baseline* keeps the old
/// setting. They are simulated side by side in small steps, and after each *slice* of simulated
/// time, the values that have finished on both sides become `valueGroups`.
///
/// Both get the same commands, except for the change. From the change on, the baseline has no
/// clients of its own: it gets each request of the changed side, at the same time and the same
/// node. The result does not depend on how the steps are spread over frames.
///
///     ────────┬──────────────┬──────────────┬───────────┬────▶ simulated time
///      collectedUntil  baseline's now  changed's now   horizon
///
/// * The `valueGroups` have all values that began before `collectedUntil`, except those that were
///   omitted. The screen can therefore show any earlier moment.
/// * The baseline never passes the changed side, or it would miss a request.
/// * Neither side passes `horizon`, so a command after `horizon` leaves the whole pair valid. That
///   is why a copy of the pair can serve as a checkpoint.
///
/// A value is *omitted* from the groups if it meets a fault, such as a partition, because its
/// latency then says little about the setting.
///
/// This file advances the two sides. `PairedRun+ValueGroups.swift` collects their finished values.
struct PairedRun: Sendable {
    /// The simulated time between two looks for finished values.
    private static let slice = TimeSpan.milliseconds(100)
    /// The number of values and the `work` (events and messages) at which the sides halt.
    /// They bound the memory, and the time that it takes to catch up after a seek.
    static let limit = (valueCount: 2_000, work: 4_000_000)

    let change: SettingChange
    // The sides are not in a `Pair`, or an unoptimized build would copy both clusters to read one.
    @Indirect var baseline: ExperimentSide
    @Indirect var changed: ExperimentSide
    /// The number of the history's commands that have been applied.
    private(set) var appliedCommandCount: Int
    /// The end of the present slice. Nothing later has been simulated.
    private(set) var horizon: Instant

    /// The finished values that have met no fault, oldest first.
    var valueGroups: [ValueGroup] = []
    /// The number of values in `valueGroups`.
    var valueCount = 0
    /// The start of the first value that was omitted from `valueGroups`; nil if none was.
    var firstOmissionTime: Instant?
    /// The time before which every value is in a group or omitted. It is the start of the oldest
    /// value that is still open or, without such a value, the end of the latest slice.
    var collectedUntil = Instant.zero
    /// The choice of the first groups, from which the screen predicts the messages per value. It
    /// grows until it has enough values, or has used up its own, smaller allowance of `work`.
    var costForecast = CostForecast()

    /// True if the sides will go no further: they have reached the `limit`, or a protocol file (a
    /// protocol that the user has written in Python) has failed.
    var isHalted = false
    /// The `work` from which the `limit` counts.
    private var workAtChange = 0

    /// Prepares both sides at a moment of `history` before the `change`.
    init(of change: SettingChange, in history: RunHistory) {
        self.change = change
        let scenario = history.run.scenario
        let checkpoint = history.checkpoint(beforeCommand: change.commandIndices.lowerBound)
        let isNewRun = change.commandIndices.isEmpty
        // Copies of a protocol file's node would all share one object in the Python process.
        let canCopyNodes = scenario.broadcastProtocol.traits.file == nil

        var start = Instant.zero
        if isNewRun {
            // Some settings cannot change during a run. Changing one has started a new run, without
            // a command, so `scenario` has the new setting and the baseline must undo it.
            baseline = ExperimentSide(change.difference(in: scenario).scenarios.baseline)
            changed = ExperimentSide(scenario)
            appliedCommandCount = 0
        } else if canCopyNodes, let watched = checkpoint.run.cluster as? SimulatedCluster {
            // Both sides continue from the checkpoint. The change will come as a command.
            let side = ExperimentSide(continuing: watched)
            baseline = side
            changed = side
            appliedCommandCount = checkpoint.commandCount
            start = watched.now
        } else {
            // Both sides repeat the run from its start. The change will come as a command.
            baseline = ExperimentSide(scenario)
            changed = ExperimentSide(scenario)
            appliedCommandCount = 0
        }

        // Round `start` up to a whole number of slices, at least one. The slices then end at the
        // same times, whichever checkpoint the sides have started from.
        let sliceLength = Self.slice.microseconds
        let sliceCount = max(1, (start.microseconds + sliceLength - 1) / sliceLength)
        horizon = .zero + Self.slice * sliceCount
        if isNewRun { beginRecording() }
    }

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
            apply(commands[appliedCommandCount].liveCommand)
        } else {
            endSlice()
        }
    }

    /// The events and messages so far. Slices count too, so that an idle run reaches the limits.
    ///
    /// The getter is mutating, or an unoptimized build would copy the clusters.
    var work: Int {
        mutating get {
            changed.work + baseline.work + Int(horizon.microseconds / Self.slice.microseconds)
        }
    }

    // MARK: Commands

    /// Applies the next command of the history. Before the change, both sides get it unaltered. The
    /// last command of the change starts the recording.
    private mutating func apply(_ command: LiveCommand) {
        let isBeforeChange = appliedCommandCount < change.commandIndices.lowerBound
        appliedCommandCount += 1
        changed.apply(command)
        if isBeforeChange {
            baseline.apply(command)
            return
        }

        // The command may start a value right now, which is neither collected nor in the forecast.
        costForecast.isComplete = false
        collectedUntil = min(collectedUntil, changed.cluster.now)

        // A broadcast reaches the baseline as a request, like those of the clients.
        if case .broadcast = command { return }
        if let counterpart = counterpart(of: command) { baseline.apply(counterpart) }

        // The command may end a long partition, whose omitted values have used up the allowance.
        costForecast.renewWorkAllowance(workSoFar: work)

        let isLastOfChange = appliedCommandCount == change.commandIndices.upperBound
        guard isLastOfChange else { return }

        // Give the nodes of both sides the same random numbers and align their batch timers, so
        // that the sides do not differ by chance, for example in their gossip peers.
        let changedCluster = changed.cluster
        baseline.cluster.synchronizeNodes(with: changedCluster)
        beginRecording()
    }

    /// Returns what the baseline gets for a `command` that the changed side has just had, from the
    /// change on; nil if it gets nothing.
    private mutating func counterpart(of command: LiveCommand) -> LiveCommand? {
        switch command {
        // The baseline has neither clients of its own nor the messages of the changed side.
        case .broadcast, .change(.rate), .change(.pace), .message: return nil
        // The baseline keeps the old topology and network.
        case .change(.overlay), .change(.network): return nil
        case .change(.broadcastProtocol): return protocolChangeForBaseline()
        case .change(.nemesis), .partition, .strike, .heal, .healLinks, .restart, .resume:
            return command
        }
    }

    /// Returns the command that brings the baseline's protocol up to date after the changed side
    /// has switched its own; nil if none is needed.
    ///
    /// The baseline keeps the protocol from before the measured `change`. But if the changed side
    /// has added anti-entropy to the same rule of spreading, `difference` gives it to both sides.
    private mutating func protocolChangeForBaseline() -> LiveCommand? {
        let difference = change.difference(in: changed.cluster.current)
        let dueProtocol = difference.scenarios.baseline.broadcastProtocol
        let isNew = dueProtocol != baseline.cluster.current.broadcastProtocol
        return isNew ? .change(.broadcastProtocol(dueProtocol)) : nil
    }

    /// Starts the comparison. From now on, the baseline gets its requests from the changed side.
    private mutating func beginRecording() {
        baseline.cluster.stopClientRequests()
        changed.recorder.isRecording = true
        baseline.recorder.isRecording = true
        workAtChange = work
    }

    // MARK: Slices

    /// Takes the groups that have finished in this slice, and moves the horizon to the next slice.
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

        // The baseline's requests only repeat those of the changed side, so nobody takes them.
        baseline.recorder.requests = []
        collectFinishedGroups(at: now)
    }
}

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
/// * Each value between the change and `collectedUntil` is in `valueGroups` or *omitted*, usually
///   because its group met a fault, such as a partition, and so says little about the setting.
/// * The baseline never passes the changed side, or it would miss a request.
/// * Neither side passes `horizon`, the end of the present slice.
///
/// The sides run ahead of the live run, so the user may give a command at a time that they have
/// already passed. The experiment then resumes a saved copy whose `horizon` is before that time,
/// or starts again if it has none.
///
/// This file advances the two sides. Its extensions apply the commands and collect the groups.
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

    /// The finished values that have met no fault, oldest first. Values that were requested in
    /// quick succession share a group.
    var valueGroups: [ValueGroup] = []
    /// The number of values in `valueGroups`.
    var valueCount = 0
    /// The start of the first value that was omitted from `valueGroups`; nil if none was.
    var firstOmissionTime: Instant?
    /// The start of the oldest value that is not yet in a group or omitted. If there is no such
    /// value, it is the end of the last finished slice.
    var collectedUntil = Instant.zero
    /// The number of leading `valueGroups` from which the screen predicts the messages per value,
    /// and whether that number may still grow. The extensions keep it up to date.
    var costForecast = CostForecast()

    /// True if the sides will go no further: they have reached the `limit`, or a protocol file (a
    /// protocol that the user has written in Python) has failed.
    var isHalted = false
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
            apply(commands[appliedCommandCount].liveCommand, at: appliedCommandCount)
            appliedCommandCount += 1
        } else {
            endSlice()
        }
    }

    /// The events and messages so far. Slices count too, so that an idle run reaches the `limit`.
    ///
    /// The getter is mutating, or an unoptimized build would copy the clusters.
    var work: Int {
        mutating get {
            changed.work + baseline.work + Int(horizon.microseconds / Self.slice.microseconds)
        }
    }

    /// Starts the comparison. From now on, each side records the course of its values, and the
    /// baseline gets its requests from the changed side.
    mutating func beginRecording() {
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

        // Both recorders queue their requests, but only the changed side's are handed over.
        baseline.recorder.requests = []
        collectFinishedGroups(at: now)
    }
}

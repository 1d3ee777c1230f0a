/// The two sides of a `ControlledExperiment`, which measures the effect of a changed setting. The
/// *changed* side is a copy of the live run that the user watches, and the *baseline* keeps the old
/// setting. They are simulated side by side in small steps, and after each *slice* of simulated
/// time, the values that have finished on both sides become `samples`.
///
/// Both get the same commands, except for the change. From the change on, the baseline has no
/// clients of its own: it gets each request of the changed side, at the same time and the same
/// node. The result does not depend on how the steps are spread over frames.
///
///     ────────┬──────────────┬──────────────┬───────────┬────▶ simulated time
///        settledUntil   baseline's now  changed's now  horizon
///
/// * The `samples` have all values that began before `settledUntil`, except those that were
///   omitted. The screen can therefore show any earlier moment.
/// * The baseline never passes the changed side, or it would miss a request.
/// * Neither side passes `horizon`, so a command after `horizon` leaves the whole pair valid. That
///   is why a copy of the pair can serve as a checkpoint.
///
/// The costs in messages are counted over the *forecast*: the first values after the change, which
/// are simulated even if the user's clock is far from reaching them.
struct PairedRun: Sendable {
    /// Values that began together, with their final records on both sides. If nodes batch, clients
    /// send values in bursts. A sample enters a comparison as a whole, so that no burst is split.
    struct Sample: Sendable {
        /// The records on each side; never empty, and oldest first.
        let records: Pair<[ValueRecord]>
        /// The cost of these and all earlier values, except those for which `isInWarmUp` was true.
        let totals: Pair<SpreadingCost>

        var start: Instant { records.changed[0].requestedAt }
        /// The time of the last delivery in the live run.
        var end: Instant { records.changed.map(\.progressAt).reduce(start, max) }
    }

    /// The simulated time between two looks for finished values.
    private static let slice = TimeSpan.milliseconds(100)
    /// The longest time for which a sample waits for the next value (see `takeSample`).
    private static let longestGap = TimeSpan.seconds(60)
    /// The number of values and the `work` (events and messages) at which the runs are cut short.
    /// They bound the memory, and the time that it takes to catch up after a seek.
    private static let limit = (valueCount: 2_000, work: 4_000_000)
    /// The same limits for the forecast. At 50 values per second, 250 values span 5 seconds.
    private static let forecastLimit = (valueCount: 250, work: 40_000)

    let change: SettingChange
    // The sides are not in a `Pair`, or an unoptimized build would copy both clusters to read one.
    @Indirect private(set) var baseline: ExperimentArm
    @Indirect private(set) var changed: ExperimentArm
    /// The number of the history's commands that have been applied.
    private(set) var commandCount: Int
    /// The end of the present slice. Nothing later has been simulated.
    private(set) var horizon: Instant

    /// The finished values that have met no fault, oldest first.
    private(set) var samples: [Sample] = []
    /// The number of `samples` within the `forecastLimit`.
    private(set) var forecastCount = 0
    /// The start of the first value that has met a fault; nil if none has.
    private(set) var firstOmission: Instant?
    /// True if the runs have stopped at the `limit`, or at a mistake in a protocol file.
    private(set) var isCutShort = false

    /// The time before which every value is in a sample or omitted. It is the start of the oldest
    /// value that is still open or, without such a value, the end of the latest slice.
    private(set) var settledUntil = Instant.zero
    /// True if `forecastCount` stays as it is, unless there are further commands.
    private(set) var isForecastComplete = false
    /// The number of values in `samples`.
    private var valueCount = 0
    /// The `work` from which `limit` and `forecastLimit` count.
    private var workAtChange = 0
    private var workAtForecastStart = 0

    /// Prepares both runs at a moment of `history` before the `change`.
    init(of change: SettingChange, in history: RunHistory) {
        self.change = change
        let scenario = history.run.scenario
        let checkpoint = history.checkpoint(beforeCommand: change.commands.lowerBound)
        // Some settings cannot change during a run. Changing one starts a new run, without a
        // command, and the two sides then differ from their start.
        let isNewRun = change.commands.isEmpty

        // Both sides continue from the checkpoint if they can, and otherwise run from the start. A
        // protocol file (a protocol written in Python) cannot continue: the copies of a node would
        // all share that node's single object in the Python process.
        var start = Instant.zero
        if !isNewRun, scenario.broadcastProtocol.traits.file == nil,
            let watched = checkpoint.run.cluster as? SimulatedCluster
        {
            let arm = ExperimentArm(continuing: watched)
            baseline = arm
            changed = arm
            commandCount = checkpoint.commandCount
            start = watched.now
        } else {
            // Unless the run is new, `scenario` predates the change, which comes as a command.
            let withoutChange = change.difference(in: scenario).scenarios.baseline
            baseline = ExperimentArm(isNewRun ? withoutChange : scenario)
            changed = ExperimentArm(scenario)
            commandCount = 0
        }

        // Round `start` up to a whole number of slices, at least one. The slices then end at the
        // same times, whichever checkpoint the runs have started from.
        let sliceLength = Self.slice.microseconds
        let sliceCount = max(1, (start.microseconds + sliceLength - 1) / sliceLength)
        horizon = .zero + Self.slice * sliceCount
        if isNewRun { beginRecording() }
    }

    /// Does a bounded amount of work. `commands` are those of the history, from its start.
    mutating func step(through commands: [RunHistory.Entry]) {
        advance(through: commands)
        if changed.recorder.isRecording, work - workAtChange > Self.limit.work { isCutShort = true }
    }

    /// Does the first of four things that is due. A side's `run` returns false if it needs more
    /// steps.
    private mutating func advance(through commands: [RunHistory.Entry]) {
        let nextCommand =
            commandCount < commands.count ? commands[commandCount].moment.instant : .distantFuture
        let end = min(nextCommand, horizon)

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
        if nextCommand == end {
            apply(commands[commandCount].liveCommand)
        } else {
            endSlice()
        }
    }

    /// The events and messages so far. Slices count too, so that an idle run reaches the limits.
    ///
    /// The getters here are mutating, or an unoptimized build would copy the clusters.
    private var work: Int {
        mutating get {
            changed.work + baseline.work + Int(horizon.microseconds / Self.slice.microseconds)
        }
    }

    // MARK: Commands

    /// Applies the next command of the history. Before the change, both sides get it unaltered. The
    /// last command of the change starts the recording.
    private mutating func apply(_ command: LiveCommand) {
        let isBeforeChange = commandCount < change.commands.lowerBound
        commandCount += 1
        changed.apply(command)
        if isBeforeChange {
            baseline.apply(command)
            return
        }

        // The command may lead to values that the samples lack.
        isForecastComplete = false
        settledUntil = min(settledUntil, changed.cluster.now)

        // A broadcast reaches the baseline as a request, like those of the clients.
        if case .broadcast = command { return }
        if let counterpart = counterpart(of: command) { baseline.apply(counterpart) }

        // Count the forecast's work afresh. Otherwise the work during a long partition, whose
        // values are all omitted, would use up the forecast's limit.
        workAtForecastStart = work

        let isLastOfChange = commandCount == change.commands.upperBound
        if isLastOfChange {
            // Give the nodes of both sides the same random numbers and align their batch timers, so
            // that the sides do not differ by chance, for example in their gossip peers.
            let twin = changed.cluster
            baseline.cluster.synchronizeNodes(with: twin)
            beginRecording()
        }
    }

    /// Returns what the baseline gets for a `command` that the changed side has just had, from the
    /// change on; nil if it gets nothing.
    private mutating func counterpart(of command: LiveCommand) -> LiveCommand? {
        switch command {
        // The baseline has no clients of its own. A command for a single message names a message of
        // the changed side, which the baseline does not have.
        case .broadcast, .change(.rate), .change(.pace), .message: return nil
        // The baseline keeps the old topology and network.
        case .change(.overlay), .change(.network): return nil
        // It also keeps the old protocol, apart from anti-entropy that both sides get.
        case .change(.broadcastProtocol):
            let difference = change.difference(in: changed.cluster.current)
            let spreading = difference.scenarios.baseline.broadcastProtocol
            let isNew = spreading != baseline.cluster.current.broadcastProtocol
            return isNew ? .change(.broadcastProtocol(spreading)) : nil
        case .change(.nemesis), .partition, .strike, .heal, .healLinks, .restart, .resume:
            return command
        }
    }

    /// Starts the comparison. From now on, the baseline gets its requests from the changed side.
    private mutating func beginRecording() {
        baseline.cluster.dismissClients()
        changed.recorder.isRecording = true
        baseline.recorder.isRecording = true
        workAtChange = work
    }

    // MARK: Samples

    /// Takes the samples that have finished in this slice, and moves the horizon to the next slice.
    private mutating func endSlice() {
        let now = horizon
        horizon = now + Self.slice
        guard changed.cluster.simulation.failure == nil, baseline.cluster.simulation.failure == nil
        else {
            isCutShort = true
            return
        }
        guard changed.recorder.isRecording else { return }

        // The baseline's requests only repeat those of the changed side, so nobody takes them.
        baseline.recorder.requests = []
        changed.giveUpIdleValues(at: now)
        baseline.giveUpIdleValues(at: now)
        while !isCutShort, takeSample(at: now) {}

        // The forecast is complete if it is full, or if no value is open and none is to come.
        if let oldestOpenRecord = changed.recorder.records.first {
            settledUntil = oldestOpenRecord.requestedAt
            isForecastComplete = !hasRoomInForecast
        } else {
            settledUntil = now
            isForecastComplete = !hasRoomInForecast || !expectsRequests
        }
    }

    /// Turns the oldest records into a sample, or omits them. Returns false if they may yet change.
    private mutating func takeSample(at now: Instant) -> Bool {
        guard let start = changed.recorder.records.first?.requestedAt else { return false }
        let end = start + changed.sampleSpan(isFirstSample: samples.isEmpty)
        let count = changed.recorder.records.prefix { $0.requestedAt < end }.count

        // Periodic messages, such as those of anti-entropy, are charged to the newest value. So the
        // cost of a sample keeps growing until a later value begins.
        let hasLaterValue = count < changed.recorder.records.count
        let hasWholeCost = hasLaterValue || !expectsRequests || now > start + Self.longestGap
        guard hasWholeCost, changed.hasSettled(count, at: now), baseline.hasSettled(count, at: now)
        else { return false }

        // Omit the sample if it has met a fault on either side, or if the baseline lacks a value.
        let records = Pair(
            baseline: baseline.takeRecords(count), changed: changed.takeRecords(count))
        let isDisturbed = records.both.joined().contains { $0.outcome == .disturbed }
        guard !isDisturbed, records.baseline.count == count else {
            firstOmission = firstOmission ?? start
            return true
        }
        addSample(of: records, beginningAt: start)
        return true
    }

    /// Appends a sample, and counts it towards the costs, the forecast and the `limit`.
    private mutating func addSample(of records: Pair<[ValueRecord]>, beginningAt start: Instant) {
        // The messages of the warm-up do not count, and do not use up the forecast.
        var totals = samples.last?.totals ?? Pair { _ in SpreadingCost() }
        if isInWarmUp(start) {
            workAtForecastStart = work
        } else {
            for record in records.baseline { totals.baseline.add(record.cost) }
            for record in records.changed { totals.changed.add(record.cost) }
        }

        if hasRoomInForecast { forecastCount = samples.count + 1 }
        samples.append(Sample(records: records, totals: totals))
        valueCount += records.changed.count
        isCutShort = valueCount >= Self.limit.valueCount
    }

    /// Returns true if the messages of a sample that begins at `start` are not typical yet. A
    /// *stream*, in which values follow each other at a short fixed interval, reaches its steady
    /// rate of messages only once its first values have finished.
    private mutating func isInWarmUp(_ start: Instant) -> Bool {
        guard changed.recorder.conditions.isStream else { return false }
        guard let first = samples.first else { return true }
        let firstRecords = first.records.both.joined()
        return firstRecords.contains { record in record.progressAt > start }
    }

    /// True if the forecast has room for more values and more work.
    private var hasRoomInForecast: Bool {
        mutating get {
            let countedValues = samples.last?.totals.changed.valueCount ?? 0
            return countedValues < Self.forecastLimit.valueCount
                && work - workAtForecastStart < Self.forecastLimit.work
        }
    }

    /// True if clients will send more. If they send requests at a rate (`isConcurrent`), that
    /// includes their final reads.
    private var expectsRequests: Bool {
        mutating get {
            let phase = changed.cluster.simulation.phase
            if changed.cluster.simulation.current.workload.isConcurrent {
                return phase != .finished || baseline.cluster.simulation.phase != .finished
            }
            return phase == .operating && changed.cluster.simulation.nextOperation != nil
        }
    }
}

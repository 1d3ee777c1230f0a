/// A copy of the live run and its control, simulated side by side in small steps.
///
/// Both get the same commands, except for the change. From the change on, the control has no
/// clients of its own: it gets each request of the live run, at the same time and the same node.
/// The result does not depend on how the steps are spread over frames.
struct PairedRun: Sendable {
    /// Values that began together, with their final records on both sides. They enter a comparison
    /// together, so that it never has half a burst.
    struct Sample: Sendable {
        let live: [ValueRecord]
        let control: [ValueRecord]
        /// The cost of these and all earlier values, except those of the warm-up.
        let totals: ControlledResult.Costs

        var start: Instant { live[0].requestedAt }
        /// The time of the last delivery in the live run.
        var end: Instant { live.map(\.progressAt).reduce(start, max) }
    }

    /// The simulated time between two looks for finished values.
    private static let slice = TimeSpan.milliseconds(100)
    /// The longest wait for the next value, which ends the cost of a sample.
    private static let longestGap = TimeSpan.seconds(60)
    /// The values and the work, in events and messages, after which the comparison stays as it is.
    /// They bound its memory, and the time that it takes after a seek.
    private static let limit = (valueCount: 2_000, work: 4_000_000)
    /// The same for the values whose messages are counted ahead of the clock. Under the article's
    /// load, they span one whole interval of the usual anti-entropy.
    private static let forecastLimit = (valueCount: 250, work: 40_000)

    let change: SettingChange
    @Indirect private var live: ExperimentArm
    @Indirect private var control: ExperimentArm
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

    /// The start of the oldest value that is neither in a sample nor omitted, or else the time up
    /// to which there is no such value.
    private(set) var settledUntil = Instant.zero
    /// True if `forecastCount` stays as it is, unless there are further commands.
    private(set) var hasForecast = false
    /// The number of values in `samples`.
    private var valueCount = 0
    private var workAtChange = 0
    private var workAtForecastStart = 0

    /// Prepares both runs at a moment of `history` before the `change`.
    init(of change: SettingChange, in history: RunHistory) {
        self.change = change
        let scenario = history.run.scenario
        let checkpoint = history.checkpoint(beforeCommand: change.commands.lowerBound)
        let isNewRun = change.commands.isEmpty

        // Copies of a protocol file's node would compete for one object in the Python process.
        var start = Instant.zero
        if !isNewRun, scenario.broadcastProtocol.traits.file == nil,
            let watched = checkpoint.run.cluster as? SimulatedCluster
        {
            let arm = ExperimentArm(continuing: watched)
            live = arm
            control = arm
            commandCount = checkpoint.commandCount
            start = watched.now
        } else {
            live = ExperimentArm(scenario)
            control = ExperimentArm(isNewRun ? change.undone(in: scenario) : scenario)
            commandCount = 0
        }

        // The slices must be the same from any checkpoint.
        let sliceCount = max(0, start.microseconds - 1) / Self.slice.microseconds + 1
        horizon = .zero + Self.slice * sliceCount
        if isNewRun { beginRecording() }
    }

    /// Does a bounded amount of work. `commands` are those of the history, from its start.
    mutating func step(through commands: [RunHistory.Entry]) {
        let nextCommand =
            commandCount < commands.count ? commands[commandCount].moment.instant : .distantFuture
        let end = min(nextCommand, horizon)

        // The live run goes first, because it makes the requests.
        if let request = live.recorder.requests.first {
            if control.run(until: request.instant) {
                live.recorder.requests.removeFirst()
                control.cluster.repeatRequest(request.operation)
            }
        } else if live.run(until: end), live.recorder.requests.isEmpty, control.run(until: end) {
            if nextCommand == end { apply(commands[commandCount].liveCommand) } else { endSlice() }
        }

        if live.recorder.isRecording, work - workAtChange > Self.limit.work { isCutShort = true }
    }

    /// The events and messages so far. Slices count too, so that an idle run reaches the limits.
    ///
    /// The getters here are mutating, or an unoptimized build would copy the clusters.
    private var work: Int {
        mutating get {
            live.work + control.work + Int(horizon.microseconds / Self.slice.microseconds)
        }
    }

    // MARK: Commands

    private mutating func apply(_ command: LiveCommand) {
        let index = commandCount
        commandCount += 1
        live.apply(command)
        guard index >= change.commands.lowerBound else { return control.apply(command) }

        hasForecast = false
        settledUntil = min(settledUntil, live.cluster.now)
        switch command {
        case .broadcast: return
        // The control has other messages, and it has no clients.
        case .message, .change(.rate), .change(.pace), .change(.overlay), .change(.network): break
        case .change(.broadcastProtocol):
            let spreading = change.undone(in: live.cluster.current).broadcastProtocol
            if spreading != control.cluster.current.broadcastProtocol {
                control.apply(.change(.broadcastProtocol(spreading)))
            }
        case .change(.nemesis), .partition, .strike, .heal, .healLinks, .restart, .resume:
            control.apply(command)
        }

        // A long partition must not use up the forecast.
        workAtForecastStart = work
        if commandCount == change.commands.upperBound {
            // Common random numbers: the nodes of both sides draw the same gossip peers, and their
            // batch timers are aligned.
            let twin = live.cluster
            control.cluster.synchronizeNodes(with: twin)
            beginRecording()
        }
    }

    private mutating func beginRecording() {
        control.cluster.dismissClients()
        live.recorder.isRecording = true
        control.recorder.isRecording = true
        workAtChange = work
    }

    // MARK: Samples

    private mutating func endSlice() {
        let now = horizon
        horizon = now + Self.slice
        guard live.cluster.simulation.failure == nil, control.cluster.simulation.failure == nil
        else { return isCutShort = true }
        guard live.recorder.isRecording else { return }

        control.recorder.requests = []
        live.surveyIdleValues(at: now)
        control.surveyIdleValues(at: now)
        while !isCutShort, takeSample(at: now) {}

        let oldest = live.recorder.records.first?.requestedAt
        settledUntil = oldest ?? now
        hasForecast = !isWithinForecast || (oldest == nil && !expectsRequests)
    }

    private var isWithinForecast: Bool {
        mutating get {
            samples.last?.totals.live.valueCount ?? 0 < Self.forecastLimit.valueCount
                && work - workAtForecastStart < Self.forecastLimit.work
        }
    }

    /// True if clients will send more. Under load, that includes their final reads.
    private var expectsRequests: Bool {
        mutating get {
            let phase = live.cluster.simulation.phase
            if live.cluster.simulation.current.workload.isConcurrent {
                return phase != .finished || control.cluster.simulation.phase != .finished
            }
            return phase == .operating && live.cluster.simulation.nextOperation != nil
        }
    }

    /// The time within which values must begin to be in the next sample. Under a heavy load, the
    /// first sample is larger, because the winner would otherwise change from frame to frame.
    private var sampleSpan: TimeSpan {
        mutating get {
            let workload = live.cluster.simulation.current.workload
            guard samples.isEmpty, workload.isUnderLoad, workload.valueRate >= 10 else {
                return ValuePacer.burst.gap * Int64(Workload.burstSize)
            }
            // Clients at a rate take turns, so all origins need longer to come up.
            return .milliseconds(workload.isConcurrent ? 500 : 200)
        }
    }

    /// Turns the oldest records into a sample, or omits them. Returns false if they may yet change.
    private mutating func takeSample(at now: Instant) -> Bool {
        guard let start = live.recorder.records.first?.requestedAt else { return false }
        let end = start + sampleSpan
        let count = live.recorder.records.prefix { $0.requestedAt < end }.count

        // The newest value pays for the messages of timers until the next value begins.
        let hasWholeCost =
            count < live.recorder.records.count || !expectsRequests || now > start + Self.longestGap
        guard hasWholeCost, live.hasSettled(count, at: now), control.hasSettled(count, at: now)
        else { return false }

        let records = (live: live.takeRecords(count), control: control.takeRecords(count))
        let isDisturbed = (records.live + records.control).contains { $0.outcome == .disturbed }
        guard !isDisturbed, records.control.count == count else {
            firstOmission = firstOmission ?? start
            return true
        }

        var totals = samples.last?.totals ?? ControlledResult.Costs()
        if isInWarmUp(start) {
            workAtForecastStart = work
        } else {
            for record in records.live { totals.live.add(record.cost) }
            for record in records.control { totals.control.add(record.cost) }
        }

        if isWithinForecast { forecastCount = samples.count + 1 }
        samples.append(Sample(live: records.live, control: records.control, totals: totals))
        valueCount += count
        isCutShort = valueCount >= Self.limit.valueCount
        return true
    }

    /// Returns true if the messages of a sample that begins at `start` are not typical yet. A
    /// stream reaches its steady rate of messages only once its first values have finished.
    private mutating func isInWarmUp(_ start: Instant) -> Bool {
        guard live.recorder.conditions.isStream else { return false }
        guard let first = samples.first else { return true }
        return (first.live + first.control).contains { start < $0.progressAt }
    }
}

extension ExperimentArm {
    fileprivate var work: Int {
        mutating get { cluster.simulation.eventCount + cluster.simulation.messageCount }
    }
}

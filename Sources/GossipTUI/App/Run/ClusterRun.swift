import Engine
import Formats
import Lessons

/// A simulated or real cluster, with its history.
///
/// The `history` is the run itself: everything recorded so far, and the *moment shown*, which is
/// earlier than the end after a rewind. `history.run` is the cluster at the moment shown, and
/// `history.live` is the cluster at the end.
///
/// Each of the other parts has one job, and is given the history when it needs it.
///
/// A *protocol file* is a protocol written in Python, whose mistakes can stop the run. When the
/// user saves a new version of that file, the run is replayed with it.
struct ClusterRun: Sendable {
    /// The number of recent values that a snapshot lists, however narrow the screen is.
    private static let minRecentValueCount = 64

    private(set) var history: RunHistory
    /// The real nodes, which are programs under test; nil for a simulated cluster. They are *paced*
    /// if they pause and step with the screen, and otherwise run in real time.
    @Indirect var realCluster: RealCluster?
    /// The commands of a lesson, or of a *race*, where clusters spread values side by side.
    private var script = ScriptedCommands()
    /// Playing and stepping.
    private var stepper = Stepper()
    /// The run before the user rewound and changed it, and the commands of a run that has failed.
    private(set) var branches = Branches()
    /// Measures the effect of the latest change of settings.
    var comparisonRunner = ComparisonRunner()

    private var isSimulated: Bool { realCluster == nil }

    /// True if a lesson gives the run commands at set times.
    private var isScene: Bool { !script.cues.isEmpty }

    /// The settings with which the run began. Commands may have changed them since.
    private var initialScenario: Scenario { history.run.scenario }

    /// True if the scenario calls for a broadcast at its start.
    private var opensWithBroadcast: Bool { initialScenario.firstBroadcast != nil }

    // MARK: Starting

    /// Starts a scene of a lesson: a scenario with *cues*, which are commands at set times.
    init(_ scene: Chapter.Scene) {
        history = RunHistory(scene.scenario)
        script.cues = scene.cues
    }

    /// Starts a scenario. An endless run may open with a broadcast, to show something at once.
    init(_ scenario: Scenario) {
        history = RunHistory(scenario)
        if let broadcast = scenario.firstBroadcastOnDashboard { history.apply(broadcast) }
    }

    /// Restores a saved session at its end.
    init(_ session: Session) {
        history = session.history
        comparisonRunner.facts = session.comparisonFacts

        // A mistake in the protocol file may stop the run before the session's last command. Keep
        // all commands, so that they can be replayed once the user has corrected the file.
        if protocolFailure != nil {
            branches.commandsOfFailedRun = PortableCommands(session, failedIn: history)
        }
    }

    /// Shows a run of real nodes from its start. They may be live, or a recording.
    init(_ nodes: any RealRun) {
        history = RunHistory(nodes.recording)
        realCluster = RealCluster(nodes)
    }

    /// Returns a new run of `scenario`. A scene keeps its cues if at most the seed differs. If the
    /// topology, the batches or the use of TCP (which adds latency) differ, the new run is compared
    /// with this one.
    func restarted(as scenario: Scenario) -> ClusterRun {
        if let realCluster { return ClusterRun(realCluster.nodes.restarted(as: scenario)) }

        // The seed is not a difference to compare.
        let previous = self.scenario.seeded(scenario.seed)
        if isScene, previous == scenario {
            return ClusterRun(Chapter.Scene(name: "", scenario: scenario, cues: script.cues))
        }

        var next = ClusterRun(scenario)
        let difference = ScenarioDifference(from: previous, to: scenario)
        let changesTCP = difference.scenarios.differs { $0.network.opensConnections }
        if difference.changesTopology || difference.changesBatches || changesTCP {
            next.comparisonRunner.facts.predecessor = previous
        }
        return next
    }

    /// Moves the first value of a run that has just started to `origin`. Returns false if the run
    /// does not begin with such a value.
    mutating func moveFirstValue(to origin: NodeID) -> Bool {
        guard isSimulated, !isScene, opensWithBroadcast else { return false }

        history = RunHistory(initialScenario)
        history.apply(.broadcast(at: origin))
        return true
    }

    // MARK: The moment shown

    /// The settings at the moment shown: `initialScenario`, as commands have changed it.
    var scenario: Scenario { history.run.currentScenario }

    var now: Instant { history.run.now }

    /// True if nothing more will happen.
    var isOver: Bool { history.isOver }

    /// The file that defines the protocol at the start; nil for a built-in protocol.
    var protocolFile: ProtocolFile? { initialScenario.protocolFile }

    /// The mistake in that file that has stopped the run at the moment shown; nil if none has.
    var protocolFailure: ProtocolFailure? { history.run.protocolFailure }

    /// Returns the state at the moment shown. It lists the newest values, up to the larger of
    /// `columns` and `minRecentValueCount`, and also has `value` if that is older.
    func snapshot(recentValueCount columns: Int, including value: ValueID? = nil) -> ClusterSnapshot
    {
        var snapshot = history.run.snapshot(newest: max(Self.minRecentValueCount, columns))
        if let value, let oldestRecent = snapshot.recentValues.first,
            value.index < oldestRecent.value.index
        {
            snapshot.followedOlderValue =
                history.run.spreads(of: value.index..<value.index + 1).first
        }

        // A mistake in a protocol file puts the run into the phase `finished`. Hide that, or the
        // screen would present the statistics as final results.
        if protocolFailure != nil { snapshot.phase = .operating }

        // The stable latency is the time after which no read misses a value. Real nodes report it
        // once, for their whole run, so it fits only statistics of the whole run.
        let coversWholeRun = isOver && snapshot.statistics.since == .zero
        if coversWholeRun, let latencies = realCluster?.nodes.stableLatencies {
            snapshot.statistics.stable = latencies
        }
        return snapshot
    }

    /// Compares the run before and after `change`, working while `shouldContinue` returns true.
    mutating func measureChange(
        _ change: LatestChange?, at snapshot: ClusterSnapshot, while shouldContinue: () -> Bool
    ) -> Comparison? {
        comparisonRunner.measure(change, in: history, at: snapshot, while: shouldContinue)
    }

    // MARK: The whole run

    /// The session, from which the whole run can be repeated.
    var session: Session {
        var session = Session(
            scenario: initialScenario, entries: history.entries, end: history.end,
            digest: history.live.digest)
        session.comparisonFacts = comparisonRunner.facts
        return session
    }

    /// The report on everything seen so far.
    var report: RunReport { history.live.finalReport }

    /// The statistics of the run, divided at each change of settings or load, oldest first.
    var stretches: [WatchedRun.Stretch] { history.live.stretches }

    // MARK: Time

    /// Runs to `instant`, or to the end if that comes first.
    mutating func advance(to instant: Instant) { script.advance(&history, to: instant) }

    // A *step* is the way to a `Waypoint`: a time limit, and perhaps an event to stop at before it,
    // the *milestone*. A step may take several frames.

    /// Continues a step while `shouldContinue` returns true, by simulating, or by playing what real
    /// nodes have recorded.
    mutating func advance(to waypoint: Waypoint, while shouldContinue: (_ now: Instant) -> Bool)
        -> StepStatus
    {
        var progress = stepper.advance(
            &history, to: waypoint, following: script, while: shouldContinue)

        // If the recording ends before the limit, paced nodes run the rest with `runRealNodes`.
        if progress == .reachedLimit, hasPacedNodes, now < waypoint.limit { progress = .underWay }
        return progress.status(for: waypoint)
    }

    /// Continues a step beyond the end of the recording, by making paced real nodes run. Do not
    /// call it for a simulated cluster.
    mutating func runRealNodes(to waypoint: Waypoint) -> StepStatus {
        // A *wave* is the messages of one hop, which arrive at nearly the same time. After the
        // first of them, the nodes run on so that the others arrive too.
        let restOfWave = history.waveDuration
        guard let progress = realCluster?.run(to: waypoint, timeAfterMilestone: restOfWave) else {
            return .underWay
        }

        // Record the step, so that a step back can return to its start.
        if progress == .foundMilestone { stepper.recordWaveStep(at: waypoint, now: now) }
        return progress.status(for: waypoint)
    }

    /// Adds the new events of real nodes to the history, and returns descriptions of their new
    /// mistakes. If `isFollowing` is true, a screen at the latest moment moves on with the events.
    mutating func fetchRealNodeEvents(isFollowing: Bool) -> [String] {
        // Move the cluster out while it changes. That leaves only one reference to its recording,
        // which can then grow without being copied.
        guard var real = realCluster.take() else { return [] }
        defer { realCluster = real }
        return real.fetchEvents(&history, isFollowing: isFollowing)
    }

    /// Goes back by a step. Returns false if there was no event to step back to.
    mutating func stepBack(_ unit: StepUnit) -> Bool { stepper.stepBack(&history, by: unit) }

    /// Shows another moment of the part seen so far.
    mutating func seek(to instant: Instant) { history.seek(to: instant) }

    // MARK: Commands

    /// The commands up to the moment shown.
    var pastCommands: ArraySlice<RunHistory.Entry> {
        guard let realCluster else { return history.appliedEntries }
        return realCluster.sentCommands.prefix { $0.moment.instant <= now }
    }

    /// True if the user has given a command.
    var hasUserCommands: Bool { history.entries.contains(where: isByUser) }

    /// Returns true if the user has given the command in `entry`. That is every command except the
    /// broadcast with which the run opens, and the commands of a race or a scene.
    func isByUser(_ entry: RunHistory.Entry) -> Bool {
        !isOpeningBroadcast(entry) && !script.contains(entry)
    }

    /// Returns true if `entry` is the broadcast with which the scenario opens, at whichever node.
    private func isOpeningBroadcast(_ entry: RunHistory.Entry) -> Bool {
        guard entry.liveCommand.isBroadcast, entry.moment.instant == .zero else { return false }
        return entry == history.entries.first && opensWithBroadcast
    }

    /// Applies a command. Returns true if it has replaced the rest of the run, which happens in a
    /// simulation that shows a past moment.
    @discardableResult
    mutating func apply(_ command: LiveCommand) -> Bool {
        guard isSimulated else {
            let moment = history.run.moment
            realCluster?.apply(command, at: moment)
            return false
        }
        branches.prepareForCommand(in: history)
        return history.apply(command)
    }

    /// Broadcasts a value for a race. It does not count as a user command.
    mutating func startRaceValue(at node: NodeID) {
        script.raceTimes.insert(now)
        history.apply(.broadcast(at: node))
    }

    // MARK: Commands to a message

    /// Applies a command to a message, such as dropping it. If the message is no longer in flight,
    /// the run goes back to its sending, and the command replaces the rest of the run from there.
    /// Returns false if there is no moment to go back to, because the message arrived at time zero.
    mutating func alter(_ command: MessageCommand) -> Bool {
        // Process the events that are due now, so that the message's fate is up to date.
        advance(to: now)

        if let number = command.number, let record = history.run.message(number: number) {
            let canStillArrive = record.fate == .inFlight && history.run.phase != .finished
            if !canStillArrive { return alterInPast(record, with: command) }
        }
        apply(.message(command))
        return true
    }

    /// Goes back to the sending of the message in `record`, and applies `command` there. Returns
    /// false if the message was sent and arrived at time zero.
    private mutating func alterInPast(_ record: MessageRecord, with command: MessageCommand) -> Bool
    {
        let sentAt = record.sentAt
        let isInFlightAfterSending = record.endedAt != sentAt
        if isInFlightAfterSending {
            branch(at: sentAt, with: command, thenAdvanceTo: sentAt)
            return true
        }

        // A message without latency is never seen in flight, so the command must come a microsecond
        // before it is sent.
        guard sentAt > .zero else { return false }
        let commandsAtSending = history.entries.filter { $0.moment.instant == sentAt }
        branch(at: sentAt - .microseconds(1), with: command, thenAdvanceTo: sentAt)

        // Branching has discarded those commands, but they may have caused the message. Repeat
        // them, and process the events that they cause at the same instant.
        for entry in commandsAtSending { history.apply(entry.liveCommand) }
        history.advance(to: sentAt)
        return true
    }

    /// Goes back to `instant`, replaces the rest of the run with `command`, and runs to `end`.
    private mutating func branch(
        at instant: Instant, with command: MessageCommand, thenAdvanceTo end: Instant
    ) {
        seek(to: instant)
        apply(.message(command))
        history.advance(to: end)
    }

    // MARK: Replaying

    /// Repeats the whole run with another version of its protocol file, unless cancelled.
    mutating func replay(with file: ProtocolFile, unless isCancelled: () -> Bool) {
        branches.replay(&history, with: file, unless: isCancelled)
        stepper.forgetSteps()
        comparisonRunner.switchProtocolFile(file)
    }

    /// Discards the run that a change in the past has replaced, so that the charts stop showing it.
    mutating func discardEarlierRun() { branches.replaced = nil }
}

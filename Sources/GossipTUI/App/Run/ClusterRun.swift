import Engine
import Formats
import Lessons

/// One run of a simulated or real cluster, which the user can watch, rewind and give commands.
///
/// The screen shows one moment of the run, the *moment shown*. That is the latest moment, unless
/// the user has rewound. Everything that changes the run is in this file. The extensions only read
/// it: `+Details` for the panes, `+Command` for sharing, and the one beside `RealCluster`.
struct ClusterRun: Sendable {
    /// The recorded run. `history.run` is the cluster at the moment shown, and `history.live` is
    /// the cluster at the end of the recording.
    private(set) var history: RunHistory
    /// Nil for a simulated cluster.
    @Indirect private(set) var realCluster: RealCluster?
    /// The timed commands of a lesson or a race.
    private var script = ScriptedCommands()
    private var stepper = Stepper()
    /// The parts of the run that are no longer in `history`: the run before the user rewound and
    /// changed it, and the commands of a run that has failed.
    private(set) var branches = Branches()
    /// Measures the effect of the latest change of settings.
    private(set) var comparisonRunner = ComparisonRunner()

    private var isSimulated: Bool { realCluster == nil }

    /// True if a lesson gives the run commands at set times.
    private var isScene: Bool { !script.cues.isEmpty }

    var initialScenario: Scenario { history.run.scenario }

    /// The settings at the moment shown: `initialScenario`, as commands have changed it.
    var scenario: Scenario { history.run.currentScenario }

    private var opensWithBroadcast: Bool { initialScenario.firstBroadcastOnDashboard != nil }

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

    /// Simulates a saved session up to its end.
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

    func restarted(as newScenario: Scenario) -> ClusterRun {
        if let realCluster { return ClusterRun(realCluster.nodes.restarted(as: newScenario)) }

        // A new seed does not count as a change of settings, so give both scenarios the same one.
        let oldScenario = scenario.seeded(newScenario.seed)

        // A scene keeps its cues if its settings stay the same.
        if isScene, oldScenario == newScenario {
            return ClusterRun(Chapter.Scene(name: "", scenario: newScenario, cues: script.cues))
        }

        var newRun = ClusterRun(newScenario)
        if Self.isWorthComparing(ScenarioDifference(from: oldScenario, to: newScenario)) {
            newRun.comparisonRunner.facts.predecessor = oldScenario
        }
        if oldScenario.broadcastProtocol.rule == newScenario.broadcastProtocol.rule {
            newRun.comparisonRunner.batchingsOfReplacedRuns =
                comparisonRunner.batchingsOfReplacedRuns
                + CommandSummary(pastCommands, in: initialScenario, after: nil).batchings
        }
        return newRun
    }

    /// Returns true if the screen should compare a new run with the old one: if the topology, the
    /// batches or the use of TCP (which adds latency) differ.
    private static func isWorthComparing(_ difference: ScenarioDifference) -> Bool {
        let changesTCP = difference.scenarios.differs { $0.network.opensConnections }
        return difference.changesTopology || difference.changesBatches || changesTCP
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

    var now: Instant { history.run.now }

    var isOver: Bool { history.isOver }

    /// The file that defines the protocol at the start; nil for a built-in protocol.
    var protocolFile: ProtocolFile? { initialScenario.protocolFile }

    /// The mistake in that file that has stopped the run at the moment shown; nil if none has.
    var protocolFailure: ProtocolFailure? { history.run.protocolFailure }

    mutating func measureChange(
        _ change: LatestChange?, at snapshot: ClusterSnapshot, while shouldContinue: () -> Bool
    ) -> Comparison? {
        comparisonRunner.measure(change, in: history, at: snapshot, while: shouldContinue)
    }

    /// Ends the comparison of `change` for good.
    mutating func closeComparison(of change: ChangeID) {
        comparisonRunner.facts.closedChange = change
    }

    // MARK: Time

    /// Runs to `instant`, or to the end if that comes first.
    mutating func advance(to instant: Instant) { script.advance(&history, to: instant) }

    /// Adds the new events of real nodes to the history, and returns descriptions of their new
    /// mistakes. If `isFollowing` is true, a screen at the latest moment moves on with the events.
    mutating func fetchRealNodeEvents(isFollowing: Bool) -> [String] {
        // Move the cluster out while it changes. That leaves only one reference to its recording,
        // which can then grow without being copied.
        guard var real = realCluster.take() else { return [] }
        defer { realCluster = real }
        return real.fetchEvents(&history, isFollowing: isFollowing)
    }

    /// Sets the speed of real nodes, if there are any. A speed of 0 pauses them.
    mutating func setSpeedOfRealNodes(thousandthsOfRealTime speed: Int, stopAtMistake: Bool) {
        realCluster?.setSpeed(thousandthsOfRealTime: speed, stopAtMistake: stopAtMistake)
    }

    /// Shows another moment of the part seen so far.
    mutating func seek(to instant: Instant) { history.seek(to: instant) }

    // MARK: Commands

    /// The commands up to the moment shown.
    var pastCommands: ArraySlice<RunHistory.Entry> {
        guard let realCluster else { return history.appliedEntries }
        return realCluster.sentCommands.prefix { $0.moment.instant <= now }
    }

    var hasUserCommands: Bool { history.entries.contains(where: isByUser) }

    /// Returns true if the user has given the command in `entry`. That is every command except the
    /// broadcast with which the run opens, and the commands of a race or a scene.
    func isByUser(_ entry: RunHistory.Entry) -> Bool {
        !isOpeningBroadcast(entry) && !script.contains(entry)
    }

    private func isOpeningBroadcast(_ entry: RunHistory.Entry) -> Bool {
        guard entry.command.isBroadcast, entry.moment.instant == .zero else { return false }
        return entry == history.entries.first && opensWithBroadcast
    }

    /// Applies a command. Returns true if it has replaced the rest of the run, which happens in a
    /// simulation that shows a past moment.
    @discardableResult
    mutating func apply(_ command: ClusterCommand) -> Bool {
        guard isSimulated else {
            let moment = history.run.moment
            realCluster?.apply(command, at: moment)
            return false
        }
        branches.prepareForCommand(in: history)
        return history.apply(command)
    }

    /// The broadcast does not count as a user command.
    mutating func startRaceValue(at node: NodeID) {
        script.raceTimes.insert(now)
        history.apply(.broadcast(at: node))
    }

    // MARK: Replaying

    /// Repeats the whole run with another version of its protocol file, unless cancelled.
    mutating func replay(with file: ProtocolFile, unless isCancelled: () -> Bool) {
        branches.replay(&history, with: file, unless: isCancelled)
        stepper.forgetSteps()
        comparisonRunner.switchProtocolFile(file)
    }

    mutating func discardEarlierRun() { branches.replaced = nil }

    // MARK: Steps

    /// Continues a step to `waypoint` while `shouldContinue` returns true, by simulating, or by
    /// playing what real nodes have recorded.
    mutating func advance(to waypoint: Waypoint, while shouldContinue: (_ now: Instant) -> Bool)
        -> StepStatus
    {
        let progress = stepper.advance(
            &history, to: waypoint, following: script, while: shouldContinue)

        // The stepper also reports `reachedLimit` if a recording ends before the time limit. With
        // paced nodes the step then goes on, and `runRealNodes` runs the remainder.
        let hasRecordingEndedEarly = progress == .reachedLimit && now < waypoint.limit
        if hasRecordingEndedEarly, hasPacedNodes { return .underWay }
        return progress.status(for: waypoint)
    }

    /// Continues a step beyond the end of the recording, by making paced real nodes run.
    mutating func runRealNodes(to waypoint: Waypoint) -> StepStatus {
        // After any milestone, the nodes run on briefly, so that the rest of its wave arrives too.
        let restOfWave = history.waveDuration
        guard let progress = realCluster?.run(to: waypoint, timeAfterMilestone: restOfWave) else {
            preconditionFailure("A simulated cluster has no real nodes to run.")
        }

        if progress == .foundMilestone { stepper.recordWaveStep(at: waypoint, now: now) }
        return progress.status(for: waypoint)
    }

    /// Goes back by a step. Returns false if there was no event to step back to.
    mutating func stepBack(_ unit: StepUnit) -> Bool { stepper.stepBack(&history, by: unit) }

    // MARK: Altering a message

    // A command that drops, delays or duplicates a message works on a message in flight. If the
    // user picks a message whose flight is over, the run goes back to its sending, and the command
    // replaces the rest of the run from there.

    /// Applies a command to a message. Returns false if there is no moment to go back to, because
    /// the message arrived at time zero.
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
        let hadLatency = record.endedAt != sentAt
        guard hadLatency else { return alterBeforeSending(at: sentAt, with: command) }

        seek(to: sentAt)
        apply(.message(command))
        processEvents(dueBy: sentAt)
        return true
    }

    /// Applies `command` a microsecond before `sentAt`, for a message that had no latency and so
    /// was never seen in flight. Returns false if there is no such earlier moment.
    private mutating func alterBeforeSending(at sentAt: Instant, with command: MessageCommand)
        -> Bool
    {
        guard sentAt > .zero else { return false }

        // Replacing the rest of the run discards these commands, which may have caused the message.
        let commandsAtSending = history.entries.filter { $0.moment.instant == sentAt }

        seek(to: sentAt - .microseconds(1))
        apply(.message(command))
        processEvents(dueBy: sentAt)

        for entry in commandsAtSending { history.apply(entry.command) }
        processEvents(dueBy: sentAt)
        return true
    }

    /// Processes the events up to and including `instant`, which may be the present instant.
    private mutating func processEvents(dueBy instant: Instant) { history.advance(to: instant) }

    // MARK: Snapshots

    /// The number of recent values that a snapshot lists, even if fewer are asked for.
    private static let minRecentValueCount = 64

    /// Returns the state at the moment shown. It lists the newest values, up to the larger of
    /// `recentValueCount` and `minRecentValueCount`, and also has `value` if that is older.
    func snapshot(recentValueCount: Int, including value: ValueID? = nil) -> ClusterSnapshot {
        var snapshot = history.run.snapshot(newest: max(Self.minRecentValueCount, recentValueCount))
        if let value, let oldestRecent = snapshot.recentValues.first,
            value.index < oldestRecent.value.index
        {
            snapshot.followedOlderValue =
                history.run.spreads(of: value.index..<value.index + 1).first
        }

        // A mistake in a protocol file puts the run into the phase `finished`. Hide that, or the
        // screen would present the statistics as final results.
        if protocolFailure != nil { snapshot.phase = .operating }

        // Real nodes report the stable latency once, for their whole run, so it fits only
        // statistics of all of it.
        let coversWholeRun = isOver && snapshot.statistics.since == .zero
        if coversWholeRun, let latencies = realCluster?.nodes.stableLatencies {
            snapshot.statistics.stable = latencies
        }
        return snapshot
    }

    // MARK: The whole run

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
}

import Engine
import Formats
import Lessons

/// A simulated or real cluster, with its history.
///
/// The `history` is the run itself: everything recorded so far, and the *moment shown*, which is
/// earlier than the end after a rewind. Each of the other parts has one job, and is given the
/// history when it needs it. `Clusters` holds one `ClusterRun`, or several in a race.
struct ClusterRun: Sendable {
    private(set) var history: RunHistory
    /// The real nodes; nil for a simulated cluster.
    @Indirect var realCluster: RealCluster?
    /// The commands of a lesson or a race.
    private var script = ScriptedCommands()
    /// Playing and stepping.
    private var stepper = Stepper()
    /// The run that a change in the past has replaced.
    private(set) var branches = Branches()
    /// The effect of the latest change.
    var comparisons = ComparisonRunner()

    // MARK: Starting

    /// Starts a scene of the lesson.
    init(_ scene: Chapter.Scene) {
        history = RunHistory(scene.scenario)
        script.cues = scene.cues
    }

    /// Starts a scenario.
    init(_ scenario: Scenario) {
        history = RunHistory(scenario)
        if let broadcast = scenario.openingBroadcast { history.apply(broadcast) }
    }

    /// Restores a saved session at its end.
    init(_ session: Session) {
        history = session.history
        comparisons.facts = session.comparisonFacts
        if failure != nil { branches.unfinished = PortableCommands(session, failedIn: history) }
    }

    /// Shows real nodes; a recorded run from its start.
    init(_ nodes: any RealRun) {
        history = RunHistory(nodes.recording)
        realCluster = RealCluster(nodes)
    }

    /// Returns a new run of `scenario`.
    ///
    /// If only the seed differs, the commands of a scene are kept. If the topology, the batches or
    /// the use of TCP differ, the new run keeps this run's scenario as its `predecessor`, to be
    /// compared with it. TCP counts because it acts as another latency.
    func restarted(as scenario: Scenario) -> ClusterRun {
        if let nodes { return ClusterRun(nodes.restarted(as: scenario)) }

        // The seed is not a difference to compare.
        let previous = self.scenario.seeded(scenario.seed)
        if !script.cues.isEmpty, previous == scenario {
            return ClusterRun(Chapter.Scene(name: "", scenario: scenario, cues: script.cues))
        }

        var next = ClusterRun(scenario)
        let difference = ScenarioDifference(from: previous, to: scenario)
        let changesTCP = difference.scenarios.differs { $0.network.opensConnections }
        if difference.changesTopology || difference.changesBatches || changesTCP {
            next.comparisons.facts.predecessor = previous
        }
        return next
    }

    /// Moves the first value of a run that has just started to `origin`. Returns false if the run
    /// does not begin with such a value.
    mutating func moveFirstValue(to origin: NodeID) -> Bool {
        let scenario = history.run.scenario
        guard nodes == nil, script.cues.isEmpty, scenario.firstBroadcast != nil else {
            return false
        }
        history = RunHistory(scenario)
        history.apply(.broadcast(at: origin))
        return true
    }

    // MARK: The moment shown

    var scenario: Scenario { history.run.currentScenario }

    var now: Instant { history.run.now }

    /// True if nothing more will happen.
    var isOver: Bool { history.isOver }

    /// The file that defines the protocol at the start; nil for a built-in protocol.
    var protocolFile: ProtocolFile? { history.run.scenario.protocolFile }

    /// The mistake in that file that has stopped the run at the moment shown.
    var failure: ProtocolFailure? { history.run.failure }

    /// Returns a snapshot with as many of the newest values as `columns` can show, and `value`.
    func snapshot(columns: Int, including value: ValueID? = nil) -> ClusterSnapshot {
        var snapshot = history.run.snapshot(newest: max(64, columns))
        let oldestIndex = snapshot.recentValues.first?.value.index ?? 0
        if let value, value.index < oldestIndex {
            snapshot.olderValue = history.run.spreads(of: value.index..<value.index + 1).first
        }

        // The figures of a run that has failed are not final.
        if failure != nil { snapshot.phase = .operating }

        // For real nodes, stable latency can be computed only from the replies to clients.
        if isOver, snapshot.statistics.since == .zero, let latencies = nodes?.stableLatencies {
            snapshot.statistics.stable = latencies
        }
        return snapshot
    }

    /// Returns the comparison of `change`, as `ComparisonRunner.measure` does.
    mutating func measure(
        _ change: LatestChange?, at snapshot: ClusterSnapshot, while shouldContinue: () -> Bool
    ) -> Comparison? {
        comparisons.measure(change, in: history, at: snapshot, while: shouldContinue)
    }

    // MARK: The whole run

    /// The session, from which the whole run can be repeated.
    var session: Session {
        var session = Session(
            scenario: history.run.scenario, entries: history.entries, end: history.end,
            digest: history.live.digest)
        session.comparisonFacts = comparisons.facts
        return session
    }

    /// The report on everything seen so far.
    var report: RunReport { history.live.finalReport }

    /// The statistics of everything seen so far, oldest first.
    var stretches: [WatchedRun.Stretch] { history.live.stretches }

    // MARK: Time

    /// Runs to `instant`, or to the end if that comes first.
    mutating func advance(to instant: Instant) { script.advance(&history, to: instant) }

    /// Runs towards `waypoint` in slices, while `shouldContinue` returns true. Returns nil if the
    /// waypoint is not reached yet; otherwise true if its event occurred or it has no event.
    mutating func advance(to waypoint: Waypoint, while shouldContinue: (_ now: Instant) -> Bool)
        -> Bool?
    {
        let outcome = stepper.advance(
            &history, to: waypoint, following: script, while: shouldContinue)

        // If the recording ends before the waypoint, real nodes run the remaining time themselves.
        let hasFoundEvent = waypoint.milestone != nil && outcome == true
        return isPaced && now < waypoint.limit && !hasFoundEvent ? nil : outcome
    }

    /// Runs real nodes to `waypoint`. Returns nil until they get there; then true, or false if the
    /// awaited event did not occur.
    mutating func runNodes(to waypoint: Waypoint) -> Bool? {
        let rest = history.waveSpan
        guard let isReached = realCluster?.run(to: waypoint, rest: rest) else { return nil }
        if isReached { stepper.noteArrival(at: waypoint, now: now) }
        return isReached || waypoint.milestone == nil
    }

    /// Fetches the new events of real nodes, as `RealCluster.refresh` does.
    mutating func refresh(isFollowing: Bool) -> [String] {
        guard var real = realCluster.take() else { return [] }
        defer { realCluster = real }
        return real.refresh(&history, isFollowing: isFollowing)
    }

    /// Goes back by a step, as `Stepper.stepBack` does.
    mutating func stepBack(_ unit: StepUnit) -> Bool { stepper.stepBack(&history, by: unit) }

    /// Shows another moment of the part seen so far.
    mutating func seek(to instant: Instant) { history.seek(to: instant) }

    // MARK: Commands

    /// The commands up to the moment shown.
    var pastCommands: ArraySlice<RunHistory.Entry> {
        realCluster?.sentCommands.prefix { $0.moment.instant <= now } ?? history.appliedEntries
    }

    /// True if the user has given a command.
    var hasUserCommands: Bool { history.entries.contains(where: isByUser) }

    /// Returns false for the first broadcast, and for the commands of a race or a scene.
    func isByUser(_ entry: RunHistory.Entry) -> Bool {
        let isFirstBroadcast =
            entry.liveCommand.isBroadcast && entry.moment.instant == .zero
            && entry == history.entries.first && history.run.scenario.firstBroadcast != nil
        return !isFirstBroadcast && !script.contains(entry)
    }

    /// Applies a command. At a past moment, this replaces the rest of the run, and returns true.
    @discardableResult
    mutating func apply(_ command: LiveCommand) -> Bool {
        if realCluster != nil {
            let moment = history.run.moment
            realCluster?.apply(command, at: moment)
            return false
        }
        branches.prepareForCommand(in: history)
        return history.apply(command)
    }

    /// Applies a command to a message. If the message has arrived, the run goes back to its sending
    /// and branches there. Returns false if there is no moment before its arrival.
    mutating func alter(_ command: MessageCommand) -> Bool {
        // Process the events that are due now, so that the message's fate is up to date.
        advance(to: now)

        if let record = command.number.flatMap(history.run.message(number:)),
            record.fate != .inFlight || history.run.phase == .finished
        {
            return alterInPast(record, with: command)
        }
        apply(.message(command))
        return true
    }

    /// Goes back to the sending of the message in `record`, and applies `command` there. Returns
    /// false if the message was sent and arrived at time zero.
    private mutating func alterInPast(_ record: MessageRecord, with command: MessageCommand) -> Bool
    {
        // A message without latency is never seen in flight, so the command must come a microsecond
        // before it.
        let isInstant = record.endedAt == record.sentAt
        guard !isInstant || record.sentAt > .zero else { return false }

        // Branching there loses the commands that may have caused the message. They are repeated.
        let causes = history.entries.filter { isInstant && $0.moment.instant == record.sentAt }

        seek(to: record.sentAt - .microseconds(isInstant ? 1 : 0))
        apply(.message(command))
        history.advance(to: record.sentAt)
        for entry in causes { history.apply(entry.liveCommand) }
        history.advance(to: record.sentAt)
        return true
    }

    /// Broadcasts a value for a race. It does not count as a user command.
    mutating func startValue(at node: NodeID) {
        script.raceTimes.insert(now)
        history.apply(.broadcast(at: node))
    }

    /// Repeats the whole run with another version of its protocol file, as `Branches.replay` does.
    mutating func replay(with file: ProtocolFile, unless isCancelled: () -> Bool) {
        branches.replay(&history, with: file, unless: isCancelled)
        stepper.forgetSteps()
        comparisons.adopt(file)
    }

    /// Hides the run before the latest change in the past.
    mutating func hideEarlierRun() { branches.replaced = nil }
}

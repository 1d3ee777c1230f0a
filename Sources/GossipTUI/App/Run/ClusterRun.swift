import Engine
import Formats
import Lessons

/// One run of a simulated or real cluster, which the user can watch, rewind and give commands.
///
/// The screen shows one moment of the run, the *moment shown*. That is the latest moment, unless
/// the user has rewound.
///
/// A *protocol file* is a protocol written in Python, whose mistakes can stop the run. When the
/// user saves a new version of that file, the run is replayed with it.
struct ClusterRun: Sendable {
    /// The recorded run. `history.run` is the cluster's state at the moment shown.
    var history: RunHistory
    /// The real nodes, which are programs under test; nil for a simulated cluster.
    @Indirect var realCluster: RealCluster?
    /// The commands of a lesson, or of a *race*, where clusters spread values side by side.
    var script = ScriptedCommands()
    /// Moves `history` by steps, forward and back.
    var stepper = Stepper()
    /// The parts of the run that are no longer in `history`: the run before the user rewound and
    /// changed it, and the commands of a run that has failed.
    private(set) var branches = Branches()
    /// Measures the effect of the latest change of settings.
    var comparisonRunner = ComparisonRunner()

    private var isSimulated: Bool { realCluster == nil }

    /// True if a lesson gives the run commands at set times.
    private var isScene: Bool { !script.cues.isEmpty }

    /// The settings with which the run began.
    var initialScenario: Scenario { history.run.scenario }

    /// The settings at the moment shown: `initialScenario`, as commands have changed it.
    var scenario: Scenario { history.run.currentScenario }

    /// True if the scenario calls for a broadcast at its start.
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

    /// Returns a new run of `newScenario`.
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

    /// True if nothing more will happen.
    var isOver: Bool { history.isOver }

    /// The file that defines the protocol at the start; nil for a built-in protocol.
    var protocolFile: ProtocolFile? { initialScenario.protocolFile }

    /// The mistake in that file that has stopped the run at the moment shown; nil if none has.
    var protocolFailure: ProtocolFailure? { history.run.protocolFailure }

    /// Compares the run before and after `change`, working while `shouldContinue` returns true.
    mutating func measureChange(
        _ change: LatestChange?, at snapshot: ClusterSnapshot, while shouldContinue: () -> Bool
    ) -> Comparison? {
        comparisonRunner.measure(change, in: history, at: snapshot, while: shouldContinue)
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

    // MARK: Replaying

    /// Repeats the whole run with another version of its protocol file, unless cancelled.
    mutating func replay(with file: ProtocolFile, unless isCancelled: () -> Bool) {
        branches.replay(&history, with: file, unless: isCancelled)
        stepper.forgetSteps()
        comparisonRunner.switchProtocolFile(file)
    }

    /// Removes from the charts the run that a replay or a change in the past has replaced.
    mutating func discardEarlierRun() { branches.replaced = nil }
}

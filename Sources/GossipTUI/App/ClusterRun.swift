import Engine
import Formats
import Lessons

/// A simulated or real cluster, with its history.
struct ClusterRun: Sendable {
    private(set) var history: RunHistory
    /// The run before the latest change in the past, or of its protocol file; nil if there is none.
    @Indirect private(set) var replaced: (run: WatchedRun, statistics: RunFigures, fork: Instant)?
    /// The commands that a failure has kept from running to their end; nil if there are none.
    private var unfinished: PortableCommands?

    /// The real nodes that are shown; nil for a simulated cluster.
    @Indirect var nodes: (any RealRun)?
    /// The target of their step in progress; nil if there is no step.
    private var goal: Waypoint?

    /// The start and end times of the latest wave steps, for stepping back.
    private var steps: [(start: Instant, end: Instant)] = []

    /// Commands that a chapter of the lesson runs at set times, in order.
    private var cues: [Chapter.Cue] = []

    /// The times at which a race has started values.
    private var raceTimes: Set<Instant> = []

    /// The scenario of the run that this run replaced, to get another topology or other batches.
    @Indirect private(set) var predecessor: Scenario?
    /// The experiment of the open comparison; nil if there is none.
    @Indirect var experiment: ControlledExperiment?
    /// The change whose comparison the user has closed.
    var closedChange: LatestChange.ID?
    /// The commands that real nodes were given. Their history has only the effects.
    private var sentCommands: [RunHistory.Entry] = []

    /// Starts a scene of the lesson.
    init(_ scene: Chapter.Scene) {
        history = RunHistory(scene.scenario)
        cues = scene.cues
    }

    /// Starts a scenario.
    init(_ scenario: Scenario) {
        history = RunHistory(scenario)
        if let broadcast = scenario.openingBroadcast { history.apply(broadcast) }
    }

    /// Restores a saved session at its end.
    init(_ session: Session) {
        history = session.history
        if failure != nil { unfinished = PortableCommands(session, failedIn: history) }
    }

    /// Shows real nodes; a recorded run from its start.
    init(_ nodes: any RealRun) {
        history = RunHistory(nodes.recording)
        self.nodes = nodes
    }

    /// Starts `scenario`. If only the seed differs, the commands of a scene are kept.
    func restarted(as scenario: Scenario) -> ClusterRun {
        if let nodes { return ClusterRun(nodes.restarted(as: scenario)) }
        var previous = self.scenario
        previous.seed = scenario.seed
        if !cues.isEmpty, previous == scenario {
            return ClusterRun(Chapter.Scene(name: "", scenario: scenario, cues: cues))
        }

        var next = ClusterRun(scenario)
        let isVariation =
            previous.overlay.unseeded != scenario.overlay.unseeded
            || previous.broadcastProtocol.batching != scenario.broadcastProtocol.batching
        if isVariation { next.predecessor = previous }
        return next
    }

    /// Moves the first value of a run that has just started to `origin`. Returns false if the run
    /// does not begin with such a value.
    mutating func moveFirstValue(to origin: NodeID) -> Bool {
        let scenario = history.run.scenario
        guard nodes == nil, cues.isEmpty, scenario.firstBroadcast != nil else { return false }
        history = RunHistory(scenario)
        history.apply(.broadcast(at: origin))
        return true
    }

    /// The file that defines the protocol at the start; nil for a built-in protocol.
    var protocolFile: ProtocolFile? { history.run.scenario.protocolFile }

    /// The mistake in that file that has stopped the run at the moment shown.
    var failure: ProtocolFailure? { history.run.failure }

    /// Repeats the whole run with another version of its protocol file, until `isCancelled` returns
    /// true. The moment shown becomes the earlier run, unless that has failed.
    mutating func replay(with file: ProtocolFile, unless isCancelled: () -> Bool) {
        let commands = unfinished ?? PortableCommands(history)
        let previous = history.run
        if failure == nil {
            let statistics = previous.snapshot(newest: 0).statistics
            replaced = statistics.deliveries.count > 0 ? (previous, statistics, .zero) : nil
        }

        history = commands.history(
            of: previous.scenario.replacingProtocolFile(with: file), unless: isCancelled)
        steps = []
        experiment = nil
        unfinished = failure == nil ? nil : commands
    }

    /// True if real nodes are running, and so may produce events while the screen is paused.
    var hasRunningNodes: Bool { nodes?.isRunning ?? false }

    /// True if real nodes run at the speed of the screen.
    var isPaced: Bool { nodes.map { $0.isRunning && $0.isPaced } ?? false }

    /// True if the screen shows the present of nodes that run at its speed.
    var isFollowingNodes: Bool { isPaced && history.isLive }

    /// Sets the speed of real nodes, in thousandths of real time. 0 pauses them.
    mutating func runNodes(atThousandths speed: Int, stopAtMistake: Bool) {
        goal = nil
        nodes?.run(atThousandths: speed, stopAtMistake: stopAtMistake)
    }

    /// Runs real nodes to `waypoint`. Returns nil until they get there; then true, or false if the
    /// awaited event did not occur.
    mutating func runNodes(to waypoint: Waypoint) -> Bool? {
        guard waypoint == goal else {
            goal = waypoint
            let (rest, hasValues) = (waveSpan, nodes?.recording.hasValues ?? false)
            nodes?.beginStep(until: waypoint.limit, rest: rest) {
                waypoint.milestone?.isReached(by: $0, hasValues: hasValues) ?? false
            }
            return nil
        }
        guard let isReached = nodes?.hasReachedStep else { return nil }
        if isReached && waypoint.milestone == .wave { recordStep(from: waypoint.start ?? now) }
        return isReached || waypoint.milestone == nil
    }

    /// True if the nodes are a program that the user can rebuild and restart.
    var canBeRebuilt: Bool { nodes?.canBeRebuilt ?? false }

    /// Fetches the new events of real nodes, and returns new mistakes. If `isFollowing` is true and
    /// the screen showed the latest moment, advances to the new latest moment.
    mutating func refresh(isFollowing: Bool) -> [String] {
        guard let mistakes = nodes?.takeUpdates(), let recording = nodes?.recording else {
            return []
        }
        let wasLatest = history.isLive
        history.learn(of: recording)
        if wasLatest && isFollowing { history.advance(to: recording.end) }
        history.forgetOldest(keepingBytes: 24_000_000)
        let firstKept = history.beginning.eventCount
        nodes?.forget(before: firstKept)
        return mistakes
    }

    /// The folder of a run of real nodes; nil for a simulated cluster.
    var store: String? { nodes?.store }

    /// The session, from which the whole run can be repeated.
    var session: Session {
        Session(
            scenario: history.run.scenario, entries: history.entries, end: history.end,
            digest: history.live.digest)
    }

    /// The report on everything seen so far.
    var report: RunReport { history.live.finalReport }

    /// The statistics of everything seen so far, oldest first.
    var stretches: [WatchedRun.Stretch] { history.live.stretches }

    /// The scenario at the moment shown.
    var scenario: Scenario { history.run.currentScenario }

    var now: Instant { history.run.now }

    /// Runs towards `waypoint` in slices, while `shouldContinue` returns true. Returns nil if the
    /// waypoint is not reached yet; otherwise true if its event occurred or it has no event.
    mutating func advance(to waypoint: Waypoint, while shouldContinue: (_ now: Instant) -> Bool)
        -> Bool?
    {
        // Real nodes cannot be run ahead of their recording.
        let end = nodes == nil ? waypoint.limit : min(waypoint.limit, history.end.instant)
        while now < end && !isOver {
            let limit = min(end, now + slice)
            if let milestone = waypoint.milestone {
                if step(to: milestone, until: limit) {
                    if milestone == .wave { recordStep(from: waypoint.start ?? now) }
                    return true
                }
            } else {
                advance(to: limit)
            }
            guard shouldContinue(now) else {
                slice = max(Self.slices.lowerBound, .microseconds(slice.microseconds / 4))
                return nil
            }
            slice = min(Self.slices.upperBound, slice * 2)
        }
        // Real nodes run the remaining time themselves.
        if isPaced && now < waypoint.limit { return nil }
        return waypoint.milestone == nil
    }

    /// The simulated time between calls of `shouldContinue`. It shrinks when the cluster is busy.
    private var slice = Self.slices.lowerBound
    private static let slices = TimeSpan.microseconds(50)...TimeSpan.milliseconds(20)

    /// True if nothing more will happen.
    var isOver: Bool { history.isLive && history.run.phase == .finished }

    /// Runs to `instant`, or to the end if that comes first.
    mutating func advance(to instant: Instant) {
        while let cue = nextCue, cue.instant <= instant {
            history.advance(to: cue.instant)
            history.apply(cue.command)
        }
        history.advance(to: instant)
    }

    /// The next cue not yet applied; nil if there is none or the run is over.
    private var nextCue: Chapter.Cue? {
        guard !isOver, !cues.isEmpty else { return nil }
        var count = 0
        for entry in history.entries where count < cues.count && cues[count].isApplied(by: entry) {
            count += 1
        }
        return count < cues.count ? cues[count] : nil
    }

    /// True if the user has given a command.
    var hasUserCommands: Bool { history.entries.contains(where: isByUser) }

    /// Returns false for the first broadcast, and for the commands of a race or a scene.
    func isByUser(_ entry: RunHistory.Entry) -> Bool {
        if case .broadcast = entry.liveCommand, entry.moment.instant == .zero,
            entry == history.entries.first, history.run.scenario.firstBroadcast != nil
        {
            return false
        }
        return !raceTimes.contains(entry.moment.instant)
            && !cues.contains { $0.isApplied(by: entry) }
    }

    /// The commands up to the moment shown.
    var pastCommands: ArraySlice<RunHistory.Entry> {
        nodes == nil ? history.appliedEntries : sentCommands.prefix { $0.moment.instant <= now }
    }

    /// Runs to the next event of this kind, to `limit` or to the next cue; true if the event
    /// occurred.
    private mutating func step(to milestone: StepUnit, until limit: Instant) -> Bool {
        let cue = nextCue.flatMap { $0.instant <= limit ? $0 : nil }
        let limit = cue?.instant ?? limit
        if milestone == .wave, history.stepToNews(until: limit) {
            advance(to: now + waveSpan)
            return true
        }
        if case .single(let event) = milestone, history.step(to: event, until: limit) {
            return true
        }
        if case .upload(let node) = milestone {
            if history.stepToUpload(by: node, until: limit) { return true }
            advance(to: limit)
            return false
        }
        advance(to: limit)
        // The cue's command is an event as well.
        return cue != nil && milestone != .delivery && milestone != .batch
    }

    /// The time in which the messages of one wave arrive: less than a hop.
    private var waveSpan: TimeSpan {
        let hop = scenario.network.meanLatencies.lowerBound
        return max(.milliseconds(1), .microseconds(hop.microseconds / 4))
    }

    /// Records a step that began at `start`, so that a step back returns there.
    private mutating func recordStep(from start: Instant) {
        if start < now { steps = steps.suffix(999) + [(start, now)] }
    }

    /// Goes back by a step, at most to the start. Returns false and stays if there was no such
    /// event in the 30 s before.
    mutating func stepBack(_ unit: StepUnit) -> Bool {
        switch unit {
        case .wave, .upload: return stepBackOneWave()
        case .single(let event):
            return history.stepBack(to: event, since: now - StepUnit.maxSearchSpan)
        case .time(let span):
            history.seek(to: max(.zero, now - span))
            return true
        }
    }

    /// Goes back to the start of the latest step, or else to the previous wave.
    private mutating func stepBackOneWave() -> Bool {
        if let last = steps.last, last.end == now {
            steps.removeLast()
            history.seek(to: last.start)
            return true
        }
        let here = now
        let limit = here - StepUnit.maxSearchSpan
        guard history.stepBackToNews(since: limit) else { return false }
        if here - now <= waveSpan {
            history.seek(to: max(.zero, now - waveSpan))
            if !history.stepBackToNews(since: limit) { history.seek(to: .zero) }
        }
        if now > .zero { history.seek(to: now + waveSpan) }
        return true
    }

    /// Shows another moment of the part seen so far.
    mutating func seek(to instant: Instant) { history.seek(to: instant) }

    /// Applies a command. At a past moment, this replaces the rest of the run, and returns true.
    @discardableResult
    mutating func apply(_ command: LiveCommand) -> Bool {
        if let nodes {
            nodes.apply(command)
            sentCommands.append(RunHistory.Entry(moment: history.run.moment, command: command))
            return false
        }
        unfinished = nil
        guard !history.isLive else { return history.apply(command) }
        let previous = history.live
        replaced = (previous, previous.snapshot(newest: 0).statistics, now)
        return history.apply(command)
    }

    /// Applies a command to a message. If the message has arrived, the run goes back to its sending
    /// and branches there. Returns false if there is no moment before its arrival.
    mutating func alter(_ command: MessageCommand) -> Bool {
        advance(to: now)
        guard let record = command.number.flatMap(history.run.message(number:)),
            record.fate != .inFlight || history.run.phase == .finished
        else {
            apply(.message(command))
            return true
        }
        // A message without latency is never seen in flight, so the command must precede it, and
        // also the commands that may have caused it.
        let isInstant = record.endedAt == record.sentAt
        guard !isInstant || record.sentAt > .zero else { return false }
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
        raceTimes.insert(now)
        history.apply(.broadcast(at: node))
    }

    /// Hides the run before the latest change in the past.
    mutating func hideEarlierRun() { replaced = nil }

    /// Returns a snapshot with as many of the newest values as `columns` can show, and `value`.
    func snapshot(columns: Int, including value: ValueID? = nil) -> ClusterSnapshot {
        var snapshot = history.run.snapshot(newest: max(64, columns))
        if let value, value.index < snapshot.recentValues.first?.value.index ?? 0 {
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

    /// Returns the facts about real nodes; nil for a simulated cluster.
    func realNodes(for state: DashboardState) -> RealNodes? {
        nodes?.facts(
            at: now, isLatest: history.isLive,
            node: ScreenLayout(state).includes(.node) ? state.run.selection.node : nil,
            errorRows: state.run.views.isZoomed ? state.rows : nil)
    }
}

extension Chapter.Cue {
    fileprivate func isApplied(by entry: RunHistory.Entry) -> Bool {
        entry.moment.instant == instant && entry.liveCommand == command
    }
}

import Drawing
import Engine
import Formats
import Lessons

/// The cluster on the screen, or the clusters of a race or a lesson, which run side by side and are
/// kept at the same simulated time.
///
/// `DashboardModel` moves time and applies commands through this type, so that all clusters get
/// them together. If one cluster ends early, the others continue. If a protocol file fails in one
/// cluster, they all stop. `+Drain` runs them until no value is spreading.
struct Clusters: Sendable {
    /// The only cluster, or the first cluster of a race.
    var first: ClusterRun
    /// The other clusters of a race; empty if there is none.
    private(set) var rivals: [ClusterRun]
    /// The load test of the clusters of a race; nil until its statistics are shown.
    var loadTest: RaceLoadTest?
    /// The moment that the latest `replay` aimed for, if a protocol file failed before it;
    /// otherwise nil. The next replay aims for it again, unless a command has cleared it.
    private var unreachedMoment: Instant?

    init(_ first: ClusterRun, against rivals: [ClusterRun] = []) {
        self.first = first
        self.rivals = rivals
    }

    init(_ scenes: [Chapter.Scene]) {
        self.init(ClusterRun(scenes[0]), against: scenes.dropFirst().map { ClusterRun($0) })
    }

    var all: [ClusterRun] { [first] + rivals }

    /// The time of the cluster that is ahead.
    var now: Instant { rivals.reduce(first.now) { max($0, $1.now) } }

    var isOver: Bool { protocolFailure != nil || (first.isOver && rivals.allSatisfy(\.isOver)) }

    /// The mistake in a protocol file that has stopped a cluster, and so all others.
    var protocolFailure: ProtocolFailure? {
        first.protocolFailure ?? rivals.lazy.compactMap(\.protocolFailure).first
    }

    /// The timeline up to the latest moment of any cluster, with the marks of the first.
    var timeline: Timeline {
        var line = first.timeline
        for rival in rivals {
            line.end = max(line.end, rival.history.end.instant)
            line.isLive = line.isLive && rival.history.isLive
        }
        return line
    }

    // MARK: Time

    /// Continues a step to `waypoint` while `shouldContinue` returns true.
    ///
    /// The first cluster that is still running is the *leader*, whose events end a step. The other
    /// clusters follow it to the same time.
    mutating func advance(to waypoint: Waypoint, while shouldContinue: () -> Bool) -> StepStatus {
        var status = Self.advance(&first, with: &rivals, to: waypoint, while: shouldContinue)

        // Whenever the leader's run has ended, the next running rival takes the lead. It is taken
        // out of `rivals` for that time, so that the remaining rivals are its followers.
        var isLeaderOver = first.isOver
        while isLeaderOver, protocolFailure == nil,
            let index = rivals.firstIndex(where: { !$0.isOver })
        {
            var leader = rivals.remove(at: index)
            status = Self.advance(&leader, with: &rivals, to: waypoint, while: shouldContinue)
            isLeaderOver = leader.isOver
            rivals.insert(leader, at: index)
        }

        return protocolFailure == nil ? status : .endedWithoutNotice
    }

    /// Advances `leader` towards `waypoint`, and the `others` to the same time.
    private static func advance(
        _ leader: inout ClusterRun, with others: inout [ClusterRun], to waypoint: Waypoint,
        while shouldContinue: () -> Bool
    ) -> StepStatus {
        // The closure is called after each short slice of time, and lets the others catch up.
        let status = leader.advance(to: waypoint) { now in
            for index in others.indices { others[index].advance(to: now) }
            return others.allSatisfy { $0.protocolFailure == nil } && shouldContinue()
        }
        for index in others.indices { others[index].advance(to: leader.now) }
        return status
    }

    private mutating func changeAll(_ change: (inout ClusterRun) -> Void) {
        change(&first)
        for index in rivals.indices { change(&rivals[index]) }
    }

    mutating func advance(to instant: Instant) { changeAll { $0.advance(to: instant) } }

    /// Shows another moment of the part recorded so far.
    mutating func seek(to instant: Instant) { changeAll { $0.seek(to: instant) } }

    /// Takes the cluster that is ahead back by a step, and the other clusters to the same time.
    /// Returns false if there was no event to step back to.
    mutating func stepBack(_ unit: StepUnit) -> Bool {
        let latest = now
        guard first.now < latest, let leader = rivals.firstIndex(where: { $0.now == latest }) else {
            let hasStepped = first.stepBack(unit)
            for index in rivals.indices { rivals[index].seek(to: first.now) }
            return hasStepped
        }

        let hasStepped = rivals[leader].stepBack(unit)
        let instant = rivals[leader].now
        first.seek(to: instant)
        for index in rivals.indices where index != leader { rivals[index].seek(to: instant) }
        return hasStepped
    }

    // MARK: Commands

    /// Applies a command to all clusters, translated for each rival by `forRival`. Returns true if
    /// the user had rewound, so that the command has replaced the rest of the run.
    mutating func apply(_ command: ClusterCommand) -> Bool {
        let scenarioBefore = first.scenario
        unreachedMoment = nil
        let hasReplacedRun = first.apply(command)
        for index in rivals.indices {
            let translated = command.forRival(with: rivals[index].scenario, beside: scenarioBefore)
            rivals[index].apply(translated)
        }

        discardReplacedRunsInRace()
        return hasReplacedRun
    }

    /// Processes all events that are due now, such as the arrival of a request.
    mutating func processDueEvents() { advance(to: first.now) }

    mutating func startRaceValue(at node: NodeID) { changeAll { $0.startRaceValue(at: node) } }

    /// Continues with the first cluster alone, to which clients send one value at a time.
    mutating func endRace() {
        rivals = []
        loadTest = nil

        // Go to the latest recorded moment, in case the user has rewound. A seek stops there.
        first.seek(to: .distantFuture)
        switchClientsOn()
    }

    /// Switches on the clients, which are off during a race: `startRaceValue` starts its values.
    private mutating func switchClientsOn() {
        // These clients send each value when the previous one has spread. They ignore the rate,
        // except that 0 means off, so the default rate serves as well as any other.
        let anyPositiveRate = Scenario.dashboardBase.workload.rate
        first.apply(.change(.rate(anyPositiveRate)))
    }

    /// Discards the runs that a command or a replay has replaced, if this is a race. The charts
    /// compare a single cluster with its replaced run, but a cluster in a race with its rivals.
    private mutating func discardReplacedRunsInRace() {
        if !rivals.isEmpty { changeAll { $0.discardEarlierRun() } }
    }

    // MARK: A race

    /// Starts the next heat of a race (see `RaceCourse`) if one is due. If a lap has just been
    /// completed, pauses playback on its result instead, and returns a notice about that. In all
    /// other cases, returns nil.
    mutating func beginHeatIfDue(in state: inout DashboardState) -> Notice? {
        guard case .race(var mode) = state.run.mode, let dueTime = mode.nextValueTime(in: state),
            protocolFailure == nil, now >= dueTime
        else { return nil }
        defer { state.run.mode = .race(mode) }

        mode.race.course.forgetLaps(endedAfter: now)

        let previousLapCount = mode.race.lapCountAtLastValue
        mode.race.lapCountAtLastValue = mode.race.course.lapCount(in: state.run.cluster.snapshot)
        if mode.race.lapCountAtLastValue > previousLapCount {
            return pauseAfterLap(of: &mode.race, in: &state)
        }

        mode.race.lapPauseTime = nil
        mode.race.latestValueRequestTime = now
        startRaceValue(at: mode.race.course.nextOrigin(in: state.run.cluster.snapshot))
        return nil
    }

    /// Records the end of a lap, and pauses. Returns a notice that stays until the next key.
    private func pauseAfterLap(of race: inout Race, in state: inout DashboardState) -> Notice {
        race.course.endLap(at: now)
        race.lapPauseTime = now
        state.run.clock.playback = .paused

        let key = state.keys.label(for: .time(.togglePause))
        return Notice("every origin has raced; \(key) starts another lap", for: nil)
    }

    // MARK: Replaying

    /// Repeats runs with new versions of their protocol files, and returns to the same moment, or
    /// to an earlier failure. Ends early if `isCancelled` returns true.
    ///
    /// `files` has an entry for each cluster, in the order of `all`. A cluster is not repeated if
    /// its entry is nil, or is the version that it already runs.
    mutating func replay(with files: [ProtocolFile?], unless isCancelled: () -> Bool) {
        // If a failure has kept the previous replay from its moment, aim for that moment again.
        var target = now
        if protocolFailure != nil, let unreachedMoment { target = max(target, unreachedMoment) }

        let failureTimes = replayEach(with: files, unless: isCancelled)
        guard !isCancelled() else { return }

        if let failureTime = failureTimes.min(), failureTime < target {
            seek(to: failureTime)
            unreachedMoment = target
        } else {
            seek(to: target)
            unreachedMoment = nil
        }
        loadTest = nil
        discardReplacedRunsInRace()
    }

    /// Repeats each run that has a new version in `files`. Returns the times of their failures.
    private mutating func replayEach(with files: [ProtocolFile?], unless isCancelled: () -> Bool)
        -> [Instant]
    {
        var failureTimes: [Instant] = []
        var remainingFiles = files[...]
        changeAll { run in
            guard let entry = remainingFiles.popFirst() else { return }
            guard let file = entry, file != run.protocolFile else { return }

            run.replay(with: file, unless: isCancelled)
            if run.protocolFailure != nil { failureTimes.append(run.now) }
        }
        return failureTimes
    }
}

extension StepStatus {
    /// The status of a step that a failing protocol file has ended. The screen shows that failure
    /// by itself, and `missedMilestone` would add a needless notice such as "no … before the end".
    fileprivate static let endedWithoutNotice = StepStatus.succeeded
}

extension ClusterCommand {
    /// Translates a command for the first cluster into the command for a rival.
    ///
    /// A command may carry a whole group of settings, such as the network, although the user has
    /// changed only one of them. The rival gets only the changed settings, and keeps its others.
    func forRival(with rivalScenario: Scenario, beside firstScenario: Scenario) -> ClusterCommand {
        guard case .change(let change) = self else { return self }
        return .change(change.rebased(from: firstScenario, to: rivalScenario))
    }
}

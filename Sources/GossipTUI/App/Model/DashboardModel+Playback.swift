import Drawing
import Engine
import Lessons

/// Advancing the clusters on the screen as the wall clock advances.
///
/// The clusters' time moves in one of three ways:
///
/// * Simulated nodes: playback simulates them.
/// * Real nodes: playback moves through their recorded events.
/// * Real nodes that are paced (`RealRun.isPaced`): they advance by themselves, and the screen
///   follows. After a rewind, their recording is played as above.
///
/// The user's choices, such as the speed, are in `state.run.clock`. `pacing`, which is unrelated to
/// paced nodes, plans the departures from that speed.
///
/// Here a `Duration` is wall time, and `Instant` and `TimeSpan` are the clusters' time.
extension DashboardModel {
    /// The most wall time that one frame plays. After a slower frame, the clusters fall behind.
    private static let maxFrameTime = Duration.milliseconds(150)
    /// The same for a `LargeFlood`, whose frames may all be slow.
    private static let maxLargeFrameTime = Duration.seconds(1)
    /// The wall time per frame for the simulation. The rest of the frame is for drawing.
    private static let simulationBudget = Duration.milliseconds(15)
    private static let loadTestBudget = Duration.milliseconds(12)
    /// The simulated time between two checks for a repair, during a fast-forward.
    private static let fastForwardStep = TimeSpan.milliseconds(20)
    /// The simulated time between two checks whether a `LargeFlood` has finished.
    private static let largeFloodStep = TimeSpan.milliseconds(50)

    /// Lets the clusters run for the `elapsed` wall time. That time passed before this turn's keys,
    /// so it is not played if one of those keys has only just resumed playback.
    mutating func passTime(_ elapsed: Duration, wasClockRunning: Bool) {
        // Fetching the events of real nodes may advance the clusters. Playback measures its speed
        // from the time before that.
        let startTime = clusters.now
        synchronizeRealNodes()
        if wasClockRunning && state.run.isClockRunning {
            advancePlayback(by: elapsed, since: startTime)
        }

        // At the end of the intro, the default cluster starts by itself.
        if case .intro = state.run.mode, clusters.now >= Intro.end {
            perform(.run(.startPlayground))
            state.notice.prolong(at: wallClock.now)
        }
        continueLoadTest()
    }

    /// Advances the clusters for a frame, by the first rule that applies:
    ///
    /// 1. The user has asked to run to a waypoint, such as the next delivery: continue towards it.
    /// 2. A pause for reading is under way: wait.
    /// 3. The mode wants to skip ahead: run to its waypoint.
    /// 4. In automatic slow motion, values only wait for a repair after a healed cut: fast-forward.
    /// 5. The screen follows paced nodes, which advance the run themselves: measure their speed.
    /// 6. Otherwise, play at the chosen speed.
    ///
    /// `frameStart` is the clusters' time before the latest events of real nodes were fetched.
    mutating func advancePlayback(by elapsed: Duration, since frameStart: Instant) {
        if case .runningTo(let waypoint) = state.run.clock.playback {
            return announce(continueRunning(for: waypoint))
        }
        if pacing.isAutoPaused(at: wallClock.now) { return }
        if let waypoint = state.run.mode.behavior.shortcut(in: state) {
            return announce(continueRunning(for: waypoint))
        }

        adoptSpeedOfMode()
        if pacing.awaitsRepair(in: state.run.cluster.snapshot),
            let end = endOfFastForward(lasting: elapsed)
        {
            return fastForward(to: end)
        }

        if clusters.first.isFollowingPacedNodes {
            measureSpeedOfPacedNodes(since: frameStart, elapsed: elapsed)
        } else {
            play(for: elapsed)
        }
    }

    /// Measures how well paced nodes keep up with the chosen speed. A shortfall is not shown in
    /// slow motion, nor before the run has begun.
    private mutating func measureSpeedOfPacedNodes(since frameStart: Instant, elapsed: Duration) {
        let progress = max(.zero, clusters.now - frameStart)
        speedMeter.note(wanted: clusterTime(of: elapsed), got: progress, in: elapsed)
        let showsSpeed = clusters.now > .zero && state.run.clock.speed.isAtLeastRealTime
        state.run.clock.actualSpeed = showsSpeed ? speedMeter.actualSpeed : nil
    }

    /// Runs the clusters for a frame at the chosen speed, at most to the `nextStop` or to the end
    /// of a replayed session.
    private mutating func play(for elapsed: Duration) {
        let start = clusters.now
        let isLargeFlood = state.fitsSpeedToValues
        let frameTime = min(elapsed, isLargeFlood ? Self.maxLargeFrameTime : Self.maxFrameTime)
        let span = clusterTime(of: frameTime)
        let stop = nextStop
        var limit = start + span
        if let stop { limit = min(limit, stop.instant) }
        if let end = state.run.clock.sessionEnd { limit = min(limit, end) }

        if isLargeFlood {
            playLargeFlood(to: limit, frameTime: frameTime)
        } else {
            _ = advanceClusters(to: Waypoint(limit: limit), within: Self.simulationBudget)
        }
        announce(clusters.beginHeatIfDue(in: &state))
        pauseAtSessionEnd()

        if let stop, let readingTime = stop.readingTime, clusters.now >= stop.instant {
            beginPause(forReading: readingTime)
            return
        }

        measureSpeedOfPlayback(since: start, elapsed: elapsed)
    }

    /// Runs towards `limit`, but stops soon after the newest value has reached every node of a
    /// cluster. At the speed of a `LargeFlood`, a whole frame could skip the rest before the next
    /// value, and so the finished picture.
    private mutating func playLargeFlood(to limit: Instant, frameTime: Duration) {
        // Drawing a huge cluster takes long, and should not crowd out the simulation.
        let budget = max(Self.simulationBudget, frameTime * 3 / 4)
        let deadline = wallClock.now + budget
        let snapshots = state.run.cluster.snapshots
        let finishedCount = clusters.countFinished(withNewestValueOf: snapshots)
        repeat {
            let end = min(limit, clusters.now + Self.largeFloodStep)
            _ = advanceClusters(to: Waypoint(limit: end), within: deadline - wallClock.now)
        } while clusters.now < limit && !clusters.isOver && wallClock.now < deadline
            && clusters.countFinished(withNewestValueOf: snapshots) == finishedCount
    }

    /// Measures how well playback keeps up with the chosen speed. It measures nothing while the
    /// programs of real nodes still run, because playback is then limited by their recording.
    private mutating func measureSpeedOfPlayback(since start: Instant, elapsed: Duration) {
        if clusters.first.hasRunningPrograms { return }
        speedMeter.note(wanted: clusterTime(of: elapsed), got: clusters.now - start, in: elapsed)
        state.run.clock.actualSpeed = speedMeter.actualSpeed
    }

    /// The moment that a frame must not skip; nil if there is none. It is the next pause for
    /// reading if one is planned, and otherwise a moment that the mode names, as a lesson does.
    private var nextStop: PlaybackStop? {
        pacing.readingStop ?? state.run.mode.behavior.nextStop(in: state)
    }

    private mutating func pauseAtSessionEnd() {
        guard let end = state.run.clock.sessionEnd, clusters.now >= end else { return }

        state.run.clock.sessionEnd = nil
        state.run.clock.playback = .paused
        let key = state.keys.label(for: .time(.togglePause))
        announce(.long("the session ends here; \(key) resumes"))
    }

    /// Starts a pause for reading. The pause after a cut has healed is meant to show that all nodes
    /// agree, so it is skipped if a new value is already spreading.
    private mutating func beginPause(forReading readingTime: Duration) {
        let isAfterHealing = state.run.cluster.comparison?.change.healingOfCut != nil
        // The snapshot in `state` is a frame old.
        if isAfterHealing, freshSnapshot.hasSpreadingValue { return }

        pacing.pauseForReading(until: wallClock.now + readingTime)
    }

    /// Returns the time to which a frame fast-forwards. Nil near the end of a replayed session,
    /// where playback must stop exactly.
    private func endOfFastForward(lasting elapsed: Duration) -> Instant? {
        let span = clusterTime(of: min(elapsed, Self.maxFrameTime), at: Pacing.fastForwardSpeed)
        let end = clusters.now + span
        let sessionEnd = state.run.clock.sessionEnd ?? .distantFuture
        return end < sessionEnd ? end : nil
    }

    /// Skips through the wait for a repair, at most to `end`, in short steps, so that it stops soon
    /// after the repair begins.
    private mutating func fastForward(to end: Instant) {
        let deadline = wallClock.now + Self.simulationBudget
        repeat {
            clusters.advance(to: min(end, clusters.now + Self.fastForwardStep))
        } while clusters.now < end && !clusters.isOver && wallClock.now < deadline
            && pacing.awaitsRepair(in: freshSnapshot)
    }

    /// Changes the speed if the mode asks for it, and explains slow motion at the first value.
    private mutating func adoptSpeedOfMode() {
        guard let speed = state.run.mode.behavior.speed(in: state), speed != state.run.clock.speed
        else { return }
        state.run.clock.speed = speed
        state.run.clock.actualSpeed = nil
        speedMeter = SpeedMeter()

        let isBeforeFirstValue = state.run.cluster.snapshot.valueCount == 0
        guard !speed.isAtLeastRealTime, isBeforeFirstValue, state.notice.text == nil else { return }
        let faster = state.keys.label(for: .time(.faster))
        let slower = state.keys.label(for: .time(.slower))
        let advice = "\(faster) or \(slower) sets a fixed speed"
        announce(.medium("slow motion while a value spreads; \(advice)"))
    }

    /// Converts wall time to the clusters' time at `speed`, or at the playback speed if it is nil.
    private func clusterTime(of elapsed: Duration, at speed: Speed? = nil) -> TimeSpan {
        let wallTime = TimeSpan.microseconds(Int64(elapsed / .microseconds(1)))
        return (speed ?? state.run.clock.speed).simulatedSpan(of: wallTime)
    }

    // MARK: Steps

    /// Runs towards `waypoint` for at most `stepBudget`, and continues in the next frame if
    /// necessary. Returns a notice if the step has ended without the event that it waited for.
    mutating func continueRunning(for waypoint: Waypoint) -> Notice? {
        switch continueStep(to: waypoint) {
        case .underWay:
            state.run.clock.playback = .runningTo(waypoint)
            return nil

        case .succeeded:
            state.run.clock.playback = waypoint.resumesPlayback ? .playing : .paused
            return nil

        case .missedMilestone:
            state.run.clock.playback = waypoint.resumesPlayback ? .playing : .paused
            // A step looks for its milestone for 30 s (`StepUnit.maxSearchSpan`).
            guard let event = waypoint.milestone?.eventName else { return nil }
            return Notice("no \(event) \(clusters.isOver ? "before the end" : "in the next 30 s")")
        }
    }

    private mutating func continueStep(to waypoint: Waypoint) -> StepStatus {
        // At the latest moment of paced nodes, nothing further is recorded, so the nodes have to
        // run.
        if clusters.first.isFollowingPacedNodes { return clusters.first.runRealNodes(to: waypoint) }

        return advanceClusters(to: waypoint, within: stepBudget)
    }

    /// Simulates, or plays the recording, towards `waypoint` for about `budget` of wall time.
    private mutating func advanceClusters(to waypoint: Waypoint, within budget: Duration)
        -> StepStatus
    {
        let deadline = wallClock.now + budget
        return clusters.advance(to: waypoint) { [wallClock] in wallClock.now < deadline }
    }

    // MARK: Real nodes

    /// Sets the speed of paced nodes, and fetches the new events of real nodes. Call it once for
    /// each frame.
    private mutating func synchronizeRealNodes() {
        let isPaced = clusters.first.hasPacedNodes
        if isPaced { setSpeedOfPacedNodes() }

        // In slow motion or in a pause, the screen falls behind nodes that are not paced.
        let screenClock = state.run.clock
        let playsAtLeastRealTime =
            screenClock.playback == .playing && screenClock.speed.isAtLeastRealTime
        let screenKeepsUp = isPaced || playsAtLeastRealTime
        let mistakes = clusters.first.fetchRealNodeEvents(isFollowing: screenKeepsUp)

        // A finished run is repeated if its verdict is in doubt. For example, the control of the
        // clocks (through `ptrace`) can itself make a correct program fail.
        if let (rerun, notice) = clusters.first.restartNodesIfVerdictIsInDoubt() {
            show(rerun, notice: notice)
            return
        }
        respond(toMistakes: mistakes)
        if !isPaced { limitSpeedToRealTime() }
    }

    /// Passes the playback speed on to the nodes, except during a step or a seek, which has none.
    private mutating func setSpeedOfPacedNodes() {
        guard let speed = state.run.speedOfNodes else { return }
        clusters.first.setSpeedOfRealNodes(
            thousandthsOfRealTime: speed, stopAtMistake: state.run.clock.stopsAtMistake)
    }

    private mutating func show(_ rerun: any RealRun, notice: String) {
        clusters = Clusters(ClusterRun(rerun))
        state.run = state.run.forNewRun(rerun.recording.scenario)
        announce(.long(notice))
    }

    /// Announces the first of the nodes' new `mistakes`, unless the pane with the verdict is on the
    /// screen. Pauses playback if the nodes have stopped at a mistake.
    private mutating func respond(toMistakes mistakes: [String]) {
        var showsVerdictPane: Bool { ScreenLayout(state).hasFrame(for: .challenge) }
        let mistake = mistakes.isEmpty || showsVerdictPane ? nil : mistakes.first

        let hasStopped = clusters.first.hasJustStoppedAtMistake
        if hasStopped { state.run.clock.playback = .paused }

        let advice = hasStopped ? RealNodes.adviceAfterStop(state.keys) : nil
        let parts = [mistake, advice].compactMap(\.self)
        if !parts.isEmpty { announce(.long(parts.joined(separator: " · "))) }
    }

    /// Slows playback to real time once it has caught up with running nodes, which it cannot pass.
    private mutating func limitSpeedToRealTime() {
        let hasCaughtUp = clusters.first.hasRunningPrograms && !state.run.cluster.isRewound
        let isFasterThanRealTime = state.run.clock.speed.thousandths > Speed.realTime.thousandths
        if hasCaughtUp, isFasterThanRealTime { state.run.clock.speed = .realTime }
    }

    // MARK: The load test of a race

    /// The race whose load test is on the screen and still running; nil if there is none.
    var raceUnderLoadTest: Race? {
        guard case .race(let mode) = state.run.mode, mode.showsRunningLoadTest(in: state.run) else {
            return nil
        }
        return mode.race
    }

    private mutating func continueLoadTest() {
        guard var race = raceUnderLoadTest else { return }

        let deadline = wallClock.now + Self.loadTestBudget
        // Take the load test out of `clusters` while it runs, so that it is not copied.
        var loadTest = clusters.loadTest.take() ?? RaceLoadTest(race.loadTestScenarios)
        loadTest.advance { [wallClock] in wallClock.now < deadline }

        race.loadTests = loadTest.snapshots
        state.run.mode = .race(RaceMode(race: race))
        clusters.loadTest = loadTest
    }
}

extension Clusters {
    /// Returns the number of clusters in which all live nodes now have the newest value of their
    /// earlier snapshot.
    fileprivate func countFinished(withNewestValueOf snapshots: [ClusterSnapshot]) -> Int {
        zip(all, snapshots).count { cluster, snapshot in
            guard let newest = snapshot.recentValues.last,
                let spread = cluster.history.run.spread(of: newest.value)
            else { return false }
            return spread.holderCount >= snapshot.liveCount
        }
    }
}

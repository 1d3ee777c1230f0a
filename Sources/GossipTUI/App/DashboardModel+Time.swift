import Drawing
import Engine
import Lessons

/// Updates that are driven by time, not by keys.
extension DashboardModel {
    /// The most time that one frame plays. After a slower frame, the clusters fall behind.
    private static let maxFrameTime = Duration.milliseconds(150)
    /// The time between two frames while nothing but a clock changes.
    private static let idleFrameInterval = Duration.milliseconds(100)
    /// The simulated time between two looks for a repair, during a fast-forward.
    private static let fastForwardStep = TimeSpan.milliseconds(20)
    /// The time budgets per frame for the simulation and for a race's load test. The rest of the
    /// frame is for drawing.
    private static let budget = (usual: Duration.milliseconds(15), race: Duration.milliseconds(12))
    /// The polling interval for changes to the program of real nodes.
    private static let rebuildPollInterval = Duration.seconds(1)
    /// The polling interval for changes to the file of a lesson.
    private static let lessonPollInterval = Duration.milliseconds(500)
    /// The same for protocol files, whose effect should be on the screen within half a second.
    private static let protocolPollInterval = Duration.milliseconds(150)
    /// The polling interval while shrinking. It is long, to leave the CPU to the search.
    private static let progressInterval = Duration.milliseconds(200)
    /// The wait after which the advice on speed is shown, and after which it is repeated.
    private static let adviceDelay = Duration.seconds(2)
    private static let adviceInterval = Duration.seconds(60)
    /// The duration of the animation after a change of topology.
    private static let transitionDuration = Duration.milliseconds(700)

    /// Returns the time of the turn after the turn that began at `last`; nil to wait for a key.
    func deadline(since last: ContinuousClock.Instant) -> ContinuousClock.Instant? {
        let isBusy =
            transitionStart != nil || search != nil || measuredRace != nil
            || state.run.cluster.comparison?.awaitsControl == true
        let next = isBusy || !state.run.isIdle ? frame : max(frame, Self.idleFrameInterval)
        let ends: [ContinuousClock.Instant?] = [
            isBusy || state.run.isMoving || clusters.first.hasRunningNodes ? last + next : nil,
            state.notice.deadline, shrinker == nil ? nil : last + Self.progressInterval,
            autoplay?.deadline, watchesLessonFile ? last + Self.lessonPollInterval : nil,
            watchedProtocols.contains { $0 != nil } ? last + Self.protocolPollInterval : nil,
            clusters.first.canBeRebuilt ? last + Self.rebuildPollInterval : nil,
        ]
        return ends.compactMap(\.self).min()
    }

    /// Animates nodes to their new positions after a change of topology.
    mutating func animateLayout(from previous: (overlay: Overlay, nodeCount: Int)) {
        let snapshot = state.run.cluster.snapshot
        // An edit moves no node.
        if snapshot.drawnOverlay != previous.overlay
            && snapshot.drawnOverlay.base != previous.overlay.base
            && snapshot.scenario.nodeCount == previous.nodeCount
        {
            transitionStart = clock.now
            state.run.views.transition = LayoutTransition(from: previous.overlay, share: 0)
        } else if let start = transitionStart {
            let share = (clock.now - start) / Self.transitionDuration
            state.run.views.transition?.share = share
            if share >= 1 {
                transitionStart = nil
                state.run.views.transition = nil
            }
        }
    }

    /// True while simulations run that are not on the map.
    var isSearching: Bool { search != nil || shrinker != nil || measuredRace != nil }

    /// Shows the advice on speed when the user has had to wait for a simulation.
    mutating func adviseOnSpeed(after elapsed: Duration) {
        guard let speedAdvice else { return }
        let isBehind =
            state.run.isMoving
            && (state.run.clock.actualSpeed != nil || state.run.clock.playback != .playing)
        if isBehind || isSearching {
            waitingTime += elapsed
        } else if waitingTime > .zero {
            // A simulation that keeps up only now and then is still too slow.
            waitingTime -= min(waitingTime, elapsed / 4)
        }
        guard waitingTime >= Self.adviceDelay, state.notice.text == nil else { return }
        announce(.medium(speedAdvice))
        waitingTime = .zero - Self.adviceInterval
    }

    /// Advances an autoplaying lesson when its reading time is over.
    mutating func turnPage(at now: ContinuousClock.Instant) {
        // The next page needs a deadline too, and after the end of the run no frame would set it.
        while autoplay?.isOver(state.run.mode.chapter, at: now, of: state.run.cluster.snapshot.now)
            ?? false
        {
            // A talk leaves out the puzzle after a chapter.
            let isAnswered = state.run.mode.chapter?.stage(at: state.run.cluster.now) == .answered
            perform(
                .lesson(isAnswered ? .chapter(state.run.mode.chapter?.step.nextIndex) : .forward))
        }
    }

    // MARK: The clusters

    /// Sets the speed of real nodes to the playback speed, and fetches their new events.
    mutating func refresh() {
        let isLatest = !state.run.cluster.isPast
        let isPaced = clusters.first.isPaced
        if isPaced, let speed = state.run.speedOfNodes {
            clusters.first.realCluster?.run(
                atThousandths: speed, stopAtMistake: state.run.clock.stopsAtMistake)
        }

        let isRealTime = state.run.clock.playback == .playing && state.run.clock.speed.isReal
        let mistakes = clusters.first.refresh(isFollowing: isPaced || isRealTime)
        if let (nodes, notice) = clusters.first.nodes?.repeated() {
            clusters = Clusters(ClusterRun(nodes))
            state.run = state.run.next(nodes.recording.scenario)
            return announce(.long(notice))
        }

        let mistake = mistakes.first.flatMap { ScreenLayout(state).shows(.challenge) ? nil : $0 }
        let hasStopped = clusters.first.nodes?.hasStopped ?? false
        if hasStopped { state.run.clock.playback = .paused }
        let advice = hasStopped ? RealNodes.adviceAfterStop(state.keys) : nil
        let words = [mistake, advice].compactMap(\.self)
        if !words.isEmpty { announce(.long(words.joined(separator: " · "))) }

        // Playback cannot run ahead of nodes in real time.
        let followsNodes = clusters.first.hasRunningNodes && !isPaced && isLatest
        if followsNodes, state.run.clock.speed.thousandths > 1_000 { state.run.clock.speed = .real }
    }

    /// Advances the clusters. `before` is their time before the latest events of real nodes were
    /// fetched.
    mutating func advance(by elapsed: Duration, since before: Instant) {
        if case .heading(let waypoint) = state.run.clock.playback {
            return announce(head(for: waypoint))
        }
        if pacing.isAutoPaused(at: clock.now) { return }
        if let waypoint = state.run.mode.behavior.shortcut(in: state) {
            return announce(head(for: waypoint))
        }

        adoptSpeedOfMode()
        if pacing.awaitsRepair(in: state.run.cluster.snapshot), fastForward(for: elapsed) { return }
        if clusters.first.isFollowingNodes {
            let got = max(.zero, clusters.now - before)
            pace.note(wanted: clusterTime(of: elapsed), got: got, in: elapsed)
            state.run.clock.actualSpeed =
                clusters.now > .zero && state.run.clock.speed.isReal ? pace.actualSpeed : nil
        } else {
            play(for: elapsed)
        }
    }

    /// Runs the clusters for a frame at the usual speed, at most to the next stop.
    private mutating func play(for elapsed: Duration) {
        let start = clusters.now
        let span = clusterTime(of: min(elapsed, Self.maxFrameTime))
        let stop = pacing.readingStop ?? state.run.mode.behavior.nextStop(in: state)
        let limit = [stop?.instant, state.run.clock.sessionEnd].compactMap(\.self).reduce(
            start + span, min)
        _ = advance(to: Waypoint(limit: limit), within: Self.budget.usual)
        announce(clusters.beginHeat(in: &state))

        if let end = state.run.clock.sessionEnd, clusters.now >= end {
            state.run.clock.sessionEnd = nil
            state.run.clock.playback = .paused
            let key = state.keys.label(for: .time(.togglePause))
            announce(.long("the session ends here; \(key) resumes"))
        }
        if let stop, let readingTime = stop.readingTime, clusters.now >= stop.instant {
            // A value may have begun in this very frame. The nodes then agree only after it.
            let isPostponed =
                state.run.cluster.comparison?.change.healing != nil
                && clusters.first.snapshot(columns: 0).isSpreading
            if !isPostponed { pacing.readingEnd = clock.now + readingTime }
            return
        }

        // Real nodes are never slower than their own time.
        guard !clusters.first.hasRunningNodes else { return }
        pace.note(wanted: clusterTime(of: elapsed), got: clusters.now - start, in: elapsed)
        state.run.clock.actualSpeed = pace.actualSpeed
    }

    /// Passes the wait for a repair, in steps so short that its message is seen from its start.
    /// Returns false near the end of a session, which must be met exactly.
    private mutating func fastForward(for elapsed: Duration) -> Bool {
        let end =
            clusters.now
            + clusterTime(of: min(elapsed, Self.maxFrameTime), at: Pacing.fastForwardSpeed)
        guard end < state.run.clock.sessionEnd ?? .distantFuture else { return false }

        let deadline = clock.now + Self.budget.usual
        repeat {
            clusters.advance(to: min(end, clusters.now + Self.fastForwardStep))
        } while clusters.now < end && !clusters.isOver && clock.now < deadline
            && pacing.awaitsRepair(in: clusters.first.snapshot(columns: 0))
        return true
    }

    /// Changes the speed if the mode asks for it, and explains that at the first value.
    private mutating func adoptSpeedOfMode() {
        guard let speed = state.run.mode.behavior.speed(in: state), speed != state.run.clock.speed
        else { return }
        state.run.clock.speed = speed
        state.run.clock.actualSpeed = nil
        pace = SpeedMeter()

        guard !speed.isReal, state.run.cluster.snapshot.valueCount == 0, state.notice.text == nil
        else { return }
        let keys = [Action.time(.faster), .time(.slower)].map(state.keys.label(for:))
        let advice = "\(keys[0]) or \(keys[1]) sets a fixed speed"
        announce(.medium("slow motion while a value spreads; \(advice)"))
    }

    private func clusterTime(of elapsed: Duration, at speed: Speed? = nil) -> TimeSpan {
        (speed ?? state.run.clock.speed).clusterTime(
            of: .microseconds(Int64(elapsed / .microseconds(1))))
    }

    /// Runs towards `waypoint` for a part of a frame, and continues in the next frame if necessary.
    mutating func head(for waypoint: Waypoint) -> Notice? {
        let isReached =
            clusters.first.isFollowingNodes
            ? clusters.first.runNodes(to: waypoint) : advance(to: waypoint, within: headingBudget)
        guard let isReached else {
            state.run.clock.playback = .heading(waypoint)
            return nil
        }
        state.run.clock.playback = waypoint.resumesPlayback ? .playing : .paused
        guard !isReached, let event = waypoint.milestone?.eventName else { return nil }
        return Notice("no \(event) \(clusters.isOver ? "before the end" : "in the next 30 s")")
    }

    /// Like `Clusters.advance`, for at most `budget` of wall time.
    private mutating func advance(to waypoint: Waypoint, within budget: Duration) -> Bool? {
        let deadline = clock.now + budget
        return clusters.advance(to: waypoint) { [clock] in clock.now < deadline }
    }

    /// The race whose load test is on the screen and still running; nil if there is none.
    var measuredRace: Race? {
        guard case .race(let mode) = state.run.mode, mode.isMeasuring(in: state.run) else {
            return nil
        }
        return mode.race
    }

    /// Continues a race's load test while its statistics are on the screen.
    mutating func measureRace() {
        guard var race = measuredRace else { return }
        let deadline = clock.now + Self.budget.race
        var trial = clusters.trial.take() ?? RaceTrial(race.scenarios)
        trial.advance { [clock] in clock.now < deadline }
        race.trials = trial.snapshots
        state.run.mode = .race(RaceMode(race: race))
        clusters.trial = trial
    }
}

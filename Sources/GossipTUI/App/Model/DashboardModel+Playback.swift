import Drawing
import Engine
import Lessons

/// Advancing the clusters on the screen as the wall clock advances.
///
/// Unless playback stands still, the model calls `advancePlayback(by:since:)` for each frame. Here
/// a `Duration` is wall time, and `Instant` and `TimeSpan` are the clusters' time. A `Waypoint`
/// ends a step or a seek: it is a time, or the next event of a kind.
///
/// Playback simulates a simulated cluster. For *real nodes*, which are programs under test, it
/// moves through the recording of their events. *Paced* real nodes run, pause and step with the
/// screen: while it shows their latest moment, they advance the run themselves.
extension DashboardModel {
    /// The most wall time that one frame plays. After a slower frame, the clusters fall behind.
    private static let maxFrameTime = Duration.milliseconds(150)
    /// The wall time per frame for the simulation. The rest of the frame is for drawing.
    private static let simulationBudget = Duration.milliseconds(15)
    /// The simulated time between two checks for a repair, during a fast-forward.
    private static let fastForwardStep = TimeSpan.milliseconds(20)

    // MARK: Playing

    /// Advances the clusters for a frame, by the first rule that applies:
    ///
    /// 1. A step or a seek is under way: continue it.
    /// 2. Playback has *auto-paused*, so that the user can read a result: wait.
    /// 3. The mode skips ahead: run to its waypoint.
    /// 4. A cut has healed, and nothing moves until anti-entropy repairs the losses: fast-forward.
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
            measureSpeedOfNodes(since: frameStart, elapsed: elapsed)
        } else {
            play(for: elapsed)
        }
    }

    /// Measures how well paced nodes keep up with the chosen speed. A shortfall is not shown in
    /// slow motion, nor before the run has begun.
    private mutating func measureSpeedOfNodes(since frameStart: Instant, elapsed: Duration) {
        let progress = max(.zero, clusters.now - frameStart)
        speedMeter.note(wanted: clusterTime(of: elapsed), got: progress, in: elapsed)
        let showsSpeed = clusters.now > .zero && state.run.clock.speed.isAtLeastRealTime
        state.run.clock.actualSpeed = showsSpeed ? speedMeter.actualSpeed : nil
    }

    /// Runs the clusters for a frame at the chosen speed, at most to the end of a replayed session
    /// or to the next *stop*, a moment that playback must not skip. A stop with a `readingTime`
    /// begins an auto-pause.
    private mutating func play(for elapsed: Duration) {
        let start = clusters.now
        let span = clusterTime(of: min(elapsed, Self.maxFrameTime))
        // The mode, such as a lesson, may have stops too. They count if `pacing` has none.
        let stop = pacing.readingStop ?? state.run.mode.behavior.nextStop(in: state)
        var limit = start + span
        if let stop { limit = min(limit, stop.instant) }
        if let end = state.run.clock.sessionEnd { limit = min(limit, end) }

        _ = advanceClusters(to: Waypoint(limit: limit), within: Self.simulationBudget)
        // In a race, it may be time for the next heat: a value that starts in each cluster.
        announce(clusters.beginHeatIfDue(in: &state))
        pauseAtSessionEnd()

        if let stop, let readingTime = stop.readingTime, clusters.now >= stop.instant {
            beginAutoPause(forReading: readingTime)
            return
        }

        // Measure how well the simulation keeps up with the chosen speed. There is nothing to
        // measure while real nodes are running, because playback cannot overtake their recording.
        guard !clusters.first.hasRunningNodes else { return }
        speedMeter.note(wanted: clusterTime(of: elapsed), got: clusters.now - start, in: elapsed)
        state.run.clock.actualSpeed = speedMeter.actualSpeed
    }

    /// Pauses playback once, when it has reached the end of a replayed session.
    private mutating func pauseAtSessionEnd() {
        guard let end = state.run.clock.sessionEnd, clusters.now >= end else { return }

        state.run.clock.sessionEnd = nil
        state.run.clock.playback = .paused
        let key = state.keys.label(for: .time(.togglePause))
        announce(.long("the session ends here; \(key) resumes"))
    }

    /// Starts an auto-pause of `readingTime`, unless the picture turns out to be unfinished.
    private mutating func beginAutoPause(forReading readingTime: Duration) {
        // After a partition has healed, the pause should show that all nodes agree. They do not if
        // a new value is already spreading. `state` is a frame old, so use a fresh snapshot.
        let isAfterHealing = state.run.cluster.comparison?.change.healing != nil
        let isUnfinished = isAfterHealing && freshSnapshot.hasSpreadingValue
        if !isUnfinished { pacing.readingPauseEnd = wallClock.now + readingTime }
    }

    /// Returns the time to which a frame fast-forwards. Nil near the end of a replayed session,
    /// where playback must stop exactly.
    private func endOfFastForward(lasting elapsed: Duration) -> Instant? {
        let span = clusterTime(of: min(elapsed, Self.maxFrameTime), at: Pacing.fastForwardSpeed)
        let end = clusters.now + span
        let sessionEnd = state.run.clock.sessionEnd ?? .distantFuture
        return end < sessionEnd ? end : nil
    }

    /// Skips through the wait for a repair, at most to `end`, in steps so short that the repairing
    /// message is seen from its start.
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

    // MARK: Steps and seeks

    /// Runs towards `waypoint` for a part of a frame, and continues in the next frame if necessary.
    /// Returns a notice if the step has ended without the event that it waited for.
    mutating func continueRunning(for waypoint: Waypoint) -> Notice? {
        switch continueStep(to: waypoint) {
        case .underWay:
            // This makes the next frame call this method again.
            state.run.clock.playback = .runningTo(waypoint)
            return nil

        case .succeeded:
            state.run.clock.playback = waypoint.resumesPlayback ? .playing : .paused
            return nil

        case .missedMilestone:
            state.run.clock.playback = waypoint.resumesPlayback ? .playing : .paused
            // A step looks for its event, the `milestone`, for 30 s (`StepUnit.maxSearchSpan`).
            guard let event = waypoint.milestone?.eventName else { return nil }
            return Notice("no \(event) \(clusters.isOver ? "before the end" : "in the next 30 s")")
        }
    }

    /// Does one frame's work on the step to `waypoint`.
    private mutating func continueStep(to waypoint: Waypoint) -> StepStatus {
        // Nothing is recorded beyond this moment, so the paced nodes have to run.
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
}

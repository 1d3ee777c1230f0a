import Engine

/// The way in which simulated time passes: playing, paused or jumping, and at which speed.
///
/// It applies the keys for time, but does not hold the time itself: the model advances the clusters
/// as `playback` and `speed` say, and performs the seeks and steps that the methods return as
/// effects.
struct PlaybackClock: Hashable {
    enum Playback: Hashable {
        case playing
        case paused
        /// Simulating as fast as possible, up to the time or the event at which a step or a seek
        /// ends. Such a *jump* may take several frames.
        case runningTo(Waypoint)
    }

    var playback = Playback.playing
    /// The speed that the user or the mode has chosen.
    var speed: Speed
    /// The speed for which moving messages are drawn. It follows `speed`, except that a paused
    /// picture keeps its own, so that choosing another speed does not move anything.
    var pictureSpeed: Speed
    /// The simulated seconds per second that the machine achieves; nil if it keeps up with `speed`.
    var actualSpeed: Double?
    /// The header's note that playback has paused or sped up by itself; `usual` if it has not.
    var pacing = Pacing.Status.usual
    /// The time at which the saved session that is being replayed ended. Playback pauses there
    /// once. Nil if no session is being replayed.
    var sessionEnd: Instant?
    var stopsAtMistake = false

    /// Returns the clock for a new run, which plays at the same speed.
    func forNewRun(for realNodes: RealNodes?) -> PlaybackClock {
        var next = PlaybackClock(
            speed: speed, pictureSpeed: pictureSpeed, actualSpeed: actualSpeed,
            stopsAtMistake: stopsAtMistake)
        next.keepUp(with: realNodes)
        return next
    }

    /// A speed that the user chooses switches the automatic speed off.
    mutating func apply(
        _ action: TimeAction, in context: ActionContext, _ preferences: inout Preferences
    ) -> ActionResult {
        let cluster = context.cluster
        switch action {
        case .togglePause: playback = playback == .paused ? .playing : .paused
        case .pause(let isPaused): playback = isPaused ? .paused : .playing
        case .faster, .slower:
            if action == .faster { speed.goFaster() } else { speed.goSlower() }
            preferences.hasAutomaticSpeed = false
        case .speed(let speed):
            self.speed = speed
            preferences.hasAutomaticSpeed = false
            return .notice("speed \(speed.label)")
        case .stopAtMistake: return toggleStopAtMistake(of: cluster.realNodes)
        case .nextStepUnit:
            let unit = StepUnit.all.next(after: preferences.stepUnit)
            preferences.stepUnit = unit
            if let event = unit.eventName { return .notice("a step is one \(event)") }
            return .notice("a step is \(unit.name)")
        case .step(let unit):
            // A unit that the user names also becomes the unit of later steps.
            preferences.stepUnit = unit ?? preferences.stepUnit
            return step(by: preferences.effectiveStepUnit(in: cluster), in: context)
        case .stepBack(let unit):
            playback = .paused
            preferences.stepUnit = unit ?? preferences.stepUnit
            return .perform(.stepBack(preferences.effectiveStepUnit(in: cluster)))
        case .skip(let span): return seek(to: (pendingPauseTime ?? cluster.now) + span, in: context)
        case .seek(let instant): return seek(to: instant, in: context)
        case .goLive:
            playback = .playing
            keepUp(with: cluster.realNodes)
            return .perform(.seek(cluster.timeline.end))
        }
        return .done
    }

    private mutating func step(by unit: StepUnit, in context: ActionContext) -> ActionResult {
        // During a jump, a step of a fixed length counts from where the jump will pause. Three
        // quick presses then go three whole steps, even if the simulation lags behind.
        if let pendingPauseTime, case .time(let span) = unit {
            return seek(to: pendingPauseTime + span, in: context)
        }
        playback = .paused
        return context.performUnlessOver(.step(unit))
    }

    /// Shows `instant`, which may still lie in the future, and pauses there.
    mutating func seek(to instant: Instant, in context: ActionContext) -> ActionResult {
        playback = .paused
        let isAlreadySimulated = instant <= context.cluster.timeline.end
        if isAlreadySimulated { return .perform(.seek(max(.zero, instant))) }
        return context.performUnlessOver(.advance(Waypoint(limit: instant)))
    }

    /// The time at which the present jump will pause. Nil if there is no jump, if it ends at an
    /// event whose time is not known yet, or if playback resumes after it.
    private var pendingPauseTime: Instant? {
        guard case .runningTo(let waypoint) = playback else { return nil }

        let endsAtEvent = waypoint.milestone != nil
        return endsAtEvent || waypoint.resumesPlayback ? nil : waypoint.limit
    }

    // MARK: Steps through an uplink

    // An uplink sends the *copies* of a value to the node's neighbours one after another. It is
    // often busy too briefly to be caught by pausing, so the steps go from copy to copy:
    //
    //     ── idle ──┤ copy │ copy │ copy ├── idle ──▶ time
    //         uplink.start           uplink.end

    /// Steps to the end of the present copy or, from an idle uplink, to the next upload.
    mutating func stepInUplink(of node: NodeID, in context: ActionContext) -> ActionResult {
        let cluster = context.cluster
        let copies = cluster.details.uplink?.copies ?? []
        let nextEnd = copies.map(\.end).filter { $0 > cluster.now }.min()
        if let nextEnd { return seek(to: nextEnd, in: context) }

        playback = .paused
        return context.performUnlessOver(.step(.upload(node)))
    }

    /// Steps back to the nearest start of a copy or, from an idle uplink, to the start of its
    /// latest busy period.
    mutating func stepBackInUplink(of node: NodeID, in context: ActionContext) -> ActionResult {
        let cluster = context.cluster
        guard let uplink = cluster.details.uplink, !uplink.copies.isEmpty else {
            return .notice("\(cluster.snapshot.names[node]) has sent no value yet")
        }
        let isIdle = cluster.now >= uplink.end
        if isIdle { return seek(to: uplink.start, in: context) }

        // From the very start of the busy period, step to the instant before it.
        let boundaries = [uplink.start] + uplink.copies.map(\.end)
        let previous = boundaries.filter { $0 < cluster.now }.max()
        return seek(to: previous ?? uplink.start - .microseconds(1), in: context)
    }

    // MARK: Real nodes

    /// Raises the playback speed to real time for nodes that cannot be slowed down, so that the
    /// screen does not fall behind.
    private mutating func keepUp(with realNodes: RealNodes?) {
        guard let realNodes else { return }

        // A recording can be replayed at any speed, and the clock of paced nodes follows `speed`.
        let canSlowDown = realNodes.isRecording || realNodes.isPaced
        let isSlowerThanRealTime = !speed.isAtLeastRealTime
        if !canSlowDown && isSlowerThanRealTime { speed = .realTime }
    }

    private mutating func toggleStopAtMistake(of realNodes: RealNodes?) -> ActionResult {
        if let reason = realNodes?.realTimeReason {
            return .notice("the nodes cannot stop: they run in real time, because \(reason)")
        }

        stopsAtMistake.toggle()
        return .notice(
            stopsAtMistake
                ? "all nodes will stop at the next mistake" : "the nodes no longer stop at mistakes"
        )
    }
}

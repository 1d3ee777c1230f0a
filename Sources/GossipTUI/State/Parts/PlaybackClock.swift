import Engine

/// The way in which simulated time passes: playing, paused or jumping, and at which speed.
struct PlaybackClock: Hashable {
    enum Playback: Hashable {
        case playing
        case paused
        /// Running as fast as possible to the waypoint of a step or a seek.
        case heading(Waypoint)
    }

    var playback = Playback.playing
    var speed: Speed
    /// The speed at which time last advanced. The picture is drawn for this speed.
    var pictureSpeed: Speed
    /// The actual speed, if the machine cannot keep up with `speed`; nil if it can.
    var actualSpeed: Double?
    var pacing = Pacing.Status.usual
    /// The end of a replayed session, where playback pauses once; nil for none.
    var sessionEnd: Instant?
    /// True if real nodes stop at their first mistake.
    var stopsAtMistake = false

    /// Returns the part for a new run, which plays at the same speed.
    func next(for realNodes: RealNodes?) -> PlaybackClock {
        var next = PlaybackClock(
            speed: speed, pictureSpeed: pictureSpeed, actualSpeed: actualSpeed,
            stopsAtMistake: stopsAtMistake)
        next.keepPace(with: realNodes)
        return next
    }

    /// Raises the playback speed to real time for nodes that cannot be slowed down, so that the
    /// screen does not fall behind.
    mutating func keepPace(with realNodes: RealNodes?) {
        guard let realNodes, !realNodes.isRecording, !realNodes.isPaced else { return }
        if !speed.isReal { speed = .real }
    }

    /// The instant at which an unfinished jump will pause; nil if there is no such jump.
    var jumpTarget: Instant? {
        guard case .heading(let goal) = playback, goal.milestone == nil, !goal.resumesPlayback
        else { return nil }
        return goal.limit
    }
}

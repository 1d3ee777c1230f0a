import Engine

/// The clock of a race: when values start, how fast they play, and the pause after each lap.
extension RaceMode {
    /// The wall time for a heat from each place in a lap on. Earlier heats play in slow motion, and
    /// a lap of 25 takes about a minute.
    private static let heatDurations: [(place: Int, time: TimeSpan)] = [
        (2, .seconds(5)), (4, .milliseconds(2_500)), (8, .milliseconds(1_250)),
        (25, .milliseconds(600)), (50, .milliseconds(300)),
    ]

    private var slowMotion: Speed { .slowMotion(of: race.expectedTime) }

    func speed(in state: DashboardState) -> Speed? {
        guard state.preferences.hasAutomaticSpeed else { return nil }
        let place = race.course.placeInLap
        guard let duration = Self.heatDurations.last(where: { $0.place <= place })?.time,
            !hasSurprise(at: state.run.cluster.now)
        else { return slowMotion }

        let length = race.expectedTime + rest(at: slowMotion)
        return Speed.all.first { $0.clusterTime(of: duration) >= length } ?? Speed.all.last
    }

    /// Returns true if the latest heat is a cluster's first win, which needs time to be read.
    private func hasSurprise(at now: Instant) -> Bool {
        guard let heat = race.course.heats.last, heat.isOver,
            let outcome = heat.outcome(at: now), outcome != .tie
        else { return false }
        return race.course.outcomes(at: now).count { $0 == outcome } == 1
    }

    /// Returns the simulated time between the end of a heat and the next value.
    private func rest(at speed: Speed) -> TimeSpan {
        // The next value replaces the curves, which take longer to read than the maps.
        race.hasChart
            ? min(speed.clusterTime(of: .seconds(8)), .seconds(60))
            : min(speed.clusterTime(of: .seconds(4)), .seconds(1))
    }

    func nextStop(in state: DashboardState) -> PlaybackStop? {
        nextStart(in: state).map { PlaybackStop(instant: $0) }
    }

    /// Returns true if a client has a value that its node has not taken yet. The request may wait
    /// behind a message of the protocol.
    private func awaitsValue(at now: Instant) -> Bool {
        guard let start = race.latestStart, start <= now else { return false }
        let hasBegun = race.course.heats.last.map { $0.start >= start } ?? false
        return start == now || (!hasBegun && now < start + .seconds(1))
    }

    /// Returns the time at which the next value starts; nil if something else comes first.
    func nextStart(in state: DashboardState) -> Instant? {
        guard state.run.cluster.timeline.isLive, !state.run.cluster.isOver,
            !awaitsValue(at: state.run.cluster.now)
        else { return nil }
        // The automatic speed changes only the playback, and not the run. Each value starts when it
        // would at the first speed.
        let speed = state.preferences.hasAutomaticSpeed ? slowMotion : state.run.clock.speed
        guard let heat = race.course.heats.last else {
            return speed.commandTime(
                at: .zero + min(speed.clusterTime(of: .seconds(1)), .seconds(1)))
        }

        let end = heat.latest + rest(at: speed)
        if heat.isOver { return speed.commandTime(at: end) }
        let states = state.run.cluster.snapshots.map { $0.valueStates.state(of: heat.value) }
        guard !states.contains(where: \.isUnderWay) else { return nil }
        return speed.commandTime(
            at: end + (states.contains(.unknown) ? RaceCourse.timeout : .zero))
    }

    /// A command ends the pause after a lap, so that its effect can be seen.
    func noteCommand(in state: inout DashboardState) {
        guard race.restTime == state.run.cluster.now else { return }
        var next = self
        next.race.restTime = nil
        // The command may be the next value.
        next.race.latestStart = state.run.cluster.now
        state.run.mode = .race(next)
        state.run.clock.playback = .playing
    }
}

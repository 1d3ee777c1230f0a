import Engine

/// The clock of a race: when values start, how fast they play, and the pause after each lap.
///
/// A *heat* is the spreading of one value in all clusters. In a *lap*, each running node is the
/// origin of one heat. A short rest follows each heat, so that its result can be read:
///
///     ──┤ heat ├─ rest ─┤ heat ├─ rest ─ … ─┤ last heat ├─ rest ─ pause ─┤ next lap
///
/// The first heats of a lap play in slow motion, and later heats faster and faster.
extension RaceMode {
    /// The wall time for a heat and its rest, from each place in a lap on; places count from 0. A
    /// lap of 25 takes about a minute.
    private static let heatDurations: [(place: Int, time: TimeSpan)] = [
        (2, .seconds(5)), (4, .milliseconds(2_500)), (8, .milliseconds(1_250)),
        (25, .milliseconds(600)), (50, .milliseconds(300)),
    ]

    /// The speed of the first heats.
    private var slowMotion: Speed { .slowMotion(of: race.expectedTime) }

    func speed(in state: DashboardState) -> Speed? {
        guard state.preferences.hasAutomaticSpeed else { return nil }

        let place = race.course.placeInLap
        guard let wallTime = Self.heatDurations.last(where: { $0.place <= place })?.time,
            !isFirstWin(at: state.run.cluster.now)
        else { return slowMotion }

        // Choose the slowest speed at which a heat and its rest fit into that wall time.
        let simulatedTime = race.expectedTime + rest(at: slowMotion)
        return Speed.all.first { $0.clusterTime(of: wallTime) >= simulatedTime } ?? Speed.all.last
    }

    /// Returns true if the latest heat is a cluster's first win, which needs time to be read.
    private func isFirstWin(at now: Instant) -> Bool {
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

    /// Returns true if a client has been given the next value, and its node has not taken it yet.
    /// The request may wait behind a message of the protocol; after a second, it no longer counts.
    private func awaitsValue(at now: Instant) -> Bool {
        guard let start = race.latestStart, start <= now else { return false }
        if start == now { return true }

        let hasHeatBegun = race.course.heats.last.map { $0.start >= start } ?? false
        return !hasHeatBegun && now < start + .seconds(1)
    }

    /// Returns the time at which the next value starts. It is nil while the screen shows the past,
    /// once the run is over, and while the latest value is about to start or still under way.
    func nextStart(in state: DashboardState) -> Instant? {
        let cluster = state.run.cluster
        guard cluster.timeline.isLive, !cluster.isOver, !awaitsValue(at: cluster.now) else {
            return nil
        }

        // The automatic speed changes only the playback, and not the run. Each value starts when it
        // would at the first speed.
        let speed = state.preferences.hasAutomaticSpeed ? slowMotion : state.run.clock.speed
        guard let heat = race.course.heats.last else {
            let firstDelay = min(speed.clusterTime(of: .seconds(1)), .seconds(1))
            return speed.commandTime(at: .zero + firstDelay)
        }

        let endOfRest = heat.latest + rest(at: speed)
        if heat.isOver { return speed.commandTime(at: endOfRest) }

        // Some nodes lack the value. The race goes on once it has stopped in all clusters, or after
        // a timeout if a cluster cannot tell.
        let valueStates = cluster.snapshots.map { $0.valueStates.state(of: heat.value) }
        guard !valueStates.contains(where: \.isUnderWay) else { return nil }
        let timeout = valueStates.contains(.unknown) ? RaceCourse.timeout : .zero
        return speed.commandTime(at: endOfRest + timeout)
    }

    /// A command ends the pause after a lap, so that its effect can be seen.
    func noteCommand(in state: inout DashboardState) {
        let isPausedAfterLap = race.lapPauseTime == state.run.cluster.now
        guard isPausedAfterLap else { return }

        var next = self
        next.race.lapPauseTime = nil
        // The command may be the next value.
        next.race.latestStart = state.run.cluster.now
        state.run.mode = .race(next)
        state.run.clock.playback = .playing
    }
}

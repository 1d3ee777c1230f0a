import Engine

/// The clock of a race: how fast values play, and when the next one is due.
///
/// A short rest follows each heat, so that its result can be read:
///
///     ──┤ heat ├─ rest ─┤ heat ├─ rest ─ … ─┤ last heat ├─ rest ─ pause ─┤ next lap
///
/// Unless the user chooses a speed, the first heats of a lap play in slow motion, and later heats
/// faster and faster.
extension RaceMode {
    // MARK: The speed

    /// The wall time for a heat and its rest, by the heat's place in its lap, which counts from 0.
    /// An entry applies from its place up to the next entry's. Places 0 and 1 have no entry,
    /// because they play in slow motion. A lap of 25 takes about a minute.
    private static let heatDurations: [(fromPlace: Int, wallTime: TimeSpan)] = [
        (2, .seconds(5)), (4, .milliseconds(2_500)), (8, .milliseconds(1_250)),
        (25, .milliseconds(600)), (50, .milliseconds(300)),
    ]

    private var slowMotion: Speed { .slowMotion(of: race.expectedTime) }

    /// Returns the speed for the latest heat; nil if the user has chosen a speed.
    func speed(in state: DashboardState) -> Speed? {
        guard state.preferences.hasAutomaticSpeed else { return nil }

        let place = race.course.placeInLap
        let entry = Self.heatDurations.last { $0.fromPlace <= place }
        guard let wallTime = entry?.wallTime, !isFirstWin(at: state.run.cluster.now) else {
            return speedForWatching(state.run.cluster)
        }
        return .slowest(playing: race.expectedTime + rest(at: slowMotion), within: wallTime)
    }

    /// Returns the speed for a heat that the user should see closely, and for the rest after it.
    private func speedForWatching(_ cluster: ClusterState) -> Speed {
        guard let flood = LargeFlood(cluster), race.latestValueRequestTime != nil else {
            return slowMotion
        }
        // In large clusters, `slowMotion` may be fast, and the rest would be over at once.
        let speedOfRest = slowMotion.thousandths < Speed.opening.thousandths ? slowMotion : .opening
        return flood.speed ?? speedOfRest
    }

    /// Returns true if the latest heat has finished in all clusters, and its winner has not won
    /// before. The rest after such a heat plays in slow motion, to give time to read the result.
    private func isFirstWin(at now: Instant) -> Bool {
        guard let heat = race.course.heats.last, heat.isFinishedInAllClusters,
            let outcome = heat.outcome(at: now), outcome != .tie
        else { return false }
        return race.course.outcomes(at: now).count { $0 == outcome } == 1
    }

    // MARK: The next value

    func nextStop(in state: DashboardState) -> PlaybackStop? {
        nextValueTime(in: state).map { PlaybackStop(instant: $0) }
    }

    /// Returns the time at which the next value starts. It is nil while the screen shows the past,
    /// once the run is over, and while the latest value is about to start or still under way.
    func nextValueTime(in state: DashboardState) -> Instant? {
        let cluster = state.run.cluster
        guard cluster.timeline.isLive, !cluster.isOver, !awaitsValue(at: cluster.now) else {
            return nil
        }

        // The automatic speed-up changes only the playback, and not the run: each value starts at
        // the same simulated time as it would in slow motion.
        let speed = state.preferences.hasAutomaticSpeed ? slowMotion : state.run.clock.speed

        // Round the time up to a number that is short to write in the command that repeats the run.
        return exactNextValueTime(in: cluster, at: speed).map { speed.commandTime(at: $0) }
    }

    /// Returns the time at which the next value is due; nil while the latest is still under way.
    private func exactNextValueTime(in cluster: ClusterState, at speed: Speed) -> Instant? {
        guard let heat = race.course.heats.last else {
            // The first value starts after a second of wall or simulated time, whichever is less.
            let wallSecond = speed.simulatedSpan(of: .seconds(1))
            let simulatedSecond = TimeSpan.seconds(1)
            return Instant.zero + min(wallSecond, simulatedSecond)
        }

        let endOfRest = heat.latestArrivalTime + rest(at: speed)
        if heat.isFinishedInAllClusters { return endOfRest }

        // Some nodes lack the value, so wait until it is no longer on its way in any cluster. If a
        // cluster cannot tell whether it is, allow some extra time for it to arrive.
        let valueStates = cluster.snapshots.map { $0.valueStates.state(of: heat.value) }
        guard !valueStates.contains(where: \.isUnderWay) else { return nil }
        let timeout = valueStates.contains(.unknown) ? RaceCourse.stoppedValueTimeout : .zero
        return endOfRest + timeout
    }

    /// Returns the simulated time between the end of a heat and the next value: the wall time for
    /// reading the result at `speed`, up to a limit.
    private func rest(at speed: Speed) -> TimeSpan {
        // A chart of the value's progress takes longer to read than the maps alone.
        let wallTimeToRead: TimeSpan = race.hasChart ? .seconds(8) : .seconds(4)
        let maxSimulatedRest: TimeSpan = race.hasChart ? .seconds(60) : .seconds(1)
        return min(speed.simulatedSpan(of: wallTimeToRead), maxSimulatedRest)
    }

    /// The simulated time for which the race waits for a node to accept the next value.
    private static let acceptanceTimeout = TimeSpan.seconds(1)

    /// Returns true while the race waits for a requested value to begin. A request can be queued at
    /// its node behind a message of the protocol, and no second value may start meanwhile.
    private func awaitsValue(at now: Instant) -> Bool {
        // After a rewind, the latest request may lie in the future.
        guard let requestTime = race.latestValueRequestTime, requestTime <= now else {
            return false
        }

        // Time must pass after a request, so that the race starts no second value at that instant.
        let isJustRequested = requestTime == now
        if isJustRequested { return true }

        let isAccepted = race.course.heats.last.map { $0.start >= requestTime } ?? false
        return !isAccepted && now < requestTime + Self.acceptanceTimeout
    }

    // MARK: The pause after a lap

    /// A command ends the pause after a lap, so that its effect can be seen.
    func noteCommand(in state: inout DashboardState) {
        let isPausedAfterLap = race.lapPauseTime == state.run.cluster.now
        if isPausedAfterLap { resumeAfterLap(in: &state) }
    }

    private func resumeAfterLap(in state: inout DashboardState) {
        var next = self
        next.race.lapPauseTime = nil
        // The user's command may be a broadcast, so count it as the request for the next value. If
        // it is not, the race starts that value itself after `acceptanceTimeout`.
        next.race.latestValueRequestTime = state.run.cluster.now
        state.run.mode = .race(next)
        state.run.clock.playback = .playing
    }
}

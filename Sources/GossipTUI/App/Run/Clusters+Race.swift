import Engine

/// Starting the values of a race, in which several clusters spread the same values side by side.
///
/// A *heat* is one value, which starts at the same node and time in all clusters. In a *lap*, each
/// running node is the origin of one heat. The dashboard's mode has the progress of the `race`,
/// whose `course` chooses the origins and counts the complete laps.
extension Clusters {
    /// Starts the next heat if one is due. If a lap has just been completed, pauses playback on its
    /// result instead, and returns a notice about that. In all other cases, returns nil.
    mutating func beginHeatIfDue(in state: inout DashboardState) -> Notice? {
        guard case .race(var racing) = state.run.mode else { return nil }
        guard let dueTime = racing.nextValueTime(in: state), protocolFailure == nil, now >= dueTime
        else {
            return nil
        }
        // `racing` is a copy of the mode's state, so it is written back.
        defer { state.run.mode = .race(racing) }

        // After a rewind and a new command, laps that had ended later no longer count.
        racing.race.course.lapEnds.removeAll { $0 > now }

        // If another lap is complete, pause on its result. The new count is stored, so the next
        // call starts a heat.
        let previousCount = racing.race.lapCount
        racing.race.lapCount = racing.race.course.lapCount(in: state.run.cluster.snapshot)
        if racing.race.lapCount > previousCount {
            racing.race.course.lapEnds.append(now)
            racing.race.lapPauseTime = now
            state.run.clock.playback = .paused
            let key = state.keys.label(for: .time(.togglePause))
            // Without a duration, the notice stays until the next key.
            return Notice("every origin has raced; \(key) starts another lap", for: nil)
        }

        // Start the next heat, which ends any pause on the result of a lap.
        racing.race.lapPauseTime = nil
        racing.race.latestValueRequestTime = now
        startRaceValue(at: racing.race.course.nextOrigin(in: state.run.cluster.snapshot))
        return nil
    }
}

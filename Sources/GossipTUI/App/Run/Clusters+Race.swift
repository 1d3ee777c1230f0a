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
        guard case .race(var mode) = state.run.mode, let dueTime = mode.nextValueTime(in: state),
            protocolFailure == nil, now >= dueTime
        else { return nil }
        defer { state.run.mode = .race(mode) }

        // After a rewind and a new command, laps that had ended later no longer count.
        mode.race.course.lapEnds.removeAll { $0 > now }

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
        race.course.lapEnds.append(now)
        race.lapPauseTime = now
        state.run.clock.playback = .paused

        let key = state.keys.label(for: .time(.togglePause))
        return Notice("every origin has raced; \(key) starts another lap", for: nil)
    }
}

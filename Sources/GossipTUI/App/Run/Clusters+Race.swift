import Engine

/// Starting the values of a race, in which several clusters spread the same values side by side.
///
/// A *heat* is one value, which starts at the same node and time in all clusters. In a *lap*, each
/// running node is the origin of one heat. `RaceCourse` keeps the results.
extension Clusters {
    /// Starts the next value of a race if it is time. After a lap, it pauses with a notice instead.
    mutating func beginHeat(in state: inout DashboardState) -> Notice? {
        guard case .race(var racing) = state.run.mode, let next = racing.nextStart(in: state),
            failure == nil, now >= next
        else { return nil }
        defer { state.run.mode = .race(racing) }

        // A change in the past may have replaced the end of a lap.
        racing.race.course.lapEnds.removeAll { $0 > now }

        // If another lap is complete, pause on its result.
        let previousCount = racing.race.lapCount
        racing.race.lapCount = racing.race.course.lapCount(in: state.run.cluster.snapshot)
        if racing.race.lapCount > previousCount {
            racing.race.course.lapEnds.append(now)
            racing.race.lapPauseTime = now
            state.run.clock.playback = .paused
            let key = state.keys.label(for: .time(.togglePause))
            return Notice("every origin has raced; \(key) starts another lap", for: nil)
        }

        racing.race.lapPauseTime = nil
        racing.race.latestStart = now
        startValue(at: racing.race.course.nextOrigin(in: state.run.cluster.snapshot))
        return nil
    }
}

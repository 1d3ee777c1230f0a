import Engine

extension DashboardState {
    /// Returns the node at which the next value of a race must start now; nil if it is not time.
    /// After a lap, it pauses instead.
    mutating func beginHeat(in clusters: Clusters) -> NodeID? {
        guard case .race(var racing) = run.mode, let next = racing.nextStart(in: self),
            clusters.failure == nil, clusters.now >= next
        else { return nil }
        defer { run.mode = .race(racing) }

        // A change in the past may have replaced the end of a lap.
        racing.race.course.lapEnds.removeAll { $0 > clusters.now }
        let previousCount = racing.race.lapCount
        racing.race.lapCount = racing.race.course.lapCount(in: run.cluster.snapshot)
        if racing.race.lapCount > previousCount {
            racing.race.course.lapEnds.append(clusters.now)
            racing.race.restTime = clusters.now
            run.clock.playback = .paused
            notice =
                "every origin has raced; "
                + "\(keys.label(for: .time(.togglePause))) starts another lap"
            return nil
        }

        racing.race.restTime = nil
        racing.race.latestStart = clusters.now
        return racing.race.course.nextOrigin(in: run.cluster.snapshot)
    }
}

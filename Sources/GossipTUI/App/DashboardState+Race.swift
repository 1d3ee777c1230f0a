import Engine
import Text

extension DashboardState {
    /// Returns the node at which the next value of a race must start now; nil if it is not time.
    /// After a lap, it pauses instead.
    mutating func beginHeat(in clusters: Clusters) -> NodeID? {
        guard case .race(var racing) = mode, let next = racing.nextStart(in: self),
            clusters.failure == nil, clusters.now >= next
        else { return nil }
        defer { mode = .race(racing) }

        let previousCount = racing.race.lapCount
        racing.race.lapCount = racing.race.course.lapCount(in: snapshot)
        if racing.race.lapCount > previousCount {
            let count = snapshot.nodeStates.count { $0 == .running }
            racing.race.restTime = clusters.now
            playback = .paused
            notice =
                "all \(count.grouped("origin has", plural: "origins have")) raced; "
                + "\(keys.label(for: .time(.togglePause))) starts another lap"
            return nil
        }

        racing.race.restTime = nil
        racing.race.latestStart = clusters.now
        return racing.race.course.nextOrigin(in: snapshot)
    }
}

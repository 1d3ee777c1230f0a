import Drawing
import Engine
import Lessons

/// Running the clusters to a `Waypoint`: a time, or the next event of a kind, such as a delivery.
///
/// Such a *step* may take several frames, because each frame spends only a budget of wall time on
/// it. A simulated cluster is simulated. For *real nodes*, which are programs under test, the step
/// moves through the recording of their events, and may make them run on at its end.
extension DashboardModel {
    /// Runs towards `waypoint` for a part of a frame, and continues in the next frame if necessary.
    /// Returns a notice if the step has ended without the event that it waited for.
    mutating func continueRunning(for waypoint: Waypoint) -> Notice? {
        switch continueStep(to: waypoint) {
        case .underWay:
            // This makes the next frame call this method again.
            state.run.clock.playback = .runningTo(waypoint)
            return nil

        case .succeeded:
            state.run.clock.playback = waypoint.resumesPlayback ? .playing : .paused
            return nil

        case .missedMilestone:
            state.run.clock.playback = waypoint.resumesPlayback ? .playing : .paused
            // A step looks for its event, the `milestone`, for 30 s (`StepUnit.maxSearchSpan`).
            guard let event = waypoint.milestone?.eventName else { return nil }
            return Notice("no \(event) \(clusters.isOver ? "before the end" : "in the next 30 s")")
        }
    }

    /// Does one frame's work on the step to `waypoint`.
    private mutating func continueStep(to waypoint: Waypoint) -> StepStatus {
        // At the latest moment of real nodes that step with the screen, nothing further is
        // recorded, so the nodes have to run.
        if clusters.first.isFollowingPacedNodes { return clusters.first.runRealNodes(to: waypoint) }

        return advanceClusters(to: waypoint, within: stepBudget)
    }

    /// Simulates, or plays the recording, towards `waypoint` for about `budget` of wall time.
    mutating func advanceClusters(to waypoint: Waypoint, within budget: Duration)
        -> StepStatus
    {
        let deadline = wallClock.now + budget
        return clusters.advance(to: waypoint) { [wallClock] in wallClock.now < deadline }
    }
}

/// The state of a step towards a `Waypoint`, which may take several frames.
enum StepProgress {
    /// The step is not over, so the caller must continue it.
    case underWay
    case foundMilestone
    /// The step has come to its time limit, or to the end of the run or of its recording.
    case reachedLimit

    /// Returns the status of a step to `waypoint` that has made this progress.
    func status(for waypoint: Waypoint) -> StepStatus {
        switch self {
        case .underWay: .underWay
        case .foundMilestone: .succeeded
        case .reachedLimit: waypoint.milestone == nil ? .succeeded : .missedMilestone
        }
    }
}

/// The result of one frame's work on a step, as the user sees it.
enum StepStatus {
    /// The step goes on in the next frame.
    case underWay
    /// The step is over. If it waited for a milestone, that event has occurred.
    case succeeded
    /// The step is over, but its milestone has not occurred.
    case missedMilestone
}

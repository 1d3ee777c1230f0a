/// The state of a step towards a `Waypoint`, which may take several frames.
///
/// A waypoint is a time limit, and may have a *milestone*: an event that ends the step earlier.
enum StepProgress {
    /// The step is not over, so the caller must continue it.
    case underWay
    /// The milestone has occurred.
    case foundMilestone
    /// The step has come to its time limit, or to the end of the run or of its recording.
    case reachedLimit

    /// Returns true if the step has reached `waypoint`, false if it has missed the waypoint's
    /// milestone, and nil while it is under way.
    func hasReached(_ waypoint: Waypoint) -> Bool? {
        switch self {
        case .underWay: nil
        case .foundMilestone: true
        case .reachedLimit: waypoint.milestone == nil
        }
    }
}

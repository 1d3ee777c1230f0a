/// Earlier states of the two simulations of a `ControlledExperiment`.
///
/// The simulations run ahead of the user's clock, and assume that no further command comes. If one
/// does, a checkpoint can save them from starting again. A checkpoint has simulated nothing
/// after its `horizon`, so it remains valid for any command after that time.
struct ExperimentCheckpoints: Sendable {
    private static let maxCount = 4
    /// The least simulated time between two checkpoints.
    private static let interval = TimeSpan.seconds(1)

    private var states: [PairedRun] = []

    /// Keeps a copy of `runs` if there is room, and if they have advanced by the `interval`.
    mutating func addIfDue(_ runs: PairedRun) {
        guard states.count < Self.maxCount else { return }
        let previous = states.last?.horizon ?? runs.change.start
        if runs.horizon >= previous + Self.interval { states.append(runs) }
    }

    /// Keeps only the newest of the checkpoints before `now`, and all later checkpoints. A command
    /// at `now` would return to that newest checkpoint.
    mutating func discard(supersededAt now: Instant) {
        while states.count > 1, states[1].horizon < now { states.removeFirst() }
    }

    /// Discards the checkpoints that a command at `instant` makes invalid, and returns the newest
    /// of the others; nil if none is left.
    mutating func rewind(toBefore instant: Instant) -> PairedRun? {
        states.removeAll { $0.horizon >= instant }
        return states.last
    }
}

/// Adds up the wall time that the user waits for slow simulations, to decide when the dashboard
/// should advise an optimized build.
struct SpeedAdviceTimer: Sendable {
    private static let delay = Duration.seconds(2)
    /// The additional time that the user must have waited before the advice is repeated.
    private static let repetitionDelay = Duration.seconds(60)
    /// The factor by which a wait is forgotten more slowly than it adds up.
    private static let decayDivisor = 4

    /// The time that the user has yet to wait before the advice is due; zero or less once it is.
    private var remaining = Self.delay

    var isDue: Bool { remaining <= .zero }

    /// Counts `elapsed` as a wait if `run` is too slow or there are runs in the background.
    mutating func note(_ elapsed: Duration, in run: RunState, hasBackgroundRuns: Bool) {
        if Self.isWaiting(for: run) || hasBackgroundRuns {
            remaining -= elapsed
        } else {
            noteKeepingUp(for: elapsed)
        }
    }

    /// Returns true if the user is waiting for the simulation of the clusters on the screen.
    private static func isWaiting(for run: RunState) -> Bool {
        guard run.isClockRunning else { return false }

        switch run.clock.playback {
        case .paused:
            return false
        case .playing:
            return run.clock.actualSpeed != nil
        case .runningTo:
            // A step or a seek is simulated as fast as possible, and the user waits for its end.
            return true
        }
    }

    /// Forgets a part of the wait. It does so only slowly, because a simulation that keeps up now
    /// and then is still too slow.
    private mutating func noteKeepingUp(for elapsed: Duration) {
        guard remaining < Self.delay else { return }
        remaining = min(Self.delay, remaining + elapsed / Self.decayDivisor)
    }

    mutating func postponeRepetition() { remaining = Self.delay + Self.repetitionDelay }
}

/// Adds up the wall time that the user waits for slow simulations, to decide when the dashboard
/// should advise an optimized build.
struct SpeedAdviceTimer: Sendable {
    /// The wait after which the advice is due.
    private static let delay = Duration.seconds(2)
    /// The additional time that the user must have waited before the advice is repeated.
    private static let repetitionDelay = Duration.seconds(60)
    /// The factor by which a wait is forgotten more slowly than it adds up.
    private static let decayDivisor = 4

    /// The time that the user has yet to wait before the advice is due; zero or less once it is.
    private var remaining = Self.delay

    var isDue: Bool { remaining <= .zero }

    mutating func noteWaiting(for elapsed: Duration) { remaining -= elapsed }

    /// Forgets a part of the wait. It does so only slowly, because a simulation that keeps up now
    /// and then is still too slow.
    mutating func noteKeepingUp(for elapsed: Duration) {
        guard remaining < Self.delay else { return }
        remaining = min(Self.delay, remaining + elapsed / Self.decayDivisor)
    }

    /// Starts again after the advice has been shown, with a longer wait.
    mutating func postponeRepetition() { remaining = Self.delay + Self.repetitionDelay }
}

/// The source of real time for the dashboard's model. Tests replace `read`, so that their results
/// do not depend on how busy the machine is.
struct WallClock: Sendable {
    var read: @Sendable () -> ContinuousClock.Instant = { .now }

    var now: ContinuousClock.Instant { read() }
}

/// An amount of wall time that counts from the first call of `hasTimeLeft`, so that the work before
/// that call, such as taking a snapshot, does not use it up.
struct TimeBudget {
    /// The amount; nil for no limit.
    private let limit: Duration?
    private let clock: WallClock
    private var firstCallTime: ContinuousClock.Instant?

    init(limit: Duration?, clock: WallClock) {
        self.limit = limit
        self.clock = clock
    }

    /// Returns true until `limit` has passed. With a limit of zero, even the first call is false.
    mutating func hasTimeLeft() -> Bool {
        guard let limit else { return true }
        let now = clock.now
        let start = firstCallTime ?? now
        firstCallTime = start
        return now - start < limit
    }
}

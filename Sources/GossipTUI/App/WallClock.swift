/// The clock of the dashboard's model. Tests replace it, so that load changes no result.
struct WallClock: Sendable {
    var read: @Sendable () -> ContinuousClock.Instant = { .now }

    var now: ContinuousClock.Instant { read() }
}

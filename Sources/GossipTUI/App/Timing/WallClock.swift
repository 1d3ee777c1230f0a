/// The source of real time for the dashboard's model. Tests replace `read`, so that their results
/// do not depend on how busy the machine is.
struct WallClock: Sendable {
    var read: @Sendable () -> ContinuousClock.Instant = { .now }

    var now: ContinuousClock.Instant { read() }
}

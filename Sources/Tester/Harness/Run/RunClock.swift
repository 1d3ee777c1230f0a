import Engine

/// The clock of a `ProcessRun`: the machine's clock with another time zero, and without
/// *suspensions*, in which the tester itself could not run, as after Ctrl-Z or on a busy machine.
/// Otherwise requests would time out before their nodes had seen them.
///
/// Suppose that the tester is stopped for 5 s right after `check`. `now` advances by only 0.2 s,
/// the `maxTurnDuration`. The next check moves `start` forward by the other 4.8 s, so that `now`
/// continues from there.
///
/// The clock starts with the programs, and starts again at zero when the setup has succeeded.
final class RunClock {
    /// The maximum time that a turn of the event loop counts for. Turns are shorter unless the
    /// machine is overloaded.
    private static let maxTurnDuration = TimeSpan.milliseconds(200)
    private static let longAgo = Instant(microseconds: -1_000_000_000)

    private let machine: any Machine
    /// Time zero, on the machine's clock. A suspension moves it forward.
    private var start: Instant
    /// The time of the latest call of `check`, on the machine's clock.
    private var latestCheck: Instant
    /// The deadline for the replies to the current setup request, on the machine's clock. A
    /// suspension moves it forward. If a node misses it, the run is abandoned.
    private var setupDeadline: Instant
    private var isInSetup = true
    /// The time at which the tester last resumed from a suspension of over a second.
    private(set) var endOfLongSuspension = longAgo
    private(set) var eventLoopDelays = EventLoopDelays()

    init(on machine: any Machine, setupTimeout: TimeSpan) {
        self.machine = machine
        start = machine.time
        latestCheck = start
        setupDeadline = start + setupTimeout
    }

    /// The time since the first operation or, during the setup, since the programs started.
    var now: Instant {
        let machineTime = min(machine.time, latestCheck + Self.maxTurnDuration)
        return .zero + (machineTime - start)
    }

    /// The same as `now`, except that it stays at zero during the setup.
    var timeOfRun: Instant { isInSetup ? .zero : now }

    // MARK: Suspensions

    /// Skips any suspension since the last call, and records how late the tester is if the run
    /// `isRunning`. `wait` is the longest that the loop meant to sleep since that call, so only
    /// time beyond it is lateness.
    func check(afterWaiting wait: TimeSpan, isRunning: Bool) {
        let time = machine.time
        let elapsed: TimeSpan = time - latestCheck
        latestCheck = time

        let suspension = max(.zero, elapsed - max(wait, Self.maxTurnDuration))
        skip(suspension)
        if isRunning {
            eventLoopDelays.record(elapsed - wait, suspension: suspension, endingAt: now)
        }
    }

    private func skip(_ suspension: TimeSpan) {
        guard suspension > .zero else { return }
        start = start + suspension
        setupDeadline = setupDeadline + suspension
        if suspension > .seconds(1) { endOfLongSuspension = now }
    }

    // MARK: The setup

    var isSetupOverdue: Bool { machine.time > setupDeadline }

    func beginSetupStep(timeout: TimeSpan) { setupDeadline = machine.time + timeout }

    /// Sets time zero, so that the setup does not count towards the run.
    func restartAfterSetup() {
        start = Self.nextTenthOfSecond(after: machine.time)
        endOfLongSuspension = Self.longAgo
        isInSetup = false
    }

    /// Ends the setup, if it is still going on, and keeps time zero.
    func abandonSetup() { isInSetup = false }

    /// Returns the time zero for a run that is ready at `time` on the machine's clock: 1.3 s for
    /// 1.234 s.
    ///
    /// A node's timer that fires at 1.4 s and 1.5 s on the machine's clock then fires at 0.1 s and
    /// 0.2 s of the run, just like the timer of a simulated node.
    private static func nextTenthOfSecond(after time: Instant) -> Instant {
        let microsecondsPerTenth: Int64 = 100_000
        let tenths = time.microseconds / microsecondsPerTenth + 1
        return Instant(microseconds: tenths * microsecondsPerTenth)
    }
}

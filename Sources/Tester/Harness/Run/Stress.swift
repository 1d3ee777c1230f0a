import Engine

/// The *stress* of a run, which disturbs the schedule with bursts of requests, held messages and
/// stalled threads. It lasts from the first operation until the recovery period.
///
/// The simulation makes the bursts. This type draws the holds, and has the machine stall threads.
final class Stress {
    private let seed: UInt64
    private let senderCount: Int
    private let machine: any Machine
    private let clock: RunClock

    /// Nil unless the stress is active.
    private var delays: MessageDelays?
    /// The idle time that the machine's virtual clock had skipped when the recovery period began;
    /// nil before that, and without stress. If the total then hardly grows, the nodes were still
    /// busy with a backlog.
    private(set) var idleTimeSkippedBeforeRecovery: TimeSpan?

    /// Prepares the machine if the plan has stress. Must be called before any program starts.
    init(_ plan: TestPlan, on machine: any Machine, clock: RunClock) {
        seed = plan.scenario.seed
        senderCount = plan.addresses.count
        self.machine = machine
        self.clock = clock
        if plan.isStressed { machine.allowStalls(seed: seed) }
    }

    func setActive(_ isActive: Bool, isRecovering: Bool) {
        let wasActive = delays != nil
        if wasActive && isRecovering { idleTimeSkippedBeforeRecovery = machine.skippedTime }

        delays = isActive ? MessageDelays(seed: seed, senderCount: senderCount) : nil
        machine.setStalling(isActive)
    }

    /// Returns the time for which the next message of `sender` is held; nil for no hold.
    func nextHold(of sender: NodeID) -> TimeSpan? {
        delays?.nextHold(of: sender, at: clock.timeOfRun)
    }
}

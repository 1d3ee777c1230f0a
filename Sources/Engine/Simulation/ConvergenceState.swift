/// The state of a simulation's tests for convergence, and the facts about its end that the report
/// needs.
struct ConvergenceState: Sendable {
    /// True if the end of a round is in the event queue.
    var isEndOfRoundQueued = false
    /// The observer that the present protocol supplies to follow its own progress; nil if it has
    /// none, and for real nodes.
    var monitor: (any ProtocolMonitor)?
    /// The verdict of the test that ended the run; nil if no test has ended it.
    var ending: RunEnding?
    /// The nodes that were down until the final reads, because there is no recovery period.
    var nodesDownUntilFinalReads = NodeSet()
    /// The time at which the clients stopped and the run cut short a fault of the schedule or of a
    /// command; nil if it did not.
    var forcedHealingTime: Instant?
    /// The time at which the monitor next looks at the cluster; `.distantFuture` if the run takes
    /// no samples. It is copied from the monitor, because every step reads it.
    var nextSampleTime = Instant.distantFuture
}

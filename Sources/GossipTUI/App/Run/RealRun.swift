package import Engine
package import Search

/// The real nodes of a run on the screen, live or recorded.
///
/// The dashboard polls them with `takeUpdates()`, and shows their `recording`. The tester
/// implements this protocol, so that the dashboard can be built without the tester.
package protocol RealRun: Sendable {
    /// Everything that has happened so far.
    var recording: Recording { get }
    /// The path of the folder that stores the run's results; nil before there is one.
    var store: String? { get }
    /// True while the programs are alive, even if they are paused.
    var isRunning: Bool { get }
    /// True if the nodes are *paced*: they follow the playback speed, and so can be paused and
    /// stepped. Other nodes run in real time. Unlike `isRunning`, it stays true after the run has
    /// ended.
    var isPaced: Bool { get }
    /// True if the nodes can be started again, with a program that may have changed.
    var canBeRebuilt: Bool { get }
    /// The times of all mistakes, and of the first anomaly in the clients' operations.
    var mistakeTimes: [Instant] { get }
    /// The stable latencies, as Maelstrom would report them; nil before the end.
    var stableLatencies: LatencyHistogram? { get }

    // MARK: Reading events

    /// Fetches the events since the last call. Returns descriptions of new mistakes; nil if the
    /// nodes are not running.
    mutating func takeUpdates() -> [String]?
    /// Frees the memory of the events before the one with this number; they stay in the log.
    mutating func forget(before eventCount: Int)

    // MARK: Controlling the nodes

    func apply(_ command: ClusterCommand)
    /// Ends the nodes' programs if they are still alive, and waits for their results.
    func stop()

    // MARK: Playing and pausing

    /// Sets the nodes' speed, in thousandths of real time. 0 pauses them. If `stopAtMistake` is
    /// true, they also pause when one of them makes a mistake.
    func run(atThousandths speed: Int, stopAtMistake: Bool)
    /// True if the nodes have just paused at a mistake, as of the latest `takeUpdates()`.
    var hasJustPausedAtMistake: Bool { get }

    // MARK: Stepping

    /// Begins a *step*: the nodes run as fast as possible up to an event, and then pause. This
    /// method returns at once, and the caller polls `hasReachedStepEvent`.
    ///
    /// - Parameters:
    ///   - limit: The time at which the step ends at the latest, even without the event.
    ///   - rest: The remainder of the step after the event. This extra time lets messages that
    ///     arrive at nearly the same moment fall into one step.
    ///   - isEnd: A test that returns true for the awaited event.
    mutating func beginStep(
        until limit: Instant, rest: TimeSpan, isEnd: @escaping @Sendable (TraceEvent) -> Bool)
    /// The outcome of the latest step:
    ///
    ///     nil      the step is still under way
    ///     true     it has ended, and the awaited event has occurred
    ///     false    it has ended at its time limit, without that event
    var hasReachedStepEvent: Bool? { get }

    // MARK: Further runs

    /// Returns a new run of `scenario`, with the program as it is now. A recorded run has no
    /// program to start, and returns itself.
    func restarted(as scenario: Scenario) -> any RealRun
    /// Makes a second attempt if the result of this finished run cannot be trusted. Returns the new
    /// run, with a notice that says why; nil if the result stands.
    ///
    /// The tester controls the programs' clocks through the system call `ptrace`, which can itself
    /// make a correct program fail. The second attempt therefore runs without it, in real time. An
    /// unattended run is also repeated if the machine was too busy for its limits to be judged.
    func startRerun() -> (run: any RealRun, notice: String)?
    /// Searches for a minimal run that fails in the same way, while `shouldContinue` returns true.
    /// That closure gets the number of runs tried so far, or nil while the search is being set up.
    func shrunk(while shouldContinue: @escaping @Sendable (_ runCount: Int?) -> Bool)
        throws(NoMinimalRun) -> (nodes: any RealRun, run: MinimalRun)

    // MARK: The screen

    /// Returns what the screen shows about the run at `now`, such as its mistakes and its verdict.
    ///
    /// - Parameters:
    ///   - now: The moment on the screen, which the user may have rewound.
    ///   - isLatest: True if `now` is the latest moment of the run so far.
    ///   - node: The node whose last lines of standard error are included; nil for none.
    ///   - errorRows: The most lines to include; nil for a brief excerpt.
    func facts(
        at now: Instant, isLatest: Bool, node: NodeID?, errorRows: Int?
    ) -> RealNodes
}

/// The reason why a failure could not be shrunk.
package struct NoMinimalRun: Error {
    let reason: String

    package init(_ reason: String) { self.reason = reason }
}

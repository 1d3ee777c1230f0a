package import Engine
package import Search

/// The real nodes of a run on the screen, live or recorded.
///
/// Real nodes are programs under test. The dashboard polls them with `takeUpdates()`, and shows
/// their `recording`. The tester implements this protocol, so that the dashboard can be built
/// without the tester.
package protocol RealRun: Sendable {
    /// Everything that has happened so far.
    var recording: Recording { get }
    /// The folder of the run; nil before there is one.
    var store: String? { get }
    /// True while the nodes run.
    var isRunning: Bool { get }
    /// True if the nodes run at the speed of the screen, or would if they ran.
    var isPaced: Bool { get }
    /// True if the nodes can be started again, with a program that may have changed.
    var canBeRebuilt: Bool { get }
    /// True if the nodes stopped at a mistake between the last two updates.
    var hasStopped: Bool { get }
    /// True if the latest step reached its event, and false if it reached its limit; nil during it.
    var hasReachedStep: Bool? { get }
    /// The times of all mistakes, and of the first anomaly in the history.
    var mistakeTimes: [Instant] { get }
    /// The stable latencies that Maelstrom would report; nil before the end.
    var stableLatencies: LatencyHistogram? { get }

    // MARK: Reading events

    /// Fetches the events since the last call. Returns descriptions of new mistakes; nil if the
    /// nodes are not running.
    mutating func takeUpdates() -> [String]?
    /// Frees the memory of the events before the one with this number; they stay in the log.
    mutating func forget(before eventCount: Int)

    // MARK: Controlling the nodes

    /// Applies a command, such as a partition, to the nodes.
    func apply(_ command: LiveCommand)
    /// Sets the nodes' speed, in thousandths of real time. 0 pauses them.
    func run(atThousandths speed: Int, stopAtMistake: Bool)
    /// Runs the nodes as fast as possible to `limit`, or to `rest` after an event that `isEnd`.
    mutating func beginStep(
        until limit: Instant, rest: TimeSpan, isEnd: @escaping @Sendable (RunEvent) -> Bool)
    /// Ends the nodes if they still run, and waits for their results.
    func stop()

    // MARK: Further runs

    /// Returns a new run of `scenario`, with the program as it is now. A recording begins again.
    func restarted(as scenario: Scenario) -> any RealRun
    /// Starts the nodes again without tracing, if that may be to blame for their failure. Returns
    /// the new run, with a notice about it.
    func repeated() -> (run: any RealRun, notice: String)?
    /// Searches for a minimal run that fails in the same way, while `shouldContinue` returns true
    /// for the number of runs so far, which is nil before the first.
    func shrunk(while shouldContinue: @escaping @Sendable (_ runCount: Int?) -> Bool)
        throws(NoMinimalRun) -> (nodes: any RealRun, run: MinimalRun)

    // MARK: The screen

    /// Returns the facts to show about the run at `now`; `isLatest` is true if that is its end so
    /// far.
    ///
    /// `node` is the selected node if its tab is open. `errorRows` is the screen's height if that
    /// tab fills the screen, and so has room for the node's standard error.
    func facts(
        at now: Instant, isLatest: Bool, node: NodeID?, errorRows: Int?
    ) -> RealNodes
}

/// The reason why a failure could not be shrunk.
package struct NoMinimalRun: Error {
    let reason: String

    package init(_ reason: String) { self.reason = reason }
}

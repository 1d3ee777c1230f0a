/// A run that hands out its trace in pieces instead of keeping it. `gossip-lab trace` uses it to
/// write traces that need not fit into memory.
///
/// Call `nextPiece` until it returns nil.
package struct TracedRun: Sendable {
    /// The most steps of the simulation for one piece. Some steps add no event to the trace, so
    /// without this limit a call of `nextPiece` might not return for a long time.
    private static let maxSteps = 100_000

    private var cluster: SimulatedCluster
    private let pieceLength: Int
    /// The number of events returned so far.
    package private(set) var eventCount = 0

    /// Creates a run of `scenario` at its start. A piece ends as soon as it has at least
    /// `pieceLength` events. `pieceLength` must be 1 or more.
    package init(_ scenario: Scenario, pieceLength: Int = 4_096) {
        precondition(pieceLength > 0, "a piece needs 1 event or more, not \(pieceLength)")
        cluster = SimulatedCluster(scenario, isTraceMeasured: false)
        self.pieceLength = pieceLength
    }

    /// The cluster's time.
    package var now: Instant { cluster.now }

    /// A hash of the trace returned so far.
    package var digest: UInt64 { cluster.simulation.trace.digest.value }

    /// The numbers that a protocol file has recorded so far; nil if there are none.
    package var recordedCurves: RecordedCurves? { RecordedCurves(cluster) }

    package var scriptResult: ScriptResult { cluster.scriptResult }

    /// The progress of the run.
    package var progress: RunProgress {
        RunProgress(
            share: cluster.simulation.initialScenario.elapsedShare(overAt: now),
            eventCount: eventCount)
    }

    /// Returns the next events; empty if nothing happens for a long time, and nil at the end. A
    /// workload without a time limit never ends.
    package mutating func nextPiece() -> [TimedEvent]? {
        let isOver = cluster.nextInstant == nil
        if isOver { return nil }

        for _ in 0..<Self.maxSteps {
            let isPieceFull = cluster.simulation.trace.buffered.count >= pieceLength
            if isPieceFull { break }
            guard cluster.step(until: .distantFuture) else { break }
        }

        let piece = cluster.takeTrace()
        eventCount += piece.count
        return piece
    }
}

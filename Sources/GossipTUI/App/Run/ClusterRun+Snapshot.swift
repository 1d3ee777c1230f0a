import Engine
import Formats

/// The results of a run: a *snapshot* of the moment on the screen, and summaries of the whole run.
///
/// `history.run` is the cluster at the moment shown, which the user may have rewound, and
/// `history.live` is the cluster at the end of the recorded run.
extension ClusterRun {
    // MARK: The moment shown

    /// The number of recent values that a snapshot lists, even if fewer are asked for.
    private static let minRecentValueCount = 64

    /// Returns the state at the moment shown. It lists the newest values, up to the larger of
    /// `recentValueCount` and `minRecentValueCount`, and also has `value` if that is older.
    func snapshot(recentValueCount: Int, including value: ValueID? = nil) -> ClusterSnapshot {
        var snapshot = history.run.snapshot(newest: max(Self.minRecentValueCount, recentValueCount))
        if let value, let oldestRecent = snapshot.recentValues.first,
            value.index < oldestRecent.value.index
        {
            snapshot.followedOlderValue =
                history.run.spreads(of: value.index..<value.index + 1).first
        }

        // A mistake in a protocol that the user has written puts the run into the phase `finished`.
        // Hide that, or the screen would present the statistics as final results.
        if protocolFailure != nil { snapshot.phase = .operating }

        // The stable latency is the time after which no read misses a value. Real nodes (programs
        // under test) report it once, for their whole run, so it fits only statistics of all of it.
        let coversWholeRun = isOver && snapshot.statistics.since == .zero
        if coversWholeRun, let latencies = realCluster?.nodes.stableLatencies {
            snapshot.statistics.stable = latencies
        }
        return snapshot
    }

    // MARK: The whole run

    /// The session, from which the whole run can be repeated.
    var session: Session {
        var session = Session(
            scenario: initialScenario, entries: history.entries, end: history.end,
            digest: history.live.digest)
        session.comparisonFacts = comparisonRunner.facts
        return session
    }

    /// The report on everything seen so far.
    var report: RunReport { history.live.finalReport }

    /// The statistics of the run, divided at each change of settings or load, oldest first.
    var stretches: [WatchedRun.Stretch] { history.live.stretches }
}

import Engine

/// The cluster as it was before its latest change, to compare with.
struct PreviousCluster: Hashable {
    /// The cluster in a few words: `the grid`.
    let words: String
    @Indirect var scenario: Scenario
    /// The time of the change, and the topology after it.
    let end: Instant
    let nextOverlay: Overlay
    /// The baseline latencies of a single undisturbed value from `origin`, in the present cluster
    /// and in the previous cluster. Nil if the value does not reach every node, or is not measured.
    private(set) var times: [TimeSpan?] = [nil, nil]
    /// The node and the present cluster of these times.
    private(set) var origin: NodeID?
    @Indirect private(set) var present: Scenario?

    /// The largest cluster that is compared. Larger clusters would take too long.
    private static let maxNodes = 2_000

    /// Measures the times of a value from `origin`, unless they are known.
    mutating func compare(with present: Scenario, from origin: NodeID) {
        guard origin != self.origin || present != self.present, scenario.nodeCount <= Self.maxNodes
        else { return }
        (self.origin, self.present) = (origin, present)
        times = [present, scenario].map { scenario in
            WatchedRun.baselineLatency(in: scenario, from: origin).map { scenario.nominalTime($0) }
        }
    }
}

extension DashboardState {
    /// The previous cluster; nil if the moment shown is before the change, or if a change in the
    /// past has replaced it.
    var comparedCluster: PreviousCluster? {
        guard let previousCluster, snapshot.now >= previousCluster.end,
            snapshot.scenario.overlay == previousCluster.nextOverlay,
            snapshot.scenario != previousCluster.scenario
        else { return nil }
        return previousCluster
    }
}

import Drawing
import Engine

extension Clusters {
    /// The most steps for draining a cluster, and the largest cluster that is drained. More would
    /// take too long for a key press.
    private static let drainLimit = (stepCount: 400, nodeCount: 2_000)

    /// Runs until no value depends on the present links any more.
    ///
    /// Returns the commands that let the clients continue, and whether stopping them has replaced
    /// the rest of the run. Returns nil if the cluster cannot be drained.
    mutating func drain() -> (resumption: [LiveCommand], isFork: Bool)? {
        settle()
        var snapshot = first.snapshot(columns: 0)
        let (workload, spreading) = (
            snapshot.scenario.workload, snapshot.scenario.broadcastProtocol
        )
        guard !spreading.repairsLosses, spreading.traits.goal == nil, !snapshot.ignoresLinks,
            !snapshot.valueStates.incomplete.isEmpty
        else { return ([], false) }
        guard snapshot.scenario.nodeCount <= Self.drainLimit.nodeCount else {
            return snapshot.isSpreading ? nil : ([], false)
        }
        // Clients that send one value at a time wait anyway, and a rate would end an interval.
        let stopsClients = !workload.isPaced && workload.rate > 0
        let isFork = stopsClients && apply(.change(.rate(0)))
        let step = max(.milliseconds(1), min(.milliseconds(50), workload.rest ?? .seconds(1)))
        for _ in 0..<Self.drainLimit.stepCount where !isOver {
            advance(to: now + step)
            snapshot = first.snapshot(columns: 0)
            if snapshot.isSpreading { continue }
            if isOver || snapshot.waitsForPausedNode { break }
            return (stopsClients ? [.change(.rate(workload.rate))] : [], isFork)
        }
        return nil
    }
}

extension ClusterSnapshot {
    fileprivate var isSpreading: Bool {
        valueStates.incomplete.contains { $0.state.isUnderWay && !$0.state.isStranded }
    }

    /// True if a running node lacks a value that a paused node may still pass on.
    fileprivate var waitsForPausedNode: Bool {
        nodeStates.contains(.paused)
            && nodeStates.indices.contains { index in
                nodeStates[index] == .running
                    && recentValues.contains { !$0.holders.contains(NodeID(index)) }
            }
    }
}

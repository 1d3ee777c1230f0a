import Drawing
import Engine

/// A copy of the clusters in which no value is spreading any more.
struct DrainedClusters {
    @Indirect private(set) var clusters: Clusters
    /// The commands that let the clients continue.
    let resumption: [LiveCommand]
    /// True if stopping the clients has replaced the rest of the run.
    let isFork: Bool

    /// Nil if `original` cannot be drained.
    init?(_ original: Clusters) {
        var copy = original
        guard let result = copy.drain() else { return nil }
        clusters = copy
        resumption = result.resumption
        isFork = result.isFork
    }
}

extension Clusters {
    /// The most steps for draining a cluster, and the largest cluster that is drained. More would
    /// take too long for a key press.
    private static let drainLimit = (stepCount: 400, nodeCount: 2_000)

    /// Runs until no value is spreading under the present settings.
    ///
    /// Returns the commands that let the clients continue, and whether stopping them has replaced
    /// the rest of the run. Returns nil if the cluster cannot be drained.
    ///
    /// Draining fails if the cluster has more than 2,000 nodes, if its values wait for a paused
    /// node, or if they have not arrived after 20 s.
    mutating func drain() -> (resumption: [LiveCommand], isFork: Bool)? {
        settle()
        let snapshot = first.snapshot(columns: 0)
        let workload = snapshot.scenario.workload
        guard snapshot.scenario.broadcastProtocol.traits.goal == nil,
            !snapshot.valueStates.incomplete.isEmpty || awaitsRequest(in: snapshot)
        else { return ([], false) }
        guard snapshot.scenario.nodeCount <= Self.drainLimit.nodeCount else {
            return snapshot.isSpreading ? nil : ([], false)
        }
        // Clients that send one value at a time wait anyway, and a rate would end an interval.
        guard !workload.isPaced, workload.rate > 0 else {
            return waitForValues(stepLimit: Self.drainLimit.stepCount) ? ([], false) : nil
        }
        // A light load soon has a gap, which saves two commands in a shared line.
        var patient = self
        if workload.valueRate <= 1, first.history.isLive, patient.waitForValues(stepLimit: 40) {
            self = patient
            return ([], false)
        }

        let isFork = apply(.change(.rate(0)))
        return waitForValues(stepLimit: Self.drainLimit.stepCount)
            ? ([.change(.rate(workload.rate))], isFork) : nil
    }

    /// Runs in steps of up to 50 ms until no value is spreading. Returns false if that fails.
    private mutating func waitForValues(stepLimit: Int) -> Bool {
        let step = max(
            .milliseconds(1), min(.milliseconds(50), first.scenario.workload.rest ?? .seconds(1)))
        for _ in 0..<stepLimit where !isOver {
            advance(to: now + step)
            let snapshot = first.snapshot(columns: 0)
            if snapshot.isSpreading || awaitsRequest(in: snapshot) { continue }
            return !isOver && !snapshot.waitsForPausedNode
        }
        return false
    }

    /// Returns true if a request is about to reach its node. A stopped node may never take it.
    private func awaitsRequest(in snapshot: ClusterSnapshot) -> Bool {
        first.history.run.hasOpenRequests && snapshot.nodeStates.allSatisfy { $0 == .running }
    }
}

extension ClusterSnapshot {
    /// True if some value is on its way without needing a repair.
    var isSpreading: Bool {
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

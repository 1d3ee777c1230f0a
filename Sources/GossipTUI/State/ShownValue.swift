import Drawing
import Engine

/// The progress of the value on the map, in the forms that the panes need.
///
/// The map follows a single value, because several values would blur together. That value is
/// `selection.followedValue` if the user has selected a value, and is otherwise chosen by `Focus`.
/// In a race or a lesson there may be several clusters, and the arrays have an entry for each.
struct ShownValue {
    let cluster: ClusterState
    let selection: Selection

    private var snapshot: ClusterSnapshot { cluster.snapshot }
    private var value: ValueID? { selection.value }

    /// Returns the spread of the shown value in a cluster; nil if there is no such value. A
    /// selected value that no node has accepted has no holders.
    func spread(in cluster: ClusterSnapshot) -> ValueSpread? {
        if let spread = cluster.spread(of: value) { return spread }
        guard let selected = selection.followedValue else { return nil }
        return ValueSpread(
            value: selected, origin: selection.node, acceptedAt: cluster.now, holders: NodeSet())
    }

    /// The shown value if it has reached every node, or else the latest such value before it and
    /// since the last change; nil if there is none.
    var finishedValue: ValueID? {
        guard let value else { return nil }
        let liveCount = snapshot.liveCount

        // A value that is older than all recent values has no earlier value to fall back on.
        guard snapshot.recentValues.contains(where: { $0.value == value }) else {
            let holderCount = snapshot.spread(of: value)?.holderCount ?? 0
            return holderCount >= liveCount ? value : nil
        }

        return snapshot.recentValues.last { candidate in
            guard candidate.value <= value, candidate.holderCount >= liveCount else { return false }
            let isSelected = candidate.value == selection.followedValue
            return isSelected || candidate.acceptedAt >= snapshot.statistics.since
        }?.value
    }

    /// The value whose path to the last node is explained, which is the value of the headline; nil
    /// while the first value is spreading. It is the `finishedValue` if the user can follow single
    /// values, and otherwise the slowest value.
    var explainedValue: ValueID? {
        let followsValues =
            selection.followedValue != nil || !snapshot.scenario.workload.isUnderLoad
        if followsValues, let finishedValue { return finishedValue }

        let statistics = snapshot.statistics
        guard let slowest = statistics.slowestValue else { return nil }
        let hasNoFinishedValue = statistics.propagation.count == 0
        if hasNoFinishedValue, snapshot.valueStates.state(of: slowest).isUnderWay { return nil }
        return slowest
    }

    /// The path of the shown value in each cluster; nil where it is unknown.
    var arrivals: [ValueArrivals?] {
        let known = [cluster.details.arrivals] + cluster.details.rivalArrivals
        return (0...cluster.rivals.count).map { side in
            side < known.count && known[side]?.value == value ? known[side] : nil
        }
    }

    /// The arrival maps of the shown value in each cluster, which colour each node by the time at
    /// which it got the value; nil where its path is unknown.
    var arrivalMaps: [ArrivalMap?] {
        let paths = arrivals
        let isAlone = paths.count == 1

        // All maps share one scale, which must suit the slowest cluster.
        let expectedTimes = zip(cluster.snapshots, paths).map { snapshot, path in
            let hopCount = path.map { snapshot.eccentricity(of: $0.origin) }
            let time = snapshot.scenario.expectedTime(stepCount: hopCount ?? 0)
            return isAlone ? time : max(time, snapshot.scenario.gossipTime)
        }
        let scale = ArrivalMap.scale(
            expectedTimes.reduce(.zero, max), covering: cluster.details.usualLatency)
        let rivals = isAlone ? [] : paths.compactMap(\.self)

        return cluster.snapshots.enumerated().map { side, snapshot in
            guard let path = paths[side] else { return nil }
            let spreading = snapshot.scenario.broadcastProtocol
            let rule = spreading.rule
            return ArrivalMap(
                path, nodeCount: snapshot.neighbors.count, usual: scale, rivals: rivals,
                hasRepairs: !rule.sendsNothing && rule.traits.goal == nil,
                repairName: spreading.repair?.name)
        }
    }

    /// The path to draw: that of a value that is followed, or has arrived everywhere. Nil if there
    /// is none, its path is unknown, or the links have changed since.
    var drawnPath: FollowedValue? {
        let isFinished =
            snapshot.spread(of: value).map { $0.holderCount >= snapshot.liveCount } ?? false

        // The lines of a tree would bury a mesh, the batches, or the message that crossed a cut.
        let hasOtherSubject =
            snapshot.showsOneMesh || snapshot.sendsBatches
            || cluster.details.crossings.contains { $0 != nil }
        let isSelected = selection.followedValue != nil
        guard isSelected || (isFinished && !hasOtherSubject) else { return nil }

        guard let arrivals = cluster.details.arrivals, arrivals.value == value,
            arrivals.acceptedAt >= snapshot.statistics.since
        else { return nil }

        var path = FollowedValue(arrivals, nodeStates: snapshot.nodeStates)
        // Hop counts are shown only if the user has selected the value.
        if !isSelected { path.hops = path.hops.map { _ in nil } }
        return path
    }
}

extension ClusterSnapshot {
    /// The inputs of a breadth-first search, as the key of its cache.
    private struct Search: Equatable, Sendable {
        let origin: NodeID
        let neighbors: [[NodeID]]
    }

    /// The largest cluster in which a breadth-first search per value is cheap enough.
    private static let maxSearchedNodes = 4_096
    private static let eccentricities = Cache<Search, Int>()

    /// Returns the number of hops from `origin` to the farthest node, by breadth-first search; 0 in
    /// very large clusters.
    fileprivate func eccentricity(of origin: NodeID) -> Int {
        guard neighbors.count <= Self.maxSearchedNodes else { return 0 }
        return Self.eccentricities.value(for: Search(origin: origin, neighbors: neighbors)) {
            var search = BreadthFirstSearch(neighbors)
            return search.run(from: origin).hopCount
        }
    }
}

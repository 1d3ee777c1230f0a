import Drawing
import Engine

/// The progress of the value on the map, in the forms that the panes need.
///
/// The map follows a single value, because several values would blur together.
struct ShownValue {
    let cluster: ClusterState
    let selection: Selection

    private var snapshot: ClusterSnapshot { cluster.snapshot }
    private var value: ValueID? { selection.value }

    /// Returns the spread of the shown value in a cluster; nil if there is no such value. A
    /// selected value that no node has accepted has no holders.
    func spread(in cluster: ClusterSnapshot) -> ValueSpread? {
        cluster.spread(of: value)
            ?? selection.followedValue.map {
                ValueSpread(
                    value: $0, origin: selection.node, acceptedAt: cluster.now, holders: NodeSet())
            }
    }

    /// The shown value if it has reached every node, or else the latest such value before it and
    /// since the last change; nil if there is none.
    var finishedValue: ValueID? {
        guard let value else { return nil }
        let liveCount = snapshot.liveCount
        guard snapshot.recentValues.contains(where: { $0.value == value }) else {
            let holderCount = snapshot.spread(of: value)?.holderCount ?? 0
            return holderCount >= liveCount ? value : nil
        }

        return snapshot.recentValues.last {
            $0.value <= value && $0.holderCount >= liveCount
                && ($0.value == selection.followedValue
                    || $0.acceptedAt >= snapshot.statistics.since)
        }?.value
    }

    /// The value whose last node is explained, which is that of the headline; nil while the first
    /// value is spreading.
    var explainedValue: ValueID? {
        let followsValues =
            selection.followedValue != nil || !snapshot.scenario.workload.isUnderLoad
        if followsValues, let finishedValue { return finishedValue }

        let statistics = snapshot.statistics
        guard let slowest = statistics.slowestValue else { return nil }
        let isFirst = statistics.propagation.count == 0
        return isFirst && snapshot.valueStates.state(of: slowest).isUnderWay ? nil : slowest
    }

    /// The path of the shown value in each cluster; nil where it is unknown.
    var arrivals: [ValueArrivals?] {
        let known = [cluster.details.arrivals] + cluster.details.rivalArrivals
        return (0...cluster.rivals.count).map { side in
            side < known.count && known[side]?.value == value ? known[side] : nil
        }
    }

    /// The arrival maps of the shown value in each cluster; nil where its path is unknown.
    var arrivalMaps: [ArrivalMap?] {
        let paths = arrivals

        // In a race, all maps share one scale.
        let expected = zip(cluster.snapshots, paths).map { snapshot, arrivals in
            let stepCount = arrivals.map { snapshot.stepCount(from: $0.origin) }
            let time = snapshot.scenario.expectedTime(stepCount: stepCount ?? 0)
            return paths.count == 1 ? time : max(time, snapshot.scenario.gossipTime)
        }

        let usual = ArrivalMap.scale(
            expected.reduce(.zero, max), covering: cluster.details.usualLatency)
        let rivals = paths.count == 1 ? [] : paths.compactMap(\.self)

        return cluster.snapshots.enumerated().map { side, cluster in
            let spreading = cluster.scenario.broadcastProtocol
            let rule = spreading.rule
            return paths[side].map {
                ArrivalMap(
                    $0, nodeCount: cluster.neighbors.count, usual: usual, rivals: rivals,
                    hasRepairs: !rule.sendsNothing && rule.traits.goal == nil,
                    repairName: spreading.repair?.name)
            }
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
        guard selection.followedValue != nil || (isFinished && !hasOtherSubject),
            let arrivals = cluster.details.arrivals,
            arrivals.value == value, arrivals.acceptedAt >= snapshot.statistics.since
        else { return nil }

        var path = FollowedValue(arrivals, nodeStates: snapshot.nodeStates)
        // Hop counts are shown only if the user has selected the value.
        if selection.followedValue == nil { path.hops = path.hops.map { _ in nil } }
        return path
    }
}

extension ClusterSnapshot {
    private struct Search: Equatable, Sendable {
        let origin: NodeID
        let neighbors: [[NodeID]]
    }

    /// The largest cluster in which a breadth-first search per value is cheap enough.
    private static let maxSearchedNodes = 4_096
    private static let stepCounts = Cache<Search, Int>()

    /// Returns the number of hops from `origin` to the farthest node, by breadth-first search; 0 in
    /// very large clusters.
    fileprivate func stepCount(from origin: NodeID) -> Int {
        guard neighbors.count <= Self.maxSearchedNodes else { return 0 }
        return Self.stepCounts.value(for: Search(origin: origin, neighbors: neighbors)) {
            var search = BreadthFirstSearch(neighbors)
            return search.run(from: origin).hopCount
        }
    }
}

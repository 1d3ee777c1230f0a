import Drawing
import Engine

/// The colours and the lines with which the map shows the spread of one value, the *shown* `value`.
///
/// The value's *arrivals*, also called its *path*, record when each node got it, and from where. A
/// race or a lesson may show several clusters: a first one and its *rivals*. The arrays have an
/// entry for each, and its index is the cluster's *side*.
extension ShownValue {
    /// The arrivals of the shown value in each cluster; nil where they are unknown.
    var arrivals: [ValueArrivals?] {
        let fetched = [cluster.details.arrivals] + cluster.details.rivalArrivals
        return (0...cluster.rivals.count).map { side in
            // The details may lack this cluster, or be about another value.
            guard side < fetched.count, let path = fetched[side], path.value == value else {
                return nil
            }
            return path
        }
    }

    /// The arrival maps of the shown value in each cluster, which colour each node by the time at
    /// which it got the value; nil where its path is unknown.
    var arrivalMaps: [ArrivalMap?] {
        let paths = arrivals
        let hasRivals = paths.count > 1
        let scale = colorScale(for: paths)
        let comparedPaths = hasRivals ? paths.compactMap(\.self) : []

        return cluster.snapshots.enumerated().map { side, snapshot in
            guard let path = paths[side] else { return nil }

            // The map marks the arrivals by anti-entropy as repairs. They are not repairs if the
            // protocol has no other way to spread values, or if its `goal` is a result such as
            // push-sum's average.
            let spreading = snapshot.scenario.broadcastProtocol
            let forwardsValues = !spreading.rule.sendsNothing && spreading.rule.traits.goal == nil
            return ArrivalMap(
                path, nodeCount: snapshot.neighbors.count, usual: scale, rivals: comparedPaths,
                hasRepairs: forwardsValues, repairName: spreading.repair?.name)
        }
    }

    /// Returns the span of time that the colours of the arrival maps cover. All maps share this
    /// scale, so it must suit the slowest cluster.
    private func colorScale(for paths: [ValueArrivals?]) -> TimeSpan {
        let hasRivals = paths.count > 1
        let expectedTimes = zip(cluster.snapshots, paths).map { snapshot, path in
            // If the number of hops is not known, 0 leaves the estimate to `expectedTime`.
            let hopsToFarthestNode = path.map { snapshot.eccentricity(of: $0.origin) } ?? 0
            let time = snapshot.scenario.expectedTime(stepCount: hopsToFarthestNode)
            // Among several clusters, also allow for one that spreads values in rounds of gossip.
            return hasRivals ? max(time, snapshot.scenario.gossipTime) : time
        }
        return ArrivalMap.scale(
            expectedTimes.reduce(.zero, max), covering: cluster.details.usualLatency)
    }

    /// The tree of links over which the shown value reached the nodes, to be drawn on the map.
    ///
    /// The tree is drawn if the user has selected the value, or once the value has reached every
    /// node. Nil otherwise, and also if the settings have changed since the value began.
    var drawnPath: FollowedValue? {
        let isFinished =
            snapshot.spread(of: value).map { $0.holderCount >= snapshot.liveCount } ?? false

        // The map may already show something that the lines of the tree would cover: the peers that
        // a node has chosen, batches of values, or the message that crossed a healed cut. It then
        // gets a tree only at the user's request.
        let showsCrossing = cluster.details.crossings.contains { $0 != nil }
        let wouldCoverSomething = snapshot.showsOneMesh || snapshot.sendsBatches || showsCrossing
        guard isSelectedByUser || (isFinished && !wouldCoverSomething) else { return nil }

        guard let arrivals = cluster.details.arrivals, arrivals.value == value,
            arrivals.acceptedAt >= lastSettingsChange
        else { return nil }

        var tree = FollowedValue(arrivals, nodeStates: snapshot.nodeStates)
        // Hop counts are shown only if the user has selected the value.
        if !isSelectedByUser { tree.hops = tree.hops.map { _ in nil } }
        return tree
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

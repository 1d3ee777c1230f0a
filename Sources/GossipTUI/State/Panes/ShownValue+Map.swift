import Drawing
import Engine

/// The colours and the lines with which the map shows the spread of one value, the *shown* `value`.
///
/// Both are made from the value's *arrivals*, which record when each node got it, and from where.
/// The times give the colours (`arrivalMaps`), and the senders give the lines (`drawnTree`).
///
/// A race or a lesson may show several clusters: a first one and its *rivals*. The arrays have an
/// entry for each, and its index is the cluster's *side*.
extension ShownValue {
    /// The arrivals of the shown value in each cluster; nil where they are unknown.
    var arrivalsByCluster: [ValueArrivals?] {
        let fetched = [cluster.details.shownValueArrivals] + cluster.details.rivalArrivals
        return (0...cluster.rivals.count).map { side in
            // The details may lack this cluster, or be about another value.
            guard side < fetched.count, let found = fetched[side], found.value == value else {
                return nil
            }
            return found
        }
    }

    /// The arrival maps of the shown value in each cluster, which colour each node by the time at
    /// which it got the value; nil where its arrivals are unknown.
    ///
    /// The colours divide a span of time among them. A map begins with the span in which a value
    /// usually spreads, and doubles it until it covers the arrivals that no fault has delayed.
    ///
    /// A time must have the same colour in all maps. So all maps begin with the same span, and each
    /// fits its colours to the arrivals of all clusters, which it gets as `rivals`. A single
    /// cluster needs no such list, because a map always considers its own arrivals.
    var arrivalMaps: [ArrivalMap?] {
        let arrivalsBySide = arrivalsByCluster
        let hasRivals = arrivalsBySide.count > 1
        let usualSpan = usualColorSpan(for: arrivalsBySide)
        let allArrivals = hasRivals ? arrivalsBySide.compactMap(\.self) : []

        return cluster.snapshots.enumerated().map { side, snapshot in
            guard let ownArrivals = arrivalsBySide[side] else { return nil }

            // The map marks an arrival by anti-entropy as a repair if the protocol normally spreads
            // values by forwarding them. (A protocol with a `goal` computes a result instead.)
            let spreading = snapshot.scenario.broadcastProtocol
            let forwardsValues = !spreading.rule.sendsNothing && spreading.rule.traits.goal == nil
            return ArrivalMap(
                ownArrivals, nodeCount: snapshot.neighbors.count, usual: usualSpan,
                rivals: allArrivals, hasRepairs: forwardsValues, repairName: spreading.repair?.name)
        }
    }

    /// Estimates the time in which a value usually reaches all nodes of the slowest cluster.
    ///
    /// A short estimate gives finer colours. But if it proves too short, the span doubles while the
    /// value spreads, and nodes that already have the value change their colours.
    private func usualColorSpan(for arrivalsBySide: [ValueArrivals?]) -> TimeSpan {
        let hasRivals = arrivalsBySide.count > 1
        let expectedTimes = zip(cluster.snapshots, arrivalsBySide).map { snapshot, arrivals in
            let time = snapshot.expectedTimeToLastNode(from: arrivals?.origin)
            guard hasRivals else { return time }

            // `time` is estimated from hops. A protocol that spreads values only in periodic rounds
            // can take longer: about `estimatedGossipTime`, which is zero for other protocols. A single map
            // is left to double its span in that case. With rivals, that doubling would recolour
            // the other clusters' maps too, so begin with the longer estimate.
            return max(time, snapshot.scenario.estimatedGossipTime)
        }

        // `doubling` doubles the longest estimate until it covers the median time that the values so
        // far have needed to reach their last node.
        let medianMeasuredTime = cluster.details.medianFaultFreeLatency
        return ArrivalMap.doubling(expectedTimes.reduce(.zero, max), covering: medianMeasuredTime)
    }

    /// The paths from the shown value's origin to the nodes that it has reached. Together they form
    /// a tree, which a `FollowedValue` holds for drawing on the map.
    ///
    /// The tree is drawn if the user has selected the value. It also appears by itself once the
    /// value has reached every node, unless it would cover something. Nil otherwise, and also if
    /// the settings have changed since the value began.
    var drawnTree: FollowedValue? {
        let isFinished =
            snapshot.spread(of: value).map { $0.holderCount >= snapshot.liveCount } ?? false
        guard isSelectedByUser || (isFinished && !wouldTreeCoverSomething) else { return nil }

        guard let arrivals = cluster.details.shownValueArrivals, arrivals.value == value,
            arrivals.acceptedAt >= lastSettingsChange
        else { return nil }

        var tree = FollowedValue(arrivals, nodeStates: snapshot.nodeStates)
        // Hop counts are shown only if the user has selected the value.
        if !isSelectedByUser { tree.hops = tree.hops.map { _ in nil } }
        return tree
    }

    /// True if the map already shows something on its links that the tree's lines would cover:
    ///
    /// - the links to the selected node's peers, in a graph too dense to draw all links;
    /// - the sizes of batches in flight, which are written on the links: `──[5]──▸`;
    /// - the mark where the value crossed a healed cut.
    private var wouldTreeCoverSomething: Bool {
        let showsPeersOfSelectedNode = snapshot.showsLinksOfOneNodeOnly
        let showsBatches = snapshot.sendsBatches
        let showsMessageAcrossHealedCut = cluster.details.arrivalsAcrossCut.contains { $0 != nil }
        return showsPeersOfSelectedNode || showsBatches || showsMessageAcrossHealedCut
    }
}

extension ClusterSnapshot {
    /// Estimates the time in which a value from `origin` reaches every node, from the number of
    /// hops to the farthest node. If that number is unknown, the scenario guesses it.
    fileprivate func expectedTimeToLastNode(from origin: NodeID?) -> TimeSpan {
        guard let origin, neighbors.count <= Self.maxSearchedNodes else {
            return scenario.expectedPropagationTime()
        }
        return scenario.expectedPropagationTime(stepCount: eccentricity(of: origin))
    }

    /// The inputs of a breadth-first search, as the key of its cache.
    private struct Search: Equatable, Sendable {
        let origin: NodeID
        let neighbors: [[NodeID]]
    }

    /// The largest cluster in which a breadth-first search per value is cheap enough.
    private static let maxSearchedNodes = 4_096
    private static let eccentricities = Cache<Search, Int>()

    /// Returns the number of hops from `origin` to the farthest node, by breadth-first search.
    private func eccentricity(of origin: NodeID) -> Int {
        Self.eccentricities.value(for: Search(origin: origin, neighbors: neighbors)) {
            var search = BreadthFirstSearch(neighbors)
            return search.run(from: origin).hopCount
        }
    }
}

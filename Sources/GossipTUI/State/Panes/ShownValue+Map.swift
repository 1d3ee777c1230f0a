import Drawing
import Engine

/// The colours and the lines with which the map shows the spread of the shown value.
///
/// Both are made from the value's arrivals: the times give the colours (`arrivalMaps`), and the
/// senders give the lines (`drawnTree`). The arrays have an entry for each cluster, the first one
/// followed by its rivals.
extension ShownValue {
    /// The arrivals of the shown value in each cluster; nil where they are unknown.
    var arrivalsByCluster: [ValueArrivals?] {
        let fetched = [cluster.details.shownValueArrivals] + cluster.details.rivalArrivals
        return (0...cluster.rivals.count).map { index in
            // The details may lack this cluster, or be about another value.
            guard index < fetched.count, let found = fetched[index], found.value == value else {
                return nil
            }
            return found
        }
    }

    private var hasRivals: Bool { !cluster.rivals.isEmpty }

    /// The arrival maps of the shown value in each cluster, which colour each node by the time at
    /// which it got the value; nil where its arrivals are unknown.
    var arrivalMaps: [ArrivalMap?] {
        let arrivalsByCluster = arrivalsByCluster
        let initialSpan = initialColorSpan(for: arrivalsByCluster)

        // With rivals, each map fits its colours to the arrivals of all clusters, so that a time
        // has the same colour in all maps.
        let arrivalsSharingScale = hasRivals ? arrivalsByCluster.compactMap(\.self) : []

        return zip(cluster.snapshots, arrivalsByCluster).map { snapshot, arrivals in
            guard let arrivals else { return nil }

            // An arrival by anti-entropy is marked as a repair only if the protocol normally
            // forwards values. One with a `goal`, such as computing an average, forwards none.
            let broadcastProtocol = snapshot.scenario.broadcastProtocol
            let rule = broadcastProtocol.rule
            let forwardsValues = !rule.sendsNothing && rule.traits.goal == nil
            return ArrivalMap(
                arrivals, nodeCount: snapshot.neighbors.count, initialSpan: initialSpan,
                sharingScaleWith: arrivalsSharingScale, marksRepairs: forwardsValues,
                repairName: broadcastProtocol.repair?.name)
        }
    }

    /// Returns the span of time that the colours divide among them at first: an estimate of the
    /// time in which a value reaches all nodes of the slowest cluster.
    ///
    /// A short span gives finer colours. But if the value takes longer, the map doubles the span,
    /// and nodes that already have the value change their colours.
    private func initialColorSpan(for arrivalsByCluster: [ValueArrivals?]) -> TimeSpan {
        let estimates = zip(cluster.snapshots, arrivalsByCluster).map { snapshot, arrivals in
            let timeByHops = snapshot.expectedTimeToLastNode(from: arrivals?.origin)
            guard hasRivals else { return timeByHops }

            // Rounds of gossip may take far longer than the hops. Allow for them from the start,
            // because the maps share one span, and a later doubling would recolour them all.
            return max(timeByHops, snapshot.scenario.estimatedGossipTime)
        }

        let medianMeasuredTime = cluster.details.medianFaultFreeLatency
        return ArrivalMap.doubling(estimates.reduce(.zero, max), covering: medianMeasuredTime)
    }

    /// The tree of paths from the shown value's origin to the nodes that it has reached.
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
        if !isSelectedByUser { tree.hops = tree.hops.map { _ in nil } }
        return tree
    }

    /// Returns the redundant copies of the shown value that the map of a cluster marks. It marks
    /// none if a fault has met the value, because the picture is then about that fault, and none
    /// if the links may have changed since the value began.
    func markedRedundantCopies(inCluster index: Int) -> [RedundantCopy] {
        let snapshot = cluster.snapshots[index]
        guard let arrivals = arrivalsByCluster[index], arrivals.lateNodes.isEmpty,
            snapshot.faults.isEmpty, arrivals.acceptedAt >= snapshot.statistics.since
        else { return [] }
        return cluster.details.redundantCopies(inCluster: index)
    }

    /// True if the map already shows something on its links that the tree's lines would cover:
    ///
    /// - the links to the selected node's peers, in a graph too dense to draw all links;
    /// - the sizes of batches in flight, which are written on the links: `──[5]──▸`;
    /// - the mark where the value crossed a healed cut.
    private var wouldTreeCoverSomething: Bool {
        let hasCrossedHealedCut = cluster.details.arrivalsAcrossCut.contains { $0 != nil }
        return snapshot.showsLinksOfOneNodeOnly || snapshot.sendsBatches || hasCrossedHealedCut
    }
}

extension ClusterSnapshot {
    /// Estimates the time in which a value from `origin` reaches every node, from the number of
    /// hops to the farthest node. If that number is unknown, the scenario guesses it.
    func expectedTimeToLastNode(from origin: NodeID?) -> TimeSpan {
        guard let origin else { return scenario.expectedPropagationTime() }
        return scenario.expectedPropagationTime(knownHops: eccentricity(of: origin))
    }

    private struct Search: Equatable, Sendable {
        let origin: NodeID
        let neighbors: [[NodeID]]
    }

    private static let eccentricities = Cache<Search, Int>()

    private func eccentricity(of origin: NodeID) -> Int {
        Self.eccentricities.value(for: Search(origin: origin, neighbors: neighbors)) {
            var search = BreadthFirstSearch(neighbors)
            return search.run(from: origin).hopCount
        }
    }
}

import Drawing
import Engine

/// The progress of the value on the map, in the forms that the panes need.
///
/// The map shows a single value, because several values would blur together. Three values occur in
/// this type, and they are often the same:
///
/// - The *shown* value is on the map. The dashboard chooses it, unless the user has *selected* one.
/// - The `finishedValue` has reached every node. While the shown value is still spreading, panes
///   that need a result use this earlier value.
/// - The `explainedValue` is in the path pane, which shows the hops to the value's last node.
struct ShownValue {
    let cluster: ClusterState
    let selection: Selection

    var snapshot: ClusterSnapshot { cluster.snapshot }
    var value: ValueID? { selection.value }
    private var isSelectedByUser: Bool { selection.followedValue != nil }

    /// The time of the last change of topology, protocol, network or rate.
    private var lastSettingsChange: Instant { snapshot.statistics.since }

    /// Returns the spread of the shown value in a cluster; nil if there is no such value. A
    /// selected value that no node has accepted has no holders.
    func spread(in clusterSnapshot: ClusterSnapshot) -> ValueSpread? {
        if let spread = clusterSnapshot.spread(of: value) { return spread }
        guard isSelectedByUser, let value else { return nil }
        return ValueSpread(
            value: value, origin: selection.node, acceptedAt: clusterSnapshot.now,
            holders: NodeSet())
    }

    // MARK: The values for results

    /// The shown value if it has reached every node, or else an earlier value that stands in for
    /// it; nil if there is neither. Recent values from earlier settings count only if selected.
    var finishedValue: ValueID? {
        guard let value else { return nil }

        // Stand-ins come from the snapshot's short list of the newest values.
        let isListed = snapshot.recentValues.contains { $0.value == value }
        if isListed { return latestFinishedValue(upTo: value) }

        // The shown value is too old for that list, or no node has accepted it yet. It then gets no
        // stand-in, and counts only if it has itself reached every node.
        let holderCount = snapshot.spread(of: value)?.holderCount ?? 0
        return holderCount >= snapshot.liveCount ? value : nil
    }

    /// Chooses the newest of the recent values up to `shown` that has reached every node.
    ///
    /// The choice skips values that began under earlier settings: after a change from the grid to
    /// the heap, their results would be those of the grid. A value that the user has selected
    /// counts even if it began earlier.
    private func latestFinishedValue(upTo shown: ValueID) -> ValueID? {
        let liveCount = snapshot.liveCount
        let latest = snapshot.recentValues.last { spread in
            guard spread.value <= shown, spread.holderCount >= liveCount else { return false }
            let isUsersSelection = isSelectedByUser && spread.value == shown
            return isUsersSelection || spread.acceptedAt >= lastSettingsChange
        }
        return latest?.value
    }

    /// The value that the path pane explains; nil if there is none to explain yet.
    ///
    /// It is the `finishedValue` if the user has selected a value, or if values come one at a time.
    /// It is the slowest value under load, where many values overlap, and whenever there is no
    /// `finishedValue`, as when playback is too fast for the map to show a value.
    var explainedValue: ValueID? {
        let followsSingleValues = isSelectedByUser || !snapshot.scenario.workload.mayOverlapValues
        if followsSingleValues, let finishedValue { return finishedValue }
        return slowestValue
    }

    /// The value that has taken longest since the last change of settings, whether or not it has
    /// reached every node; nil if there is none, or if it is too early to tell.
    private var slowestValue: ValueID? {
        let statistics = snapshot.statistics
        guard let slowest = statistics.slowestValue else { return nil }
        let hasAnyValueReachedAllNodes = statistics.propagation.count > 0
        if hasAnyValueReachedAllNodes { return slowest }

        // Until some value has reached all nodes, `slowest` is merely the oldest value. It is worth
        // explaining only if it has got stuck.
        let isStillSpreading = snapshot.valueStates.state(of: slowest).isUnderWay
        return isStillSpreading ? nil : slowest
    }

    // MARK: The colours and the lines of the map

    // Both are made from the value's arrivals: the times give the colours (`arrivalMaps`), and the
    // senders give the lines (`drawnTree`). The arrays have an entry for each cluster, the first
    // one followed by its rivals.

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

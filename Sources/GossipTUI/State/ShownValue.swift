import Drawing
import Engine

/// The progress of the value on the map, in the forms that the panes need.
///
/// The map shows a single value, because several values would blur together. Three values occur in
/// this file, and they are often the same:
///
/// - The *shown* value is on the map. The dashboard chooses it, unless the user has *selected* one.
/// - The `finishedValue` has reached every node. While the shown value is still spreading, panes
///   that need a result use this earlier value.
/// - The `explainedValue` is the value whose hops to its last node are listed.
///
/// In a race or a lesson there may be several clusters, and the arrays have an entry for each.
struct ShownValue {
    let cluster: ClusterState
    let selection: Selection

    private var snapshot: ClusterSnapshot { cluster.snapshot }
    /// The shown value.
    private var value: ValueID? { selection.value }
    /// The value that the user has selected; nil if the dashboard chooses the shown value.
    private var selectedValue: ValueID? { selection.followedValue }
    private var isSelectedByUser: Bool { selectedValue != nil }

    /// The time of the last change of topology, protocol, network or rate.
    private var lastSettingsChange: Instant { snapshot.statistics.since }

    /// Returns the spread of the shown value in a cluster; nil if there is no such value. A
    /// selected value that no node has accepted has no holders.
    func spread(in cluster: ClusterSnapshot) -> ValueSpread? {
        if let spread = cluster.spread(of: value) { return spread }
        guard let selectedValue else { return nil }
        return ValueSpread(
            value: selectedValue, origin: selection.node, acceptedAt: cluster.now,
            holders: NodeSet())
    }

    // MARK: The values for results

    /// The shown value if it has reached every node, or else the latest such value before it; nil
    /// if there is none. The search among the newest values skips those that are outdated.
    var finishedValue: ValueID? {
        guard let value else { return nil }

        // The snapshot lists only the newest values. An older one has none to fall back on.
        let isListed = snapshot.recentValues.contains { $0.value == value }
        guard isListed else {
            let holderCount = snapshot.spread(of: value)?.holderCount ?? 0
            return holderCount >= snapshot.liveCount ? value : nil
        }

        let liveCount = snapshot.liveCount
        return snapshot.recentValues.last { candidate in
            candidate.value <= value && candidate.holderCount >= liveCount && !isOutdated(candidate)
        }?.value
    }

    /// Returns true if a value began under earlier settings, unless the user has selected it.
    private func isOutdated(_ spread: ValueSpread) -> Bool {
        spread.value != selectedValue && spread.acceptedAt < lastSettingsChange
    }

    /// The value whose hops to its last node are listed; nil while the first value is spreading.
    ///
    /// It is the `finishedValue` if the user has selected a value, or if values come one at a time.
    /// Under load, where many values overlap, or without a finished value, it is the slowest value.
    var explainedValue: ValueID? {
        let followsSingleValues = isSelectedByUser || !snapshot.scenario.workload.isUnderLoad
        if followsSingleValues, let finishedValue { return finishedValue }

        let statistics = snapshot.statistics
        guard let slowest = statistics.slowestValue else { return nil }
        let hasNoFinishedValue = statistics.propagation.count == 0
        if hasNoFinishedValue, snapshot.valueStates.state(of: slowest).isUnderWay { return nil }
        return slowest
    }

    // MARK: The shown value on the map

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
            // `expectedTime` makes its own estimate of the hops, which `stepCount` can only raise.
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

        var path = FollowedValue(arrivals, nodeStates: snapshot.nodeStates)
        // Hop counts are shown only if the user has selected the value.
        if !isSelectedByUser { path.hops = path.hops.map { _ in nil } }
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

import Drawing
import Engine

/// Details that are fetched only for the open tab or the selection.
struct RunDetails: Hashable {
    /// The newest events that pass the log's filter, oldest first.
    var entries: [NumberedEvent] = []
    /// The content of the replies in `entries`, by event number, for log and register workloads.
    var answers: [Int: KeyedAnswer] = [:]
    /// The messages and requests of real nodes that spread no values, by the numbers of their
    /// events.
    var messages: [Int: String] = [:]
    /// The number of events so far, without regard to the filter.
    var eventCount = 0
    /// The rows of the sequence diagram, and the selected message.
    @Indirect var messageWindow = MessageWindow()
    /// Messages that the network has just lost.
    var losses: [Message] = []
    /// Entry i is the load of node i; empty unless the load tab is open.
    var loads: [NodeLoad] = []
    /// The path of the followed value; nil if there is none, or if it is too old.
    var arrivals: ValueArrivals?
    /// The path of the followed value or, while that spreads, of the latest value before it that
    /// has reached every node; nil if there is none, or no pane for the result.
    var finishedArrivals: ValueArrivals?
    /// The hops to the last or the selected node; nil if there are none, or no pane for them.
    var path: ValuePath?
    /// The time of the next value if values come at a fixed interval; nil if there is none.
    var nextValueTime: Instant?
    /// The membership updates about a node that may be dead; nil if there are none.
    var failureRumor: FailureRumor?
    /// The selected node's member list; nil unless its tab is open and it has a list.
    var memberView: MemberView?
    /// The fields and chosen links of the selected node; nil if it is down or real.
    var nodeReport: NodeReport?
    /// The uplink of the selected node; nil without a bandwidth limit, or a pane for it.
    var uplink: Uplink?
    /// The path of the followed value in each rival of a race.
    var rivalArrivals: [ValueArrivals?] = []
    /// For each cluster, the arrival with which the followed value got across a healed cut.
    var crossings: [ValueArrivals.Arrival?] = []
    /// The equivalent of `membership` in the other clusters of a chapter.
    var rivalMemberships: [MembershipMatrix?] = []
    /// The median time to the last node under the present settings, without faults.
    var usualLatency = TimeSpan.zero
    /// The values under the present settings; nil once one of them is complete.
    @Indirect var firstValues: ComparedPeriod?
    /// The run before the user changed its past; nil if there is none.
    var earlierRun: EarlierRun?
    /// The holders of all values, ascending; nil if unknown.
    var heldRanges: [HeldRange]?
    /// The membership lists of all nodes; nil if they run no failure detector.
    var membership: MembershipMatrix?

    func crossing(inCluster side: Int) -> ValueArrivals.Arrival? {
        side < crossings.count ? crossings[side] : nil
    }
}

/// The run as it was before the user changed its past.
struct EarlierRun: Hashable {
    /// The time of the change.
    let fork: Instant
    /// The last time that was seen.
    let end: Instant
    /// The statistics at its end.
    @Indirect var statistics: RunFigures
    /// The path of the followed value in it; nil if there is none.
    let arrivals: ValueArrivals?
}

extension DashboardState {
    /// The value that the picture and the value tab show; nil for none.
    var shownValue: ValueID? { selectedValue ?? focus }

    /// Returns the spread of the shown value in a cluster; nil if there is no such value. A
    /// selected value that no node has accepted has no holders.
    func spread(in cluster: ClusterSnapshot) -> ValueSpread? {
        cluster.spread(of: shownValue)
            ?? selectedValue.map {
                ValueSpread(
                    value: $0, origin: selectedNode, acceptedAt: cluster.now, holders: NodeSet())
            }
    }

    /// The shown value if it has reached every node, or else the latest such value before it and
    /// since the last change; nil if there is none.
    var finishedValue: ValueID? {
        guard let shownValue else { return nil }
        let liveCount = snapshot.liveCount
        guard snapshot.recentValues.contains(where: { $0.value == shownValue }) else {
            let holderCount = snapshot.spread(of: shownValue)?.holderCount ?? 0
            return holderCount >= liveCount ? shownValue : nil
        }
        return snapshot.recentValues.last {
            $0.value <= shownValue && $0.holderCount >= liveCount
                && ($0.value == selectedValue || $0.acceptedAt >= snapshot.statistics.since)
        }?.value
    }

    /// The path of the shown value in each cluster; nil where it is unknown.
    var shownArrivals: [ValueArrivals?] {
        let known = [details.arrivals] + details.rivalArrivals
        return (0...rivals.count).map { side in
            side < known.count && known[side]?.value == shownValue ? known[side] : nil
        }
    }

    /// The arrival maps of the shown value in each cluster; nil where its path is unknown.
    var arrivalMaps: [ArrivalMap?] {
        let paths = shownArrivals
        // In a race, all maps share one scale.
        let expected = zip(snapshots, paths).map { snapshot, arrivals in
            let stepCount = arrivals.map { snapshot.stepCount(from: $0.origin) }
            let time = ArrivalMap.expectedTime(in: snapshot.scenario, stepCount: stepCount ?? 0)
            return paths.count == 1 ? time : max(time, snapshot.scenario.gossipTime)
        }
        let usual = ArrivalMap.scale(expected.reduce(.zero, max), covering: details.usualLatency)
        let rivals = paths.count == 1 ? [] : paths.compactMap(\.self)
        return snapshots.enumerated().map { side, cluster in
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
    var followed: FollowedValue? {
        let isFinished =
            snapshot.spread(of: shownValue).map { $0.holderCount >= snapshot.liveCount } ?? false
        // The lines of a tree would bury a mesh, the batches, or the message that crossed a cut.
        let hasOtherSubject =
            snapshot.showsOneMesh || snapshot.sendsBatches
            || details.crossings.contains { $0 != nil }
        guard selectedValue != nil || (isFinished && !hasOtherSubject),
            let arrivals = details.arrivals,
            arrivals.value == shownValue, arrivals.acceptedAt >= snapshot.statistics.since
        else { return nil }
        var path = FollowedValue(arrivals, nodeStates: snapshot.nodeStates)
        // Hop counts are shown only if the user has selected the value.
        if selectedValue == nil { path.hops = path.hops.map { _ in nil } }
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

package import Engine

/// The broadcast tree of a value: each node below the node from which it first got the value. The
/// *hop* of a node is its depth, 0 for the origin.
///
/// A node keeps its place if it loses the value in a crash and gets it again, so the tree only
/// grows.
package struct SpreadTree: Equatable, Sendable {
    /// The nodes that got the value after the same number of messages.
    package struct Hop: Equatable, Sendable {
        /// The nodes, in the order of arrival.
        package var nodes: [NodeID] = []
        /// The time until the first of them had the value, without the jitter of delivery.
        var latencyOfFirstNode: TimeSpan
        /// The time until the last of them had the value, without the jitter of delivery.
        package var latency = TimeSpan.zero
    }

    /// The facts about one node. A node that has the value by an unknown path has an arrival, but
    /// no hop.
    private struct Entry: Equatable, Sendable {
        /// The index in `arrivals` of the node's first arrival; -1 if there is none.
        var arrival: Int32 = -1
        /// The hop of the node; -1 if it is not in the tree.
        var hop: Int32 = -1
    }

    /// The hops, none of them empty. The first has only the origin.
    package private(set) var hops: [Hop] = []
    /// The number of nodes that got the value, but not along a known path, and so are not in the
    /// tree. For example, a read may show the value at a real node although no message was seen.
    private(set) var untracedCount = 0
    /// True if hops take unequal times, because nodes have a bandwidth limit or take time to check
    /// a value before they forward it.
    let hasUnequalHopTimes: Bool
    /// The arrivals of the value at nodes, in order of time.
    private let arrivals: [ValueArrivals.Arrival]
    /// Entry i is for node i.
    private var entries: [Entry]

    /// Creates the tree of a value in the cluster of `snapshot`. O(nodes + arrivals).
    package init(_ record: ValueArrivals, in snapshot: ClusterSnapshot) {
        let acceptedAt = record.acceptedAt
        arrivals = record.arrivals
        hasUnequalHopTimes = snapshot.scenario.hasSlowSenders
        entries = Array(repeating: Entry(), count: snapshot.nodeStates.count)

        for (index, arrival) in arrivals.enumerated() {
            guard !hasReachedByAnyPath(arrival.node) else { continue }

            // The first of all arrivals is at the origin.
            let hop = index == 0 ? 0 : hopBelowSender(of: arrival)
            entries[arrival.node.index] = Entry(arrival: Int32(index), hop: Int32(hop ?? -1))
            guard let hop else {
                untracedCount += 1
                continue
            }

            // Arrivals are in order of time, so this node is the last of its hop so far.
            let time = arrival.at - acceptedAt
            if hop == hops.count { hops.append(Hop(latencyOfFirstNode: time)) }
            hops[hop].nodes.append(arrival.node)
            hops[hop].latency = time
        }

        for hop in hops.indices {
            let first = hops[hop].latencyOfFirstNode
            let last = hops[hop].latency
            hops[hop].latencyOfFirstNode = snapshot.withoutJitter(first, atHop: hop)
            hops[hop].latency = snapshot.withoutJitter(last, atHop: hop)
        }
    }

    /// Returns the hop below that of the sender; nil if the sender is unknown or not in the tree.
    private func hopBelowSender(of arrival: ValueArrivals.Arrival) -> Int? {
        guard let sender = arrival.source, let senderHop = hop(of: sender) else { return nil }
        return senderHop + 1
    }

    /// The number of nodes in the cluster, including those that are not in the tree.
    var nodeCount: Int { entries.count }

    /// True if the cluster is too large to be drawn node by node.
    package var isLarge: Bool { nodeCount > SpreadLayout.maxNodeCount }

    /// True if the cluster is large, and hops too wide to list become bars that show their
    /// numbers of nodes. With unequal hop times, they become histograms instead.
    var isDrawnAsBars: Bool { isLarge && !hasUnequalHopTimes }

    /// The number of the deepest hop; 0 if the tree has only the origin.
    var depth: Int { hops.count - 1 }

    var origin: NodeID { hops[0].nodes[0] }

    /// Returns true if `node` has got the value at some time, even if by an unknown path.
    func hasReachedByAnyPath(_ node: NodeID) -> Bool { entries[node.index].arrival >= 0 }

    /// Returns true if `node` is in the tree: it has got the value along a known path.
    func contains(_ node: NodeID) -> Bool { entries[node.index].hop >= 0 }

    /// Returns the first arrival at `node`; nil if there is none.
    func arrival(at node: NodeID) -> ValueArrivals.Arrival? {
        let index = entries[node.index].arrival
        return index < 0 ? nil : arrivals[Int(index)]
    }

    /// Returns the hop of `node`; nil if it is not in the tree.
    package func hop(of node: NodeID) -> Int? {
        let hop = entries[node.index].hop
        return hop < 0 ? nil : Int(hop)
    }

    /// Returns the node from which `node` got the value; nil for the origin, and outside the tree.
    package func parent(of node: NodeID) -> NodeID? {
        contains(node) ? arrival(at: node)?.source : nil
    }

    /// Returns the nodes from `node` up to the origin.
    func path(from node: NodeID) -> [NodeID] { Array(sequence(first: node, next: parent)) }
}

extension ClusterSnapshot {
    /// Returns the time of an arrival at `hop`, without the jitter of delivery. If a hop takes
    /// 100 ms, the result is usually a multiple of 100 ms that is close to the measured time.
    /// A time that `roundedToWholeHops` leaves unchanged stays as measured.
    ///
    ///     hop   measured   result
    ///       6        603      600   The time of 6 hops.
    ///      60       6070     6000   The time of 60 hops, although the jitter makes 6100 nearer.
    ///       6        803      800   Too slow for 6 hops, so the nearest multiple is taken.
    ///       6        650      650   No multiple is close, so the time stays as measured.
    fileprivate func withoutJitter(_ measured: TimeSpan, atHop hop: Int) -> TimeSpan {
        guard let nearestMultiple = nearestMultipleOfHopTime(to: measured) else { return measured }
        return time(ofHops: hop, ifCloseTo: measured) ?? nearestMultiple
    }

    /// Returns `measured` as the dashboard rounds any latency; nil if it is shown unchanged.
    private func nearestMultipleOfHopTime(to measured: TimeSpan) -> TimeSpan? {
        let rounded = roundedToWholeHops(measured)
        return rounded == measured ? nil : rounded
    }

    /// Returns the time of `count` hops if `measured` differs from it, but only by jitter.
    private func time(ofHops count: Int, ifCloseTo measured: TimeSpan) -> TimeSpan? {
        let rounded = scenario.timeWithoutJitter(measured, hops: count)
        return rounded == measured ? nil : rounded
    }
}

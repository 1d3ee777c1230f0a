package import Engine

/// The tree along which a value travelled: each node below the node from which it first got the
/// value. `SpreadPicture` draws it.
///
/// The root is the *origin*, the node that got the value from a client. The *hop* of a node is its
/// depth: the number of messages that brought the value there.
///
/// A node keeps its place if it loses the value in a crash and gets it again, so the tree only
/// grows.
package struct SpreadTree: Equatable, Sendable {
    /// The nodes that got the value after the same number of messages.
    package struct Hop: Equatable, Sendable {
        /// The nodes, in the order of arrival.
        package var nodes: [NodeID] = []
        /// The time until the first of them had the value, as the screen rounds it.
        var earliest: TimeSpan
        /// The time until the last of them had the value, as the screen rounds it.
        package var latency = TimeSpan.zero
    }

    /// The index of a node's first arrival, and its hop; -1 where there is none.
    private struct Entry: Equatable, Sendable {
        var arrival: Int32 = -1
        var hop: Int32 = -1
    }

    /// The hops, none of them empty. The first has only the origin.
    package private(set) var hops: [Hop] = []
    /// The number of nodes that got the value, but not along a known path, as when only a read of a
    /// real node shows it.
    private(set) var untracedCount = 0
    /// True if hops take unequal times, because of a bandwidth limit or a validation time. A
    /// picture without room for the nodes then shows histograms of arrival times instead of bars.
    let showsTimes: Bool
    private let arrivals: [ValueArrivals.Arrival]
    /// Entry i is for node i.
    private var entries: [Entry]

    /// Creates the tree of a value in the cluster of `snapshot`. O(nodes + arrivals).
    package init(_ spread: ValueArrivals, in snapshot: ClusterSnapshot) {
        let acceptedAt = spread.acceptedAt
        arrivals = spread.arrivals
        showsTimes = snapshot.scenario.hasSlowSenders
        entries = Array(repeating: Entry(), count: snapshot.nodeStates.count)

        for (index, arrival) in arrivals.enumerated() {
            let isFirstAtNode = entries[arrival.node.index].arrival < 0
            guard isFirstAtNode else { continue }

            // The first arrival is at the origin. Any other node is one hop below its sender, if
            // the sender is known and in the tree.
            let hop = index == 0 ? 0 : arrival.source.flatMap(hop(of:)).map { $0 + 1 }
            entries[arrival.node.index] = Entry(arrival: Int32(index), hop: Int32(hop ?? -1))
            guard let hop else {
                untracedCount += 1
                continue
            }

            if hop == hops.count { hops.append(Hop(earliest: arrival.at - acceptedAt)) }
            hops[hop].nodes.append(arrival.node)
            hops[hop].latency = arrival.at - acceptedAt
        }

        for hop in hops.indices {
            hops[hop].earliest = snapshot.nominalTime(hops[hop].earliest, atHop: hop)
            hops[hop].latency = snapshot.nominalTime(hops[hop].latency, atHop: hop)
        }
    }

    /// The number of nodes in the cluster, including those that are not in the tree.
    var nodeCount: Int { entries.count }

    /// True if the cluster is too large to be drawn node by node.
    package var isLarge: Bool { nodeCount > SpreadLayout.maxNodeCount }

    var origin: NodeID { hops[0].nodes[0] }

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

    /// Returns the node that told `node`; nil for the origin, and outside the tree.
    package func parent(of node: NodeID) -> NodeID? {
        hop(of: node) == nil ? nil : arrival(at: node)?.source
    }

    /// Returns the nodes from `node` up to the origin.
    func path(from node: NodeID) -> [NodeID] { Array(sequence(first: node, next: parent)) }
}

extension ClusterSnapshot {
    /// Returns a `measured` time without its jitter, like `nominalTime(_:under:)`. It uses the
    /// known length of the path, because the jitter of a long path may add up to another hop.
    fileprivate func nominalTime(_ measured: TimeSpan, atHop hop: Int) -> TimeSpan {
        let nominal = nominalTime(measured)
        let counted = scenario.nominalTime(measured, hops: hop)
        let areBothRounded = nominal != measured && counted != measured
        return areBothRounded ? counted : nominal
    }
}

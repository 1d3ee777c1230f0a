/// The times by which a value would have reached each node without a fault. No delivery is late
/// before its due time, whatever has happened to the other copies of the value.
///
/// For a flood, that is the time for the node's hops, each with the longest wait for a batch. Other
/// protocols, and random latencies, also get the time that their slowest undisturbed value took.
struct DueTimes: Sendable {
    /// Entry i is the number of hops from the origin to node i; empty if they are not known.
    private var hops: [Int32]
    private let mostHops: Int64
    private let pace: Routes.Pace
    private let acceptedAt: Instant
    /// The time that every node gets, however few its hops are.
    private var usualTime: TimeSpan

    private static let maxKeptHopCount = 500

    init(of spread: ValueSpread, over map: RouteMap, _ routes: Routes, usualLatency: TimeSpan?) {
        hops = map.hops
        mostHops = Int64(max(1, map.mostHops))
        pace = routes.pace
        acceptedAt = spread.acceptedAt

        let isPredictable = routes.arePredictable && map.connectsAllNodes
        usualTime = isPredictable ? .zero : usualLatency ?? .zero
    }

    /// The bounds of the due times of all nodes.
    var latest: Instant { dueTime(afterHops: mostHops) }
    private var earliest: Instant { hops.isEmpty ? latest : dueTime(afterHops: 1) }

    private func hopCount(of node: NodeID) -> Int64 {
        hops.isEmpty ? mostHops : Int64(max(1, hops[node.index]))
    }

    private func dueTime(afterHops hopCount: Int64) -> Instant {
        acceptedAt + max(usualTime, pace.longestTime(overHops: hopCount))
    }

    /// Lets only the hops count, for a value that is known not to be slow by chance.
    mutating func forgetUsualTime() { usualTime = .zero }

    /// In a large cluster, frees the memory of the hops, and gives every node the due time of the
    /// last. In a small one, the values of each origin share them anyway.
    mutating func forgetHops() {
        if hops.count > Self.maxKeptHopCount { hops = [] }
    }

    func earliest(among nodes: NodeSet) -> Instant {
        dueTime(afterHops: nodes.lazy.map(hopCount).min() ?? mostHops)
    }

    /// Returns true if the value would have reached `node` before `instant`.
    func isOverdue(at node: NodeID, _ instant: Instant) -> Bool {
        instant > dueTime(afterHops: hopCount(of: node))
    }

    /// Returns those of `nodes` that the value would have reached before `instant`.
    func overdueNodes(among nodes: NodeSet, at instant: Instant) -> NodeSet {
        if instant > latest { return nodes }
        guard instant > earliest else { return NodeSet() }
        return NodeSet(nodes.lazy.filter { isOverdue(at: $0, instant) })
    }
}

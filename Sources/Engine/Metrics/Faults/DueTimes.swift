/// The times by which a value would have reached each node without a fault. No delivery is late
/// before its due time, whatever has happened to the other copies of the value.
///
/// For a flood, that is the time for the node's hops, each with the longest wait for a batch. Other
/// protocols, and random latencies, also get the time that their slowest undisturbed value took.
struct DueTimes: Sendable {
    /// Entry i is the number of hops from the origin to node i; empty if they are not known.
    private var hops: [Int32]
    private let hopTime: TimeSpan
    /// The time from which the hops count, which includes the tolerance.
    private let start: Instant
    /// The bounds of the due times of all nodes.
    private var earliest: Instant
    let latest: Instant

    private static let maxKeptHopCount = 500

    init(of spread: ValueSpread, over map: RouteMap, _ routes: Routes, usualLatency: TimeSpan?) {
        hops = map.hops
        hopTime = routes.hopTime - routes.tolerance
        start = spread.acceptedAt + routes.tolerance

        let isPredictable = routes.arePredictable && map.connectsAllNodes
        let usualEnd = spread.acceptedAt + (usualLatency ?? .zero)
        earliest = max(start + hopTime, isPredictable ? start : usualEnd)
        latest = max(earliest, start + hopTime * Int64(map.mostHops))
    }

    /// In a large cluster, frees the memory of the hops, and gives every node the due time of the
    /// last. In a small one, the values of each origin share them anyway.
    mutating func forgetHops() {
        guard hops.count > Self.maxKeptHopCount else { return }
        hops = []
        earliest = latest
    }

    /// Returns true if the value would have reached `node` before `instant`.
    func isOverdue(at node: NodeID, _ instant: Instant) -> Bool {
        if instant > latest { return true }
        guard instant > earliest else { return false }
        return instant > start + hopTime * Int64(hops[node.index])
    }

    /// Returns those of `nodes` that the value would have reached before `instant`.
    func overdueNodes(among nodes: NodeSet, at instant: Instant) -> NodeSet {
        if instant > latest { return nodes }
        guard instant > earliest else { return NodeSet() }
        return NodeSet(nodes.lazy.filter { isOverdue(at: $0, instant) })
    }
}

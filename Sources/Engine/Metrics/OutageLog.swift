/// The times during which nodes were paused or down. A `ValueJourney` keeps this log, to tell
/// whether an outage has delayed its value.
public struct OutageLog: Hashable, Sendable {
    /// A period during which a node was paused or down.
    public struct Outage: Hashable, Sendable {
        /// The node.
        public let node: NodeID
        /// The node's state, paused or down.
        public let state: NodeState
        /// The start of the outage.
        public let start: Instant
        /// The end of the outage; nil while it lasts.
        public fileprivate(set) var end: Instant?
    }

    /// The kept outages that are over, in the order in which they ended.
    private var past: [Outage] = []
    /// Entry i is the present outage of node i; nil if it runs.
    private var current: [Outage?]

    init(nodeCount: Int) {
        current = Array(repeating: nil, count: nodeCount)
    }

    /// Returns the outages of `node` that overlap the time from `start` to `end`, in order.
    public func outages(of node: NodeID, from start: Instant, to end: Instant) -> [Outage] {
        var outages = past.filter { $0.node == node }
        if let present = current[node.index] { outages.append(present) }
        return outages.filter { $0.start <= end && ($0.end ?? .distantFuture) >= start }
    }

    /// The nodes that are down. O(nodes).
    public var downNodes: NodeSet {
        NodeSet(current.lazy.compactMap { $0 }.filter { $0.state == .down }.map(\.node))
    }

    /// Records that `nodes` are paused or down from `instant` on. Their previous outages end, and
    /// are only kept if `keepsPast`.
    mutating func begin(_ nodes: NodeSet, _ state: NodeState, at instant: Instant, keepsPast: Bool)
    {
        end(nodes, at: instant, keepsPast: keepsPast)
        for node in nodes {
            current[node.index] = Outage(node: node, state: state, start: instant)
        }
    }

    /// Records that `nodes` run from `instant` on. Their previous outages are only kept if
    /// `keepsPast`.
    mutating func end(_ nodes: NodeSet, at instant: Instant, keepsPast: Bool) {
        for node in nodes {
            guard var outage = current[node.index] else { continue }
            current[node.index] = nil
            outage.end = instant
            if keepsPast { past.append(outage) }
        }
    }
}

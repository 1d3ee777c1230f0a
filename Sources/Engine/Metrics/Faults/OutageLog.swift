/// The times during which nodes were paused or down. A `ValueJourney` keeps this log, to tell
/// whether an outage has delayed its value.
///
/// The journey does not blame an outage that ended before the value was broadcast. So until the
/// broadcast, the journey passes `keepsPast: false`, and the log forgets each outage when it ends.
package struct OutageLog: Hashable, Sendable {
    /// A period during which a node was paused or down.
    package struct Outage: Hashable, Sendable {
        /// The node.
        package let node: NodeID
        /// The node's state, paused or down.
        package let state: NodeState
        /// The start of the outage.
        package let start: Instant
        /// The end of the outage; nil while it lasts.
        package fileprivate(set) var end: Instant?
    }

    /// The outages that are over and were not forgotten, in the order in which they ended.
    private var past: [Outage] = []
    /// Entry i is the present outage of node i; nil if it runs.
    private var current: [Outage?]

    init(nodeCount: Int) {
        current = Array(repeating: nil, count: nodeCount)
    }

    /// Returns the outages of `node` that overlap the time from `start` to `end`, in order.
    package func outages(of node: NodeID, from start: Instant, to end: Instant) -> [Outage] {
        var outages = past.filter { $0.node == node }
        if let present = current[node.index] { outages.append(present) }
        return outages.filter { outage in
            let outageEnd = outage.end ?? .distantFuture
            return outage.start <= end && outageEnd >= start
        }
    }

    /// The nodes that are down. O(nodes).
    package var downNodes: NodeSet {
        NodeSet(current.lazy.compactMap { $0 }.filter { $0.state == .down }.map(\.node))
    }

    /// Records that `nodes` are paused or down from `instant` on. If such a node is already in an
    /// outage, that outage ends first.
    mutating func begin(_ nodes: NodeSet, _ state: NodeState, at instant: Instant, keepsPast: Bool)
    {
        end(nodes, at: instant, keepsPast: keepsPast)
        for node in nodes {
            current[node.index] = Outage(node: node, state: state, start: instant)
        }
    }

    /// Ends the present outages of `nodes`. They move to `past` if `keepsPast`, and are otherwise
    /// forgotten.
    mutating func end(_ nodes: NodeSet, at instant: Instant, keepsPast: Bool) {
        for node in nodes {
            guard var outage = current[node.index] else { continue }
            current[node.index] = nil
            outage.end = instant
            if keepsPast { past.append(outage) }
        }
    }
}

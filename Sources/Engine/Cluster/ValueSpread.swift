/// The nodes that hold one broadcast value, and where and when it entered the cluster.
package struct ValueSpread: Hashable, Sendable {
    /// The value.
    package var value: ValueID
    /// The node that accepted it from a client.
    package var origin: NodeID
    /// The time of acceptance.
    package var acceptedAt: Instant
    /// The nodes that hold it.
    package var holders: NodeSet
    /// The number of nodes that hold it.
    package var holderCount: Int
    /// The holders that are only presumed to have the value. The state of a real node is hidden:
    /// its messages suggest that it has the value, but no reply to a `read` request has confirmed
    /// that yet. Always empty for simulated nodes.
    package var presumedHolders = NodeSet()

    /// Creates the spread of `value`, accepted by `origin`.
    package init(value: ValueID, origin: NodeID, acceptedAt: Instant, holders: NodeSet) {
        self.init(
            value: value, origin: origin, acceptedAt: acceptedAt, holders: holders,
            holderCount: holders.count)
    }

    /// Creates the spread without counting `holders`, which takes O(n).
    init(value: ValueID, origin: NodeID, acceptedAt: Instant, holders: NodeSet, holderCount: Int) {
        self.value = value
        self.origin = origin
        self.acceptedAt = acceptedAt
        self.holders = holders
        self.holderCount = holderCount
    }
}

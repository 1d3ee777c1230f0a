/// The nodes that one value has reached.
public struct ValueSpread: Hashable, Sendable {
    /// The value.
    public var value: ValueID
    /// The node that accepted it from a client.
    public var origin: NodeID
    /// The time of acceptance.
    public var acceptedAt: Instant
    /// The nodes that hold it.
    public var holders: NodeSet
    /// The number of nodes that hold it.
    public var holderCount: Int
    /// The holders that are known only from messages. No read of a real node has shown the value
    /// yet. Always empty for simulated nodes.
    public var presumedHolders = NodeSet()

    /// Creates the spread of `value`, accepted by `origin`.
    public init(value: ValueID, origin: NodeID, acceptedAt: Instant, holders: NodeSet) {
        self.value = value
        self.origin = origin
        self.acceptedAt = acceptedAt
        self.holders = holders
        holderCount = holders.count
    }
}

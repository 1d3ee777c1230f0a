/// The nodes that one broadcast value has reached so far, and where and when it entered the
/// cluster.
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
    /// The holders that are presumed to have the value because of the messages that were observed,
    /// although no reply to a `read` request has shown it yet. Always empty for simulated nodes.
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

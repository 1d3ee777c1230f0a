/// Everything that a node of a protocol file can know during one event.
package struct NodeContext: Sendable {
    package let id: NodeID
    package let nodeCount: Int
    package let settings: [ProtocolFile.Setting]
    /// True if the run keeps detailed logs. Such a run may be rewound on the dashboard, so the
    /// runner keeps recent results.
    package var isObserved = false
    package var state = StoredNode()
    /// The seed that all nodes of the run share.
    package var runSeed: UInt64 = 0
    package var now = Instant.zero
    /// The seed of the random numbers for this event.
    package var seed: UInt64 = 0
    package var neighbors: ArraySlice<NodeID> = []
    /// The peers to which the node has no connection, among its present and former neighbours and
    /// the peers that it has chosen itself.
    package var disconnected: [NodeID] = []
    /// The payload size of a value in bytes.
    package var valueSize = 0
    /// The values that the node holds: bit i of word w is value 64 * w + i.
    package var heldValueBits: [UInt64] = []
    /// One more than the highest value that the node has heard of; 0 if it has heard of none.
    package var knownValueCount = 0
    /// False if `neighbors` and `disconnected` are those of the previous event.
    package var mayHaveChangedConnections = true
}

/// The state of a node in its runner's format. It is a value type, so each copy of a run has its
/// own state, and can continue independently.
///
/// The runner can rebuild the Python object from it, by replaying `history` on `checkpoint`.
package struct StoredNode: Sendable {
    /// The node's fields at some earlier time; empty if that is before its start.
    package var checkpoint: [UInt8] = []
    /// The events since the checkpoint.
    package var history: [UInt8] = []
    /// The `NodeContext.heldValueBits` of the latest event, so that only their changes need to be
    /// passed to Python.
    package var previousHeldValueBits: [UInt64] = []
    /// The runner's reference to the live Python object, which saves rebuilding it. Another copy of
    /// the run may have moved that object on to a different state.
    package var cache: (any AnyObject & Sendable)?
    /// A number that identifies this state, so that the runner can tell whether the object in
    /// `cache` is in it; 0 before the first event.
    package var version: UInt64 = 0
}

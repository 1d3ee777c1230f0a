/// The interpreter of a `ProtocolFile`, a protocol that a user has written in Python. Its results
/// depend only on its arguments.
///
///     NodeEvent + NodeContext -> handle -> NodeEffects, and a new StoredNode in the context
///
/// The handlers run in another process, so each call costs a round trip. The simulation therefore
/// tells the runner which events it expects, and the runner may compute many of them in one trip.
/// `prefetch` computes a list of events now, while `expect` notes one event for a later trip. In
/// both cases, a wrong forecast only costs time.
package protocol ProtocolRunner: Sendable {
    /// Returns the effects of `event`, and updates the node's `state`.
    func handle(_ event: NodeEvent, at node: inout NodeContext) throws(ProtocolFailure)
        -> NodeEffects

    /// Computes the results of events in advance, so that `handle` has them at once.
    ///
    /// The `events` are those that will happen next, in order, unless a handler changes the future
    /// by setting a timer or choosing other peers. Returns the number of events, from the first on,
    /// that were computed. No other thread may use a copy of the same run meanwhile.
    func prefetch(_ events: [ExpectedEvent]) -> Int

    /// Announces the next event of a node. The runner may compute it early, in the round trip for
    /// an event of another node.
    func expect(_ next: ExpectedEvent)

    /// Returns the node's fields (its Python attributes), for display.
    func fields(of node: NodeContext) -> [ProtocolField]

    /// Tells the user of the failure that has ended the run with this seed.
    func report(_ failure: ProtocolFailure, seed: UInt64)
}

extension ProtocolRunner {
    package func prefetch(_ events: [ExpectedEvent]) -> Int { 0 }

    package func expect(_ next: ExpectedEvent) {}
}

/// An event that the simulation expects at a node. The `state` in `node` is from the time of the
/// forecast, so it lacks the effects of any events that are expected before this one.
package struct ExpectedEvent: Sendable {
    package let event: NodeEvent
    package let node: NodeContext
}

/// The next event of a node, as far as the simulation knows it. `FileNode` completes it to an
/// `ExpectedEvent`.
struct NodeForecast {
    let instant: Instant
    /// The message that arrives; nil if the event is the node's earliest timer.
    let message: Message?
    /// The values that the node holds before the event.
    let held: ValueSet
    /// The `NodeHost.connectionVersion` at the time of the forecast.
    let connectionVersion: Int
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
    /// The `NodeContext.heldWords` of the latest event.
    package var heldWords: [UInt64] = []
    /// The runner's reference to the live Python object, which saves rebuilding it. Another copy of
    /// the run may have moved that object on to a different state.
    package var cache: (any AnyObject & Sendable)?
    /// A number that identifies this state, so that the runner can tell whether the object in
    /// `cache` is in it; 0 before the first event.
    package var version: UInt64 = 0
}

/// Everything that a node of a protocol file can know during one event.
package struct NodeContext: Sendable {
    package let id: NodeID
    package let nodeCount: Int
    package let settings: [ProtocolFile.Setting]
    /// The value of `ProtocolFile.hasLegacyCopying`.
    package var hasLegacyCopying = false
    /// The value of `NodeHost.isObserved`. Such a run may be rewound on the dashboard, so the
    /// runner keeps recent results.
    package var isWatched = false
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
    package var heldWords: [UInt64] = []
    /// One more than the highest value that the node has heard of; 0 if it has heard of none.
    package var valueLimit = 0
    /// False if `neighbors` and `disconnected` are those of the previous event.
    package var hasNewConnections = true
}

/// An event at a node of a protocol file. The `new` values are those that the node did not hold
/// before the event; they have already been added to `NodeContext.heldWords`.
package enum NodeEvent: Hashable, Sendable {
    case start
    case timer(NodeEffects.Timer)
    /// Values from a client, if `source` is nil, or from a message without a handler.
    case values(new: [ValueID], source: NodeID?)
    /// A message with a handler. `values` are all the values that it carries.
    case message(ControlMessage, values: [ValueID], new: [ValueID], source: NodeID)
    /// The end of the run.
    case stop
}

/// The result of a `NodeEvent`: everything that the handler has asked for.
package struct NodeEffects: Sendable {
    package struct Send: Sendable {
        package let destination: NodeID
        package let values: [ValueID]
        package let controlMessage: ControlMessage

        package init(_ controlMessage: ControlMessage, carrying values: [ValueID], to node: NodeID)
        {
            self.controlMessage = controlMessage
            self.values = values
            destination = node
        }
    }

    package struct Timer: Hashable, Sendable {
        package let name: String
        package let delay: TimeSpan
        /// The number under which the runner keeps the handler's arguments.
        package let key: Int

        package init(_ name: String, after delay: TimeSpan, key: Int = 0) {
            self.name = name
            self.delay = delay
            self.key = key
        }
    }

    package var sends: [Send] = []
    package var timers: [Timer] = []
    /// The node's character on the map, and the peers that it has chosen; nil if both are
    /// unchanged.
    package var appearance: (mark: Unicode.Scalar?, links: [NodeID]?)?
    /// The measurements that the node has recorded by name. A nil number removes the record.
    package var records: [(name: String, number: Double?)] = []
    package var printed: [String] = []

    package init() {}
}

/// A line that a node of a protocol file has printed.
package struct NodeLogLine: Hashable, Sendable {
    package let node: NodeID
    package let instant: Instant
    package let text: String

    /// True if the line is a warning from this project's Python library, judging by its prefix.
    var isWarning: Bool { text.hasPrefix("Warning: ") }
}

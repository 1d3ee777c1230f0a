/// The interpreter of a `ProtocolFile`. Its results depend only on its arguments.
///
///     NodeEvent + NodeContext -> handle -> NodeEffects, and a new StoredNode in the context
///
/// The handlers run in another process, so each call takes time. The simulation therefore tells the
/// runner which events it expects, and the runner may compute many of them at once.
package protocol ProtocolRunner: Sendable {
    /// Returns the effects of `event`, and updates the node's `state`.
    func handle(_ event: NodeEvent, at node: inout NodeContext) throws(ProtocolFailure)
        -> NodeEffects

    /// Computes the results of events in advance, so that `handle` has them at once.
    ///
    /// The `events` are those that will happen next, unless their handlers set timers or change
    /// links. Returns the number of them that were computed. A wrong forecast only costs time. No
    /// other thread may use a copy of the same run meanwhile.
    func prefetch(_ events: [ExpectedEvent]) -> Int

    /// Announces the next event of a node, which may be computed together with any earlier event of
    /// another node. A wrong forecast only costs time.
    func expect(_ next: ExpectedEvent)

    /// Returns the fields of the node's state.
    func fields(of node: NodeContext) -> [ProtocolField]

    /// Receives the failure that has ended a run of `seed`.
    func report(_ failure: ProtocolFailure, seed: UInt64)
}

extension ProtocolRunner {
    package func prefetch(_ events: [ExpectedEvent]) -> Int { 0 }

    package func expect(_ next: ExpectedEvent) {}
}

/// An event that the simulation expects at a node. The node's `state` lacks the events before it.
package struct ExpectedEvent: Sendable {
    package let event: NodeEvent
    package let node: NodeContext
}

/// The next event of a node, as the simulation knows it.
struct NodeForecast {
    let instant: Instant
    /// The message that arrives; nil if the node's first timer fires.
    let message: Message?
    /// The values of the node, and the `NodeHost.connectionVersion`, until then.
    let held: ValueSet
    let connectionVersion: Int
}

/// The state of a node in its runner's format. It is a value, so a copy of a run can continue.
///
/// The runner can rebuild the node from it, by replaying `history` on `checkpoint`.
package struct StoredNode: Sendable {
    /// The node's fields at some earlier time; empty if that is before its start.
    package var checkpoint: [UInt8] = []
    /// The events since the checkpoint.
    package var history: [UInt8] = []
    /// The `NodeContext.heldWords` of the latest event.
    package var heldWords: [UInt64] = []
    /// The place where the runner may still have the node itself. It only saves time.
    package var cache: (any AnyObject & Sendable)?
    /// A number by which the runner tells if `cache` holds this state; 0 before the first event.
    package var version: UInt64 = 0
}

/// Everything that a node of a protocol file can know during one event.
package struct NodeContext: Sendable {
    package let id: NodeID
    package let nodeCount: Int
    package let settings: [ProtocolFile.Setting]
    package var hasLegacyCopying = false
    /// True if the run is on the dashboard, where it may be rewound.
    package var isWatched = false
    package var state = StoredNode()
    /// The seed that all nodes of the run share.
    package var runSeed: UInt64 = 0
    package var now = Instant.zero
    /// The seed of the random numbers for this event.
    package var seed: UInt64 = 0
    package var neighbors: ArraySlice<NodeID> = []
    /// The node's neighbours and links, present or previous, to which it has no connection.
    package var disconnected: [NodeID] = []
    /// The payload size of a value in bytes.
    package var valueSize = 0
    /// The values that the node holds: bit i of word w is value 64 * w + i.
    package var heldWords: [UInt64] = []
    /// The node has heard of no value with this number or a higher one.
    package var valueLimit = 0
    /// False if `neighbors` and `disconnected` are those of the previous event.
    package var hasNewConnections = true
}

/// An event at a node of a protocol file. The node already holds the `new` values.
package enum NodeEvent: Hashable, Sendable {
    case start
    case timer(NodeEffects.Timer)
    /// Values from a client, if `source` is nil, or from a message without a handler.
    case values(new: [ValueID], source: NodeID?)
    case message(ControlMessage, values: [ValueID], new: [ValueID], source: NodeID)
    /// The end of the run.
    case stop
}

/// The result of a `NodeEvent`.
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
    /// The numbers that the node has recorded or, with nil, removed.
    package var records: [(name: String, number: Double?)] = []
    package var printed: [String] = []

    package init() {}
}

/// A line that a node of a protocol file has printed.
package struct NodeLogLine: Hashable, Sendable {
    package let node: NodeID
    package let instant: Instant
    package let text: String

    /// True if the line begins as the warnings of the Python kit do.
    var isWarning: Bool { text.hasPrefix("Warning: ") }
}

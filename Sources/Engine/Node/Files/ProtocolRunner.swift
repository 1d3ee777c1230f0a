/// The interpreter of a `ProtocolFile`. Its results depend only on its arguments.
package protocol ProtocolRunner: Sendable {
    /// Returns the node's state and effects after `event`.
    func handle(_ event: NodeEvent, at node: NodeContext) throws(ProtocolFailure) -> NodeEffects

    /// Returns the fields of the node's state.
    func fields(of node: NodeContext) -> [ProtocolField]

    /// Receives a line that a node has printed.
    func report(_ line: PrintedLine)

    /// Receives the failure that has ended a run of `seed`.
    func report(_ failure: ProtocolFailure, seed: UInt64)
}

/// Everything that a node of a protocol file can know during one event.
package struct NodeContext: Sendable {
    package let id: NodeID
    package let nodeCount: Int
    package let settings: [ProtocolFile.Setting]
    /// The node's fields in the runner's format; empty if it has none.
    package var state: [UInt8] = []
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
    /// True if the runner should handle the event twice, to test that the results agree.
    package var isRepeated = false
}

/// An event at a node of a protocol file. The node already holds the `new` values.
package enum NodeEvent: Hashable, Sendable {
    case start
    case timer(NodeEffects.Timer)
    /// Values from a client, if `source` is nil, or from a message without a handler.
    case values(new: [ValueID], source: NodeID?)
    case message(ControlMessage, values: [ValueID], new: [ValueID], source: NodeID)
}

/// The result of a `NodeEvent`.
package struct NodeEffects: Sendable {
    package struct Send: Sendable {
        package let destination: NodeID
        package let values: [ValueID]
        package let controlMessage: ControlMessage

        package init(_ controlMessage: ControlMessage, carrying values: [ValueID], to node: NodeID)
        {
            (self.controlMessage, self.values, destination) = (controlMessage, values, node)
        }
    }

    package struct Timer: Hashable, Sendable {
        package let name: String
        package let delay: TimeSpan
        /// The handler's arguments in the runner's format.
        package let arguments: String

        package init(_ name: String, after delay: TimeSpan, arguments: String = "") {
            (self.name, self.delay, self.arguments) = (name, delay, arguments)
        }
    }

    package var state: [UInt8]
    package var sends: [Send] = []
    package var timers: [Timer] = []
    /// The character that the map draws beside the node.
    package var mark: Unicode.Scalar?
    /// The peers that the node has chosen; nil if it chooses none.
    package var links: [NodeID]?
    package var printed: [String] = []

    package init(state: [UInt8]) { self.state = state }
}

/// A line that a node of a protocol file has printed.
package struct PrintedLine: Hashable, Sendable {
    package let node: NodeID
    package let instant: Instant
    package let text: String
}

/// An event at a node of a protocol file.
///
/// The `new` values are those that the node did not hold before the event. The `NodeContext` of the
/// event already lists them as held.
package enum NodeEvent: Hashable, Sendable {
    case start
    case timer(NodeEffects.Timer)
    /// Values from a client, if `source` is nil, or from a message without a handler.
    case values(new: [ValueID], source: NodeID?)
    /// A message with a handler. `values` are all the values that it carries.
    case message(ControlMessage, values: [ValueID], new: [ValueID], source: NodeID)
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

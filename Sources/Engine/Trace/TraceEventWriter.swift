/// A receiver for the members of an event, such as an encoder.
///
/// The *members* are the named fields of the event's line in a trace file. The writer gets one call
/// per member, in the order in which the line lists them. When a node learns a value, for example,
/// the keys are `node`, `value` and `from`.
package protocol TraceEventWriter {
    /// Writes a number, or null.
    mutating func write(_ key: String, _ number: Int?)
    /// Writes a string.
    mutating func write(_ key: String, _ text: String)
    /// Writes a node, or null.
    mutating func write(_ key: String, _ node: NodeID?)
    /// Writes a set of nodes.
    mutating func write(_ key: String, _ nodes: NodeSet)
    /// Writes a list of values.
    mutating func write(_ key: String, _ values: some Sequence<ValueID>)
    /// Writes the blocked links.
    mutating func write(_ key: String, _ links: BlockedLinks)
    /// Writes a list of faults.
    mutating func write(_ key: String, _ faults: [Fault])
    /// Writes the settings of a change.
    mutating func write(_ key: String, _ change: ScenarioChange)
}

package import Engine
import JSON

/// The writing of an event as a line of a trace, which `TraceReader` reads back. Here, n1 learns
/// the value 0 from its client, 105,000 microseconds into the run:
///
///     {"at-us":105000,"event":"learned","node":"n1","value":0,"from":null}
extension TimedEvent {
    /// Appends the event as a JSON object on one line.
    ///
    /// The bytes are written directly, because building a `JSONValue` would take three times as
    /// long.
    ///
    /// - `names`: the names of all nodes; empty if they are n0, n1 ….
    /// - `client`: the number of the client, if the event begins an operation.
    /// - `body`: JSON text to log with the event, such as the message that a real node sent.
    package func writeJSON(
        into bytes: inout [UInt8], nodeNames names: [String] = [], client: Int? = nil,
        body: [UInt8]? = nil
    ) {
        // The writer takes over the buffer until the end, so that appending does not copy it.
        var line = MemberWriter(names: names)
        swap(&line.bytes, &bytes)

        line.bytes += "{\"at-us\":\(instant.microseconds)".utf8
        line.write("event", event.name)
        event.writeMembers(to: &line)

        if let client { line.write("client", client) }
        if let body {
            line.bytes += ",\"body\":".utf8
            line.bytes += body
        }
        line.bytes.append(UInt8(ascii: "}"))

        swap(&line.bytes, &bytes)
    }
}

/// Appends members, such as `,"node":"n1"`, to a JSON object that already has its first member.
private struct MemberWriter: TraceEventWriter {
    let names: [String]
    var bytes: [UInt8] = []

    mutating func write(_ key: String, _ number: Int?) {
        addKey(key)
        bytes += (number?.description ?? "null").utf8
    }

    mutating func write(_ key: String, _ text: String) {
        addKey(key)
        JSONValue.string(text).write(into: &bytes)
    }

    mutating func write(_ key: String, _ node: NodeID?) {
        addKey(key)
        if let node { addName(of: node) } else { bytes += "null".utf8 }
    }

    mutating func write(_ key: String, _ nodes: NodeSet) {
        addKey(key)
        addNames(of: nodes)
    }

    mutating func write(_ key: String, _ values: some Sequence<ValueID>) {
        addKey(key)
        addList(values) { writer, value in writer.bytes += value.description.utf8 }
    }

    /// Writes the links as a list such as `[{"from":["n0"],"to":["n1","n2"]}]`.
    mutating func write(_ key: String, _ links: BlockedLinks) {
        addKey(key)
        addList(links.pairs) { writer, pair in
            writer.bytes += "{\"from\":".utf8
            writer.addNames(of: pair.sources)
            writer.write("to", pair.destinations)
            writer.bytes.append(UInt8(ascii: "}"))
        }
    }

    mutating func write(_ key: String, _ faults: [Fault]) {
        addKey(key)
        addList(faults) { writer, fault in JSONValue.string("\(fault)").write(into: &writer.bytes) }
    }

    mutating func write(_ key: String, _ change: ScenarioChange) {
        addKey(key)
        change.json.write(into: &bytes)
    }

    private mutating func addList<Item>(
        _ items: some Sequence<Item>, _ addItem: (inout Self, Item) -> Void
    ) {
        bytes.append(UInt8(ascii: "["))
        var isFirst = true
        for item in items {
            if !isFirst { bytes.append(UInt8(ascii: ",")) }
            isFirst = false
            addItem(&self, item)
        }
        bytes.append(UInt8(ascii: "]"))
    }

    private mutating func addNames(of nodes: NodeSet) {
        addList(nodes) { writer, node in writer.addName(of: node) }
    }

    private mutating func addName(of node: NodeID) {
        if names.isEmpty {
            bytes += "\"\(node)\"".utf8
        } else {
            JSONValue.string(names[node.index]).write(into: &bytes)
        }
    }

    /// Appends a comma and the key of the next member. The key must not need escapes.
    private mutating func addKey(_ key: String) {
        bytes += ",\"".utf8
        bytes += key.utf8
        bytes += "\":".utf8
    }
}

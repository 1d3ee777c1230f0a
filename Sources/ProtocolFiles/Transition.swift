import Engine
import Text

/// An event that takes a node from one state to the next.
///
/// The version of a state is a hash of everything that has led to it. Handlers are deterministic,
/// so a result that is known for a version holds wherever that version occurs.
struct Transition {
    let event: Frame
    /// The `StoredNode.version` before the event, and after it.
    let before: UInt64
    let after: UInt64

    init(_ event: NodeEvent, at node: NodeContext, from version: UInt64) {
        self.event = node.frame(of: event)
        before = version
        let start = version == 0 ? node.restoring(in: 0).stableHash(after: node.runSeed) : version
        after = self.event.bytes.stableHash(after: start)
    }
}

/// The result of a `Transition`.
struct EventResult: Sendable {
    private(set) var effects = NodeEffects()
    /// The node's state after the event; empty if no checkpoint was due.
    private(set) var checkpoint: [UInt8] = []
    /// The approximate size in memory.
    private(set) var estimatedBytes = 0

    /// Reads the next result in `reply`. The process has checked the nodes and values in it.
    init(_ reply: inout PythonReply) {
        let start = reply.position
        reply.beginTuple()
        for _ in 0..<reply.count() { readSends(from: &reply) }
        effects.timers = reply.list { reply in
            reply.beginTuple()
            let delay = TimeSpan.microseconds(Int64(reply.integer()))
            return NodeEffects.Timer(reply.text(), after: delay, key: reply.integer())
        }
        effects.records = reply.items { reply in
            let name = reply.text()
            let number = Double(bitPattern: UInt64(truncatingIfNeeded: reply.floatBits() ?? 0))
            return (name, number.isFinite ? number : nil)
        }
        if !reply.skip(.absent) { readRareParts(from: &reply) }

        let sendBytes = effects.sends.count * MemoryLayout<NodeEffects.Send>.stride
        estimatedBytes = 300 + sendBytes + reply.position - start
    }

    /// Reads one message with all of its receivers.
    private mutating func readSends(from reply: inout PythonReply) {
        reply.beginTuple()
        let destinations = reply.list { NodeID($0.integer()) }
        let verb = reply.text()
        let values = reply.list { ValueID($0.integer()) }
        let named = reply.list { ValueID($0.integer()) }
        var numbers: [Int] = []
        for _ in 0..<reply.count() {
            let bits = reply.floatBits()
            if bits != nil { numbers.append(ControlMessage.floatMark) }
            numbers.append(bits ?? reply.integer())
        }

        let control = ControlMessage(
            verb, naming: named, numbers: numbers, data: Array(reply.data()))
        effects.sends.reserveCapacity(destinations.count)
        for destination in destinations {
            effects.sends.append(NodeEffects.Send(control, carrying: values, to: destination))
        }
    }

    private mutating func readRareParts(from reply: inout PythonReply) {
        reply.beginTuple()
        if !reply.skip(.absent) {
            reply.beginTuple()
            let mark = reply.integer()
            let links = reply.skip(.absent) ? nil : reply.list { NodeID($0.integer()) }
            effects.appearance = (mark > 0 ? Unicode.Scalar(mark) : nil, links)
        }
        effects.printed = reply.list { $0.text() }
        checkpoint = Array(reply.data())
    }
}

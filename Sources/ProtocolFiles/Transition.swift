import Engine
import Text

/// An event that takes a node from one state to the next.
///
/// The version of a state is a hash of everything that has led to it. Handlers are deterministic,
/// so a result that is known for a version holds wherever that version occurs.
struct Transition {
    let eventFrame: Frame
    /// The `StoredNode.version` before the event, and after it.
    let versionBefore: UInt64
    let versionAfter: UInt64

    init(_ event: NodeEvent, at node: NodeContext, from version: UInt64) {
        self.eventFrame = node.frame(of: event)
        versionBefore = version
        let start =
            version == 0 ? node.restoreRequest(in: 0).stableHash(after: node.runSeed) : version
        versionAfter = self.eventFrame.bytes.stableHash(after: start)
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
        for _ in 0..<reply.readCount() { readSends(from: &reply) }
        effects.timers = reply.readList { reply in
            reply.beginTuple()
            let delay = TimeSpan.microseconds(Int64(reply.readInteger()))
            return NodeEffects.Timer(reply.readText(), after: delay, key: reply.readInteger())
        }
        effects.records = reply.readDictionary { reply in
            let name = reply.readText()
            let number = Double(bitPattern: UInt64(truncatingIfNeeded: reply.readFloatBits() ?? 0))
            return (name, number.isFinite ? number : nil)
        }
        if !reply.skip(.absent) { readRareParts(from: &reply) }

        let sendBytes = effects.sends.count * MemoryLayout<NodeEffects.Send>.stride
        estimatedBytes = 300 + sendBytes + reply.position - start
    }

    /// Reads one message with all of its receivers.
    private mutating func readSends(from reply: inout PythonReply) {
        reply.beginTuple()
        let destinations = reply.readList { NodeID($0.readInteger()) }
        let verb = reply.readText()
        let values = reply.readList { ValueID($0.readInteger()) }
        let named = reply.readList { ValueID($0.readInteger()) }
        var numbers: [Int] = []
        for _ in 0..<reply.readCount() {
            let bits = reply.readFloatBits()
            if bits != nil { numbers.append(ControlMessage.floatMark) }
            numbers.append(bits ?? reply.readInteger())
        }

        let control = ControlMessage(
            verb, naming: named, numbers: numbers, data: Array(reply.readBytes()))
        effects.sends.reserveCapacity(destinations.count)
        for destination in destinations {
            effects.sends.append(NodeEffects.Send(control, carrying: values, to: destination))
        }
    }

    private mutating func readRareParts(from reply: inout PythonReply) {
        reply.beginTuple()
        if !reply.skip(.absent) {
            reply.beginTuple()
            let mark = reply.readInteger()
            let links = reply.skip(.absent) ? nil : reply.readList { NodeID($0.readInteger()) }
            effects.appearance = (mark > 0 ? Unicode.Scalar(mark) : nil, links)
        }
        effects.printed = reply.readList { $0.readText() }
        checkpoint = Array(reply.readBytes())
    }
}

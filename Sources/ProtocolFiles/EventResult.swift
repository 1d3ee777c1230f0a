import Engine

/// The result of one event, as read from Python's reply.
///
/// Python writes it as the tuple `(sends, timers, records, rare_parts)`. `rare_parts` is `None` or
/// has what most events do not produce, such as printed lines. Here a handler has sent value 7 to
/// n1 and n2, set a timer for 0.5 s, and recorded its round:
///
///     ([([1, 2], "push", [7], [], [], "")], [(500000, "retry", 0)], {"round": 3.0}, None)
struct EventResult: Sendable {
    /// The estimated size of a result apart from its sends and the content of its reply.
    private static var overheadBytes: Int { 300 }

    private(set) var effects = NodeEffects()
    /// The node's new checkpoint. Python saves one only now and then, so this is usually empty.
    private(set) var checkpoint: [UInt8] = []
    private(set) var estimatedBytes = 0

    /// Reads the next result in `reply`. Python has already checked its node and value numbers.
    init(_ reply: inout PythonReply) {
        let start = reply.position

        reply.beginTuple()
        for _ in 0..<reply.readCount() { readSends(from: &reply) }
        effects.timers = reply.readList { Self.readTimer(from: &$0) }
        effects.records = reply.readDictionary { Self.readRecord(from: &$0) }
        if !reply.skip(.pythonNone) { readRareParts(from: &reply) }

        let sendBytes = effects.sends.count * MemoryLayout<NodeEffects.Send>.stride
        let replyBytes = reply.position - start
        estimatedBytes = Self.overheadBytes + sendBytes + replyBytes
    }

    /// Reads one message with all of its receivers: `([1, 2], "push", [7], [], [], "")`.
    private mutating func readSends(from reply: inout PythonReply) {
        reply.beginTuple()
        let destinations = reply.readList { NodeID($0.readInteger()) }
        let verb = reply.readText()
        let carriedValues = reply.readList { ValueID($0.readInteger()) }
        let namedValues = reply.readList { ValueID($0.readInteger()) }
        let numbers = Self.readNumbers(from: &reply)
        let data = Array(reply.readBytes())

        let control = ControlMessage(verb, naming: namedValues, numbers: numbers, data: data)
        effects.sends.reserveCapacity(destinations.count)
        for destination in destinations {
            let send = NodeEffects.Send(control, carrying: carriedValues, to: destination)
            effects.sends.append(send)
        }
    }

    /// Reads a list of integers and floats. For the floats, see `ControlMessage.floatMark`.
    private static func readNumbers(from reply: inout PythonReply) -> [Int] {
        var numbers: [Int] = []
        for _ in 0..<reply.readCount() {
            if let bits = reply.readFloatBits() {
                numbers.append(ControlMessage.floatMark)
                numbers.append(bits)
            } else {
                numbers.append(reply.readInteger())
            }
        }
        return numbers
    }

    /// Reads a timer's delay in microseconds, its name, and its key: `(500000, "retry", 0)`.
    private static func readTimer(from reply: inout PythonReply) -> NodeEffects.Timer {
        reply.beginTuple()
        let delay = TimeSpan.microseconds(Int64(reply.readInteger()))
        let name = reply.readText()
        let key = reply.readInteger()
        return NodeEffects.Timer(name, after: delay, key: key)
    }

    /// Reads `"round": 3.0`. Python writes NaN to remove a record, which becomes nil.
    private static func readRecord(from reply: inout PythonReply) -> (name: String, number: Double?)
    {
        let name = reply.readText()
        let bits = reply.readFloatBits() ?? 0
        let number = Double(bitPattern: UInt64(truncatingIfNeeded: bits))
        return (name, number.isFinite ? number : nil)
    }

    /// Reads the new appearance, the printed lines and the checkpoint: `(None, ["hello"], b"")`.
    private mutating func readRareParts(from reply: inout PythonReply) {
        reply.beginTuple()
        if !reply.skip(.pythonNone) { readAppearance(from: &reply) }
        effects.printed = reply.readList { $0.readText() }
        checkpoint = Array(reply.readBytes())
    }

    /// Reads the node's mark and links: `(76, [1, 2])` for the mark `L` (code point 76) with n1 and
    /// n2, or `(0, None)` for neither.
    private mutating func readAppearance(from reply: inout PythonReply) {
        reply.beginTuple()
        let codePoint = reply.readInteger()
        let mark = codePoint > 0 ? Unicode.Scalar(codePoint) : nil
        let links = reply.skip(.pythonNone) ? nil : reply.readList { NodeID($0.readInteger()) }
        effects.appearance = (mark, links)
    }
}

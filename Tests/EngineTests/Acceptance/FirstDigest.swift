import Engine

/// The digest as engine 1 computed it. If a run has the same one today, all its events are as they
/// were in version 0.4.0.
struct FirstDigest: TraceSink {
    private(set) var value: UInt64 = 0x6A09_E667_F3BC_C908

    mutating func record(_ event: TraceEvent, at instant: Instant) { fold(event, at: instant) }

    mutating func fold(_ word: UInt64) {
        value = (value ^ word) &* 0x9E37_79B9_7F4A_7C15
        value ^= value >> 29
    }

    mutating func fold(_ number: Int) { fold(UInt64(truncatingIfNeeded: number)) }

    /// Adds one event with its time.
    mutating func fold(_ event: TraceEvent, at instant: Instant) {
        switch event {
        case .sent(let message):
            fold(1, message, instant, content: Self.word(for: message.content))
        case .delivered(let message):
            fold(2, message, instant)
        case .learned(let node, let value, let source):
            fold(4, instant, Self.pair(node.rawValue, source?.rawValue ?? -1), value.index)
        case .invoked(let operation): fold(5, operation, instant)
        case .completed(let operation): fold(6, operation, instant)
        default:
            foldRare(event, at: instant)
        }
    }

    private mutating func foldRare(_ event: TraceEvent, at instant: Instant) {
        fold(UInt64(truncatingIfNeeded: instant.microseconds))
        fold(event.name)
        event.writeMembers(to: &self)
    }

    /// Adds a whole event in one step: its words are multiplied independently of each other, and
    /// only their sum is added to the digest.
    private mutating func fold(
        _ tag: UInt64, _ instant: Instant, _ pair: UInt64, _ number: Int, content: UInt64 = 0
    ) {
        let time = UInt64(truncatingIfNeeded: instant.microseconds) &* 0xD134_2543_DE82_EF95
        let ends = pair &* 0xBF58_476D_1CE4_E5B9
        let name = (UInt64(truncatingIfNeeded: number) << 8 | tag) &* 0x94D0_49BB_1331_11EB
        fold(time &+ ends.byteSwapped &+ name ^ content &* 0xFF51_AFD7_ED55_8CCD)
    }

    private mutating func fold(
        _ tag: UInt64, _ message: Message, _ instant: Instant, content: UInt64 = 0
    ) {
        let pair = Self.pair(message.source.rawValue, message.destination.rawValue)
        fold(tag, instant, pair, message.number, content: content)
    }

    private mutating func fold(_ tag: UInt64, _ operation: ClientOperation, _ instant: Instant) {
        let value: Int32 =
            switch operation.action {
            case .broadcast(let value): value.rawValue
            case .read: -1
            case .call(let argument): argument
            }
        fold(tag, instant, Self.pair(operation.node.rawValue, value), operation.number)
    }

    private static func pair(_ left: Int32, _ right: Int32) -> UInt64 {
        UInt64(UInt32(bitPattern: left)) << 32 | UInt64(UInt32(bitPattern: right))
    }

    private static func word(for content: Message.Content) -> UInt64 {
        if case .one(let value) = content.payload { return UInt64(value.index) << 1 }
        return word(for: content.payload)
    }

    private static func word(for payload: Message.Payload) -> UInt64 {
        var digest = FirstDigest()
        switch payload {
        case .one(let value):
            return UInt64(value.index) << 1
        case .all(let values):
            return UInt64(values.count) << 1 | 1
        case .batch(let values):
            for value in values { digest.fold(value.index) }
        case .digest(let held):
            digest.fold(-1)
            digest.fold(held.count)
        case .difference(let values, let wanted):
            for value in values { digest.fold(value.index) }
            digest.fold(-1)
            digest.fold(wanted.count)
        }
        return digest.value
    }
}

/// The members of rare events.
extension FirstDigest: TraceEventWriter {
    mutating func write(_ key: String, _ number: Int?) { fold(number ?? -1) }

    mutating func write(_ key: String, _ text: String) { fold(text) }

    mutating func write(_ key: String, _ node: NodeID?) { fold(node?.index ?? -1) }

    mutating func write(_ key: String, _ nodes: NodeSet) {
        for node in nodes { fold(node.index) }
        fold(-1)
    }

    mutating func write(_ key: String, _ values: some Sequence<ValueID>) {
        for value in values { fold(value.index) }
        fold(-1)
    }

    mutating func write(_ key: String, _ links: BlockedLinks) {
        for pair in links.pairs {
            write(key, pair.sources)
            write(key, pair.destinations)
        }
    }

    mutating func write(_ key: String, _ faults: [Fault]) {
        for fault in faults { fold("\(fault)") }
    }

    mutating func write(_ key: String, _ change: ScenarioChange) {
        switch change {
        case .topology(let topology): fold(topology.name)
        case .broadcastProtocol(let spreading): fold(spreading)
        case .network(let network):
            fold(network.latency.distribution.rawValue)
            fold(network.latency.meanMilliseconds)
            fold(network.loss.bitPattern)
        case .rate(let rate): fold(rate.bitPattern)
        case .pace: preconditionFailure("the first digest has no paced clients")
        case .nemesis(let nemesis):
            for family in nemesis.families { fold(family.rawValue) }
            fold(Int(nemesis.interval.microseconds))
        }
    }

    /// Adds a text, eight bytes at a time.
    private mutating func fold(_ text: String) {
        var word: UInt64 = 1
        for byte in text.utf8 {
            if word >> 56 != 0 {
                fold(word)
                word = 1
            }
            word = word << 8 | UInt64(byte)
        }
        fold(word)
    }

    private mutating func fold(_ spreading: BroadcastProtocol) {
        fold(spreading.rule.name)
        if let fanout = spreading.rule.fanout { fold(fanout) }
        if case .every(let interval, let sendsEmpty) = spreading.batching {
            fold(Int(interval.microseconds))
            fold(sendsEmpty ? 1 : 0)
        }
        if let antiEntropy = spreading.antiEntropy {
            fold(antiEntropy.mode.rawValue)
            fold(antiEntropy.clock.rawValue)
            fold(Int(antiEntropy.interval.microseconds))
            fold(antiEntropy.fanout)
            fold(antiEntropy.relays ? 1 : 0)
        }
    }
}

/// A running hash of a trace: equal traces have equal digests, on every platform.
///
/// Each frequent event costs one multiplication. The hash is not cryptographic: it detects only
/// accidental differences. Deliveries are summed, so that many can be added at once. Swapping two
/// simultaneous deliveries therefore shows only through their consequences.
struct TraceDigest: Hashable, Sendable {
    private var state: UInt64 = 0x6A09_E667_F3BC_C908
    private var deliveries: UInt64 = 0

    var value: UInt64 { state ^ deliveries }

    mutating func fold(_ word: UInt64) {
        state = (state ^ word) &* 0x9E37_79B9_7F4A_7C15
        state ^= state >> 29
    }

    mutating func fold(_ number: Int) { fold(UInt64(truncatingIfNeeded: number)) }

    /// Adds one event with its time.
    mutating func fold(_ event: RunEvent, at instant: Instant) {
        switch event {
        case .sent(let message):
            foldSending(
                of: message.content, message.number, from: message.source,
                to: message.destination, at: instant)
        case .delivered(let message):
            addDelivery(
                message.number, from: message.source, to: message.destination, at: instant)
        case .learned(let node, let value, let source):
            foldLearning(of: value, by: node, from: source, at: instant)
        // Beliefs follow from the messages and their times.
        case .believed: break
        case .invoked(let operation): fold(.invocation, operation, instant)
        case .completed(let operation): fold(.completion, operation, instant)
        default:
            fold(UInt64(truncatingIfNeeded: instant.microseconds))
            fold(event.name)
            if case .changed(let change) = event { return fold(change) }
            event.writeMembers(to: &self)
        }
    }

    // MARK: Frequent events

    /// The kinds of frequent events. The raw values are arbitrary odd constants.
    private enum Kind: UInt64 {
        case relay = 0x9E37_79B9_7F4A_7C15
        case sending = 0xBF58_476D_1CE4_E5B9
        case delivery = 0xD134_2543_DE82_EF95
        case learning = 0x94D0_49BB_1331_11EB
        case invocation = 0xFF51_AFD7_ED55_8CCD
        case completion = 0xC4CE_B9FE_1A85_EC53
    }

    /// Adds the messages with which `node` relays a new value. `number` identifies the first
    /// message. The rest are numbered consecutively, and the topology determines their receivers.
    @inline(__always)
    mutating func foldRelay(
        of value: ValueID, by node: NodeID, _ number: Int, at instant: Instant
    ) {
        fold(.relay, instant, number, Self.pair(node.rawValue, value.rawValue))
    }

    /// Adds the sending of the message with this number.
    mutating func foldSending(
        of content: Message.Content, _ number: Int, from source: NodeID, to destination: NodeID,
        at instant: Instant
    ) {
        fold(.sending, instant, number, Self.pair(source.rawValue, destination.rawValue))
        fold(Self.word(for: content.payload))
        if let controlMessage = content.controlMessage { fold(controlMessage) }
    }

    @inline(__always)
    mutating func foldLearning(
        of value: ValueID, by node: NodeID, from source: NodeID?, at instant: Instant
    ) {
        fold(.learning, instant, value.index, Self.pair(node.rawValue, source?.rawValue ?? -1))
    }

    /// Adds the arrival of the message with this number.
    @inline(__always)
    mutating func addDelivery(
        _ number: Int, from source: NodeID, to destination: NodeID, at instant: Instant
    ) {
        let ends = Self.pair(source.rawValue, destination.rawValue)
        deliveries &+= Self.product(0, .delivery, instant, number, ends)
    }

    private mutating func fold(_ kind: Kind, _ operation: ClientOperation, _ instant: Instant) {
        let value: Int32 =
            switch operation.action {
            case .broadcast(let value): value.rawValue
            case .read: -1
            case .call(let argument): argument
            }
        fold(kind, instant, operation.number, Self.pair(operation.node.rawValue, value))
    }

    @inline(__always)
    private mutating func fold(_ kind: Kind, _ instant: Instant, _ number: Int, _ pair: UInt64) {
        state = Self.product(state, kind, instant, number, pair)
    }

    /// Mixes an event into `word` with one full-width multiplication, whose halves are then
    /// combined (Wang, "wyhash", 2019).
    @inline(__always)
    private static func product(
        _ word: UInt64, _ kind: Kind, _ instant: Instant, _ number: Int, _ pair: UInt64
    ) -> UInt64 {
        let time = UInt64(truncatingIfNeeded: instant.microseconds)
        let event = time ^ UInt64(truncatingIfNeeded: number) << 32
        let product = (word ^ event ^ 0x6A09_E667_F3BC_C908)
            .multipliedFullWidth(by: pair ^ kind.rawValue)
        return product.high ^ product.low
    }

    private static func pair(_ left: Int32, _ right: Int32) -> UInt64 {
        UInt64(UInt32(bitPattern: left)) << 32 | UInt64(UInt32(bitPattern: right))
    }

    private mutating func fold(_ controlMessage: ControlMessage) {
        fold(controlMessage.verb)
        for value in controlMessage.named { fold(value.index) }
        for number in controlMessage.numbers { fold(number) }
        if !controlMessage.data.isEmpty { fold(controlMessage.dataText) }
    }

    private static func word(for payload: Message.Payload) -> UInt64 {
        var digest = TraceDigest()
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
extension TraceDigest: TraceEventWriter {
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

    mutating func write(_ key: String, _ change: ScenarioChange) { fold(LiveChange(change)) }

    private mutating func fold(_ change: LiveChange) {
        switch change {
        case .overlay(let overlay): fold(overlay.name)
        case .broadcastProtocol(let broadcastProtocol): fold(broadcastProtocol)
        case .network(let network):
            fold(network.latency.distribution.rawValue)
            fold(network.latency.meanMilliseconds)
            fold(network.loss.bitPattern)
        case .rate(let rate): fold(rate.bitPattern)
        case .pace(.rest(let pause)): fold("rest \(pause.microseconds)")
        case .pace(.interval(let gap)): fold("value-interval \(gap.microseconds)")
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

    private mutating func fold(_ broadcastProtocol: BroadcastProtocol) {
        fold(broadcastProtocol.rule.name)
        if broadcastProtocol.rule.receivers == .random, let fanout = broadcastProtocol.rule.fanout {
            fold(fanout)
        }
        if case .every(let interval, let sendsEmpty) = broadcastProtocol.batching {
            fold(Int(interval.microseconds))
            fold(sendsEmpty ? 1 : 0)
        }
        if let antiEntropy = broadcastProtocol.antiEntropy {
            fold(antiEntropy.usesVectors ? AntiEntropyMode.vectorsName : antiEntropy.mode.rawValue)
            fold(antiEntropy.clock.rawValue)
            fold(Int(antiEntropy.interval.microseconds))
            fold(antiEntropy.fanout)
            fold(antiEntropy.relays ? 1 : 0)
            if antiEntropy.hasStrictRounds { fold("strict-rounds") }
        }
        if broadcastProtocol.gossipsWithNeighbors { fold("neighbors") }
    }
}

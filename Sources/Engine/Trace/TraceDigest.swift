/// A running hash of a trace. The same run has the same digest on every platform, so a stored
/// digest serves to check a replay. It omits some details of the events.
///
/// To *fold* something is to mix it into the hash, in a way that depends on the order. There are
/// three ways to hash an event:
///
/// - A frequent event, such as sending or learning, has its numbers packed into two 64-bit words,
///   which `mix` folds with one multiplication.
/// - A delivery also goes through `mix`, but the result is added to a sum, which does not depend on
///   the order. If two simultaneous deliveries are swapped, the digest changes only if other events
///   change as a result.
/// - A rare event, such as a fault, usually passes its fields to the digest one by one, as it would
///   to the writer of a trace file. The keys are not hashed.
///
/// The hash is not cryptographic: it detects only accidental differences. Digests are stored in
/// files, so a change to any constant or order here needs a new `EngineVersion`.
struct TraceDigest: Hashable, Sendable {
    /// An arbitrary constant with irregular bits: the fraction of the square root of 2.
    private static var seed: UInt64 { 0x6A09_E667_F3BC_C908 }

    /// The hash of everything that has been folded, which excludes the deliveries.
    private var state = TraceDigest.seed
    /// The wrapping sum of the hashes of all deliveries.
    private var deliverySum: UInt64 = 0

    var value: UInt64 { state ^ deliverySum }

    mutating func fold(_ event: TraceEvent, at instant: Instant) {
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
        // A node's view of other nodes is skipped: it follows from the messages and their times.
        case .believed: break
        case .invoked(let operation): foldOperation(.invocation, operation, instant)
        case .completed(let operation): foldOperation(.completion, operation, instant)
        default: foldRareEvent(event, at: instant)
        }
    }

    // MARK: Frequent events

    /// The kinds of frequent events. The raw values are arbitrary constants, which give different
    /// hashes to events of different kinds with the same numbers.
    private enum Kind: UInt64 {
        case relay = 0x9E37_79B9_7F4A_7C15
        case sending = 0xBF58_476D_1CE4_E5B9
        case delivery = 0xD134_2543_DE82_EF95
        case learning = 0x94D0_49BB_1331_11EB
        case invocation = 0xFF51_AFD7_ED55_8CCD
        case completion = 0xC4CE_B9FE_1A85_EC53
    }

    /// Adds a relay: all the messages with which `node` forwards a new value to its neighbours.
    ///
    /// The simulation calls this once, in place of `foldSending` for each of the messages. The
    /// number of the first message is enough to identify them: the others are numbered
    /// consecutively, and the topology determines their receivers.
    @inline(__always)
    mutating func foldRelay(
        of value: ValueID, by node: NodeID, firstMessageNumber: Int, at instant: Instant
    ) {
        foldFrequent(.relay, instant, firstMessageNumber, Self.pack(node.rawValue, value.rawValue))
    }

    mutating func foldSending(
        of content: Message.Content, _ number: Int, from source: NodeID, to destination: NodeID,
        at instant: Instant
    ) {
        foldFrequent(.sending, instant, number, Self.pack(source.rawValue, destination.rawValue))
        fold(Self.word(for: content.payload))
        if let controlMessage = content.controlMessage { foldControl(controlMessage) }
    }

    /// Adds that `node` has learned a value; `source` is nil if no other node sent it.
    @inline(__always)
    mutating func foldLearning(
        of value: ValueID, by node: NodeID, from source: NodeID?, at instant: Instant
    ) {
        let noSource: Int32 = -1
        let nodes = Self.pack(node.rawValue, source?.rawValue ?? noSource)
        foldFrequent(.learning, instant, value.index, nodes)
    }

    @inline(__always)
    mutating func addDelivery(
        _ number: Int, from source: NodeID, to destination: NodeID, at instant: Instant
    ) {
        let ends = Self.pack(source.rawValue, destination.rawValue)
        // Mixing into 0, and not into `state`, keeps this hash independent of the earlier events.
        deliverySum &+= Self.mix(0, .delivery, instant, number, ends)
    }

    private mutating func foldOperation(
        _ kind: Kind, _ operation: ClientOperation, _ instant: Instant
    ) {
        let noValue: Int32 = -1
        let value: Int32 =
            switch operation.action {
            case .broadcast(let value): value.rawValue
            case .read: noValue
            case .call(let argument): argument
            }
        foldFrequent(kind, instant, operation.number, Self.pack(operation.node.rawValue, value))
    }

    // MARK: Contents of messages

    private mutating func foldControl(_ controlMessage: ControlMessage) {
        fold(controlMessage.verb)
        for value in controlMessage.namedValues { fold(value.index) }
        for number in controlMessage.numbers { fold(number) }
        if !controlMessage.data.isEmpty { fold(controlMessage.dataText) }
    }

    /// Returns one word that stands for the values of a message. A list contributes each of its
    /// values, but a set (`all`, `held` or `wanted`) contributes only its size.
    private static func word(for payload: Message.Payload) -> UInt64 {
        var hash = TraceDigest()
        // No value has this number, so it can mark where a list ends and the size of a set follows.
        let separator = -1
        switch payload {
        // In these two cases, the lowest bit keeps value 3 apart from a set of 3 values.
        case .one(let value):
            return UInt64(value.index) << 1
        case .all(let values):
            return (UInt64(values.count) << 1) | 1
        case .batch(let values):
            for value in values { hash.fold(value.index) }
        case .digest(let held):
            hash.fold(separator)
            hash.fold(held.count)
        case .difference(let values, let wanted):
            for value in values { hash.fold(value.index) }
            hash.fold(separator)
            hash.fold(wanted.count)
        }
        return hash.value
    }

    // MARK: Mixing

    /// Adds a frequent event. `number` is that of its message, value or operation, and `pair` holds
    /// two more of its numbers, from `pack`.
    @inline(__always)
    private mutating func foldFrequent(
        _ kind: Kind, _ instant: Instant, _ number: Int, _ pair: UInt64
    ) {
        state = Self.mix(state, kind, instant, number, pair)
    }

    /// Mixes an event into `word` as wyhash does (Wang, 2019): it multiplies two 64-bit words,
    /// each scrambled with a constant, and combines the two halves of the 128-bit product.
    @inline(__always)
    private static func mix(
        _ word: UInt64, _ kind: Kind, _ instant: Instant, _ number: Int, _ pair: UInt64
    ) -> UInt64 {
        let time = UInt64(truncatingIfNeeded: instant.microseconds)
        let timeAndNumber = time ^ (UInt64(truncatingIfNeeded: number) << 32)
        let product = (word ^ timeAndNumber ^ seed)
            .multipliedFullWidth(by: pair ^ kind.rawValue)
        return product.high ^ product.low
    }

    private static func pack(_ high: Int32, _ low: Int32) -> UInt64 {
        (UInt64(UInt32(bitPattern: high)) << 32) | UInt64(UInt32(bitPattern: low))
    }

    /// Mixes one word into `state`. The multiplication by a large odd constant carries each bit
    /// upwards, and the shift brings the high bits down again.
    mutating func fold(_ word: UInt64) {
        state = (state ^ word) &* 0x9E37_79B9_7F4A_7C15
        state ^= state >> 29
    }

    mutating func fold(_ number: Int) { fold(UInt64(truncatingIfNeeded: number)) }

    /// Adds a text, seven bytes at a time. Each word begins as a marker, the number 1, and each new
    /// byte is shifted in from the right. The word is full when the marker reaches its top byte:
    ///
    ///     "ab"        00 00 00 00 00 01 61 62
    ///     "abcdefg"   01 61 62 63 64 65 66 67
    mutating func fold(_ text: String) {
        let marker: UInt64 = 1
        var word = marker
        for byte in text.utf8 {
            let isFull = word >> 56 != 0
            if isFull {
                fold(word)
                word = marker
            }
            word = (word << 8) | UInt64(byte)
        }
        fold(word)
    }
}

// MARK: - Rare events

extension TraceDigest: TraceEventWriter {
    /// The number that stands for nil.
    private static var missing: Int { -1 }
    /// The number that follows the last node or value of a list.
    private static var endOfList: Int { -1 }

    /// Adds a rare event: its time, its name and its fields.
    private mutating func foldRareEvent(_ event: TraceEvent, at instant: Instant) {
        fold(UInt64(truncatingIfNeeded: instant.microseconds))
        fold(event.name)
        event.writeMembers(to: &self)
    }

    mutating func write(_ key: String, _ number: Int?) { fold(number ?? Self.missing) }

    mutating func write(_ key: String, _ text: String) { fold(text) }

    mutating func write(_ key: String, _ node: NodeID?) { fold(node?.index ?? Self.missing) }

    mutating func write(_ key: String, _ nodes: NodeSet) {
        for node in nodes { fold(node.index) }
        fold(Self.endOfList)
    }

    mutating func write(_ key: String, _ values: some Sequence<ValueID>) {
        for value in values { fold(value.index) }
        fold(Self.endOfList)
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

    mutating func write(_ key: String, _ change: ScenarioChange) { foldChange(change) }

    private mutating func foldChange(_ change: ScenarioChange) {
        switch change {
        case .topology(let topology): fold(topology.name)
        case .broadcastProtocol(let broadcastProtocol): foldProtocol(broadcastProtocol)
        case .network(let network):
            fold(network.latency.distribution.rawValue)
            fold(network.latency.meanMilliseconds)
            fold(network.loss.bitPattern)
        case .rate(let rate): fold(rate.bitPattern)
        case .pace(.pauseAfterSpread(let pause)): fold("rest \(pause.microseconds)")
        case .pace(.interval(let gap)): fold("value-interval \(gap.microseconds)")
        case .nemesis(let nemesis):
            for family in nemesis.families { fold(family.rawValue) }
            fold(Int(nemesis.interval.microseconds))
        }
    }

    /// Adds the name and the main settings of the protocol to which a run changes.
    private mutating func foldProtocol(_ broadcastProtocol: BroadcastProtocol) {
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

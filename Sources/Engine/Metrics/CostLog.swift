/// The message counts of the newest values, from which `mean` computes the messages per value.
/// `WatchLog` feeds it.
///
/// Each message counts towards one value. A message with several values counts towards its first
/// value, so values that travel together share their messages. An empty message, an
/// acknowledgement and a message of anti-entropy count towards the newest value.
struct CostLog: Sendable {
    private struct Entry: Sendable {
        var isAccepted = false
        /// The messages that count towards the value.
        var sentCount: Int32 = 0
        /// The messages that brought their receiver a new value, and count towards this value.
        var usefulCount: Int32 = 0
        /// The new values in those useful messages.
        var newValueCount: Int32 = 0
        /// The messages that listed the value.
        var copyCount: Int32 = 0
        /// The messages with a node's whole set that included the value while it was the newest.
        var setCount: Int32 = 0
    }

    /// The number of values that are kept. Under load, hundreds of them are still spreading.
    private static let capacity = 4_096
    /// The size of the sample in `mean`, which stops once it has seen this many spread values.
    private static let sampleSize = 100

    /// The entries of the newest values, indexed by value number.
    private var entries: ArraySlice<Entry> = []
    /// The number of values that nodes have accepted, in all and before the last change.
    private var acceptedCount = 0
    private var acceptedCountBefore = 0
    /// The first value since the last change.
    private(set) var firstSinceChange = ValueID(0)

    /// Counts a message that was sent.
    @inline(__always)
    mutating func countSent(_ content: Message.Content) {
        update(content.chargedValue) { $0.sentCount += 1 }
        switch content.payload {
        case .one(let value): update(value) { $0.copyCount += 1 }
        case .batch(let values), .difference(let values, _):
            for value in values { update(value) { $0.copyCount += 1 } }
        case .all(let values):
            guard !entries.isEmpty, values.contains(ValueID(entries.endIndex - 1)) else { break }
            update(nil) { $0.setCount += 1 }
        case .digest: break
        }
    }

    /// Counts a message that brought `value` and maybe others.
    mutating func countUseful(_ value: ValueID) {
        update(value) { $0.usefulCount += 1 }
    }

    /// Counts a new value in the useful message that counts towards `value`.
    mutating func countNewValue(inMessageOf value: ValueID) {
        update(value) { $0.newValueCount += 1 }
    }

    /// Makes room for a new value.
    mutating func begin(_ value: ValueID) {
        while value.index >= entries.endIndex { entries.append(Entry()) }
        while entries.count > Self.capacity { _ = entries.popFirst() }
        guard entries.indices.contains(value.index), !entries[value.index].isAccepted else {
            return
        }
        entries[value.index].isAccepted = true
        acceptedCount += 1
    }

    /// Notes a change of topology, protocol, network or rate.
    mutating func noteChange() {
        acceptedCountBefore = acceptedCount
        firstSinceChange = ValueID(entries.endIndex)
    }

    /// Changes the entry of `value`, or of the newest value for nil, if that entry is kept.
    private mutating func update(_ value: ValueID?, _ body: (inout Entry) -> Void) {
        let index = value?.index ?? entries.endIndex - 1
        if entries.indices.contains(index) { body(&entries[index]) }
    }

    /// Returns the number of messages that have listed `value`; nil if it is no longer kept.
    func copyCount(of value: ValueID) -> Int? {
        entries.indices.contains(value.index) ? Int(entries[value.index].copyCount) : nil
    }

    /// Returns `copyCount`, plus the messages that carried a set with `value` while it was the
    /// newest value.
    func carrierCount(of value: ValueID) -> Int? {
        copyCount(of: value).map { $0 + Int(entries[value.index].setCount) }
    }

    /// Returns the cost per value of `traffic`, without the values that are still spreading; nil if
    /// no value has spread. Those values have only sent some of their messages, and would lower the
    /// mean.
    ///
    /// `traffic` is that of the whole run, or that since the last change. `hasSpread` returns nil
    /// for a value that is not part of it. Once the run `isOver`, all broadcasts count.
    func mean(
        of traffic: TrafficCounts, isSinceChange: Bool, isOver: Bool, hasSpread: (ValueID) -> Bool?
    ) -> ValueCost? {
        // Start from the totals.
        let earlierValueCount = isSinceChange ? acceptedCountBefore : 0
        var valueCount = isOver ? traffic.broadcastCount : acceptedCount - earlierValueCount
        var messageCount = traffic.serverSendCount
        var usefulCount = traffic.outcomes[.useful]

        // Go back from the newest value. A value that has spread joins the sample, and a value that
        // is still spreading is taken out of the totals.
        var sampledValueCount = 0
        var sampledUsefulCount = 0
        var sampledNewValueCount = 0
        for index in entries.indices.reversed() {
            guard sampledValueCount < Self.sampleSize else { break }
            guard let hasSpread = hasSpread(ValueID(index)) else { continue }
            if hasSpread || isOver {
                sampledValueCount += 1
                sampledUsefulCount += Int(entries[index].usefulCount)
                sampledNewValueCount += Int(entries[index].newValueCount)
            } else {
                messageCount -= Int(entries[index].sentCount)
                usefulCount -= Int(entries[index].usefulCount)
                valueCount -= 1
            }
        }
        guard sampledValueCount > 0, valueCount > 0 else { return nil }

        // The totals reach beyond the sample, but after a change they include messages that were
        // useful for earlier values. So they are only used once the sample is full.
        let usefulPerValue =
            sampledValueCount < Self.sampleSize
            ? Double(sampledUsefulCount) / Double(sampledValueCount)
            : Double(max(0, usefulCount)) / Double(valueCount)
        var cost = ValueCost(
            messageCount: Double(max(0, messageCount)) / Double(valueCount),
            usefulCount: usefulPerValue)
        if sampledUsefulCount > 0 {
            cost.newValuesPerUsefulMessage =
                Double(sampledNewValueCount) / Double(sampledUsefulCount)
        }
        return cost
    }
}

extension Message.Content {
    /// The value towards whose cost the message counts: the first that it disseminates. Nil for any
    /// other message, which counts towards the newest value.
    @inline(__always)
    var chargedValue: ValueID? {
        guard kind == .dissemination else { return nil }
        return switch payload {
        case .one(let value): value
        case .batch(let values), .difference(let values, _): values.first
        case .all, .digest: nil
        }
    }
}

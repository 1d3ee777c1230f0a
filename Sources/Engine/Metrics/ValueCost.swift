/// The number of messages per value, without the values that are still spreading.
package struct ValueCost: Hashable, Sendable {
    /// The number of messages per value.
    package var messageCount: Double
    /// The number of useful messages per value: messages that brought their receiver a new value.
    package var usefulCount: Double
    /// The mean number of new values in a useful message.
    package var newValuesPerUsefulMessage = 1.0
    /// The redundant copies per value, as in the metric `settled-duplicates`; nil if that leaves
    /// out no value.
    var redundantCount: Double?

    /// Creates a cost.
    package init(messageCount: Double, usefulCount: Double) {
        (self.messageCount, self.usefulCount) = (messageCount, usefulCount)
    }
}

/// The message counts of the newest values. A message with several values counts towards its first
/// value, so values that travel together share their messages. An empty message, an
/// acknowledgement and a message of anti-entropy count towards the newest value.
struct CostLog: Sendable {
    private struct Entry: Sendable {
        var isAccepted = false
        var sentCount: Int32 = 0
        var usefulCount: Int32 = 0
        /// The new values in those useful messages.
        var newValueCount: Int32 = 0
        /// The messages that listed the value, and those with a set that included it.
        var copyCount: Int32 = 0
        var setCount: Int32 = 0
    }

    /// The number of values that are kept. Under load, hundreds of them are still spreading.
    private static let capacity = 4_096
    /// The number of values that have spread after which older ones are not looked at.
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
    /// no value has spread.
    ///
    /// `traffic` is that of the whole run, or that since the last change. `hasSpread` returns nil
    /// for a value that is not part of it. Once the run `isOver`, all broadcasts count.
    func mean(
        of traffic: TrafficCounts, isSinceChange: Bool, isOver: Bool, hasSpread: (ValueID) -> Bool?
    ) -> ValueCost? {
        var messageCount = traffic.serverSendCount
        var valueCount =
            isOver
            ? traffic.broadcastCount : acceptedCount - (isSinceChange ? acceptedCountBefore : 0)
        var settledUsefulCount = traffic.outcomes[.useful]
        var spreadCount = 0
        var usefulCount = 0
        var newValueCount = 0
        for index in entries.indices.reversed() {
            guard spreadCount < Self.sampleSize else { break }
            guard let hasSpread = hasSpread(ValueID(index)) else { continue }
            if hasSpread || isOver {
                spreadCount += 1
                usefulCount += Int(entries[index].usefulCount)
                newValueCount += Int(entries[index].newValueCount)
            } else {
                messageCount -= Int(entries[index].sentCount)
                settledUsefulCount -= Int(entries[index].usefulCount)
                valueCount -= 1
            }
        }
        guard spreadCount > 0, valueCount > 0 else { return nil }

        // The counts of `traffic` also reach beyond the sample, but after a change they include
        // the messages that were useful for earlier values.
        let usefulPerValue =
            spreadCount < Self.sampleSize
            ? Double(usefulCount) / Double(spreadCount)
            : Double(max(0, settledUsefulCount)) / Double(valueCount)
        var cost = ValueCost(
            messageCount: Double(max(0, messageCount)) / Double(valueCount),
            usefulCount: usefulPerValue)
        if usefulCount > 0 {
            cost.newValuesPerUsefulMessage = Double(newValueCount) / Double(usefulCount)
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

/// The number of messages per value, averaged over the values that have reached every node.
package struct ValueCost: Hashable, Sendable {
    /// The number of messages per value.
    package var messageCount: Double
    /// The number of useful messages per value: messages that brought their receiver a new value.
    package var usefulCount: Double

    /// Creates a cost.
    package init(messageCount: Double, usefulCount: Double) {
        (self.messageCount, self.usefulCount) = (messageCount, usefulCount)
    }
}

extension ClusterSnapshot {
    /// The messages per value, those of anti-entropy included; nil if that is not known yet.
    ///
    /// While values are spreading, all messages divided by all broadcasts is too low, because the
    /// newest values have not been paid for. That quotient applies only once the run is over.
    package var messagesPerValue: Double? {
        let traffic = statistics.traffic
        guard phase != .finished else { return traffic.messagesPerBroadcast }
        let isIncluded = scenario.broadcastProtocol.rule.sendsNothing || traffic.broadcastCount == 0
        let repair =
            isIncluded ? 0 : Double(traffic.repairSendCount) / Double(traffic.broadcastCount)
        return valueCost.map { $0.messageCount + repair }
    }
}

/// The message counts of the newest values. A message with several values counts towards its first
/// value, and an empty message towards the newest value.
struct CostLog: Sendable {
    private struct Entry: Sendable {
        /// The messages of the dissemination.
        var sentCount: Int32 = 0
        /// The useful messages of any kind.
        var usefulCount: Int32 = 0
        /// The anti-entropy messages, and the useful messages among them.
        var exchangeCount: Int32 = 0
        var usefulExchangeCount: Int32 = 0
        /// The nodes that learned the value in an exchange, alone or among other values.
        var repairedCount: Int32 = 0
    }

    /// The number of values that are kept. Under load, hundreds of them are still spreading.
    private static let capacity = 4_096
    /// The number of complete values that are averaged.
    private static let sampleSize = 100

    /// The entries of the newest values, indexed by value number.
    private var entries: ArraySlice<Entry> = []

    /// Counts a message that was sent.
    @inline(__always)
    mutating func countSent(_ content: Message.Content) {
        let isExchange = content.kind != .dissemination
        update(isExchange ? nil : content.firstValue) {
            if isExchange { $0.exchangeCount += 1 } else { $0.sentCount += 1 }
        }
    }

    /// Counts a message of this kind that brought `value` and maybe others.
    mutating func countUseful(_ value: ValueID, _ kind: Message.Kind) {
        update(value) {
            $0.usefulCount += 1
            if kind != .dissemination { $0.usefulExchangeCount += 1 }
        }
    }

    /// Counts a node that learned `value` in an exchange.
    mutating func countRepair(of value: ValueID) { update(value) { $0.repairedCount += 1 } }

    /// Makes room for a new value.
    mutating func begin(_ value: ValueID) {
        while value.index >= entries.endIndex { entries.append(Entry()) }
        while entries.count > Self.capacity { _ = entries.popFirst() }
    }

    private mutating func update(_ value: ValueID?, _ body: (inout Entry) -> Void) {
        let index = value?.index ?? entries.endIndex - 1
        if entries.indices.contains(index) { body(&entries[index]) }
    }

    /// Returns the mean cost of the newest values for which `isCounted` is true; nil if none are.
    ///
    /// If values spread by anti-entropy alone, all its messages count. For a flood, the cost is
    /// what it would be without anti-entropy. A node that learns a value in an exchange relays it
    /// to all neighbours, which on undirected links is one message more than usual.
    func mean(in scenario: Scenario, where isCounted: (ValueID) -> Bool) -> ValueCost? {
        let broadcastProtocol = scenario.broadcastProtocol
        let isFlood =
            broadcastProtocol.floodsAtOnce && broadcastProtocol.antiEntropy?.relays ?? true
        var (count, messageCount, usefulCount) = (0, 0, 0)
        for index in entries.indices.reversed() where isCounted(ValueID(index)) {
            guard count < Self.sampleSize else { break }
            let entry = entries[index]
            count += 1
            usefulCount += Int(entry.usefulCount)
            let exchanges =
                broadcastProtocol.rule.sendsNothing
                ? entry.exchangeCount
                : !isFlood
                    ? entry.usefulExchangeCount
                    : scenario.overlay.isUndirected ? -entry.repairedCount : 0
            messageCount += Int(entry.sentCount + exchanges)
        }
        guard count > 0 else { return nil }
        return ValueCost(
            messageCount: Double(messageCount) / Double(count),
            usefulCount: Double(usefulCount) / Double(count))
    }
}

extension Message.Content {
    /// The first value carried; nil if there is none.
    @inline(__always)
    fileprivate var firstValue: ValueID? {
        switch payload {
        case .one(let value): value
        case .batch(let values), .difference(let values, _): values.first
        case .all, .digest: nil
        }
    }
}

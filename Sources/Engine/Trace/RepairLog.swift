/// The latest messages of anti-entropy, or of another repair, that brought new values or met a cut.
///
/// They need their own log because they are rare, and the flood of the values that one of them has
/// brought can fill the `MessageLog` at once.
struct RepairLog: Sendable {
    struct Entry: Sendable {
        let number: Int
        let source: NodeID
        let destination: NodeID
        let sentAt: Instant
        let endedAt: Instant
        /// The number of values that were new to the receiver, and the lowest of them.
        var newValueCount = 0
        var oldestNewValue: ValueID?

        init(_ message: Message, endedAt: Instant) {
            number = message.number
            source = message.source
            destination = message.destination
            sentAt = message.sentAt
            self.endedAt = endedAt
        }
    }

    private static let capacity = 32

    /// The messages that brought new values, and those that a cut has stopped; oldest first.
    private(set) var useful: [Entry] = []
    private(set) var stopped: [Entry] = []
    /// The message that was delivered last, if it is a repair.
    private var carrier: Entry?

    mutating func recordDelivery(of message: Message, at instant: Instant) {
        carrier = message.content.isRepair ? Entry(message, endedAt: instant) : nil
    }

    mutating func recordStop(of message: Message, at instant: Instant) {
        guard message.content.isRepair else { return }
        if stopped.count == Self.capacity { stopped.removeFirst() }
        stopped.append(Entry(message, endedAt: instant))
    }

    /// Records that the message that was delivered last has brought `node` a value.
    mutating func recordLearning(of value: ValueID, by node: NodeID) {
        guard let carrier, carrier.destination == node else { return }
        if useful.last?.number != carrier.number {
            if useful.count == Self.capacity { useful.removeFirst() }
            useful.append(carrier)
        }

        let last = useful.count - 1
        useful[last].newValueCount += 1
        useful[last].oldestNewValue = min(value, useful[last].oldestNewValue ?? value)
    }
}

extension Message.Content {
    /// True for a message with values that is not a part of their usual spread.
    fileprivate var isRepair: Bool { kind != .dissemination && valueCount > 0 }
}

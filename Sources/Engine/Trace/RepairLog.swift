/// The latest repair messages that brought new values, or that a blocked link (a *cut*) stopped.
/// The dashboard's map draws them as trails.
///
/// A *repair* is a message that carries values outside their usual dissemination, as anti-entropy
/// does. Repairs are rare, and need their own log: the values that one repair brings may be flooded
/// onwards, and those messages can push the repair out of the `MessageLog` at once.
struct RepairLog: Sendable {
    /// One repair message.
    struct Entry: Sendable {
        let number: Int
        let source: NodeID
        let destination: NodeID
        let sentAt: Instant
        /// The time at which the message was delivered or stopped.
        let endedAt: Instant
        /// The number of values that were new to the receiver.
        var newValueCount = 0
        /// The new value with the lowest number; nil if there is none.
        var oldestNewValue: ValueID?

        init(_ message: Message, endedAt: Instant) {
            number = message.number
            source = message.source
            destination = message.destination
            sentAt = message.sentAt
            self.endedAt = endedAt
        }
    }

    /// The maximum length of each of the two lists.
    private static let capacity = 32

    /// The repairs that brought new values, oldest first.
    private(set) var useful: [Entry] = []
    /// The repairs that a cut has stopped, oldest first.
    private(set) var stopped: [Entry] = []
    /// The message that was delivered last; nil unless it is a repair. The values that its receiver
    /// learns are reported after the delivery, so only then does it turn out to be useful.
    private var lastDelivered: Entry?

    /// Records the delivery of any message.
    mutating func recordDelivery(of message: Message, at instant: Instant) {
        lastDelivered = message.content.isRepair ? Entry(message, endedAt: instant) : nil
    }

    /// Records that a cut has stopped a message; ignored unless it is a repair.
    mutating func recordStop(of message: Message, at instant: Instant) {
        guard message.content.isRepair else { return }
        if stopped.count == Self.capacity { stopped.removeFirst() }
        stopped.append(Entry(message, endedAt: instant))
    }

    /// Records that the message that was delivered last has brought `node` a value.
    mutating func recordLearning(of value: ValueID, by node: NodeID) {
        guard let repair = lastDelivered, repair.destination == node else { return }

        let isFirstNewValue = useful.last?.number != repair.number
        if isFirstNewValue {
            if useful.count == Self.capacity { useful.removeFirst() }
            useful.append(repair)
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

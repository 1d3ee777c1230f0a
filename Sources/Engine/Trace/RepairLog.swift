/// The latest repair messages that brought new values, or that a cut stopped. The dashboard's map
/// draws them as trails.
///
/// Only repairs that carry values count here. The `MessageLog` of all messages is not enough to
/// draw repairs. The receiver of a repair may flood the new values onwards, and the many messages
/// of that flood can push the repair out of that log at once.
struct RepairLog: Sendable {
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
    /// The message that was delivered last; nil unless it is a repair. At its delivery, it is not
    /// yet known whether it is useful. It waits here until `recordLearning` reports a new value.
    private var lastDelivered: Entry?

    /// Records the delivery of any message.
    mutating func recordDelivery(of message: Message, at instant: Instant) {
        lastDelivered = message.content.isRepair ? Entry(message, endedAt: instant) : nil
    }

    /// Records that a cut has stopped a message; ignored unless it is a repair.
    mutating func recordStopByCut(of message: Message, at instant: Instant) {
        guard message.content.isRepair else { return }
        if stopped.count == Self.capacity { stopped.removeFirst() }
        stopped.append(Entry(message, endedAt: instant))
    }

    /// Credits a new value to the message that was delivered last, if that is a repair for `node`.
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
    fileprivate var isRepair: Bool { kind != .dissemination && valueCount > 0 }
}

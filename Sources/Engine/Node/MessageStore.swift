/// The contents of queued messages. The common content, a single new value, fits into the
/// `QueuedMessage` itself. Any other content is stored here in a slot, to which the message refers.
///
/// If a node sends the same control message to several peers in a row, the copies share one slot,
/// which is freed with the last of them. Most of GossipSub's messages are such copies, and a
/// smaller store saves cache misses, which dominate their cost with 10,000 nodes.
struct MessageStore: Sendable {
    private var contents = Slots<Message.Content>()
    /// Entry i is the number of messages with the content in slot i.
    private var referenceCounts: [Int32] = []
    /// The slot that was filled last; nil once that slot is free again.
    private var latestSlot: Int?

    /// The approximate size in memory. O(messages).
    var estimatedBytes: Int { contents.bytes(addingForEach: \.estimatedBytes) }

    @inline(__always)
    mutating func insert(_ content: Message.Content) -> QueuedMessage.Content {
        if content.kind == .dissemination, case .one(let value) = content.payload {
            return .one(value)
        }
        return .stored(slot: store(content))
    }

    private mutating func store(_ content: Message.Content) -> Int {
        if let latest = latestSlot, content.hasControlMessage, contents[latest] == content {
            referenceCounts[latest] += 1
            return latest
        }

        let slot = contents.insert(content)
        let isNewSlot = slot == referenceCounts.count
        if isNewSlot {
            referenceCounts.append(1)
        } else {
            referenceCounts[slot] = 1
        }
        latestSlot = slot
        return slot
    }

    func content(_ compact: QueuedMessage.Content) -> Message.Content {
        if let value = compact.value { return .disseminating(value) }
        return contents[compact.slot]
    }

    /// Returns the full content of a message, and frees its slot if no other message uses it.
    mutating func remove(_ compact: QueuedMessage.Content) -> Message.Content {
        if let value = compact.value { return .disseminating(value) }

        referenceCounts[compact.slot] -= 1
        guard referenceCounts[compact.slot] == 0 else { return contents[compact.slot] }

        if latestSlot == compact.slot { latestSlot = nil }
        return contents.remove(compact.slot)
    }
}

extension Message.Content {
    @inline(__always)
    fileprivate var hasControlMessage: Bool { !controlMessages.isEmpty }

    /// The approximate size of its lists and sets in memory.
    var estimatedBytes: Int { payloadBytes + controlMessageBytes }

    private var payloadBytes: Int {
        switch payload {
        case .one: 0
        case .batch(let values): values.bufferBytes
        case .all(let values), .digest(let values): values.bufferBytes
        case .difference(let values, let wanted): values.bufferBytes + wanted.bufferBytes
        }
    }

    private var controlMessageBytes: Int {
        let arrayBytes = controlMessages.bufferBytes
        guard let control = controlMessage else { return arrayBytes }
        let listBytes = control.namedValues.bufferBytes + control.numbers.bufferBytes
        return arrayBytes + listBytes + control.data.count
    }
}

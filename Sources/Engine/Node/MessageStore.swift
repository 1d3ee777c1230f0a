/// The contents of queued messages that are more than a single new value. A `QueuedMessage` refers
/// to its content here by a slot, which is freed when the last message that uses it is removed.
///
/// A control message that goes to several peers in a row is stored once. Most GossipSub messages
/// are such IHAVEs or IDONTWANTs. With 10,000 nodes, most of their time goes into cache misses, and
/// a smaller store stays in the cache.
struct MessageStore: Sendable {
    private var contents = Slots<Message.Content>()
    /// Entry i is the number of messages with the content in slot i.
    private var userCounts: [Int32] = []
    /// The slot of the latest content; nil once it is free.
    private var latest: Int?

    /// The approximate size in memory. O(messages).
    var estimatedBytes: Int { contents.bytes(beside: \.estimatedBytes) }

    /// Stores `content`, unless it is a single new value.
    @inline(__always)
    mutating func insert(_ content: Message.Content) -> QueuedMessage.Content {
        if content.kind == .dissemination, case .one(let value) = content.payload {
            return .one(value)
        }
        return .stored(slot: store(content))
    }

    /// Returns the slot of `content`, which shares the latest slot if it repeats a control message.
    private mutating func store(_ content: Message.Content) -> Int {
        if let latest, !content.controlMessages.isEmpty,
            contents[latest].controlMessages == content.controlMessages,
            contents[latest].kind == content.kind, contents[latest].payload == content.payload
        {
            userCounts[latest] += 1
            return latest
        }

        let slot = contents.insert(content)
        if slot == userCounts.count {
            userCounts.append(1)
        } else {
            userCounts[slot] = 1
        }
        latest = slot
        return slot
    }

    /// Returns the full content of a message, which stays in the store.
    func content(_ content: QueuedMessage.Content) -> Message.Content {
        content.value.map(Message.Content.disseminating) ?? contents[content.slot]
    }

    /// Returns the full content of a message, and frees its slot if no other message uses it.
    mutating func remove(_ content: QueuedMessage.Content) -> Message.Content {
        if let value = content.value { return .disseminating(value) }

        userCounts[content.slot] -= 1
        guard userCounts[content.slot] == 0 else { return contents[content.slot] }

        if latest == content.slot { latest = nil }
        return contents.remove(content.slot)
    }
}

extension Message.Content {
    /// The approximate size of its lists and sets in memory.
    var estimatedBytes: Int {
        let control = controlMessage.map {
            $0.named.bufferBytes + $0.numbers.bufferBytes + $0.data.count
        }
        let values =
            switch payload {
            case .one: 0
            case .batch(let values): values.bufferBytes
            case .all(let values), .digest(let values): values.bufferBytes
            case .difference(let values, let wanted): values.bufferBytes + wanted.bufferBytes
            }
        return values + controlMessages.bufferBytes + (control ?? 0)
    }
}

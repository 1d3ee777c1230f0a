/// The contents of queued messages that are more than a single new value. A `QueuedMessage` refers
/// to its content here by a slot, which is freed when the last message that uses it is removed.
///
/// If a node sends the same control message to several peers in a row, the copies share one slot.
/// Most of GossipSub's messages are such copies. With 10,000 nodes, most of their time goes into
/// cache misses, which a smaller store reduces.
struct MessageStore: Sendable {
    private var contents = Slots<Message.Content>()
    /// Entry i is the number of messages with the content in slot i.
    private var referenceCounts: [Int32] = []
    /// The slot that was filled last; nil once that slot is free again.
    private var latestSlot: Int?

    /// The approximate size in memory. O(messages).
    var estimatedBytes: Int { contents.bytes(addingForEach: \.estimatedBytes) }

    /// Returns the compact form of `content`. A single new value fits into that form, and any other
    /// content is stored here.
    @inline(__always)
    mutating func insert(_ content: Message.Content) -> QueuedMessage.Content {
        if content.kind == .dissemination, case .one(let value) = content.payload {
            return .one(value)
        }
        return .stored(slot: store(content))
    }

    /// Stores `content`, and returns its slot. Content with a control message shares `latestSlot`
    /// if it equals the content there.
    private mutating func store(_ content: Message.Content) -> Int {
        if let latest = latestSlot, !content.controlMessages.isEmpty,
            contents[latest].controlMessages == content.controlMessages,
            contents[latest].kind == content.kind, contents[latest].payload == content.payload
        {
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

    /// Returns the full content of a message, which stays in the store.
    func content(_ compact: QueuedMessage.Content) -> Message.Content {
        compact.value.map(Message.Content.disseminating) ?? contents[compact.slot]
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
    /// The approximate size of its lists and sets in memory.
    var estimatedBytes: Int {
        let controlBytes = controlMessage.map {
            $0.namedValues.bufferBytes + $0.numbers.bufferBytes + $0.data.count
        }
        let valueBytes =
            switch payload {
            case .one: 0
            case .batch(let values): values.bufferBytes
            case .all(let values), .digest(let values): values.bufferBytes
            case .difference(let values, let wanted): values.bufferBytes + wanted.bufferBytes
            }
        return valueBytes + controlMessages.bufferBytes + (controlBytes ?? 0)
    }
}

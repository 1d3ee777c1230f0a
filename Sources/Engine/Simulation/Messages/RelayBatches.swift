/// A new value that a node forwards to its neighbours in a flood. It stands for several messages
/// that differ only in their numbers and receivers.
struct Relay: Hashable, Sendable {
    let sender: NodeID
    /// The node from which `sender` got the value, and which therefore gets no message. It need not
    /// be a neighbour.
    let excludedNode: NodeID
    let value: ValueID

    /// The relay goes to all neighbours if `source` is nil.
    init(_ value: ValueID, by sender: NodeID, excluding source: NodeID?) {
        self.value = value
        self.sender = sender
        excludedNode = source ?? Self.nobody
    }

    /// The `excludedNode` of a value that goes to all neighbours. No node has this index.
    private static let nobody = NodeID(-1)
}

/// Consecutive relays that are sent at one instant and arrive at one instant. The batch takes one
/// entry in the event queue, and its messages are created only as they arrive.
///
/// There are two ways to consume a batch. Both go relay by relay, and within a relay in the order
/// of the sender's links:
///
/// - `next`, which makes the batch a sequence, creates one message at a time.
/// - `nextRelay` returns a whole relay. Delivery in bulk uses it to avoid creating messages.
struct RelayBatch: Sequence, IteratorProtocol, Sendable {
    fileprivate(set) var relays: [Relay] = []
    /// The links at the time of sending.
    fileprivate(set) var links = AdjacencyList()
    fileprivate(set) var sentAt = Instant.zero
    fileprivate(set) var due = Instant.zero
    /// The number of the next message. The others follow without gaps.
    fileprivate(set) var nextMessageNumber = 0
    /// The number of messages that have not arrived yet.
    fileprivate(set) var remainingCount = 0
    /// The index in `relays` of the next message's relay.
    private var relayIndex = 0
    /// The number of links of that relay's sender that have been handled.
    private var linkOffset = 0

    /// Removes and returns the next message; nil if there is none.
    mutating func next() -> QueuedMessage? {
        while relayIndex < relays.count {
            let relay = relays[relayIndex]
            let indices = links.indices(of: relay.sender)
            while linkOffset < indices.count {
                let neighbor = links[indices.lowerBound + linkOffset]
                linkOffset += 1
                if neighbor == relay.excludedNode { continue }

                let message = QueuedMessage(
                    number: nextMessageNumber, sentAt: sentAt, source: relay.sender,
                    destination: neighbor,
                    content: .one(relay.value))
                nextMessageNumber += 1
                remainingCount -= 1
                return message
            }
            relayIndex += 1
            linkOffset = 0
        }
        return nil
    }

    /// Removes and returns the next relay, with the indices in `links` of its remaining links; nil
    /// if there is none.
    ///
    /// The caller must skip any link to the relay's `excludedNode`, number the messages itself, and
    /// call `finish` after the last relay.
    @inline(__always)
    mutating func nextRelay() -> (relay: Relay, indices: Range<Int>)? {
        guard relayIndex < relays.count else { return nil }
        let relay = relays[relayIndex]
        let indices = links.indices(of: relay.sender).dropFirst(linkOffset)
        relayIndex += 1
        linkOffset = 0
        return (relay, indices)
    }

    /// Marks all messages as arrived. `nextRelay` does not count them down.
    mutating func finish() { remainingCount = 0 }

    /// Starts a new batch, reusing the storage.
    fileprivate mutating func reset(
        sentAt: Instant, due: Instant, number: Int, links: AdjacencyList
    ) {
        relays.removeAll(keepingCapacity: true)
        self.sentAt = sentAt
        self.due = due
        nextMessageNumber = number
        self.links = links
        remainingCount = 0
        relayIndex = 0
        linkOffset = 0
    }

    @inline(__always)
    fileprivate mutating func append(_ relay: Relay, messageCount: Int) {
        relays.append(relay)
        remainingCount += messageCount
    }
}

/// The relay batches in flight, and the batch that arrives now: the storage behind
/// `Simulation+Relays.swift`.
///
/// A batch passes through three places:
///
///     begin() ──▶ newest ── close() ──▶ slots[slot] ── beginArrival() ──▶ arrivingBatch
///
/// Its slot is reserved from the beginning, because its event in the queue refers to it by that
/// number. A batch moves by being swapped with a *spent* one, whose storage is later reused.
struct RelayBatches: Sendable {
    var arrivingBatch = RelayBatch()
    /// The batches in flight. The slot of the newest batch holds a spent one until `close`.
    private var slots: [RelayBatch] = []
    private var freeSlots: [Int] = []
    /// The newest relay batch, to which relays are still added.
    private var newest = RelayBatch()
    /// The slot of the newest relay batch; nil if nothing can be added to it.
    private var newestSlot: Int?
    /// The event queue's `insertionCount` just after the event of the newest batch was queued.
    private var insertionCountAtBegin = 0

    var estimatedBytes: Int {
        (slots + [arrivingBatch, newest]).reduce(slots.bufferBytes) { $0 + $1.relays.bufferBytes }
    }

    /// The relay batch in `slot`, which has not arrived.
    subscript(slot: Int) -> RelayBatch { slot == newestSlot ? newest : slots[slot] }

    /// Adds a relay to the newest batch. Returns false if the relay needs a new batch: no batch is
    /// open, the relay arrives at another time, or another event has been queued since the batch
    /// began. In the last case, a relay that joined the batch could overtake that event.
    ///
    /// `insertionCount` is the number of events that have been put into the event queue so far.
    @inline(__always)
    mutating func append(
        _ relay: Relay, messageCount: Int, due: Instant, insertionCount: Int
    ) -> Bool {
        guard newestSlot != nil, newest.due == due, insertionCountAtBegin == insertionCount else {
            return false
        }
        newest.append(relay, messageCount: messageCount)
        return true
    }

    /// Begins an empty batch whose first message will have `number`, and adds the event of its
    /// arrival to `queue`.
    mutating func begin(
        sentAt: Instant, due: Instant, number: Int, links: AdjacencyList, queue: inout EventQueue
    ) {
        close()
        let slot = reserveSlot()

        // Reuse the storage of the spent batch in that slot.
        swap(&newest, &slots[slot])
        newest.reset(sentAt: sentAt, due: due, number: number, links: links)
        newestSlot = slot

        queue.insert(.relayBatch(slot), at: due)
        insertionCountAtBegin = queue.insertionCount
    }

    @inline(__always)
    private mutating func reserveSlot() -> Int {
        if let slot = freeSlots.popLast() { return slot }
        slots.append(RelayBatch())
        return slots.count - 1
    }

    /// Moves the newest batch to its slot, so that no further relay joins it. Call this when the
    /// links change, because a batch keeps the links with which it began.
    mutating func close() {
        if let newestSlot { swap(&newest, &slots[newestSlot]) }
        newestSlot = nil
    }

    /// Makes the batch in `slot` the arriving batch. The previous batch must have arrived
    /// completely.
    mutating func beginArrival(_ slot: Int) {
        if slot == newestSlot { close() }
        swap(&arrivingBatch, &slots[slot])
        freeSlots.append(slot)
    }
}

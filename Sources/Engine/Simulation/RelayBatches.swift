/// A new value that a node forwards to its neighbours. It stands for several messages that differ
/// only in their numbers and receivers.
struct Relay: Hashable, Sendable {
    let node: NodeID
    /// The node that sent the value, which gets no message. It need not be a neighbour.
    let source: NodeID
    let value: ValueID

    /// Creates the relay of `value` by `node`, to all neighbours if `source` is nil.
    init(_ value: ValueID, by node: NodeID, excluding source: NodeID?) {
        self.value = value
        self.node = node
        self.source = source ?? Self.nobody
    }

    private static let nobody = NodeID(-1)
}

/// Consecutive relays that are sent at one instant and arrive at one instant.
///
/// As a sequence, it yields the messages that have not arrived yet.
struct RelayBatch: Sequence, IteratorProtocol, Sendable {
    fileprivate(set) var relays: [Relay] = []
    /// The links at the time of sending.
    fileprivate(set) var links = AdjacencyList()
    fileprivate(set) var sentAt = Instant.zero
    fileprivate(set) var due = Instant.zero
    /// The number of the next message. The others follow without gaps.
    fileprivate(set) var number = 0
    /// The number of messages that have not arrived yet.
    fileprivate(set) var remainingCount = 0
    /// The cursor: the index of the next message's relay, and the number of its links already
    /// handled.
    private var relay = 0
    private var link = 0

    /// Removes and returns the next message; nil if there is none.
    mutating func next() -> QueuedMessage? {
        while relay < relays.count {
            let relay = relays[relay]
            let indices = links.indices(of: relay.node)
            while link < indices.count {
                let neighbor = links[indices.lowerBound + link]
                link += 1
                if neighbor == relay.source { continue }
                defer { (number, remainingCount) = (number + 1, remainingCount - 1) }
                return QueuedMessage(
                    number: number, sentAt: sentAt, source: relay.node, destination: neighbor,
                    content: .one(relay.value))
            }
            (self.relay, link) = (self.relay + 1, 0)
        }
        return nil
    }

    /// Removes and returns the next relay, with the indices of its remaining links; nil if there is
    /// none.
    @inline(__always)
    mutating func nextRelay() -> (relay: Relay, indices: Range<Int>)? {
        guard relay < relays.count else { return nil }
        let next = relays[relay]
        let indices = links.indices(of: next.node).dropFirst(link)
        (relay, link) = (relay + 1, 0)
        return (next, indices)
    }

    /// Marks all messages as arrived.
    mutating func finish() { remainingCount = 0 }

    /// Starts a new batch, reusing the storage.
    fileprivate mutating func reset(
        sentAt: Instant, due: Instant, number: Int, links: AdjacencyList
    ) {
        relays.removeAll(keepingCapacity: true)
        (self.sentAt, self.due, self.number, self.links) = (sentAt, due, number, links)
        (remainingCount, relay, link) = (0, 0, 0)
    }

    @inline(__always)
    fileprivate mutating func append(_ relay: Relay, messageCount: Int) {
        relays.append(relay)
        remainingCount += messageCount
    }
}

/// The relay batches in flight, and the one that arrives now.
struct RelayBatches: Sendable {
    /// The relay batch that arrives now.
    var arriving = RelayBatch()
    /// The batches in flight. The slot of the newest batch holds an empty placeholder.
    private var slots: [RelayBatch] = []
    private var freeSlots: [Int] = []
    /// The newest relay batch, to which relays are still added.
    private var newest = RelayBatch()
    /// The slot of the newest relay batch; nil if nothing can be added to it.
    private var newestSlot: Int?
    /// The queue's insertion count when the newest batch began.
    private var eventCount = 0

    /// The approximate size in memory.
    var estimatedBytes: Int {
        (slots + [arriving, newest]).reduce(slots.bufferBytes) { $0 + $1.relays.bufferBytes }
    }

    /// The relay batch in `slot`, which has not arrived.
    subscript(slot: Int) -> RelayBatch { slot == newestSlot ? newest : slots[slot] }

    /// Adds a relay to the newest batch. Returns false if it needs a new batch, because it arrives
    /// at another time or another event has been queued since.
    @inline(__always)
    mutating func append(
        _ relay: Relay, messageCount: Int, due: Instant, eventCount: Int
    ) -> Bool {
        guard newestSlot != nil, newest.due == due, self.eventCount == eventCount else {
            return false
        }
        newest.append(relay, messageCount: messageCount)
        return true
    }

    /// Begins a relay batch, and returns its slot. `eventCount` includes the event of the relay
    /// batch.
    mutating func begin(
        sentAt: Instant, due: Instant, number: Int, links: AdjacencyList, eventCount: Int
    ) -> Int {
        close()
        let slot = freeSlots.popLast() ?? slots.count
        if slot == slots.count { slots.append(RelayBatch()) }
        swap(&newest, &slots[slot])
        newest.reset(sentAt: sentAt, due: due, number: number, links: links)
        newestSlot = slot
        self.eventCount = eventCount
        return slot
    }

    /// Ends the newest relay batch, because the links change.
    mutating func close() {
        if let newestSlot { swap(&newest, &slots[newestSlot]) }
        newestSlot = nil
    }

    /// Makes the batch in `slot` the arriving batch. The previous batch must have arrived
    /// completely.
    mutating func receive(_ slot: Int) {
        if slot == newestSlot { close() }
        swap(&arriving, &slots[slot])
        freeSlots.append(slot)
    }
}

/// The fast path of flooding. On an ideal network with equal latencies and no faults, relays travel
/// in batches, each of which is a single event in the queue.
///
/// There are then fewer events, but the messages arrive in exactly the same order. Maelstrom's
/// network cannot use batches, because its receivers wake after random delays.
///
/// Nearly every event of a flood is a node receiving and relaying a single value. That path
/// therefore allocates nothing, and changes no reference counts.
extension Simulation {
    mutating func relay(_ value: ValueID, excluding source: NodeID?) {
        let relay = Relay(value, by: actingNode, excluding: source)
        let (count, digitCount) = links.tally(of: relay.node, excluding: relay.source)
        if count == 0 { return }
        if isMeasured {
            let spread = RelayCounts(sentCount: count, digitCount: digitCount)
            measurements.record(spread, of: value, at: now)
        }
        digest.foldRelay(of: value, by: relay.node, messageCount, at: now)
        if let latency = network.uniformLatency {
            if isObserved || !isMeasured {
                forEachMessage(of: relay) { $0.showSending(of: $1, value) }
            }
            if isIdeal { return post(relay, count, due: now + latency) }
            let hasIdle = inboxes.insert(
                relay, messageCount, over: links, sentAt: now, due: now + latency)
            if hasIdle { wakeReceivers(of: relay) }
        } else {
            forEachMessage(of: relay) { simulation, message in
                simulation.showSending(of: message, value)
                simulation.dispatch(message)
            }
        }
        messageCount += count
    }

    @inline(__always)
    private mutating func forEachMessage(
        of relay: Relay, _ body: (inout Simulation, QueuedMessage) -> Void
    ) {
        var number = messageCount
        for index in links.indices(of: relay.node) where links[index] != relay.source {
            let message = QueuedMessage(
                number: number, sentAt: now, source: relay.node, destination: links[index],
                content: .one(relay.value))
            body(&self, message)
            number += 1
        }
    }

    /// Wakes the idle threads among the receivers, so that they take their message.
    private mutating func wakeReceivers(of relay: Relay) {
        for index in links.indices(of: relay.node) where links[index] != relay.source {
            if !inboxes[links[index].index].isBusy { wakeThread(links[index]) }
        }
    }

    /// Sends the `count` messages of a relay in a relay batch.
    @inline(__always)
    private mutating func post(_ relay: Relay, _ count: Int, due: Instant) {
        let isAdded = relayBatches.append(
            relay, messageCount: count, due: due, eventCount: queue.insertionCount)
        if !isAdded { beginRelayBatch(relay, count, due: due) }
        messageCount += count
    }

    @inline(never)
    private mutating func beginRelayBatch(_ relay: Relay, _ count: Int, due: Instant) {
        let eventCount = queue.insertionCount + 1
        let slot = relayBatches.begin(
            sentAt: now, due: due, number: messageCount, links: links, eventCount: eventCount)
        queue.insert(.relayBatch(slot), at: due)
        _ = relayBatches.append(relay, messageCount: count, due: due, eventCount: eventCount)
    }

    // MARK: Arrival

    /// Delivers the next message of the relay batch that arrives now.
    mutating func deliverNext(to nodes: inout some ClusterNodes) {
        guard let message = relayBatches.arriving.next() else { return }
        eventCount += 1
        arrive(message, at: &nodes)
    }

    /// True if every message of a batch is handled alike: its receiver either learns and relays the
    /// value, or ignores it.
    var isPlainFlood: Bool {
        isMeasured && !isObserved && pacer == nil && !outages.areAnyStopped && dormantNodes.isEmpty
            && outdatedNodes.isEmpty && current.broadcastProtocol.floodsAtOnce
            && measurements.duplicated.isEmpty
    }

    /// Delivers the rest of the arriving batch in a plain flood. This is equivalent to calling
    /// `deliverNext` for each message, but several times faster: it bypasses the nodes, and counts
    /// messages with the same value together.
    ///
    /// Observed runs use `deliverNext`, and tests compare the two paths.
    mutating func flood(after latency: TimeSpan) {
        let due = now + latency
        let links = relayBatches.arriving.links
        var number = relayBatches.arriving.number
        eventCount += relayBatches.arriving.remainingCount
        var value: ValueID?
        var row = Holdings.Row.none
        var spread = RelayCounts()
        while let (relay, indices) = relayBatches.arriving.nextRelay() {
            if relay.value != value {
                if let value { measurements.record(spread, of: value, at: now) }
                spread = RelayCounts()
                value = relay.value
                row = holdings.row(of: relay.value)
            }
            for index in indices {
                let node = links[index]
                if node == relay.source { continue }
                digest.addDelivery(number, from: relay.node, to: node, at: now)
                number &+= 1
                spread.arrivedCount &+= 1
                guard holdings.insert(row, at: node) else { continue }
                spread.usefulCount &+= 1
                digest.foldLearning(of: relay.value, by: node, from: relay.node, at: now)
                measurements.noteLearning(of: relay.value, at: node, instant: now)
                let (count, digitCount) = self.links.tally(of: node, excluding: relay.node)
                if count == 0 { continue }
                spread.sentCount &+= count
                spread.digitCount &+= digitCount
                digest.foldRelay(of: relay.value, by: node, messageCount, at: now)
                post(Relay(relay.value, by: node, excluding: relay.node), count, due: due)
            }
        }
        if let value { measurements.record(spread, of: value, at: now) }
        relayBatches.arriving.finish()
    }
}

/// The fast path of flooding. A `Relay` stands for all messages by which one node forwards one
/// value to its neighbours. On an ideal network with equal latencies and no faults, relays travel
/// in batches (`RelayBatch`), each of which is a single event in the queue.
///
/// There are then fewer events, but the messages arrive in exactly the same order. Maelstrom's
/// network cannot use batches, because its receivers wake after random delays.
///
/// Nearly every event of a flood is a node receiving and relaying a single value. That path
/// therefore allocates nothing, and changes no reference counts.
extension Simulation {
    /// Sends `value` from the acting node to all its neighbours except `source`.
    mutating func relay(_ value: ValueID, excluding source: NodeID?) {
        let relay = Relay(value, by: actingNode, excluding: source)
        let (count, digitCount) = links.tally(of: relay.node, excluding: relay.source)
        if count == 0 { return }

        // Record all messages at once. The digits of the node numbers determine their sizes.
        if isMeasured {
            let counts = RelayCounts(sentCount: count, digitCount: digitCount)
            measurements.record(counts, of: value, at: now)
        }
        digest.foldRelay(of: value, by: relay.node, messageCount, at: now)

        if let latency = network.uniformLatency {
            // No message is lost, and all are due at the same time, so they are queued together.
            let needsEachMessage = isObserved || !isMeasured
            if needsEachMessage {
                forEachMessage(of: relay) { $0.showSending(of: $1, value) }
            }
            if isIdeal { return addToBatch(relay, count, due: now + latency) }

            let hasIdleReceiver = inboxes.insert(
                relay, messageCount, over: links, sentAt: now, due: now + latency)
            if hasIdleReceiver { wakeReceivers(of: relay) }
        } else {
            // Each message has a fate of its own, so it takes the ordinary path.
            forEachMessage(of: relay) { simulation, message in
                simulation.showSending(of: message, value)
                simulation.dispatch(message)
            }
        }
        messageCount += count
    }

    /// Calls `body` with each message of `relay`, numbered from `messageCount`, which it leaves
    /// unchanged.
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

    /// Sends the `count` messages of a relay in a relay batch, and adds them to `messageCount`.
    @inline(__always)
    private mutating func addToBatch(_ relay: Relay, _ count: Int, due: Instant) {
        let isAdded = relayBatches.append(
            relay, messageCount: count, due: due, insertionCount: queue.insertionCount)
        if !isAdded { beginRelayBatch(relay, count, due: due) }
        messageCount += count
    }

    @inline(never)
    private mutating func beginRelayBatch(_ relay: Relay, _ count: Int, due: Instant) {
        // The count includes the batch's own event, which is queued once its slot is known.
        let insertionCount = queue.insertionCount + 1
        let slot = relayBatches.begin(
            sentAt: now, due: due, number: messageCount, links: links,
            insertionCount: insertionCount)
        queue.insert(.relayBatch(slot), at: due)
        _ = relayBatches.append(
            relay, messageCount: count, due: due, insertionCount: insertionCount)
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
        // The batch travels over the links of its time of sending, which may have changed since.
        let batchLinks = relayBatches.arriving.links
        var number = relayBatches.arriving.number
        eventCount += relayBatches.arriving.remainingCount

        // Consecutive relays of one value share its row of the holdings, and one set of counts.
        var value: ValueID?
        var row = Holdings.Row.none
        var counts = RelayCounts()
        while let (relay, indices) = relayBatches.arriving.nextRelay() {
            if relay.value != value {
                if let value { measurements.record(counts, of: value, at: now) }
                counts = RelayCounts()
                value = relay.value
                row = holdings.row(of: relay.value)
            }

            for index in indices {
                let receiver = batchLinks[index]
                if receiver == relay.source { continue }

                // 1. The message arrives, as in `deliver`.
                digest.addDelivery(number, from: relay.node, to: receiver, at: now)
                number &+= 1
                counts.arrivedCount &+= 1

                // 2. The receiver learns the value if it is new, as in `learn`.
                guard holdings.insert(row, at: receiver) else { continue }
                counts.usefulCount &+= 1
                digest.foldLearning(of: relay.value, by: receiver, from: relay.node, at: now)
                measurements.noteLearning(of: relay.value, at: receiver, instant: now)

                // 3. The receiver forwards the value, as in `relay`.
                let (count, digitCount) = links.tally(of: receiver, excluding: relay.node)
                if count == 0 { continue }
                counts.sentCount &+= count
                counts.digitCount &+= digitCount
                digest.foldRelay(of: relay.value, by: receiver, messageCount, at: now)
                addToBatch(Relay(relay.value, by: receiver, excluding: relay.node), count, due: due)
            }
        }

        if let value { measurements.record(counts, of: value, at: now) }
        relayBatches.arriving.finish()
    }
}

/// The fast path of flooding. A `Relay` stands for all messages by which one node forwards one
/// value to its neighbours.
///
/// There are three ways to send a relay:
///
/// - Separately, if its messages may fare differently: latencies vary, or there is loss, a faulty
///   link or a bandwidth limit.
/// - Otherwise, on the imitation of Maelstrom's network, straight into each receiver's `Inbox`.
/// - Otherwise, on an *ideal* network, which has no inboxes, as a part of a `RelayBatch`.
///
/// A batch holds many relays, and is a single event in the queue. There are then fewer events, but
/// the messages arrive in exactly the same order.
///
/// Nearly every event of a flood is a node receiving and relaying a single value. That path is
/// therefore written to avoid allocations and reference counting.
extension Simulation {
    /// Sends `value` from the acting node to all its neighbours except `source`.
    mutating func relay(_ value: ValueID, excluding source: NodeID?) {
        let relay = Relay(value, by: actingNode, excluding: source)
        let (count, digitCount) = links.countLinks(of: relay.node, excluding: relay.source)
        if count == 0 { return }

        // Record all messages at once. A message names its nodes in decimal, so its size in bytes
        // depends on their digits, which `digitCount` sums up.
        if isTraceMeasured {
            let counts = RelayCounts(sentCount: count, digitCount: digitCount)
            measurements.record(counts, of: value, at: now)
        }

        // `messageCount` is the number that the first of these messages will get.
        digest.foldRelay(of: value, by: relay.node, messageCount, at: now)

        guard let latency = network.unimpairedConstantLatency else {
            return sendSeparately(relay, count)
        }

        // The messages are queued together, but the dashboard and a buffered trace need each one.
        let isTraceBuffered = !isTraceMeasured
        if isObserved || isTraceBuffered {
            forEachMessage(of: relay) { simulation, message in
                simulation.recordSendingInRelay(of: message, value)
            }
        }

        if isNetworkIdeal {
            addToBatch(relay, count, due: now + latency)
        } else {
            addToInboxes(relay, count, due: now + latency)
        }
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

    // MARK: The three ways to send a relay

    // Each sends the `count` messages of a relay, and adds them to `messageCount`.

    /// Sends each message on its own, because latency, loss or faults may differ between them.
    @inline(__always)
    private mutating func sendSeparately(_ relay: Relay, _ count: Int) {
        forEachMessage(of: relay) { simulation, message in
            simulation.recordSendingInRelay(of: message, relay.value)
            simulation.dispatch(message)
        }
        messageCount += count
    }

    /// Puts each message into the inbox of its receiver, on Maelstrom's network.
    @inline(__always)
    private mutating func addToInboxes(_ relay: Relay, _ count: Int, due: Instant) {
        let hasIdleReceiver = inboxes.insert(
            relay, firstNumber: messageCount, over: links, sentAt: now, due: due)
        if hasIdleReceiver { wakeReceivers(of: relay) }
        messageCount += count
    }

    /// Makes each receiver's inbox begin its next delivery, unless it is already busy with one.
    private mutating func wakeReceivers(of relay: Relay) {
        for index in links.indices(of: relay.node) where links[index] != relay.source {
            if !inboxes[links[index].index].isBusy { wakeDeliveryThread(links[index]) }
        }
    }

    /// Adds the messages to a relay batch, on an ideal network.
    @inline(__always)
    private mutating func addToBatch(_ relay: Relay, _ count: Int, due: Instant) {
        // The newest batch takes the relay only if it is due at the same time, and no other event
        // has been queued since it began. The relay could otherwise overtake that event.
        let isAdded = relayBatches.append(
            relay, messageCount: count, due: due, insertionCount: queue.insertionCount)
        if !isAdded { beginRelayBatch(relay, count, due: due) }
        messageCount += count
    }

    /// Begins a new batch with `relay`, and queues the event for its arrival.
    @inline(never)
    private mutating func beginRelayBatch(_ relay: Relay, _ count: Int, due: Instant) {
        // Count the batch's own event, which is queued below.
        let insertionCount = queue.insertionCount + 1
        let slot = relayBatches.begin(
            sentAt: now, due: due, number: messageCount, links: links,
            insertionCount: insertionCount)
        queue.insert(.relayBatch(slot), at: due)
        // This cannot fail, because the batch was begun for this relay.
        _ = relayBatches.append(
            relay, messageCount: count, due: due, insertionCount: insertionCount)
    }

    // MARK: Arrival

    /// Delivers the next message of the relay batch that arrives now.
    mutating func deliverNextInBatch(to nodes: inout some ClusterNodes) {
        guard let message = relayBatches.arrivingBatch.next() else { return }
        eventCount += 1
        arrive(message, at: &nodes)
    }

    /// True if `deliverBatchInBulk` may deliver the arriving batch. All of these must hold:
    ///
    /// - The protocol is a plain flood.
    /// - Every node is ready for a message. None is down or paused, has yet to start after a
    ///   restart (dormant), or has missed a change of settings (outdated).
    /// - Nothing needs to see single messages: a buffered trace, the dashboard, a pacer (which
    ///   follows the spread of the latest value), or the tracking of duplicated messages.
    var canDeliverBatchInBulk: Bool {
        isTraceMeasured && !isObserved && pacer == nil && !outages.areAnyPausedOrDown
            && dormantNodes.isEmpty
            && nodesAwaitingSettings.isEmpty && currentScenario.broadcastProtocol.isUnbatchedFlood
            && measurements.duplicated.isEmpty
    }

    /// Delivers the rest of the arriving batch in a plain flood. This is equivalent to calling
    /// `deliverNextInBatch` for each message, but several times faster: it bypasses the nodes, and
    /// counts messages with the same value together.
    ///
    /// Observed runs use `deliverNextInBatch`, and tests compare the two paths.
    mutating func deliverBatchInBulk(after latency: TimeSpan) {
        let due = now + latency
        // The topology may have changed since the batch was sent. Its messages arrive over the old
        // `batchLinks`, and are forwarded over the present `links`.
        let batchLinks = relayBatches.arrivingBatch.links
        var arrivingNumber = relayBatches.arrivingBatch.nextMessageNumber
        eventCount += relayBatches.arrivingBatch.remainingCount

        // Consecutive relays often carry the same value. Its `row`, which says which nodes hold it,
        // is looked up once for all of them, and their `counts` are recorded together.
        var value: ValueID?
        var row = Holdings.Row.none
        var counts = RelayCounts()
        while let (relay, indices) = relayBatches.arrivingBatch.nextRelay() {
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
                digest.addDelivery(arrivingNumber, from: relay.node, to: receiver, at: now)
                arrivingNumber &+= 1
                counts.arrivedCount &+= 1

                // 2. The receiver learns the value if it is new, as in `learn`.
                guard holdings.insert(row, at: receiver) else { continue }
                counts.usefulCount &+= 1
                digest.foldLearning(of: relay.value, by: receiver, from: relay.node, at: now)
                measurements.recordRelayLearning(of: relay.value, at: receiver, instant: now)

                // 3. The receiver forwards the value, as in `relay`.
                let (count, digitCount) = links.countLinks(of: receiver, excluding: relay.node)
                if count == 0 { continue }
                counts.sentCount &+= count
                counts.digitCount &+= digitCount  // For the size of the messages in bytes.
                digest.foldRelay(of: relay.value, by: receiver, messageCount, at: now)
                addToBatch(Relay(relay.value, by: receiver, excluding: relay.node), count, due: due)
            }
        }

        if let value { measurements.record(counts, of: value, at: now) }
        relayBatches.arrivingBatch.finish()
    }
}

/// The fast path of flooding. A `Relay` stands for all messages by which one node forwards one
/// value to its neighbours.
///
/// There are three ways to send a relay:
///
/// - Separately, if its messages may fare differently, for example because latencies vary, or there
///   is loss, a faulty link or a bandwidth limit.
/// - Otherwise, on the imitation of Maelstrom's network, straight into each receiver's `Inbox`.
/// - Otherwise, on an *ideal* network, which has no inboxes, as a part of a `RelayBatch`.
///
/// A batch holds many relays, and is a single event in the queue. There are then fewer events, but
/// the messages arrive in exactly the same order.
///
/// Nearly every event of a flood is a node receiving a single value, which it relays if it is new.
/// That path is therefore written to avoid allocations and reference counting.
extension Simulation {
    /// Sends `value` from the acting node to all its neighbours except `source`.
    mutating func relay(_ value: ValueID, excluding source: NodeID?) {
        let relay = Relay(value, by: actingNode, excluding: source)
        let (count, digitCount) = links.countLinks(of: relay.sender, excluding: relay.excludedNode)
        if count == 0 { return }

        // The run's events, its *trace*, are either measured as they happen or buffered for the
        // caller. Measurements take the whole relay at once.
        if isTraceMeasured {
            // Messages name their nodes in decimal, so their size in bytes depends on `digitCount`.
            let counts = RelayCounts(sentCount: count, digitCount: digitCount)
            measurements.record(counts, of: value, at: now)
        }

        // Mix the relay into `digest`, the running hash of the trace.
        digest.foldRelay(of: value, by: relay.sender, firstMessageNumber: messageCount, at: now)

        guard let latency = network.unimpairedConstantLatency else {
            return sendSeparately(relay, count)
        }

        // The messages travel together. Go through them singly only to list them for the dashboard
        // (`isObserved`) or in the buffered trace.
        if isObserved || !isTraceMeasured {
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
        for index in links.indices(of: relay.sender) where links[index] != relay.excludedNode {
            let message = QueuedMessage(
                number: number, sentAt: now, source: relay.sender, destination: links[index],
                content: .one(relay.value))
            body(&self, message)
            number += 1
        }
    }

    // MARK: The three ways to send a relay

    // Each sends the `count` messages of a relay, and adds them to `messageCount`.

    /// Sends each message on its own, because they may arrive at different times, or not at all.
    @inline(__always)
    private mutating func sendSeparately(_ relay: Relay, _ count: Int) {
        forEachMessage(of: relay) { simulation, message in
            // This does nothing unless the dashboard or a buffered trace needs the message.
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

    /// Wakes the simulated thread that delivers from each receiver's inbox, unless it is busy.
    private mutating func wakeReceivers(of relay: Relay) {
        for index in links.indices(of: relay.sender) where links[index] != relay.excludedNode {
            if !inboxes[links[index].index].isBusy { wakeDeliveryThread(links[index]) }
        }
    }

    /// Adds the messages to a relay batch, on an ideal network.
    @inline(__always)
    mutating func addToBatch(_ relay: Relay, _ count: Int, due: Instant) {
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
        relayBatches.begin(sentAt: now, due: due, number: messageCount, links: links, queue: &queue)
        // This cannot fail, because the batch was begun for this relay.
        _ = relayBatches.append(
            relay, messageCount: count, due: due, insertionCount: queue.insertionCount)
    }
}

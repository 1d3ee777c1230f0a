/// The fast path of flooding. There are three ways to send a `Relay`:
///
/// - Separately, if its messages may fare differently, for example because latencies vary, or there
///   is loss, a faulty link or a bandwidth limit.
/// - Otherwise, on Maelstrom's network, straight into each receiver's `Inbox`.
/// - Otherwise, on the ideal network, as a part of a `RelayBatch`.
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

        // Messages name their nodes in decimal, so their size in bytes depends on `digitCount`.
        let counts = RelayCounts(sentCount: count, digitCount: digitCount)
        trace.record(relay, counts, firstNumber: messageCount, at: now)

        guard let latency = network.unimpairedConstantLatency else {
            return sendSeparately(relay, count)
        }

        // The messages travel together. Go through them singly only to list them for the dashboard
        // or in the buffered trace.
        if trace.isObserved || !trace.isMeasured {
            forEachMessage(of: relay) { simulation, message in
                simulation.trace.recordSendingInRelay(of: message, value, at: message.sentAt)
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

    @inline(__always)
    private mutating func sendSeparately(_ relay: Relay, _ count: Int) {
        forEachMessage(of: relay) { simulation, message in
            simulation.trace.recordSendingInRelay(of: message, relay.value, at: message.sentAt)
            simulation.dispatch(message)
        }
        countMessages(count)
    }

    @inline(__always)
    private mutating func addToInboxes(_ relay: Relay, _ count: Int, due: Instant) {
        let hasIdleReceiver = threads.post(
            relay, firstNumber: messageCount, over: links, sentAt: now, due: due)
        if hasIdleReceiver { wakeReceivers(of: relay) }
        countMessages(count)
    }

    private mutating func wakeReceivers(of relay: Relay) {
        for index in links.indices(of: relay.sender) where links[index] != relay.excludedNode {
            if !threads.inboxes[links[index].index].isBusy { wakeDeliveryThread(links[index]) }
        }
    }

    @inline(__always)
    private mutating func addToBatch(_ relay: Relay, _ count: Int, due: Instant) {
        let isAdded = relayBatches.append(
            relay, messageCount: count, due: due, insertionCount: queue.insertionCount)
        if !isAdded { beginRelayBatch(relay, count, due: due) }
        countMessages(count)
    }

    /// Begins a new batch with `relay`, and queues the event for its arrival.
    @inline(never)
    private mutating func beginRelayBatch(_ relay: Relay, _ count: Int, due: Instant) {
        relayBatches.begin(sentAt: now, due: due, number: messageCount, links: links, queue: &queue)
        // This cannot fail, because the batch was begun for this relay.
        _ = relayBatches.append(
            relay, messageCount: count, due: due, insertionCount: queue.insertionCount)
    }

    // MARK: Delivery in bulk

    /// True if `deliverBatchInBulk` may deliver the arriving batch.
    var canDeliverBatchInBulk: Bool {
        // Three readers need to see each message: a buffered trace, the dashboard, and a pacer,
        // which follows the latest value's spread.
        let needsSingleMessages = !trace.isMeasured || trace.isObserved || operations.pacer != nil
        if needsSingleMessages { return false }

        let areAllNodesReady =
            !outages.areAnyPausedOrDown && !outages.hasDormantNodes
            && outages.nodesAwaitingSettings.isEmpty
        guard areAllNodesReady else { return false }

        // A message that the network has duplicated would need tracking.
        return currentScenario.broadcastProtocol.isUnbatchedFlood
            && trace.measurements.duplicated.isEmpty
    }

    /// Delivers the rest of the arriving batch in a plain flood. This is equivalent to calling
    /// `deliverNextInBatch` for each message, but several times faster: it bypasses the nodes, and
    /// counts messages with the same value together. Both ways leave the same measurements and the
    /// same digest.
    ///
    /// The messages that the receivers forward are due after `latency`.
    mutating func deliverBatchInBulk(after latency: TimeSpan) {
        let due = now + latency
        // The topology may have changed since the batch was sent. Its messages arrive over the old
        // `batchLinks`, and are forwarded over the present `links`.
        let batchLinks = relayBatches.arrivingBatch.links
        var arrivingNumber = relayBatches.arrivingBatch.nextMessageNumber

        // Consecutive relays often carry the same value. Its `row` is looked up once for all of
        // them, and their `counts` are recorded together.
        var value: ValueID?
        var row = Holdings.Row.none
        var counts = RelayCounts()
        while let (relay, linkIndices) = relayBatches.arrivingBatch.nextRelay() {
            if relay.value != value {
                if let value { trace.recordBulkCounts(counts, of: value, at: now) }
                counts = RelayCounts()
                value = relay.value
                row = holdings.row(of: relay.value)
            }

            for index in linkIndices {
                let receiver = batchLinks[index]
                if receiver == relay.excludedNode { continue }

                // 1. The message arrives, as in `deliver`.
                trace.recordBulkDelivery(arrivingNumber, from: relay.sender, to: receiver, at: now)
                arrivingNumber &+= 1
                counts.arrivedCount &+= 1

                // 2. The receiver learns the value if it is new, as in `learn`.
                guard holdings.insert(row, at: receiver) else { continue }
                counts.usefulCount &+= 1
                trace.recordBulkLearning(of: relay.value, by: receiver, from: relay.sender, at: now)

                // 3. The receiver forwards the value, as in `relay(_:excluding:)`. A message names
                //    its destination in decimal, so those digits count towards its size in bytes.
                let (count, digitCount) = links.countLinks(of: receiver, excluding: relay.sender)
                if count == 0 { continue }
                counts.sentCount &+= count
                counts.digitCount &+= digitCount

                // The new messages are numbered from `messageCount`, which `addToBatch` advances.
                let onwardRelay = Relay(relay.value, by: receiver, excluding: relay.sender)
                trace.recordBulkRelay(onwardRelay, firstNumber: messageCount, at: now)
                addToBatch(onwardRelay, count, due: due)
            }
        }

        if let value { trace.recordBulkCounts(counts, of: value, at: now) }
        relayBatches.arrivingBatch.finish()
    }
}

/// The messages in flight, for snapshots, tests for convergence and commands on single messages.
///
/// The simulation keeps no list of them. They are collected on demand from the places where they
/// wait:
///
/// - The event queue. An event has one message, or a *relay batch*: many messages of a flood.
/// - The inboxes, if the network imitates Maelstrom's. Each node then has one.
/// - The items that wait for paused nodes.
extension Simulation {
    /// A message that has been sent, and neither delivered nor dropped.
    struct UndeliveredMessage {
        let message: QueuedMessage
        /// The end of its latency or, if it waits for a paused node, the time when it got there.
        let due: Instant
        /// True if a cut of its link can still drop it.
        let canBeCut: Bool
    }

    /// Returns the messages in flight, sampled evenly down to about `limit`, in no particular
    /// order.
    func messagesInFlight(atMost limit: Int = .max) -> (messages: [Transfer], omittedCount: Int) {
        let all = undeliveredMessages

        // Keep every `stride`-th message number. The stride is count / limit, rounded up, and at
        // least 1.
        let stride = max(0, all.count - 1) / limit + 1
        let shown = all.filter { $0.message.number % stride == 0 }.map { entry in
            let message = Message(entry.message, messageStore.content(entry.message.content))
            return Transfer(message: message, arrivesAt: entry.due, canBeCut: entry.canBeCut)
        }
        return (shown, all.count - shown.count)
    }

    /// True if values are held up by a bandwidth limit: a message with values is in flight, and its
    /// sender is still uploading. O(messages).
    var hasQueuedValues: Bool {
        guard network.hasBandwidthLimit else { return false }

        return undeliveredMessages.contains { entry in
            let message = entry.message
            return network.isSending(from: message.source, to: message.destination, at: now)
                && messageStore.content(message.content).valueCount > 0
        }
    }

    /// All messages in flight between nodes, without the requests of clients.
    /// O(pending events + messages + nodes).
    var undeliveredMessages: [UndeliveredMessage] {
        var found: [UndeliveredMessage] = []

        // Messages that travel on their own, or in a relay batch.
        for (instant, event) in queue.events {
            if case .arrival(let message) = event {
                found.append(UndeliveredMessage(message: message, due: instant, canBeCut: true))
            }
            if case .relayBatch(let slot) = event {
                found += relayBatches[slot].map {
                    UndeliveredMessage(message: $0, due: instant, canBeCut: true)
                }
            }
        }

        // The rest of the batch that has left the queue, and is being delivered one by one.
        found += relayBatches.arrivingBatch.map {
            UndeliveredMessage(message: $0, due: relayBatches.arrivingBatch.due, canBeCut: true)
        }

        // Messages on Maelstrom's network. In a large cluster, most inboxes are empty.
        for index in inboxes.indices where !inboxes[index].isEmpty {
            let inbox = inboxes[index]
            found += inbox.queued.map {
                UndeliveredMessage(message: $0.message, due: $0.due, canBeCut: true)
            }
            // An inbox *takes* its next message, and holds it until it is due. It checks for a cut
            // only when it takes the message.
            if let taken = inbox.taken {
                found.append(
                    UndeliveredMessage(message: taken.message, due: taken.due, canBeCut: false))
            }
        }

        // Inboxes also hold the requests of clients.
        found.removeAll(where: \.message.isRequest)

        // Messages that have reached a paused node.
        for delivery in outages.heldForPausedNodes {
            guard case .message(let message) = delivery.item else { continue }
            found.append(
                UndeliveredMessage(message: message, due: delivery.arrivedAt, canBeCut: false))
        }
        return found
    }
}

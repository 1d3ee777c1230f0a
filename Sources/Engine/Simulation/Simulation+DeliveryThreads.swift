/// The delivery of messages and requests on Maelstrom's network.
///
/// In Maelstrom, each node has a queue and a thread that serves it. Here the queue is an `Inbox`,
/// and the thread is simulated by `.inboxDelivery` events. It goes through this cycle:
///
///     idle ──post──▶ takes the message that is due first ──▶ sleeps ──wake──▶ delivers it
///       ▲                      │               ▲                                  │
///       └── the inbox is empty ┘               └──────────────────────────────────┘
///
/// The thread holds one message at a time, the inbox's `taken`, and is idle while that is nil.
/// `Inbox.take()` replaces it with the next message, or with nil if the inbox is empty.
extension Simulation {
    /// Puts a message or a request into the inbox of its receiver, and wakes an idle thread.
    @inline(__always)
    mutating func postToInbox(_ message: QueuedMessage, due: Instant) {
        let receiver = message.destination
        let isThreadIdle = inboxes[receiver.index].insert(message, due: due)
        if isThreadIdle { wakeDeliveryThread(receiver) }
    }

    /// Wakes the idle thread of `node`, so that it takes a message.
    @inline(never)
    mutating func wakeDeliveryThread(_ node: NodeID) {
        guard let deliveryTime = takeNext(for: node, wasIdle: true) else { return }
        scheduleDelivery(to: node, at: deliveryTime)
    }

    @inline(__always)
    private mutating func scheduleDelivery(to node: NodeID, at instant: Instant) {
        inboxes[node.index].wakeTime = instant
        queue.insert(.inboxDelivery(node), at: instant)
    }

    /// Delivers the message that the thread of `node` has taken, and all others that are due.
    mutating func deliverFromInbox(_ node: NodeID, of nodes: inout some ClusterNodes) {
        while let message = inboxes[node.index].taken?.message {
            // `taken` stays set during the delivery, so the thread is not idle. If the node sends
            // itself a message, `postToInbox` therefore does not wake the thread a second time.
            if message.isRequest {
                serve(requests.remove(message.content.slot), &nodes)
            } else {
                deliver(message, to: &nodes)
            }

            // Replace `taken` with the next message. Sleep until its time, unless that is now.
            guard let deliveryTime = takeNext(for: node, wasIdle: false) else { return }
            if deliveryTime > now {
                scheduleDelivery(to: node, at: deliveryTime)
                return
            }
        }
    }

    /// Makes the thread of `node` take the message that is due first. On Maelstrom's network, this
    /// is when a partition drops a message. Returns the time of delivery; nil if the inbox is
    /// empty.
    ///
    /// `wasIdle` is true if the thread had no message, and false if it has just delivered one.
    @inline(__always)
    private mutating func takeNext(for node: NodeID, wasIdle: Bool) -> Instant? {
        while let entry = inboxes[node.index].take() {
            // A *cut*, such as a partition, blocks links between nodes, but not clients' requests.
            let mayBeCut = network.hasFaults && !entry.message.isRequest
            if mayBeCut, dropIfCut(entry.message) { continue }
            return drawDeliveryTime(of: entry, wasIdle: wasIdle)
        }
        return nil
    }

    /// Returns the time at which a node gets the message that its thread takes now.
    ///
    /// The thread sleeps for the largest whole number of milliseconds that is less than the time
    /// until the message is due: 99 ms for 100 ms, and not at all for 1 ms or less. Then random
    /// delays are added, according to the first row that fits:
    ///
    ///     the thread sleeps                     its wake-up delay and the node's processing time
    ///     it `wasIdle`, and takes no request    the node's processing time
    ///     otherwise                             none
    private mutating func drawDeliveryTime(of entry: Inbox.Entry, wasIdle: Bool) -> Instant {
        let sleepMilliseconds = ((entry.due - now).microseconds - 1) / 1_000
        if sleepMilliseconds > 0 {
            return now + .milliseconds(sleepMilliseconds) + threadDelay() + nodeDelay()
        }

        guard wasIdle, !entry.message.isRequest else { return now }
        return now + nodeDelay()
    }

    /// Returns the thread's wake-up delay. With real nodes it is capped at 1 ms, because the
    /// machine adds its own delay.
    private mutating func threadDelay() -> TimeSpan {
        let delay = delayRandom.threadDelay()
        return hasRealNodes ? min(delay, .milliseconds(1)) : delay
    }

    /// Returns the time that a simulated node takes to process a message; zero for a real node,
    /// whose processing time is real.
    private mutating func nodeDelay() -> TimeSpan { hasRealNodes ? .zero : delayRandom.nodeDelay() }
}

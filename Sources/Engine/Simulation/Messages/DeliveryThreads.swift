/// The imitation of Maelstrom's network, where each node has a queue and a thread that serves it.
///
/// Here the queue is an `Inbox`, and the thread is simulated by `.inboxDelivery` events. It holds
/// one message or request at a time, and goes through this cycle:
///
///     idle ──post──▶ takes the message that is due first ──▶ sleeps ──wake──▶ delivers it
///       ▲                      │               ▲                                  │
///       └── the inbox is empty ┘               └──────────────────────────────────┘
struct DeliveryThreads: Sendable {
    /// One inbox for each node and service; empty on the ideal network.
    private(set) var inboxes: [Inbox]
    /// The requests in the inboxes, whose entries have room only for the number of a slot.
    private var requests = Slots<ClientOperation>()
    /// The random numbers for the small delays: threads wake up late, and nodes take time to
    /// process a message.
    private var random: RandomStream
    private let hasRealNodes: Bool

    init(count: Int, seed: UInt64, hasRealNodes: Bool) {
        inboxes = Array(repeating: Inbox(), count: count)
        random = RandomStream(seed: seed, purpose: .delay)
        self.hasRealNodes = hasRealNodes
    }

    /// Puts `message` into its receiver's inbox. Returns true if the caller must wake the thread.
    @inline(__always)
    mutating func post(_ message: QueuedMessage, due: Instant) -> Bool {
        inboxes[message.destination.index].insert(message, due: due)
    }

    /// Puts the messages of `relay`, numbered from `firstNumber`, into their receivers' inboxes.
    /// Returns true if the caller must wake any thread.
    @inline(__always)
    mutating func post(
        _ relay: Relay, firstNumber: Int, over links: AdjacencyList, sentAt: Instant, due: Instant
    ) -> Bool {
        inboxes.insert(relay, firstNumber: firstNumber, over: links, sentAt: sentAt, due: due)
    }

    /// Keeps the request of a client, and returns the placeholder to post for it.
    mutating func keepRequest(_ operation: ClientOperation, at now: Instant) -> QueuedMessage {
        .request(slot: requests.insert(operation), to: operation.node, at: now)
    }

    mutating func removeRequest(_ placeholder: QueuedMessage) -> ClientOperation {
        requests.remove(placeholder.content.slot)
    }

    /// Removes a message that its thread has not taken. Returns false if there is none.
    mutating func withdraw(_ message: QueuedMessage) -> Bool {
        inboxes[message.destination.index].withdraw(message)
    }

    /// Makes the thread of `node` take the entry that is due first; nil if it becomes idle.
    @inline(__always)
    mutating func take(for node: NodeID) -> Inbox.Entry? { inboxes[node.index].take() }

    /// Lets the thread of `node` sleep, and queues the event that wakes it.
    @inline(__always)
    mutating func sleep(_ node: NodeID, until instant: Instant, in queue: inout EventQueue) {
        inboxes[node.index].wakeTime = instant
        queue.insert(.inboxDelivery(node), at: instant)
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
    mutating func drawDeliveryTime(of entry: Inbox.Entry, wasIdle: Bool, at now: Instant) -> Instant
    {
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
        let delay = random.threadDelay()
        return hasRealNodes ? min(delay, .milliseconds(1)) : delay
    }

    /// Returns the time that a simulated node takes to process a message; zero for a real node,
    /// whose processing time is real.
    private mutating func nodeDelay() -> TimeSpan { hasRealNodes ? .zero : random.nodeDelay() }
}

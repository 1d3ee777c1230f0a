/// A benchmark of the simulator's event queue alone, by the *hold model*. One "hold" takes out the
/// earliest event and inserts a new event at a random later time, so the number of pending events
/// is constant.
///
/// Jones, "An empirical comparison of priority-queue and event-set implementations", 1986. The new
/// event is uniformly 0..<200 ms later. The mean of 100 ms is the default latency of a message.
public struct QueueHold: Sendable {
    /// The number of holds so far, each of which has taken out one event.
    public private(set) var heldCount = 0
    /// The due time of the event taken out last.
    public private(set) var now = Instant.zero

    private var queue = EventQueue()
    private var random = RandomStream(seed: 42, purpose: .network)

    /// Creates a queue with `pendingCount` events; 1 or more.
    public init(pendingCount: Int) {
        precondition(
            pendingCount > 0, "a queue hold needs 1 pending event or more, not \(pendingCount)")
        for _ in 0..<pendingCount { insert() }
    }

    /// Takes out `count` events one by one, and replaces each with a new one.
    public mutating func run(count: Int) {
        for _ in 0..<count {
            guard let next = queue.popNext(until: .distantFuture) else { return }
            now = next.instant
            heldCount += 1
            insert()
        }
    }

    private mutating func insert() {
        let delay = random.span(below: .milliseconds(200))
        // No event is ever handled, so its kind and its node are arbitrary.
        let anyNode = NodeID(heldCount & 0xFFFF)
        queue.insert(.inboxDelivery(anyNode), at: now + delay)
    }
}

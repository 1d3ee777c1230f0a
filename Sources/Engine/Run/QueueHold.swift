/// The hold model of event queues, a load for timing the simulator's queue alone: the number of
/// pending events is constant, and each event taken out is replaced by a new one at a random later
/// time.
///
/// Jones, "An empirical comparison of priority-queue and event-set implementations", 1986. The new
/// event is uniformly 0..<200 ms later, with the same mean as the messages of an experiment.
public struct QueueHold: Sendable {
    /// The number of events taken out.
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
        let ahead = random.span(below: .milliseconds(200))
        queue.insert(.waking(NodeID(heldCount & 0xFFFF)), at: now + ahead)
    }
}

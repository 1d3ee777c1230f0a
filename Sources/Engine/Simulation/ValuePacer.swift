/// The schedule of clients that send one value at a time, so that a viewer can follow each value.
/// The next value follows a short pause after the latest value has reached every live node (every
/// node that is not down), or at a fixed interval. `Simulation` reports each value with `begin` and
/// `learn`, and reads the time of the `next` value.
///
/// The engine paces these values, and not the dashboard, because a run must not depend on the speed
/// of the screen.
struct ValuePacer: Sendable {
    /// The remaining values of a burst, which all go to the same node.
    private struct BurstRemainder {
        let node: NodeID
        let count: Int
        /// The time of the next value.
        let next: Instant
    }

    /// The time after which the pacer stops waiting for a value that has stopped spreading.
    private static let timeout = TimeSpan.milliseconds(1_500)
    /// The number of values in a burst, which is sent if nodes batch, and the gap between them.
    /// Single values would leave the nodes nothing to batch.
    static let burst = (count: Workload.burstSize, gap: TimeSpan.milliseconds(5))

    /// The pause after a value has reached every live node.
    private let rest: TimeSpan
    /// The time between two values, in place of `rest`; nil for none.
    private let interval: TimeSpan?
    /// The end of the warm-up.
    private let start: Instant
    /// The number of nodes that are not down.
    private var liveCount: Int
    /// The latest value of any client; nil before the first.
    private var latest: ValueID?
    /// The number of nodes that hold the latest value. It is not kept up to date with an
    /// `interval`.
    private var holderCount = 0
    /// The time at which the latest value began or, without an interval, reached another node.
    private var lastProgress = Instant.zero
    /// True once a value was sent or postponed.
    private var hasBegun = false
    /// The rest of the current burst; nil between bursts.
    private var remainder: BurstRemainder?

    /// Creates the pacer; nil if clients do not send one value at a time in `scenario`.
    init?(_ scenario: Scenario) {
        let workload = scenario.workload
        guard workload.isPaced, workload.rate > 0 else { return nil }
        rest = workload.rest ?? .zero
        interval = workload.valueInterval
        start = .zero + workload.warmUp
        liveCount = scenario.nodeCount
    }

    /// The time of the next value, unless the latest value reaches another node first.
    var next: Instant {
        if let remainder { return remainder.next }
        if let interval { return max(start, hasBegun ? lastProgress + interval : start) }

        let isSpreading = latest != nil && holderCount < liveCount
        let pause = isSpreading ? Self.timeout : rest
        return max(start, lastProgress + pause)
    }

    /// The node that gets the next value; nil for any.
    var nextNode: NodeID? { remainder?.node }

    /// Records that a client sent a value.
    mutating func begin(_ value: ValueID, at now: Instant) {
        latest = value
        holderCount = 0
        lastProgress = now
        hasBegun = true
    }

    /// Records that a node learned a value. Returns true if every live node now has the latest
    /// value.
    mutating func learn(_ value: ValueID, at now: Instant) -> Bool {
        guard value == latest, interval == nil else { return false }
        holderCount += 1
        lastProgress = now
        return holderCount == liveCount
    }

    /// Schedules the rest of the burst that a value at `node` starts or continues.
    mutating func continueBurst(at node: NodeID, now: Instant) {
        guard interval == nil else { return }
        let count = (remainder?.count ?? Self.burst.count) - 1
        remainder =
            count > 0 ? BurstRemainder(node: node, count: count, next: now + Self.burst.gap) : nil
    }

    /// Postpones the next value, for example because no node is running.
    mutating func postpone(at now: Instant) {
        lastProgress = now
        remainder = nil
        hasBegun = true
    }

    /// Ends the current burst.
    mutating func endBurst() { remainder = nil }

    /// Recounts the live nodes and the holders after a crash or restart.
    mutating func count(_ states: [NodeState], _ holdings: Holdings) {
        liveCount = states.count { $0 != .down }
        holderCount = latest.map { holdings.holders(of: $0).count } ?? 0
    }
}

extension Workload {
    /// The number of values that paced clients send at a time if nodes batch.
    package static let burstSize = 8
}

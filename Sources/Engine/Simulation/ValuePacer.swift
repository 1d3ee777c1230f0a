/// The schedule of clients that send one value at a time, so that a viewer can follow each value.
/// It works in one of two ways:
///
/// - With a `fixedInterval`, each value follows the previous value after that time.
/// - Otherwise the pacer waits until the latest value has reached every live node (every node that
///   is not down), and then for `pauseAfterSpread`. If nodes collect values into batches, it sends
///   a *burst* of several values each time, since a single value would leave nothing to batch.
///
/// `Simulation` reports each value with `begin` and `learn`, and reads the time of the `next`
/// value. The pacer is a part of the engine, and not of the dashboard, because a run must not
/// depend on the speed of the screen.
struct ValuePacer: Sendable {
    /// The remaining values of a burst, which all go to the same node.
    private struct BurstRemainder {
        let node: NodeID
        let count: Int
        /// The time of the next value.
        let next: Instant
    }

    /// The pacer stops waiting for a value that has reached no further node for this long.
    private static let timeout = TimeSpan.milliseconds(1_500)
    /// The number of values in a burst, and the time between two of them.
    static let burst = (count: Workload.burstSize, gap: TimeSpan.milliseconds(5))

    /// The time from one value to the next; nil if the pacer waits for each value to spread.
    private let fixedInterval: TimeSpan?
    /// The pause after a value has reached every live node. It is unused with a `fixedInterval`.
    private let pauseAfterSpread: TimeSpan
    /// The earliest time for the first value.
    private let endOfWarmUp: Instant
    /// The number of nodes that are not down.
    private var liveCount: Int
    /// The latest value of any client; nil before the first.
    private var latest: ValueID?
    /// The number of nodes that hold the latest value. It is unused with a `fixedInterval`.
    private var holderCount = 0
    /// The time from which the wait for the next value is measured. The wait starts anew when a
    /// value is sent or postponed and, without a `fixedInterval`, when a node learns `latest`.
    private var waitStart = Instant.zero
    /// True once a value was sent or postponed.
    private var hasBegun = false
    /// The values of the current burst that are still to be sent; nil between bursts.
    private var remainder: BurstRemainder?

    /// Creates the pacer; nil if clients do not send one value at a time in `scenario`.
    init?(_ scenario: Scenario) {
        let workload = scenario.workload
        guard workload.isPaced, workload.rate > 0 else { return nil }
        fixedInterval = workload.valueInterval
        pauseAfterSpread = workload.rest ?? .zero
        endOfWarmUp = .zero + workload.warmUp
        liveCount = scenario.nodeCount
    }

    /// The time of the next value. It may change when another node learns the latest value.
    var next: Instant {
        if let remainder { return remainder.next }

        if let fixedInterval {
            guard hasBegun else { return endOfWarmUp }
            return max(endOfWarmUp, waitStart + fixedInterval)
        }

        let isSpreading = latest != nil && holderCount < liveCount
        let wait = isSpreading ? Self.timeout : pauseAfterSpread
        return max(endOfWarmUp, waitStart + wait)
    }

    /// The node that must get the next value of a burst; nil if any node may get the next value.
    var nextNode: NodeID? { remainder?.node }

    /// Records that a client sent a value.
    mutating func begin(_ value: ValueID, at now: Instant) {
        latest = value
        holderCount = 0
        waitStart = now
        hasBegun = true
    }

    /// Records that a node learned a value. Returns true if the pacer was waiting for this value,
    /// and every live node now has it.
    mutating func learn(_ value: ValueID, at now: Instant) -> Bool {
        guard value == latest, fixedInterval == nil else { return false }
        holderCount += 1
        waitStart = now
        return holderCount == liveCount
    }

    /// Counts the value just sent to `node` as a part of the current burst, or as the first value
    /// of a new burst, and schedules the values that remain.
    mutating func continueBurst(at node: NodeID, now: Instant) {
        guard fixedInterval == nil else { return }

        let countBeforeThisValue = remainder?.count ?? Self.burst.count
        let remainingCount = countBeforeThisValue - 1
        guard remainingCount > 0 else { return endBurst() }
        remainder = BurstRemainder(node: node, count: remainingCount, next: now + Self.burst.gap)
    }

    /// Ends any burst, and starts the wait for the next value anew, for example because no node is
    /// running.
    mutating func postpone(at now: Instant) {
        waitStart = now
        remainder = nil
        hasBegun = true
    }

    /// Ends the current burst.
    mutating func endBurst() { remainder = nil }

    /// Recounts the live nodes and the holders of the latest value, for example after a crash.
    mutating func count(_ states: [NodeState], _ holdings: Holdings) {
        liveCount = states.count { $0 != .down }
        holderCount = latest.map { holdings.holders(of: $0).count } ?? 0
    }
}

extension Workload {
    /// The number of values in a burst of the `ValuePacer`.
    package static let burstSize = 8
}

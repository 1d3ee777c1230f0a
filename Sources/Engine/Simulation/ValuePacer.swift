/// The schedule of clients that send one value at a time, so that a viewer can follow each value.
///
/// The pacer is a part of the engine, because a run must not depend on the speed of the screen.
struct ValuePacer: Sendable {
    private enum Mode {
        /// Each value follows the previous value after this time. There are no bursts.
        case fixedInterval(TimeSpan)
        /// The pacer waits until the latest value has reached every live node, and then pauses; see
        /// also `timeout`. If nodes collect values into batches, it sends a *burst* of several
        /// values each time, since a single value would leave nothing to batch.
        case afterSpread(pause: TimeSpan)
    }

    /// The remaining values of a burst, which all go to the same node.
    private struct BurstRemainder {
        let node: NodeID
        let valueCount: Int
        let nextValueAt: Instant
    }

    /// The pacer stops waiting for a value that has reached no further node for this long.
    private static let timeout = TimeSpan.milliseconds(1_500)
    /// The number of values in a burst, and the time between two of them.
    static let burst = (count: Workload.burstSize, gap: TimeSpan.milliseconds(5))

    /// The time between values once the clock has stood still: the shortest `--value-interval`.
    fileprivate static let gapAfterStandstill = TimeSpan.milliseconds(1)

    private let mode: Mode
    /// The earliest time for the next value, which is initially the end of the warm-up.
    private var earliestTime: Instant
    /// The latest instant at which a value was due, and the number of values that were due then.
    private var latestTurns = (instant: Instant.zero, count: 0)
    /// True once so many values were due at one instant that the clock counts as standing still.
    private var hasStoodStill = false
    /// The time from which the wait for the next value is measured. The wait starts again when a
    /// value is sent or postponed and, in the mode `afterSpread`, when a node learns `latestValue`.
    private var waitStart = Instant.zero
    /// True once a value was sent or postponed.
    private var hasBegun = false

    // The progress of the latest value, which matters only in the mode `afterSpread`.

    /// The latest value of any client; nil before the first.
    private var latestValue: ValueID?
    private var holderCount = 0
    private var liveCount: Int
    /// The values of the current burst that are still to be sent; nil between bursts.
    private var remainder: BurstRemainder?

    /// Creates the pacer; nil if clients do not send one value at a time in `scenario`.
    init?(_ scenario: Scenario) {
        let workload = scenario.workload
        guard workload.isPaced, workload.rate > 0 else { return nil }
        if let interval = workload.valueInterval {
            mode = .fixedInterval(interval)
        } else {
            mode = .afterSpread(pause: workload.pauseAfterSpread ?? .zero)
        }
        earliestTime = .zero + workload.warmUp
        liveCount = scenario.nodeCount
    }

    /// The time of the next value. It may change when another node learns the latest value.
    var nextValueTime: Instant {
        if let remainder { return remainder.nextValueAt }

        switch mode {
        case .fixedInterval(let interval):
            // The first value has no predecessor from which to keep its distance.
            guard hasBegun else { return earliestTime }
            return max(earliestTime, waitStart + interval)
        case .afterSpread(let pause):
            // While a value spreads, each node that learns it puts the time-out off again.
            let isSpreading = latestValue != nil && holderCount < liveCount
            return max(earliestTime, waitStart + (isSpreading ? Self.timeout : pause))
        }
    }

    /// The node that must get the next value of a burst; nil if any node may get the next value.
    var nextNode: NodeID? { remainder?.node }

    /// Records that a value is due, whether or not a node can take it, and keeps the clock moving.
    ///
    /// Without a pause, the next value is due at the same instant if this value needs no time: it
    /// may have no other live node to reach, or links without latency. That can happen several
    /// times by chance. Only a long series counts as a standstill, after which values keep a gap.
    ///
    /// If the network `losesMessages`, a rare loss may still end the series, so it may be longer.
    mutating func recordTurn(at now: Instant, losesMessages: Bool) {
        if now != latestTurns.instant { latestTurns = (instant: now, count: 0) }
        latestTurns.count += 1

        let maxTurnCount = (losesMessages && liveCount > 1) ? 100_000 : 1_000
        if latestTurns.count >= maxTurnCount { hasStoodStill = true }
        if hasStoodStill { earliestTime = now + Self.gapAfterStandstill }
    }

    mutating func recordBroadcast(_ value: ValueID, at now: Instant) {
        latestValue = value
        holderCount = 0
        waitStart = now
        hasBegun = true
    }

    /// Records that a node learned a value. Returns true if the pacer was waiting for this value,
    /// and every live node now has it.
    mutating func learn(_ value: ValueID, at now: Instant) -> Bool {
        guard value == latestValue, case .afterSpread = mode else { return false }
        holderCount += 1
        waitStart = now
        return holderCount == liveCount
    }

    /// Counts the value just sent to `node` as a part of the current burst, or as the first value
    /// of a new burst, and schedules the values that remain.
    mutating func continueBurst(at node: NodeID, now: Instant) {
        guard case .afterSpread = mode else { return }

        let countBeforeThisValue = remainder?.valueCount ?? Self.burst.count
        let remainingCount = countBeforeThisValue - 1
        guard remainingCount > 0 else { return endBurst() }
        remainder = BurstRemainder(
            node: node, valueCount: remainingCount, nextValueAt: now + Self.burst.gap)
    }

    /// Ends any burst, and starts the wait for the next value again, for example because no node is
    /// running.
    mutating func restartWait(at now: Instant) {
        waitStart = now
        remainder = nil
        hasBegun = true
    }

    mutating func endBurst() { remainder = nil }

    /// Recounts the live nodes and the holders of the latest value, for example after a crash.
    mutating func recountNodes(_ states: [NodeState], _ holdings: Holdings) {
        liveCount = states.count { $0 != .down }
        holderCount = latestValue.map { holdings.holders(of: $0).count } ?? 0
    }
}

extension Workload {
    /// The number of values in a burst of the `ValuePacer`.
    package static let burstSize = 8

    /// Returns the values per second of a `ValuePacer` that waits for `wait` after each value, or
    /// after each burst.
    package static func valueRate(afterEvery wait: TimeSpan, inBursts: Bool) -> Double {
        guard inBursts else {
            return 1 / (wait == .zero ? ValuePacer.gapAfterStandstill : wait).inSeconds
        }
        return Double(burstSize) / (wait + ValuePacer.burst.gap * Int64(burstSize - 1)).inSeconds
    }
}

/// The nodes that hold each value, and the time that it took to reach every live node.
///
/// A value is *accepted* when its first node, the origin, learns it. A crash can complete a value,
/// and a restart makes it incomplete again, but its latency remains that of the first completion.
/// The nodes of one fault crash simultaneously, so a value that is lost with them does not count as
/// complete.
///
/// This file records the changes, and the extensions read them.
package struct SpreadLedger: Sendable {
    /// The record of one value.
    struct Entry: Sendable {
        /// Nil until the value is accepted.
        var origin: NodeID?
        var acceptedAt = Instant.zero
        /// The nodes that hold the value; empty if they are only counted.
        var holders = NodeSet()
        var holderCount = 0
        /// The time from acceptance until every live node held the value for the first time; nil
        /// before.
        var latency: TimeSpan?
        /// The time until 99 % of the live nodes held the value; nil before.
        var nearlyCompleteAfter: TimeSpan?
        var progressTo90 = Coverage.Progress()
        var progressTo95 = Coverage.Progress()

        var isAccepted: Bool { origin != nil }

        /// Records the time for each threshold that `holderCount` has reached for the first time.
        fileprivate mutating func reach(_ thresholds: Thresholds, at instant: Instant) {
            if holderCount >= thresholds.ninety { progressTo90.reach(at: instant) }
            if holderCount >= thresholds.ninetyFive { progressTo95.reach(at: instant) }
            if holderCount >= thresholds.nearlyAll, nearlyCompleteAfter == nil {
                nearlyCompleteAfter = instant - acceptedAt
            }
        }

        /// Sets the latency and returns it; nil if the value has been complete before.
        fileprivate mutating func complete(at instant: Instant) -> TimeSpan? {
            guard latency == nil else { return nil }
            latency = instant - acceptedAt
            return latency
        }
    }

    /// The numbers of nodes that are 90, 95 and 99 % of the live nodes, rounded up.
    fileprivate struct Thresholds: Sendable {
        let ninety: Int
        let ninetyFive: Int
        let nearlyAll: Int

        init(liveCount: Int) {
            ninety = Coverage.Level.ninety.nodeCount(of: liveCount)
            ninetyFive = Coverage.Level.ninetyFive.nodeCount(of: liveCount)
            nearlyAll = liveCount - liveCount / 100
        }
    }

    let nodeCount: Int
    /// True if the ledger keeps the set of holders of each value. Otherwise it only counts them,
    /// for speed, and the simulation keeps the sets in its `Holdings`. Counts and times are then
    /// right, but the sets from `holders(of:)`, `values(at:)` and `spread(of:)` are empty.
    let keepsHolders: Bool
    private(set) var liveCount: Int {
        didSet { thresholds = Thresholds(liveCount: liveCount) }
    }
    private var thresholds: Thresholds
    private(set) var entries = ValueTable<Entry>()
    /// A lower bound on the numbers of the incomplete values: every live node holds all values
    /// before it. A search for incomplete values can start here.
    private(set) var firstPossiblyIncomplete = 0
    private(set) var acceptedCount = 0

    init(nodeCount: Int, keepsHolders: Bool = true) {
        self.nodeCount = nodeCount
        self.keepsHolders = keepsHolders
        liveCount = nodeCount
        thresholds = Thresholds(liveCount: nodeCount)
    }

    // MARK: Spreading

    /// Records that `node` learned `value`, which it did not hold. Returns the value's latency if
    /// every live node now holds it for the first time.
    mutating func learn(_ value: ValueID, at node: NodeID, instant: Instant) -> TimeSpan? {
        while value.index >= entries.count { entries.append(Entry()) }
        let keepsHolders = keepsHolders
        var isOrigin = false
        let holderCount = entries.update(value.index) { entry in
            if !entry.isAccepted {
                isOrigin = true
                entry.origin = node
                entry.acceptedAt = instant
            }
            if keepsHolders { entry.holders.insert(node) }
            entry.holderCount += 1
            return entry.holderCount
        }
        if isOrigin { acceptedCount += 1 }

        guard holderCount >= thresholds.ninety else { return nil }
        return recordProgress(of: value, holderCount: holderCount, at: instant)
    }

    /// Records that `count` more nodes learned `value`, which some node had accepted. Returns the
    /// value's latency if every live node now holds it for the first time.
    ///
    /// The nodes are not named, so this updates only the count of holders, and not their set.
    @inline(__always)
    mutating func learn(_ value: ValueID, count: Int, instant: Instant) -> TimeSpan? {
        let holderCount = entries.update(value.index) { entry in
            entry.holderCount += count
            return entry.holderCount
        }
        guard holderCount >= thresholds.ninety else { return nil }
        return recordProgress(of: value, holderCount: holderCount, at: instant)
    }

    /// Adds `count` sent messages to the cost of spreading `value`. If `value` is nil, as for an
    /// acknowledgement, they are added to the cost of the newest value.
    @inline(__always)
    mutating func countSent(_ count: Int, towards value: ValueID?, at instant: Instant) {
        let index = value?.index ?? entries.count - 1
        guard index >= 0, index < entries.count else { return }
        entries.update(index) { entry in
            entry.progressTo90.countSent(count, at: instant)
            entry.progressTo95.countSent(count, at: instant)
        }
    }

    /// Records the thresholds that `value` has reached. Returns its latency if it is complete for
    /// the first time.
    private mutating func recordProgress(
        of value: ValueID, holderCount: Int, at instant: Instant
    ) -> TimeSpan? {
        entries.update(value.index) { [thresholds] in $0.reach(thresholds, at: instant) }
        return holderCount == liveCount ? complete(value, at: instant) : nil
    }

    /// Records that every live node holds `value`. Returns its latency if that is the first time.
    private mutating func complete(_ value: ValueID, at instant: Instant) -> TimeSpan? {
        guard let latency = entries.update(value.index, { $0.complete(at: instant) }) else {
            return nil
        }

        while firstPossiblyIncomplete < entries.count
            && entries[firstPossiblyIncomplete].holderCount == liveCount
        {
            firstPossiblyIncomplete += 1
        }
        return latency
    }

    // MARK: Crashes and restarts

    /// Records that `nodes` crashed and lost all their values. Returns the values that the crash
    /// completes, because only those nodes lacked them. O(values).
    ///
    /// If the ledger only counts, pass `holdings`, the simulation's table of the holders.
    mutating func crash(
        _ nodes: NodeSet, at instant: Instant, _ holdings: Holdings? = nil
    ) -> [(value: ValueID, latency: TimeSpan)] {
        liveCount -= nodes.count
        let thresholds = thresholds
        var completed: [(value: ValueID, latency: TimeSpan)] = []
        for index in entries.indices {
            let value = ValueID(index)
            let latency: TimeSpan? = entries.update(index) { entry in
                for node in nodes {
                    let wasHolder =
                        holdings?.contains(value, at: node) ?? entry.holders.contains(node)
                    guard wasHolder else { continue }
                    entry.holders.remove(node)
                    entry.holderCount -= 1
                }

                // There are fewer live nodes now, so the remaining holders may suffice to reach a
                // threshold, or to complete the value. A value without holders does neither, not
                // even if no node is left.
                guard entry.holderCount > 0 else { return nil }
                entry.reach(thresholds, at: instant)
                guard entry.holderCount == liveCount else { return nil }
                return entry.complete(at: instant)
            }
            if let latency { completed.append((value, latency)) }
        }
        return completed
    }

    mutating func restart(_ nodes: NodeSet) {
        liveCount += nodes.count

        // The restarted nodes are live and hold nothing, so no value is complete any more.
        firstPossiblyIncomplete = 0
    }
}

/// The nodes that hold each value, and the time that it took to reach every live node.
/// `Measurements` keeps the ledger, and reports read their propagation latencies from it.
///
/// A value is *accepted* when its first node, the origin, learns it. It is *complete* while every
/// live node holds it. A crash can complete a value, and a restart makes it incomplete again, but
/// its latency remains that of the first completion. Two queries, `completeCount` and `incomplete`,
/// are stricter: they also expect the value at nodes that are down.
///
/// Unless it `keepsHolders`, the ledger only counts the holders. The queries for sets of nodes then
/// return empty sets, and the simulation's `Holdings` has the real ones.
public struct SpreadLedger: Sendable {
    /// The record of one value.
    private struct Entry: Sendable {
        /// The node that accepted the value from a client; nil before.
        var origin: NodeID?
        var acceptedAt = Instant.zero
        /// The nodes that hold the value; empty if they are only counted.
        var holders = NodeSet()
        /// The number of nodes that hold the value.
        var holderCount = 0
        /// The time from acceptance until every live node held the value for the first time; nil
        /// before.
        var latency: TimeSpan?
        /// The time until 99 % of the live nodes held the value; nil before.
        var nearlyCompleteAfter: TimeSpan?
        /// The times and the messages until 90 % and 95 % of the live nodes held the value.
        var ninety = Coverage.Progress()
        var ninetyFive = Coverage.Progress()

        var isAccepted: Bool { origin != nil }

        /// Records the time for each threshold that `holderCount` has reached for the first time.
        mutating func reach(_ thresholds: Thresholds, at instant: Instant) {
            if holderCount >= thresholds.ninety { ninety.reach(at: instant) }
            if holderCount >= thresholds.ninetyFive { ninetyFive.reach(at: instant) }
            if holderCount >= thresholds.nearlyAll, nearlyCompleteAfter == nil {
                nearlyCompleteAfter = instant - acceptedAt
            }
        }

        /// Sets the latency and returns it; nil if the value has been complete before.
        mutating func complete(at instant: Instant) -> TimeSpan? {
            guard latency == nil else { return nil }
            latency = instant - acceptedAt
            return latency
        }
    }

    /// The numbers of nodes that are 90, 95 and 99 % of the live nodes, rounded up.
    private struct Thresholds: Sendable {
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
    /// False if the owner tracks the holders, so that counts are enough.
    private let keepsHolders: Bool
    private(set) var liveCount: Int {
        didSet { thresholds = Thresholds(liveCount: liveCount) }
    }
    private var thresholds: Thresholds
    private var entries = ValueTable<Entry>()
    /// The number of the first value that a live node may lack; every live node holds all earlier
    /// ones.
    private(set) var firstOpen = 0
    /// The number of values that a node has accepted.
    private(set) var acceptedCount = 0

    init(nodeCount: Int, keepsHolders: Bool = true) {
        self.nodeCount = nodeCount
        self.keepsHolders = keepsHolders
        liveCount = nodeCount
        thresholds = Thresholds(liveCount: nodeCount)
    }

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

        // Below the lowest threshold, there is no progress to record.
        guard holderCount >= thresholds.ninety else { return nil }
        return recordProgress(of: value, holderCount: holderCount, at: instant)
    }

    /// Records that `count` more nodes learned `value`, which some node had accepted. Returns the
    /// value's latency if every live node now holds it for the first time.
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
            entry.ninety.countSent(count, at: instant)
            entry.ninetyFive.countSent(count, at: instant)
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
        while firstOpen < entries.count && entries[firstOpen].holderCount == liveCount {
            firstOpen += 1
        }
        return latency
    }

    /// Records that `nodes` crashed and lost all their values. Returns the values that the crash
    /// completes, because only those nodes lacked them. O(values).
    ///
    /// `holdings` supplies the holders if the ledger only counts.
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
                // threshold, or to complete the value.
                guard entry.holderCount > 0 else { return nil }
                entry.reach(thresholds, at: instant)
                guard entry.holderCount == liveCount else { return nil }
                return entry.complete(at: instant)
            }
            if let latency { completed.append((value, latency)) }
        }
        return completed
    }

    /// Records that `nodes` restarted without any values.
    mutating func restart(_ nodes: NodeSet) {
        liveCount += nodes.count
        firstOpen = 0
    }
}

// MARK: Queries

extension SpreadLedger {
    /// The number of values that were broadcast.
    public var valueCount: Int { entries.count }

    /// Returns the nodes that hold `value`; none if no node has accepted it yet.
    public func holders(of value: ValueID) -> NodeSet {
        value.index < entries.count ? entries[value.index].holders : NodeSet()
    }

    /// Returns the values that `node` holds. O(values).
    func values(at node: NodeID) -> ValueSet {
        ValueSet(entries.indices.filter { entries[$0].holders.contains(node) }.map(ValueID.init))
    }

    /// True if a node accepted `value`.
    public func isAccepted(_ value: ValueID) -> Bool { entries[value.index].isAccepted }

    /// True if every live node holds `value`.
    public func isComplete(_ value: ValueID) -> Bool {
        entries[value.index].holderCount == liveCount
    }

    /// Returns true if `value` first became complete by `end`, and false if it did not. Returns nil
    /// for a value outside the question: one that is not accepted, or was accepted before `start`.
    func hasArrived(_ value: ValueID, from start: Instant, by end: Instant) -> Bool? {
        guard value.index < entries.count else { return nil }
        let entry = entries[value.index]
        guard entry.isAccepted, entry.acceptedAt >= start else { return nil }
        guard let latency = entry.latency else { return false }
        return entry.acceptedAt + latency <= end
    }

    /// Returns the number of accepted `values` if a node is down, and otherwise nil. A node that is
    /// down holds nothing, so this is then the number of `values` that some node lacks.
    func countIfAnyNodeIsDown(among values: Range<Int>) -> Int? {
        guard liveCount < nodeCount else { return nil }
        return values.clamped(to: 0..<entries.count).count { entries[$0].isAccepted }
    }

    /// The latencies of all values that every live node has held at some time, ascending.
    public var latencies: [TimeSpan] { entries.indices.compactMap { entries[$0].latency }.sorted() }

    /// The first of the values with the highest latency; nil if none has reached all live nodes.
    package var slowestValue: ValueID? {
        var slowest: (value: ValueID, latency: TimeSpan)?
        for index in entries.indices {
            guard let latency = entries[index].latency else { continue }
            if let slowest, slowest.latency >= latency { continue }
            slowest = (ValueID(index), latency)
        }
        return slowest?.value
    }

    /// Returns the number of values that were spreading at `instant` and reached all live nodes
    /// later, or 0 if none of them was overdue at `instant`. A report asks this about the moment at
    /// which the run ended its remaining faults.
    ///
    /// A value is overdue if it is older than the longest latency up to then. That latency may be
    /// too short a limit if few values were complete, and too long if faults delayed them too. So
    /// the limit is kept between 1 and 5 s.
    func overdueCount(at instant: Instant) -> Int {
        var longestLatency = TimeSpan.zero
        var spreadingAges: [TimeSpan] = []
        for index in entries.indices where entries[index].acceptedAt < instant {
            guard let latency = entries[index].latency else { continue }
            let age = instant - entries[index].acceptedAt
            if latency > age {
                spreadingAges.append(age)
            } else {
                longestLatency = max(longestLatency, latency)
            }
        }

        let shortestLimit = TimeSpan.seconds(1)
        let longestLimit = TimeSpan.seconds(5)
        let limit = min(max(longestLatency, shortestLimit), longestLimit)
        let isAnyOverdue = spreadingAges.contains { $0 > limit }
        return isAnyOverdue ? spreadingAges.count : 0
    }

    /// The first accepted value that a live node lacks; nil if there is none. If all nodes are
    /// down, every accepted value counts as missing.
    package var firstMissingValue: ValueID? { values(heldByFewerThan: max(1, liveCount)).first }

    /// Returns the times until all live nodes, or only 99 % of them, held each accepted value for
    /// the first time, ascending. A value that never got that far has the time `never`.
    func waits(forNearlyAll stopsAtNearlyAll: Bool, never: TimeSpan) -> [TimeSpan] {
        entries.indices.lazy.filter { isAccepted(ValueID($0)) }
            .map {
                (stopsAtNearlyAll ? entries[$0].nearlyCompleteAfter : entries[$0].latency) ?? never
            }
            .sorted()
    }

    /// Returns the mean number of holders of an accepted value, as a share of `nodeCount`; nil if
    /// there is no value or no node.
    func reachedShare(of nodeCount: Int) -> Double? {
        let counts = entries.indices.filter { isAccepted(ValueID($0)) }
            .map { entries[$0].holderCount }
        guard !counts.isEmpty, nodeCount > 0 else { return nil }
        return Double(counts.reduce(0, +)) / Double(counts.count * nodeCount)
    }

    /// Returns the mean number of rounds that a value took to reach every live node; nil if none
    /// has.
    func meanRounds(on clock: RoundClock) -> Double? {
        let counts = entries.indices.compactMap { index -> Double? in
            let start = entries[index].acceptedAt
            return entries[index].latency.map { clock.rounds(from: start, to: start + $0) }
        }
        return counts.isEmpty ? nil : counts.reduce(0, +) / Double(counts.count)
    }

    /// Returns the coverage of the accepted values at each level. O(values).
    func coverages(on clock: RoundClock?) -> (ninety: Coverage, ninetyFive: Coverage) {
        var ninety = Coverage(.ninety, clock: clock)
        var ninetyFive = Coverage(.ninetyFive, clock: clock)
        for index in entries.indices {
            let entry = entries[index]
            guard entry.isAccepted else { continue }
            ninety.add(entry.ninety, since: entry.acceptedAt)
            ninetyFive.add(entry.ninetyFive, since: entry.acceptedAt)
        }
        return (ninety, ninetyFive)
    }

    /// The number of values that every node holds, including nodes that do not run.
    public var completeCount: Int { count(heldBy: nodeCount) }

    /// Returns the number of values that `nodeCount` nodes hold.
    func count(heldBy nodeCount: Int) -> Int {
        entries.indices.count { entries[$0].holderCount == nodeCount }
    }

    /// The accepted values that some node lacks, including nodes that do not run; ascending.
    public var incomplete: [ValueID] { values(heldByFewerThan: nodeCount) }

    /// Returns the accepted values that fewer than `nodeCount` nodes hold, ascending.
    func values(heldByFewerThan nodeCount: Int) -> [ValueID] {
        entries.indices.map(ValueID.init).filter {
            isAccepted($0) && entries[$0.index].holderCount < nodeCount
        }
    }

    /// Returns the spread of `value`, which some node must have accepted.
    public func spread(of value: ValueID) -> ValueSpread {
        let entry = entries[value.index]
        return ValueSpread(
            value: value, origin: entry.origin ?? NodeID(0), acceptedAt: entry.acceptedAt,
            holders: entry.holders)
    }

    /// Returns the number of accepted `values` that some live node lacks.
    func incompleteCount(among values: Range<Int>) -> Int {
        values.clamped(to: 0..<entries.count).count(where: isIncomplete)
    }

    /// Returns the first of the accepted `values` that some live node lacks.
    func firstIncomplete(among values: Range<Int>) -> (value: ValueID, acceptedAt: Instant)? {
        values.clamped(to: 0..<entries.count).first(where: isIncomplete)
            .map { (ValueID($0), entries[$0].acceptedAt) }
    }

    /// Returns the accepted values that some live node lacks, ascending. `holdings` supplies the
    /// holders if the ledger only counts.
    func incompleteSpreads(_ holdings: Holdings? = nil) -> [ValueSpread] {
        (firstOpen..<entries.count).filter(isIncomplete).map { index in
            var spread = spread(of: ValueID(index))
            if let holdings { spread.holders = holdings.holders(of: spread.value) }
            spread.holderCount = entries[index].holderCount
            return spread
        }
    }

    /// The times at which values were accepted.
    var acceptanceTimes: [Instant] {
        entries.indices.filter { isAccepted(ValueID($0)) }.map { entries[$0].acceptedAt }
    }

    private func isIncomplete(_ index: Int) -> Bool {
        let entry = entries[index]
        return entry.isAccepted && entry.holderCount < liveCount
    }
}

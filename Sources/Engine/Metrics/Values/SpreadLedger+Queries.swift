/// The questions that reports and the dashboard ask about the spread of values.
///
/// A value is *accepted* once its first node has learned it from a client, and *complete* while
/// every live node holds it. Its *latency* is the time from its acceptance to its first completion.
///
/// A ledger that only counts the holders returns empty sets from `holders(of:)`, `values(at:)` and
/// `spread(of:)`. Its counts and times are not affected.
extension SpreadLedger {
    // MARK: Values and their holders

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

    /// Returns the spread of `value`, which some node must have accepted.
    public func spread(of value: ValueID) -> ValueSpread {
        let entry = entries[value.index]
        return ValueSpread(
            value: value, origin: entry.origin ?? NodeID(0), acceptedAt: entry.acceptedAt,
            holders: entry.holders)
    }

    /// The times at which values were accepted.
    var acceptanceTimes: [Instant] {
        entries.indices.filter { isAccepted(ValueID($0)) }.map { entries[$0].acceptedAt }
    }

    /// Returns the mean number of holders of an accepted value, as a share of `totalCount` nodes;
    /// nil if there is no value or no node.
    func reachedShare(of totalCount: Int) -> Double? {
        let counts = entries.indices.filter { isAccepted(ValueID($0)) }
            .map { entries[$0].holderCount }
        guard !counts.isEmpty, totalCount > 0 else { return nil }
        return Double(counts.reduce(0, +)) / Double(counts.count * totalCount)
    }

    // MARK: Values that a live node lacks

    /// The first accepted value that a live node lacks; nil if there is none. If all nodes are
    /// down, every accepted value counts as missing.
    package var firstMissingValue: ValueID? { values(heldByFewerThan: max(1, liveCount)).first }

    /// Returns the number of accepted `values` that some live node lacks.
    func incompleteCount(among values: Range<Int>) -> Int {
        values.clamped(to: 0..<entries.count).count(where: isIncomplete)
    }

    /// Returns the first of the accepted `values` that some live node lacks.
    func firstIncomplete(among values: Range<Int>) -> (value: ValueID, acceptedAt: Instant)? {
        values.clamped(to: 0..<entries.count).first(where: isIncomplete)
            .map { (ValueID($0), entries[$0].acceptedAt) }
    }

    /// Returns the accepted values that some live node lacks, ascending. If the ledger only counts,
    /// pass `holdings`, the simulation's table of the holders.
    func incompleteSpreads(_ holdings: Holdings? = nil) -> [ValueSpread] {
        let candidates = firstPossiblyIncomplete..<entries.count
        return candidates.filter(isIncomplete).map { index in
            var spread = spread(of: ValueID(index))
            if let holdings { spread.holders = holdings.holders(of: spread.value) }
            spread.holderCount = entries[index].holderCount
            return spread
        }
    }

    /// True if the value with the number `index` is accepted, and some live node lacks it.
    private func isIncomplete(_ index: Int) -> Bool {
        let entry = entries[index]
        return entry.isAccepted && entry.holderCount < liveCount
    }

    // MARK: Queries that also count nodes that are down

    /// The number of values that all nodes hold, live or down. A node that is down holds nothing,
    /// so this is 0 while any node is down.
    public var completeCount: Int { count(heldBy: nodeCount) }

    /// Returns the number of values that exactly `holderCount` nodes hold.
    func count(heldBy holderCount: Int) -> Int {
        entries.indices.count { entries[$0].holderCount == holderCount }
    }

    /// The accepted values that some node lacks, live or down; ascending. While any node is down,
    /// these are all accepted values.
    public var incomplete: [ValueID] { values(heldByFewerThan: nodeCount) }

    /// Returns the accepted values that fewer than `limit` nodes hold, ascending.
    func values(heldByFewerThan limit: Int) -> [ValueID] {
        entries.indices.map(ValueID.init).filter {
            isAccepted($0) && entries[$0.index].holderCount < limit
        }
    }

    /// Returns the number of accepted `values` that the nodes which are down lack; nil if no node
    /// is down. Such a node holds nothing, so every accepted value counts.
    func countMissingAtDownNodes(among values: Range<Int>) -> Int? {
        guard liveCount < nodeCount else { return nil }
        return values.clamped(to: 0..<entries.count).count { entries[$0].isAccepted }
    }

    // MARK: Latencies

    /// Returns true if `value` first became complete by `end`, and false if it did not. Returns nil
    /// for a value outside the question: one that is not accepted, or was accepted before `start`.
    func hasCompleted(_ value: ValueID, from start: Instant, by end: Instant) -> Bool? {
        guard value.index < entries.count else { return nil }
        let entry = entries[value.index]
        guard entry.isAccepted, entry.acceptedAt >= start else { return nil }
        guard let latency = entry.latency else { return false }
        return entry.acceptedAt + latency <= end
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

    /// Returns the number of values that were spreading at `instant` and completed later; 0 unless
    /// one of them was *overdue*, that is, older than the longest latency up to then. That limit is
    /// kept between 1 and 5 s, because the earlier values may be few, or delayed too.
    ///
    /// A report asks this for the instant at which a run ended its remaining faults. An overdue
    /// value suggests that a fault was in the way.
    func spreadingCountIfAnyOverdue(at instant: Instant) -> Int {
        var longestLatency = TimeSpan.zero
        var spreadingAges: [TimeSpan] = []
        for index in entries.indices where entries[index].acceptedAt < instant {
            guard let latency = entries[index].latency else { continue }
            let age = instant - entries[index].acceptedAt
            let wasStillSpreading = latency > age
            if wasStillSpreading {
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

    /// Returns, for each accepted value, the time until it first reached all live nodes, ascending.
    /// With `forNearlyAll`, 99 % of them suffice. `never` is the time to use for a value that did
    /// not get that far.
    func propagationTimes(forNearlyAll: Bool, never: TimeSpan) -> [TimeSpan] {
        var times: [TimeSpan] = []
        for index in entries.indices where entries[index].isAccepted {
            let time = forNearlyAll ? entries[index].nearlyCompleteAfter : entries[index].latency
            times.append(time ?? never)
        }
        return times.sorted()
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

    /// Returns the mean time, rounds and messages that an accepted value took to reach 90 % of the
    /// live nodes, and the same for 95 %. O(values).
    func coverages(on clock: RoundClock?) -> (ninety: Coverage, ninetyFive: Coverage) {
        var ninety = Coverage(.ninety, clock: clock)
        var ninetyFive = Coverage(.ninetyFive, clock: clock)
        for index in entries.indices {
            let entry = entries[index]
            guard entry.isAccepted else { continue }
            ninety.add(entry.progressTo90, since: entry.acceptedAt)
            ninetyFive.add(entry.progressTo95, since: entry.acceptedAt)
        }
        return (ninety, ninetyFive)
    }
}

/// The holders of values.
extension SpreadLedger {
    // MARK: Values and their holders

    /// The number of values that were broadcast.
    package var valueCount: Int { entries.count }

    /// Returns the nodes that hold `value`; none if no node has accepted it yet.
    package func holders(of value: ValueID) -> NodeSet {
        value.index < entries.count ? entries[value.index].holders : NodeSet()
    }

    /// Returns the values that `node` holds. O(values).
    func values(at node: NodeID) -> ValueSet {
        ValueSet(entries.indices.filter { entries[$0].holders.contains(node) }.map(ValueID.init))
    }

    /// True if a node has accepted `value`, whose number must be below `valueCount`.
    package func isAccepted(_ value: ValueID) -> Bool { entries[value.index].isAccepted }

    /// True if a node has accepted `value`, which may have any number.
    func hasOrigin(_ value: ValueID) -> Bool { value.index < valueCount && isAccepted(value) }

    func wasAccepted(_ value: ValueID, since start: Instant) -> Bool {
        hasOrigin(value) && entries[value.index].acceptedAt >= start
    }

    /// Returns the spread of `value`, which some node must have accepted.
    package func spread(of value: ValueID) -> ValueSpread {
        let entry = entries[value.index]
        return ValueSpread(
            value: value, origin: entry.origin ?? NodeID(0), acceptedAt: entry.acceptedAt,
            holders: entry.holders, holderCount: keepsHolders ? entry.holderCount : 0)
    }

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

    // MARK: Completeness among the live nodes

    /// True if every live node holds `value`.
    package func isComplete(_ value: ValueID) -> Bool {
        entries[value.index].holderCount == liveCount
    }

    /// The first accepted value that a live node lacks; nil if there is none. If all nodes are
    /// down, every accepted value counts as missing.
    package var firstMissingValue: ValueID? { values(heldByFewerThan: max(1, liveCount)).first }

    func incompleteCount(among values: Range<Int>) -> Int {
        values.clamped(to: 0..<entries.count).count(where: isIncomplete)
    }

    func firstIncomplete(among values: Range<Int>) -> (value: ValueID, acceptedAt: Instant)? {
        values.clamped(to: 0..<entries.count).first(where: isIncomplete)
            .map { (ValueID($0), entries[$0].acceptedAt) }
    }

    /// The accepted values that some live node lacks, ascending.
    var incompleteValues: some Sequence<ValueID> {
        (firstPossiblyIncomplete..<entries.count).lazy.filter(isIncomplete).map(ValueID.init)
    }

    /// Returns the spreads of the `incompleteValues`. Without `keepsHolders`,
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

    private func isIncomplete(_ index: Int) -> Bool {
        let entry = entries[index]
        return entry.isAccepted && entry.holderCount < liveCount
    }

    // MARK: Completeness among all nodes

    // Unlike the queries above, these call a value complete only if no node at all lacks it.

    /// The number of values that all nodes hold, live or down. A node that is down holds nothing,
    /// so this is 0 while any node is down.
    package var completeCount: Int { count(heldBy: nodeCount) }

    func count(heldBy holderCount: Int) -> Int {
        entries.indices.count { entries[$0].holderCount == holderCount }
    }

    /// The accepted values that some node lacks, live or down; ascending. While any node is down,
    /// these are all accepted values.
    package var incomplete: [ValueID] { values(heldByFewerThan: nodeCount) }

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
}

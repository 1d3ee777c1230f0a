import Checkers
import Engine
import Maelstrom
import Text

/// The search for the change that made a counter wrong, if nodes keep it in a key-value service.
extension Diagnosis {
    /// Returns evidence that stored data was lost, or else the first finding of the three rules
    /// below; nil if the stored total is right.
    func observationOfWrongChange(in stored: StoredCounter, _ failure: CounterFailure)
        -> Observation?
    {
        let isTotalAcceptable = failure.deviation(of: stored.total) == 0
        if isTotalAcceptable { return nil }

        return observationOfLostData()
            ?? unusualChange(stored, failure)
            ?? unusualAdd(failure)
            ?? firstMismatch(stored, failure)
    }

    /// Finds a change that matches no delta although nearly all other changes do, or else a change
    /// that decreases the counter although no delta is negative.
    ///
    ///     n0 changed "n" by -57, which was not the delta of any of its open adds
    private func unusualChange(_ stored: StoredCounter, _ failure: CounterFailure) -> Observation? {
        let changes = stored.changes
        let unusual = unusualChanges(among: changes, failure)

        // Prefer the last change of a key: a later write may have repaired an earlier one.
        let unrepaired = unusual.last { changes.isLastOfItsKey($0) }
        guard let change = unrepaired ?? unusual.first, let increment = change.attemptedIncrement
        else { return nil }

        let previous = changes.lastOfSameKey(arrivedBefore: change)
        return Observation(
            .wrongResult, at: change.request.time,
            "\(change.node) changed \(change.key.abridged) by \(increment), which was not the "
                + "delta of any of its open adds",
            evidence: [previous, change].compactMap { $0?.line })
    }

    /// Returns the changes that match no open add, if they are rare. Otherwise they may be the
    /// program's habit, and only decreases are returned, provided that no delta is negative.
    private func unusualChanges(among changes: [StoreAccess], _ failure: CounterFailure)
        -> [StoreAccess]
    {
        let unmatched = changes.filter { change in
            let openAdds = failure.openAdds(of: change.node, at: change.request.sendOrder)
            return !openAdds.contains { $0.delta == change.attemptedIncrement }
        }
        let isAtMostAFifth = unmatched.count * 5 <= changes.count
        if isAtMostAFifth { return unmatched }

        guard failure.isGrowOnly else { return [] }
        return changes.filter { ($0.attemptedIncrement ?? 0) < 0 }
    }

    /// An add, with the number of times that its node changed the stored value by exactly its delta
    /// while it was open. One time is usual.
    private struct CountedAdd {
        let add: CounterFailure.Add
        let changeCount: Int
    }

    /// Finds the first acknowledged add without exactly one accepted change, if most have one.
    ///
    ///     While n0 handled an add of 3, the service accepted 2 changes by 3 from it; for 80 other
    ///     adds it accepted exactly one
    private func unusualAdd(_ failure: CounterFailure) -> Observation? {
        let counted = failure.allAdds.filter { $0.isAcknowledged && $0.delta != 0 }
            .compactMap { countChanges(during: $0, failure) }
        let usualCount = counted.count { $0.changeCount == 1 }
        guard 2 * usualCount > counted.count,
            let unusual = counted.first(where: { $0.changeCount != 1 }),
            let answer = unusual.add.answer
        else { return nil }

        let add = unusual.add
        return observation(
            "While \(add.node) handled an add of \(add.delta), the service accepted "
                + "\(unusual.changeCount.withNoun("change")) by \(add.delta) from it; "
                + "for \(usualCount) other adds it accepted exactly one",
            of: [CompletedCall(request: add.request, answer: answer)])
    }

    private static var maxRecentAddCount: Int { 200 }

    /// Counts the accepted changes by the delta of `add` that its node made while it was open.
    /// Returns nil if they may belong to a concurrent add of the same delta at that node.
    private func countChanges(during add: CounterFailure.Add, _ failure: CounterFailure)
        -> CountedAdd?
    {
        let changeCount = nodeStoreAccesses(during: add).count {
            $0.isAcceptedChange && $0.attemptedIncrement == add.delta
        }

        // If two adds of 3 were open, a change by 3 may belong to either. A count of 0 is certain.
        let isAmbiguous = hasConcurrentTwin(add, failure) && changeCount > 0
        if isAmbiguous { return nil }
        return CountedAdd(add: add, changeCount: changeCount)
    }

    private func hasConcurrentTwin(_ add: CounterFailure.Add, _ failure: CounterFailure) -> Bool {
        let addsOfNode = failure.addsByNode[add.node] ?? []
        let startedBeforeEnd = addsOfNode.between(
            TrafficLog.positionBeforeStart, and: add.end, by: \.start)
        let countIncludingItself = startedBeforeEnd.suffix(Self.maxRecentAddCount).count {
            $0.delta == add.delta && $0.end > add.start
        }
        return countIncludingItself > 1
    }

    /// Finds the first change by which a node departs from the sum of its clients' adds. The text
    /// follows an observation about the service, to which `there` refers:
    ///
    ///     The changes that n0 made there add up to 40, and its clients added 45. The first that
    ///     does not match is by 4, when 3 adds with a sum of 9 had not been stored
    private func firstMismatch(_ stored: StoredCounter, _ failure: CounterFailure) -> Observation? {
        let changesByNode = Dictionary(grouping: stored.changes, by: \.node)
        for node in nodeNames {
            let changes = changesByNode[node] ?? []
            let storedTotal = changes.reduce(0) { $0 &+ ($1.attemptedIncrement ?? 0) }
            let addedTotal = failure.total(at: node)
            guard storedTotal != addedTotal else { continue }

            let matching = ChangeMatching(of: changes, to: failure.addsByNode[node] ?? [])
            return Observation(
                .wrongResult, at: matching.firstMismatch?.request.time ?? .zero,
                "The changes that \(node) made there add up to \(storedTotal), and its clients "
                    + "added \(addedTotal). \(matching.sentence)",
                evidence: matching.timeline)
        }
        return nil
    }
}

extension [StoreAccess] {
    fileprivate func isLastOfItsKey(_ change: StoreAccess) -> Bool {
        let lastOfKey = last { $0.storeKey == change.storeKey }
        return lastOfKey?.request.sendOrder == change.request.sendOrder
    }

    fileprivate func lastOfSameKey(arrivedBefore change: StoreAccess) -> StoreAccess? {
        let arrival = change.request.arrivalOrder ?? 0
        return last { $0.storeKey == change.storeKey && ($0.request.arrivalOrder ?? 0) < arrival }
    }
}

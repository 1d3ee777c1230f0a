import Checkers
import Engine
import Maelstrom
import Workloads

/// Observations on data that nodes lose in a key-value service, for any workload.
///
/// The classic case is a *lost update*: n0 and n1 both read 5, n0 writes 8, and n1 overwrites that
/// with 6. A *change* is a `write` or a `cas` (compare-and-set) that the service has accepted. Its
/// `latestStoredValue` is the value that it replaced, and its `attemptedValue` the new one.
extension Diagnosis {
    /// The number of a key's latest requests that are searched for a change and the reads before.
    private static var searchedKeyHistory: Int { 60 }
    /// The number of the clients' latest requests to a node that are searched for an open commit.
    private static var searchedClientRequests: Int { 50 }

    /// Returns the first sign that data in a service was lost; nil if there is none.
    func observationOfLostData() -> Observation? {
        overlappingUpdates() ?? danglingReference() ?? droppedParts()
    }

    /// Returns the first lost update: two changes of a key that started from the same value, where
    /// the second overwrote the first.
    ///
    ///     two changes of "sum" in lin-kv both followed the same old value, and the second
    ///     overwrote the first
    private func overlappingUpdates() -> Observation? {
        var histories: [StoreAccess.StoreKey: [StoreAccess]] = [:]
        for access in storeAccesses {
            if access.isAcceptedChange, let history = histories[access.storeKey],
                let steps = lostUpdate(
                    endingWith: access, after: history.suffix(Self.searchedKeyHistory))
            {
                let inOrder = steps.sorted {
                    ($0.request.arrivalOrder ?? 0) < ($1.request.arrivalOrder ?? 0)
                }
                return Observation(
                    .wrongResult, at: access.request.time,
                    "two changes of \(access.key.abridged) in \(access.store) both followed the "
                        + "same old value, and the second overwrote the first",
                    evidence: inOrder.map(\.line))
            }
            histories[access.storeKey, default: []].append(access)
        }
        return nil
    }

    /// Returns the requests that show how the change `second` has undone the last change in its
    /// key's `history`; nil if it has not.
    private func lostUpdate(
        endingWith second: StoreAccess, after history: ArraySlice<StoreAccess>
    ) -> [StoreAccess]? {
        guard let first = history.last(where: \.isAcceptedChange) else { return nil }

        // Both changes must have started from the same value. A `cas` states that value, and for a
        // `write`, the read before it shows the value.
        var steps = [first, second]
        if second.request.type == "cas" {
            // Only lww-kv accepts a `cas` from a value that has been replaced.
            let expected = first.requestBody["from"]
            guard second.requestBody["from"] == expected, first.attemptedValue != expected else {
                return nil
            }
        } else {
            guard let reads = readsOfSameValue(before: first, and: second, in: history) else {
                return nil
            }
            steps += reads
        }

        return losesEffect(of: first, by: second) ? steps : nil
    }

    /// Returns a separate read for each of two changes, both of which returned the value that
    /// `first` replaced; nil if the changes did not follow such reads.
    private func readsOfSameValue(
        before first: StoreAccess, and second: StoreAccess, in history: ArraySlice<StoreAccess>
    ) -> [StoreAccess]? {
        func reads(before change: StoreAccess) -> [StoreAccess] {
            history.filter { $0.isRead && $0.node == change.node && $0.wasAnswered(before: change) }
        }
        let base = first.latestStoredValue

        guard let secondRead = reads(before: second).last, secondRead.replyBody["value"] == base
        else { return nil }

        let firstRead = reads(before: first).last {
            $0.request.sendOrder != secondRead.request.sendOrder
        }
        guard let firstRead, firstRead.replyBody["value"] == base else { return nil }

        // A single node may legitimately cache a value, and write it twice.
        if first.node == second.node && first.wasAnswered(before: second) { return nil }

        return [firstRead, secondRead]
    }

    /// Returns true if the value of `second` lacks what `first` had added. That can be told for
    /// lists, objects and the sums of a counter.
    private func losesEffect(of first: StoreAccess, by second: StoreAccess) -> Bool {
        let base = first.latestStoredValue
        guard let firstValue = first.attemptedValue, let secondValue = second.attemptedValue,
            firstValue != base
        else { return false }

        switch firstValue {
        case .array, .object:
            // The leaves are the simple values, however deeply they are nested.
            let addedByFirst = firstValue.leafSet.subtracting(base?.leafSet ?? [])
            let lacksAddition = !addedByFirst.isSubset(of: secondValue.leafSet)
            // In a Kafka log, the checker does not judge the committed offsets.
            return lacksAddition && !isCommittingOffsets(second)
        default:
            return losesDelta(of: first, by: second)
        }
    }

    /// Returns true if both changes are of a counter, and `second` added to the sum that `first`
    /// had replaced, the *base*.
    ///
    /// An add is *open* while its client waits for the reply. For example, `first` has changed 5 to
    /// 8, and `second` writes 6 while its node has an open add of 1. That write follows from the
    /// base 5, and no open add explains the step from 8 to 6.
    private func losesDelta(of first: StoreAccess, by second: StoreAccess) -> Bool {
        let isCounterKey = storedCounter?.values[second.storeKey] != nil
        guard isCounterKey, let counter = counterFailure else { return false }

        // A `cas` states the sum that it adds to, and `lostUpdate` has already compared that.
        if second.request.type == "cas" { return true }

        let openAdds = counter.openAdds(of: second.node, at: second.request.sendOrder)
        let openDeltas = openAdds.map(\.delta)
        let base = first.latestStoredValue?.integer ?? 0
        let addedToBase = (second.attemptedValue?.integer ?? 0) - base

        // A node may batch deltas, so any amount will do, unless it lowers a grow-only counter. But
        // a node whose own changes overlap does not batch: it must have added a single delta.
        let mayFollowBase =
            if first.node == second.node {
                openDeltas.contains(addedToBase)
            } else {
                addedToBase >= 0 || !counter.isGrowOnly
            }

        // `difference` is the step from the stored sum, that of `first`, to the written one.
        let addedToFirst = second.attemptedIncrement ?? 0
        let mayFollowFirst = openDeltas.contains(addedToFirst)
        return mayFollowBase && !mayFollowFirst
    }

    /// Returns true if the node has a commit of offsets open, which does not count for the verdict.
    func isCommittingOffsets(_ change: StoreAccess) -> Bool {
        let position = change.request.sendOrder
        let requests = requestsByNode[change.node] ?? []
        let earlierRequests = requests.between(
            TrafficLog.positionBeforeStart, and: position, by: \.sendOrder)
        return earlierRequests.suffix(Self.searchedClientRequests).contains { request in
            guard request.type == "commit_offsets" else { return false }
            let answeredAt = trafficLog.answer(to: request)?.sendOrder ?? .max
            return answeredAt > position
        }
    }
}

extension StoreAccess {
    /// Returns true if the reply had arrived when the request of `other` was sent.
    fileprivate func wasAnswered(before other: StoreAccess) -> Bool {
        (answer?.arrivalOrder ?? .max) < other.request.sendOrder
    }
}

import Checkers
import Engine
import Maelstrom
import Workloads

/// Observations on data that nodes lose in a key-value service, for any workload.
///
/// The classic case is a *lost update*: n0 and n1 both read 5, n0 writes 8, and n1 overwrites that
/// with 6. The value from which both started, 5, is the *base*.
///
/// In the workload of a Kafka log, a *commit* is the request `commit_offsets`, by which a client
/// says how far it has read.
extension Diagnosis {
    /// The number of a key's latest requests that are searched for an earlier change and for reads.
    private static var searchedKeyHistory: Int { 60 }
    /// The number of the clients' latest requests to a node that are searched for an open commit.
    private static var searchedClientRequests: Int { 50 }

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
                let inOrderOfArrival = steps.sorted {
                    ($0.request.arrivalOrder ?? 0) < ($1.request.arrivalOrder ?? 0)
                }
                return Observation(
                    .wrongResult, at: access.request.time,
                    "two changes of \(access.key.abridged) in \(access.store) both followed the "
                        + "same old value, and the second overwrote the first",
                    evidence: inOrderOfArrival.map(\.line))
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
            // Example: `cas` from 5 to 8, and then `cas` from 5 to 6. The last-write-wins service,
            // lww-kv, may accept both, on different replicas.
            let base = first.requestBody["from"]
            guard second.requestBody["from"] == base else { return nil }
            let hasFirstReplacedBase = first.attemptedValue != base
            guard hasFirstReplacedBase else { return nil }
        } else {
            guard let reads = readsOfSameValue(before: first, and: second, in: history) else {
                return nil
            }
            // A single node may legitimately cache a value, and write it twice. So its own two
            // changes count only if they *overlap*: it sent the second before the first's reply.
            if first.node == second.node && first.wasAnswered(before: second) { return nil }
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

        // If one node made both changes, the same read must not count for both.
        let firstRead = reads(before: first).last {
            $0.request.sendOrder != secondRead.request.sendOrder
        }
        guard let firstRead, firstRead.replyBody["value"] == base else { return nil }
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
            // If `first` changed [1] to [1,2], then a `second` of [1,3] lacks the addition 2.
            let addedByFirst = firstValue.leafSet.subtracting(base?.leafSet ?? [])
            let lacksAddition = !addedByFirst.isSubset(of: secondValue.leafSet)
            // The checker of a Kafka log ignores commits, so the loss of one explains nothing.
            return lacksAddition && !isCommittingOffsets(second)
        default:
            return losesDelta(of: first, by: second)
        }
    }

    /// Returns true if both changes are of a counter, and `second` added to the base instead of to
    /// the sum that `first` had stored.
    ///
    /// A `write` does not say which sum it added to, so both are tried. For example, `first` has
    /// changed 5 to 8, and `second` writes 6 while its node has an open add of 1:
    ///
    ///     from the base          5 + 1 = 6    fits the open add    `mayFollowBase` is true
    ///     from the first's sum   8 - 2 = 6    fits no open add     `mayFollowFirst` is false
    private func losesDelta(of first: StoreAccess, by second: StoreAccess) -> Bool {
        let isCounterKey = storedCounter?.values[second.storeKey] != nil
        guard isCounterKey, let counter = counterFailure else { return false }

        // A `cas` states the sum that it adds to, and `lostUpdate` has found that to be the base.
        if second.request.type == "cas" { return true }

        let openAdds = counter.openAdds(of: second.node, at: second.request.sendOrder)
        let openDeltas = openAdds.map(\.delta)
        let base = first.latestStoredValue?.integer ?? 0
        // The step from the base to the sum of `second`: 1 in the example.
        let addedToBase = (second.attemptedValue?.integer ?? 0) - base

        // A node may *batch*: store the deltas of several adds in one change.
        let mayFollowBase: Bool
        if first.node == second.node {
            // `lostUpdate` has found that this node sent `second` before the reply to `first`. Such
            // a node is assumed not to batch, so the step must be a single delta.
            mayFollowBase = openDeltas.contains(addedToBase)
        } else {
            // The step may be a batch, so any amount fits, except a negative amount in a counter
            // that only grows.
            let lowersGrowOnlyCounter = addedToBase < 0 && counter.isGrowOnly
            mayFollowBase = !lowersGrowOnlyCounter
        }

        // The step from the sum of `first` to the sum of `second`: -2 in the example.
        let addedToFirst = second.attemptedIncrement ?? 0
        let mayFollowFirst = openDeltas.contains(addedToFirst)
        return mayFollowBase && !mayFollowFirst
    }

    /// Returns true if a client's `commit_offsets` was open at the node when it sent `change`.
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
    fileprivate func wasAnswered(before other: StoreAccess) -> Bool {
        (answer?.arrivalOrder ?? .max) < other.request.sendOrder
    }
}

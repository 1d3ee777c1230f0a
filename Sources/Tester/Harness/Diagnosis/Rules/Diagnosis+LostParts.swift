import Checkers
import Engine
import Maelstrom
import Workloads

/// Observations on parts of the nodes' data that are missing from a key-value service: a key that
/// a stored value refers to, or some of the contents of a stored list or object.
extension Diagnosis {
    // MARK: Dangling references

    /// Returns the first dangling reference: a read of a key that a stored value names but the
    /// service lacks. Reads that the node retries do not count.
    ///
    /// For example, n0 stores `{"7":"n0-4"}` under `"root"` before it has written the key `"n0-4"`:
    ///
    ///     n1 read "n0-4", which the value of "root" names, and lin-kv did not have it
    func danglingReference() -> Observation? {
        // Any string in a stored value may name a key. Keep the first change that stored each
        // string.
        var referrers: [JSONValue: StoreAccess] = [:]
        let accesses = storeAccesses.prefix(Limit.accessesForReferences)
        for (index, access) in accesses.enumerated() {
            if access.isAcceptedChange, let value = access.attemptedValue {
                for leaf in value.leaves() where leaf.value.string != nil {
                    if referrers[leaf.value] == nil { referrers[leaf.value] = access }
                }
            }

            guard access.isReadOfMissingKey, let referrer = referrers[access.key],
                !isRetried(access)
            else { continue }

            let laterAccesses = accesses.dropFirst(index + 1).prefix(Limit.nearbyAccesses)
            let lateWrite = laterAccesses.first {
                $0.storeKey == access.storeKey && $0.isAcceptedChange
            }
            return Observation(
                .wrongResult, at: access.request.time,
                "\(access.node) read \(access.key.abridged), which the value of "
                    + "\(referrer.key.abridged) names, and \(access.store) did not have it",
                evidence: [referrer, access, lateWrite].compactMap { $0?.line })
        }
        return nil
    }

    /// Returns true if the node reads the same key again soon after the reply.
    private func isRetried(_ read: StoreAccess) -> Bool {
        let answeredAt = read.answer?.arrivalOrder ?? .max
        let later = (storeAccessesByNode[read.node] ?? [])
            .between(answeredAt, and: .max, by: \.request.sendOrder)
        return later.prefix(Limit.accessesUntilRetry).contains {
            $0.isRead && $0.storeKey == read.storeKey
        }
    }

    // MARK: Dropped parts

    /// Returns the first change of a list or an object that drops a part of it, or restores an
    /// older part:
    ///
    ///     {"7":[3,4]} → {"7":[4]}                                           drops the 3
    ///     {"a":1,"b":0,"c":0} → {"a":2,"b":0,"c":0} → {"a":1,"b":5,"c":0}   restores the 1
    ///
    /// A change is ignored if its node is handling a `commit_offsets` of the `kafka` workload,
    /// since the checker does not judge commits.
    func droppedParts() -> Observation? {
        // Transactions never write a value to the same key twice, and a grow-only counter never
        // returns to an older sum. In any other workload, an older value may rightly come back.
        let hasTransactions = workload.replyFieldsByType["txn"] != nil
        let canDetectRestoredParts = hasTransactions || (counterFailure?.isGrowOnly ?? false)

        // For each key, the leaves of the values that earlier changes have replaced.
        var pastLeaves: [StoreAccess.StoreKey: Set<StoredLeaf>] = [:]
        for change in storeAccesses.lazy.filter(\.isAcceptedChange).prefix(Limit.changesForParts) {
            // Only lists and objects, whose depth is above 0, have parts.
            guard let oldValue = change.latestStoredValue, oldValue.depth > 0,
                let newValue = change.attemptedValue, newValue.depth > 0
            else { continue }
            let old = oldValue.leaves()
            let new = newValue.leafSet

            var restored: Set<StoredLeaf> = []
            if canDetectRestoredParts {
                restored = new.subtracting(old).intersection(pastLeaves[change.storeKey] ?? [])
            }
            pastLeaves[change.storeKey, default: []].formUnion(old)

            let dropped = StoredLeaf.dropped(from: old, in: new, restoring: restored)
            if !dropped.isEmpty, !isCommittingOffsets(change) {
                return observation(of: change, dropping: dropped)
            }
        }
        return nil
    }

    /// Returns the leaves that a change dropped, with its node's last requests for the key.
    ///
    ///     with a cas of "all" in lin-kv, n0 removed 3 under 7. These were its last requests for
    ///     that key
    private func observation(of change: StoreAccess, dropping dropped: [StoredLeaf]) -> Observation
    {
        var list = dropped.prefix(3).map(\.text).joined(separator: ", ")
        if dropped.count > 3 { list += " and \(dropped.count - 3) more" }

        let positionAfterChange = change.request.sendOrder + 1
        let upToChange = (storeAccessesByNode[change.node] ?? [])
            .between(
                TrafficLog.positionBeforeStart, and: positionAfterChange, by: \.request.sendOrder)
        let ofSameKey = upToChange.suffix(Limit.nearbyAccesses).filter {
            $0.storeKey == change.storeKey
        }

        return Observation(
            .wrongResult, at: change.request.time,
            "with a \(change.request.type) of \(change.key.abridged) in \(change.store), "
                + "\(change.node) removed \(list). These were its last requests for that key",
            evidence: ofSameKey.suffix(4).map(\.line))
    }
}

/// The numbers of requests that the searches look at.
private enum Limit {
    /// The first requests to services, for a dangling reference.
    static var accessesForReferences: Int { 5_000 }
    /// A node's next requests to services, for the retry of a read.
    static var accessesUntilRetry: Int { 3 }
    /// The first changes, for dropped parts.
    static var changesForParts: Int { 1_000 }
    /// The requests before or after a finding, for evidence about the same key.
    static var nearbyAccesses: Int { 200 }
}

extension StoreAccess {
    /// True for a read that got Maelstrom's error 20, `key-does-not-exist`.
    fileprivate var isReadOfMissingKey: Bool { isRead && replyBody["code"] == 20 }
}

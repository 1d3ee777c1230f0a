import Checkers
import Engine
import Maelstrom
import Workloads

/// Observations on data that nodes lose in a key-value service, for any workload.
///
/// The classic case is a *lost update*: n0 and n1 both read 5, n0 writes 8, and n1 overwrites that
/// with 6. A *change* is a `write` or a `cas` (compare-and-set) that the service has accepted.
extension Diagnosis {
    /// Returns the first sign that data in a service was lost; nil if there is none.
    func observationOfLostData() -> Observation? {
        overlappingUpdates() ?? danglingReference() ?? droppedParts()
    }

    // MARK: Overlapping updates

    /// Returns the first lost update: two changes of a key that started from the same value, where
    /// the second overwrote the first.
    ///
    ///     two changes of "sum" in lin-kv both followed the same old value, and the second
    ///     overwrote the first
    private func overlappingUpdates() -> Observation? {
        var histories: [StoreAccess.StoreKey: [StoreAccess]] = [:]
        for access in storeAccesses {
            if access.isAcceptedChange, let history = histories[access.storeKey],
                let steps = lostUpdate(endingWith: access, after: history.suffix(Limit.keyHistory))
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
            let addedByFirst = firstValue.leafSet.subtracting(base?.leafSet ?? [])
            return !addedByFirst.isSubset(of: secondValue.leafSet) && !isCommittingOffsets(second)
        default:
            return losesDelta(of: first, by: second)
        }
    }

    /// Returns true if both changes are of a counter, and `second` added to the sum that `first`
    /// had replaced.
    private func losesDelta(of first: StoreAccess, by second: StoreAccess) -> Bool {
        let isCounterKey = storedCounter?.values[second.storeKey] != nil
        guard isCounterKey, let counter = counterFailure else { return false }
        if second.request.type == "cas" { return true }

        let openDeltas = counter.openAdds(of: second.node, at: second.request.sendOrder).map(
            \.delta)
        let base = first.latestStoredValue?.integer ?? 0
        let addedToBase = (second.attemptedValue?.integer ?? 0) - base

        // A node may batch deltas, but then its own changes do not overlap.
        let mayFollowBase =
            if first.node == second.node {
                openDeltas.contains(addedToBase)
            } else {
                addedToBase >= 0 || !counter.isGrowOnly
            }
        let mayFollowFirst = openDeltas.contains(second.difference ?? 0)
        return mayFollowBase && !mayFollowFirst
    }

    /// Returns true if the node has a commit of offsets open, which does not count for the verdict.
    private func isCommittingOffsets(_ change: StoreAccess) -> Bool {
        let position = change.request.sendOrder
        let requests = (requestsByNode[change.node] ?? []).between(
            -1, and: position, by: \.sendOrder)
        return requests.suffix(Limit.clientRequests).contains { request in
            guard request.type == "commit_offsets" else { return false }
            let answeredAt = trafficLog.answer(to: request)?.sendOrder ?? .max
            return answeredAt > position
        }
    }

    // MARK: Dangling references

    /// Returns the first dangling reference: a read of a key that a stored value names but the
    /// service lacks. Reads that the node retries do not count.
    ///
    ///     n1 read "n0-4", which the value of "root" names, and lin-kv did not have it
    private func danglingReference() -> Observation? {
        // For each string in a stored value, the first change that stored it.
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
    /// older part.
    private func droppedParts() -> Observation? {
        // Only these workloads never write the same value twice.
        let areValuesUnique =
            workload.replyFieldsByType["txn"] != nil || (counterFailure?.isGrowOnly ?? false)

        var pastLeaves: [StoreAccess.StoreKey: Set<Leaf>] = [:]
        for change in storeAccesses.lazy.filter(\.isAcceptedChange).prefix(Limit.changesForParts) {
            guard let oldValue = change.latestStoredValue, oldValue.depth > 0,
                let newValue = change.attemptedValue, newValue.depth > 0
            else { continue }
            let old = oldValue.leaves()
            let new = newValue.leafSet

            var restored: Set<Leaf> = []
            if areValuesUnique {
                restored = new.subtracting(old).intersection(pastLeaves[change.storeKey] ?? [])
            }
            pastLeaves[change.storeKey, default: []].formUnion(old)

            let dropped = Leaf.dropped(from: old, in: new, restoring: restored)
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
    private func observation(of change: StoreAccess, dropping dropped: [Leaf]) -> Observation {
        var list = dropped.prefix(3).map(\.text).joined(separator: ", ")
        if dropped.count > 3 { list += " and \(dropped.count - 3) more" }

        let upToChange = (storeAccessesByNode[change.node] ?? [])
            .between(-1, and: change.request.sendOrder + 1, by: \.request.sendOrder)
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
    /// A key's latest requests, for the change and the reads before a change.
    static var keyHistory: Int { 60 }
    /// The latest requests of clients to a node, for an open commit.
    static var clientRequests: Int { 50 }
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

    /// Returns true if the reply had arrived when the request of `other` was sent.
    fileprivate func wasAnswered(before other: StoreAccess) -> Bool {
        (answer?.arrivalOrder ?? .max) < other.request.sendOrder
    }
}

/// A number, a string or another scalar inside a list or an object. For example, `{"7":[3,4]}` has
/// the leaves 3 and 4, both with the path `/7`.
private struct Leaf: Hashable {
    /// The keys that lead to the leaf, each after a slash.
    let path: String
    let value: JSONValue
    /// True if the leaf is in a list, in which other leaves may have the same path.
    let isElement: Bool

    /// The leaf in words, such as `3 under 7`.
    var text: String { value.abridged + (path.isEmpty ? "" : " under \(path.dropFirst())") }

    /// Returns the `old` leaves that a `new` value lacks, except those that it has updated.
    /// `restored` are the new leaves that an even older value had.
    static func dropped(
        from old: [Leaf], in new: Set<Leaf>, restoring restored: Set<Leaf>
    ) -> [Leaf] {
        let newPaths = Set(new.map(\.path))
        return old.filter { leaf in
            if new.contains(leaf) { return false }
            if leaf.isElement || !newPaths.contains(leaf.path) { return true }

            // The key has another value now. That is an update, unless an older value is back.
            return old.count > 2 && restored.contains { $0.path == leaf.path }
        }
    }
}

extension JSONValue {
    fileprivate var leafSet: Set<Leaf> { Set(leaves()) }

    /// Returns the leaves in order. A pair in a list counts as a key with its value, so
    /// `[["a",3]]` has the same leaf as `{"a":3}`.
    fileprivate func leaves(at path: String = "", isElement: Bool = false) -> [Leaf] {
        switch self {
        case .array(let pair) where isElement && pair.count == 2 && pair[0].depth == 0:
            pair[1].leaves(at: "\(path)/\(pair[0].plainText)", isElement: false)
        case .array(let elements): elements.flatMap { $0.leaves(at: path, isElement: true) }
        case .object(let object):
            object.members.flatMap {
                $0.value.leaves(at: "\(path)/\($0.key)", isElement: isElement)
            }
        default: [Leaf(path: path, value: self, isElement: isElement)]
        }
    }
}

import Checkers
import Engine
import Maelstrom
import Workloads

/// Lost updates in a service, for any workload.
extension Diagnosis {
    /// Returns the first sign that data in a service was lost; nil if there is none.
    func observationOfLostData() -> Observation? {
        overlappingUpdates() ?? danglingReference() ?? droppedParts()
    }

    /// The first dangling reference: a read of a key that a stored value names but the service
    /// lacks. Reads that the node retries do not count.
    private func danglingReference() -> Observation? {
        var references: [JSONValue: StoreAccess] = [:]
        let all = storeAccesses.prefix(5_000)
        for (index, access) in all.enumerated() {
            for leaf in access.isAcceptedChange ? access.attemptedValue?.leaves ?? [] : []
            where leaf.value.string != nil && references[leaf.value] == nil {
                references[leaf.value] = access
            }
            guard access.isRead, access.replyBody["code"] == 20, let change = references[access.key]
            else { continue }
            let later = all.dropFirst(index + 1).prefix(200).filter {
                $0.storeKey == access.storeKey
            }
            let next = storeAccessesByNode[access.node]?
                .between(access.answer?.arrivalOrder ?? .max, and: .max, by: \.request.sendOrder)
                .prefix(
                    3)
            if next?.contains(where: { $0.isRead && $0.storeKey == access.storeKey }) == true {
                continue
            }
            return Observation(
                .wrongResult, at: access.request.time,
                "\(access.node) read \(access.key.abridged), which the value of "
                    + "\(change.key.abridged) names, and \(access.store) did not have it",
                evidence: [change, access, later.first(where: \.isAcceptedChange)].compactMap {
                    $0?.line
                })
        }
        return nil
    }

    /// The first change of a list or an object that drops a part of it, or restores an older part.
    private func droppedParts() -> Observation? {
        // Only these workloads never write the same value twice.
        let isUnique =
            workload.replyFieldsByType["txn"] != nil || counterFailure?.isGrowOnly == true
        var seen: [StoreAccess.StoreKey: Set<Leaf>] = [:]
        for change in storeAccesses.lazy.filter(\.isAcceptedChange).prefix(1_000) {
            guard let old = change.latestStoredValue, old.depth > 0,
                let value = change.attemptedValue, value.depth > 0
            else { continue }
            let (before, after) = (old.leaves(at: "", isElement: false), value.leaves)
            let paths = Set(after.map(\.path))
            let restored =
                isUnique ? after.subtracting(before).intersection(seen[change.storeKey] ?? []) : []
            seen[change.storeKey, default: []].formUnion(before)
            let dropped = before.filter { leaf in
                !after.contains(leaf)
                    && (leaf.isElement || !paths.contains(leaf.path)
                        || before.count > 2 && restored.contains { $0.path == leaf.path })
            }
            guard !dropped.isEmpty, !isCommitting(change) else { continue }
            let own = (storeAccessesByNode[change.node] ?? [])
                .between(-1, and: change.request.sendOrder + 1, by: \.request.sendOrder).suffix(200)
                .filter { $0.storeKey == change.storeKey }
            return Observation(
                .wrongResult, at: change.request.time,
                "with a \(change.request.type) of \(change.key.abridged) in \(change.store), "
                    + "\(change.node) removed \(dropped.prefix(3).map(\.text).joined(separator: ", "))"
                    + (dropped.count > 3 ? " and \(dropped.count - 3) more" : "")
                    + ". These were its last requests for that key",
                evidence: own.suffix(4).map(\.line))
        }
        return nil
    }

    /// Returns true if the node has a commit of offsets open, which does not count for the verdict.
    private func isCommitting(_ change: StoreAccess) -> Bool {
        let sendOrder = change.request.sendOrder
        return (requestsByNode[change.node] ?? []).between(-1, and: sendOrder, by: \.sendOrder)
            .suffix(
                50
            )
            .contains {
                $0.type == "commit_offsets"
                    && trafficLog.answer(to: $0)?.sendOrder ?? .max > sendOrder
            }
    }

    /// The first lost update: two changes of a key in a service that started from the same value,
    /// where the second overwrote the first.
    private func overlappingUpdates() -> Observation? {
        var histories: [StoreAccess.StoreKey: [StoreAccess]] = [:]
        for second in storeAccesses {
            defer { histories[second.storeKey, default: []].append(second) }
            guard second.isAcceptedChange, let past = histories[second.storeKey]?.suffix(60),
                let first = past.last(where: \.isAcceptedChange),
                let steps = overlap(first, second, past)
            else { continue }
            return Observation(
                .wrongResult, at: second.request.time,
                "two changes of \(second.key.abridged) in \(second.store) both followed the same "
                    + "old value, and the second overwrote the first",
                evidence: steps.sorted {
                    $0.request.arrivalOrder ?? 0 < $1.request.arrivalOrder ?? 0
                }
                .map(\.line))
        }
        return nil
    }

    /// Returns two successive changes with the reads before them, if the second has undone the
    /// first; nil otherwise.
    private func overlap(
        _ first: StoreAccess, _ second: StoreAccess, _ past: ArraySlice<StoreAccess>
    ) -> [StoreAccess]? {
        func reads(before change: StoreAccess) -> [StoreAccess] {
            past.filter {
                $0.isRead && $0.node == change.node
                    && $0.answer?.arrivalOrder ?? .max < change.request.sendOrder
            }
        }
        let base = first.latestStoredValue
        var steps = [first, second]
        if second.request.type == "cas" {
            // Only lww-kv accepts that.
            guard second.requestBody["from"] == first.requestBody["from"],
                first.attemptedValue != first.requestBody["from"]
            else { return nil }
        } else {
            guard let read = reads(before: second).last, read.replyBody["value"] == base else {
                return nil
            }
            let other = reads(before: first).last { $0.request.sendOrder != read.request.sendOrder }
            guard let other, other.replyBody["value"] == base,
                // A single node may legitimately cache a value, and write it twice.
                first.node != second.node
                    || first.answer?.arrivalOrder ?? .max > second.request.sendOrder
            else { return nil }
            steps += [other, read]
        }
        guard let old = first.attemptedValue, let new = second.attemptedValue, old != base else {
            return nil
        }
        switch old {
        case .array, .object:
            let added = old.leaves.subtracting(base?.leaves ?? [])
            return added.isSubset(of: new.leaves) || isCommitting(second) ? nil : steps
        default:
            guard storedCounter?.values[second.storeKey] != nil, let sum = counterFailure else {
                return nil
            }
            if second.request.type == "cas" { return steps }
            let deltas = sum.openAdds(of: second.node, at: second.request.sendOrder).map(\.delta)
            let added = (new.integer ?? 0) - (base?.integer ?? 0)
            // A node may batch deltas, but then its own changes do not overlap.
            let isFromBase =
                first.node == second.node ? deltas.contains(added) : added >= 0 || !sum.isGrowOnly
            return isFromBase && !deltas.contains(second.difference ?? 0) ? steps : nil
        }
    }
}

/// A number or a string inside a list or an object.
private struct Leaf: Hashable {
    /// The keys that lead to the leaf.
    let path: String
    let value: JSONValue
    let isElement: Bool

    var text: String { value.abridged + (path.isEmpty ? "" : " under \(path.dropFirst())") }
}

extension JSONValue {
    fileprivate var leaves: Set<Leaf> { Set(leaves(at: "", isElement: false)) }

    /// Returns the leaves in order. A pair in a list counts as a key with its value.
    fileprivate func leaves(at path: String, isElement: Bool) -> [Leaf] {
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

import Checkers
import Engine
import Maelstrom

/// Mistakes of nodes that keep a counter in a service.
extension Diagnosis {
    /// A lost update: an add that reads and writes a key, with another write in between.
    ///
    /// Every write of the run must be a value that was read plus the delta of an open add.
    func findLostUpdate() -> Mistake? {
        guard let (sum, stored) = wrongStore, !sum.isGrowOnly || sum.deviation(of: stored.total) < 0
        else { return nil }
        let reads = Dictionary(grouping: stored.accesses.filter(\.isRead), by: \.node)
        var latest: [StoreAccess.StoreKey: StoreAccess] = [:]
        var first: (read: StoreAccess, lost: StoreAccess, write: StoreAccess)?
        for write in stored.accesses where write.isAcceptedChange {
            defer { latest[write.storeKey] = write }
            if write.attemptedValue == 0 && write.difference == 0 { continue }
            guard write.request.type == "write", let value = write.attemptedValue?.integer else {
                return nil
            }
            let sendOrder = write.request.sendOrder
            let bases = sum.openAdds(of: write.node, at: sendOrder).flatMap { add in
                (reads[write.node] ?? []).between(add.start, and: sendOrder) {
                    $0.request.arrivalOrder ?? 0
                }.filter {
                    $0.storeKey == write.storeKey
                        && $0.replyBody["value"]?.integer ?? 0 == value - add.delta
                }
            }
            guard let read = bases.last else { return nil }
            let newest = write.latestStoredValue?.integer ?? 0
            if first == nil, let lost = latest[write.storeKey],
                !bases.contains(where: { $0.replyBody["value"]?.integer ?? 0 == newest })
            {
                first = (read, lost, write)
            }
        }
        guard let (read, lost, write) = first else { return nil }
        let other = lost.node == write.node ? "another add at \(lost.node)" : lost.node
        let steps = [read, lost, write].sorted {
            $0.request.arrivalOrder ?? 0 < $1.request.arrivalOrder ?? 0
        }
        return Mistake(
            .overwriting, of: write.node, at: write.request.sentAt,
            "wrote over \(write.key.summary) in \(write.store) without having read the change "
                + "that \(other) had made: a lost update", evidence: steps.map(\.line),
            advice: "Change shared values with cas, and read them again if it fails.")
    }

    /// A `cas` that was retried although it had succeeded.
    func findCASAppliedTwice() -> Mistake? {
        guard let (sum, stored) = wrongStore, let surplus = surplusOfChanges(stored, sum),
            !sum.isGrowOnly || sum.deviation(of: stored.total) > 0
        else { return nil }
        for add in sum.allAdds
        where surplus[add.node]?[add.delta] ?? 0 > 0 && isOnlyOpenRequest(add.request) {
            let own = nodeStoreAccesses(during: add)
            let changes = own.filter { $0.isAcceptedChange && $0.difference == add.delta }
            guard changes.count > 1, let answer = changes[0].answer,
                let next = own.first(where: {
                    $0.request.sendOrder > changes[0].request.sendOrder
                        && $0.storeKey == changes[0].storeKey
                }), next.request.sendOrder < answer.arrivalOrder ?? .max
            else { continue }
            let wait = next.request.sentAt - changes[0].request.sentAt
            let late = answer.arrivedAt.map { $0 - changes[0].request.sentAt }
            return Mistake(
                .doubleChange, of: add.node, at: changes[1].request.sentAt,
                "tried a change again after \(wait.millisecondsText), although the first one had worked: its "
                    + (late.map { "reply came after \($0.millisecondsText)" } ?? "reply never came")
                    + ", and \(add.delta) was added twice",
                evidence: [add.request.line, changes[0].line, changes[1].line],
                advice: "A cas that times out may have succeeded. Wait for its reply, or make the "
                    + "retry idempotent.")
        }
        return nil
    }

    /// An add that was acknowledged, although the service had refused its `cas`.
    func findAcknowledgedFailedCAS() -> Mistake? {
        guard let (sum, stored) = wrongStore, let surplus = surplusOfChanges(stored, sum),
            !sum.isGrowOnly || sum.deviation(of: stored.total) < 0
        else { return nil }
        for add in sum.allAdds where add.isAcknowledged && surplus[add.node]?[add.delta] ?? 0 < 0 {
            let isAlone = isOnlyOpenRequest(add.request)
            let tries = nodeStoreAccesses(during: add).filter {
                $0.request.type == "cas" && $0.difference != 0
                    && (isAlone || $0.difference == add.delta)
            }
            guard let last = tries.last, let answer = add.answer,
                !tries.contains(where: \.isAcceptedChange),
                last.answer?.arrivalOrder ?? .max < add.end
            else { continue }
            return Mistake(
                .okAfterFailure, of: add.node, at: answer.sentAt,
                "answered \(add.request.body.bodySummary) with ok, although \(last.store) had refused "
                    + (tries.count > 1 && isAlone ? "all \(tries.count) tries" : "the change"),
                evidence: [last.summary],
                advice: "Read the value and try again until the cas succeeds, and only then answer."
            )
        }
        return nil
    }

    /// Final reads that are wrong only because `seq-kv` returned old values.
    func findStaleStoreRead() -> Mistake? {
        guard let sum = counterFailure, let stored = storedCounter,
            sum.deviation(of: stored.total) == 0
        else {
            return nil
        }
        var first: (read: CounterFailure.Read, stale: StoreAccess)?
        for read in sum.wrongReads {
            let reads = stored.reads(for: read.call)
            // The results that the node would have returned with the latest values.
            let corrected = reads.reduce([read.value] as Set) { sums, choices in
                let lags = choices.map {
                    ($0.latestStoredValue?.integer ?? 0) &- ($0.replyBody["value"]?.integer ?? 0)
                }
                return Set(sums.flatMap { sum in lags.map { sum &+ $0 } })
            }
            guard corrected.contains(stored.total),
                let stale = reads.joined().last(where: { $0.isStale && $0.store == "seq-kv" })
            else { return nil }
            first = first ?? (read, stale)
        }
        guard let (read, stale) = first else { return nil }
        return read.call.mistake(
            .staleRead,
            "read an old state of seq-kv for its last answer: \(stale.key.summary) was "
                + "\(stale.replyBody["value"]?.summary ?? "missing"), and is "
                + (stale.latestStoredValue?.summary ?? "missing"), shownBy: [],
            advice: "seq-kv may return stale values. Use lin-kv, or before each read write a value "
                + "that was never there, such as a random number, and wait for write_ok.")
    }

    /// The counter and its keys, if the values in the service are wrong in the end; nil otherwise,
    /// and for `lww-kv`, which loses accepted changes by itself.
    private var wrongStore: (CounterFailure, StoredCounter)? {
        guard let sum = counterFailure, let stored = storedCounter,
            sum.deviation(of: stored.total) != 0,
            !stored.cells.contains(where: { $0.store == "lww-kv" }),
            !stored.cells.isEmpty || sum.wrongReads.allSatisfy({ $0.value == 0 })
        else { return nil }
        return (sum, stored)
    }

    /// Returns, for each node and delta, the surplus of accepted changes over adds, which is
    /// negative if there are fewer changes than acknowledged adds. Nil unless each change is a
    /// `cas` by the delta of an open add.
    private func surplusOfChanges(_ stored: StoredCounter, _ sum: CounterFailure) -> [String: [Int:
        Int]]?
    {
        var counts: [String: [Int: Int]] = [:]
        for change in stored.changes {
            guard change.request.type == "cas", let delta = change.difference,
                sum.openAdds(of: change.node, at: change.request.sendOrder)
                    .contains(where: { $0.delta == delta })
            else { return nil }
            counts[change.node, default: [:]][delta, default: 0] += 1
        }
        for (node, adds) in sum.adds {
            for (delta, adds) in Dictionary(grouping: adds, by: \.delta) where delta != 0 {
                let count = counts[node]?[delta] ?? 0
                counts[node, default: [:]][delta] =
                    count - min(max(count, adds.count(where: \.isAcknowledged)), adds.count)
            }
        }
        return counts
    }

    /// Returns the requests to services that a node sent while an add was open.
    func nodeStoreAccesses(during add: CounterFailure.Add) -> [StoreAccess] {
        Array(
            (storeAccessesByNode[add.node] ?? []).between(
                add.start, and: add.end, by: \.request.sendOrder
            )
            .prefix(1_000))
    }
}

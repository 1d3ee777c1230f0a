import Checkers
import Engine
import Maelstrom

/// Rules about nodes that keep a counter in a key-value service, such as `lin-kv`.
///
/// For a client's `add 2`, such a node reads the stored count 3, and stores 5 with a `write` or a
/// `cas`.
///
/// The rules apply if there is a `CounterFailure`. Three of them explain a wrong total in the
/// `StoredCounter`, and the last explains wrong final reads although that total is right.
extension Diagnosis {
    // MARK: Lost updates

    /// A write that was based on a read from before another change.
    private struct BlindWrite {
        let read: StoreAccess
        let lostChange: StoreAccess
        let write: StoreAccess
    }

    /// Finds an add that reads and writes a key, with another write in between: `n1 wrote over "n"
    /// in seq-kv without having read the change that n0 had made: a lost update`.
    ///
    /// - Symptom: the stored total is wrong, in a way that a lost add explains.
    /// - Evidence: a write was not based on a read of the count that it replaced.
    /// - Ruled out: if any change of a count is a `cas`, or writes something other than a count
    ///   that was read plus the delta of an open add.
    func findLostUpdate() -> Mistake? {
        guard let counter = miscountedStore, counter.mayHaveLostAdds else { return nil }

        let accesses = counter.stored.accesses
        let readsByNode = Dictionary(grouping: accesses.filter(\.isRead), by: \.node)

        var latestChanges: [StoreAccess.StoreKey: StoreAccess] = [:]
        var example: BlindWrite?
        for write in accesses where write.isAcceptedChange {
            let previousChange = latestChanges.updateValue(write, forKey: write.storeKey)

            // A write of 0 to a key that is new or still 0 belongs to no add.
            let isInitialization = write.attemptedValue == 0 && write.attemptedIncrement == 0
            if isInitialization { continue }

            // Even after an example is found, one write that fits no read rules the mistake out.
            let readsOfWriter = readsByNode[write.node] ?? []
            let bases = possibleBases(of: write, among: readsOfWriter, in: counter)
            guard let read = bases.last else { return nil }

            guard example == nil, let previousChange else { continue }
            let replacedCount = write.latestCount
            let hasReadReplacedCount = bases.contains { $0.countInReply == replacedCount }
            if !hasReadReplacedCount {
                example = BlindWrite(read: read, lostChange: previousChange, write: write)
            }
        }
        return example.map(lostUpdate(by:))
    }

    /// Returns the reads from which a node may have computed a `write`: it made them during an open
    /// add, and their count plus that add's delta is the written count. For a `write` of 5 during
    /// an `add 2`, these are the reads of 3. A `cas` has no such reads.
    private func possibleBases(
        of write: StoreAccess, among reads: [StoreAccess], in counter: MiscountedStore
    ) -> [StoreAccess] {
        guard write.request.type == "write", let writtenCount = write.attemptedValue?.integer else {
            return []
        }

        let position = write.request.sendOrder
        var bases: [StoreAccess] = []
        for add in counter.failure.openAdds(of: write.node, at: position) {
            let readsDuringAdd = reads.between(add.start, and: position) { $0.positionAtService }
            bases += readsDuringAdd.filter {
                $0.storeKey == write.storeKey && $0.countInReply == writtenCount - add.delta
            }
        }
        return bases
    }

    private func lostUpdate(by example: BlindWrite) -> Mistake {
        let write = example.write
        let lost = example.lostChange
        let victim = lost.node == write.node ? "another add at \(lost.node)" : lost.node
        let steps = [example.read, lost, write].sorted {
            $0.positionAtService < $1.positionAtService
        }
        return Mistake(
            .overwriting, of: write.node, at: write.request.sentAt,
            "wrote over \(write.key.summary) in \(write.store) without having read the change "
                + "that \(victim) had made: a lost update",
            evidence: steps.map(\.line),
            advice: "Change shared values with cas, and read them again if it fails.")
    }

    // MARK: Wrong handling of a cas

    /// Finds a `cas` that was retried although it had succeeded: `n0 tried a change again after 30
    /// ms, although the first one had worked: its reply came after 42 ms, and 2 was added twice`.
    ///
    /// - Symptom: the stored total is wrong, in a way that a repeated add explains.
    /// - Evidence: a node has a *surplus* of changes, such as four changes by 2 for three adds of
    ///   2. It made two of these changes during one add, which was its only open request.
    /// - Ruled out: if the node had the reply to the first change before it used the key again.
    func findCASAppliedTwice() -> Mistake? {
        guard let counter = miscountedStore, counter.mayHaveRepeatedAdds,
            let tally = CASTally(counter)
        else { return nil }

        for add in counter.failure.allAdds {
            guard tally.surplus(for: add) > 0, isOnlyOpenRequest(add.request) else { continue }
            let accesses = nodeStoreAccesses(during: add)
            let changes = accesses.filter {
                $0.isAcceptedChange && $0.attemptedIncrement == add.delta
            }
            guard changes.count > 1, let reply = changes[0].answer else { continue }
            let first = changes[0]
            let second = changes[1]

            // The retry begins with the node's next request for the key, which may be a read before
            // the second change.
            let retry = accesses.first {
                $0.request.sendOrder > first.request.sendOrder && $0.storeKey == first.storeKey
            }
            let replyArrival = reply.arrivalOrder ?? .max
            guard let retry, retry.request.sendOrder < replyArrival else { continue }

            let wait = retry.request.sentAt - first.request.sentAt
            let replyDelay = reply.arrivedAt.map { $0 - first.request.sentAt }
            let fate = replyDelay.map { "came after \($0.millisecondsText)" } ?? "never came"
            return Mistake(
                .doubleChange, of: add.node, at: second.request.sentAt,
                "tried a change again after \(wait.millisecondsText), although the first one had "
                    + "worked: its reply \(fate), and \(add.delta) was added twice",
                evidence: [add.request.line, first.line, second.line],
                advice: "A cas that times out may have succeeded. Wait for its reply, or make the "
                    + "retry idempotent.")
        }
        return nil
    }

    /// Finds a node that ignores the failure of its `cas`:
    /// `n0 answered add 2 with ok, although lin-kv had refused the change`.
    ///
    /// - Symptom: the stored total is wrong, in a way that a lost add explains.
    /// - Evidence: a node has a negative surplus, such as one change by 2 for two acknowledged adds
    ///   of 2. The service accepted no `cas` for one of these adds.
    /// - Ruled out: if the node acknowledged the add before the last refusal had arrived.
    func findAcknowledgedFailedCAS() -> Mistake? {
        guard let counter = miscountedStore, counter.mayHaveLostAdds, let tally = CASTally(counter)
        else { return nil }

        for add in counter.failure.allAdds where add.isAcknowledged && tally.surplus(for: add) < 0 {
            // Collect the `cas` requests for this add; a `cas` that adds 0 is no try. If other
            // requests were open, only the delta links a `cas` to this add.
            let isAlone = isOnlyOpenRequest(add.request)
            let tries = nodeStoreAccesses(during: add).filter { access in
                guard access.request.type == "cas", access.attemptedIncrement != 0 else {
                    return false
                }
                return isAlone || access.attemptedIncrement == add.delta
            }
            guard let lastTry = tries.last, let acknowledgement = add.answer,
                !tries.contains(where: \.isAcceptedChange)
            else { continue }

            // The node must have known of the last refusal when it acknowledged the add.
            guard let refusalArrival = lastTry.answer?.arrivalOrder, refusalArrival < add.end else {
                continue
            }

            let refused = tries.count > 1 && isAlone ? "all \(tries.count) tries" : "the change"
            return Mistake(
                .okAfterFailure, of: add.node, at: acknowledgement.sentAt,
                "answered \(add.request.body.bodySummary) with ok, although \(lastTry.store) had "
                    + "refused \(refused)",
                evidence: [lastTry.summary],
                advice: "Read the value and try again until the cas succeeds, and only then answer."
            )
        }
        return nil
    }

    // MARK: Stale reads

    /// Finds final reads that are wrong only because `seq-kv` returned old values: `n0 read an old
    /// state of seq-kv for its last answer: "n" was 37, and is 42`.
    ///
    /// - Symptom: a final read is wrong, although the stored total is right.
    /// - Evidence: for each wrong read, `seq-kv` gave the node a stale value.
    /// - Ruled out: if the latest values would not have corrected one of these reads.
    func findStaleStoreRead() -> Mistake? {
        guard let failure = counterFailure, let stored = storedCounter else { return nil }
        let isTotalRight = failure.deviation(of: stored.total) == 0
        guard isTotalRight else { return nil }

        var example: (finalRead: CounterFailure.Read, stale: StoreAccess)?
        for finalRead in failure.wrongReads {
            // The reads from the service on which the node based its answer.
            let readsPerKey = stored.reads(for: finalRead.call)
            let stale = readsPerKey.joined().last { $0.isStale && $0.store == "seq-kv" }
            guard let stale else { return nil }

            let corrected = resultsWithLatestCounts(insteadOf: finalRead.value, from: readsPerKey)
            guard corrected.contains(stored.total) else { return nil }

            example = example ?? (finalRead, stale)
        }
        guard let (finalRead, stale) = example else { return nil }

        let staleValue = stale.replyBody["value"]?.summary ?? "missing"
        let latestValue = stale.latestStoredValue?.summary ?? "missing"
        return finalRead.call.mistake(
            .staleRead,
            "read an old state of seq-kv for its last answer: \(stale.key.summary) was "
                + "\(staleValue), and is \(latestValue)",
            shownBy: [],
            advice: "seq-kv may return stale values. Use lin-kv, or before each read write a value "
                + "that was never there, such as a random number, and wait for write_ok.")
    }

    /// Returns the results that a node might have returned if no read had been stale. If it read a
    /// key several times, it may have used any of those reads.
    ///
    /// For example, a node returned 50 after two reads of one key, which were 5 and 0 behind the
    /// key's latest count. The results are 55 and 50.
    private func resultsWithLatestCounts(insteadOf returned: Int, from readsPerKey: [[StoreAccess]])
        -> Set<Int>
    {
        var results: Set = [returned]
        for reads in readsPerKey {
            let lags = reads.map { $0.latestCount &- $0.countInReply }
            var corrected: Set<Int> = []
            for result in results {
                for lag in lags { corrected.insert(result &+ lag) }
            }
            results = corrected
        }
        return results
    }

    // MARK: Evidence that the rules share

    /// The counter, if the values in the service are wrong in the end; nil otherwise.
    private var miscountedStore: MiscountedStore? {
        guard let failure = counterFailure, let stored = storedCounter else { return nil }
        let isTotalWrong = failure.deviation(of: stored.total) != 0
        guard isTotalWrong else { return nil }

        // The last-write-wins service loses accepted changes by itself, so no node is to blame.
        let storedKeys = stored.storeKeys
        if storedKeys.contains(where: { $0.store == "lww-kv" }) { return nil }

        // If no key holds the counter, the stored total is 0. A wrong read of another number then
        // did not come from the service.
        if storedKeys.isEmpty, failure.wrongReads.contains(where: { $0.value != 0 }) {
            return nil
        }
        return MiscountedStore(failure: failure, stored: stored)
    }

    /// Returns the requests to services that a node sent while an add was open; at most 1,000.
    func nodeStoreAccesses(during add: CounterFailure.Add) -> [StoreAccess] {
        let accesses = storeAccessesByNode[add.node] ?? []
        let duringAdd = accesses.between(add.start, and: add.end, by: \.request.sendOrder)
        return Array(duringAdd.prefix(1_000))
    }
}

private struct MiscountedStore {
    let failure: CounterFailure
    let stored: StoredCounter

    private var isTotalTooLow: Bool { failure.deviation(of: stored.total) < 0 }
    private var isTotalTooHigh: Bool { failure.deviation(of: stored.total) > 0 }

    // If the counter only grows, a lost add lowers the total, and a repeated add raises it. With
    // negative deltas, either mistake can move the total in either direction.
    var mayHaveLostAdds: Bool { !failure.isGrowOnly || isTotalTooLow }
    var mayHaveRepeatedAdds: Bool { !failure.isGrowOnly || isTotalTooHigh }
}

/// A comparison of the accepted `cas` requests with the adds of clients, for each node and delta.
///
/// For example, n0 got three adds of 2, and acknowledged two. Then two or three changes by 2 are
/// right. Four changes are a *surplus* of 1, and one change is a surplus of -1.
private struct CASTally {
    private var surplusByNodeAndDelta: [String: [Int: Int]] = [:]

    /// Fails unless each change of the counter is a `cas` by the delta of an open add.
    init?(_ counter: MiscountedStore) {
        var changeCounts: [String: [Int: Int]] = [:]
        for change in counter.stored.changes {
            guard change.request.type == "cas", let delta = change.attemptedIncrement else {
                return nil
            }
            let openAdds = counter.failure.openAdds(of: change.node, at: change.request.sendOrder)
            guard openAdds.contains(where: { $0.delta == delta }) else { return nil }
            changeCounts[change.node, default: [:]][delta, default: 0] += 1
        }

        for (node, addsOfNode) in counter.failure.addsByNode {
            for (delta, adds) in Dictionary(grouping: addsOfNode, by: \.delta) where delta != 0 {
                // An add that was not acknowledged may or may not have been applied.
                let fewestAllowed = adds.count(where: \.isAcknowledged)
                let mostAllowed = adds.count
                let count = changeCounts[node]?[delta] ?? 0
                let nearestAllowed = min(max(count, fewestAllowed), mostAllowed)
                surplusByNodeAndDelta[node, default: [:]][delta] = count - nearestAllowed
            }
        }
    }

    /// Returns the number of excess changes with the node and the delta of `add`. It is negative if
    /// there are fewer changes than acknowledged adds.
    func surplus(for add: CounterFailure.Add) -> Int {
        surplusByNodeAndDelta[add.node]?[add.delta] ?? 0
    }
}

extension StoreAccess {
    fileprivate var countInReply: Int { replyBody["value"]?.integer ?? 0 }
    fileprivate var latestCount: Int { latestStoredValue?.integer ?? 0 }
    fileprivate var positionAtService: Int { request.arrivalOrder ?? 0 }
}

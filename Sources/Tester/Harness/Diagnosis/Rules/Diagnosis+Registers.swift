import Checkers
import Engine
import Maelstrom
import Workloads

/// Rules about nodes that keep registers, and fail to put the operations on a key in one order.
///
/// A *register* is a key that clients read, `write`, or change with `cas`. A node *coordinates* a
/// request if it forwards it, or consults a peer or a service before it replies.
extension Diagnosis {
    /// The number of a key's earlier changes that are searched for an overlapping `cas`.
    private static var maxSearchedChanges: Int { 50 }
    private static var maxSearchedReads: Int { 2_000 }

    // MARK: A cas that is not atomic

    /// Finds a node that compares and writes in two steps: `n0 handled two cas of key 7 at the same
    /// time, and both replaced 3`.
    ///
    /// - Symptom: the cluster is a single node that uses no service, and its results are wrong only
    ///   where requests overlap.
    /// - Evidence: two overlapping `cas` operations replaced the same value.
    /// - Ruled out: if another change may have restored the value between them.
    func findNonAtomicCAS() -> Mistake? {
        guard nodeNames.count == 1, nonClientMessages.isEmpty, isCorrectWithoutOverlap else {
            return nil
        }

        for changes in keyOperations.changeHistories {
            for (index, second) in changes.enumerated() {
                // `second` must be a `cas`, such as from 3 to 4, that changes the value.
                guard let replaced = second.expected, replaced != second.value else { continue }

                // `first` is another `cas` from 3, which had not ended when `second` began.
                let earlierChanges = changes[..<index].suffix(Self.maxSearchedChanges)
                let first = earlierChanges.last { earlier in
                    earlier.replaces(replaced) && earlier.end > second.start
                }
                guard let first else { continue }

                if mayBeRestored(replaced, between: first, and: second, by: changes) { continue }

                return second.call.mistake(
                    .overwriting,
                    "handled two cas of key \(second.key) at the same time, and both replaced "
                        + "\(replaced)",
                    shownBy: [first.call.request, second.call.request],
                    advice: "Compare and write in one step, such as under one lock.")
            }
        }
        return nil
    }

    /// True if each successful read and `cas` agrees with its key's value, where that is certain.
    private var isCorrectWithoutOverlap: Bool {
        guard wronglyAcceptedCASes.isEmpty else { return false }

        return keyOperations.reads.allSatisfy { read in
            // Without an unambiguous last change, the key's value is uncertain, so any read passes.
            guard let last = unambiguousLastChange(of: read.key, for: read.call) else {
                return true
            }
            return last.value == read.value
        }
    }

    /// Returns true if `value` may have been written again while two operations on its key ran.
    private func mayBeRestored(
        _ value: JSONValue, between first: KeyOperation, and second: KeyOperation,
        by changes: [KeyOperation]
    ) -> Bool {
        if keyOperations.hasIndeterminateChange(of: second.key, before: second.end) { return true }

        let start = min(first.start, second.start)
        return changes.contains { $0.value == value && $0.start < second.end && $0.end > start }
    }

    // MARK: Replicas that diverge

    /// Finds nodes that acknowledge changes on their own: `n0 and n1 both change key 7, each on its
    /// own: no write waits for another node or a service`.
    ///
    /// - Symptom: clients of several nodes saw changes in different orders, or too late.
    /// - Evidence: no change was coordinated, and different nodes changed the same key.
    /// - Ruled out: if the key's writer switched fewer than three times, as a new leader may have
    ///   taken over.
    func findDivergentReplicas() -> Mistake? {
        guard isOrderingAnomaly, nodeNames.count > 1 else { return nil }

        let allChanges = keyOperations.changes.values.joined()
        if allChanges.contains(where: { hasCoordinated(during: $0.call) }) { return nil }

        for changes in keyOperations.changeHistories {
            let writerSwitches = zip(changes, changes.dropFirst()).filter { $0.node != $1.node }
            guard writerSwitches.count >= 3, let (first, second) = writerSwitches.first else {
                continue
            }

            // The report puts the blamed node before the finding: `n0` + `and n1 both change …`.
            return second.call.mistake(
                .divergentReplicas, of: first.node,
                "and \(second.node) both change key \(first.key), each on its own: no write waits "
                    + "for another node or a service",
                shownBy: [first.call.request, second.call.request],
                advice: "This consistency model needs one order of a key's writes. Ask the key's "
                    + "owner, a majority or lin-kv before you answer.")
        }
        return nil
    }

    /// True if clients saw changes in different orders, or too late, and the workload's consistency
    /// model forbids that. The strings are the checker's names for such anomalies.
    private var isOrderingAnomaly: Bool {
        findings.anomalies.filter(\.isForbidden).map(\.type).contains { type in
            type == "nonlinearizable" || type == "incompatible-order" || type.hasSuffix("-realtime")
        }
    }

    // MARK: Reads from a stale copy

    private struct OutdatedRead {
        let read: KeyOperation
        let missedChange: KeyOperation
    }

    /// Finds nodes that coordinate changes, but serve reads from a local copy: `n1 answered a read
    /// of key 7 from a copy of its own, without waiting for anybody. It was stale: 4 had been
    /// written 31 ms before`.
    ///
    /// - Symptom: clients saw changes in different orders, or too late, although the nodes send
    ///   messages to each other or to a service.
    /// - Evidence: a read that was not coordinated missed a completed change.
    /// - Ruled out: in the three numbered cases below.
    func findStaleLocalRead() -> Mistake? {
        guard isOrderingAnomaly, !nonClientMessages.isEmpty else { return nil }

        var outdated: [OutdatedRead] = []
        for read in keyOperations.reads.prefix(Self.maxSearchedReads) {
            guard let change = change(missedBy: read) else { continue }
            outdated.append(OutdatedRead(read: read, missedChange: change))
        }

        // 1. A coordinated read was stale too, so local copies do not explain it. The read must be
        // the node's only open request, or else the messages during it may serve another request.
        let isCoordinatedReadStale = outdated.contains {
            hasCoordinated(during: $0.read.call) && isOnlyOpenRequest($0.read.call.request)
        }
        if isCoordinatedReadStale { return nil }

        // 2. A node with a stale read does not coordinate all its changes either.
        let localWriters = nodesWithUncoordinatedChanges
        if outdated.contains(where: { localWriters.contains($0.read.node) }) { return nil }

        // 3. No read ever shows the missed change. It may have been lost, which is another mistake.
        let example = outdated.first {
            !hasCoordinated(during: $0.read.call) && isShownByAnyRead($0.missedChange)
        }
        guard let example else { return nil }

        let read = example.read
        let missed = example.missedChange
        let age = read.call.request.sentAt - missed.call.answer.sentAt
        return read.call.mistake(
            .staleCopy,
            "answered a read of key \(read.key) from a copy of its own, without waiting for "
                + "anybody. It was stale: \(missed.value) had been written "
                + "\(age.millisecondsText) before",
            shownBy: [missed.call.request, read.call.answer],
            advice: "Send reads the same way as writes: to the key's owner, a majority or lin-kv.")
    }

    var isListAppendWorkload: Bool { workload.transactionStepNames.contains("append") }

    /// Returns a change that proves a read stale: it completed before the read began, and replaced
    /// or extended the value that was read.
    ///
    /// If `write 3`, `write 4` and a read of 3 follow each other, the read has missed `write 4`.
    private func change(missedBy read: KeyOperation) -> KeyOperation? {
        // Take the changes that began before the read ended. `changes(of:before:)` may also return
        // a few that began just after that, hence the filter.
        let past = keyOperations.changes(of: read.key, before: read.end)
            .filter { $0.start < read.end }
        if isListAppendWorkload {
            // A list must contain every element whose append had completed before the read.
            return past.first { $0.end < read.start && !read.value.arrayOrEmpty.contains($0.value) }
        }

        // A change with an unknown outcome may have written the value at any later time.
        let indeterminate = keyOperations.indeterminateChanges[read.key] ?? []
        if indeterminate.contains(where: { $0.start < read.end && $0.value == read.value }) {
            return nil
        }

        // The missed change must follow every write of the value that was read.
        let writesOfValue = past.filter { $0.value == read.value }
        guard let lastWritten = writesOfValue.map(\.end).max() else { return nil }
        return past.first { $0.start > lastWritten && $0.end < read.start }
    }

    private var nodesWithUncoordinatedChanges: Set<String> {
        let allChanges = keyOperations.changes.values.joined()
        return Set(allChanges.filter { !hasCoordinated(during: $0.call) }.map(\.node))
    }

    /// Returns true if some read shows the value of `change`, which therefore was not lost.
    private func isShownByAnyRead(_ change: KeyOperation) -> Bool {
        keyOperations.reads.contains { read in
            guard read.key == change.key, read.end > change.start else { return false }
            return read.value == change.value || read.value.arrayOrEmpty.contains(change.value)
        }
    }
}

extension KeyOperation {
    /// Returns true if this is a `cas` that changed `oldValue` to another value.
    fileprivate func replaces(_ oldValue: JSONValue) -> Bool {
        expected == oldValue && value != oldValue
    }
}

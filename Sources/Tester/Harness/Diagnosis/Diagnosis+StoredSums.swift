import Checkers
import Engine
import Maelstrom
import Text

/// Observations on a wrong counter that nodes keep in a service.
extension Diagnosis {
    /// Returns the first wrong change; nil if the final values are right.
    func observationOfWrongChange(in stored: StoredCounter, _ sum: CounterFailure) -> Observation? {
        guard sum.deviation(of: stored.total) != 0 else { return nil }
        return observationOfLostData() ?? unusualChange(stored, sum) ?? unusualAdd(stored, sum)
            ?? firstMismatch(stored, sum)
    }

    func observationOfStoredValues(_ stored: StoredCounter, _ sum: CounterFailure) -> Observation {
        let changes = Dictionary(
            grouping: stored.accesses.filter(\.isAcceptedChange), by: \.storeKey)
        let lines = stored.cells.prefix(5).map { cell in
            let writers = Set((changes[cell] ?? []).map(\.node))
            let only = writers.count == 1 && stored.cells.count > 1 ? writers.first : nil
            return "\(cell.key.abridged) is \(stored.values[cell] ?? 0)"
                + (only.map { ", written only by \($0), whose clients added \(sum.total(at: $0))" }
                    ?? "")
        }
        let stores = Set(stored.cells.map(\.store)).sorted().joined(separator: " and ")
        let subject =
            stored.cells.count == 1
            ? "the last value written to \(stored.cells[0].key.abridged) in \(stores) is"
            : "the last values written to \(stored.cells.count) keys in \(stores) add up to"
        return Observation(
            .wrongResult, at: stored.accesses.last?.request.time ?? .zero,
            "\(subject) \(stored.total), which is \(sum.describeDeviation(of: stored.total)) as the sum",
            evidence: stored.cells.count == 1 ? [] : lines)
    }

    /// The node's last answered read of each key before a wrong read, and its reads since that
    /// request that the reply did not wait for.
    func observationOfStoreReads(for read: CounterFailure.Read, _ stored: StoredCounter)
        -> Observation
    {
        let call = read.call
        let reads = stored.reads(for: call).compactMap(\.last)
        let open = nonClientMessages.filter {
            $0.sender == read.node && $0.type == "read" && !isNode($0.destination)
                && $0.sendOrder > call.start
                && trafficLog.answer(to: $0)?.arrivalOrder ?? .max > call.end
        }
        let unread = stored.cells.first { cell in
            !reads.contains { $0.storeKey == cell } && !open.contains { $0.body["key"] == cell.key }
        }
        let lines =
            reads.map(\.line)
            + open.map { request in
                "\(request.sentAt.secondsText)  \(read.node) asks \(request.destination): "
                    + "\(request.body.bodySummary) "
                    + (request.sendOrder < call.end
                        ? "→ no reply yet when \(read.node) answered"
                        : "(after \(read.node) had answered)")
            }
        let subject = lines.count > Self.maxReads ? "Some of its" : "Its"
        return Observation(
            .wrongResult, at: call.answer.sentAt,
            "\(read.node) answered \(read.value) at \(call.answer.sentAt.secondsText)"
                + (unread.map { ", and had never read \($0.key.abridged)" } ?? "")
                + (lines.isEmpty ? "" : ". \(subject) last reads from the service were these"),
            evidence: lines.suffix(Self.maxReads))
    }

    private static let maxReads = 10

    /// The first acknowledged add without exactly one accepted change, if most have one.
    private func unusualAdd(_ stored: StoredCounter, _ sum: CounterFailure) -> Observation? {
        let counted = sum.allAdds.filter { $0.isAcknowledged && $0.delta != 0 }.compactMap { add in
            let rivals = (sum.adds[add.node] ?? []).between(-1, and: add.end, by: \.start)
                .suffix(200).count { $0.delta == add.delta && $0.end > add.start }
            let count = nodeStoreAccesses(during: add).count {
                $0.isAcceptedChange && $0.difference == add.delta
            }
            return rivals > 1 && count > 0 ? nil : (add: add, count: count)
        }
        let usualCount = counted.count { $0.count == 1 }
        guard 2 * usualCount > counted.count,
            let (add, count) = counted.first(where: { $0.count != 1 }), let answer = add.answer
        else { return nil }
        return observation(
            "While \(add.node) handled an add of \(add.delta), the service accepted "
                + "\(count.withNoun("change")) by \(add.delta) from it; for \(usualCount) other adds it "
                + "accepted exactly one", of: [CompletedCall(request: add.request, answer: answer)])
    }

    /// A change that decreases a grow-only counter, or that matches no delta although nearly all
    /// other changes do.
    private func unusualChange(_ stored: StoredCounter, _ sum: CounterFailure) -> Observation? {
        let changes = stored.changes
        var odd = changes.filter { change in
            !sum.openAdds(of: change.node, at: change.request.sendOrder)
                .contains { $0.delta == change.difference }
        }
        if odd.count * 5 > changes.count {
            odd = sum.isGrowOnly ? changes.filter { $0.difference ?? 0 < 0 } : []
        }
        // A later write may have repaired an earlier one.
        let last = odd.last { change in
            changes.last { $0.storeKey == change.storeKey }?.request.sendOrder
                == change.request.sendOrder
        }
        guard let change = last ?? odd.first, let difference = change.difference else { return nil }
        let before = changes.last {
            $0.storeKey == change.storeKey
                && $0.request.arrivalOrder ?? 0 < change.request.arrivalOrder ?? 0
        }
        return Observation(
            .wrongResult, at: change.request.time,
            "\(change.node) changed \(change.key.abridged) by \(difference), which was not the "
                + "delta of any of its open adds",
            evidence: [before, change].compactMap { $0?.line })
    }

    /// The first change by which a node departs from the sum of its clients' adds. A node may batch
    /// several adds into one change.
    private func firstMismatch(_ stored: StoredCounter, _ sum: CounterFailure) -> Observation? {
        let byNode = Dictionary(grouping: stored.changes, by: \.node)
        for node in nodeNames {
            let changes = byNode[node] ?? []
            let total = changes.reduce(0) { $0 &+ ($1.difference ?? 0) }
            guard total != sum.total(at: node) else { continue }
            var rest = (sum.adds[node] ?? []).filter { $0.delta != 0 }[...]
            var (matched, odd) = (StoreAccess?.none, StoreAccess?.none)
            for change in changes {
                var (count, collected) = (Int?.none, 0)
                for (index, add) in rest.prefix(while: { $0.start < change.request.sendOrder })
                    .enumerated()
                {
                    collected += add.delta
                    if collected == change.difference { count = index + 1 }
                }
                guard let count else {
                    odd = change
                    break
                }
                (rest, matched) = (rest.dropFirst(count), change)
            }
            let adds = rest.prefix { $0.start < odd?.request.sendOrder ?? .max }
            let steps =
                [matched, odd].compactMap { $0.map { ($0.request.arrivalOrder ?? 0, $0.line) } }
                + adds.prefix(6).map {
                    ($0.start, "\($0.request.time.secondsText)  \($0.request.line)")
                }
            let pending = adds.reduce(0) { $0 + $1.delta }
            return Observation(
                .wrongResult, at: odd?.request.time ?? .zero,
                "The changes that \(node) made there add up to \(total), and its clients added "
                    + "\(sum.total(at: node)). "
                    + (odd.map {
                        "The first that does not match is by \($0.difference ?? 0), when "
                            + "\(adds.count.withNoun("add")) with a sum of \(pending) had not been stored"
                    } ?? "No change followed its last \(adds.count.withNoun("add"))"),
                evidence: steps.sorted { $0.0 < $1.0 }.map(\.1))
        }
        return nil
    }
}

import Checkers
import Engine
import Maelstrom
import Text

/// Mistakes of nodes that send each other their sums or deltas.
///
/// Each rule needs a `CounterModel` that reproduces every read of every node with a wrong final
/// read.
extension Diagnosis {
    /// Deltas that were sent once, and lost.
    func findLostDeltas() -> Mistake? {
        guard let sum = counterFailure, let model = fitCounterModel(.adding) else { return nil }
        var first: (node: String, lost: [CounterModel.Update], amount: Int)?
        for read in sum.wrongReads {
            let all = counterUpdates[read.node] ?? []
            let total = { (updates: [CounterModel.Update]) in
                updates.flatMap(model.entries).reduce(0) { $0 &+ $1.number }
            }
            let lost = all.filter { $0.message.dropReason != nil && !model.entries(of: $0).isEmpty }
            // With a retry, the messages would carry more than clients have added.
            let others = nodeNames.filter { $0 != read.node }.map(sum.total).reduce(0, +)
            guard total(all) == others, sum.deviation(of: read.value &+ total(lost)) == 0 else {
                return nil
            }
            first = first ?? (read.node, lost, total(lost))
        }
        guard let (node, lost, amount) = first, let message = lost.first?.message else {
            return nil
        }
        return Mistake(
            .noRetry, of: Mistake.allNodes, at: message.sentAt,
            "send each delta only once: \(lost.count.withNoun("message")) to \(node) got lost, whose "
                + "deltas make up the \(amount) that its final read lacks",
            evidence: [traceLine(of: message)],
            advice: "Send each node's whole sum periodically. Or retry each delta until it is "
                + "acknowledged, with an identifier by which the receiver drops duplicates.")
    }

    /// An older sum that arrived after the newest one.
    func findReorderedSums() -> Mistake? {
        guard let model = fitCounterModel(.replacing),
            let (node, old, right) = displacedTotal(model),
            old.message.sendOrder < right.message.sendOrder
        else { return nil }
        return Mistake(
            .miscount, of: node, at: old.message.time,
            "took an old sum of \(old.owner) for the newest, because it came after a newer one",
            evidence: [right.message, old.message].map(traceLine),
            advice: "Give each sum a version number, and ignore those that are older than the "
                + "one that is there.")
    }

    /// Nodes that merge sums by taking the maximum, although sums can decrease.
    func findMergeByMaximum() -> Mistake? {
        guard let sum = counterFailure, let node = sum.wrongReads.first?.node,
            sum.wrongReads.allSatisfy({ sum.deviation(of: $0.value) > 0 }),
            let model = fitCounterModel(.maximum)
        else { return nil }
        let own = (counterUpdates[node] ?? []).filter { $0.message.arrivalOrder != nil }.flatMap {
            update in
            model.entries(of: update).filter { $0.owner == update.message.source }
                .map { Total(message: update.message, owner: $0.owner, number: $0.number) }
        }
        // The field must not be a sum of positive deltas: it decreases, or undoes the node's own
        // adds.
        let falls = nodeNames.lazy.compactMap { owner in
            let totals = own.filter { $0.owner == owner }
            return zip(totals, totals.dropFirst()).first { $1.number < $0.number }
        }
        let shown = falls.first.map { [$0, $1] } ?? (model.mergesOwnEntry ? own.suffix(1) : [])
        guard !sum.isGrowOnly, let last = shown.last else { return nil }
        return Mistake(
            .miscount, of: node, at: last.message.time,
            "keeps the largest sum that it has heard of each node, so that negative numbers are "
                + "missing", evidence: shown.map(\.message).map(traceLine),
            advice: "Keep two sums for each node, of positive and of negative deltas: the size of "
                + "each only grows.")
    }

    /// Running totals that are added up as if they were deltas.
    func findDoubleCounting() -> Mistake? {
        guard let sum = counterFailure, let model = fitCounterModel(.adding),
            let read = sum.wrongReads.first,
            !sum.isGrowOnly || sum.wrongReads.allSatisfy({ sum.deviation(of: $0.value) > 0 }),
            let totals = runningTotals(at: read.node, model), let last = totals.last,
            // A retried delta is not a total.
            totals.contains(where: { total in
                total.number != 0
                    && sum.adds[total.owner]?.allSatisfy { $0.delta != total.number } == true
            })
        else { return nil }
        let count = totals.count { $0.owner == last.owner }
        return Mistake(
            .miscount, of: read.node, at: last.message.time,
            "adds the sum of \(last.owner) again each time that it comes, \(count.times) in all",
            evidence: [traceLine(of: last.message)],
            advice: "Keep the latest sum of each node, and add these up only to answer.")
    }

    /// A node's sum in a message that has arrived.
    private struct Total {
        let message: Message
        let owner: String
        let number: Int
    }

    /// Returns the model with this merge rule that reproduces all reads of the nodes whose final
    /// read is wrong.
    func fitCounterModel(_ mergeRule: CounterModel.MergeRule) -> CounterModel? {
        guard let sum = counterFailure, storeAccesses.isEmpty else { return nil }
        let nodes = Set(sum.wrongReads.map(\.node))
        let fields = Set(counterUpdates.values.joined().flatMap { $0.entries.map(\.field) })
        let ways = [(false, true), (true, true), (false, false), (true, false)]
        let models = fields.sorted().prefix(8).flatMap { field in
            ways.prefix(mergeRule == .maximum ? 4 : 1).map {
                CounterModel(
                    mergeRule: mergeRule, field: field, mergesOwnEntry: $0, startsAtZero: $1)
            }
        }
        return models.first { model in
            nodes.allSatisfy { model.explainsReads(of: $0, in: sum, counterUpdates[$0] ?? []) }
        }
    }

    /// Returns the numbers that have reached a node, in order; nil unless each was the sum of its
    /// owner's adds at some time.
    private func runningTotals(at node: String, _ model: CounterModel) -> [Total]? {
        let sums = (counterFailure?.adds ?? [:]).mapValues { adds in
            Set(adds.reduce(into: [0]) { $0.append($0[$0.count - 1] + $1.delta) })
        }
        let totals = (counterUpdates[node] ?? []).filter { $0.message.arrivalOrder != nil }
            .sorted { $0.message.arrivalOrder ?? 0 < $1.message.arrivalOrder ?? 0 }.flatMap {
                update in
                model.entries(of: update).map {
                    Total(message: update.message, owner: $0.owner, number: $0.number)
                }
            }
        return totals.allSatisfy { (sums[$0.owner] ?? [0]).contains($0.number) } ? totals : nil
    }

    /// Returns a stale sum that a node has kept although its owner's final sum had arrived too. Nil
    /// unless such sums account for every wrong final read.
    private func displacedTotal(_ model: CounterModel) -> (node: String, old: Total, right: Total)?
    {
        guard let sum = counterFailure else { return nil }
        var first: (node: String, old: Total, right: Total)?
        for read in sum.wrongReads {
            guard let totals = runningTotals(at: read.node, model) else { return nil }
            var corrected = read.value
            for owner in nodeNames where owner != read.node {
                let heard = totals.filter {
                    $0.owner == owner && $0.message.arrivalOrder ?? 0 < read.call.start
                }
                let kept = heard.last?.number ?? 0
                guard kept != sum.total(at: owner) else { continue }
                // An equal sum from before the last add is not the final one.
                let lastAdd = sum.adds[owner]?.last { $0.delta != 0 }?.start ?? 0
                guard
                    let right = heard.last(where: {
                        $0.number == sum.total(at: owner) && $0.message.sendOrder > lastAdd
                    })
                else { return nil }
                corrected &+= right.number &- kept
                if first == nil, let old = heard.last(where: { $0.number == kept }) {
                    first = (read.node, old, right)
                }
            }
            guard sum.deviation(of: corrected) == 0 else { return nil }
        }
        return first
    }
}

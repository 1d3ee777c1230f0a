import Checkers
import Engine
import Maelstrom
import Text

/// Rules that explain a wrong counter whose nodes send each other their sums or deltas.
///
/// A client's add has a *delta*. A node's *sum* is the total of its own clients' deltas, which it
/// may send as `{"type":"sum","sum":7}`. Its *final sum* is its sum after all adds. Such a message
/// is an *update*, and each number in it is an *entry*, whose *owner* is the node that it counts.
///
/// The code of a node is unknown, so each rule first needs a `CounterModel` that reproduces every
/// read of every node with a wrong final read. The model is `adding` if nodes add up the numbers
/// that they get, and `replacing` if they keep the latest of each owner.
///
/// Each rule's comment ends with an example of its finding.
extension Diagnosis {
    private struct ReceivedSum {
        let message: Message
        let owner: String
        let number: Int
    }

    // MARK: Lost deltas

    /// Finds deltas that were sent once, and lost.
    ///
    /// - Symptom: a node with a wrong final read has missed updates that the network dropped.
    /// - Evidence: each wrong final read would be right with the deltas in those updates.
    /// - Ruled out: if the updates to such a node do not add up to the other nodes' final sums, as
    ///   after a retry.
    ///
    ///     The nodes send each delta only once: 4 messages to n1 got lost, whose deltas make up the
    ///     9 that its final read lacks
    func findLostDeltas() -> Mistake? {
        guard let failure = counterFailure, let model = fitCounterModel(.adding) else { return nil }

        func total(of updates: [CounterModel.Update]) -> Int {
            updates.flatMap(model.entries(of:)).reduce(0) { $0 &+ $1.number }
        }
        func lostUpdates(to node: String) -> [CounterModel.Update] {
            (counterUpdates[node] ?? []).filter {
                $0.message.dropReason != nil && !model.entries(of: $0).isEmpty
            }
        }

        for read in failure.wrongReads {
            let corrected = read.value &+ total(of: lostUpdates(to: read.node))
            let isExplainedByLosses = failure.isAcceptable(corrected)

            // With a retry, the messages would carry some deltas twice.
            let otherNodes = nodeNames.filter { $0 != read.node }
            let addedElsewhere = otherNodes.map(failure.total(at:)).reduce(0, +)
            let isEachSentOnce = total(of: counterUpdates[read.node] ?? []) == addedElsewhere
            guard isExplainedByLosses, isEachSentOnce else { return nil }
        }

        guard let node = failure.wrongReads.first?.node else { return nil }
        let lost = lostUpdates(to: node)
        guard let message = lost.first?.message else { return nil }
        return Mistake(
            .noRetry, of: Mistake.allNodes, at: message.sentAt,
            "send each delta only once: \(lost.count.withNoun("message")) to \(node) got lost, "
                + "whose deltas make up the \(total(of: lost)) that its final read lacks",
            evidence: [traceLine(of: message)],
            advice: "Send each node's whole sum periodically. Or retry each delta until it is "
                + "acknowledged, with an identifier by which the receiver drops duplicates.")
    }

    // MARK: Reordered sums

    /// A stale sum that a node has `kept`, although its owner's final sum (`newest`) had arrived.
    private struct DisplacedSum {
        let node: String
        let kept: ReceivedSum
        let newest: ReceivedSum
    }

    /// Finds an older sum that arrived after the newest one, and replaced it.
    ///
    /// - Symptom: the last sum that a node got from an owner is not the owner's final sum.
    /// - Evidence: each wrong final read would be right with the owners' final sums.
    /// - Ruled out: if a final sum had not arrived, or was sent before the sum that replaced it.
    ///
    ///     n1 took an old sum of n0 for the newest, because it came after a newer one
    func findReorderedSums() -> Mistake? {
        guard let failure = counterFailure, let model = fitCounterModel(.replacing),
            let displaced = firstDisplacedSum(failure, model)
        else { return nil }

        let kept = displaced.kept
        let wasKeptSumSentEarlier = kept.message.sendOrder < displaced.newest.message.sendOrder
        guard wasKeptSumSentEarlier else { return nil }
        return Mistake(
            .miscount, of: displaced.node, at: kept.message.time,
            "took an old sum of \(kept.owner) for the newest, because it came after a newer one",
            evidence: [displaced.newest.message, kept.message].map(traceLine),
            advice: "Give each sum a version number, and ignore those that are older than the "
                + "one that is there.")
    }

    /// Returns the first displaced sum; nil unless displaced sums account for every wrong final
    /// read.
    private func firstDisplacedSum(_ failure: CounterFailure, _ model: CounterModel)
        -> DisplacedSum?
    {
        var first: DisplacedSum?
        for read in failure.wrongReads {
            guard let displaced = displacedSums(before: read, failure, model) else { return nil }

            var corrected = read.value
            for sum in displaced { corrected &+= sum.newest.number &- sum.kept.number }
            guard failure.isAcceptable(corrected) else { return nil }

            if first == nil { first = displaced.first }
        }
        return first
    }

    /// Returns the stale sums that a node held at `read`, at most one for each owner; nil if an
    /// owner's final sum had not arrived, or if a received number never was its owner's sum.
    private func displacedSums(
        before read: CounterFailure.Read, _ failure: CounterFailure, _ model: CounterModel
    ) -> [DisplacedSum]? {
        guard let sums = runningSums(at: read.node, failure, model) else { return nil }
        let beforeRead = sums.filter { ($0.message.arrivalOrder ?? 0) < read.call.start }

        var displaced: [DisplacedSum] = []
        for owner in nodeNames where owner != read.node {
            let received = beforeRead.filter { $0.owner == owner }
            // Each sum replaces the one before, so the node keeps the last to arrive, or else 0.
            let kept = received.last
            let finalSum = failure.total(at: owner)
            let isUpToDate = (kept?.number ?? 0) == finalSum
            if isUpToDate { continue }

            // Find the message with the final sum. With the deltas 5, -2, 2 the sum is 5 twice, and
            // only a 5 that was sent after the last add is final.
            let lastAddPosition = failure.addsByNode[owner]?.last { $0.delta != 0 }?.start ?? 0
            let newest = received.last {
                $0.number == finalSum && $0.message.sendOrder > lastAddPosition
            }
            guard let newest, let kept else { return nil }
            displaced.append(DisplacedSum(node: read.node, kept: kept, newest: newest))
        }
        return displaced
    }

    // MARK: Merging by the maximum

    /// Finds nodes that merge sums by taking the maximum, although sums can decrease.
    ///
    /// - Symptom: every wrong final read is too high.
    /// - Evidence: an owner has sent a smaller sum after a larger one. Or the node applies the
    ///   maximum to its own sum too.
    /// - Ruled out: if no delta is negative.
    ///
    ///     n0 keeps the largest sum that it has heard of each node, so that negative numbers are
    ///     missing
    func findMergeByMaximum() -> Mistake? {
        guard let failure = counterFailure, let node = failure.wrongReads.first?.node,
            failure.areWrongReadsAllTooHigh, let model = fitCounterModel(.maximum)
        else { return nil }

        // The maximum is right for a number that only grows, such as a sum of positive deltas. So
        // look for a decrease in the sums that came straight from their owners.
        let fromOwners = receivedSums(in: arrivedUpdates(at: node), model).filter {
            $0.owner == $0.message.source
        }
        let evidence: [ReceivedSum]
        if let decrease = firstDecrease(in: fromOwners) {
            evidence = decrease
        } else if model.mergesOwnEntry {
            // The node also takes the maximum with what others say about its own sum, which undoes
            // its own negative adds. No message shows that, so show the last sum that it got.
            evidence = fromOwners.suffix(1)
        } else {
            return nil
        }
        guard let last = evidence.last, !failure.isGrowOnly else { return nil }

        return Mistake(
            .miscount, of: node, at: last.message.time,
            "keeps the largest sum that it has heard of each node, so that negative numbers are "
                + "missing",
            evidence: evidence.map(\.message).map(traceLine),
            advice: "Keep two sums for each node, of positive and of negative deltas: the size of "
                + "each only grows.")
    }

    /// Returns two successive sums of one owner, the second of which is smaller; nil if there are
    /// none.
    private func firstDecrease(in sums: [ReceivedSum]) -> [ReceivedSum]? {
        for owner in nodeNames {
            let ofOwner = sums.filter { $0.owner == owner }
            for (earlier, later) in zip(ofOwner, ofOwner.dropFirst()) {
                if later.number < earlier.number { return [earlier, later] }
            }
        }
        return nil
    }

    // MARK: Double counting

    /// Finds running sums that are added up as if they were deltas.
    ///
    /// - Symptom: final reads are wrong; if no delta is negative, all of those are too high.
    /// - Evidence: each number that the node has received was its owner's sum at some time.
    /// - Ruled out: if all of these numbers could be deltas too.
    ///
    ///     n0 adds the sum of n1 again each time that it comes, 20 times in all
    func findDoubleCounting() -> Mistake? {
        guard let failure = counterFailure, let model = fitCounterModel(.adding),
            let node = failure.wrongReads.first?.node
        else { return nil }
        if failure.isGrowOnly && !failure.areWrongReadsAllTooHigh { return nil }

        guard let sums = runningSums(at: node, failure, model), let last = sums.last else {
            return nil
        }

        // A number that equals one of its owner's deltas may be a retried delta, and 0 proves
        // nothing. So at least one number must be neither.
        func cannotBeDelta(_ sum: ReceivedSum) -> Bool {
            guard sum.number != 0, let adds = failure.addsByNode[sum.owner] else { return false }
            return !adds.contains { $0.delta == sum.number }
        }
        guard sums.contains(where: cannotBeDelta) else { return nil }

        let count = sums.count { $0.owner == last.owner }
        return Mistake(
            .miscount, of: node, at: last.message.time,
            "adds the sum of \(last.owner) again each time that it comes, \(count.times) in all",
            evidence: [traceLine(of: last.message)],
            advice: "Keep the latest sum of each node, and add these up only to answer.")
    }

    // MARK: Models

    /// Returns the model with this merge rule that reproduces all reads of the nodes whose final
    /// read is wrong; nil if there is none, or if the nodes use a key-value service.
    func fitCounterModel(_ mergeRule: CounterModel.MergeRule) -> CounterModel? {
        guard let failure = counterFailure, storeAccesses.isEmpty else { return nil }

        let wrongNodes = Set(failure.wrongReads.map(\.node))
        return candidateModels(mergeRule).first { model in
            wrongNodes.allSatisfy { node in
                model.explainsReads(of: node, in: failure, counterUpdates[node] ?? [])
            }
        }
    }

    /// Returns the models to try, for the first eight numeric fields in alphabetical order.
    private func candidateModels(_ mergeRule: CounterModel.MergeRule) -> [CounterModel] {
        let entries = counterUpdates.values.joined().flatMap(\.entries)
        let fields = Set(entries.map(\.field)).sorted().prefix(8)

        // Only the maximum is tried in variants: with and without an initial 0 for each owner, and
        // with and without merging what others say about the node's own sum.
        let hasVariants = mergeRule == .maximum
        let zeroChoices = hasVariants ? [true, false] : [true]
        let ownEntryChoices = hasVariants ? [false, true] : [false]

        var models: [CounterModel] = []
        for field in fields {
            for startsAtZero in zeroChoices {
                for mergesOwnEntry in ownEntryChoices {
                    models.append(
                        CounterModel(
                            mergeRule: mergeRule, field: field, mergesOwnEntry: mergesOwnEntry,
                            startsAtZero: startsAtZero))
                }
            }
        }
        return models
    }

    // MARK: The sums that a node has received

    /// Returns the messages of other nodes that have reached a node, in the order of sending.
    private func arrivedUpdates(at node: String) -> [CounterModel.Update] {
        (counterUpdates[node] ?? []).filter { $0.message.arrivalOrder != nil }
    }

    private func receivedSums(in updates: [CounterModel.Update], _ model: CounterModel)
        -> [ReceivedSum]
    {
        updates.flatMap { update in
            model.entries(of: update).map { entry in
                ReceivedSum(message: update.message, owner: entry.owner, number: entry.number)
            }
        }
    }

    /// Returns the numbers that have reached a node, in the order of their arrival; nil unless each
    /// was the sum of its owner's adds at some time.
    private func runningSums(at node: String, _ failure: CounterFailure, _ model: CounterModel)
        -> [ReceivedSum]?
    {
        let updates = arrivedUpdates(at: node).sorted {
            ($0.message.arrivalOrder ?? 0) < ($1.message.arrivalOrder ?? 0)
        }
        let sums = receivedSums(in: updates, model)

        let possibleSums = failure.addsByNode.mapValues(Self.prefixSums)
        let areAllPossible = sums.allSatisfy { (possibleSums[$0.owner] ?? [0]).contains($0.number) }
        return areAllPossible ? sums : nil
    }

    /// Returns every value that a sum takes: 0, 2 and 5 for the deltas 2 and 3.
    private static func prefixSums(of adds: [CounterFailure.Add]) -> Set<Int> {
        var sums: Set = [0]
        var sum = 0
        for add in adds {
            sum += add.delta
            sums.insert(sum)
        }
        return sums
    }
}

extension CounterFailure {
    fileprivate func isAcceptable(_ sum: Int) -> Bool { deviation(of: sum) == 0 }

    fileprivate var areWrongReadsAllTooHigh: Bool {
        wrongReads.allSatisfy { deviation(of: $0.value) > 0 }
    }
}

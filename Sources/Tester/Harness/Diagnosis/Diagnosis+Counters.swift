import Checkers
import Engine
import Maelstrom
import Text

/// Observations on a counter whose final reads are wrong.
extension Diagnosis {
    func observationsOfCounter() -> [Observation] {
        guard let sum = counterFailure, let stored = storedCounter, let read = sum.wrongReads.first
        else {
            return []
        }
        var found: [Observation?] = [finalReads(sum)]
        if !trafficLog.isComplete {
            found += [observationOfLostData(), messagesOfFinalRead(read)]
        } else if causeOfWrongResult() != nil {
            // The rule shows the messages that matter.
            if !stored.cells.isEmpty { found.append(observationOfStoredValues(stored, sum)) }
        } else if !stored.cells.isEmpty {
            found += [
                observationOfStoredValues(stored, sum),
                observationOfWrongChange(in: stored, sum)
                    ?? observationOfStoreReads(for: read, stored),
            ]
        } else if !storeAccesses.isEmpty {
            found += [observationOfLostData(), messagesOfFinalRead(read)]
        } else {
            found += [
                addedNumbers(read, sum) ?? lastMessages(to: read, sum),
                repeatedDelta(to: read.node, sum) ?? impossibleRead(sum),
            ]
        }
        return found.compactMap(\.self)
    }

    // MARK: The final reads

    /// The error of each final read, and other numbers of the run that it equals.
    private func finalReads(_ sum: CounterFailure) -> Observation {
        let wrong = sum.wrongReads
        let errors = Set(wrong.map { sum.deviation(of: $0.value) })
        let direction =
            errors.count == 1
            ? sum.describeDeviation(of: wrong[0].value)
            : errors.allSatisfy { $0 < 0 }
                ? "too low" : errors.allSatisfy { $0 > 0 } ? "too high" : "too low or too high"
        var seen: Set<String> = []
        let lines = wrong.map { read in
            "\(read.node) read \(read.value), \(sum.describeDeviation(of: read.value))"
                + (trafficLog.isComplete ? "; \(comparison(of: read, sum))" : "")
                + (trafficLog.wasKilled(read.node, from: -1, to: read.call.end)
                    ? "; it was killed and restarted" : "")
        }
        return Observation(
            .wrongResult, at: wrong[0].call.answer.sentAt,
            "\(wrong.count) of \(sum.finalReads.count.withNoun("final read")) "
                + "\(wrong.count == 1 ? "is" : "are") \(direction)",
            evidence: Array(lines.filter { seen.insert($0).inserted }.prefix(5)))
    }

    /// Returns a quantity of the run that a read equals, if every wrong read equals the
    /// corresponding quantity; otherwise the node's own share of the sum.
    private func comparison(of read: CounterFailure.Read, _ sum: CounterFailure) -> String {
        let deltas = sum.allAdds.map(\.delta)
        let total = deltas.reduce(0, +)
        var numbers: [(name: String, value: (String) -> Int)] = [
            ("the sum of its own clients' adds", sum.total)
        ]
        // Small numbers are often equal by chance.
        if deltas.count >= 10
            && sum.wrongReads.contains(where: { sum.deviation(of: $0.value).magnitude >= 10 })
        {
            var fixed = [
                ("the number of adds", deltas.count),
                ("the sum of the positive deltas", deltas.filter { $0 > 0 }.reduce(0, +)),
                ("the sum of the deltas without their signs", deltas.map(abs).reduce(0, +)),
            ]
            if storeAccesses.isEmpty {
                fixed += nodeNames.map {
                    ("the sum without the adds at \($0)", total - sum.total(at: $0))
                }
            }
            fixed += (2...max(2, nodeNames.count)).map { ("\($0) times the sum", total * $0) }
            numbers += fixed.map { name, value in (name, { _ in value }) }
            numbers += [
                ("the sum with its own clients' adds twice", { total + sum.total(at: $0) }),
                ("the sum without its own clients' adds", { total - sum.total(at: $0) }),
            ]
        }
        let equal = numbers.first { number in
            sum.wrongReads.allSatisfy { $0.value == number.value($0.node) }
        }
        return equal.map { "that equals \($0.name)" }
            ?? "its own clients added \(sum.total(at: read.node))"
    }

    private func messagesOfFinalRead(_ read: CounterFailure.Read) -> Observation {
        observation("the first wrong final read was that of \(read.node)", of: [read.call])
    }

    // MARK: Nodes that send each other messages

    /// The first delta that a node sent to another more often than its clients had added it.
    private func repeatedDelta(to node: String, _ sum: CounterFailure) -> Observation? {
        guard let model = fitCounterModel(.adding) else { return nil }
        var sent: [String: [Int: [Message]]] = [:]
        for update in counterUpdates[node] ?? [] where update.message.arrivalOrder != nil {
            let message = update.message
            for entry in model.entries(of: update) where entry.number != 0 {
                let earlier = sent[entry.owner]?[entry.number] ?? []
                sent[entry.owner, default: [:]][entry.number] = earlier + [message]
                let count = (sum.adds[entry.owner] ?? []).count {
                    $0.delta == entry.number && $0.start < message.sendOrder
                }
                guard count > 0 else { return nil }
                guard earlier.count >= count else { continue }
                return Observation(
                    .wrongResult, at: message.sentAt,
                    "by \(message.sentAt.secondsText), the delta \(entry.number) of \(entry.owner) had "
                        + "been sent to \(node) \((earlier.count + 1).times), and clients had added "
                        + "it there \(count.times)",
                    evidence: (earlier.suffix(2) + [message]).map(traceLine))
            }
        }
        return nil
    }

    /// The field whose numbers, added up over all messages, give a node's reads.
    private func addedNumbers(_ read: CounterFailure.Read, _ sum: CounterFailure) -> Observation? {
        guard let model = fitCounterModel(.adding) else { return nil }
        let updates = (counterUpdates[read.node] ?? []).filter { !model.entries(of: $0).isEmpty }
        guard !updates.isEmpty else { return nil }
        let total = { (updates: [CounterModel.Update]) in
            updates.flatMap(model.entries).reduce(0) { $0 &+ $1.number }
        }
        let arrived = updates.filter { $0.message.arrivalOrder ?? .max < read.call.end }
        let lost = updates.filter { $0.message.dropReason != nil }
        let others = nodeNames.filter { $0 != read.node }.map(sum.total).reduce(0, +)
        let lostReplies = arrived.filter { trafficLog.answer(to: $0.message)?.dropReason != nil }
        return Observation(
            .wrongResult, at: read.call.answer.sentAt,
            "every read of \(read.node) equals its own clients' adds plus each \"\(model.field)\" "
                + "that had reached it",
            evidence: [
                "\(arrived.count.withNoun("message")) brought \(total(arrived)); the other nodes' "
                    + "clients added \(others)",
                lost.isEmpty
                    ? nil
                    : "lost on the way: \(lost.count.withNoun("message")) with \(total(lost))",
                lostReplies.isEmpty
                    ? nil
                    : "arrived, but the reply was lost: \(lostReplies.count.withNoun("message")) with "
                        + "\(total(lostReplies))",
            ].compactMap(\.self))
    }

    /// The first read that exceeds the node's own acknowledged adds plus all adds that may have
    /// reached the node.
    private func impossibleRead(_ sum: CounterFailure) -> Observation? {
        let adds = sum.allAdds
        let wrongNodes = Set(sum.wrongReads.map(\.node))
        let isGrowOnly = sum.isGrowOnly
        var previous: [String: CounterFailure.Read] = [:]
        for read in sum.reads.prefix(3_000) where wrongNodes.contains(read.node) {
            let before = previous.updateValue(read, forKey: read.node)
            var (low, high) = (0, 0)
            for add in adds.between(-1, and: read.call.end, by: \.start) {
                let isOwn = add.node == read.node && add.isAcknowledged && add.end < read.call.start
                if isOwn || add.delta < 0 { low += add.delta }
                if isOwn || add.delta > 0 { high += add.delta }
            }
            let fact: String
            if read.value > high {
                fact = "the adds until then allow at most \(high)"
            } else if isGrowOnly, let before, before.call.end < read.call.start,
                read.value < before.value
            {
                fact = "it had answered \(before.value) before"
            } else if read.value < low {
                fact = "the adds that it had acknowledged make at least \(low)"
            } else {
                continue
            }
            let start = before?.call.start ?? -1
            let arrivals = trafficLog.arrivals(at: read.node)
                .between(start, and: read.call.end) { $0.arrivalOrder ?? 0 }
                .filter { isNode($0.sender) || $0.type == "add" }
            let wasKilled = trafficLog.wasKilled(read.node, from: start, to: read.call.end)
            return Observation(
                .wrongResult, at: read.call.answer.sentAt,
                "at \(read.call.answer.sentAt.secondsText), \(read.node) answered a read with "
                    + "\(read.value), although \(fact). Since "
                    + (before.map { "its read of \($0.value)" } ?? "the start") + ", it had "
                    + (wasKilled ? "been killed and restarted, and " : "")
                    + "received \(arrivals.count.withNoun("message")) with adds or from nodes",
                evidence: arrivals.suffix(4).map { "\($0.time.secondsText)  \($0.line)" })
        }
        return nil
    }

    /// The last message from each other node to a node with a wrong final read.
    private func lastMessages(to read: CounterFailure.Read, _ sum: CounterFailure) -> Observation? {
        let all = (counterUpdates[read.node] ?? []).filter { $0.message.sendOrder < read.call.end }
        guard !peerMessages.isEmpty else { return nil }
        let lines = nodeNames.filter { $0 != read.node }.prefix(4).flatMap { peer in
            let own = all.filter { $0.message.source == peer }
            let sent = own.filter { !$0.entries.isEmpty }.map(\.message)
            let arrived = sent.filter { $0.arrivalOrder != nil }.max {
                $0.arrivalOrder ?? 0 < $1.arrivalOrder ?? 0
            }
            guard let last = sent.last ?? own.last?.message else {
                return ["\(peer), whose clients added \(sum.total(at: peer)), sent it nothing"]
            }
            let lastAdd = sum.adds[peer]?.last { $0.delta != 0 }?.request.time
            let isEarly = lastAdd.map { $0 > last.sentAt } ?? false
            return [
                traceLine(of: last) + "; \(peer)'s clients added \(sum.total(at: peer))"
                    + (isEarly ? ", the last at \(lastAdd?.secondsText ?? "")" : ""),
                arrived.flatMap {
                    $0.sendOrder == last.sendOrder
                        ? nil : traceLine(of: $0) + " (the last to arrive)"
                },
            ].compactMap(\.self)
        }
        let lostCount = all.count { $0.message.dropReason != nil }
        return Observation(
            .wrongResult, at: read.call.answer.sentAt,
            "other nodes sent \(read.node) \(all.count.withNoun("message")) before its final read, of "
                + "which \(lostCount == 0 ? "none" : "\(lostCount)") got lost. The last ones were these",
            evidence: lines)
    }
}

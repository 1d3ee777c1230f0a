import Checkers
import Engine
import Maelstrom
import Text

/// Observations on a counter whose final reads are wrong: facts that help to find the bug, without
/// naming a cause.
///
/// The first observation says how wrong the reads are, such as `2 of 3 final reads are too low`.
/// The others depend on where the nodes keep the sum: in a key-value service, or in their own
/// memory, with messages to each other.
extension Diagnosis {
    /// Returns the observations on a wrong counter; none for any other run.
    func observationsOfCounter() -> [Observation] {
        guard let counter = counterFailure, let stored = storedCounter,
            let read = counter.wrongReads.first
        else { return [] }

        let summary = summaryOfFinalReads(counter)
        let details = details(ofFirstWrongRead: read, counter, stored)
        return [summary] + details.compactMap(\.self)
    }

    /// Returns the observations that follow the summary, by the first case that applies:
    ///
    /// 1. The run was so long that its oldest messages were discarded: `generalDetails`, which need
    ///    only a part of the run.
    /// 2. The cause is known: only the stored sum, if any, because the report of the cause shows
    ///    the messages that matter.
    /// 3. The sum is in a service: the stored sum, and a wrong change of it. Without such a change,
    ///    what the node read from the service.
    /// 4. Nodes use a service, but no key looks like a sum: `generalDetails`.
    /// 5. Nodes use no service: the messages between them.
    private func details(
        ofFirstWrongRead read: CounterFailure.Read, _ counter: CounterFailure,
        _ stored: StoredCounter
    ) -> [Observation?] {
        guard trafficLog.isComplete else { return generalDetails(of: read) }

        let isSumInService = !stored.storeKeys.isEmpty
        let isCauseKnown = causeOfWrongResult() != nil
        if isCauseKnown {
            return isSumInService ? [observationOfStoredValues(stored, counter)] : []
        }

        if isSumInService {
            return [
                observationOfStoredValues(stored, counter),
                observationOfWrongChange(in: stored, counter)
                    ?? observationOfStoreReads(for: read, stored),
            ]
        }

        let usesService = !storeAccesses.isEmpty
        if usesService { return generalDetails(of: read) }

        return observationsOfPeerMessages(before: read, counter)
    }

    private func generalDetails(of read: CounterFailure.Read) -> [Observation?] {
        [
            observationOfLostData(),
            observation("the first wrong final read was that of \(read.node)", of: [read.call]),
        ]
    }

    // MARK: The final reads

    /// Returns how wrong the final reads are, with up to five distinct lines about them.
    ///
    ///     2 of 3 final reads are too low
    ///         n0 read 12, 30 too low; that equals the sum of its own clients' adds
    private func summaryOfFinalReads(_ counter: CounterFailure) -> Observation {
        let wrongReads = counter.wrongReads
        let verb = wrongReads.count == 1 ? "is" : "are"

        var seen: Set<String> = []
        let lines = wrongReads.map { line(aboutWrongRead: $0, counter) }
        let distinctLines = lines.filter { seen.insert($0).inserted }

        return Observation(
            .wrongResult, at: wrongReads[0].call.answer.sentAt,
            "\(wrongReads.count) of \(counter.finalReads.count.withNoun("final read")) \(verb) "
                + describeCommonError(counter),
            evidence: Array(distinctLines.prefix(5)))
    }

    /// Returns the deviation that all wrong reads have in common: `3 too low`, or just `too low`.
    private func describeCommonError(_ counter: CounterFailure) -> String {
        let wrongReads = counter.wrongReads
        let deviations = Set(wrongReads.map { counter.deviation(of: $0.value) })
        if deviations.count == 1 { return counter.describeDeviation(of: wrongReads[0].value) }
        if deviations.allSatisfy({ $0 < 0 }) { return "too low" }
        if deviations.allSatisfy({ $0 > 0 }) { return "too high" }
        return "too low or too high"
    }

    /// Returns a line such as `n0 read 12, 30 too low; its own clients added 9`.
    private func line(aboutWrongRead read: CounterFailure.Read, _ counter: CounterFailure) -> String
    {
        var line = "\(read.node) read \(read.value), \(counter.describeDeviation(of: read.value))"

        // The sums of adds are known only if no message has been discarded from the log.
        if trafficLog.isComplete {
            if let quantity = quantityThatAllWrongReadsEqual(counter) {
                line += "; that equals \(quantity.name)"
            } else {
                line += "; its own clients added \(counter.total(at: read.node))"
            }
        }
        if trafficLog.wasKilled(read.node, from: TrafficLog.positionBeforeStart, to: read.call.end)
        {
            line += "; it was killed and restarted"
        }
        return line
    }

    private func quantityThatAllWrongReadsEqual(_ counter: CounterFailure) -> Quantity? {
        let wrongReads = counter.wrongReads
        let deltas = counter.allAdds.map(\.delta)
        let total = deltas.reduce(0, +)
        var candidates = [Quantity("the sum of its own clients' adds", atNode: counter.total)]

        // Small numbers match by chance, so the others need at least 10 adds and an error of 10.
        let hasLargeError = wrongReads.contains { counter.deviation(of: $0.value).magnitude >= 10 }
        if deltas.count >= 10 && hasLargeError {
            candidates += miscalculations(of: total, from: deltas, counter)
        }

        return candidates.first { quantity in
            wrongReads.allSatisfy { $0.value == quantity.valueAtNode($0.node) }
        }
    }

    /// Returns the results that a faulty node may compute instead of the `total` of all `deltas`.
    private func miscalculations(
        of total: Int, from deltas: [Int], _ counter: CounterFailure
    ) -> [Quantity] {
        var results = [
            Quantity("the number of adds", deltas.count),
            Quantity("the sum of the positive deltas", deltas.filter { $0 > 0 }.reduce(0, +)),
            Quantity("the sum of the deltas without their signs", deltas.map(abs).reduce(0, +)),
        ]
        let isSumInMemory = storeAccesses.isEmpty
        if isSumInMemory {
            results += nodeNames.map { node in
                Quantity("the sum without the adds at \(node)", total - counter.total(at: node))
            }
        }
        for factor in 2...max(2, nodeNames.count) {
            results.append(Quantity("\(factor) times the sum", total * factor))
        }
        results += [
            Quantity("the sum with its own clients' adds twice") { total + counter.total(at: $0) },
            Quantity("the sum without its own clients' adds") { total - counter.total(at: $0) },
        ]
        return results
    }
}

/// A number of the run that a wrong read may equal, such as the number of adds.
private struct Quantity {
    let name: String
    let valueAtNode: (String) -> Int

    init(_ name: String, atNode valueAtNode: @escaping (String) -> Int) {
        self.name = name
        self.valueAtNode = valueAtNode
    }

    init(_ name: String, _ value: Int) { self.init(name) { _ in value } }
}

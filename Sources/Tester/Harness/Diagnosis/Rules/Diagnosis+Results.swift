import Checkers
import Engine
import Maelstrom
import Text
import Workloads

/// Observations about a wrong sum, identifier, offset, register or transaction.
///
/// A checker sees only the history. These observations add what the nodes did meanwhile, such as `2
/// operations of the first anomaly overlap in time, at n0 and n1`.
extension Diagnosis {
    /// Returns the facts around the first wrong result; none if the results are right.
    func observationsOfResults() -> [Observation] {
        guard findings.validity != .valid else { return [] }
        if workload.kind == .counter { return observationsOfCounter() }
        guard let anomaly = findings.worstForbiddenAnomaly else { return [] }

        // Without keys, the results that remain to be explained are generated identifiers.
        guard workload.hasKeys else { return observationsOfIdentifiers() }

        // The workloads with keys are registers, which include transactions, and logs.
        let counterexample =
            workload.kind == .register
            ? observationOfCounterexample(anomaly) : observationOfLog(anomaly)
        var found: [Observation] = []
        if let counterexample { found.append(counterexample) }
        if let loss = observationOfLostData() {
            found.append(withoutRepeatedEvidence(loss, after: counterexample))
        }
        return found
    }

    /// Returns `observation`, without its evidence if the `earlier` one shows all of those lines.
    private func withoutRepeatedEvidence(_ observation: Observation, after earlier: Observation?)
        -> Observation
    {
        let shownLines = earlier?.evidence ?? []
        guard observation.evidence.allSatisfy(shownLines.contains) else { return observation }
        return Observation(observation.kind, at: observation.at, observation.text)
    }

    // MARK: Registers and transactions

    /// Shows how the nodes handled the operations in the counterexample of an anomaly.
    private func observationOfCounterexample(_ anomaly: Anomaly) -> Observation? {
        let calls = callsInCounterexample(of: anomaly)
        guard let first = calls.first else { return nil }

        let hasTransactions = workload.replyFieldsByType["txn"] != nil
        let noun = hasTransactions ? "transaction" : "operation"
        var fact =
            "\(calls.count.withNoun(noun)) of the first anomaly \(describeOverlap(of: calls))"

        // The minimal counterexample may omit the request that caused the anomaly.
        let others = otherChanges(ofKeyIn: first, overlapping: calls)
        if !others.isEmpty {
            fact +=
                ". \(others.count.withNoun("other request")) to change the key overlapped with them"
        }

        let keys = anomaly.firstKey.map { [$0] } ?? []
        let found = observation(fact, of: calls + others.suffix(2), mentioning: keys)

        // A single line of evidence only repeats the counterexample, unless it is a transaction.
        let isInformative = found.evidence.count > 1 || first.request.type == "txn"
        return isInformative ? found : nil
    }

    /// Returns the calls that the lines of a counterexample describe, each call once.
    private func callsInCounterexample(of anomaly: Anomaly) -> [CompletedCall] {
        let candidates = completedCalls("read", "write", "cas", "txn")
        var calls: [CompletedCall] = []
        for line in anomaly.evidence {
            guard let call = bestMatch(for: line, among: candidates) else { continue }
            if !calls.contains(where: { $0.start == call.start }) { calls.append(call) }
        }
        return calls
    }

    /// Returns the call that best fits a line such as `cas from 3 to 4 (invoked at 1.250 s)`.
    ///
    /// The line has no message ID, so the call is recognized by its node, its time and its numbers.
    private func bestMatch(for line: Evidence, among calls: [CompletedCall]) -> CompletedCall? {
        let node = node(ofProcess: line.process)

        // The history has the time at which the tester began to read the reply, so the reply's own
        // time may be a little later. Accept replies from 1 ms before to 20 ms after it.
        let time = Instant(microseconds: line.moment.nanoseconds / 1_000)
        let nearby = calls.filter { call in
            let repliedAt = call.answer.sentAt
            return call.node == node && repliedAt + .milliseconds(1) >= time
                && repliedAt < time + .milliseconds(20)
        }

        // Prefer the call that lacks the fewest of the operation's numbers, 3 and 4 in the example
        // above, and then the nearest in time.
        let operationText = String(line.text.prefix { $0 != "(" && $0 != ";" })
        let numbers = operationText.digitRuns  // "cas from 3 to 4 " has "3" and "4".
        func mismatch(of call: CompletedCall) -> (missingCount: Int, microseconds: Int64) {
            let missing = numbers.subtracting(call.request.digitRuns)
                .subtracting(call.answer.digitRuns)
            return (missing.count, abs(call.answer.sentAt.microseconds - time.microseconds))
        }
        return nearby.min { mismatch(of: $0) < mismatch(of: $1) }
    }

    /// Returns the node to which a process of the history sends requests. With 4 clients and 3
    /// nodes, process 7 is client 3, which asks n0.
    private func node(ofProcess process: Int) -> String {
        // After an operation with an unknown outcome, a client adds the number of clients to its
        // process number.
        let client = process % (clientCount ?? nodeNames.count)
        return nodeNames[client % nodeNames.count]
    }

    /// Returns the other requests that may have changed the key of `subject` while `calls` ran:
    /// first the successful requests, then the failed requests, each in the order of their replies.
    private func otherChanges(ofKeyIn subject: CompletedCall, overlapping calls: [CompletedCall])
        -> [CompletedCall]
    {
        let start = calls.map(\.start).min() ?? 0
        let end = calls.map(\.end).max() ?? 0
        let others = completedCalls("write", "cas").filter { other in
            guard other.start < end, other.end > start, other.key == subject.key else {
                return false
            }
            let isInCounterexample = calls.contains { $0.start == other.start }
            // The errors "no such key" and "precondition failed" prove that nothing was changed.
            let wasRefused = other.registerError != nil
            return !isInCounterexample && !wasRefused
        }

        return others.sorted { left, right in
            if left.answer.isOk != right.answer.isOk { return left.answer.isOk }
            return left.end < right.end
        }
    }
}

extension Anomaly {
    /// The first key that the anomaly names; nil if it names none.
    var firstKey: String? {
        for text in [summary] + evidence.map(\.text) {
            // For example, `a message was lost: key 7`.
            if let match = text.firstMatch(of: /key (?<name>[^\s,;:]+)/) {
                return String(match.name)
            }
        }
        return nil
    }
}

import JSON

/// The checker of `kafka`, with Maelstrom's rules: no message may be lost, duplicated or reordered.
package struct KafkaChecker: HistoryChecker {
    private var log = KafkaHistory()

    /// Creates the checker of a run.
    package init() {}

    @discardableResult
    package mutating func add(_ operation: HistoryOperation) -> ReplyMistake? {
        log.add(operation)
        return nil
    }

    package func findings() -> Findings {
        if let unsentMessages = log.unsentMessages {
            return .unknown(because: unsentMessages.summary, [unsentMessages])
        }
        let analysis = KafkaAnalysis(log)
        let anomalies = analysis.anomalies
        if let obstacle = log.obstacle { return .unknown(because: obstacle, anomalies) }
        var bad = anomalies.filter(\.isForbidden).flatMap(\.names)
        if analysis.hasEmptyTransactionGraph { bad.append("empty-transaction-graph") }
        let all = Set(bad + anomalies.flatMap(\.names)).sorted()
        var results: JSONObject = [
            "bad-error-types": .array(bad.sorted().map { .string($0) }),
            "error-types": .array(all.map { .string($0) }),
        ]
        for anomaly in anomalies {
            results.append(anomaly.type, ["count": JSONValue(anomaly.count)])
        }
        let reason =
            anomalies.first(where: \.isForbidden)?.summary
            ?? (bad.isEmpty
                ? "no message was lost, duplicated or reordered"
                : log.hasSuccessfulSendOrPoll
                    ? "no send or poll followed another one, so there is nothing to judge"
                    : "no send or poll succeeded, so there is nothing to judge")
        return Findings(
            bad.isEmpty ? .valid : .invalid, reason: reason, results: results,
            anomalies: anomalies, notes: bad.isEmpty ? log.notes : [])
    }

    package func keyHistory(ofKey key: String) -> [Evidence]? {
        log.keys.number(ofText: key).map { log.keyHistory(ofKey: $0) }
    }
}

extension Anomaly {
    /// All names that Maelstrom gives to the anomaly.
    fileprivate var names: [String] {
        type == "G1c-realtime" ? [type, "strong-PL-2-cycle-exists"] : [type]
    }
}

extension KafkaHistory {
    /// The anomaly of polled messages that no client sent; nil if there are none. Maelstrom's
    /// checker aborts in this case, and has no name for it.
    fileprivate var unsentMessages: Anomaly? {
        let unsentMessages = messages.indices.filter { messages[$0].sendOperation == nil }
        guard let first = unsentMessages.first else { return nil }
        let unsent = messages[first]
        let offset = unsent.observations.first?.offset
        let owner = messages.indices.first { index in
            index != first && messages[index].key == unsent.key
                && messages[index].observations.contains { $0.offset == offset }
        }
        let evidence = [
            owner.flatMap { sendEvidence(of: Int32($0)) },
            offset.flatMap { offsetEvidence(of: Int32(first), at: $0) },
        ]
        return Anomaly(
            "kafka", count: unsentMessages.count,
            summary: "a poll of key \(name(ofKey: unsent.key)) shows \(unsent.value), a "
                + "message that nobody sent",
            evidence: evidence.compactMap(\.self).inHistoryOrder,
            advice: messages.contains {
                $0.sendOperation != nil && $0.value.plainText == unsent.value.plainText
            }
                ? "Return each message unchanged: a number must stay a number."
                : "Polls may only return what was sent to their key.")
    }

    /// The other reason for which Maelstrom's checker aborts; nil if it does not apply.
    fileprivate var obstacle: String? {
        let known = Set(messages.filter { !$0.observations.isEmpty }.map(\.key))
        for case .poll(let key, let entries) in operations.lazy.flatMap(\.steps)
        where entries.isEmpty && !known.contains(key) {
            return
                "polls of key \(name(ofKey: key)) only ever returned an empty list: leave out keys "
                + "without messages"
        }
        return nil
    }
}

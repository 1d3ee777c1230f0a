import JSON

/// The checker of the workload `kafka`, with Maelstrom's rules: no message may be lost, duplicated
/// or reordered.
///
/// Where Maelstrom's checker would abort, the verdict is unknown.
package struct KafkaChecker: HistoryChecker {
    private var history = KafkaHistory()

    package init() {}

    /// Always returns nil, because replies are judged only together.
    @discardableResult
    package mutating func add(_ operation: HistoryOperation) -> ReplyMistake? {
        history.add(operation)
        return nil
    }

    package func findings() -> Findings {
        if let unsent = history.unsentMessageAnomaly {
            return .unknown(because: unsent.summary, [unsent])
        }
        let analysis = KafkaAnalysis(history)
        let anomalies = analysis.anomalies
        if let reason = history.emptyKeyComplaint { return .unknown(because: reason, anomalies) }

        var forbiddenNames = anomalies.filter(\.isForbidden).flatMap(\.maelstromNames)
        if analysis.hasEmptyTransactionGraph { forbiddenNames.append("empty-transaction-graph") }
        let results = Self.results(of: anomalies, forbiddenNames: forbiddenNames)

        if forbiddenNames.isEmpty {
            return Findings(
                .valid, reason: "no message was lost, duplicated or reordered", results: results,
                anomalies: anomalies, notes: history.notes)
        }
        let reason = anomalies.first(where: \.isForbidden)?.summary ?? reasonForEmptyGraph
        return Findings(.invalid, reason: reason, results: results, anomalies: anomalies)
    }

    package func keyHistory(ofKey key: String) -> [Evidence]? {
        history.keys.number(ofText: key).map { history.keyHistory(ofKey: $0) }
    }

    /// Returns the results with Maelstrom's names, such as
    /// `{"bad-error-types": ["unseen"], "error-types": ["unseen"], "unseen": {"count": 2}}`.
    /// The "bad" types are the *forbidden* ones, which make the history invalid.
    private static func results(of anomalies: [Anomaly], forbiddenNames: [String]) -> JSONObject {
        let allNames = Set(forbiddenNames + anomalies.flatMap(\.maelstromNames))
        var results: JSONObject = [
            "bad-error-types": .array(forbiddenNames.sorted().map { .string($0) }),
            "error-types": .array(allNames.sorted().map { .string($0) }),
        ]
        for anomaly in anomalies {
            results.append(anomaly.type, ["count": JSONValue(anomaly.count)])
        }
        return results
    }

    private var reasonForEmptyGraph: String {
        history.hasSuccessfulSendOrPoll
            ? "no send or poll followed another one, so there is nothing to judge"
            : "no send or poll succeeded, so there is nothing to judge"
    }
}

extension Anomaly {
    /// All names that Maelstrom gives to the anomaly.
    fileprivate var maelstromNames: [String] {
        type == "G1c-realtime" ? [type, "strong-PL-2-cycle-exists"] : [type]
    }
}

/// The two cases in which Maelstrom's checker aborts.
extension KafkaHistory {
    /// The anomaly of polled messages that no client sent; nil if there are none. Maelstrom has no
    /// name for this anomaly, so its type is simply `kafka`.
    ///
    /// Its summary reads `a poll of key 7 shows 8, a message that nobody sent`.
    fileprivate var unsentMessageAnomaly: Anomaly? {
        // The history knows a message from a send or a poll, so one without a send was only polled.
        let unsentIndices = messages.indices.filter { messages[$0].sendOperation == nil }
        guard let firstIndex = unsentIndices.first else { return nil }
        let unsent = messages[firstIndex]

        // The same text, sent to the same key, suggests a change of type, as from 3 to "3".
        let wasSameTextSent = messages.contains { message in
            guard message.sendOperation != nil, message.key == unsent.key else { return false }
            return message.value.plainText == unsent.value.plainText
        }
        let advice =
            wasSameTextSent
            ? "Return each message unchanged: a number must stay a number."
            : "Polls may only return what was sent to their key."
        return Anomaly(
            "kafka", count: unsentIndices.count,
            summary: "a poll of key \(name(ofKey: unsent.key)) shows \(unsent.value), a "
                + "message that nobody sent",
            evidence: evidence(ofUnsent: MessageID(firstIndex)), advice: advice)
    }

    /// Returns the poll of a message that nobody sent, and the send of another message that got the
    /// same offset, if there is one.
    private func evidence(ofUnsent unsent: MessageID) -> [Evidence] {
        let key = messages[Int(unsent)].key
        guard let offset = messages[Int(unsent)].observations.first?.offset else { return [] }

        let rival = messages.indices.first { index in
            guard index != Int(unsent), messages[index].key == key else { return false }
            return messages[index].observations.contains { $0.offset == offset }
        }
        let rivalSend = rival.flatMap { sendEvidence(of: MessageID($0)) }
        let poll = offsetEvidence(of: unsent, at: offset)
        return [rivalSend, poll].compactMap(\.self).inHistoryOrder
    }

    /// The reason for an unknown verdict if a poll returned an empty list for a key of which no
    /// offset is known; otherwise nil.
    fileprivate var emptyKeyComplaint: String? {
        let keysWithOffsets = Set(messages.filter { !$0.observations.isEmpty }.map(\.key))
        for case .poll(let key, let entries) in operations.lazy.flatMap(\.steps)
        where entries.isEmpty && !keysWithOffsets.contains(key) {
            return
                "polls of key \(name(ofKey: key)) only ever returned an empty list: leave out keys "
                + "without messages"
        }
        return nil
    }
}

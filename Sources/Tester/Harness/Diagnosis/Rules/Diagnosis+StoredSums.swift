import Checkers
import Engine
import Maelstrom
import Text

/// Observations on a wrong counter that nodes keep in a key-value service, such as `lin-kv`.
///
/// They show what the service holds at the end, and what a node had read from it when it gave a
/// wrong answer.
extension Diagnosis {
    // MARK: The stored values

    /// Compares the values that the service has at the end with the expected sum.
    ///
    ///     the last value written to "n" in lin-kv is 40, which is 2 too low as the sum
    func observationOfStoredValues(_ stored: StoredCounter, _ failure: CounterFailure)
        -> Observation
    {
        let hasOneKey = stored.storeKeys.count == 1
        let stores = Set(stored.storeKeys.map(\.store)).sorted().joined(separator: " and ")
        let subject =
            hasOneKey
            ? "the last value written to \(stored.storeKeys[0].key.abridged) in \(stores) is"
            : "the last values written to \(stored.storeKeys.count) keys in \(stores) add up to"
        let deviation = failure.describeDeviation(of: stored.total)

        return Observation(
            .wrongResult, at: stored.accesses.last?.request.time ?? .zero,
            "\(subject) \(stored.total), which is \(deviation) as the sum",
            evidence: hasOneKey ? [] : linesOfKeys(in: stored, failure))
    }

    /// Returns a line for each of the first five keys, such as
    /// `"n1" is 12, written only by n1, whose clients added 14`.
    private func linesOfKeys(in stored: StoredCounter, _ failure: CounterFailure) -> [String] {
        let changesByKey = Dictionary(
            grouping: stored.accesses.filter(\.isAcceptedChange), by: \.storeKey)

        return stored.storeKeys.prefix(5).map { storeKey in
            var line = "\(storeKey.key.abridged) is \(stored.values[storeKey] ?? 0)"
            let writers = Set((changesByKey[storeKey] ?? []).map(\.node))
            if writers.count == 1, let writer = writers.first {
                let added = failure.total(at: writer)
                line += ", written only by \(writer), whose clients added \(added)"
            }
            return line
        }
    }

    // MARK: The reads behind a wrong answer

    private static let maxShownReads = 10

    /// Shows what a node had read from the service when it gave a client the wrong sum `read`:
    ///
    /// - For each store key, the last read whose reply came before the node answered.
    /// - The *unawaited* reads, whose replies the node did not wait for.
    ///
    /// For example:
    ///
    ///     n1 answered 12 at 4.000 s, and had never read "n1". Its last reads from the service were
    ///     these
    func observationOfStoreReads(for read: CounterFailure.Read, _ stored: StoredCounter)
        -> Observation
    {
        let call = read.call
        let answeredReadsPerKey = stored.reads(for: call)
        let answeredReads = answeredReadsPerKey.compactMap(\.last)
        let unawaitedReads = unawaitedStoreReads(of: call)
        let lines =
            answeredReads.map(\.line) + unawaitedReads.map { line(ofUnawaitedRead: $0, of: call) }

        let unread = stored.storeKeys.first { storeKey in
            !answeredReads.contains { $0.storeKey == storeKey }
                && !unawaitedReads.contains { $0.body["key"] == storeKey.key }
        }

        var text = "\(read.node) answered \(read.value) at \(call.answer.sentAt.secondsText)"
        if let unread { text += ", and had never read \(unread.key.abridged)" }
        if !lines.isEmpty {
            let subject = lines.count > Self.maxShownReads ? "Some of its" : "Its"
            text += ". \(subject) last reads from the service were these"
        }
        return Observation(
            .wrongResult, at: call.answer.sentAt, text, evidence: lines.suffix(Self.maxShownReads))
    }

    /// Returns the reads that a node sent to services after a client's request, and whose replies
    /// had not arrived when it answered the client.
    private func unawaitedStoreReads(of call: CompletedCall) -> [Message] {
        nonClientMessages.filter { message in
            guard message.sender == call.node, message.type == "read", !isNode(message.destination)
            else { return false }

            let replyArrival = trafficLog.answer(to: message)?.arrivalOrder ?? .max
            return message.sendOrder > call.start && replyArrival > call.end
        }
    }

    /// Returns a line such as `4.000 s  n0 asks lin-kv: read "n1" → no reply yet when n0 answered`.
    private func line(ofUnawaitedRead request: Message, of call: CompletedCall) -> String {
        let outcome =
            request.sendOrder < call.end
            ? "→ no reply yet when \(call.node) answered" : "(after \(call.node) had answered)"
        return "\(request.sentAt.secondsText)  \(call.node) asks \(request.destination): "
            + "\(request.body.bodySummary) \(outcome)"
    }
}

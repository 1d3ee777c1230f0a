import Checkers
import Engine
import Maelstrom
import Text

/// The messages that nodes exchanged while they handled the requests of clients.
///
/// An observation about calls has one line for each call, and for some of the messages during the
/// calls:
///
///     0.161 s  c1 asks n0: add 4 → ok (at 0.182 s)
///     0.166 s  n0 asks lin-kv: read "n" → 3
///     0.177 s  n0 asks lin-kv: write "n" 7 → ok
///
/// `Diagnosis+MessageSelection` chooses these messages.
extension Diagnosis {
    /// Returns an observation that continues `fact` with how the nodes handled `calls`.
    ///
    /// Messages do not say which call they serve, so `terms` help to choose them. Terms are numbers
    /// to look for in the messages: `["7", "12"]` for key 7 and offset 12. Messages with all terms
    /// are preferred, and then those with the first term, which is the key.
    func observation(
        _ fact: String, of calls: [CompletedCall], mentioning terms: [String] = []
    ) -> Observation {
        let calls = calls.sorted { $0.start < $1.start }

        var selection = selectMessages(during: calls, mentioning: terms)

        let exchanged = messagesBetweenNodes(of: calls, and: selection)
        selection.add(furtherMessages(among: exchanged, besides: selection, mentioning: terms))

        var sentences = [fact] + circumstances(of: calls)
        if let change = selection.foreignChanges.first {
            sentences.append(
                "Meanwhile, \(change.node) changed \(change.key.abridged) in \(change.store)")
        }
        let lostCount = exchanged.count { $0.dropReason != nil }
        if lostCount > 0 {
            sentences.append(
                "\(lostCount) of \(exchanged.count.withNoun("message")) between them got lost")
        }
        if !selection.messagesBySendOrder.isEmpty {
            sentences.append(caption(for: selection, during: calls))
        }

        return Observation(
            .wrongResult, at: calls.map(\.answer.sentAt).max() ?? .zero,
            sentences.joined(separator: ". "),
            evidence: traceLines(of: calls, and: selection, key: terms.first))
    }

    // MARK: Sentences

    /// Returns up to two sentences: `n0 answered without a reply from another node or a service`,
    /// and `n1 got killed in that time`.
    private func circumstances(of calls: [CompletedCall]) -> [String] {
        var sentences: [String] = []

        let uncoordinated = nodeNames.filter { node in
            let ownCalls = calls.filter { $0.node == node }
            return !ownCalls.isEmpty && !ownCalls.contains(where: hasCoordinated)
        }
        var doesAnyNodeMessagePeerOrService: Bool { !nonClientMessages.isEmpty }
        if !uncoordinated.isEmpty, doesAnyNodeMessagePeerOrService {
            sentences.append(
                "\(uncoordinated.listed) answered without a reply from another node or a service")
        }

        let start = calls.map(\.start).min() ?? 0
        let end = calls.map(\.end).max() ?? 0
        let killed = nodeNames.filter { trafficLog.wasKilled($0, from: start, to: end) }
        if !killed.isEmpty { sentences.append("\(killed.listed) got killed in that time") }
        return sentences
    }

    /// Returns a sentence such as `These are some of the messages from that time`.
    private func caption(for selection: MessageSelection, during calls: [CompletedCall]) -> String {
        var text = "These are \(selection.isPartial ? "some of the " : "")messages from that time"
        if calls.contains(where: { !isOnlyOpenRequest($0.request) }) {
            text += ", while other requests were open as well"
        }
        return text
    }

    /// Returns the end of a sentence about calls, such as `overlap in time, at n0 and n1`.
    func describeOverlap(of calls: [CompletedCall]) -> String {
        let askedNodes = calls.map(\.node)
        let place = "at \(nodeNames.filter(askedNodes.contains).listed)"
        if calls.count == 1 { return "ran \(place)" }

        let sorted = calls.sorted { $0.start < $1.start }
        let overlaps = zip(sorted, sorted.dropFirst()).contains { earlier, later in
            earlier.end > later.start
        }
        return overlaps ? "overlap in time, \(place)" : "ran one after another, \(place)"
    }

    // MARK: Lines of evidence

    /// Returns the lines of the calls and the selected messages, in the order of the traffic log.
    private func traceLines(
        of calls: [CompletedCall], and selection: MessageSelection, key: String?
    ) -> [String] {
        var lines: [(position: Int, text: String)] = []
        for call in calls {
            lines.append((call.start, traceLine(of: call, key: key)))
        }
        for message in selection.messagesBySendOrder.values {
            // A request to a service is placed where the service received it.
            let arrival = isNode(message.destination) ? nil : message.arrivalOrder
            lines.append((arrival ?? message.sendOrder, traceLine(of: message)))
        }
        return lines.sorted { $0.position < $1.position }.map(\.text)
    }

    /// Returns a call as one line: `0.161 s  c1 asks n0: add 4 → ok (at 0.182 s)`.
    private func traceLine(of call: CompletedCall, key: String?) -> String {
        "\(call.request.time.secondsText)  \(call.request.source) asks \(call.node): "
            + "\(requestAndReply(of: call, key: key)) (at \(call.answer.sentAt.secondsText))"
    }

    /// Returns the content of a call. Of a poll, only the part about the log `key` is included.
    private func requestAndReply(of call: CompletedCall, key: String?) -> String {
        let request = call.request.body
        let reply = call.answer.body

        // txn → r 9 [1,2], append 9 3
        if let steps = reply["txn"]?.arrayOrEmpty {
            let texts = steps.map { step in
                step.arrayOrEmpty.map { $0.string ?? $0.abridged }.joined(separator: " ")
            }
            return "txn → \(texts.joined(separator: ", "))"
        }

        // poll "7" from 2 → [[2,10],[3,11]]
        if let key, let offset = request["offsets"]?.value(at: key), let lists = reply["msgs"] {
            let messages = lists.value(at: key)?.abridged ?? "nothing"
            return "poll \"\(key)\" from \(offset) → \(messages)"
        }

        return "\(request.bodySummary) → \(reply.replySummary)"
    }

    /// Returns a node's message as one line, with its time and its reply or its loss:
    /// `0.166 s  n0 → n1: {"type":"add","delta":3} (lost: the link was cut)`.
    func traceLine(of message: Message) -> String {
        // A request to a service has its own form: `0.166 s  n0 asks lin-kv: read "n" → 3`.
        if let access = storeAccess(for: message) { return access.line }

        let line = "\(message.sentAt.secondsText)  \(message.line)"
        if let reason = message.dropReason {
            return "\(line) (lost: \(reason.clause(about: "it", to: message.destination)))"
        }
        guard let reply = trafficLog.answer(to: message) else { return line }

        let arrival = reply.arrivedAt.map { "at \($0.secondsText)" } ?? "the reply never arrived"
        return "\(line) → \(reply.body.replySummary) (\(arrival))"
    }

    // MARK: Coordination and concurrency

    /// Returns true if a node forwarded a call, or exchanged messages with a peer or a service
    /// before it replied.
    func hasCoordinated(during call: CompletedCall) -> Bool {
        // A call counts as forwarded if its reply does not come from the node that was asked.
        let wasForwarded = call.answer.source != call.node
        if wasForwarded { return true }

        // Otherwise, the node must have sent something to a peer or a service during the call.
        let sent = nonClientMessages.between(call.start, and: call.end, by: \.sendOrder)
            .filter { $0.sender == call.node }
        guard let first = sent.first else { return false }

        // And it must have heard from one of the receivers before it replied.
        let receivers = Set(sent.map(\.destination))
        let sentTypes = Set(sent.map(\.type))
        let later = trafficLog.messages.between(first.sendOrder, and: call.end, by: \.sendOrder)
        return later.contains { message in
            guard message.destination == call.node, receivers.contains(message.sender),
                let arrival = message.arrivalOrder, arrival < call.end
            else { return false }

            // Two periodic messages, such as `gossip` in each direction, may cross by chance. So a
            // message of a type that the node has sent too counts only if it is a reply.
            let isReply = message.inReplyTo != nil
            return isReply || !sentTypes.contains(message.type)
        }
    }

    /// Returns true if no other request of a client to the same node overlapped with `request`.
    ///
    /// A request is open from its sending until its reply, or for ever if it gets none. Only the
    /// node's last 200 requests before the reply are checked.
    func isOnlyOpenRequest(_ request: Message) -> Bool {
        func end(of request: Message) -> Int { trafficLog.answer(to: request)?.sendOrder ?? .max }

        let requestsToNode = requestsByNode[request.destination] ?? []
        let sentBeforeReply = requestsToNode.between(
            TrafficLog.positionBeforeStart, and: end(of: request), by: \.sendOrder)
        let latest = sentBeforeReply.suffix(200)
        return !latest.contains { other in
            other.sendOrder != request.sendOrder && end(of: other) > request.sendOrder
        }
    }
}

extension TrafficLog.Message {
    /// The numbers that a term can match: the runs of digits in the values of the body, without
    /// message IDs. O(length).
    var digitRuns: Set<String> {
        var runs: Set<String> = []
        for member in body.members where !JSONObject.isMessageID(member.key) {
            runs.formUnion("\(member.value)".digitRuns)
        }
        return runs
    }
}

extension String {
    /// The runs of digits in the text: `7` and `12` in `log-7-12`.
    var digitRuns: Set<String> {
        let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
        let runs = Array(utf8).split { !digits.contains($0) }
        return Set(runs.map { String(decoding: $0, as: UTF8.self) })
    }
}

extension [String] {
    /// The names as in a sentence: `n0, n1 and n2`.
    fileprivate var listed: String {
        guard count >= 2, let last else { return joined() }
        return "\(dropLast().joined(separator: ", ")) and \(last)"
    }
}

import Checkers
import Engine
import Maelstrom
import Text

/// The messages that nodes exchanged while they handled the requests of clients.
///
/// A *call* is a client's request with its reply. Its `start` and `end` are positions in the
/// traffic log. An observation about calls has one line for each call, and for some of the messages
/// during the calls:
///
///     0.161 s  c1 asks n0: add 4 → ok (at 0.182 s)
///     0.166 s  n0 asks lin-kv: read "n" → 3
///     0.177 s  n0 asks lin-kv: write "n" 7 → ok
///
/// Messages do not say which call they serve, so they are chosen by their time and their numbers.
extension Diagnosis {
    /// The messages that an observation shows besides its calls.
    private struct MessageSelection {
        private(set) var messagesBySendOrder: [Int: Message] = [:]
        /// The changes that other nodes made meanwhile to the service keys that the calls used.
        var foreignChanges: [StoreAccess] = []
        /// True if some messages during a call may have been left out.
        var isPartial = false

        mutating func add(_ messages: some Sequence<Message>) {
            for message in messages { messagesBySendOrder[message.sendOrder] = message }
        }
    }

    /// The number of lines for messages to nodes and services, which the calls of an observation
    /// share.
    private static var messageLineBudget: Int { 12 }

    /// Returns an observation that continues `fact` with how the nodes handled `calls`.
    ///
    /// `terms` are numbers, such as a key and an offset. Among messages that may belong to other
    /// requests, it prefers messages with all terms, and then messages with the first term.
    func observation(
        _ fact: String, of calls: [CompletedCall], mentioning terms: [String] = []
    ) -> Observation {
        let calls = calls.sorted { $0.start < $1.start }
        var selection = selectMessages(during: calls, mentioning: terms)

        // Add a few more messages on the same subject between the nodes that are involved.
        let exchanged = messagesBetweenNodes(of: calls, and: selection)
        let unselected = exchanged.filter { selection.messagesBySendOrder[$0.sendOrder] == nil }
        let updates = bestMessages(among: unselected, mentioning: terms) ?? []
        selection.add(updates.prefix(2) + updates.suffix(1))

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

    // MARK: Choosing messages

    private func selectMessages(during calls: [CompletedCall], mentioning terms: [String])
        -> MessageSelection
    {
        let evenShare = Self.messageLineBudget / max(1, calls.count)
        let linesPerCall = max(2, min(5, evenShare))
        let headCount = linesPerCall / 2
        let tailCount = linesPerCall - headCount

        var selection = MessageSelection()
        for call in calls {
            let sent = requestsSent(during: call)
            var relevant = sent
            if !isOnlyOpenRequest(call.request) {
                relevant = bestMessages(among: sent, mentioning: terms) ?? sent
            }

            let headAndTail = Array(relevant.prefix(headCount) + relevant.suffix(tailCount))
            selection.add(headAndTail)
            if min(relevant.count, linesPerCall) < sent.count { selection.isPartial = true }

            // A stale read from a service is shown even if it is in the middle.
            let staleRead = relevant.first { storeAccess(for: $0)?.isStale ?? false }
            if let staleRead { selection.add([staleRead]) }

            selection.foreignChanges +=
                foreignChanges(between: headAndTail, of: call.node).prefix(2)
        }
        selection.add(selection.foreignChanges.prefix(3).map(\.request))
        return selection
    }

    /// Returns the requests of a node during a call, and the requests of the nodes that it asked.
    private func requestsSent(during call: CompletedCall) -> [Message] {
        let requests = nonClientMessages.between(call.start, and: call.end, by: \.sendOrder)
            .prefix(2_000)
            .filter { $0.inReplyTo == nil }
        let ownRequests = requests.filter { $0.sender == call.node }
        let answeredByPeers = ownRequests.prefix(50).filter {
            isNode($0.destination) && $0.answerIndex != nil
        }

        return requests.filter { message in
            message.sender == call.node
                || answeredByPeers.contains { wasSent(message, whileHandling: $0) }
        }
    }

    /// Returns true if the receiver of `request` sent `message` between the arrival and the reply.
    private func wasSent(_ message: Message, whileHandling request: Message) -> Bool {
        guard request.destination == message.sender,
            let arrival = request.arrivalOrder, arrival < message.sendOrder,
            let reply = trafficLog.answer(to: request)
        else { return false }
        return message.sendOrder < reply.sendOrder
    }

    /// Returns the messages whose subject has the first term; nil if there are none.
    ///
    /// If possible, they are narrowed down to those with all `terms` in their subject, or else to
    /// those with all `terms` anywhere in the message and its reply.
    private func bestMessages(among messages: [Message], mentioning terms: [String]) -> [Message]? {
        guard let firstTerm = terms.first else { return nil }
        let matches = messages.prefix(500).filter { $0.subjectNumbers.contains(firstTerm) }
        if matches.isEmpty { return nil }

        let withAllInSubject = matches.filter { $0.subjectNumbers.isSuperset(of: terms) }
        if !withAllInSubject.isEmpty { return withAllInSubject }

        let withAllAnywhere = matches.filter { message in
            let numbersInReply = trafficLog.answer(to: message)?.digitRuns ?? []
            return message.digitRuns.union(numbersInReply).isSuperset(of: terms)
        }
        return withAllAnywhere.isEmpty ? matches : withAllAnywhere
    }

    /// Returns the changes that other nodes made to the keys of `requests` between two of them.
    private func foreignChanges(between requests: [Message], of node: String) -> [StoreAccess] {
        let ownAccesses = requests.compactMap(storeAccess(for:)).filter { $0.node == node }
        let arrivals = ownAccesses.compactMap(\.request.arrivalOrder)
        guard let start = arrivals.min(), let end = arrivals.max() else { return [] }

        let keys = Set(ownAccesses.map(\.storeKey))
        return storeAccesses.between(start, and: end) { $0.request.arrivalOrder ?? 0 }
            .filter { $0.isAcceptedChange && $0.node != node && keys.contains($0.storeKey) }
    }

    /// Returns the messages, from the start of the sorted `calls` to their end, between the nodes
    /// that got a call or are the destination of a selected message.
    private func messagesBetweenNodes(of calls: [CompletedCall], and selection: MessageSelection)
        -> [Message]
    {
        let destinations = selection.messagesBySendOrder.values.map(\.destination)
        let nodes = Set(calls.map(\.node) + destinations)
        let start = calls.first?.start ?? 0
        let end = calls.map(\.end).max() ?? 0
        return peerMessages.between(start, and: end, by: \.sendOrder)
            .filter { nodes.contains($0.sender) && nodes.contains($0.destination) }
    }

    /// Returns the store access for a message; nil unless a key-value service received it.
    private func storeAccess(for message: Message) -> StoreAccess? {
        // Both bounds are exclusive, so this is a binary search for exactly one position.
        storeAccessesByNode[message.sender]?
            .between(message.sendOrder - 1, and: message.sendOrder + 1, by: \.request.sendOrder)
            .first
    }

    // MARK: Sentences

    /// Returns sentences about the nodes that answered without coordination or were killed.
    private func circumstances(of calls: [CompletedCall]) -> [String] {
        var sentences: [String] = []

        let uncoordinated = nodeNames.filter { node in
            let ownCalls = calls.filter { $0.node == node }
            return !ownCalls.isEmpty && !ownCalls.contains(where: hasCoordinated)
        }
        if !uncoordinated.isEmpty, !nonClientMessages.isEmpty {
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

    /// Returns the content of a call. For a poll, only the part about `key` is included.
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
        let wasForwarded = call.answer.source != call.node
        if wasForwarded { return true }

        let sent = nonClientMessages.between(call.start, and: call.end, by: \.sendOrder)
            .filter { $0.sender == call.node }
        guard let first = sent.first else { return false }

        let receivers = Set(sent.map(\.destination))
        let sentTypes = Set(sent.map(\.type))
        let later = trafficLog.messages.between(first.sendOrder, and: call.end, by: \.sendOrder)
        return later.contains { message in
            guard message.destination == call.node, receivers.contains(message.sender),
                let arrival = message.arrivalOrder, arrival < call.end
            else { return false }

            // Periodic messages may cross by chance, so a type that the node sent counts only in a
            // reply.
            return message.inReplyTo != nil || !sentTypes.contains(message.type)
        }
    }

    /// Returns true if no other request of a client, among the node's latest 200, was open at the
    /// same time as this one.
    func isOnlyOpenRequest(_ request: Message) -> Bool {
        func end(of request: Message) -> Int { trafficLog.answer(to: request)?.sendOrder ?? .max }

        let requestsToNode = requestsByNode[request.destination] ?? []
        let latest = requestsToNode.between(-1, and: end(of: request), by: \.sendOrder).suffix(200)
        return !latest.contains { other in
            other.sendOrder != request.sendOrder && end(of: other) > request.sendOrder
        }
    }
}

extension TrafficLog.Message {
    /// The runs of digits in the values of the body, without message IDs. O(length).
    var digitRuns: Set<String> {
        var runs: Set<String> = []
        for member in body.members where member.key != "msg_id" && member.key != "in_reply_to" {
            runs.formUnion("\(member.value)".digitRuns)
        }
        return runs
    }

    /// The runs of digits in the message's subject: its key or, without a key, its whole body.
    fileprivate var subjectNumbers: Set<String> {
        guard let key = body["key"] else { return digitRuns }
        return "\(key)".digitRuns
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

import Maelstrom

/// Chooses the few messages that a report prints to show how nodes handled some calls.
///
/// Messages do not say which call they serve, so they are chosen by their time, and by the terms
/// that `observation(_:of:mentioning:)` gets.
extension Diagnosis {
    /// The messages that are printed besides the calls themselves.
    struct MessageSelection {
        private(set) var messagesBySendOrder: [Int: Message] = [:]
        /// Some changes that other nodes made meanwhile to the service keys that the calls used.
        var foreignChanges: [StoreAccess] = []
        /// True if some messages during a call may have been left out.
        var isPartial = false

        mutating func add(_ messages: some Sequence<Message>) {
            for message in messages { messagesBySendOrder[message.sendOrder] = message }
        }
    }

    /// The number of lines, one for each message, that is divided among the calls.
    private static var messageLineBudget: Int { 12 }

    private static var maxMessagesPerCall: Int { 2_000 }
    /// Of a node's own requests during a call, only this many are followed to their receivers.
    private static var maxFollowedRequests: Int { 50 }
    private static var maxMessagesSearchedForTerms: Int { 500 }

    /// Selects the requests that nodes sent while they handled `calls`:
    ///
    /// 1. The first and the last requests during each call, up to five for a call.
    /// 2. The first stale read from a service during each call, even if it is in the middle.
    /// 3. A few changes that other nodes made meanwhile to the same keys.
    func selectMessages(during calls: [CompletedCall], mentioning terms: [String])
        -> MessageSelection
    {
        let maxChangesPerCall = 2
        let maxShownChanges = 3
        let evenShare = Self.messageLineBudget / max(1, calls.count)
        let linesPerCall = max(2, min(5, evenShare))

        var selection = MessageSelection()
        for call in calls {
            let sent = requestsSent(during: call)
            let relevant = requests(among: sent, serving: call, mentioning: terms)

            // 1. The first and the last requests.
            let firstAndLast = Self.firstAndLast(of: relevant, count: linesPerCall)
            selection.add(firstAndLast)
            // The requests that were judged irrelevant count as left out too.
            let shownCount = min(relevant.count, linesPerCall)
            if shownCount < sent.count { selection.isPartial = true }

            // 2. The first stale read.
            let staleRead = relevant.first { storeAccess(for: $0)?.isStale ?? false }
            if let staleRead { selection.add([staleRead]) }

            // 3. The changes by other nodes, of which the first few are added after the loop.
            selection.foreignChanges +=
                foreignChanges(between: firstAndLast, of: call.node).prefix(maxChangesPerCall)
        }
        selection.add(selection.foreignChanges.prefix(maxShownChanges).map(\.request))
        return selection
    }

    /// Returns the requests among `sent` that probably serve `call`. If the node was handling other
    /// calls too, these are the best matches for `terms`. Otherwise, or if none matches, all count.
    private func requests(
        among sent: [Message], serving call: CompletedCall, mentioning terms: [String]
    ) -> [Message] {
        if isOnlyOpenRequest(call.request) { return sent }
        return bestMessages(among: sent, mentioning: terms) ?? sent
    }

    /// Returns `count` messages from both ends: the first two and the last three for a count of 5.
    /// If there are fewer messages, some may be repeated, which `MessageSelection.add` ignores.
    private static func firstAndLast(of messages: [Message], count: Int) -> [Message] {
        let headCount = count / 2
        return Array(messages.prefix(headCount) + messages.suffix(count - headCount))
    }

    /// Returns the messages that the nodes involved sent to each other while `calls` ran. A node is
    /// involved if it got a call, or is the destination of a selected message. `calls` must be
    /// sorted by their starts.
    func messagesBetweenNodes(of calls: [CompletedCall], and selection: MessageSelection)
        -> [Message]
    {
        let destinations = selection.messagesBySendOrder.values.map(\.destination)
        let nodes = Set(calls.map(\.node) + destinations)
        let start = calls.first?.start ?? 0
        let end = calls.map(\.end).max() ?? 0
        return peerMessages.between(start, and: end, by: \.sendOrder)
            .filter { nodes.contains($0.sender) && nodes.contains($0.destination) }
    }

    /// Returns up to three of the `exchanged` messages that have `terms` and are not selected yet:
    /// the first two matches and the last match.
    func furtherMessages(
        among exchanged: [Message], besides selection: MessageSelection, mentioning terms: [String]
    ) -> ArraySlice<Message> {
        let unselected = exchanged.filter { selection.messagesBySendOrder[$0.sendOrder] == nil }
        let matches = bestMessages(among: unselected, mentioning: terms) ?? []
        return matches.prefix(2) + matches.suffix(1)
    }

    /// Returns the requests that a node sent during a call. If n0 asked n1, they include the
    /// requests that n1 sent before it answered n0.
    private func requestsSent(during call: CompletedCall) -> [Message] {
        let requests = nonClientMessages.between(call.start, and: call.end, by: \.sendOrder)
            .prefix(Self.maxMessagesPerCall)
            .filter { $0.inReplyTo == nil }
        let ownRequests = requests.filter { $0.sender == call.node }
        let answeredByPeers = ownRequests.prefix(Self.maxFollowedRequests).filter { request in
            let wasAnswered = request.answerIndex != nil
            return isNode(request.destination) && wasAnswered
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

    /// Returns the messages that match `terms` best; nil if none matches. A message's *subject* is
    /// its key or, without a key, its whole body. For the terms 7 and 12, the result is the first
    /// of these groups that is not empty:
    ///
    /// 1. The subject has all terms: the key `"log-7-12"`.
    /// 2. The subject has the first term, and the others are in the message or its reply: the key
    ///    `"log-7"` with the value 12.
    /// 3. The subject has the first term: the key `"log-7"`.
    private func bestMessages(among messages: [Message], mentioning terms: [String]) -> [Message]? {
        guard let firstTerm = terms.first else { return nil }
        let matches = messages.prefix(Self.maxMessagesSearchedForTerms).filter {
            $0.subjectNumbers.contains(firstTerm)
        }
        if matches.isEmpty { return nil }

        let withAllInSubject = matches.filter { $0.subjectNumbers.isSuperset(of: terms) }
        if !withAllInSubject.isEmpty { return withAllInSubject }

        let withAllAnywhere = matches.filter { message in
            let numbersInReply = trafficLog.answer(to: message)?.digitRuns ?? []
            return message.digitRuns.union(numbersInReply).isSuperset(of: terms)
        }
        return withAllAnywhere.isEmpty ? matches : withAllAnywhere
    }

    /// Returns the changes that other nodes made to the service keys that `node` used in
    /// `requests`, between the arrivals of its first and its last request at a service.
    private func foreignChanges(between requests: [Message], of node: String) -> [StoreAccess] {
        let ownAccesses = requests.compactMap(storeAccess(for:)).filter { $0.node == node }
        let arrivals = ownAccesses.compactMap(\.request.arrivalOrder)
        guard let start = arrivals.min(), let end = arrivals.max() else { return [] }

        let keys = Set(ownAccesses.map(\.storeKey))
        return storeAccesses.between(start, and: end) { $0.request.arrivalOrder ?? 0 }
            .filter { $0.isAcceptedChange && $0.node != node && keys.contains($0.storeKey) }
    }

    /// Returns the store access for a message; nil unless a key-value service received it.
    func storeAccess(for message: Message) -> StoreAccess? {
        // Both bounds are exclusive, so this is a binary search for exactly one position.
        storeAccessesByNode[message.sender]?
            .between(message.sendOrder - 1, and: message.sendOrder + 1, by: \.request.sendOrder)
            .first
    }
}

extension TrafficLog.Message {
    fileprivate var subjectNumbers: Set<String> {
        guard let key = body["key"] else { return digitRuns }
        return "\(key)".digitRuns
    }
}

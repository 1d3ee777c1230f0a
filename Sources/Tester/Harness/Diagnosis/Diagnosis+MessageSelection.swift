import Maelstrom

/// Chooses the few messages that a report prints to show how nodes handled some *calls*. A call is
/// a client's request with its reply. Its `start` and `end`, like a message's `sendOrder` and
/// `arrivalOrder`, are positions in the order of all sends and arrivals.
///
/// Messages do not say which call they serve, so they are chosen by their time, and by *terms*:
/// numbers that the calls are about, such as key 7 and offset 12. Terms are sought first in a
/// message's *subject*, which is its key or, without a key, its whole body. The key `"log-7-12"`
/// contains both terms.
///
/// A `StoreAccess` is a node's request to a key-value service, with the reply.
extension Diagnosis {
    /// The messages that are printed besides the calls themselves.
    struct MessageSelection {
        private(set) var messagesBySendOrder: [Int: Message] = [:]
        /// The changes that other nodes made meanwhile to the service keys that the calls used.
        var foreignChanges: [StoreAccess] = []
        /// True if some messages during a call may have been left out.
        var isPartial = false

        mutating func add(_ messages: some Sequence<Message>) {
            for message in messages { messagesBySendOrder[message.sendOrder] = message }
        }
    }

    /// The number of lines, one for each message, that is divided among the calls.
    private static var messageLineBudget: Int { 12 }

    // Each search looks only at this many of its first candidates.
    private static var maxRequestsPerCall: Int { 2_000 }
    private static var maxFollowedRequests: Int { 50 }
    private static var maxMessagesSearchedForTerms: Int { 500 }

    /// Selects the requests that nodes sent while they handled `calls`:
    ///
    /// 1. The first and the last requests during each call, at most five for a call.
    /// 2. The first stale read from a service during each call, even if it is in the middle.
    /// 3. Up to three changes that other nodes made meanwhile to the same keys, at most two for
    ///    each call.
    func selectMessages(during calls: [CompletedCall], mentioning terms: [String])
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
                // Some of the requests may serve other calls that the node was handling too.
                relevant = bestMessages(among: sent, mentioning: terms) ?? sent
            }

            // With few requests, the head and the tail overlap. `add` ignores the repetitions.
            let headAndTail = Array(relevant.prefix(headCount) + relevant.suffix(tailCount))
            selection.add(headAndTail)

            let shownCount = min(relevant.count, linesPerCall)
            if shownCount < sent.count { selection.isPartial = true }

            let staleRead = relevant.first { storeAccess(for: $0)?.isStale ?? false }
            if let staleRead { selection.add([staleRead]) }

            selection.foreignChanges +=
                foreignChanges(between: headAndTail, of: call.node).prefix(2)
        }
        selection.add(selection.foreignChanges.prefix(3).map(\.request))
        return selection
    }

    /// Returns up to three more messages with `terms`: the first two matches and the last match.
    /// `exchanged` is the result of `messagesBetweenNodes`.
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
            .prefix(Self.maxRequestsPerCall)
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

    /// Returns the messages whose subject has the first term; nil if there are none.
    ///
    /// If possible, they are narrowed down to those with all `terms` in their subject, or else to
    /// those with all `terms` anywhere in the message and its reply.
    private func bestMessages(among messages: [Message], mentioning terms: [String]) -> [Message]? {
        guard let firstTerm = terms.first else { return nil }
        let matches = messages.prefix(Self.maxMessagesSearchedForTerms).filter {
            $0.subjectNumbers.contains(firstTerm)
        }
        if matches.isEmpty { return nil }

        let withAllInSubject = matches.filter { $0.subjectNumbers.isSuperset(of: terms) }
        if !withAllInSubject.isEmpty { return withAllInSubject }

        // `digitRuns` are the numbers in a message's body, as text.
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

    /// Returns the store access for a message; nil unless a key-value service received it.
    func storeAccess(for message: Message) -> StoreAccess? {
        // Both bounds are exclusive, so this is a binary search for exactly one position.
        storeAccessesByNode[message.sender]?
            .between(message.sendOrder - 1, and: message.sendOrder + 1, by: \.request.sendOrder)
            .first
    }
}

extension TrafficLog.Message {
    /// The runs of digits in the message's subject: its key or, without a key, its whole body.
    fileprivate var subjectNumbers: Set<String> {
        guard let key = body["key"] else { return digitRuns }
        return "\(key)".digitRuns
    }
}

import Engine
import Maelstrom
import Text
import Workloads

/// Observations about requests that got no reply, or an error, such as
/// `3 of 40 add requests of clients never got a reply`.
///
/// A request is *open* until a reply names its `msg_id` as `in_reply_to`. `Diagnosis+Stalls`
/// reports the nodes that have stopped answering for good.
///
/// A report prints the `evidence` below the text, so a text may end in `; the first`.
extension Diagnosis {
    // MARK: Requests of clients

    /// The requests of clients that timed out at a running node, and never got a reply.
    var unansweredRequests: [Message] {
        trafficLog.messages.filter { $0.hasTimedOut && $0.answerIndex == nil }
    }

    /// Counts the unanswered requests, and shows what the node did after the first: `3 of 40 add
    /// and 1 of 12 read requests of clients never got a reply; the first, and a later message
    /// from n0`.
    func observationOfOpenClientCalls() -> Observation? {
        let unanswered = unansweredRequests
        guard let first = unanswered.first else { return nil }

        let allRequests = nodeNames.flatMap { trafficLog.requests(to: $0) }
        let unansweredByType = Dictionary(grouping: unanswered, by: \.type)
        var counts: [String] = []
        for (type, requests) in unansweredByType.sorted(by: { $0.key < $1.key }) {
            let total = allRequests.count { $0.type == type }
            counts.append("\(requests.count) of \(total) \(type)")
        }

        var text =
            "\(counts.joined(separator: " and ")) requests of clients never got a reply; the first"
        let followUp = followUp(to: first)
        if followUp != nil { text += ", and a later message from \(first.destination)" }
        return Observation(
            .openRequests, at: first.sentAt, text,
            evidence: Message.timeline([first, followUp, followUp.flatMap(trafficLog.answer)]))
    }

    /// Returns one of the first requests that a node sent to a peer or a service after a client's.
    /// One whose reply never arrived is preferred, since the node may be waiting for it.
    private func followUp(to request: Message) -> Message? {
        let later = nonClientMessages.filter {
            $0.sender == request.destination && $0.sendOrder > request.sendOrder
                && $0.inReplyTo == nil
        }
        // Only the first few messages count as following the request: with four peers, seven.
        let peerCount = nodeNames.count - 1
        let soonAfter = later.prefix(peerCount + 3)
        let stillOpen = soonAfter.first { message in
            let expectsReply = message.id != nil
            let hasReplyArrived = trafficLog.answer(to: message)?.arrivalOrder != nil
            return expectsReply && !hasReplyArrived
        }
        return stillOpen ?? later.first
    }

    /// Finds a node that answers with errors although no fault explains it:
    /// `n0 answered its final read with an error`, or `… 11 of 12 read requests with an error`.
    func observationOfRefusals() -> Observation? {
        // In a workload with keys, such as `lin-kv`, a node may refer clients to its leader.
        guard !workload.hasKeys else { return nil }

        for node in nodeNames {
            let requestsByType = Dictionary(grouping: trafficLog.requests(to: node), by: \.type)
            for (_, requests) in requestsByType.sorted(by: { $0.key < $1.key }) {
                guard let (refused, last) = unexplainedRefusals(among: requests) else { continue }
                return Observation(
                    .openRequests, at: last.sentAt, "\(node) answered \(refused) with an error",
                    evidence: Message.timeline([last, trafficLog.answer(to: last)]), isDefect: true)
            }
        }
        return nil
    }

    /// Judges the `requests` of one type that a node got. Errors count if:
    ///
    /// 1. the node refused most of the requests before the first fault, and at least three;
    /// 2. it refused nine in ten of all requests, and at least ten, which no fault excuses; or
    /// 3. it refused its final read, after the last fault.
    private func unexplainedRefusals(among requests: [Message]) -> (text: String, last: Message)? {
        let timing = trafficLog.timing
        func isRefused(_ request: Message) -> Bool {
            trafficLog.answer(to: request)?.type == "error"
        }

        func phrase(_ refusedCount: Int, of count: Int, _ type: String) -> String {
            "\(refusedCount == count ? "all" : "\(refusedCount) of") \(count) \(type) requests"
        }

        let undisturbed = requests.filter { $0.sentAt < timing.earliestFault ?? .distantFuture }
        let early = undisturbed.filter(isRefused)
        if let last = early.last, early.count >= 3, 2 * early.count > undisturbed.count {
            let period = timing.earliestFault == nil ? "" : " before the first fault"
            return (phrase(early.count, of: undisturbed.count, last.type) + period, last)
        }

        let refused = requests.filter(isRefused)
        if let last = refused.last, refused.count >= 10, 10 * refused.count >= 9 * requests.count {
            return (phrase(refused.count, of: requests.count, last.type), last)
        }

        guard let last = requests.last, let finalReadsStart = timing.finalReadsStart,
            last.sentAt >= finalReadsStart, last.sentAt > timing.lastFault ?? .zero, isRefused(last)
        else { return nil }
        return ("its final read", last)
    }

    // MARK: Requests between nodes

    /// Finds the type of request between nodes that most often arrived and got no reply:
    /// `8 of 90 gossip messages between nodes arrived, and no reply named their msg_id`.
    func observationOfOpenPeerRequests() -> Observation? {
        let requests = answerablePeerRequests

        // Some programs set `msg_id` on messages that need no reply. So a type that never gets a
        // reply counts only if a client was left waiting, or a node keeps retransmitting.
        let isAnyoneWaiting = !unansweredRequests.isEmpty || retransmission != nil
        func needsReply(_ request: Message) -> Bool {
            isAnyoneWaiting || answeredTypes.contains(request.type)
        }
        let open = requests.filter { $0.answerIndex == nil && needsReply($0) }

        // In a tie, the type with the earliest open request wins.
        let commonest = Dictionary(grouping: open, by: \.type).values.max { left, right in
            if left.count != right.count { return left.count < right.count }
            return left[0].sendOrder > right[0].sendOrder
        }
        guard let commonest, let first = commonest.first else { return nil }

        let total = requests.count { $0.type == first.type }
        return Observation(
            .openRequests, at: first.sentAt,
            "\(commonest.count) of \(total) \(first.type) messages "
                + "between nodes arrived, and no reply named their msg_id",
            evidence: Message.timeline([first, strayReply(after: first)]))
    }

    /// The requests between nodes that their receiver had the chance to answer: they have a
    /// `msg_id`, arrived before the run's last second, and the receiver was not killed afterwards.
    private var answerablePeerRequests: [Message] {
        let deadline = trafficLog.timing.end - .seconds(1)
        return peerMessages.filter { message in
            guard message.id != nil, !message.isReply, let arrival = message.arrivedAt else {
                return false
            }
            return arrival < deadline
                && !trafficLog.wasKilled(message.destination, from: message.sendOrder, to: .max)
        }
    }

    /// Returns the next reply from the receiver of `request` that matches no request, such as a
    /// `gossip_ok` whose `in_reply_to` is wrong or missing.
    private func strayReply(after request: Message) -> Message? {
        peerMessages.first { message in
            let looksLikeReply = message.isOk || message.inReplyTo != nil
            let matchesRequest = message.requestIndex != nil
            let isStray = looksLikeReply && !matchesRequest
            return isStray && message.source == request.destination
                && message.sendOrder > request.sendOrder
        }
    }

    /// Counts the errors between nodes, except those that correct nodes also return:
    /// `the nodes answered each other with an error 4 times; the first`.
    func observationOfPeerErrors() -> Observation? {
        let errors = peerMessages.filter { message in
            guard message.type == "error" else { return false }
            let code = message.body["code"]?.integer ?? -1
            return !workload.expectedErrorCodes.contains(code)
        }
        guard let first = errors.first else { return nil }

        let request = first.requestIndex.map { trafficLog.messages[$0] }
        return Observation(
            .openRequests, at: first.sentAt,
            "the nodes answered each other with an error \(errors.count.times); the first",
            evidence: Message.timeline([request, first]))
    }
}

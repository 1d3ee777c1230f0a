import Engine
import Maelstrom

extension Diagnosis {
    /// Finds nodes that wait for each other, and leave their clients without a reply meanwhile.
    ///
    /// The evidence is a cycle of requests on which their senders are blocked. A node that serves
    /// its peers' requests of the same type while it waits is not blocked.
    ///
    ///     n0 waits for n1's copy_ok, and n1 for n0's copy_ok: a deadlock
    func findDeadlock(behind timedOut: Message) -> Mistake? {
        // A long run discards its oldest messages, which might refute the deadlock.
        guard trafficLog.isComplete else { return nil }
        let cycle = cycleOfBlockingRequests(through: timedOut.destination)
        guard let first = cycle.first, cycle.count > 1 else { return nil }

        let others = cycle.dropFirst().map { "\($0.source) for \($0.destination)'s \($0.type)_ok" }
        return Mistake(
            .deadlock, of: first.sender, at: first.sentAt,
            "waits for \(first.destination)'s \(first.type)_ok, and "
                + others.joined(separator: ", and ") + ": a deadlock",
            evidence: cycle.prefix(2).map(\.line),
            advice: "Do not hold a lock while you wait for another node, and keep reading.")
    }

    /// Searches depth-first for blocking requests that lead from `origin` back to `origin`. Returns
    /// an empty array if there is no such cycle.
    private func cycleOfBlockingRequests(through origin: String) -> [Message] {
        var path: [Message] = []
        var visited: Set<String> = []

        func reachesOrigin(from node: String) -> Bool {
            guard visited.insert(node).inserted else { return false }
            for request in blockingRequests(of: node) {
                path.append(request)
                if request.destination == origin { return true }
                if reachesOrigin(from: request.destination) { return true }
                path.removeLast()
            }
            return false
        }

        return reachesOrigin(from: origin) ? path : []
    }

    /// Returns the requests on which a node is blocked at the end of the run. They have the type of
    /// its last request to a peer, have arrived, and got no reply. There are none unless:
    ///
    /// 1. The node has waited for half the client time-out, and a client waits for the node.
    /// 2. The missing reply cannot be explained by a missing handler or a wrong reply.
    /// 3. The node did not serve other nodes' requests of that type while it waited.
    /// 4. It sent the unanswered requests together, after the waiting client had asked.
    private func blockingRequests(of node: String) -> [Message] {
        let requests = peerMessages.filter {
            $0.sender == node && $0.id != nil && $0.inReplyTo == nil
        }
        guard let last = requests.last else { return [] }

        // 1. Both the node and a client are waiting.
        let waitingTime = trafficLog.timing.end - last.sentAt
        guard waitingTime * 2 >= trafficLog.timing.timeout,
            let clientRequest = unansweredRequests.first(where: { $0.destination == node })
        else { return [] }

        // 2. If no request of this type has ever got a matching reply, its handler may be missing
        // or reply wrongly. Then the node counts as blocked only if it has sent nothing since.
        let isTypeEverAnswered = answeredTypes.contains(last.type)
        let hasSentNothingSince = trafficLog.latestMessages[node]?.sendOrder == last.sendOrder
        guard isTypeEverAnswered || hasSentNothingSince else { return [] }

        // 3. A node that serves its peers is not blocked.
        let ofLastType = requests.filter { $0.type == last.type }
        if servesPeers(node, type: last.type, whileWaitingFor: ofLastType) { return [] }

        // 4. The unanswered requests are one burst. Those further apart may be retries.
        let unanswered = ofLastType.filter { $0.answerIndex == nil }
        guard let first = unanswered.first else { return [] }
        let followsClientRequest = first.sendOrder > clientRequest.sendOrder
        let wereSentTogether = last.sentAt - first.sentAt < .milliseconds(50)
        guard followsClientRequest, wereSentTogether else { return [] }

        return unanswered.filter { $0.arrivalOrder != nil }
    }

    /// Returns true if a node received and answered another node's request of `type` while one of
    /// its own `requests` had no reply yet. Requests that the network has lost do not count.
    private func servesPeers(_ node: String, type: String, whileWaitingFor requests: [Message])
        -> Bool
    {
        let served = trafficLog.arrivals(at: node).filter {
            $0.type == type && isNode($0.sender) && $0.answerIndex != nil
        }
        func replyPosition(of request: Message) -> Int {
            trafficLog.answer(to: request)?.sendOrder ?? .max
        }

        for request in requests {
            let wasLost = request.dropReason != nil
            if wasLost { continue }

            let end = replyPosition(of: request)
            let arrivedMeanwhile = served.between(request.sendOrder, and: end) {
                $0.arrivalOrder ?? 0
            }
            if arrivedMeanwhile.contains(where: { replyPosition(of: $0) < end }) { return true }
        }
        return false
    }
}

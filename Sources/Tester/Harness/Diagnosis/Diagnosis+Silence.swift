import Engine
import Maelstrom
import Workloads

/// Rules about the causes of time-outs. They examine the whole run, so a late reply refutes them.
extension Diagnosis {
    /// Returns the cause of the time-outs; nil if none is proven.
    func causeOfTimeouts() -> Mistake? {
        let timedOut = Dictionary(
            grouping: trafficLog.messages.filter(\.hasTimedOut), by: \.destination)
        for rule in [deadlock, blockedByPartition, futileRequest, droppedRequests] {
            for first in nodeNames.compactMap({ timedOut[$0]?.first }) {
                if let found = rule(first) { return found }
            }
        }
        return nil
    }

    // MARK: Waiting

    /// A deadlock: nodes that wait for each other, and reply to no client meanwhile.
    private func deadlock(_ timedOut: Message) -> Mistake? {
        guard trafficLog.isComplete else { return nil }
        var path: [Message] = []
        var visited: Set<String> = []
        func search(from node: String) -> Bool {
            guard visited.insert(node).inserted else { return false }
            for request in blockingRequests(of: node) {
                path.append(request)
                if request.destination == timedOut.destination || search(from: request.destination)
                {
                    return true
                }
                path.removeLast()
            }
            return false
        }
        guard search(from: timedOut.destination), let first = path.first, path.count > 1 else {
            return nil
        }
        let others = path.dropFirst().map { "\($0.source) for \($0.destination)'s \($0.type)_ok" }
        return Mistake(
            .deadlock, of: first.sender, at: first.sentAt,
            "waits for \(first.destination)'s \(first.type)_ok, and "
                + others.joined(separator: ", and ") + ": a deadlock",
            evidence: path.prefix(2).map(\.line),
            advice: "Do not hold a lock while you wait for another node, and keep reading.")
    }

    /// Returns the requests on which a node is blocked at the end of the run; none if the run has
    /// a sign that the node works while it waits.
    private func blockingRequests(of node: String) -> [Message] {
        let requests = peerMessages.filter {
            $0.sender == node && $0.id != nil && $0.inReplyTo == nil
        }
        guard let last = requests.last,
            (trafficLog.timing.end - last.sentAt) * 2 >= trafficLog.timing.timeout,
            let client = unansweredRequests.first(where: { $0.destination == node })
        else { return [] }
        // If such a request never gets a reply, only total silence distinguishes a deadlock from a
        // missing handler or a wrong reply.
        guard
            answeredTypes.contains(last.type)
                || trafficLog.latestMessages[node]?.sendOrder == last.sendOrder
        else { return [] }
        let served = trafficLog.arrivals(at: node).filter {
            $0.type == last.type && isNode($0.sender) && $0.answerIndex != nil
        }
        let worksWhileWaiting = requests.contains { request in
            guard request.type == last.type, request.dropReason == nil else { return false }
            let end = trafficLog.answer(to: request)?.sendOrder ?? .max
            return served.between(request.sendOrder, and: end, by: { $0.arrivalOrder ?? 0 })
                .contains {
                    trafficLog.answer(to: $0)?.sendOrder ?? .max < end
                }
        }
        guard !worksWhileWaiting else { return [] }
        // The requests that were sent together for a client that is still waiting. Retries come
        // later.
        let open = requests.filter { $0.answerIndex == nil && $0.type == last.type }
        guard let first = open.first, first.sendOrder > client.sendOrder,
            last.sentAt - first.sentAt < .milliseconds(50)
        else { return [] }
        return open.filter { $0.arrivalOrder != nil }
    }

    /// A node that replies to its client only after hearing from another node, which is
    /// unreachable.
    private func blockedByPartition(_ timedOut: Message) -> Mistake? {
        guard trafficLog.isComplete, !workload.hasKeys else { return nil }
        let node = timedOut.destination
        let requests = peerMessages.filter { $0.sender == node && $0.inReplyTo == nil }
        let following = requests.between(timedOut.sendOrder, and: .max, by: \.sendOrder)
        guard
            let request = following.prefix(nodeNames.count).first(where: { $0.dropReason != nil }),
            let loss = request.dropReason, request.id != nil,
            request.sentAt - timedOut.sentAt < .seconds(1)
        else { return nil }
        // Each earlier reply to a client followed a reply from that node.
        let replies = trafficLog.arrivals(at: node).filter {
            $0.source == request.destination && $0.requestIndex != nil
        }
        let calls = completedCalls(timedOut.type, by: node)
        let waitsEachTime = calls.allSatisfy { call in
            !replies.between(call.start, and: call.end, by: { $0.arrivalOrder ?? 0 }).isEmpty
        }
        guard waitsEachTime, !calls.isEmpty else { return nil }
        let reason = loss.clause(about: "the message", to: request.destination)
        return Mistake(
            .blocked, of: node, at: request.sentAt,
            "waits for \(request.destination)'s \(request.type)_ok, which cannot come because "
                + "\(reason), and answers its client only after that",
            evidence: [timedOut.line, request.line],
            advice: "Answer the client first, and retry in the background.")
    }

    // MARK: Services

    /// The number of identical requests at which retrying is futile.
    private static let futileRetryThreshold = 20

    /// A request that a service refuses each time, to the end of the run.
    private func futileRequest(_ timedOut: Message) -> Mistake? {
        guard timedOut.answerIndex == nil else { return nil }
        let own = storeAccesses.filter { $0.node == timedOut.destination }
        let refused = own.filter { $0.request.type != "read" && !$0.isAcceptedChange }
        guard let last = refused.last else { return nil }
        let same = refused.filter { [words = last.summary] in $0.summary == words }
        guard let first = same.first, same.count >= Self.futileRetryThreshold,
            2 * same.count > refused.count,
            !own.contains(where: {
                $0.isAcceptedChange && $0.request.sendOrder > first.request.sendOrder
            })
        else { return nil }
        let readsAgain = own.contains {
            $0.request.type == "read" && $0.request.sendOrder > first.request.sendOrder
        }
        let advice =
            switch last.replyBody["code"]?.integer {
            case 20:
                "The key does not exist. Write it first, or send 'create_if_not_exists': true "
                    + "with cas."
            case 22 where !readsAgain: "Read the value again before each attempt."
            case 22: "'from' must be exactly the value that the service has now."
            default: "The same request will get the same error."
            }
        return Mistake(
            .futileRequest, of: timedOut.destination, at: first.request.sentAt,
            "has asked \(last.store) \(same.count) times for the same, in vain",
            evidence: [last.summary], advice: advice)
    }

    /// Requests that a node drops while it waits for the reply to its own request.
    private func droppedRequests(_ timedOut: Message) -> Mistake? {
        let node = timedOut.destination
        let calls = trafficLog.requests(to: node).map { ($0, trafficLog.answer(to: $0)) }
        /// The intervals in which the node waited for others on behalf of a client.
        var waits: [(range: Range<Int>, whom: String)] = []
        let asked = nonClientMessages.filter { $0.sender == node && $0.answerIndex != nil }
        for (request, answer) in calls {
            guard let start = request.arrivalOrder, let answer else { continue }
            let last = asked.between(start, and: answer.sendOrder, by: \.sendOrder).last
            guard let last, let end = trafficLog.answer(to: last)?.arrivalOrder, end > start
            else { continue }
            waits.append((start..<end, last.destination))
        }
        guard let whom = waits.first?.whom, let latest = waits.last?.range.upperBound else {
            return nil
        }
        var (droppedCount, otherCount) = (0, 0)
        for (request, answer) in calls {
            guard let position = request.arrivalOrder, position < latest else { continue }
            let isDuringWait = waits.contains {
                $0.range.contains(position) && $0.range.lowerBound != position
            }
            if isDuringWait != (answer == nil) { return nil }
            if isDuringWait { droppedCount += 1 } else { otherCount += 1 }
        }
        guard droppedCount >= 2, otherCount >= 2 else { return nil }
        return Mistake(
            .droppedRequests, of: node, at: timedOut.sentAt,
            "drops each request that comes while it waits for \(whom): \(droppedCount) of "
                + "\(droppedCount + otherCount) never got an answer",
            evidence: [timedOut.line],
            advice: "Keep other messages while you wait for a reply, and handle them after it.")
    }
}

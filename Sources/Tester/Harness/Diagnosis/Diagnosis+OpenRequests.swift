import Engine
import Maelstrom
import Text
import Workloads

/// Observations about requests that got no reply, and about nodes that no longer answer.
extension Diagnosis {
    /// A node that stopped answering some type of request, and did not recover before the run
    /// ended.
    struct Stall {
        let node: String
        /// The unanswered requests, of which at least one has timed out.
        let requests: [Message]
        /// The node's last message, if the node has been silent for at least the client time-out.
        let lastMessage: Message?

        var since: Instant { lastMessage?.sentAt ?? requests[0].sentAt }
    }

    /// The requests of clients that timed out at a running node, and never got a reply.
    var unansweredRequests: [Message] {
        trafficLog.messages.filter { $0.hasTimedOut && $0.answerIndex == nil }
    }

    // MARK: Nodes that no longer answer

    /// Returns the stalls among `candidates`, the earliest first.
    func stalls(among candidates: [String]) -> [Stall] {
        let timing = trafficLog.timing
        return candidates.compactMap { node in
            let types = Dictionary(grouping: trafficLog.requests(to: node), by: \.type).values
            let streaks = types.map {
                Array($0.reversed().prefix { $0.answerIndex == nil }.reversed())
            }
            .filter { $0.contains(where: \.hasTimedOut) }
            guard let first = streaks.min(by: { $0[0].sendOrder < $1[0].sendOrder }) else {
                return nil
            }
            let last =
                trafficLog.messages.last { $0.sender == node }
                ?? trafficLog.latestMessages[node]
            let isSilent = last.map { (timing.end - $0.sentAt) * 10 >= timing.timeout * 9 } ?? false
            return Stall(node: node, requests: first, lastMessage: isSilent ? last : nil)
        }.sorted { $0.since < $1.since }
    }

    /// Returns one observation for the nodes that are silent, and one for those that only leave a
    /// type of request unanswered.
    func observations(of stalls: [Stall]) -> [Observation] {
        let groups = [
            stalls.filter { $0.lastMessage != nil }, stalls.filter { $0.lastMessage == nil },
        ]
        return groups.compactMap { group in
            guard let first = group.first else { return nil }
            var text = "\(first.node) has answered no \(first.requests[0].type) request"
            var messages: [Message?] = []
            if let last = first.lastMessage {
                text = "\(first.node) has sent nothing"
                let arrivals = trafficLog.arrivals(at: first.node)
                // The last request that the node handled, and the first that it did not.
                let requests = arrivals.filter { $0.inReplyTo == nil }
                let handled = requests.last { $0.arrivalOrder ?? 0 < last.sendOrder }
                messages = [
                    handled, last, trafficLog.answer(to: last),
                    requests.first { $0.arrivalOrder ?? 0 > last.sendOrder },
                ]
            }
            let others = group.dropFirst().map { stall in
                let type = stall.requests[0].type
                let isAlike = stall.lastMessage != nil || type == first.requests[0].type
                return
                    "\(stall.node) \(isAlike ? "" : "no \(type) ")since \(stall.since.secondsText)"
            }
            let all = ["\(text) since \(first.since.secondsText)"] + others
            return Observation(
                .silence, at: first.since, all.listed(atMost: 4, separator: ", "),
                evidence: Message.timeline(messages), isDefect: group.contains(where: isHung))
        }
    }

    /// True if neither a fault nor mere slowness explains a stall.
    private func isHung(_ stall: Stall) -> Bool {
        let timing = trafficLog.timing
        let requests = trafficLog.requests(to: stall.node)
        guard let last = requests.last(where: { $0.hasTimedOut && $0.answerIndex == nil }) else {
            return false
        }
        // Before the final reads, nodes have already had a recovery period.
        let grace: TimeSpan = workload.hasFinalReads ? .zero : .seconds(10)
        if let fault = timing.lastFault, last.sentAt <= fault + grace { return false }
        if workload.hasFinalReads, let start = timing.finalReadsStart, last.sentAt >= start {
            return true
        }
        return timing.end - stall.requests[0].sentAt >= .seconds(3)
            && (stall.requests.count > 1 || stall.lastMessage != nil)
    }

    // MARK: Requests of clients

    /// Returns the numbers of unanswered requests, and what the node did after the first one.
    func observationOfOpenClientCalls() -> Observation? {
        let open = unansweredRequests
        guard let first = open.first else { return nil }
        let all = nodeNames.flatMap { trafficLog.requests(to: $0) }
        let counts = Dictionary(grouping: open, by: \.type).sorted { $0.key < $1.key }.map {
            type, requests in
            "\(requests.count) of \(all.count { $0.type == type }) \(type)"
        }
        let later = nonClientMessages.filter {
            $0.sender == first.destination && $0.sendOrder > first.sendOrder && $0.inReplyTo == nil
        }
        let waiting = later.prefix(nodeNames.count + 2).first {
            $0.id != nil && trafficLog.answer(to: $0)?.arrivalOrder == nil
        }
        let next = waiting ?? later.first
        return Observation(
            .openRequests, at: first.sentAt,
            "\(counts.joined(separator: " and ")) requests of clients never got a reply; the "
                + "first\(next == nil ? "" : ", and what \(first.destination) sent after it")",
            evidence: Message.timeline([first, next, next.flatMap(trafficLog.answer)]))
    }

    /// Returns a node that answers its final read, or all requests of a type, with an error,
    /// although no fault explains it. Nodes with keys may refer clients to their leader.
    func observationOfRefusals() -> Observation? {
        let timing = trafficLog.timing
        guard !workload.hasKeys else { return nil }
        for node in nodeNames {
            let all = trafficLog.requests(to: node).filter { $0.sentAt > timing.lastFault ?? .zero }
            for (type, requests) in Dictionary(grouping: all, by: \.type).sorted(by: {
                $0.key < $1.key
            }) {
                let replies = requests.map(trafficLog.answer)
                let count = replies.reversed().prefix { $0?.type == "error" }.count
                guard let last = requests.last, count > 0 else { continue }
                let isFinal = timing.finalReadsStart.map { last.sentAt >= $0 } ?? false
                let isAlways = count == requests.count && count >= 3 && timing.lastFault == nil
                guard isFinal || isAlways else { continue }
                let which = isAlways ? "all \(count) \(type) requests" : "its final read"
                return Observation(
                    .openRequests, at: last.sentAt, "\(node) answered \(which) with an error",
                    evidence: Message.timeline([last, trafficLog.answer(to: last)]), isDefect: true)
            }
        }
        return nil
    }

    // MARK: Requests between nodes

    /// Returns the type of request between nodes that most often arrived and got no reply.
    func observationOfOpenPeerRequests() -> Observation? {
        let start = trafficLog.timing.end - .seconds(1)
        let requests = peerMessages.filter {
            $0.id != nil && !$0.isReply && $0.arrivedAt ?? start < start
                && !trafficLog.wasKilled($0.destination, from: $0.sendOrder, to: .max)
        }
        let strays = peerMessages.filter {
            $0.requestIndex == nil && ($0.isOk || $0.inReplyTo != nil)
        }
        // Some programs set `msg_id` on messages that need no reply.
        let isReplyMissed = !unansweredRequests.isEmpty || retransmission != nil
        let open = requests.filter {
            $0.answerIndex == nil && (isReplyMissed || answeredTypes.contains($0.type))
        }
        guard
            let most = Dictionary(grouping: open, by: \.type).values.max(by: {
                ($0.count, $1[0].sendOrder) < ($1.count, $0[0].sendOrder)
            }), let first = most.first
        else { return nil }
        let stray = strays.first {
            $0.source == first.destination && $0.sendOrder > first.sendOrder
        }
        return Observation(
            .openRequests, at: first.sentAt,
            "\(most.count) of \(requests.count { $0.type == first.type }) \(first.type) messages "
                + "between nodes arrived, and no reply named their msg_id",
            evidence: Message.timeline([first, stray]))
    }

    /// Returns the errors with which nodes have answered each other, unless the workload expects
    /// errors.
    func observationOfPeerErrors() -> Observation? {
        let errors = peerMessages.filter {
            $0.type == "error"
                && !workload.expectedErrorCodes.contains($0.body["code"]?.integer ?? -1)
        }
        guard let first = errors.first else { return nil }
        return Observation(
            .openRequests, at: first.sentAt,
            "the nodes answered each other with an error \(errors.count.times); the first",
            evidence: Message.timeline([first.requestIndex.map { trafficLog.messages[$0] }, first]))
    }
}

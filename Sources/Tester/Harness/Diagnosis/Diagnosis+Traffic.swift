import Engine
import Maelstrom
import Text
import Workloads

/// Findings about the amount of traffic between nodes: messages that never stop, such as a `gossip`
/// that is retried although it has arrived; the cost of a value; and senders that have stopped.
extension Diagnosis {
    // MARK: Messages that never stop

    /// A message that its sender repeats to the end of the run, long after it has arrived.
    struct Retransmission {
        /// All copies, in order.
        let copies: [Message]
        /// The number of messages between nodes in the last second.
        let recentCount: Int
    }

    /// Looks for a link on which several different messages are still repeated in the last second.
    /// Periodic gossip of a whole state repeats just one message.
    func findRetransmission() -> Retransmission? {
        guard workload.canRepeatFinalReads else { return nil }
        let minimumMessageCount = 3

        // Examine only the link with the most requests in the last second.
        let lastSecond = trafficLog.timing.end - .seconds(1)
        let recent = peerMessages.filter { $0.sentAt >= lastSecond }
        let recentRequests = recent.filter { !$0.isReply }
        let byLink = Dictionary(grouping: recentRequests) { [$0.source, $0.destination] }
        guard let busiest = Self.largestGroup(in: byLink.values),
            busiest.count >= minimumMessageCount
        else { return nil }

        let source = busiest[0].source
        let destination = busiest[0].destination
        let requestsOnLink = peerMessages.filter {
            $0.source == source && $0.destination == destination && !$0.isReply
        }
        let byBody = Dictionary(grouping: requestsOnLink, by: \.bodyWithoutMessageID)
        let repeated = byBody.values.filter { Self.isRepeatedNeedlessly($0, since: lastSecond) }
        guard repeated.count >= minimumMessageCount, let copies = Self.largestGroup(in: repeated)
        else { return nil }

        return Retransmission(copies: copies, recentCount: recent.count)
    }

    /// Returns the group with the most messages; among equals, the group that began first.
    private static func largestGroup(in groups: some Sequence<[Message]>) -> [Message]? {
        groups.max { left, right in
            if left.count != right.count { return left.count < right.count }
            return left[0].sendOrder > right[0].sendOrder
        }
    }

    /// Returns true if a copy was sent since `start`, although there had been plenty of time for a
    /// reply to the first copy that arrived.
    private static func isRepeatedNeedlessly(_ copies: [Message], since start: Instant) -> Bool {
        guard let last = copies.last, last.sentAt >= start,
            let firstArrived = copies.first(where: { $0.arrivalOrder != nil })
        else { return false }

        let roundTrip = (firstArrived.time - firstArrived.sentAt) * 2
        return last.sentAt - firstArrived.time > .seconds(1) + roundTrip
    }

    /// Describes the `retransmission`; nil if there is none.
    ///
    ///     the nodes still sent 240 messages in the last second; n0 has repeated one to n1 30
    ///     times, about every 100 ms: 30 arrived, and 30 got a reply, after about 2 ms
    func observationOfRetransmission() -> Observation? {
        guard let retransmission, let first = retransmission.copies.first else { return nil }
        let copies = retransmission.copies

        let recentMessages = retransmission.recentCount.groupedWithNoun("message")
        var text = "the nodes still sent \(recentMessages) in the last second; "
        text += "\(first.source) has repeated one to \(first.destination) \(copies.count.times)"
        if let interval = Self.intervals(between: copies.map(\.sentAt)).median {
            text += ", about every \(interval.millisecondsText)"
        }

        let arrivedCount = copies.count { $0.arrivalOrder != nil }
        let replies = copies.compactMap(trafficLog.answer)
        text += ": \(arrivedCount) arrived, and \(replies.count) got a reply"

        let roundTrips = copies.compactMap { copy -> TimeSpan? in
            guard let replyArrival = trafficLog.answer(to: copy)?.arrivedAt else { return nil }
            return replyArrival - copy.sentAt
        }
        if let roundTrip = roundTrips.median {
            text += ", after about \(roundTrip.millisecondsText)"
        }

        return Observation(
            .traffic, at: first.sentAt, text,
            evidence: Message.timeline([first, replies.last, copies.last]))
    }

    /// Finds nodes that answer a reply with an error, which is a reply again.
    ///
    /// The symptom is more errors than all other messages can have caused. The evidence is an error
    /// that the receiver of the first error later sends back.
    func findErrorLoop() -> Mistake? {
        // Any other message can cause one error, or two if the network duplicates it.
        let errors = peerMessages.filter { $0.type == "error" }
        let otherCount = nonClientMessages.count - errors.count
        let margin = 10
        guard errors.count > 2 * otherCount + margin, let first = errors.first else { return nil }

        let firstArrival = first.arrivalOrder ?? .max
        let returned = errors.first { error in
            error.source == first.destination && error.destination == first.source
                && error.sendOrder > firstArrival
        }
        guard let returned else { return nil }

        return Mistake(
            .errorLoop, of: Mistake.allNodes, at: first.sentAt,
            "answer replies with errors, which then answer each other for ever",
            evidence: [first.line, returned.line],
            advice: "Never answer a message that has 'in_reply_to', even if its type is unknown.")
    }

    // MARK: Costs

    /// Returns a breakdown of the messages and the latency per value.
    ///
    ///     the messages between nodes are 100 % gossip, over 24 links; a message with values has
    ///     34.8 of them; a value takes up to 2 hops, and waits a median of 1116 ms before each
    func observationOfCosts() -> Observation? {
        guard !peerMessages.isEmpty else { return nil }

        let countsByType = Dictionary(grouping: peerMessages, by: \.type.displayedTypeName)
            .mapValues(\.count)
        let mostFrequentFirst = countsByType.sorted { ($0.value, $0.key) > ($1.value, $1.key) }
        let shares = mostFrequentFirst.map { type, count in
            "\(100 * count / peerMessages.count) % \(type)"
        }
        let undirectedLinks = Set(peerMessages.map { Set([$0.source, $0.destination]) })

        var text = "the messages between nodes are \(shares.listed(atMost: 3, separator: ", "))"
        text += ", over \(undirectedLinks.count.withNoun("link"))"
        if let flow = valueFlow, flow.explainsAllReads { text += "; \(spread(in: flow))" }
        return Observation(.traffic, at: trafficLog.timing.end, text)
    }

    /// Returns the batch size, the hops and the waits of values, as a clause.
    private func spread(in flow: ValueFlow) -> String {
        let arrived = flow.carriers.filter { $0.message.arrivalOrder != nil }
        let copyCount = arrived.reduce(0) { $0 + $1.values.count }
        let batchSize = Double(copyCount) / Double(max(1, arrived.count))

        let deliveries = flow.deliveries
        let maxHops = deliveries.map(\.path.hopCount).max() ?? 0
        let medianWait = deliveries.map(\.lastWait).median ?? .zero

        return "a message with values has \(batchSize.fixed(1)) of them; "
            + "a value takes up to \(maxHops.withNoun("hop")), and "
            + "waits a median of \(medianWait.millisecondsText) before each"
    }

    // MARK: Senders that have stopped

    /// The messages of one type that a node has stopped sending.
    struct StoppedSender {
        /// The messages, in order; never empty.
        let messages: [Message]
        /// The only receiver that no longer gets them; nil if they stopped for all receivers.
        let receiver: String?
        /// The number of times that the node sent them, to one or more receivers.
        let burstCount: Int
        /// The interval between the messages; nil if they were not periodic.
        let period: TimeSpan?
        /// The number of updates that clients have sent to the node since.
        let updateCount: Int

        var node: String { messages[0].sender }
        var last: Message { messages[messages.count - 1] }
    }

    /// Returns the `candidates` that stopped sending some type of message although clients kept
    /// sending updates; the earliest first. An *update* is any request of a client but a read.
    func stoppedSenders(among candidates: [String]) -> [StoppedSender] {
        // In other workloads, roles change: a leader stops asking for votes.
        guard workload.hasFinalReads else { return [] }

        let requestsBySender = Dictionary(
            grouping: peerMessages.filter { !$0.isReply }, by: \.sender)
        let stopped = candidates.compactMap { node in
            largestStop(of: node, in: requestsBySender[node] ?? [])
        }
        return stopped.sorted { $0.last.sendOrder < $1.last.sendOrder }
    }

    /// Returns the stop with the most messages among a node's `requests` to other nodes; among
    /// equals, the latest.
    private func largestStop(of node: String, in requests: [Message]) -> StoppedSender? {
        let updateTimes = trafficLog.requests(to: node).filter { $0.type != "read" }.map(\.sentAt)

        var stops: [StoppedSender] = []
        for ofType in Dictionary(grouping: requests, by: \.type).values {
            if let stopForAll = stop(of: ofType, to: nil, despite: updateTimes) {
                stops.append(stopForAll)
                continue
            }

            // A loop for one receiver stops if it waits for a reply without a time-out.
            for (receiver, messages) in Dictionary(grouping: ofType, by: \.destination) {
                guard let last = messages.last, isAwaitingReply(last),
                    let stopForOne = stop(of: messages, to: receiver, despite: updateTimes)
                else { continue }
                stops.append(stopForOne)
            }
        }
        return stops.max {
            ($0.messages.count, $0.last.sendOrder) < ($1.messages.count, $1.last.sendOrder)
        }
    }

    /// Returns true if no reply to a request has arrived, although nodes do answer its type.
    private func isAwaitingReply(_ request: Message) -> Bool {
        request.id != nil && answeredTypes.contains(request.type)
            && trafficLog.answer(to: request)?.arrivalOrder == nil
    }

    /// Returns a stop if updates kept coming after the last of `messages`, for much longer than any
    /// pause between the messages.
    private func stop(of messages: [Message], to receiver: String?, despite updateTimes: [Instant])
        -> StoppedSender?
    {
        guard let last = messages.last else { return nil }
        let bursts = Self.burstStarts(in: messages)
        let pauses = Self.intervals(between: bursts)

        let laterUpdates = updateTimes.filter { $0 > last.sentAt }
        guard let latestUpdate = laterUpdates.last, laterUpdates.count >= 3 else { return nil }
        let toleratedSilence = max(.milliseconds(500), (pauses.max() ?? .zero) * 3)
        guard latestUpdate - last.sentAt > toleratedSilence else { return nil }

        // In a log, only the updates of some keys may need a message.
        let period = Self.period(of: pauses)
        guard period != nil || workload.canRepeatFinalReads else { return nil }

        return StoppedSender(
            messages: messages, receiver: receiver, burstCount: bursts.count, period: period,
            updateCount: laterUpdates.count)
    }

    /// Returns the times at which bursts began: messages to several receivers go out together.
    /// `messages` must not be empty.
    private static func burstStarts(in messages: [Message]) -> [Instant] {
        let maxGapInBurst = TimeSpan.milliseconds(8)

        var starts = [messages[0].sentAt]
        for (previous, message) in zip(messages, messages.dropFirst()) {
            if message.sentAt - previous.sentAt > maxGapInBurst { starts.append(message.sentAt) }
        }
        return starts
    }

    private static func intervals(between times: [Instant]) -> [TimeSpan] {
        zip(times, times.dropFirst()).map { earlier, later in later - earlier }
    }

    /// Returns the median of three or more pauses, if at least 70 % of them are within 15 % of it.
    private static func period(of pauses: [TimeSpan]) -> TimeSpan? {
        guard pauses.count >= 3, let median = pauses.median else { return nil }
        let regularCount = pauses.count { $0 * 100 > median * 85 && $0 * 100 < median * 115 }
        return regularCount * 10 >= pauses.count * 7 ? median : nil
    }

    /// Describes the first of the stopped senders, and lists the others.
    ///
    ///     n0 sent gossip every 200 ms until 1.400 s, and never again, although clients gave it 12
    ///     more updates; others stopped, too: n1 at 1.600 s
    func observation(of stopped: [StoppedSender]) -> Observation? {
        guard let sender = stopped.first else { return nil }
        let last = sender.last

        var text = "\(sender.node) sent \(last.type)"
        if let receiver = sender.receiver { text += " to \(receiver)" }

        let pace = sender.period.map { "every \($0.millisecondsText)" } ?? sender.burstCount.times
        text += " \(pace) until \(last.sentAt.secondsText), and never again, "
        text += "although clients gave it \(sender.updateCount) more updates"

        let others = stopped.dropFirst().map { "\($0.node) at \($0.last.sentAt.secondsText)" }
        if !others.isEmpty {
            text += "; others stopped, too: \(others.listed(atMost: 3, separator: ", "))"
        }

        return Observation(
            .stoppedTimer, at: last.sentAt, text,
            evidence: Message.timeline([last, trafficLog.answer(to: last)]))
    }
}

extension Array<TimeSpan> {
    /// The median; nil if the array is empty.
    var median: TimeSpan? { isEmpty ? nil : sorted()[count / 2] }
}

import Engine
import Maelstrom
import Text
import Workloads

/// The amount of messages between nodes: what it costs to spread values, and messages that never
/// stop, such as a `gossip` that is retried although it has arrived, or errors that answer each
/// other.
extension Diagnosis {
    // MARK: Needless retries

    /// A message that its sender repeats to the end of the run, long after it has arrived.
    struct Retransmission {
        /// All copies, in order.
        let copies: [Message]
        /// The number of messages between nodes in the last second.
        let recentCount: Int
    }

    /// Looks for a link on which several different messages are still repeated in the last second.
    /// One repeated message is not enough: correct nodes may gossip their whole state periodically.
    func findRetransmission() -> Retransmission? {
        let isSetOrCounter = workload.canRepeatFinalReads
        guard isSetOrCounter else { return nil }
        let minRepeatedMessages = 3

        let lastSecond = trafficLog.timing.end - .seconds(1)
        let recent = peerMessages.filter { $0.sentAt >= lastSecond }
        let recentRequests = recent.filter { !$0.isReply }
        let byLink = Dictionary(grouping: recentRequests) { [$0.source, $0.destination] }
        guard let busiest = Self.largestGroup(in: byLink.values),
            busiest.count >= minRepeatedMessages
        else { return nil }

        // Requests with the same body, apart from `msg_id`, are copies of one message.
        let source = busiest[0].source
        let destination = busiest[0].destination
        let requestsOnLink = peerMessages.filter {
            $0.source == source && $0.destination == destination && !$0.isReply
        }
        let byBody = Dictionary(grouping: requestsOnLink, by: \.bodyWithoutMessageID)
        let repeated = byBody.values.filter { Self.isRepeatedNeedlessly($0, since: lastSecond) }
        guard repeated.count >= minRepeatedMessages, let copies = Self.largestGroup(in: repeated)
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

        let arrivalTime = firstArrived.time
        let roundTrip = (arrivalTime - firstArrived.sentAt) * 2
        return last.sentAt - arrivalTime > .seconds(1) + roundTrip
    }

    /// Describes `retransmission`; nil if there is none.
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

    static func intervals(between times: [Instant]) -> [TimeSpan] {
        zip(times, times.dropFirst()).map { earlier, later in later - earlier }
    }

    // MARK: Error loops

    /// Finds nodes that answer a reply with an error, which is a reply again.
    ///
    /// The symptom is more errors than all other messages can have caused. The evidence is an error
    /// that the receiver of the first error later sends back.
    func findErrorLoop() -> Mistake? {
        // Each other message to a node or a service can cause one error, or two if the network
        // duplicates it.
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
}

extension Array<TimeSpan> {
    var median: TimeSpan? { isEmpty ? nil : sorted()[count / 2] }
}

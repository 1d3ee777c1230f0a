import Engine
import Maelstrom
import Text
import Workloads

/// Observations about the number of messages, and about senders that have stopped.
extension Diagnosis {
    /// A message that its sender repeats to the end of the run, long after it has arrived.
    struct Retransmission {
        /// All copies, in order.
        let copies: [Message]
        /// The number of messages between nodes in the last second.
        let recentCount: Int
    }

    /// The messages of one type that a node has stopped sending.
    struct StoppedSender {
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

    // MARK: Repetitions

    /// Looks for a link on which several different messages are still repeated in the last second.
    /// Periodic gossip of a whole state repeats just one message.
    func findRetransmission() -> Retransmission? {
        guard workload.canRepeatFinalReads else { return nil }
        let start = trafficLog.timing.end - .seconds(1)
        let recent = peerMessages.filter { $0.sentAt >= start }
        let requests = recent.filter { !$0.isReply }
        let links = Dictionary(grouping: requests) { [$0.source, $0.destination] }
        guard
            let busiest = links.values.max(by: {
                ($0.count, $1[0].sendOrder) < ($1.count, $0[0].sendOrder)
            }), busiest.count >= 3
        else { return nil }
        let link = peerMessages.filter {
            $0.source == busiest[0].source && $0.destination == busiest[0].destination
                && !$0.isReply
        }
        let repeated = Dictionary(grouping: link, by: \.bodyWithoutMessageID).values.filter {
            copies in
            guard let last = copies.last, last.sentAt >= start,
                let first = copies.first(where: { $0.arrivalOrder != nil })
            else { return false }
            // The reply has had plenty of time.
            return last.sentAt - first.time > .seconds(1) + (first.time - first.sentAt) * 2
        }
        guard repeated.count >= 3,
            let copies = repeated.max(by: {
                ($0.count, $1[0].sendOrder) < ($1.count, $0[0].sendOrder)
            })
        else { return nil }
        return Retransmission(copies: copies, recentCount: recent.count)
    }

    func observationOfRetransmission() -> Observation? {
        guard let retransmission, let first = retransmission.copies.first else { return nil }
        let copies = retransmission.copies
        let replies = copies.compactMap(trafficLog.answer)
        let delay = copies.compactMap { copy in
            trafficLog.answer(to: copy)?.arrivedAt.map { $0 - copy.sentAt }
        }.median
        let interval = zip(copies.dropFirst(), copies).map { $0.sentAt - $1.sentAt }.median
        return Observation(
            .traffic, at: first.sentAt,
            "the nodes still sent \(retransmission.recentCount.groupedWithNoun("message")) in the last second; "
                + "\(first.source) has repeated one to \(first.destination) \(copies.count.times)"
                + (interval.map { ", about every \($0.millisecondsText)" } ?? "")
                + ": \(copies.count { $0.arrivalOrder != nil }) arrived, and \(replies.count) got a reply"
                + (delay.map { ", after about \($0.millisecondsText)" } ?? ""),
            evidence: Message.timeline([first, replies.last, copies.last]))
    }

    /// Nodes that answer a reply with an error, which is a reply again.
    func findErrorLoop() -> Mistake? {
        // Any other message can cause one error, or two if the network duplicates it.
        let errors = peerMessages.filter { $0.type == "error" }
        let otherCount = nonClientMessages.count - errors.count
        guard errors.count > 2 * otherCount + 10, let first = errors.first,
            let second = errors.first(where: {
                $0.source == first.destination && $0.destination == first.source
                    && $0.sendOrder > first.arrivalOrder ?? .max
            })
        else { return nil }

        return Mistake(
            .errorLoop, of: Mistake.allNodes, at: first.sentAt,
            "answer replies with errors, which then answer each other for ever",
            evidence: [first.line, second.line],
            advice: "Never answer a message that has 'in_reply_to', even if its type is unknown.")
    }

    // MARK: Costs

    /// Returns a breakdown of the messages and the latency per value.
    func observationOfCosts() -> Observation? {
        guard !peerMessages.isEmpty else { return nil }
        let types = Dictionary(grouping: peerMessages, by: \.type.displayedTypeName).map {
            ($0.value.count, $0.key)
        }
        .sorted(by: >).map { "\(100 * $0 / peerMessages.count) % \($1)" }
        let linkCount = Set(peerMessages.map { Set([$0.source, $0.destination]) }).count
        var parts = [
            "the messages between nodes are \(types.listed(atMost: 3, separator: ", ")), over "
                + linkCount.withNoun("link")
        ]
        if let flow = valueFlow, flow.explainsAllReads { parts.append(spread(in: flow)) }
        return Observation(.traffic, at: trafficLog.timing.end, parts.joined(separator: "; "))
    }

    /// Returns the batch size, the hops and the waits of values, as a clause.
    private func spread(in flow: ValueFlow) -> String {
        let arrived = flow.carriers.filter { $0.message.arrivalOrder != nil }
        let copyCount = arrived.reduce(0) { $0 + $1.values.count }
        let deliveries = flow.deliveries
        let waits = deliveries.map(\.lastWait)
        let maxHops = deliveries.map(\.path.hopCount).max() ?? 0
        let batchSize = Double(copyCount) / Double(max(1, arrived.count))
        return "a message with values has \(batchSize.fixed(1)) of them; "
            + "a value takes up to \(maxHops.withNoun("hop")), and "
            + "waits a median of \((waits.median ?? .zero).millisecondsText) before each"
    }

    // MARK: Senders that have stopped

    /// Returns the `candidates` that stopped sending some type of message although clients kept
    /// sending updates; the earliest first.
    func stoppedSenders(among candidates: [String]) -> [StoppedSender] {
        // In other workloads, roles change: a leader stops asking for votes.
        guard workload.hasFinalReads else { return [] }
        let requests = Dictionary(
            grouping: peerMessages.filter { !$0.isReply }, by: \.sender)
        return candidates.compactMap { node in
            let updates = trafficLog.requests(to: node).filter { $0.type != "read" }.map(\.sentAt)
            let types = Dictionary(grouping: requests[node] ?? [], by: \.type).values
            let stopped = types.flatMap { messages in
                if let all = stop(of: messages, to: nil, despite: updates) { return [all] }
                // A loop for one receiver stops if it waits for a reply without a time-out.
                return Dictionary(grouping: messages, by: \.destination).compactMap {
                    guard let last = $1.last, last.id != nil, answeredTypes.contains(last.type),
                        trafficLog.answer(to: last)?.arrivalOrder == nil
                    else { return nil }
                    return stop(of: $1, to: $0, despite: updates)
                }
            }
            return stopped.max {
                ($0.messages.count, $0.last.sendOrder) < ($1.messages.count, $1.last.sendOrder)
            }
        }.sorted { $0.last.sendOrder < $1.last.sendOrder }
    }

    private func stop(of messages: [Message], to receiver: String?, despite updates: [Instant])
        -> StoppedSender?
    {
        guard let last = messages.last else { return nil }
        // Messages to several receivers go out together.
        let bursts =
            [messages[0].sentAt]
            + zip(messages.dropFirst(), messages).filter {
                $0.sentAt - $1.sentAt > .milliseconds(8)
            }
            .map(\.0.sentAt)
        let gaps = zip(bursts.dropFirst(), bursts).map { $0 - $1 }
        let later = updates.filter { $0 > last.sentAt }
        guard let latest = later.last, later.count >= 3,
            latest - last.sentAt > max(.milliseconds(500), (gaps.max() ?? .zero) * 3)
        else { return nil }
        let period = gaps.median.flatMap { median in
            let regular = gaps.count { $0 * 100 > median * 85 && $0 * 100 < median * 115 }
            return gaps.count >= 3 && regular * 10 >= gaps.count * 7 ? median : nil
        }
        // In a log, only the updates of some keys may need a message.
        guard period != nil || workload.canRepeatFinalReads else { return nil }
        return StoppedSender(
            messages: messages, receiver: receiver, burstCount: bursts.count, period: period,
            updateCount: later.count)
    }

    func observation(of stopped: [StoppedSender]) -> Observation? {
        guard let first = stopped.first else { return nil }
        let pace = first.period.map { "every \($0.millisecondsText)" } ?? first.burstCount.times
        let others = stopped.dropFirst().map { "\($0.node) at \($0.last.sentAt.secondsText)" }
        return Observation(
            .stoppedTimer, at: first.last.sentAt,
            "\(first.node) sent \(first.last.type)\(first.receiver.map { " to \($0)" } ?? "") "
                + "\(pace) until \(first.last.sentAt.secondsText), and never again, although clients "
                + "gave it \(first.updateCount) more updates"
                + (others.isEmpty
                    ? "" : "; others stopped, too: \(others.listed(atMost: 3, separator: ", "))"),
            evidence: Message.timeline([first.last, trafficLog.answer(to: first.last)]))
    }
}

extension Array<TimeSpan> {
    /// The median; nil if the array is empty.
    var median: TimeSpan? { isEmpty ? nil : sorted()[count / 2] }
}

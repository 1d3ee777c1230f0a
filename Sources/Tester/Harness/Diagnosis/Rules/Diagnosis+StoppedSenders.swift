import Engine
import Maelstrom
import Text
import Workloads

/// Finds nodes that stopped sending to other nodes while clients kept sending them updates, as if a
/// timer had died: `n0 sent gossip every 200 ms until 1.400 s, and never again`.
///
/// An *update* is any request of a client but a read. A *burst* is the messages that a node sends
/// at once, such as one to each neighbour.
extension Diagnosis {
    /// A *stop*: the messages of one type that a node has stopped sending.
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

    /// Returns the nodes among `candidates` that stopped sending some type of message although
    /// clients kept sending updates; the earliest first.
    func stoppedSenders(among candidates: [String]) -> [StoppedSender] {
        // Only sets, counters and Kafka logs end with final reads. In the other workloads a correct
        // node may stop sending, as a leader stops asking for votes.
        let isSetCounterOrKafkaLog = workload.hasFinalReads
        guard isSetCounterOrKafkaLog else { return [] }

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
        for requestsOfType in Dictionary(grouping: requests, by: \.type).values {
            if let stopForAll = stop(of: requestsOfType, to: nil, despite: updateTimes) {
                stops.append(stopForAll)
                continue
            }

            // The node still sends this type. But it may have a loop for each receiver, and the
            // loop for one receiver may be stuck, waiting for a reply that never comes.
            for (receiver, messages) in Dictionary(grouping: requestsOfType, by: \.destination) {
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
        let expectsReply = request.id != nil && answeredTypes.contains(request.type)
        guard expectsReply else { return false }

        let hasReplyArrived = trafficLog.answer(to: request)?.arrivalOrder != nil
        return !hasReplyArrived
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

        // In a Kafka log, only the updates of some keys may need a message. So there, the silence
        // counts only if the messages were periodic. Of the three workloads that get here, the log
        // is the only one that cannot repeat its final reads.
        let period = Self.period(of: pauses)
        let isSetOrCounter = workload.canRepeatFinalReads
        let isPeriodic = period != nil
        guard isPeriodic || isSetOrCounter else { return nil }

        return StoppedSender(
            messages: messages, receiver: receiver, burstCount: bursts.count, period: period,
            updateCount: laterUpdates.count)
    }

    /// Returns the times at which bursts began. `messages` must not be empty.
    private static func burstStarts(in messages: [Message]) -> [Instant] {
        let maxGapInBurst = TimeSpan.milliseconds(8)

        var starts = [messages[0].sentAt]
        for (previous, message) in zip(messages, messages.dropFirst()) {
            if message.sentAt - previous.sentAt > maxGapInBurst { starts.append(message.sentAt) }
        }
        return starts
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

        // `every 200 ms`, or without a period `7 times`.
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

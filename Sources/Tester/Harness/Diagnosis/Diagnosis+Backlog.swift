import Engine
import Text

/// Nodes that lose no value, but cannot pass values on as fast as clients add them.
///
/// The symptom is that final reads lack values which were never sent to their node. A node that
/// clears its outbox has the same symptom, but falls silent once the clients stop. A node with a
/// backlog is still sending old values at the final reads.
extension Diagnosis {
    /// A link on which values were still waiting at the final reads.
    struct Backlog {
        /// The last two messages before the final reads that carried a value for the first time.
        let previousMessage: Message
        let lastMessage: Message
        /// A value of `last`, which the sender had already when it sent `previous`.
        let value: ValueID
        /// The message by which the sender got `value`.
        let arrival: Message
        /// The number of values in `last` that were new on the link.
        let batchSize: Int
        /// The number of values that the sender had, and the receiver's final read lacks.
        let waitingCount: Int
    }

    /// The fewest messages with new values, after the last value was added, that show a backlog.
    private static let minMessagesOfBacklog = 3

    /// Returns the backlog with the most waiting values; nil if there is none.
    func findBacklog() -> Backlog? {
        guard !incompleteReads.isEmpty, let flow = valueFlow, flow.explainsAllReads,
            let finalReads = trafficLog.timing.finalReadsStart,
            let lastAddition = flow.additions.values.map(\.sentAt).max(), lastAddition < finalReads,
            // A node that is blocked or overloaded has not even read the values that it holds back.
            !trafficLog.messages.contains(where: \.hasTimedOut)
        else { return nil }

        let links = Dictionary(grouping: flow.carriers.filter { !$0.message.isReply }) {
            [$0.message.sender, $0.message.destination]
        }
        let arrivals = firstArrivals(in: flow)
        let backlogs = links.values.compactMap { link in
            let received = arrivals[link[0].message.sender] ?? [:]
            return backlog(on: link, from: received, in: lastAddition..<finalReads)
        }
        return backlogs.max {
            ($0.waitingCount, $0.lastMessage.sendOrder) < (
                $1.waitingCount, $1.lastMessage.sendOrder
            )
        }
    }

    /// Returns the message by which each node first got each value.
    private func firstArrivals(in flow: ValueFlow) -> [String: [ValueID: Message]] {
        let additions = flow.additions.map {
            ValueFlow.Carrier(message: $1, values: ValueSet([$0]))
        }
        let delivered = (additions + flow.carriers).filter { $0.message.arrivalOrder != nil }

        var known: [String: ValueSet] = [:]
        var arrivals: [String: [ValueID: Message]] = [:]
        for carrier in delivered.sorted(by: {
            $0.message.arrivalOrder ?? 0 < $1.message.arrivalOrder ?? 0
        }) {
            let node = carrier.message.destination
            let news = carrier.values.subtracting(known[node] ?? ValueSet())
            known[node, default: ValueSet()].formUnion(news)
            for value in news { arrivals[node, default: [:]][value] = carrier.message }
        }
        return arrivals
    }

    /// Returns the backlog of a `link` whose sender has `received` these values; nil unless it was
    /// still being worked off at the end of the `quietTime`, in which clients added nothing.
    private func backlog(
        on link: [ValueFlow.Carrier], from received: [ValueID: Message],
        in quietTime: Range<Instant>
    ) -> Backlog? {
        guard let gap = incompleteReads.first(where: { $0.node == link[0].message.destination })
        else {
            return nil
        }

        // Retries show no progress, so only the first message with each value counts.
        var sent = ValueSet()
        var progress: [ValueFlow.Carrier] = []
        for carrier in link where carrier.message.sentAt < quietTime.upperBound {
            let news = carrier.values.subtracting(sent)
            sent.formUnion(news)
            if !news.isEmpty, quietTime.contains(carrier.message.sentAt) {
                progress.append(ValueFlow.Carrier(message: carrier.message, values: news))
            }
        }
        guard progress.count >= Self.minMessagesOfBacklog, let last = progress.last else {
            return nil
        }

        let lastQuarter = quietTime.upperBound - (quietTime.upperBound - quietTime.lowerBound) / 4
        let waitingCount = gap.missingValues.subtracting(sent).count { received[$0] != nil }
        guard last.message.sentAt >= lastQuarter, waitingCount > 0 else { return nil }

        // Slow gossip is late too, but each of its messages has all that its sender knows.
        let previous = progress[progress.count - 2].message
        let isHeldBack = { (value: ValueID) in
            received[value]?.time ?? previous.sentAt < previous.sentAt
        }
        guard let value = last.values.first(where: isHeldBack), let arrival = received[value] else {
            return nil
        }
        return Backlog(
            previousMessage: previous, lastMessage: last.message, value: value, arrival: arrival,
            batchSize: last.values.count, waitingCount: waitingCount)
    }

    /// Returns the observation that replaces those about values which were late or never sent.
    func observation(of backlog: Backlog) -> Observation {
        let last = backlog.lastMessage
        return Observation(
            .missingValues, at: backlog.arrival.time,
            "new values were still arriving at the end: \(last.sender) got \(backlog.value) at "
                + "\(backlog.arrival.time.secondsText), and first sent it to \(last.destination) at "
                + last.sentAt.secondsText,
            evidence: Message.timeline([backlog.arrival, backlog.previousMessage, last]))
    }

    /// Nodes that send too few values at a time.
    func findUndersizedBatches() -> Mistake? {
        guard let backlog else { return nil }
        let last = backlog.lastMessage
        return Mistake(
            .backlog, of: Mistake.allNodes, at: last.sentAt,
            "cannot keep up: \(last.sender) still had \(backlog.waitingCount.withNoun("value")) for "
                + "\(last.destination), but its last message had only "
                + backlog.batchSize.withNoun("new value"),
            advice: "Send all values that wait for a neighbour in one message.")
    }
}

import Engine
import Text

/// Nodes that lose no value, but cannot pass values on as fast as clients add them.
///
/// The symptom is that final reads lack values which were never sent to their node. The evidence
/// comes from the *quiet time*, between the clients' last new value and the final reads: when that
/// time ends, a node with a backlog is still sending old values. A node that clears its outbox has
/// the same symptom, but is ruled out because it falls silent once the clients stop.
///
/// Here, a *batch* is a carrier with only those values that are new on its link.
extension Diagnosis {
    /// A link on which values were still waiting at the final reads.
    struct Backlog {
        /// The message of the link's last batch but one.
        let previousMessage: Message
        /// The message of the link's last batch before the final reads.
        let lastMessage: Message
        /// A value of `lastMessage` that the sender had already when it sent `previousMessage`.
        let heldBackValue: ValueID
        /// The message by which the sender got `heldBackValue`.
        let arrival: Message
        /// The number of values in `lastMessage` that were new on the link.
        let batchSize: Int
        /// The number of values that the sender got, but did not send before the final reads, and
        /// that the receiver's final read lacks.
        let waitingCount: Int
    }

    /// The fewest batches, in the quiet time, that show a backlog.
    private static let minMessagesOfBacklog = 3

    // MARK: Finding a backlog

    /// Returns the backlog with the most waiting values; nil if there is none.
    func findBacklog() -> Backlog? {
        // A value counts as unsent only if the carriers account for every value that was read.
        guard !incompleteReads.isEmpty, let flow = valueFlow, flow.explainsAllReads else {
            return nil
        }

        guard let finalReadsStart = trafficLog.timing.finalReadsStart,
            let lastAddition = flow.additions.values.map(\.sentAt).max(),
            lastAddition < finalReadsStart
        else { return nil }
        let quietTime = lastAddition..<finalReadsStart

        // A client's time-out suggests another cause: a blocked or overloaded node, which may not
        // even have read the values that it seems to hold back.
        guard !trafficLog.messages.contains(where: \.hasTimedOut) else { return nil }

        let requests = flow.carriers.filter { !$0.message.isReply }
        let links = Dictionary(grouping: requests) { [$0.message.sender, $0.message.destination] }
        let arrivalsByNode = firstArrivals(in: flow)
        let backlogs = links.values.compactMap { link in
            let sender = link[0].message.sender
            return backlog(on: link, from: arrivalsByNode[sender] ?? [:], in: quietTime)
        }

        // In a tie, the link that sent last wins.
        return backlogs.max { one, other in
            if one.waitingCount != other.waitingCount {
                return one.waitingCount < other.waitingCount
            }
            return one.lastMessage.sendOrder < other.lastMessage.sendOrder
        }
    }

    /// Returns the message by which each node first got each value.
    private func firstArrivals(in flow: ValueFlow) -> [String: [ValueID: Message]] {
        let additions = flow.additions.map { value, request in
            ValueFlow.Carrier(message: request, values: ValueSet([value]))
        }
        let arrivedCarriers = (additions + flow.carriers).filter { $0.message.arrivalOrder != nil }
            .sorted { ($0.message.arrivalOrder ?? 0) < ($1.message.arrivalOrder ?? 0) }

        var known: [String: ValueSet] = [:]
        var arrivals: [String: [ValueID: Message]] = [:]
        for carrier in arrivedCarriers {
            let node = carrier.message.destination
            let newValues = carrier.values.subtracting(known[node] ?? ValueSet())
            known[node, default: ValueSet()].formUnion(newValues)
            for value in newValues { arrivals[node, default: [:]][value] = carrier.message }
        }
        return arrivals
    }

    /// Returns the backlog of a link; nil unless it was still being worked off at the end of the
    /// quiet time.
    ///
    /// - Parameters:
    ///   - link: The requests with values from one sender to one receiver, in order; not empty.
    ///   - arrivals: The message by which the sender first got each value.
    ///   - quietTime: The time from the last addition until the final reads.
    private func backlog(
        on link: [ValueFlow.Carrier], from arrivals: [ValueID: Message],
        in quietTime: Range<Instant>
    ) -> Backlog? {
        // The symptom: the receiver lacks values that the sender had, and did not send.
        let receiver = link[0].message.destination
        guard let finalRead = incompleteReads.first(where: { $0.node == receiver }) else {
            return nil
        }
        let (sent, batches) = progress(on: link, in: quietTime)
        let waitingCount = finalRead.missingValues.subtracting(sent).count { arrivals[$0] != nil }
        guard waitingCount > 0 else { return nil }

        // The evidence: the sender kept sending new values until the end.
        guard batches.count >= Self.minMessagesOfBacklog, let last = batches.last else {
            return nil
        }
        let quietDuration = quietTime.upperBound - quietTime.lowerBound
        let startOfLastQuarter = quietTime.upperBound - quietDuration / 4
        guard last.message.sentAt >= startOfLastQuarter else { return nil }

        // Ruled out: a node that gossips rarely is late too, but puts all that it knows into each
        // message. So require a value that the sender already had, and left out of a message.
        let previous = batches[batches.count - 2].message
        for value in last.values {
            guard let arrival = arrivals[value] else { continue }
            let wasHeldBack = arrival.time < previous.sentAt
            guard wasHeldBack else { continue }

            return Backlog(
                previousMessage: previous, lastMessage: last.message, heldBackValue: value,
                arrival: arrival, batchSize: last.values.count, waitingCount: waitingCount)
        }
        return nil
    }

    /// Returns all values that were sent on a link before the final reads, and the link's batches
    /// in the quiet time.
    private func progress(
        on link: [ValueFlow.Carrier], in quietTime: Range<Instant>
    ) -> (sent: ValueSet, batches: [ValueFlow.Carrier]) {
        var sent = ValueSet()
        var batches: [ValueFlow.Carrier] = []
        for carrier in link where carrier.message.sentAt < quietTime.upperBound {
            // Retries show no progress, so only the first message with each value counts.
            let newValues = carrier.values.subtracting(sent)
            sent.formUnion(newValues)
            if !newValues.isEmpty, quietTime.contains(carrier.message.sentAt) {
                batches.append(ValueFlow.Carrier(message: carrier.message, values: newValues))
            }
        }
        return (sent, batches)
    }

    // MARK: Reporting a backlog

    /// Returns the story of the held-back value. The report shows it in place of its usual
    /// observations about values that were late or never sent.
    ///
    ///     new values were still arriving at the end: n0 got 21 at 0.600 s, and first sent it to n1
    ///     at 7.200 s
    func observation(of backlog: Backlog) -> Observation {
        let last = backlog.lastMessage
        return Observation(
            .missingValues, at: backlog.arrival.time,
            "new values were still arriving at the end: \(last.sender) got "
                + "\(backlog.heldBackValue) at \(backlog.arrival.time.secondsText), and first sent "
                + "it to \(last.destination) at \(last.sentAt.secondsText)",
            evidence: Message.timeline([backlog.arrival, backlog.previousMessage, last]))
    }

    /// Names the cause of `backlog`: nodes send too few values at a time.
    ///
    ///     cannot keep up: n0 still had 90 values for n1, but its last message had only 1 new value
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

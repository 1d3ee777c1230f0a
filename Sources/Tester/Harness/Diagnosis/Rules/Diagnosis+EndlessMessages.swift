import Engine
import Maelstrom
import Workloads

/// Rules about nodes that keep sending the same message until the run ends.
///
/// Both rules start from `retransmission`: the *copies* of one message that a node still repeats in
/// the last second, long after it has arrived. In one rule, the replies do not name their requests.
/// In the other, a value circulates among the nodes, as in n0 → n1 → n2 → n0.
extension Diagnosis {
    private static var minCopiesOfRequest: Int { 5 }
    private static var minCopiesInLoop: Int { 10 }
    /// The number of messages whose timing is examined.
    private static var timingSampleSize: Int { 10 }
    /// The time that a node may take to react to a message, if its reaction is to count as prompt.
    fileprivate static var reactionTime: TimeSpan { .milliseconds(20) }

    // MARK: Replies that name no request

    /// Finds a node whose replies do not stop the retries: `n1 answers n0 without in_reply_to: no
    /// gossip_ok names its request, and n0 has sent one message 12 times`.
    ///
    /// - Symptom: a node repeats a request until the run ends.
    /// - Evidence: the receiver sends it replies of the matching type.
    /// - Ruled out: if any reply of that type names a request with its `in_reply_to`.
    func findEndlessRetransmission() -> Mistake? {
        guard let copies = retransmission?.copies, let request = copies.first else { return nil }
        let hasMessageID = request.id != nil
        guard hasMessageID, copies.count >= Self.minCopiesOfRequest else { return nil }

        let replyType = request.type + "_ok"
        let replies = peerMessages.filter { $0.type == replyType }
        let reply = replies.first {
            $0.source == request.destination && $0.destination == request.source
        }
        guard let reply else { return nil }

        let doesAnyReplyNameRequest = replies.contains { $0.requestIndex != nil }
        if doesAnyReplyNameRequest { return nil }

        let manner = reply.inReplyTo.map { "with in_reply_to \($0)" } ?? "without in_reply_to"
        return Mistake(
            .endlessRetransmission, of: reply.source, at: reply.sentAt,
            "answers \(request.source) \(manner): no \(reply.type) names its request, and "
                + "\(request.source) has sent one message \(copies.count) times",
            evidence: [request.line, reply.line],
            advice: "Send the request's 'msg_id' as 'in_reply_to' with each \(reply.type).")
    }

    // MARK: Values that circulate

    /// Finds nodes that forward values which they already have: `n0 forwards a value each time it
    /// arrives, also when it knows it: it has sent 7 to n1 80 times, and values circulate for
    /// ever`.
    ///
    /// - Symptom: a node repeats a message with a value until the run ends.
    /// - Evidence: no node sends the value to a peer more often than it has received the value.
    /// - Ruled out: if the copies are slower than the network, or nodes hold values back. Timers
    ///   cause both.
    func findForwardingLoop() -> Mistake? {
        // `valueFlow` is costly and this rule is tried on valid runs too, so it is computed last.
        guard workload.spreadsValues, let copies = retransmission?.copies,
            copies.count >= Self.minCopiesInLoop, let flow = valueFlow
        else { return nil }

        // Follow one value of the repeated message.
        let repeated = flow.carriers.first { $0.message.sendOrder == copies[0].sendOrder }
        guard let value = repeated?.values.min(), let addition = flow.additions[value] else {
            return nil
        }

        // The messages that pass the value on. A reply such as `gossip_ok` does not count.
        let forwards = flow.carriers.filter { $0.values.contains(value) && !$0.message.isOk }
            .map(\.message)

        // The evidence: each forward has an arrival of its own. A timer can send without one.
        guard isEachTriggeredByArrival(forwards, after: addition) else { return nil }

        // The timers of several nodes can give the same evidence, but usually at a slower pace.
        guard keepsPaceWithNetwork(Array(copies.prefix(Self.timingSampleSize))) else { return nil }

        // Timers also make a value wait at a node, whereas a loop forwards it on arrival.
        let arrivals = [addition] + forwards.filter { $0.arrivalOrder != nil }
        let firstArrivals = arrivals.prefix(Self.timingSampleSize)
        let isForwardedOnArrival =
            flow.mostlyForwardsAtOnce(value, after: firstArrivals) && flow.forwardsFirstValuesAtOnce
        guard isForwardedOnArrival else { return nil }

        return Mistake(
            .forwardingLoop, of: copies[0].source, at: copies[1].sentAt,
            "forwards a value each time it arrives, also when it knows it: it has sent \(value) to "
                + "\(copies[0].destination) \(copies.count) times, and values circulate for ever",
            evidence: [copies[0].line], advice: "Forward only what is new.")
    }

    /// Returns true if no node ever has sent a value to one peer more often than the value has
    /// arrived at that node, in `forwards` or in the client's `addition`.
    private func isEachTriggeredByArrival(_ forwards: [Message], after addition: Message) -> Bool {
        let arrivalsByNode = Dictionary(grouping: [addition] + forwards, by: \.destination)
            .mapValues { $0.compactMap(\.arrivalOrder).sorted() }

        var sendCountsByLink: [[String]: Int] = [:]
        for message in forwards {
            let link = [message.sender, message.destination]
            let sendCount = sendCountsByLink[link, default: 0] + 1
            sendCountsByLink[link] = sendCount

            let arrivals = arrivalsByNode[message.sender] ?? []
            let earlierArrivals = arrivals.between(
                TrafficLog.positionBeforeStart, and: message.sendOrder, by: \.self)
            if sendCount > earlierArrivals.count { return false }
        }
        return true
    }

    /// Returns true if the copies of a message typically follow each other within four latencies
    /// and the `reactionTime`: at a latency of 10 ms, within 60 ms.
    private func keepsPaceWithNetwork(_ copies: [Message]) -> Bool {
        let intervals = zip(copies, copies.dropFirst()).map { earlier, later in
            later.sentAt - earlier.sentAt
        }
        let interval = intervals.median ?? .zero
        let latency = copies.map { $0.time - $0.sentAt }.median ?? .zero
        return interval <= latency * 4 + Self.reactionTime
    }
}

extension ValueFlow {
    /// True if each of the first three values was forwarded as soon as a client had added it.
    fileprivate var forwardsFirstValuesAtOnce: Bool {
        additions.keys.sorted().prefix(3).allSatisfy { value in
            guard let addition = additions[value] else { return false }
            return forwardsAtOnce(value, after: addition)
        }
    }

    fileprivate func mostlyForwardsAtOnce(_ value: ValueID, after arrivals: ArraySlice<Message>)
        -> Bool
    {
        let promptCount = arrivals.count { forwardsAtOnce(value, after: $0) }
        return promptCount * 2 > arrivals.count
    }

    /// Returns true if the receiver of `trigger` sent a message with only `value` within the
    /// `reactionTime`.
    private func forwardsAtOnce(_ value: ValueID, after trigger: Message) -> Bool {
        guard let arrival = trigger.arrivalOrder else { return false }

        return carriers.contains { carrier in
            carrier.message.sender == trigger.destination && carrier.values == ValueSet([value])
                && carrier.message.sendOrder > arrival
                && carrier.message.sentAt - trigger.time < Diagnosis.reactionTime
        }
    }
}

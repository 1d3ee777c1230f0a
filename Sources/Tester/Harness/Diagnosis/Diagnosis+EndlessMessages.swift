import Engine
import Maelstrom
import Workloads

/// Rules about nodes that keep sending the same message until the run ends.
///
/// Both rules start from `retransmission`: the *copies* of one message that a node still repeats
/// in the last second, long after it has arrived. Either the sender does not recognize the replies,
/// or a value circulates among the nodes, as in n0 → n1 → n2 → n0.
///
/// A message's `sendOrder` and `arrivalOrder` are its positions in the order of all sends and
/// arrivals. Its `time` is that of its arrival, if it has arrived.
extension Diagnosis {
    /// The numbers of copies at which a repetition is not accidental, for each of the two rules.
    private static var minCopiesOfRequest: Int { 5 }
    private static var minCopiesInLoop: Int { 10 }
    /// The number of messages whose timing is examined.
    private static var timingSampleSize: Int { 10 }

    // MARK: Replies that name no request

    /// Finds a node whose replies do not stop the retries: `n1 answers n0 without in_reply_to: no
    /// gossip_ok names its request, and n0 has sent one message 12 times`.
    ///
    /// - Symptom: a node repeats a request until the run ends.
    /// - Evidence: the receiver sends it replies of the matching type.
    /// - Ruled out: if any reply of that type names a request with its `in_reply_to`.
    func findEndlessRetransmission() -> Mistake? {
        guard let copies = retransmission?.copies, let request = copies.first, request.id != nil,
            copies.count >= Self.minCopiesOfRequest
        else { return nil }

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
    /// - Symptom: a node repeats a message with a value of a set until the run ends.
    /// - Evidence: no node sends the value to a peer more often than it has received the value.
    /// - Ruled out: if the copies are slower than the network, or nodes hold values back. Timers
    ///   cause both.
    func findForwardingLoop() -> Mistake? {
        // Cheap tests come before the flow of values, since this rule is tried on valid runs.
        guard workload.spreadsValues, let copies = retransmission?.copies,
            copies.count >= Self.minCopiesInLoop, let flow = valueFlow
        else { return nil }

        // Follow one value of the repeated message. A carrier is a message with its values.
        let repeated = flow.carriers.first { $0.message.sendOrder == copies[0].sendOrder }
        guard let value = repeated?.values.min(), let addition = flow.additions[value] else {
            return nil
        }

        // The messages that pass the value on. A reply such as `gossip_ok` does not count.
        let forwards = flow.carriers.filter { $0.values.contains(value) && !$0.message.isOk }
            .map(\.message)

        // The evidence: each copy follows an arrival. A timer would send at least one more.
        guard isEachTriggeredByArrival(forwards, after: addition) else { return nil }

        // The timers of several nodes can give the same evidence. Two signs rule them out:
        // 1. Timers are slower than the network.
        guard keepsPaceWithNetwork(Array(copies.prefix(Self.timingSampleSize))) else { return nil }

        // 2. Timers delay a new value, instead of forwarding it as soon as it arrives.
        let arrivals = [addition] + forwards.filter { $0.arrivalOrder != nil }
        guard flow.mostlyForwardsAtOnce(value, after: arrivals.prefix(Self.timingSampleSize)),
            flow.forwardsFirstValuesAtOnce
        else { return nil }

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
            let earlierArrivals = arrivals.between(-1, and: message.sendOrder, by: \.self)
            if sendCount > earlierArrivals.count { return false }
        }
        return true
    }

    /// Returns true if the copies of a message typically follow each other within a few latencies.
    private func keepsPaceWithNetwork(_ copies: [Message]) -> Bool {
        let intervals = zip(copies, copies.dropFirst()).map { earlier, later in
            later.sentAt - earlier.sentAt
        }
        let interval = intervals.median ?? .zero
        let latency = copies.map { $0.time - $0.sentAt }.median ?? .zero
        return interval <= latency * 4 + .milliseconds(20)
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

    /// Returns true if `value` was forwarded at once after more than half of its `arrivals`.
    fileprivate func mostlyForwardsAtOnce(_ value: ValueID, after arrivals: ArraySlice<Message>)
        -> Bool
    {
        let promptCount = arrivals.count { forwardsAtOnce(value, after: $0) }
        return promptCount * 2 > arrivals.count
    }

    /// Returns true if the receiver of `trigger` sent `value`, and no other, within 20 ms.
    private func forwardsAtOnce(_ value: ValueID, after trigger: Message) -> Bool {
        guard let arrival = trigger.arrivalOrder else { return false }

        return carriers.contains { carrier in
            carrier.message.sender == trigger.destination && carrier.values == ValueSet([value])
                && carrier.message.sendOrder > arrival
                && carrier.message.sentAt - trigger.time < .milliseconds(20)
        }
    }
}

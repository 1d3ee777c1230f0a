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

    /// Finds nodes that forward values which they already have, and never stop.
    ///
    /// - Symptom: a node repeats a message until the run ends.
    /// - Evidence: that of `ForwardingHabits.findForwardingOfKnownValues`.
    func findForwardingLoop() -> Mistake? {
        // `forwardingHabits` is costly and this rule is tried on valid runs too, so it comes last.
        guard workload.spreadsValues, let copies = retransmission?.copies,
            copies.count >= Self.minCopiesInLoop
        else { return nil }

        // A storm ends the run before it can show whether the messages would die out.
        let hasOutlastedRecovery = trafficLog.timing.finalReadsStart != nil
        return forwardingHabits?.findForwardingOfKnownValues(
            as: .forwardingLoop,
            ending: hasOutlastedRecovery ? ", and values circulate for ever" : "")
    }
}

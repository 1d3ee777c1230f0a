import Checkers
import Engine
import Maelstrom
import Workloads

/// Reports the replies to clients that are wrong: they come too late, go to the wrong client, do
/// not match their request, or are errors.
///
/// A reply is *misrouted* if a node sends c1 the reply to a request of c2. That request of c2 is
/// the reply's *owner*.
extension ProcessRun {
    private static let maxSearchedRequests = 200
    /// The age below which an unanswered request may be the owner of a misrouted reply.
    private static let maxOwnerAge = TimeSpan.seconds(10)
    /// Maelstrom's error `temporarily-unavailable`, with which a follower says that it is not the
    /// leader.
    private static var notLeaderCode: JSONValue { 11 }

    // MARK: Replies that no client waits for

    func reportLateReply(_ reply: NodeReply) {
        if programs.hasRecentFault(at: reply.nodeIndex) { return }
        if reportIfMisrouted(reply) { return }

        reporter.report(
            .lateReply, reply.nodeIndex, "answered \(reply.client) too late",
            evidence: [reply.line.excerpt()],
            advice:
                "Clients wait \(clients.timeoutText) for a reply. This one drops what comes later.")
    }

    /// Reports a reply to no known request: "answered c3 without in_reply_to".
    ///
    /// `pending` is the request for which the client is waiting. If it is waiting for none, only a
    /// misrouted reply is reported.
    func reportUnexpectedReply(_ reply: NodeReply, pending: ClientTracker.PendingCall?) {
        if reportIfMisrouted(reply) { return }
        guard let pending else { return }

        let found =
            reply.body["in_reply_to"].map { "with in_reply_to \($0.summary)" }
            ?? "without in_reply_to"
        let expected =
            "its open request, \(pending.request.type), has the msg_id \(pending.messageID)"
        var advice = "The client drops it: \(expected). 'in_reply_to' must be the request's msg_id."

        let startOfLine = String(decoding: reply.line.prefix(1_000), as: UTF8.self)
        if startOfLine.ranges(of: "\"in_reply_to\"").count > 1 {
            advice += " The line has it twice, and the last one counts."
        }
        reporter.report(
            .unexpectedReply, reply.nodeIndex, "answered \(pending.clientName) \(found)",
            evidence: [reply.line.excerpt()], advice: advice)
    }

    func rejectReplyAfterTimeout(_ reply: NodeReply) {
        reporter.reject(
            reply.nodeIndex, .lateReply, "answered \(reply.client) after that client had given up",
            reply.line,
            advice: "Clients wait \(clients.timeoutText) for a reply. Answer sooner, or not at all."
        )
    }

    /// Rejects a message to a retired client that already had its answer.
    func rejectRepeatedReply(_ reply: NodeReply) {
        if reportIfMisrouted(reply) {
            // Misrouting is the better explanation. Still stop reading the node, as `reject` would.
            if !plan.isForgiving { programs[reply.nodeIndex]?.wantsOutput = false }
            return
        }

        let type = (reply.body["type"] ?? .null).summary
        reporter.reject(
            reply.nodeIndex, .unexpectedReply,
            "sent \(type) to \(reply.client), which had its answer and is gone", reply.line,
            advice: "Answer each request once.")
    }

    func rejectMessageToUnknownReceiver(_ reply: NodeReply) {
        let name = JSONValue.string(reply.client).summary
        let nodeNames = plan.nodeNames.joined(separator: ", ")
        let serviceNames = Services.addresses.joined(separator: ", ")
        reporter.reject(
            reply.nodeIndex, .unknownReceiver, "sent a message to \(name), which does not exist",
            reply.line, advice: "There are \(nodeNames), \(serviceNames), and the clients that ask."
        )
    }

    // MARK: Replies that belong to another client

    /// Reports a reply that went to the wrong client. Returns false if that did not happen.
    ///
    /// For example, c1 and c2 both send the `msg_id` 4, and the node sends both replies to c1.
    ///
    /// * Symptom: a client gets a reply that it does not wait for.
    /// * Evidence: another client's recent request to the node has the same `msg_id`, and no reply.
    /// * Ruled out if this is the receiver's first reply for that `msg_id`: it may just be late.
    private func reportIfMisrouted(_ reply: NodeReply) -> Bool {
        guard let id = reply.body["in_reply_to"]?.integer else { return false }

        let requests = latestRequests(toNodeAt: reply.nodeIndex)
        let owner = requests.last { request in
            request.source != reply.client && request.id == id && request.answerIndex == nil
                && clock.timeOfRun - request.sentAt < Self.maxOwnerAge
        }
        guard let owner else { return false }

        // Look for an earlier reply to the receiver's own request. This reply does not count; it is
        // the latest message in the log.
        let indexOfReply = trafficLog.messages.count - 1
        let wasAnsweredBefore = requests.contains { request in
            request.source == reply.client && request.id == id && request.answerIndex != nil
                && request.answerIndex != indexOfReply
        }
        guard wasAnsweredBefore else { return false }

        reporter.report(
            .foreignReply, reply.nodeIndex,
            "answered \(reply.client) twice, and never \(owner.source), whose request has the same "
                + "msg_id",
            evidence: [reply.line.excerpt()],
            advice: "Each client counts its requests from 1: keep them by 'src' and 'msg_id'.")
        return true
    }

    /// Reports a well-formed reply that does not match its request, such as a transaction with
    /// other steps: as another client's result if it has an owner, and otherwise as malformed.
    func reportIfMismatched(_ reply: NodeReply, with call: ClientTracker.PendingCall) {
        let request: ClientRequest = call.request
        guard let mismatch = plan.workload.mismatch(between: reply.body, and: request.body) else {
            return
        }

        if let owner = owner(ofMismatched: reply, to: call) {
            reporter.report(
                .foreignReply, reply.nodeIndex,
                "answered \(call.clientName) with the transaction of another client, \(owner.source)",
                evidence: [reply.line.excerpt()], advice: "Keep the result of each request apart.")
        } else {
            reporter.report(.malformedReply, reply.nodeIndex, mismatch, reply.line)
        }
    }

    /// Returns the latest request of another client whose transaction `reply` matches. The
    /// transaction must contain a write, because written values are unique, but reads may look
    /// alike.
    private func owner(ofMismatched reply: NodeReply, to call: ClientTracker.PendingCall)
        -> TrafficLog.Message?
    {
        // The start of `["w",1,6]` or `["append",1,6]`.
        let write = /\["(w|append)"/
        return latestRequests(toNodeAt: reply.nodeIndex).last { request in
            request.source != call.clientName && request.type == call.request.type
                && String(decoding: request.bodyBytes, as: UTF8.self).contains(write)
                && plan.workload.mismatch(between: reply.body, and: request.body) == nil
        }
    }

    private func latestRequests(toNodeAt nodeIndex: Int) -> [TrafficLog.Message] {
        trafficLog.requests(to: plan.nodeNames[nodeIndex], limit: Self.maxSearchedRequests)
    }

    // MARK: Long replies

    /// Reports a reply that is longer than `maxReplyLength`. The lists and objects in its body were
    /// not parsed, and count as empty.
    func reportLongReply(to request: ClientRequest, _ nodeIndex: Int, _ line: ArraySlice<UInt8>) {
        let kilobytes = line.count >> 10
        reporter.report(
            .longReply, nodeIndex, "answered \(request.type) with \(kilobytes) KB",
            evidence: [line.excerpt()],
            advice:
                "That is much more than clients have sent, so it counts as empty, and there is no "
                + "verdict. Maelstrom would read it.\nOf the values in a reply, list each only once; "
                + "a poll may return a few at a time.")
    }

    // MARK: Errors

    /// Reports an error reply such as `{"type":"error","code":13,"text":"oops"}`, unless correct
    /// nodes send it too. `isDefinite` is true if the code says that the operation had no effect.
    func reportErrorReply(
        _ reply: NodeReply, to request: ClientRequest, of job: ClientTracker.Job, isDefinite: Bool
    ) {
        // Correct nodes refuse some operations, and that needs no report. But `--availability`
        // requires a share of the operations to succeed, and then every refusal matters.
        let mayRefuse = plan.availability == nil
        let code = reply.body["code"]
        if mayRefuse && isExpectedErrorCode(code) { return }

        let text = reply.body["text"].map { ", \($0.summary)" } ?? ""
        let finding = "answered \(request.type) with error \((code ?? .null).summary)\(text)"
        let advice = effectOfError(code, on: job, isDefinite: isDefinite)
        // "Not the leader" is an excuse only in workloads with keys: key-value stores and logs.
        let isNotLeader = code == Self.notLeaderCode && mayRefuse && plan.workload.hasKeys

        if request.type == "commit_offsets" {
            // In the Kafka workload, a client polls messages and then commits their offsets.
            reporter.report(
                .refusedCommit, reply.nodeIndex, finding,
                advice: "The poll before it then counts as failed, too, and its messages as not "
                    + "read. Try the commit again in the node.")
        } else if isNotLeader {
            // Followers reply that they are not the leader.
            let node = plan.nodeNames[reply.nodeIndex]
            reporter.deferNotLeaderError(
                Mistake(.errorReply, of: node, at: now, finding, advice: advice))
        } else {
            reporter.report(.errorReply, reply.nodeIndex, finding, advice: advice)
        }
    }

    /// Returns true for a code that belongs to the workload, such as 22 for a failed `cas`.
    private func isExpectedErrorCode(_ code: JSONValue?) -> Bool {
        guard let number = code?.integer else { return false }
        return plan.workload.expectedErrorCodes.contains(number)
    }

    private func effectOfError(_ code: JSONValue?, on job: ClientTracker.Job, isDefinite: Bool)
        -> String
    {
        guard code?.integer != nil else {
            return "The code must be a number, such as 10: this one says nothing, and the outcome "
                + "counts as unknown."
        }
        if !plan.workload.hasDefiniteErrors {
            return "In this workload, errors mean nothing: the outcome counts as unknown."
        }
        if isDefinite { return "The operation counts as failed." }
        if clients.isReadOnly(job) {
            return "The operation changes nothing, so it counts as failed."
        }
        return "With this code, the operation may have taken place all the same: the outcome "
            + "counts as unknown."
    }
}

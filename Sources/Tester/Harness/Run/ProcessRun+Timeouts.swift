import Engine
import Maelstrom
import Text
import Workloads

/// Reports a client's request that got no reply in time: `n1 did not answer read`.
///
/// Only the causes that are evident at once are found here. The others are diagnosed at the end of
/// the run.
extension ProcessRun {
    /// Reports that a request timed out, by the first rule that applies:
    ///
    /// 1. The node has ended, has had a recent fault, or is no longer read: report nothing.
    /// 2. One of its threads has printed an uncaught error: report that error.
    /// 3. The node has sent the reply to the wrong receiver: report that reply.
    /// 4. An earlier report or a fault elsewhere excuses the time-out: report nothing.
    /// 5. The node has passed the request on: report that the receiver did not answer.
    /// 6. Otherwise: report the node's silence.
    ///
    /// Rules 2 to 6 are tried only at a node's 1st, 2nd, 4th, 8th … time-out.
    func reportTimeout(of pending: ClientTracker.PendingCall) {
        let nodeIndex = pending.node.index
        guard let program = programs[nodeIndex], program.termination == nil else { return }
        // If a node's output is ignored, its mistake was already reported.
        let isOutputIgnored = !program.wantsOutput
        if programs.hasRecentFault(at: nodeIndex) || isOutputIgnored { return }

        let name = plan.nodeNames[nodeIndex]
        let request = trafficLog.recordTimeout(pending.messageID, of: pending.clientName, at: name)
        let timeoutCount = monitor.countTimeout(of: nodeIndex)

        // Later time-outs may reveal more, but each search costs more, so search at powers of two.
        let isPowerOfTwo = timeoutCount.nonzeroBitCount == 1
        guard isPowerOfTwo else { return }

        if let errors = programs.threadErrors(of: nodeIndex) {
            reporter.report(errors.mistake(.threadEnded, of: name, at: request?.sentAt ?? .zero))
            return
        }
        if let request, let reply = misdirectedReply(to: request, ofType: pending.request.replyType)
        {
            reportMisdirected(reply, from: nodeIndex)
            return
        }

        if isTimeoutExcused(at: nodeIndex) { return }
        if let receiver = forwards.receiver(of: pending) {
            reportUnanswered(pending, forwardedTo: receiver)
        } else {
            reportSilence(of: program, to: pending)
        }
    }

    private func isTimeoutExcused(at nodeIndex: Int) -> Bool {
        if reporter.hasReported(.noReply, of: nodeIndex) { return true }
        if reporter.hasReported(.unexpectedReply, of: nodeIndex) { return true }

        // A fault anywhere counts, because nodes that need others may be right to wait for them.
        if let faultTime = trafficLog.timing.lastFault,
            now - faultTime < NodePrograms.recentFaultPeriod
        {
            return true
        }
        return plan.nodeNames.indices.contains(where: programs.hasRecentFault)
    }

    // MARK: Wrong receivers

    private static let addressAdvice =
        "In a reply, 'dest' is the 'src' of the request, and 'src' the node's own name."

    /// Returns a reply to `request` that went to the wrong receiver; nil if there is none.
    ///
    /// * Symptom: the request has timed out.
    /// * Evidence: after it, the node sent a reply with its ID to somebody else. That reply answers
    ///   no known request.
    /// * Ruled out if the reply's receiver has also sent the node a request of this type, so that
    ///   the reply may be meant for it.
    /// * Ruled out if the log has discarded its oldest messages, which may include that request.
    private func misdirectedReply(to request: TrafficLog.Message, ofType replyType: String)
        -> TrafficLog.Message?
    {
        let strayReply = trafficLog.messages.last { message in
            guard message.sender == request.destination, message.type == replyType else {
                return false
            }
            let fitsRequest =
                message.inReplyTo == request.id && message.sendOrder > request.sendOrder
            let answersNothing = message.requestIndex == nil
            return fitsRequest && answersNothing && message.destination != request.source
        }
        guard let strayReply, trafficLog.isComplete else { return nil }

        let hasReceiverAskedToo = trafficLog.messages.contains { message in
            message.source == strayReply.destination && message.destination == request.destination
                && message.type == request.type
        }
        return hasReceiverAskedToo ? nil : strayReply
    }

    private func reportMisdirected(_ reply: TrafficLog.Message, from nodeIndex: Int) {
        let receiver = reply.destination == plan.nodeNames[nodeIndex] ? "itself" : reply.destination
        reporter.report(
            .misdirectedReply, nodeIndex,
            "sent \(reply.type) to \(receiver), and not to the client that had asked",
            evidence: [reply.line], advice: Self.addressAdvice)
    }

    /// Reports a node that has sent a message in the client's name instead of a reply, as in
    /// `n1 passed write on to n0, which did not answer`.
    private func reportUnanswered(
        _ pending: ClientTracker.PendingCall, forwardedTo receiver: String
    ) {
        let nodeIndex = pending.node.index
        let request = pending.request
        let evidence = [request.body.bytes[...].excerpt()]

        // A message from the client to the node itself is a reply with `src` and `dest` not
        // swapped.
        if receiver == plan.nodeNames[nodeIndex] {
            reporter.report(
                .misdirectedReply, nodeIndex,
                "sent its answer to \(request.type) to itself, and not to the client",
                evidence: evidence, advice: Self.addressAdvice)
        } else {
            reporter.report(
                .noReply, nodeIndex,
                "passed \(request.type) on to \(receiver), which did not answer",
                evidence: evidence,
                advice: "The client waits for \(request.replyType) with its own 'msg_id' as "
                    + "'in_reply_to'.")
        }
    }

    // MARK: Silence

    /// Reports `n1 did not answer read`, with a hint at the cause, and another if the machine seems
    /// too busy to run the node.
    private func reportSilence(of program: RunningProgram, to pending: ClientTracker.PendingCall) {
        let nodeIndex = pending.node.index
        let request = pending.request
        let kind: Mistake.Kind =
            switch request.type {
            case "init": .notInitialized
            // In the Kafka workload, a client polls messages and then commits their offsets.
            // Without the commit, those messages count as unread, so this has a kind of its own.
            case "commit_offsets": .refusedCommit
            default: .noReply
            }

        let hint =
            hintFromStreams(of: program) ?? hintFromEarlierReplies(to: request, at: nodeIndex)
        reporter.report(
            kind, nodeIndex, "did not answer \(request.type)",
            evidence: [request.body.bytes[...].excerpt()],
            advice: hint + programs.busyMachineAdvice(for: nodeIndex))
    }

    /// Returns debugging hints for a program that is in the middle of a line, or has printed
    /// nothing; nil for any other program. The log cannot distinguish between the possible causes,
    /// so the most likely comes first.
    private func hintFromStreams(of program: RunningProgram) -> String? {
        let unfinishedLength = program.unfinishedLength
        let megabyte = 1 << 20
        if unfinishedLength > megabyte {
            return "It is printing a line of \(unfinishedLength / megabyte) MB, which has not "
                + "ended yet. Send long lists in parts."
        }
        if unfinishedLength > 0 {
            return "It has printed \(unfinishedLength.withNoun("byte")) without a line break. "
                + "End each message with a newline."
        }

        if program.hasPrinted { return nil }
        if program.hasUnreadInput {
            return "It has not read its input yet: it is still starting, or waits for something "
                + "else. As in Maelstrom, nodes have 10 s. Answer init first, and do slow work later."
        }
        return "It has not printed anything yet. Does it flush its output after each message? Does "
            + "it handle each line when it comes, and not only at the end of its input?"
    }

    /// Returns how many requests of the same type the node has answered or, if it has answered
    /// none, what a reply looks like.
    private func hintFromEarlierReplies(to request: ClientRequest, at nodeIndex: Int) -> String {
        let allRequests = trafficLog.requests(to: plan.nodeNames[nodeIndex])
        let similar = allRequests.filter { $0.type == request.type }
        let answeredCount = similar.count { $0.answerIndex != nil }

        if answeredCount == 0 {
            return "The client waits for \(request.replyType) with its 'msg_id' as 'in_reply_to'."
        }
        return "Until then, it had answered \(answeredCount) of \(similar.count) such requests."
    }
}

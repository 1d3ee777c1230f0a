import Checkers
import Engine
import Maelstrom
import Text
import Workloads

/// Requests that time out, and the reporting of all mistakes.
extension ProcessRun {
    // MARK: Silence

    /// Reports that a request timed out. Its cause is diagnosed at the end of the run.
    func reportTimeout(of call: ClientTracker.PendingCall) {
        let nodeIndex = call.node.index
        // If a node's output is ignored, its mistake was already reported.
        guard let program = programs[nodeIndex], program.termination == nil,
            !hasRecentFault(at: nodeIndex),
            program.isOutputRead
        else { return }
        let name = plan.nodeNames[nodeIndex]
        let request = trafficLog.recordTimeout(call.messageID, of: call.client, at: name)
        let count = monitor.timeoutCounts[nodeIndex, default: 0] + 1
        monitor.timeoutCounts[nodeIndex] = count
        // Later time-outs may reveal more, but each search costs more, so search at powers of two.
        guard count & (count - 1) == 0 else { return }
        if let errors = threadErrors(of: nodeIndex) {
            return report(errors.mistake(.threadEnded, of: name, at: request?.sentAt ?? .zero))
        }
        if let request, let reply = misdirectedReply(to: request, call) {
            let receiver = reply.destination == name ? "itself" : reply.destination
            return report(
                .misdirectedReply, nodeIndex,
                "sent \(reply.type) to \(receiver), and not to the client that had asked",
                evidence: [reply.line], advice: Self.addressAdvice)
        }
        if isExcused(nodeIndex, call) { return }
        let evidence = [call.call.body.bytes[...].excerpt()]
        if let receiver = forwardingTarget(of: call) {
            if receiver == name {
                return report(
                    .misdirectedReply, nodeIndex,
                    "sent its answer to \(call.call.type) to itself, and not to the client",
                    evidence: evidence, advice: Self.addressAdvice)
            }
            return report(
                .noReply, nodeIndex,
                "passed \(call.call.type) on to \(receiver), which did not answer",
                evidence: evidence,
                advice: "The client waits for \(call.call.replyType) with its own 'msg_id' as "
                    + "'in_reply_to'.")
        }
        let kind: Mistake.Kind =
            switch call.call.type {
            case "init": .notInitialized
            // Without the commit, the polled messages count as unread.
            case "commit_offsets": .refusedCommit
            default: .noReply
            }
        report(
            kind, nodeIndex, "did not answer \(call.call.type)", evidence: evidence,
            advice: question(for: program, silentTo: call) + busyMachineAdvice(for: nodeIndex))
    }

    private static let addressAdvice =
        "In a reply, 'dest' is the 'src' of the request, and 'src' the node's own name."

    /// Returns a reply to `request` that went to the wrong receiver; nil if there is none.
    private func misdirectedReply(
        to request: TrafficLog.Message, _ call: ClientTracker.PendingCall
    ) -> TrafficLog.Message? {
        let isReply = { (message: TrafficLog.Message) in
            message.sender == request.destination && message.type == call.call.replyType
        }
        // Other nodes may send requests of the same type, and get replies with any number.
        let hasAskedToo = { (name: String) in
            self.trafficLog.messages.contains {
                $0.source == name && $0.destination == request.destination
                    && $0.type == request.type
            }
        }
        let reply = trafficLog.messages.last {
            isReply($0) && $0.requestIndex == nil && $0.inReplyTo == request.id
                && $0.sendOrder > request.sendOrder && $0.destination != request.source
        }
        guard let reply, trafficLog.isComplete, !hasAskedToo(reply.destination) else { return nil }
        return reply
    }

    /// True if a time-out needs no report: the node's silence or unusable reply was already
    /// reported, or a recent fault may explain it.
    private func isExcused(_ nodeIndex: Int, _ call: ClientTracker.PendingCall) -> Bool {
        let reported = monitor.reportedKinds[plan.nodeNames[nodeIndex]] ?? []
        if reported.contains(.noReply) || reported.contains(.unexpectedReply) { return true }
        // Nodes that need others may be right to wait for them.
        return trafficLog.timing.lastFault.map { now - $0 < .seconds(10) } ?? false
            || plan.nodeNames.indices.contains(where: hasRecentFault)
    }

    /// Returns debugging hints for a program that did not reply, the most likely first. The log
    /// cannot distinguish between these causes.
    private func question(for program: RunningProgram, silentTo call: ClientTracker.PendingCall)
        -> String
    {
        if program.unfinishedLength > 1 << 20 {
            return
                "It is printing a line of \(program.unfinishedLength >> 20) MB, which has not ended "
                + "yet. Send long lists in parts."
        }
        if program.unfinishedLength > 0 {
            return
                "It has printed \(program.unfinishedLength.withNoun("byte")) without a line break. End each "
                + "message with a newline."
        }
        if !program.hasPrinted {
            return program.hasUnreadInput
                ? "It has not read its input yet: it is still starting, or waits for something else. "
                    + "As in Maelstrom, nodes have 10 s. Answer init first, and do slow work later."
                : "It has not printed anything yet. Does it flush its output after each message? Does "
                    + "it handle each line when it comes, and not only at the end of its input?"
        }
        let calls = trafficLog.requests(to: plan.nodeNames[call.node.index])
            .filter { $0.type == call.call.type }
        let answeredCount = calls.count { $0.answerIndex != nil }
        return answeredCount == 0
            ? "The client waits for \(call.call.replyType) with its 'msg_id' as 'in_reply_to'."
            : "Until then, it had answered \(answeredCount) of \(calls.count) such requests."
    }

    // MARK: Reporting

    /// Reports a mistake that the node at `nodeIndex` has just made.
    func report(
        _ kind: Mistake.Kind, _ nodeIndex: Int, _ finding: String, evidence: [String] = [],
        advice: String
    ) {
        let node = plan.nodeNames[nodeIndex]
        report(
            Mistake(kind, of: node, at: timeOfRun, finding, evidence: evidence, advice: advice))
    }

    /// Reports what a checker or a service has noticed, with the line that shows it.
    func report(
        _ kind: Mistake.Kind, _ nodeIndex: Int, _ remark: ReplyMistake,
        _ line: ArraySlice<UInt8>? = nil
    ) {
        let evidence = line.map { [$0.excerpt()] } ?? []
        report(kind, nodeIndex, remark.finding, evidence: evidence, advice: remark.advice)
    }

    /// Queues a notification of a mistake, unless its kind was already reported for the node.
    func report(_ mistake: Mistake) {
        guard monitor.reportedKinds[mistake.node, default: []].insert(mistake.kind).inserted else {
            return
        }
        pendingNotifications.append(.mistake(mistake))
        if firstMistakes[mistake.kind] == nil { firstMistakes[mistake.kind] = mistake }
        if mistake.kind.withdrawalPredicate != nil { monitor.provisionalMistakes.append(mistake) }
    }

    /// Withdraws a mistake that has proved false, such as an unfinished line that the node
    /// completes later.
    func withdraw(_ kind: Mistake.Kind, of nodeIndex: Int) {
        let index = monitor.provisionalMistakes.firstIndex {
            $0.kind == kind && $0.node == plan.nodeNames[nodeIndex]
        }
        guard let index else { return }
        pendingNotifications.append(.withdrawn(monitor.provisionalMistakes.remove(at: index)))
    }
}

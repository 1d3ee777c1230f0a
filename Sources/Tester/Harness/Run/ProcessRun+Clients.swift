import Checkers
import Engine
import Maelstrom
import Workloads

/// Requests of clients and their replies.
extension ProcessRun {
    /// Begins a client's operation if `entry` is an invocation. The node receives the request when
    /// it is due. Returns the arguments for `end` if the operation needs no request.
    func beginOperation(_ entry: TimedEvent) -> (job: ClientTracker.Job, step: ClientStep)? {
        guard case .invoked(let operation) = entry.event else { return nil }
        operationCount += 1
        if case .broadcast = operation.action { valueCount += 1 }
        let client = simulation?.client(of: operation)
        let isFinal = simulation?.phase == .recovering && plan.workload.hasFinalReads
        if isFinal, trafficLog.timing.finalReadsStart == nil {
            trafficLog.timing.finalReadsStart = entry.instant
        }
        let (request, step) = clients.begin(
            ClientTurn(
                client: client ?? operation.node.index, action: operation.action, isFinal: isFinal,
                at: entry.instant))
        clientMessages[operation.number] = .request(request, client: client)
        let job = ClientTracker.Job(operation: operation, type: request.type, client: client)
        guard case .send(let call) = step else { return (job, step) }
        let open = clientTracker.begin(call, at: operation.node, for: job)
        // If the event loop is late, the time-out starts now.
        clientTracker.setDeadline(for: open, to: max(entry.instant, now) + clients.timeout)
        let line = makeInputLine(open.body.bytes, from: open.client, to: operation.node)
        requestsInFlight[operation.number] = (open, line)
        return nil
    }

    /// Ends an operation that needs no further request. `node` sent the last reply.
    func endOperation(_ job: ClientTracker.Job, _ step: ClientStep, answeredBy node: NodeID? = nil)
    {
        switch step {
        case .send: break
        case .succeed(let result):
            clientMessages[job.operation.number] = .reply(result, from: node)
            continueClient(after: job, isLost: false)
            let values = plan.workload.values(shownBy: result, to: job.operation.action)
            simulation?.complete(
                job.operation, showing: values.valueIDs(below: valueCount),
                by: node ?? job.operation.node)
        case .endIndeterminate:
            continueClient(after: job, isLost: true)
            simulation?.fail(job.operation, .unclear)
        }
    }

    /// Prepares a client's next operation: as a new process if this operation `isLost`, and with
    /// another final read if needed. Must be called before the operation ends, because the run ends
    /// with its last operation.
    private func continueClient(after job: ClientTracker.Job, isLost: Bool) {
        guard let client = job.client else { return }
        if isLost { clients.replaceProcess(client) }
        guard simulation?.phase == .recovering, plan.workload.hasFinalReads,
            let pause = clients.delay(afterFinalOperationOf: client, at: now)
        else { return }
        simulation?.planFinalRead(after: job.operation, delay: pause)
    }

    /// The clients' time-out, as text.
    var clientTimeoutText: String { "\(Int(clients.timeout.inSeconds)) s" }

    /// Handles a message to a client, for which the node at `nodeIndex` is responsible.
    func handleReply(
        _ body: JSONObject, to client: String, from source: String, by nodeIndex: Int,
        _ line: ArraySlice<UInt8>
    ) {
        let text = body.bytes
        trafficLog.recordSend(
            body, text, from: idsByAddress[source] == nil ? plan.nodeNames[nodeIndex] : source,
            source: source,
            to: client, at: timeOfRun)
        if plan.reportsClientMessages {
            pendingNotifications.append(.clientMessage(from: source, to: client, body: text))
        }
        switch clientTracker.disposition(of: body, by: client) {
        case .reply(let call):
            if let job = call.job {
                end(call, of: job, body, nodeIndex, line)
            } else {
                endSetupCall(call, body, nodeIndex, line)
            }
        case .late:
            if hasRecentFault(at: nodeIndex)
                || noteMisroutedReply(body, to: client, nodeIndex, line)
            {
                return
            }
            report(
                .lateReply, nodeIndex, "answered \(client) too late", evidence: [line.excerpt()],
                advice:
                    "Clients wait \(clientTimeoutText) for a reply. This one drops what comes later."
            )
        case .unexpected(let open):
            if noteMisroutedReply(body, to: client, nodeIndex, line) { return }
            if let open { noteUnexpected(body, open, nodeIndex, line) }
        case .retired(hasTimedOut: true):
            reject(
                nodeIndex, .lateReply, "answered \(client) after that client had given up", line,
                advice:
                    "Clients wait \(clientTimeoutText) for a reply. Answer sooner, or not at all.")
        case .retired(hasTimedOut: false)
        where noteMisroutedReply(body, to: client, nodeIndex, line):
            if !plan.isForgiving { programs[nodeIndex]?.isOutputRead = false }
        case .retired(hasTimedOut: false):
            reject(
                nodeIndex, .unexpectedReply,
                "sent \((body["type"] ?? .null).summary) to \(client), which had "
                    + "its answer and is gone", line, advice: "Answer each request once.")
        case .unknown:
            let name = JSONValue.string(client).summary
            reject(
                nodeIndex, .unknownReceiver, "sent a message to \(name), which does not exist",
                line,
                advice: "There are \(plan.nodeNames.joined(separator: ", ")), "
                    + "\(Services.addresses.joined(separator: ", ")), and the clients that ask.")
        }
    }

    /// The fast path for a long, well-formed reply to a set read, equivalent to `reply`. Returns
    /// false and does nothing for any other line.
    func receiveLongReadReply(_ line: ArraySlice<UInt8>, from nodeIndex: Int) -> Bool {
        guard !plan.workload.valueKeys.isEmpty, !plan.reportsClientMessages,
            line.count <= maxReplyLength, let parts = ReadListParser.Parts(line),
            let message = try? PrintedMessage(parsing: parts.rest[...]), !message.hasTrailingText,
            message.source == plan.nodeNames[nodeIndex], idsByAddress[message.destination] == nil,
            case .reply(let call) = clientTracker.disposition(
                of: message.body, by: message.destination),
            let job = call.job, job.operation.action == .read,
            case .ok = plan.workload.check(message.body, to: call.call.type),
            let key = plan.workload.replyFieldsByType[call.call.type]?.first?.name,
            message.body[key] == [],
            let values = readListParser.values(in: parts.list, of: nodeIndex, below: valueCount)
        else { return false }
        trafficLog.recordSend(
            message.body, parts.shortText(of: message.body), from: message.source,
            to: message.destination, at: timeOfRun)
        trafficLog.attachReadList(values, byteCount: parts.list.count)
        clientTracker.end(call)
        clientMessages[job.operation.number] = .values(values, key: key, in: message.body)
        continueClient(after: job, isLost: false)
        let news = readListParser.takeNewValues(in: values, of: nodeIndex)
        simulation?.complete(job.operation, showing: news, by: NodeID(nodeIndex))
        queueSimulationEvents()
        return true
    }

    /// Continues or ends an operation after its client received a reply.
    private func end(
        _ call: ClientTracker.PendingCall, of job: ClientTracker.Job, _ reply: JSONObject,
        _ nodeIndex: Int,
        _ line: ArraySlice<UInt8>
    ) {
        clientMessages[job.operation.number] = .reply(reply)
        switch plan.workload.check(reply, to: call.call.type) {
        case .ok:
            if line.count > maxReplyLength { reportLongReply(to: call.call, nodeIndex, line) }
            noteFlaw(of: reply, to: call, nodeIndex, line)
            proceed(call, of: job, reply, by: NodeID(nodeIndex))
        case .error(let isDefinite):
            note(reply, to: call.call, of: job, nodeIndex, isDefinite: isDefinite)
            fail(call, of: job, isCertain: isDefinite || isReadOnly(job))
        case .malformed(let remark):
            report(.malformedReply, nodeIndex, remark, line)
            fail(call, of: job, isCertain: false)
        }
        queueSimulationEvents()
    }

    /// The number of a node's latest requests to search for the owner of a stray reply.
    private static let maxOwners = 200

    /// Reports a well-formed reply that does not match its request.
    private func noteFlaw(
        of reply: JSONObject, to call: ClientTracker.PendingCall, _ nodeIndex: Int,
        _ line: ArraySlice<UInt8>
    ) {
        guard let flaw = plan.workload.mismatch(between: reply, and: call.call.body) else { return }
        let others = trafficLog.requests(to: plan.nodeNames[nodeIndex], limit: Self.maxOwners)
        // Written values are unique, but reads may look alike.
        let write = /\["(w|append)"/
        let owner = others.last { other in
            other.source != call.client && other.type == call.call.type
                && String(decoding: other.bodyBytes, as: UTF8.self).contains(write)
                && plan.workload.mismatch(between: reply, and: other.body) == nil
        }
        if let owner {
            report(
                .foreignReply, nodeIndex,
                "answered \(call.client) with the transaction of another client, \(owner.source)",
                evidence: [line.excerpt()], advice: "Keep the result of each request apart.")
        } else {
            report(.malformedReply, nodeIndex, flaw, line)
        }
    }

    /// Reports a reply that went to the wrong client, whose request had the same `msg_id`. Returns
    /// false if that did not happen.
    private func noteMisroutedReply(
        _ body: JSONObject, to client: String, _ nodeIndex: Int, _ line: ArraySlice<UInt8>
    ) -> Bool {
        guard let id = body["in_reply_to"]?.integer else { return false }
        let requests = trafficLog.requests(to: plan.nodeNames[nodeIndex], limit: Self.maxOwners)
        let owner = requests.last { request in
            request.source != client && request.id == id && request.answerIndex == nil
                && timeOfRun - request.sentAt < .seconds(10)
        }
        // A late reply would be the first reply to its own request.
        let latest = trafficLog.messages.count - 1
        guard let owner,
            requests.contains(where: {
                $0.source == client && $0.id == id && $0.answerIndex != nil
                    && $0.answerIndex != latest
            })
        else { return false }
        report(
            .foreignReply, nodeIndex,
            "answered \(client) twice, and never \(owner.source), whose request has the same msg_id",
            evidence: [line.excerpt()],
            advice: "Each client counts its requests from 1: keep them by 'src' and 'msg_id'.")
        return true
    }

    /// Reports an error reply, unless correct nodes send it too.
    private func note(
        _ error: JSONObject, to call: ClientRequest, of job: ClientTracker.Job, _ nodeIndex: Int,
        isDefinite: Bool
    ) {
        // If availability is required, no error is expected.
        let isUsual = error["code"]?.integer.map(plan.workload.expectedErrorCodes.contains) ?? false
        if isUsual && plan.availability == nil { return }
        let code = (error["code"] ?? .null).summary
        let text = error["text"].map { ", \($0.summary)" } ?? ""
        let finding = "answered \(call.type) with error \(code)\(text)"
        let advice = advice(for: job, error["code"], isDefinite: isDefinite)
        // Followers reply that they are not the leader. That matters only if the run is not valid.
        let isNotLeader = error["code"] == 11 && plan.availability == nil && plan.workload.hasKeys
        if call.type == "commit_offsets" {
            report(
                .refusedCommit, nodeIndex, finding,
                advice: "The poll before it then counts as failed, too, and its messages as not "
                    + "read. Try the commit again in the node.")
        } else if isNotLeader {
            let node = plan.nodeNames[nodeIndex]
            notLeaderErrors.removeAll { $0.node == node }
            notLeaderErrors.append(
                Mistake(.errorReply, of: node, at: now, finding, advice: advice))
        } else {
            report(.errorReply, nodeIndex, finding, advice: advice)
        }
    }

    private func proceed(
        _ call: ClientTracker.PendingCall, of job: ClientTracker.Job, _ reply: JSONObject,
        by node: NodeID
    ) {
        let step = clients.receive(reply, to: call.call, by: job.client ?? call.node.index)
        if case .send(let next) = step {
            clientMessages[job.operation.number] = nil
            let open = clientTracker.beginFollowUp(call, with: next)
            clientTracker.setDeadline(for: open, to: now + clients.timeout)
            return sendRequest(open)
        }
        clientTracker.end(call)
        endOperation(job, step, answeredBy: node)
    }

    /// True if the operation changes nothing, so that it counts as failed without a valid reply.
    private func isReadOnly(_ job: ClientTracker.Job) -> Bool {
        plan.workload.readOnlyTypes.contains(job.type)
    }

    /// Returns a sentence on how an error affects the operation's outcome.
    private func advice(for job: ClientTracker.Job, _ code: JSONValue?, isDefinite: Bool) -> String
    {
        guard code?.integer != nil else {
            return "The code must be a number, such as 10: this one says nothing, and the outcome "
                + "counts as unknown."
        }
        if !plan.workload.hasDefiniteErrors {
            return "In this workload, errors mean nothing: the outcome counts as unknown."
        }
        if isDefinite { return "The operation counts as failed." }
        return isReadOnly(job)
            ? "The operation changes nothing, so it counts as failed."
            : "With this code, the operation may have taken place all the same: the outcome counts as "
                + "unknown."
    }

    private func fail(_ call: ClientTracker.PendingCall, of job: ClientTracker.Job, isCertain: Bool)
    {
        let isRefused = isCertain && plan.workload.hasDefiniteErrors
        clientTracker.end(call, isReplaced: !isRefused && !clients.keepsClientNames)
        continueClient(after: job, isLost: !isRefused)
        simulation?.fail(job.operation, isRefused ? .refused : .unclear)
    }

    /// Times out all requests that are due by `deadline`.
    func timeOutRequests(dueBy deadline: Instant) {
        while let call = clientTracker.takeExpired(at: deadline) {
            guard let job = call.job else { continue }
            requestsInFlight[job.operation.number] = nil
            let isReplaced = !isReadOnly(job) && !clients.keepsClientNames
            clientTracker.end(call, isReplaced: isReplaced, hasTimedOut: true)
            continueClient(after: job, isLost: !isReadOnly(job))
            simulation?.timeOut(job.operation)
            reportTimeout(of: call)
            queueSimulationEvents()
        }
    }

    /// Ends a request that came before the first operation, or after a restart.
    private func endSetupCall(
        _ call: ClientTracker.PendingCall, _ reply: JSONObject, _ nodeIndex: Int,
        _ line: ArraySlice<UInt8>
    ) {
        let isInitialization = call.call.type == "init"
        // Maelstrom uses a separate client for `init`.
        clientTracker.end(call, isReplaced: isInitialization)
        // Maelstrom looks only at the type of the reply to init.
        if isInitialization && reply["type"] == "init_ok" { return }
        let remark: ReplyMistake
        switch plan.workload.check(reply, to: call.call.type) {
        case .ok: return
        case .malformed(let found): remark = found
        case .error:
            remark = ReplyMistake(
                "answered \(call.call.type) with an error",
                advice: "The answer must be \(call.call.replyType).")
        }
        report(.malformedReply, nodeIndex, remark, line)
        if state == .starting {
            state = .abandoned("\(plan.nodeNames[nodeIndex]) did not accept \(call.call.type)")
        }
    }

    private func noteUnexpected(
        _ body: JSONObject, _ open: ClientTracker.PendingCall, _ nodeIndex: Int,
        _ line: ArraySlice<UInt8>
    ) {
        let expected = "its open request, \(open.call.type), has the msg_id \(open.messageID)"
        let found =
            body["in_reply_to"].map { "with in_reply_to \($0.summary)" } ?? "without in_reply_to"
        let text = String(decoding: line.prefix(1_000), as: UTF8.self)
        let isRepeated = text.ranges(of: "\"in_reply_to\"").count > 1
        report(
            .unexpectedReply, nodeIndex, "answered \(open.client) \(found)",
            evidence: [line.excerpt()],
            advice: "The client drops it: \(expected). 'in_reply_to' must be the request's msg_id."
                + (isRepeated ? " The line has it twice, and the last one counts." : ""))
    }
}

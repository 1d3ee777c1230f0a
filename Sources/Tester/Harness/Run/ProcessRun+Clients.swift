import Checkers
import Engine
import Maelstrom
import Workloads

/// A message to a client, or to a name that is neither a node's nor a service's.
struct NodeReply {
    let body: JSONObject
    /// The name in `src`.
    let source: String
    /// The name in `dest`.
    let client: String
    /// The node that is responsible: it has printed the message, or has forwarded the client's
    /// request to the service that replies.
    let nodeIndex: Int
    /// The text that a mistake quotes as evidence.
    let line: ArraySlice<UInt8>
}

/// Carries out the operations of clients, from the first request to the result or the time-out.
///
/// The simulation decides when an *operation*, such as a broadcast, begins. The workload's
/// `clients` turn it into requests, usually one, and `clientTracker` matches each reply with its
/// request. The operation then ends in one of three ways:
///
/// * It succeeds.
/// * It fails, and has certainly had no effect.
/// * It is *indeterminate*: it may or may not have taken place. The client then continues as a new
///   process of the history.
///
/// A `job` is an operation with its client, and a `call` is one of its requests while that awaits a
/// reply. Each request and reply is kept in `clientMessages` until the simulation reports the event
/// to which it belongs.
///
/// After an indeterminate operation, most workloads also *replace* the client: its next request
/// comes from a new name, such as `c9` in place of `c3`. From then on, the old name is *retired*.
extension ProcessRun {
    /// An operation that ends without any request.
    struct ImmediateEnd {
        let job: ClientTracker.Job
        let step: ClientStep
    }

    /// The clients' time-out, as text: `5 s`.
    var clientTimeoutText: String { "\(Int(clients.timeout.inSeconds)) s" }

    // MARK: The start of an operation

    /// Begins a client's operation if `entry` is an invocation. The node receives the request when
    /// it is due. Returns the arguments for `endOperation` if the operation needs no request.
    func beginOperation(_ entry: TimedEvent) -> ImmediateEnd? {
        guard case .invoked(let operation) = entry.event else { return nil }

        operationCount += 1
        if case .broadcast = operation.action { valueCount += 1 }
        let isFinal = isInFinalReads
        if isFinal, trafficLog.timing.finalReadsStart == nil {
            trafficLog.timing.finalReadsStart = entry.instant
        }

        // Ask the workload what the client does. The additional client of a command such as
        // `broadcast n4` has no number, and uses that of its node.
        let client = simulation?.client(of: operation)
        let turn = ClientTurn(
            client: client ?? operation.node.index, action: operation.action, isFinal: isFinal,
            at: entry.instant)
        let (invocation, step) = clients.begin(turn)
        clientMessages[operation.number] = .request(invocation, client: client)
        let job = ClientTracker.Job(
            operation: operation, type: invocation.type, clientIndex: client)
        guard case .send(let request) = step else { return ImmediateEnd(job: job, step: step) }

        let call = clientTracker.begin(request, at: operation.node, for: job)
        // If the event loop is late, the time-out starts now.
        clientTracker.setDeadline(for: call, to: max(entry.instant, now) + clients.timeout)
        let line = makeInputLine(call.body.bytes, from: call.clientName, to: operation.node)
        requestsInFlight[operation.number] = (call, line)
        return nil
    }

    /// True if operations belong to the final reads, which follow the recovery period.
    private var isInFinalReads: Bool {
        simulation?.phase == .recovering && plan.workload.hasFinalReads
    }

    // MARK: Replies

    /// Handles a message to a client: it continues the request that it answers, or is a mistake.
    func handleReply(_ reply: NodeReply) {
        record(reply)

        switch clientTracker.disposition(of: reply.body, sentTo: reply.client) {
        case .reply(let call):
            if let job = call.job {
                receive(reply, to: call, of: job)
            } else {
                receive(reply, toSetupCall: call)
            }
        case .late: reportLateReply(reply)
        case .unexpected(let pending): reportUnexpectedReply(reply, pending: pending)
        case .retired(hasTimedOut: true): rejectReplyAfterTimeout(reply)
        case .retired(hasTimedOut: false): rejectRepeatedReply(reply)
        case .unknown: rejectMessageToUnknownReceiver(reply)
        }
    }

    private func record(_ reply: NodeReply) {
        let text = reply.body.bytes
        let isFromNodeOrService = idsByAddress[reply.source] != nil
        let sender = isFromNodeOrService ? reply.source : plan.nodeNames[reply.nodeIndex]
        trafficLog.recordSend(
            reply.body, text, from: sender, source: reply.source, to: reply.client, at: timeOfRun)

        if plan.reportsClientMessages {
            pendingNotifications.append(
                .clientMessage(from: reply.source, to: reply.client, body: text))
        }
    }

    /// Continues or ends an operation after its client received a reply.
    private func receive(
        _ reply: NodeReply, to call: ClientTracker.PendingCall, of job: ClientTracker.Job
    ) {
        let request = call.request
        clientMessages[job.operation.number] = .reply(reply.body)

        switch plan.workload.check(reply.body, to: request.type) {
        case .ok:
            if reply.line.count > maxReplyLength {
                reportLongReply(to: request, reply.nodeIndex, reply.line)
            }
            reportIfMismatched(reply, with: call)
            takeNextStep(after: reply, to: call, of: job)
        case .error(let isDefinite):
            reportErrorReply(reply, to: request, of: job, isDefinite: isDefinite)
            fail(call, of: job, isCertain: isDefinite || isReadOnly(job))
        case .malformed(let remark):
            report(.malformedReply, reply.nodeIndex, remark, reply.line)
            fail(call, of: job, isCertain: false)
        }
        queueSimulationEvents()
    }

    /// Sends the operation's next request, or ends the operation if it has none.
    private func takeNextStep(
        after reply: NodeReply, to call: ClientTracker.PendingCall, of job: ClientTracker.Job
    ) {
        let answeredRequest = call.request
        let clientNumber = call.slot
        let step = clients.receive(reply.body, to: answeredRequest, by: clientNumber)
        if case .send(let request) = step {
            clientMessages[job.operation.number] = nil
            let followUp = clientTracker.beginFollowUp(call, with: request)
            clientTracker.setDeadline(for: followUp, to: now + clients.timeout)
            sendRequest(followUp)
        } else {
            clientTracker.end(call)
            endOperation(job, step, answeredBy: NodeID(reply.nodeIndex))
        }
    }

    /// Ends a request that belongs to no operation: `init` or `topology`, as sent before the
    /// first operation and after a restart.
    private func receive(_ reply: NodeReply, toSetupCall call: ClientTracker.PendingCall) {
        let request = call.request
        let isInitialization = request.type == "init"
        // Maelstrom uses a separate client for `init`.
        clientTracker.end(call, isReplaced: isInitialization)
        // Maelstrom looks only at the type of the reply to init.
        if isInitialization && reply.body["type"] == "init_ok" { return }

        let remark: ReplyMistake
        switch plan.workload.check(reply.body, to: request.type) {
        case .ok: return
        case .malformed(let found): remark = found
        case .error:
            remark = ReplyMistake(
                "answered \(request.type) with an error",
                advice: "The answer must be \(request.replyType).")
        }
        report(.malformedReply, reply.nodeIndex, remark, reply.line)

        if state == .starting {
            state = .abandoned("\(plan.nodeNames[reply.nodeIndex]) did not accept \(request.type)")
        }
    }

    // MARK: The end of an operation

    /// Ends an operation that needs no further request. `node` sent the last reply.
    func endOperation(_ job: ClientTracker.Job, _ step: ClientStep, answeredBy node: NodeID? = nil)
    {
        switch step {
        case .send: break
        case .succeed(let result):
            clientMessages[job.operation.number] = .reply(result, from: node)
            continueClient(after: job, isIndeterminate: false)
            let values = plan.workload.values(shownBy: result, to: job.operation.action)
            simulation?.complete(
                job.operation, showing: values.valueIDs(below: valueCount),
                by: node ?? job.operation.node)
        case .endIndeterminate:
            continueClient(after: job, isIndeterminate: true)
            simulation?.fail(job.operation, .unclear)
        }
    }

    /// Ends an operation after an error or a malformed reply. `isCertain` is true if the reply or
    /// the type of the operation rules out an effect.
    private func fail(_ call: ClientTracker.PendingCall, of job: ClientTracker.Job, isCertain: Bool)
    {
        // In a workload without definite errors, every failure is indeterminate.
        let isRefused = isCertain && plan.workload.hasDefiniteErrors
        clientTracker.end(call, isReplaced: !isRefused && !clients.keepsClientNames)
        continueClient(after: job, isIndeterminate: !isRefused)
        simulation?.fail(job.operation, isRefused ? .refused : .unclear)
    }

    /// Times out all requests that are due by `deadline`.
    func timeOutRequests(dueBy deadline: Instant) {
        while let call = clientTracker.takeExpired(at: deadline) {
            guard let job = call.job else { continue }
            requestsInFlight[job.operation.number] = nil

            let isIndeterminate = !isReadOnly(job)
            let isReplaced = isIndeterminate && !clients.keepsClientNames
            clientTracker.end(call, isReplaced: isReplaced, hasTimedOut: true)
            continueClient(after: job, isIndeterminate: isIndeterminate)

            simulation?.timeOut(job.operation)
            reportTimeout(of: call)
            queueSimulationEvents()
        }
    }

    /// True if the operation changes nothing, so that it counts as failed without a valid reply.
    func isReadOnly(_ job: ClientTracker.Job) -> Bool {
        plan.workload.readOnlyTypes.contains(job.type)
    }

    /// Prepares a client's next operation: as a new process if this operation `isIndeterminate`,
    /// and with another final read if needed. Must be called before the operation ends, because the
    /// run ends with its last operation.
    func continueClient(after job: ClientTracker.Job, isIndeterminate: Bool) {
        guard let client = job.clientIndex else { return }
        if isIndeterminate { clients.replaceProcess(client) }

        if isInFinalReads, let delay = clients.delay(afterFinalOperationOf: client, at: now) {
            simulation?.planFinalRead(after: job.operation, delay: delay)
        }
    }
}

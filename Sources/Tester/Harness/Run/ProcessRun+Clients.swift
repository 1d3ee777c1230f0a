import Checkers
import Engine
import Maelstrom
import Workloads

/// Carries out the operations of clients, from the first request to the result or the time-out.
///
/// The simulation decides when an *operation*, such as a broadcast, begins. The workload's
/// `clients` then answer with one `ClientStep` at a time: send a request, or end. Most operations
/// need one request. `clientTracker` matches each reply with its request. An operation ends in one
/// of three ways:
///
/// * It succeeds.
/// * It is *refused*: it has certainly had no effect.
/// * It is *indeterminate*: it may or may not have taken place. As in Jepsen, the history of
///   operations then lists the client under a new *process* number. Most workloads also *replace*
///   the client: its next request comes from a new name, such as `c9` in place of `c3`. From then
///   on, the old name is *retired*.
///
/// Each ending has three steps: `clientTracker` ends the pending request, if there is one,
/// `continueClient` prepares the client's next operation, and the simulation is told the outcome.
///
/// A `job` is an operation with its client's number, and a `call` is a request that awaits a reply.
/// `clientMessages` keeps an operation's request or reply until the simulation reports its start or
/// end, so that both can be shown together.
extension ProcessRun {
    /// An operation that ends without any request, such as a client's crash in the Kafka workload.
    struct ImmediateEnd {
        let job: ClientTracker.Job
        let step: ClientStep
    }

    /// The clients' time-out, as text: `5 s`.
    var clientTimeoutText: String { "\(Int(clients.timeout.inSeconds)) s" }

    // MARK: The start of an operation

    /// Begins a client's operation if `entry` reports the start of one, and ignores other events.
    /// The first request waits in `requestsInFlight` until the simulation delivers it.
    ///
    /// Returns nil, unless the operation needs no request. The caller must then end it.
    func beginOperation(_ entry: TimedEvent) -> ImmediateEnd? {
        guard case .invoked(let operation) = entry.event else { return nil }

        operationCount += 1
        // `.broadcast` stands for any operation that adds a new value to the nodes' set.
        if case .broadcast = operation.action { valueCount += 1 }

        let isFinal = isInFinalReads
        if isFinal, trafficLog.timing.finalReadsStart == nil {
            trafficLog.timing.finalReadsStart = entry.instant
        }

        // `client` is nil if the user has ordered the operation, as with `broadcast n4`. The index
        // of the node then stands in for the client's number.
        let client = simulation?.client(of: operation)
        let turn = ClientTurn(
            client: client ?? operation.node.index, action: operation.action, isFinal: isFinal,
            at: entry.instant)

        // Ask the workload what the client does. `invocation` describes the whole operation, as in
        // `{"type":"add","element":2}`, and `step` is the first thing to do for it.
        let (invocation, step) = clients.begin(turn)
        clientMessages[operation.number] = .request(invocation, client: client)
        let job = ClientTracker.Job(
            operation: operation, type: invocation.type, clientIndex: client)
        guard case .send(let request) = step else { return ImmediateEnd(job: job, step: step) }

        let call = clientTracker.begin(request, at: operation.node, for: job)
        // If the event loop is late, the time-out runs from now, and not from the planned start.
        clientTracker.setDeadline(for: call, to: max(entry.instant, now) + clients.timeout)
        let line = makeInputLine(call.body.bytes, from: call.clientName, to: operation.node)
        requestsInFlight[operation.number] = (call, line)
        return nil
    }

    /// True if new operations are *final reads*, which check the result after the faults have ended
    /// and the nodes have had time to recover.
    private var isInFinalReads: Bool {
        simulation?.phase == .recovering && plan.workload.hasFinalReads
    }

    // MARK: Replies

    /// Handles a message to a client. Anything but the reply to its pending request is dropped.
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

    /// Logs a reply, and queues a notification of it if the plan asks for that.
    private func record(_ reply: NodeReply) {
        let text = reply.body.bytes

        // The sender in the log is the reply's `src`. But if `src` names a client, the sender is
        // the node that has printed the reply.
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
            // A reply that is far longer than needed is reported, but still counts.
            if reply.line.count > maxReplyLength {
                reportLongReply(to: request, reply.nodeIndex, reply.line)
            }

            // A well-formed reply may still have been meant for another request.
            reportIfMismatched(reply, with: call)
            takeNextStep(after: reply, to: call, of: job)
        case .error(let isDefinite):
            // A *definite* error has a code that says that the request had no effect.
            reportErrorReply(reply, to: request, of: job, isDefinite: isDefinite)
            fail(call, of: job, isEffectRuledOut: isDefinite || isReadOnly(job))
        case .malformed(let remark):
            report(.malformedReply, reply.nodeIndex, remark, reply.line)
            fail(call, of: job, isEffectRuledOut: false)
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
            // The operation continues, so this reply is not its result.
            clientMessages[job.operation.number] = nil
            let followUp = clientTracker.beginFollowUp(call, with: request)
            clientTracker.setDeadline(for: followUp, to: now + clients.timeout)
            sendRequest(followUp)
        } else {
            clientTracker.end(call)
            endOperation(job, step, answeredBy: NodeID(reply.nodeIndex))
        }
    }

    /// Ends a request that belongs to no operation: `init` or `topology`. Both come before the
    /// first operation, `init` also after a restart, and `topology` after a change of topology.
    private func receive(_ reply: NodeReply, toSetupCall call: ClientTracker.PendingCall) {
        let request = call.request
        let isInitialization = request.type == "init"
        // As in Maelstrom, the client that has sent `init` makes no other request.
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

        // The test cannot begin without this node. Once it has begun, the report is enough.
        if state == .starting {
            state = .abandoned("\(plan.nodeNames[reply.nodeIndex]) did not accept \(request.type)")
        }
    }

    // MARK: The end of an operation

    /// Ends an operation that needs no further request. `node` sent the last reply, if any.
    func endOperation(_ job: ClientTracker.Job, _ step: ClientStep, answeredBy node: NodeID? = nil)
    {
        switch step {
        case .send: break  // no caller passes this step
        case .succeed(let result):
            clientMessages[job.operation.number] = .reply(result, from: node)
            continueClient(after: job, isIndeterminate: false)

            // Tell the simulation which values the result lists or acknowledges. Clients have added
            // the numbers below `valueCount`, so anything else is left out.
            let values = plan.workload.values(shownBy: result, to: job.operation.action)
            simulation?.complete(
                job.operation, showing: values.valueIDs(below: valueCount),
                by: node ?? job.operation.node)
        case .endIndeterminate:
            continueClient(after: job, isIndeterminate: true)
            simulation?.fail(job.operation, .unclear)
        }
    }

    /// Ends an operation after an error or a malformed reply. `isEffectRuledOut` is true if the
    /// error's code or the type of the operation shows that nothing has changed.
    private func fail(
        _ call: ClientTracker.PendingCall, of job: ClientTracker.Job, isEffectRuledOut: Bool
    ) {
        // Some workloads, such as `g-set`, count every failure as indeterminate.
        let isRefused = isEffectRuledOut && plan.workload.hasDefiniteErrors
        let isIndeterminate = !isRefused
        clientTracker.end(call, isReplaced: isIndeterminate && !clients.keepsClientNames)
        continueClient(after: job, isIndeterminate: isIndeterminate)
        simulation?.fail(job.operation, isRefused ? .refused : .unclear)
    }

    /// Times out all requests that are due by `deadline`.
    func timeOutRequests(dueBy deadline: Instant) {
        while let call = clientTracker.takeExpired(at: deadline) {
            // Only the requests of operations have deadlines here, so there is always a job.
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

    /// True if the operation changes nothing, so that even a time-out leaves no doubt about its
    /// effect.
    func isReadOnly(_ job: ClientTracker.Job) -> Bool {
        plan.workload.readOnlyTypes.contains(job.type)
    }

    /// Prepares a client's next operation: as a new process if this operation `isIndeterminate`,
    /// and with another final read if needed.
    ///
    /// Call it before the simulation is told the outcome. Otherwise the run could end with this
    /// operation, before the next read is planned.
    func continueClient(after job: ClientTracker.Job, isIndeterminate: Bool) {
        // An operation that the user has ordered has no client that would continue.
        guard let client = job.clientIndex else { return }
        if isIndeterminate { clients.replaceProcess(client) }

        // The delay is nil if the client needs no further final read.
        if isInFinalReads, let delay = clients.delay(afterFinalOperationOf: client, at: now) {
            simulation?.planFinalRead(after: job.operation, delay: delay)
        }
    }
}

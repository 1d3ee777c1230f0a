import Checkers
import Engine
import Maelstrom
import Workloads

/// Carries out the operations of clients, from the first request to the result or the time-out.
///
/// Each ending has three steps: `clients` ends the operation, the client's next final read is
/// planned, and the simulation is told the outcome.
extension ProcessRun {
    /// An operation that ends without any request, such as a client's crash in the Kafka workload.
    struct ImmediateEnd {
        let job: ClientTracker.Job
        let step: ClientStep
    }

    // MARK: The start of an operation

    /// Begins a client's operation if `entry` reports the start of one, and ignores other events.
    /// The first request is in flight until the simulation delivers it.
    ///
    /// Returns nil, unless the operation needs no request. The caller must then end it.
    func beginOperation(_ entry: TimedEvent) -> ImmediateEnd? {
        guard case .invoked(let operation) = entry.event else { return nil }

        let isFinal = isInFinalReads
        if isFinal { trafficLog.recordFinalRead(at: entry.instant) }

        let (job, step) = clients.begin(
            operation, by: simulation?.client(of: operation), isFinal: isFinal, at: entry.instant)
        guard case .send(let request) = step else { return ImmediateEnd(job: job, step: step) }

        clients.beginFirstRequest(request, of: job, plannedFor: entry.instant) { call in
            makeInputLine(call.body.bytes, from: call.clientName, to: operation.node)
        }
        return nil
    }

    private var isInFinalReads: Bool {
        simulation?.phase == .recovering && plan.workload.hasFinalReads
    }

    // MARK: Replies

    /// Handles a message to a client. Anything but the reply to its pending request is dropped.
    func handleReply(_ reply: NodeReply) {
        record(reply)

        switch clients.tracker.disposition(of: reply.body, sentTo: reply.client) {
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

        // The sender in the log is the reply's `src`. But if `src` names a client, the sender is
        // the node that has printed the reply.
        let isFromNodeOrService = idsByAddress[reply.source] != nil
        let sender = isFromNodeOrService ? reply.source : plan.nodeNames[reply.nodeIndex]
        trafficLog.recordSend(
            reply.body, text, from: sender, source: reply.source, to: reply.client,
            at: clock.timeOfRun)

        if plan.reportsClientMessages {
            reporter.post(.clientMessage(from: reply.source, to: reply.client, body: text))
        }
    }

    private func receive(
        _ reply: NodeReply, to call: ClientTracker.PendingCall, of job: ClientTracker.Job
    ) {
        let request = call.request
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
            reportErrorReply(reply, to: request, of: job, isDefinite: isDefinite)
            let isEffectRuledOut = isDefinite || clients.isReadOnly(job)
            fail(call, of: job, after: reply, isEffectRuledOut: isEffectRuledOut)
        case .malformed(let remark):
            reporter.report(.malformedReply, reply.nodeIndex, remark, reply.line)
            fail(call, of: job, after: reply, isEffectRuledOut: false)
        }
        queueSimulationEvents()
    }

    private func takeNextStep(
        after reply: NodeReply, to call: ClientTracker.PendingCall, of job: ClientTracker.Job
    ) {
        switch clients.receive(reply.body, to: call, of: job) {
        case .followUp(let followUp): sendRequest(followUp)
        case .end(let step): endOperation(job, step, answeredBy: NodeID(reply.nodeIndex))
        }
    }

    /// Ends a request that belongs to no operation: `init` or `topology`. Both come before the
    /// first operation, `init` also after a restart, and `topology` after a change of topology.
    private func receive(_ reply: NodeReply, toSetupCall call: ClientTracker.PendingCall) {
        let request = call.request
        clients.endSetupCall(call)

        // Maelstrom looks only at the type of the reply to init.
        if request.type == "init" && reply.body["type"] == "init_ok" { return }

        let remark: ReplyMistake
        switch plan.workload.check(reply.body, to: request.type) {
        case .ok: return
        case .malformed(let found): remark = found
        case .error:
            remark = ReplyMistake(
                "answered \(request.type) with an error",
                advice: "The answer must be \(request.replyType).")
        }
        reporter.report(.malformedReply, reply.nodeIndex, remark, reply.line)

        // The test cannot begin without this node. Once it has begun, the report is enough.
        if state == .starting {
            abandon(because: "\(plan.nodeNames[reply.nodeIndex]) did not accept \(request.type)")
        }
    }

    // MARK: The end of an operation

    /// Ends an operation that needs no further request. `node` sent the last reply, if any.
    func endOperation(_ job: ClientTracker.Job, _ step: ClientStep, answeredBy node: NodeID? = nil)
    {
        switch step {
        case .send: break  // no caller passes this step
        case .succeed(let result):
            clients.succeed(job, with: .reply(result, from: node))
            planNextFinalRead(after: job)

            // Tell the simulation which values the result lists or acknowledges. Clients have added
            // the numbers below `valueCount`, so anything else is left out.
            let values = plan.workload.values(shownBy: result, to: job.operation.action)
            simulation?.complete(
                job.operation, showing: values.valueIDs(below: clients.valueCount),
                by: node ?? job.operation.node)
        case .endIndeterminate:
            clients.endIndeterminate(job)
            planNextFinalRead(after: job)
            simulation?.fail(job.operation, .unclear)
        }
    }

    /// Ends an operation after an error or a malformed reply. `isEffectRuledOut` is true if the
    /// error's code or the type of the operation shows that nothing has changed.
    private func fail(
        _ call: ClientTracker.PendingCall, of job: ClientTracker.Job, after reply: NodeReply,
        isEffectRuledOut: Bool
    ) {
        // Some workloads, such as `g-set`, count every failure as indeterminate.
        let isRefused = isEffectRuledOut && plan.workload.hasDefiniteErrors
        clients.fail(call, of: job, after: reply.body, isIndeterminate: !isRefused)
        planNextFinalRead(after: job)
        simulation?.fail(job.operation, isRefused ? .refused : .unclear)
    }

    func timeOutRequests(dueBy deadline: Instant) {
        while let (call, job) = clients.timeOutNextRequest(dueBy: deadline) {
            planNextFinalRead(after: job)
            simulation?.timeOut(job.operation)
            reportTimeout(of: call)
            queueSimulationEvents()
        }
    }

    /// Plans another final read for the client of an operation that has ended, if it needs one.
    ///
    /// Call it before the simulation is told the outcome. Otherwise the run could end with this
    /// operation, before the next read is planned.
    func planNextFinalRead(after job: ClientTracker.Job) {
        guard let client = job.clientIndex, isInFinalReads,
            let delay = clients.delayOfNextFinalRead(by: client)
        else { return }
        simulation?.planFinalRead(after: job.operation, delay: delay)
    }
}

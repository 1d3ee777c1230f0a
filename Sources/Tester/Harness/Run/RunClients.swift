import Checkers
import Engine
import Maelstrom
import Workloads

/// The clients of a run, and their operations in progress.
///
/// The simulation decides when an operation begins. The workload then answers with one `ClientStep`
/// at a time: send a request, or end. Most operations need one request. An operation ends in one of
/// three ways:
///
/// * It succeeds.
/// * It is *refused*: it has certainly had no effect.
/// * It is *indeterminate*: it may or may not have taken place. As in Jepsen, the history then
///   lists the client under a new *process* number. Most workloads also replace the client (see
///   `ClientTracker`).
///
/// This type neither sends anything nor tells the simulation; `ProcessRun` does both.
final class RunClients {
    typealias Job = ClientTracker.Job
    typealias Call = ClientTracker.PendingCall

    enum Continuation {
        /// The operation needs another request, which has begun and must be sent.
        case followUp(Call)
        /// The operation ends with this step, which is not `.send`.
        case end(ClientStep)
    }

    private let workload: any MaelstromWorkload
    private let clock: RunClock
    private var logic: any WorkloadClients

    /// The clients' names and calls. The call of an operation always has a deadline, and the call
    /// of a setup request never.
    private(set) var tracker = ClientTracker()
    /// The first requests that have not reached their nodes, each with its line, by the number of
    /// the operation.
    private var requestsInFlight: [Int: (call: Call, line: [UInt8])] = [:]
    /// The request or the reply of each operation, by its number, until the simulation reports the
    /// operation's start or end, so that both can be shown together.
    private var unreportedMessages: [Int: ClientMessage] = [:]
    /// The number of values that clients have broadcast or added to a set. They count from 0.
    private(set) var valueCount = 0
    private(set) var operationCount = 0

    init(_ plan: TestPlan, clock: RunClock) {
        workload = plan.workload
        self.clock = clock
        logic = plan.workload.makeClients(plan.setup)
    }

    var timeout: TimeSpan { logic.timeout }

    /// The time-out as text: `5 s`.
    var timeoutText: String { "\(Int(timeout.inSeconds)) s" }

    /// True if each operation goes to a random idle client, as in `lin-kv`. Otherwise clients take
    /// turns.
    var arePickedAtRandom: Bool { logic.picksClientsAtRandom }

    /// Returns true if the operation changes nothing, so that even a time-out leaves no doubt about
    /// its effect.
    func isReadOnly(_ job: Job) -> Bool { workload.readOnlyTypes.contains(job.type) }

    // MARK: Setup requests

    func beginSetupCall(_ request: ClientRequest, at node: NodeID) -> Call {
        tracker.begin(request, at: node)
    }

    func endSetupCall(_ call: Call) {
        // As in Maelstrom, the client that has sent `init` makes no other request.
        tracker.end(call, isReplaced: call.request.type == "init")
    }

    func awaitsInitialization(_ nodeIndex: Int) -> Bool {
        tracker.pendingSetupCalls.contains {
            $0.node.index == nodeIndex && $0.request.type == "init"
        }
    }

    // MARK: The start of an operation

    /// Begins an operation, and returns its first step. `client` is nil if the user has ordered the
    /// operation, as with `broadcast n4`.
    func begin(_ operation: ClientOperation, by client: Int?, isFinal: Bool, at instant: Instant)
        -> (job: Job, step: ClientStep)
    {
        operationCount += 1
        // `.broadcast` stands for any operation that adds a new value to the nodes' set.
        if case .broadcast = operation.action { valueCount += 1 }

        // An operation that the user has ordered, as with `broadcast n4`, has no client. The index
        // of the node then stands in for the client's number.
        let turn = ClientTurn(
            client: client ?? operation.node.index, action: operation.action, isFinal: isFinal,
            at: instant)
        // `invocation` describes the whole operation, as in `{"type":"add","element":2}`.
        let (invocation, step) = logic.begin(turn)
        unreportedMessages[operation.number] = .request(invocation, client: client)
        return (Job(operation: operation, type: invocation.type, clientIndex: client), step)
    }

    /// Begins the first request of an operation that was planned for `start`. The request and the
    /// line that `makeLine` returns for it are in flight until `takeRequestInFlight`.
    func beginFirstRequest(
        _ request: ClientRequest, of job: Job, plannedFor start: Instant,
        makeLine: (Call) -> [UInt8]
    ) {
        let call = tracker.begin(request, at: job.operation.node, for: job)
        // If the event loop is late, the time-out runs from now, and not from the planned start.
        tracker.setDeadline(for: call, to: max(start, clock.now) + timeout)
        let line = makeLine(call)
        requestsInFlight[job.operation.number] = (call, line)
    }

    /// Returns the first request of an operation as it reaches its node; nil if its client has
    /// timed out meanwhile.
    func takeRequestInFlight(of operation: ClientOperation) -> (call: Call, line: [UInt8])? {
        requestsInFlight.removeValue(forKey: operation.number)
    }

    /// Returns the request that has just begun an operation, or the reply that has just ended it.
    func takeMessage(of operation: ClientOperation) -> ClientMessage? {
        unreportedMessages.removeValue(forKey: operation.number)
    }

    // MARK: Replies and endings

    /// Ends `call` with a well-formed reply that is no error.
    func receive(_ reply: JSONObject, to call: Call, of job: Job) -> Continuation {
        let step = logic.receive(reply, to: call.request, by: call.slot)
        guard case .send(let request) = step else {
            unreportedMessages[job.operation.number] = .reply(reply)
            tracker.end(call)
            return .end(step)
        }

        // The operation continues, so this reply is not its result.
        unreportedMessages[job.operation.number] = nil
        let followUp = tracker.beginFollowUp(call, with: request)
        tracker.setDeadline(for: followUp, to: clock.now + timeout)
        return .followUp(followUp)
    }

    /// Ends an operation as a success. `call` is its last request, if that is still pending.
    func succeed(_ job: Job, ending call: Call? = nil, with result: ClientMessage) {
        if let call { tracker.end(call) }
        unreportedMessages[job.operation.number] = result
    }

    /// Ends an operation that has no pending request as indeterminate.
    func endIndeterminate(_ job: Job) {
        // An operation that the user has ordered has no client that would continue.
        if let client = job.clientIndex { logic.replaceProcess(client) }
    }

    /// Ends an operation after an error or a malformed reply, as refused or as indeterminate.
    func fail(_ call: Call, of job: Job, after reply: JSONObject, isIndeterminate: Bool) {
        unreportedMessages[job.operation.number] = .reply(reply)
        endWithoutResult(call, of: job, isIndeterminate: isIndeterminate, hasTimedOut: false)
    }

    /// Ends and returns the next request that is due by `deadline`; nil if there is none.
    func timeOutNextRequest(dueBy deadline: Instant) -> (call: Call, job: Job)? {
        while let call = tracker.takeExpired(at: deadline) {
            // Only the requests of operations have deadlines, so there is always a job.
            guard let job = call.job else { continue }
            requestsInFlight[job.operation.number] = nil
            endWithoutResult(call, of: job, isIndeterminate: !isReadOnly(job), hasTimedOut: true)
            return (call, job)
        }
        return nil
    }

    private func endWithoutResult(
        _ call: Call, of job: Job, isIndeterminate: Bool, hasTimedOut: Bool
    ) {
        let isReplaced = isIndeterminate && !logic.keepsClientNames
        tracker.end(call, isReplaced: isReplaced, hasTimedOut: hasTimedOut)
        if isIndeterminate { endIndeterminate(job) }
    }

    /// Returns the time from the end of a client's final read to its next; nil if it needs no more.
    func delayOfNextFinalRead(by client: Int) -> TimeSpan? {
        logic.delay(afterFinalOperationOf: client, at: clock.now)
    }
}

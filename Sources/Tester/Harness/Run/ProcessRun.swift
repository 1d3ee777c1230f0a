package import Engine
import Maelstrom
package import Workloads

/// A run of real nodes on the simulated network: starts their programs, routes their messages, and
/// kills them.
///
/// It is an event loop. Call `turn` repeatedly until `state` is `over` or `abandoned`, and collect
/// the results with `takeUpdates`.
///
/// Time zero is when all nodes are ready. Earlier messages between nodes arrive at once and are not
/// counted.
package final class ProcessRun {
    /// The progress of a run.
    package enum State: Hashable, Sendable {
        case starting
        case running
        case over
        /// The run could not start or continue, for this reason. There is no verdict.
        case abandoned(String)

        /// True before the end.
        package var isActive: Bool { self == .starting || self == .running }
    }

    /// A notification from the run: an event or a finding.
    package enum Notification: Sendable {
        /// An event, with the body of its message between nodes, or its client message.
        case event(TimedEvent, text: [UInt8]?, ClientMessage?)
        case mistake(Mistake)
        /// The counterexample of the first anomaly, if no mistake explains it.
        case counterexample(Counterexample)
        /// A mistake that has proved false.
        case withdrawn(Mistake)
        /// A message that a node sent in a client's name.
        case forwarded(ForwardedMessage)
        /// A message to or from a client, if `TestPlan.reportsClientMessages` is true.
        case clientMessage(from: String, to: String, body: [UInt8])
    }

    /// The time-outs for `init`, and for the setup requests after it.
    static let setupTimeouts = (
        initialization: TimeSpan.seconds(10), preparation: TimeSpan.seconds(5)
    )

    package let plan: TestPlan
    package internal(set) var state = State.starting
    var pendingNotifications: [Notification] = []

    // MARK: Nodes

    let machine: any Machine
    let programSource: ProgramFileCheck
    /// The folder for the nodes' standard error logs.
    let errorFolder: String
    /// The program of each node; nil if it could not be restarted.
    var programs: [RunningProgram?] = []
    /// The IDs of nodes and services, by address.
    let idsByAddress: [String: NodeID]
    let addresses: [String]
    var services: Services

    // MARK: Messages

    /// The simulated network; nil until all nodes are ready.
    var simulation: LiveSimulation?
    var messageBodies = MessageBodies()
    /// The source of message delays; nil unless stress is active.
    var stressDelays: MessageDelays?
    /// The time that had been skipped when the recovery period began; nil before, and without
    /// stress.
    var skippedUnderStress: TimeSpan?
    /// The forwarded messages in flight, by number. The numbers are negative, so that they do not
    /// collide with operation numbers.
    var forwardsInFlight: [Int: ForwardedMessage] = [:]
    var forwardCount = 0
    /// The latest forwarded message of each client.
    var latestForwards: [String: ForwardedMessage] = [:]
    var clients: any WorkloadClients
    var clientTracker = ClientTracker()
    /// The requests that have not reached their nodes, each with its line, by the number of the
    /// operation.
    var requestsInFlight: [Int: (call: ClientTracker.PendingCall, line: [UInt8])] = [:]
    var trafficLog = TrafficLog()
    var readListParser = ReadListParser()
    /// The messages of clients that belong to the next events, by the number of the operation.
    var clientMessages: [Int: ClientMessage] = [:]
    /// The number of values that clients have broadcast.
    var valueCount = 0
    /// The number of operations that clients have begun.
    var operationCount = 0
    /// The number of lines given to nodes.
    private var lineCount = 0
    private var buffer = [UInt8](repeating: 0, count: 1 << 18)

    // MARK: Time

    /// The time zero of the run.
    var start: Instant
    /// The time on the machine's clock at the latest call of `noteDelay`.
    private var latestTurn: Instant
    private(set) var eventLoopDelays = EventLoopDelays()
    /// The time that each node waited for a CPU while it started; empty unless latencies count.
    private(set) var initialCPUWaits: [TimeSpan] = []
    /// The time up to which all output of the nodes has been read.
    var readUntil = Instant.zero
    /// The deadline for replies to setup requests. Missing it aborts the run.
    private var setupDeadline: Instant
    private var isInitialized = false
    var monitor = NodeMonitor()
    /// The first mistake of each kind that was noticed while the nodes ran.
    var firstMistakes: [Mistake.Kind: Mistake] = [:]
    /// The latest "not the leader" error of each node. Correct nodes send these too, so they are
    /// reported only if the run is not valid.
    var notLeaderErrors: [Mistake] = []
    var pausedNodes = NodeSet()

    /// Starts the nodes of `plan`. Throws if their program cannot be run. The folder for standard
    /// error must exist.
    init(_ plan: TestPlan, on machine: any Machine, errorFolder: String) throws(ProgramFailure) {
        self.plan = plan
        self.machine = machine
        programSource = ProgramFileCheck(path: plan.program)
        self.errorFolder = errorFolder
        addresses = plan.addresses
        idsByAddress = Dictionary(
            zip(addresses, addresses.indices.map(NodeID.init)),
            uniquingKeysWith: { first, _ in first })
        clients = plan.workload.makeClients(plan.setup)
        services = Services(seed: plan.scenario.seed, isSequential: plan.hasMonotonicSeqKV)
        start = machine.time
        latestTurn = start
        setupDeadline = start + Self.setupTimeouts.initialization
        if plan.isStressed { machine.allowStalls(seed: plan.scenario.seed) }
        for nodeIndex in plan.nodeNames.indices { programs.append(try startProgram(at: nodeIndex)) }
        for nodeIndex in plan.nodeNames.indices { initialize(nodeIndex) }
    }

    /// The time since the first operation or, during setup, since the programs started. It stands
    /// still during a suspension, which the next turn takes out of the run.
    package var now: Instant {
        .zero + (min(machine.time, latestTurn + Self.maxTurnDuration) - start)
    }

    /// Returns everything that has happened since the last call, in order.
    package func takeUpdates() -> [Notification] {
        defer { pendingNotifications.removeAll(keepingCapacity: true) }
        return pendingNotifications
    }

    /// Runs one turn of the event loop, waiting at most `limit` for something to happen.
    package func runTurn(atMost limit: TimeSpan = .milliseconds(50)) {
        guard state.isActive else { return }
        noteDelay(afterWaiting: .zero)
        deliverDueMessages()
        flush()
        var wait = limit
        for next in [simulation?.nextInstant, clientTracker.nextDeadline].compactMap(\.self) {
            wait = min(wait, max(.zero, next - now))
        }
        let printing = waitForOutput(atMost: wait)
        noteDelay(afterWaiting: wait)
        let heard = now
        // Advance the network first, because output is timestamped when it is read.
        deliverDueMessages()
        for nodeIndex in printing {
            _ = programs[nodeIndex]?.read(into: &buffer)
            receiveLines(from: nodeIndex)
        }
        readUntil = heard
        deliverDueMessages()
        flush()
        monitorNodes()
        if state == .starting { prepare() }
        if state == .running && simulation?.phase == .finished { state = .over }
    }

    /// The maximum time that a turn counts for. Turns are shorter unless the machine is overloaded.
    private static let maxTurnDuration = TimeSpan.milliseconds(200)

    /// Records how late this process is, if it has waited for at most `wait` since the last call.
    private func noteDelay(afterWaiting wait: TimeSpan) {
        let time = machine.time
        let elapsed: TimeSpan = time - latestTurn
        latestTurn = time

        let suspension = max(.zero, elapsed - max(wait, Self.maxTurnDuration))
        skipSuspension(suspension)
        if state == .running {
            eventLoopDelays.record(elapsed - wait, suspension: suspension, endingAt: now)
        }
    }

    /// Excludes time in which this process was suspended, as after Ctrl-Z or on a busy machine.
    /// Otherwise requests would time out before their nodes had seen them.
    private func skipSuspension(_ suspension: TimeSpan) {
        guard suspension > .zero else { return }
        start = start + suspension
        setupDeadline = setupDeadline + suspension
        if suspension > .seconds(1) { monitor.lastSuspension = now }
    }

    /// Checks all programs one last time. Returns a description of each unexpected exit.
    func collectExits() -> [String] {
        for (nodeIndex, program) in programs.enumerated() {
            if let program, program.termination == nil { checkForExit(of: program, at: nodeIndex) }
            reportTrailingText(from: nodeIndex)
        }
        reportThreadErrors()
        return monitor.exitsByNode.sorted { $0.key < $1.key }.map { "\(plan.nodeNames[$0]) \($1)" }
    }

    /// Kills all programs.
    func killAllPrograms() {
        for program in programs { program?.send(.kill) }
        for program in programs { program?.checkTermination(waits: true) }
    }

    // MARK: Preparation

    /// Sends `init` to a node that has just started.
    func initialize(_ nodeIndex: Int) {
        let names = JSONValue.array(plan.nodeNames.map { .string($0) })
        let call = ClientRequest(
            "init", [("node_id", .string(plan.nodeNames[nodeIndex])), ("node_ids", names)])
        sendRequest(clientTracker.begin(call, at: NodeID(nodeIndex)))
    }

    /// Advances the setup once all nodes have replied to the current setup request.
    private func prepare() {
        let waiting = clientTracker.pendingSetupCalls
        if let call = waiting.first {
            if machine.time > setupDeadline || waiting.contains(where: { !isOutputRead($0.node) }) {
                abandon(becauseOf: waiting.first { !isOutputRead($0.node) } ?? call)
            }
            return
        }
        if !isInitialized {
            isInitialized = true
            setupDeadline = machine.time + Self.setupTimeouts.preparation
            if sendTopology(in: plan.scenario.overlay) { return }
        }
        if let obstacle = plan.workload.setupProblem(in: plan.setup) {
            state = .abandoned(obstacle)
            return
        }
        if ChallengeLimits.areMeant(for: plan.scenario) {
            initialCPUWaits = plan.nodeNames.indices.map(machine.totalCPUWait)
        }
        start = Self.nextStart(after: machine.time)
        readUntil = .zero
        monitor.restart()
        _ = machine.takeLongestCPUWait()
        var scenario = plan.scenario
        // Otherwise, with fast nodes, the first client of a large group would do nearly everything.
        scenario.workload.hasRandomTurns = clients.picksClientsAtRandom
        simulation = LiveSimulation(scenario, serviceCount: Services.addresses.count)
        simulation?.doClientsTimeOut = false
        setStress(plan.isStressed)
        state = .running
    }

    /// Returns the next tenth of a second on the machine's clock. Nodes whose timers follow that
    /// clock then have the same phases as in the simulation, where it begins at zero.
    private static func nextStart(after now: Instant) -> Instant {
        let step: Int64 = 100_000
        return Instant(microseconds: (now.microseconds / step + 1) * step)
    }

    /// Sends each node its neighbours. Returns false if the workload has no `topology` request.
    private func sendTopology(in overlay: Overlay) -> Bool {
        let lists = overlay.neighbors(nodeCount: plan.nodeNames.count)
        let neighbors = zip(plan.nodeNames, lists).map { name, list in
            (name, list.map { plan.nodeNames[$0.index] })
        }
        guard let call = plan.workload.setupRequest(neighbors: neighbors) else { return false }
        for nodeIndex in plan.nodeNames.indices {
            sendRequest(clientTracker.begin(call, at: NodeID(nodeIndex)))
        }
        return true
    }

    private func isOutputRead(_ node: NodeID) -> Bool {
        guard let program = programs[node.index] else { return false }
        return program.isOutputRead && program.termination == nil
    }

    private func abandon(becauseOf call: ClientTracker.PendingCall) {
        let name = plan.nodeNames[call.node.index]
        reportTimeout(of: call)
        let end = programs[call.node.index]?.termination.map { "\($0) before it answered" }
        // A node that is no longer read, or whose reply was dropped, may have answered.
        let kinds = monitor.reportedKinds[name] ?? []
        let isUnusable =
            !isOutputRead(call.node)
            || !kinds.isDisjoint(with: [.unexpectedReply, .misdirectedReply])
        let finding = end ?? (isUnusable ? "gave no usable answer to" : "did not answer")
        state = .abandoned("\(name) \(finding) \(call.call.type)")
    }

    // MARK: Commands

    /// Carries out a command; ignored before the first operation and after the end.
    package func apply(_ command: LiveCommand) {
        guard state == .running else { return }
        deliverDueMessages()
        if case .restart(let node) = command, programs[node.index]?.termination != nil {
            // The simulated network may not know that the program has exited.
            simulation?.apply(.strike(.kill(.nodes(.nodes(NodeSet([node]))))))
        }
        simulation?.apply(command)
        if case .change(let change) = command, let overlay = change.overlay {
            _ = sendTopology(in: overlay.seeded(plan.scenario.seed))
        }
        deliverDueMessages()
    }

    // MARK: Streams

    private func flush() {
        for program in programs { program?.flush() }
    }

    /// Waits until a node has output or can take input. Returns the nodes that have output.
    private func waitForOutput(atMost limit: TimeSpan) -> [Int] {
        var (readers, writers): ([Int], [Int]) = ([], [])
        for (nodeIndex, program) in programs.enumerated() {
            guard let program else { continue }
            if program.isReadable && !messageBodies.isBackpressured(nodeIndex) {
                readers.append(nodeIndex)
            }
            if program.hasQueuedInput { writers.append(nodeIndex) }
        }
        return machine.wait(forOutputOf: readers, writableAt: writers, atMost: limit)
    }

    /// Sends a client's request to its node. `line` is the encoded request, if already available.
    func sendRequest(_ call: ClientTracker.PendingCall, _ line: [UInt8]? = nil) {
        let (body, node) = (call.body, call.node)
        let line = line ?? self.makeInputLine(body.bytes, from: call.client, to: node)
        trafficLog.clients.insert(call.client)
        trafficLog.recordSend(
            body, body.bytes, from: call.client, to: addresses[node.index], at: timeOfRun)
        programs[node.index]?.write(line)
    }

    /// The time of the run; zero before the first operation.
    var timeOfRun: Instant { state == .starting ? .zero : now }

    /// Gives a line with a message to a node. `body` is JSON text.
    func write(_ body: [UInt8], from source: String, to node: NodeID) {
        let line = makeInputLine(body, from: source, to: node)
        programs[node.index]?.write(line)
    }

    func makeInputLine(_ body: [UInt8], from source: String, to node: NodeID) -> [UInt8] {
        defer { lineCount += 1 }
        if plan.reportsClientMessages && clientTracker.isKnownClient(source) {
            pendingNotifications.append(
                .clientMessage(from: source, to: addresses[node.index], body: body))
        }
        return PrintedMessage.line(
            number: lineCount, from: source, to: addresses[node.index], body: body)
    }
}

extension JSONObject {
    /// The JSON text of the object.
    var bytes: [UInt8] {
        var bytes: [UInt8] = []
        JSONValue.object(self).write(into: &bytes)
        return bytes
    }
}

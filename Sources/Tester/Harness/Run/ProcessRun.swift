package import Engine
import Maelstrom
package import Workloads

/// A run of real nodes on the simulated network: starts their programs, routes their messages, and
/// kills them. It also plays the clients and the services.
///
///     programs ◀── lines of JSON ──▶ ProcessRun ◀── sends, deliveries ──▶ simulation
///
/// The `machine` provides the processes and the time, which may be virtual. The `simulation`
/// decides when messages arrive, when clients begin operations, and when faults strike.
///
/// The run is an event loop. Call `runTurn` repeatedly until `state` is `over` or `abandoned`, and
/// collect the results with `takeUpdates`.
///
/// Time zero follows the *setup*, in which all nodes get ready. Messages between nodes during the
/// setup arrive at once and are not counted. If the clients make final reads, a recovery period
/// without faults precedes them.
///
/// The state is kept by *parts*, none of which calls the run or the simulation:
///
/// - `RunClock`: the time of the run, without suspensions.
/// - `NodePrograms`: the programs, their faults and their exits.
/// - `RunClients`: the operations in progress, and their requests.
/// - `RunReporter`: the notifications, and the mistakes reported so far.
/// - `NodeMonitor`, `StormDetector`, `InvalidLineReporter`: checks that need a memory.
/// - `Stress`, `MessageBodies`, `ForwardTracker`: what happens to messages on their way.
///
/// This file has the loop and the setup, and makes every change of `state`. The extensions connect
/// the parts. A printed line enters at `+Routing`, and goes to another node through `+Messages`, or
/// to a client through `+Clients`. `+Timeouts`, `+WrongReplies` and `+Monitor` report mistakes as
/// they happen. `+Causes`, `+Lateness`, `+Observations` and `+StandardError` explain a result.
package final class ProcessRun {
    /// The progress of a run.
    package enum State: Hashable, Sendable {
        /// The setup: the run waits for the nodes' replies to `init` or `topology`.
        case starting
        case running
        case over
        /// The run could not start or continue, for this reason. There is no verdict.
        case abandoned(String)

        package var isActive: Bool { self == .starting || self == .running }

        var failure: String? {
            if case .abandoned(let reason) = self { reason } else { nil }
        }
    }

    package enum Notification: Sendable {
        /// An event of the simulation. If it concerns a message between nodes, `text` is the body.
        /// If it concerns a client's operation, the `ClientMessage` is the request or the reply.
        case event(TimedEvent, text: [UInt8]?, ClientMessage?)
        case mistake(Mistake)
        /// The operations that show the first violation of consistency, if no mistake explains it.
        case counterexample(Counterexample)
        /// A mistake that has proved false.
        case withdrawn(Mistake)
        case forwarded(ForwardedMessage)
        /// A message to or from a client, if `TestPlan.reportsClientMessages` is true.
        case clientMessage(from: String, to: String, body: [UInt8])

        var blamesNode: Bool {
            switch self {
            case .mistake, .counterexample: true
            case .event, .withdrawn, .forwarded, .clientMessage: false
            }
        }
    }

    private static let initializationTimeout = TimeSpan.seconds(10)
    private static let topologyTimeout = TimeSpan.seconds(5)

    package let plan: TestPlan
    let machine: any Machine
    /// The program's file, which may explain why a node does not get ready.
    let programFileCheck: ProgramFileCheck
    /// The names of the nodes and then of Maelstrom's services, such as `n0`, `n1`, `lin-kv`.
    let addresses: [String]
    let idsByAddress: [String: NodeID]

    /// The run never returns to an earlier state.
    package private(set) var state = State.starting
    private var areNodesInitialized = false
    /// The time of the run up to which all output of the nodes has been read.
    private(set) var outputReadUntil = Instant.zero
    /// The work of an unoptimized tester since the first operation; nil for an optimized tester,
    /// and unless the run is unattended.
    private(set) var testerLoad: TesterLoad?
    private var readBuffer = [UInt8](repeating: 0, count: 1 << 18)

    // MARK: Parts

    let clock: RunClock
    let programs: NodePrograms
    let clients: RunClients
    let reporter: RunReporter
    let monitor: NodeMonitor
    let storms: StormDetector
    let invalidLines: InvalidLineReporter
    let stress: Stress
    let forwards = ForwardTracker()

    /// The simulated network; nil until all nodes are ready.
    var simulation: LiveSimulation?
    var messageBodies = MessageBodies()
    var services: Services
    var trafficLog = TrafficLog()
    /// A copy of `trafficLog` from when it had its first thousands of messages; nil before then,
    /// and if the workload spreads no values.
    var openingLog: TrafficLog?
    var readListParser = ReadListParser()

    // MARK: Start and end

    /// Starts the nodes of `plan`. Throws if their program cannot be run. The folder for standard
    /// error must exist.
    init(_ plan: TestPlan, on machine: any Machine, errorFolder: String) throws(ProgramFailure) {
        self.plan = plan
        self.machine = machine
        programFileCheck = ProgramFileCheck(path: plan.program)
        addresses = plan.addresses
        idsByAddress = Dictionary(
            zip(addresses, addresses.indices.map(NodeID.init)),
            uniquingKeysWith: { first, _ in first })
        services = Services(seed: plan.scenario.seed, isSequential: plan.hasMonotonicSeqKV)

        clock = RunClock(on: machine, setupTimeout: Self.initializationTimeout)
        programs = NodePrograms(plan, on: machine, clock: clock, errorFolder: errorFolder)
        clients = RunClients(plan, clock: clock)
        reporter = RunReporter(plan, clock: clock, programs: programs)
        monitor = NodeMonitor(
            plan, on: machine, clock: clock, programs: programs, reporter: reporter)
        storms = StormDetector(nodeCount: plan.nodeNames.count)
        invalidLines = InvalidLineReporter(reporter: reporter, clients: clients)
        stress = Stress(plan, on: machine, clock: clock)

        try programs.startAll()
        for nodeIndex in plan.nodeNames.indices { sendInit(to: nodeIndex) }
    }

    /// Ends the run at once. The outcome of open requests stays unknown.
    func endSimulation() {
        simulation?.end()
        queueSimulationEvents()
    }

    func abandon(because reason: String) {
        state = .abandoned(reason)
        clock.abandonSetup()
    }

    // MARK: The event loop

    /// The time since the first operation or, during the setup, since the programs started.
    package var now: Instant { clock.now }

    /// Runs one turn of the event loop, waiting at most `limit` for something to happen.
    package func runTurn(atMost limit: TimeSpan = .milliseconds(50)) {
        guard state.isActive else { return }

        // 1. Give the nodes everything that is due.
        clock.check(afterWaiting: .zero, isRunning: state == .running)
        deliverDueMessages()
        programs.flushInput()

        // 2. Wait until a node prints, or the next event is due.
        let wait = timeUntilNextEvent(atMost: limit)
        let nodesWithOutput = waitForOutput(atMost: wait)
        clock.check(afterWaiting: wait, isRunning: state == .running)
        let endOfWait = now

        // 3. Read the output. Advance the network first, because output is timestamped when it is
        // read.
        deliverDueMessages()
        for nodeIndex in nodesWithOutput {
            _ = programs[nodeIndex]?.read(into: &readBuffer)
            receiveLines(from: nodeIndex)
        }
        outputReadUntil = endOfWait

        // 4. Give the nodes what has become due meanwhile, and check on them.
        deliverDueMessages()
        programs.flushInput()
        monitorNodes()

        if state == .starting { advanceSetup() }
        if state == .running && simulation?.phase == .finished { state = .over }
    }

    /// Returns everything that has happened since the last call, in order.
    package func takeUpdates() -> [Notification] { reporter.takeNotifications() }

    private func timeUntilNextEvent(atMost limit: TimeSpan) -> TimeSpan {
        var wait = limit
        if let event = simulation?.nextInstant { wait = min(wait, max(.zero, event - now)) }
        if let deadline = clients.tracker.nextDeadline {
            wait = min(wait, max(.zero, deadline - now))
        }
        return wait
    }

    /// Waits until a node has output or can take input. Returns the nodes that have output.
    private func waitForOutput(atMost limit: TimeSpan) -> [Int] {
        var readers: [Int] = []
        var writers: [Int] = []
        for (nodeIndex, program) in programs.all.enumerated() {
            guard let program else { continue }
            if program.isReadable && !messageBodies.isBackpressured(nodeIndex) {
                readers.append(nodeIndex)
            }
            if program.hasQueuedInput { writers.append(nodeIndex) }
        }

        if state == .running, plan.isUnattended, let time = machine.unoptimizedProcessorTime {
            if testerLoad == nil { testerLoad = TesterLoad() }
            testerLoad?.beginWait(atProcessorTime: time, now: now)
        }
        defer {
            if let time = machine.unoptimizedProcessorTime {
                testerLoad?.endWait(atProcessorTime: time)
            }
        }
        return machine.wait(forOutputOf: readers, writableAt: writers, atMost: limit)
    }

    // MARK: Commands

    /// Carries out a user's command, such as one that restarts a node or changes the topology. It
    /// is ignored before the first operation and after the end.
    package func apply(_ command: ClusterCommand) {
        guard state == .running else { return }
        deliverDueMessages()

        if case .restart(let node) = command, programs[node.index]?.termination != nil {
            // The program has exited, but the simulation may not know that. It restarts only nodes
            // that it has killed, so let it kill this node first.
            let target = NodeTarget.nodes(NodeGroup.nodes(NodeSet([node])))
            simulation?.apply(.strike(.kill(target)))
        }
        simulation?.apply(command)

        // The nodes learn of a new topology only by another `topology` request.
        if case .change(let change) = command, let newTopology = change.topology {
            _ = sendTopology(in: newTopology.seeded(plan.scenario.seed))
        }
        deliverDueMessages()
    }

    func setStress(_ isOn: Bool) {
        simulation?.hasBursts = isOn
        stress.setActive(isOn, isRecovering: simulation?.phase == .recovering)
    }

    // MARK: The setup

    /// Takes the next step of the setup, once all nodes have replied to the current request. After
    /// `init` comes `topology`, if the workload has that request, and then the simulation starts.
    private func advanceSetup() {
        // Sorted, so that every run blames the same one of several silent nodes.
        let pendingCalls = clients.tracker.pendingSetupCalls.sorted { $0.node < $1.node }
        if let firstCall = pendingCalls.first {
            let isOverdue = clock.isSetupOverdue
            if let unanswerableCall = pendingCalls.first(where: { !canAnswer($0.node) }) {
                abandon(becauseOf: unanswerableCall)
            } else if isOverdue {
                abandon(becauseOf: firstCall)
            }
            return
        }

        if !areNodesInitialized {
            areNodesInitialized = true
            clock.beginSetupStep(timeout: Self.topologyTimeout)
            let awaitsReplies = sendTopology(in: plan.scenario.topology)
            if awaitsReplies { return }
        }

        // A workload may refuse the number of nodes or clients: `lin-kv needs 10 nodes or fewer`.
        if let problem = plan.workload.setupProblem(in: plan.setup) {
            abandon(because: problem)
            return
        }
        restartMeasurements()
        startSimulation()
    }

    func sendInit(to nodeIndex: Int) {
        let ownName = JSONValue.string(plan.nodeNames[nodeIndex])
        let allNames = JSONValue.array(plan.nodeNames.map { .string($0) })
        let request = ClientRequest("init", [("node_id", ownName), ("node_ids", allNames)])
        sendRequest(clients.beginSetupCall(request, at: NodeID(nodeIndex)))
    }

    /// Sends each node its neighbours. Returns false if the workload has no `topology` request.
    private func sendTopology(in topology: ClusterTopology) -> Bool {
        let names = plan.nodeNames
        let neighborIDs = topology.neighbors(nodeCount: names.count)
        let neighborNames = neighborIDs.map { ids in ids.map { names[$0.index] } }
        guard let request = plan.workload.setupRequest(neighbors: Array(zip(names, neighborNames)))
        else { return false }

        for nodeIndex in names.indices {
            sendRequest(clients.beginSetupCall(request, at: NodeID(nodeIndex)))
        }
        return true
    }

    /// Sets time zero, and forgets the times, the counts and the waits of the setup.
    private func restartMeasurements() {
        // Waiting for a CPU distorts the latencies that a challenge limits, so it is measured.
        let mayJudgeLatencies = ChallengeLimits.areMeant(for: plan.scenario)
        if mayJudgeLatencies { programs.beginMeasuringCPUWaits() }

        clock.restartAfterSetup()
        outputReadUntil = .zero
        monitor.restart()
        storms.restart()
        _ = machine.takeLongestCPUWait()
    }

    private func startSimulation() {
        var scenario = plan.scenario
        scenario.workload.hasRandomTurns = clients.arePickedAtRandom

        simulation = LiveSimulation(scenario, serviceCount: Services.addresses.count)
        // The clients' deadlines are kept by `clients`, and not by the simulation.
        simulation?.doClientsTimeOut = false
        setStress(plan.isStressed)
        state = .running
    }

    private func canAnswer(_ node: NodeID) -> Bool {
        guard let program = programs[node.index] else { return false }
        return program.wantsOutput && program.termination == nil
    }

    /// Abandons the run because `call` got no reply. The reason is one of:
    ///
    ///     n1 ended with status 1 before it answered init
    ///     n1 gave no usable answer to init
    ///     n1 did not answer init
    private func abandon(becauseOf call: ClientTracker.PendingCall) {
        // `reportTimeout` may report a `.misdirectedReply`, which is looked for below.
        reportTimeout(of: call)

        // A node that is no longer read, or whose reply was dropped, may have answered.
        let name = plan.nodeNames[call.node.index]
        let hasDroppedReply =
            reporter.hasReported(.unexpectedReply, of: call.node.index)
            || reporter.hasReported(.misdirectedReply, of: call.node.index)
        let mayHaveAnswered = !canAnswer(call.node) || hasDroppedReply

        let type = call.request.type
        if let termination = programs[call.node.index]?.termination {
            abandon(because: "\(name) \(termination) before it answered \(type)")
        } else if mayHaveAnswered {
            abandon(because: "\(name) gave no usable answer to \(type)")
        } else {
            abandon(because: "\(name) did not answer \(type)")
        }
    }
}

extension JSONObject {
    var bytes: [UInt8] {
        var bytes: [UInt8] = []
        JSONValue.object(self).write(into: &bytes)
        return bytes
    }
}

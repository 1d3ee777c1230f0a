package import Engine
import Maelstrom
package import Workloads

/// A run of real nodes on the simulated network: starts their programs, routes their messages, and
/// kills them.
///
///     programs ◀── lines of JSON ──▶ ProcessRun ◀── sends, deliveries ──▶ simulation
///
/// A *node* is a user's program under test, which speaks the protocol of the Maelstrom test bench.
/// The run plays the *clients*, which send requests to the nodes, and the *services*, key-value
/// stores that the nodes may use. A *mistake* is something that a node does wrong.
///
/// The `machine` provides the processes and the clock, which may be virtual and skip idle time. The
/// `simulation` decides when messages arrive, when clients begin operations, and when faults
/// strike.
///
/// The run is an event loop. Call `runTurn` repeatedly until `state` is `over` or `abandoned`, and
/// collect the results with `takeUpdates`.
///
/// Time zero follows the *setup*, in which all nodes get ready. Messages between nodes during the
/// setup arrive at once and are not counted. If the clients make final reads, a *recovery period*
/// without faults precedes them, in which the nodes can catch up.
///
/// This file has the loop, the clock and the programs' input. It also declares the state of the
/// extensions, which handle messages, clients and mistakes.
package final class ProcessRun {
    /// The progress of a run.
    package enum State: Hashable, Sendable {
        /// The setup: the run waits for the nodes' replies to `init` or `topology`.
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
        /// An event of the simulation. If it concerns a message between nodes, `text` is the body.
        /// If it concerns a client's operation, the `ClientMessage` is the request or the reply.
        case event(TimedEvent, text: [UInt8]?, ClientMessage?)
        case mistake(Mistake)
        /// The operations that show the first violation of consistency, if no mistake explains it.
        case counterexample(Counterexample)
        /// A mistake that has proved false.
        case withdrawn(Mistake)
        /// A message that a node sent in a client's name.
        case forwarded(ForwardedMessage)
        /// A message to or from a client, if `TestPlan.reportsClientMessages` is true.
        case clientMessage(from: String, to: String, body: [UInt8])
    }

    /// The maximum time that a turn counts for. Turns are shorter unless the machine is overloaded.
    /// Any time beyond it is a *suspension*, which the run's clock leaves out.
    private static let maxTurnDuration = TimeSpan.milliseconds(200)

    package let plan: TestPlan
    package internal(set) var state = State.starting
    /// The notifications that the next call of `takeUpdates` returns.
    var pendingNotifications: [Notification] = []

    // MARK: Nodes

    let machine: any Machine
    /// The program's file, which may explain why a node does not get ready.
    let programFileCheck: ProgramFileCheck
    /// The folder for the nodes' standard error logs.
    let errorFolder: String
    /// The program of each node; nil if it could not be restarted.
    var programs: [RunningProgram?] = []
    /// The names of the nodes and then of Maelstrom's services, such as `n0`, `n1`, `lin-kv`.
    let addresses: [String]
    /// The ID of each address, which is its index in `addresses`.
    let idsByAddress: [String: NodeID]
    var services: Services
    var pausedNodes = NodeSet()

    // MARK: Messages

    /// The simulated network; nil until all nodes are ready.
    var simulation: LiveSimulation?
    /// The texts of the messages between nodes that are in flight.
    var messageBodies = MessageBodies()
    /// The source of message delays; nil unless stress is active. *Stress* disturbs the schedule
    /// with bursts of requests, held messages and stalled threads, until the recovery period.
    var stressDelays: MessageDelays?
    /// The idle time that the machine's virtual clock had skipped when the recovery period began;
    /// nil before that, and without stress.
    var idleTimeSkippedUnderStress: TimeSpan?
    /// The messages in flight that nodes have *forwarded* in a client's name, by number. The
    /// numbers are negative, so that they do not collide with operation numbers.
    var forwardsInFlight: [Int: ForwardedMessage] = [:]
    /// The number of messages that have been forwarded so far.
    var forwardCount = 0
    /// The latest forwarded message of each client.
    var latestForwards: [String: ForwardedMessage] = [:]
    /// The messages of the run, from which mistakes are diagnosed.
    var trafficLog = TrafficLog()
    /// The number of lines given to nodes.
    private var inputLineCount = 0
    private var readBuffer = [UInt8](repeating: 0, count: 1 << 18)

    // MARK: Clients

    /// The logic of the clients, which chooses the requests of each operation.
    var clients: any WorkloadClients
    /// The names of the clients, and their *calls*: the requests that wait for a reply.
    var clientTracker = ClientTracker()
    /// The requests that have not reached their nodes, each with its line, by the number of the
    /// operation.
    var requestsInFlight: [Int: (call: ClientTracker.PendingCall, line: [UInt8])] = [:]
    var readListParser = ReadListParser()
    /// The request or reply to attach to an operation's next `Notification.event`, by the number of
    /// the operation.
    var clientMessages: [Int: ClientMessage] = [:]
    /// The number of values that clients have broadcast.
    var valueCount = 0
    /// The number of operations that clients have begun.
    var operationCount = 0

    // MARK: Time

    /// The time zero of the run, on the machine's clock. A suspension moves it forward.
    var start: Instant
    /// The time of the latest call of `checkClock`, on the machine's clock.
    private var latestClockCheck: Instant
    /// The record of how late this process has been in its turns.
    private(set) var eventLoopDelays = EventLoopDelays()
    /// The work of an unoptimized tester since the first operation; nil for an optimized tester,
    /// and unless the run is unattended.
    private(set) var testerLoad: TesterLoad?
    /// The time that each node waited for a CPU while it started; empty unless the run may be
    /// judged by its latencies.
    var initialCPUWaits: [TimeSpan] = []
    /// The time of the run up to which all output of the nodes has been read.
    var outputReadUntil = Instant.zero
    /// The deadline for replies to setup requests, on the machine's clock. If a node misses it, the
    /// run is abandoned.
    var setupDeadline: Instant
    /// True once all nodes have answered their first `init`.
    var areNodesInitialized = false

    // MARK: Mistakes

    /// The memory of the checks for nodes that exit, hang or flood.
    var monitor = NodeMonitor()
    /// The first mistake of each kind that was noticed while the nodes ran.
    var firstMistakes: [Mistake.Kind: Mistake] = [:]
    /// The latest "not the leader" error of each node. Correct nodes send these too, so they are
    /// reported only if the run is not valid.
    var notLeaderErrors: [Mistake] = []

    // MARK: Start and end

    /// Starts the nodes of `plan`. Throws if their program cannot be run. The folder for standard
    /// error must exist.
    init(_ plan: TestPlan, on machine: any Machine, errorFolder: String) throws(ProgramFailure) {
        self.plan = plan
        self.machine = machine
        programFileCheck = ProgramFileCheck(path: plan.program)
        self.errorFolder = errorFolder
        addresses = plan.addresses
        idsByAddress = Dictionary(
            zip(addresses, addresses.indices.map(NodeID.init)),
            uniquingKeysWith: { first, _ in first })
        clients = plan.workload.makeClients(plan.setup)
        services = Services(seed: plan.scenario.seed, isSequential: plan.hasMonotonicSeqKV)

        start = machine.time
        latestClockCheck = start
        setupDeadline = start + Self.initializationTimeout

        if plan.isStressed { machine.allowStalls(seed: plan.scenario.seed) }
        for nodeIndex in plan.nodeNames.indices { programs.append(try startProgram(at: nodeIndex)) }
        for nodeIndex in plan.nodeNames.indices { sendInit(to: nodeIndex) }
    }

    /// Starts a program for the node at `nodeIndex`. The caller stores it in `programs`.
    func startProgram(at nodeIndex: Int) throws(ProgramFailure) -> RunningProgram {
        try RunningProgram(
            plan.command, on: machine, at: nodeIndex, errorPath: stderrPath(of: nodeIndex))
    }

    /// Ends the run at once. The outcome of open requests stays unknown.
    func endSimulation() {
        simulation?.end()
        queueSimulationEvents()
    }

    /// Checks all programs one last time, also for text after a message and for uncaught errors in
    /// threads. Returns a description of each unexpected exit, such as `n0 ended with status 1`.
    func collectExits() -> [String] {
        for (nodeIndex, program) in programs.enumerated() {
            if let program, program.termination == nil { checkForExit(of: program, at: nodeIndex) }
            reportTrailingText(from: nodeIndex)
        }
        reportThreadErrors()

        let exits = monitor.exitsByNode.sorted { $0.key < $1.key }
        return exits.map { nodeIndex, termination in "\(plan.nodeNames[nodeIndex]) \(termination)" }
    }

    /// Kills all programs, and waits until they have terminated.
    func killAllPrograms() {
        for program in programs { program?.send(.kill) }
        for program in programs { program?.checkTermination(waits: true) }
    }

    // MARK: The event loop

    /// Runs one turn of the event loop, waiting at most `limit` for something to happen.
    package func runTurn(atMost limit: TimeSpan = .milliseconds(50)) {
        guard state.isActive else { return }

        // 1. Give the nodes everything that is due.
        checkClock(afterWaiting: .zero)
        deliverDueMessages()
        flushInput()

        // 2. Wait until a node prints, or the next event is due.
        let wait = timeUntilNextEvent(atMost: limit)
        let nodesWithOutput = waitForOutput(atMost: wait)
        checkClock(afterWaiting: wait)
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
        flushInput()
        monitorNodes()

        if state == .starting { advanceSetup() }
        if state == .running && simulation?.phase == .finished { state = .over }
    }

    /// Returns everything that has happened since the last call, in order.
    package func takeUpdates() -> [Notification] {
        defer { pendingNotifications.removeAll(keepingCapacity: true) }
        return pendingNotifications
    }

    /// Returns the time until the simulation's next event or a client's next deadline.
    private func timeUntilNextEvent(atMost limit: TimeSpan) -> TimeSpan {
        var wait = limit
        if let event = simulation?.nextInstant { wait = min(wait, max(.zero, event - now)) }
        if let deadline = clientTracker.nextDeadline {
            wait = min(wait, max(.zero, deadline - now))
        }
        return wait
    }

    // MARK: The clock

    // The run's clock leaves out suspensions. Suppose that this process is stopped for 5 s right
    // after `checkClock`. `now` advances by only 0.2 s, the `maxTurnDuration`. The next check moves
    // `start` forward by the other 4.8 s, so that `now` continues from there.

    /// The time since the first operation or, during setup, since the programs started.
    package var now: Instant {
        let machineTime = min(machine.time, latestClockCheck + Self.maxTurnDuration)
        return .zero + (machineTime - start)
    }

    /// The same as `now`, except that it stays at zero during the setup.
    var timeOfRun: Instant { state == .starting ? .zero : now }

    /// Skips any suspension since the last call, and records how late this process is. `wait` is
    /// the longest that the loop meant to sleep since that call, so only time beyond it is
    /// lateness.
    private func checkClock(afterWaiting wait: TimeSpan) {
        let time = machine.time
        let elapsed: TimeSpan = time - latestClockCheck
        latestClockCheck = time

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
        // After a long suspension, nodes print their backlog, which must not count as a flood.
        if suspension > .seconds(1) { monitor.lastSuspension = now }
    }

    // MARK: Commands

    /// Carries out a user's command, such as one that restarts a node or changes the topology. It
    /// is ignored before the first operation and after the end.
    package func apply(_ command: LiveCommand) {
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
        if case .change(let change) = command, let newTopology = change.overlay {
            _ = sendTopology(in: newTopology.seeded(plan.scenario.seed))
        }
        deliverDueMessages()
    }

    // MARK: Input and output of the programs

    private func flushInput() {
        for program in programs { program?.flush() }
    }

    /// Waits until a node has output or can take input. Returns the nodes that have output.
    private func waitForOutput(atMost limit: TimeSpan) -> [Int] {
        var readers: [Int] = []
        var writers: [Int] = []
        for (nodeIndex, program) in programs.enumerated() {
            guard let program else { continue }
            // Backpressure: while too many bytes are in flight, nodes that send much are not read.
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

    /// Logs a client's request, and gives it to its node. `line` is the encoded request, if already
    /// available.
    func sendRequest(_ call: ClientTracker.PendingCall, _ line: [UInt8]? = nil) {
        let body = call.body
        let text = body.bytes
        let line = line ?? makeInputLine(text, from: call.clientName, to: call.node)

        trafficLog.clients.insert(call.clientName)
        trafficLog.recordSend(
            body, text, from: call.clientName, to: addresses[call.node.index], at: timeOfRun)
        programs[call.node.index]?.write(line)
    }

    /// Gives a message to a node, without adding it to the `trafficLog`. `body` is JSON text.
    func write(_ body: [UInt8], from source: String, to node: NodeID) {
        let line = makeInputLine(body, from: source, to: node)
        programs[node.index]?.write(line)
    }

    /// Returns the line for a node's input: `body` in a JSON envelope with the next line number,
    /// the source and the destination. Also queues a notification of a client's message, if the
    /// plan asks for that.
    func makeInputLine(_ body: [UInt8], from source: String, to node: NodeID) -> [UInt8] {
        let destination = addresses[node.index]
        if plan.reportsClientMessages && clientTracker.isKnownClient(source) {
            pendingNotifications.append(.clientMessage(from: source, to: destination, body: body))
        }

        let number = inputLineCount
        inputLineCount += 1
        return PrintedMessage.line(number: number, from: source, to: destination, body: body)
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

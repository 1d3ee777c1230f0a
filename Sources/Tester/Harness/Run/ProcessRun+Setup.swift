import Engine
import Maelstrom
import Workloads

/// The setup, which gets all nodes, the programs under test, ready before the first client
/// operation.
///
/// 1. Each node gets `init`, with its own name and the names of all nodes.
/// 2. Once all have replied, each node gets `topology` with the neighbours, if the *workload* (the
///    kind of test, such as `broadcast`) has that request.
/// 3. Once all have replied again, the simulation of the network and the clients starts.
///
/// If a node does not reply, the run is abandoned with a reason such as `n1 did not answer init`.
/// A *call* is a request that waits for its reply.
extension ProcessRun {
    /// The time that the nodes have to answer `init`.
    static let initializationTimeout = TimeSpan.seconds(10)
    /// The time that the nodes have to answer `topology`.
    private static let topologyTimeout = TimeSpan.seconds(5)

    /// Takes the next step of the setup, once all nodes have replied to the current request.
    func advanceSetup() {
        // Sorted, so that every run blames the same one of several silent nodes.
        let pendingCalls = clientTracker.pendingSetupCalls.sorted { $0.node < $1.node }
        if let firstCall = pendingCalls.first {
            let isOverdue = machine.time > setupDeadline
            if let unanswerableCall = pendingCalls.first(where: { !canAnswer($0.node) }) {
                abandon(becauseOf: unanswerableCall)
            } else if isOverdue {
                abandon(becauseOf: firstCall)
            }
            return
        }

        if !areNodesInitialized {
            areNodesInitialized = true
            setupDeadline = machine.time + Self.topologyTimeout
            let topology = plan.scenario.overlay
            let awaitsReplies = sendTopology(in: topology)
            if awaitsReplies { return }
        }

        // A workload may refuse the number of nodes or clients: `lin-kv needs 10 nodes or fewer`.
        if let problem = plan.workload.setupProblem(in: plan.setup) {
            state = .abandoned(problem)
            return
        }
        restartMeasurements()
        startSimulation()
    }

    // MARK: Requests

    /// Sends `init` to a node that has just started.
    func sendInit(to nodeIndex: Int) {
        let ownName = JSONValue.string(plan.nodeNames[nodeIndex])
        let allNames = JSONValue.array(plan.nodeNames.map { .string($0) })
        let request = ClientRequest("init", [("node_id", ownName), ("node_ids", allNames)])
        sendRequest(clientTracker.begin(request, at: NodeID(nodeIndex)))
    }

    /// Sends each node its neighbours. Returns false if the workload has no `topology` request.
    func sendTopology(in overlay: Overlay) -> Bool {
        let names = plan.nodeNames
        let neighborIDs = overlay.neighbors(nodeCount: names.count)
        let neighborNames = neighborIDs.map { ids in ids.map { names[$0.index] } }
        guard let request = plan.workload.setupRequest(neighbors: Array(zip(names, neighborNames)))
        else { return false }

        for nodeIndex in names.indices {
            sendRequest(clientTracker.begin(request, at: NodeID(nodeIndex)))
        }
        return true
    }

    // MARK: Success

    /// Sets time zero, so that the setup does not count towards the run.
    private func restartMeasurements() {
        // A *challenge* is an exercise that may limit latencies. Waiting for a CPU distorts them,
        // so it is measured. Note the waits during the setup, so that they can be left out.
        let mayJudgeLatencies = ChallengeLimits.areMeant(for: plan.scenario)
        if mayJudgeLatencies {
            initialCPUWaits = plan.nodeNames.indices.map(machine.totalCPUWait)
        }

        start = Self.nextTenthOfSecond(after: machine.time)
        outputReadUntil = .zero

        // Forget the times, the counts and the longest wait of the setup.
        monitor.restart()
        _ = machine.takeLongestCPUWait()
    }

    /// Returns the time zero for a run that is ready at `time` on the machine's clock: 1.3 s for
    /// 1.234 s.
    ///
    /// A node's timer that fires at 1.4 s and 1.5 s on the machine's clock then fires at 0.1 s and
    /// 0.2 s of the run, just like the timer of a simulated node.
    private static func nextTenthOfSecond(after time: Instant) -> Instant {
        let microsecondsPerTenth: Int64 = 100_000
        let tenths = time.microseconds / microsecondsPerTenth + 1
        return Instant(microseconds: tenths * microsecondsPerTenth)
    }

    private func startSimulation() {
        var scenario = plan.scenario
        // In `lin-kv`, each operation goes to a random idle client. Otherwise clients take turns.
        scenario.workload.hasRandomTurns = clients.picksClientsAtRandom

        simulation = LiveSimulation(scenario, serviceCount: Services.addresses.count)
        // The clients' deadlines are kept by `clientTracker`, and not by the simulation.
        simulation?.doClientsTimeOut = false
        // *Stress* disturbs the schedule with bursts of requests, held messages and stalled
        // threads.
        setStress(plan.isStressed)
        state = .running
    }

    // MARK: Failure

    /// Returns true if the node's program is running, and its output is still read.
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
        // `reportTimeout` may add `.misdirectedReply` to the `reportedKinds` that are read below.
        reportTimeout(of: call)

        // A node that is no longer read, or whose reply was dropped, may have answered.
        let name = plan.nodeNames[call.node.index]
        let kinds = monitor.reportedKinds[name] ?? []
        let hasDroppedReply = kinds.contains(.unexpectedReply) || kinds.contains(.misdirectedReply)
        let mayHaveAnswered = !canAnswer(call.node) || hasDroppedReply

        let type = call.request.type
        if let termination = programs[call.node.index]?.termination {
            state = .abandoned("\(name) \(termination) before it answered \(type)")
        } else if mayHaveAnswered {
            state = .abandoned("\(name) gave no usable answer to \(type)")
        } else {
            state = .abandoned("\(name) did not answer \(type)")
        }
    }
}

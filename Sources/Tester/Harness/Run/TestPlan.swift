import Checkers
package import Engine
import Formats
package import Workloads

/// Everything that a run of real nodes depends on: the program under test, the workload that its
/// clients run, and the scenario with the network and the faults.
///
/// A plan is the parsed form of a command such as
/// `gossip-lab test -w broadcast --node-count 5 --seed 7 --bin ./node.py`, and `commandLine` turns
/// it back into options.
///
/// A plan is a plain record that its maker fills in. `+JSON` stores it as the header of a log.
package struct TestPlan: Sendable {
    package internal(set) var program: String
    package var arguments: [String] = []
    /// True if the user has typed the program and its arguments, now or for an earlier test. Only
    /// then may the program be started (see `+Trust`).
    var isProgramTrusted = false
    package private(set) var nodeNames: [String]
    package private(set) var workload: any MaelstromWorkload
    /// The challenge whose options these are, such as `3c`; nil for none.
    package var challengeName: String?
    /// The JSON keys, such as `messages`, under which messages between nodes carry the clients'
    /// values, at any depth.
    package var valueKeys: Set<String>
    /// The cluster, its clients and its faults. Its simulated protocol is unused, because the nodes
    /// are real.
    package var scenario: Scenario
    /// The format that the user gave for the topology's file; nil for none.
    var topologyFormat: String?
    package var options = WorkloadOptions()
    /// The share of operations that must succeed; nil if there is no requirement.
    package var availability: Double?
    /// True if a malformed line is skipped. Otherwise its node's output is ignored from then on, as
    /// in Maelstrom.
    package var isForgiving = false
    /// True if clients of the service `seq-kv` never see it go back in time (monotonic reads).
    package var hasMonotonicSeqKV = false
    /// True if the run has `Stress`. Threads are stalled only if the nodes are traced.
    package var isStressed = false
    /// The command that builds the program; nil for none, and in a plan from a run's log.
    package var build: Build?
    /// The command line from which the user started the test; nil if it is not known. The run may
    /// differ from it, as the runs of a series or a shrunk run do.
    package var typedArguments: TestArguments?
    /// The kinds of hypotheses (see `Mistake.Kind.isHypothesis`) that the run may report; nil for
    /// all.
    ///
    /// A failing run may be *shrunk* to a smaller run. The smaller run lacks evidence that could
    /// rule a hypothesis out, so it may report only the hypotheses of the full run.
    var allowedHypotheses: Set<Mistake.Kind>?

    // MARK: The way of running

    /// True if the run uses virtual time, as far as the system and the program allow.
    package var usesVirtualTime = false
    /// True if the user controls the speed of virtual time, and may pause it. Requires
    /// `usesVirtualTime`.
    package var isPaced = false
    /// The reason why the nodes are untraced although virtual time was requested; nil if there is
    /// none.
    package var reasonForRealTime: String?
    /// True if the run has no dashboard, so that it ends when its last node exits, or in a message
    /// storm (see `StormDetector`).
    package var isUnattended = false
    /// True if the run replaces an attempt that a busy machine has spoiled.
    var isSecondAttempt = false
    /// True if the run ends as soon as it can no longer be valid.
    package var failsFast = false
    /// True if the nodes' programs run with a lower scheduling priority.
    package var isLowPriority = false
    package var reportsClientMessages = false

    package init(
        program: String, names: [String], workload: any MaelstromWorkload, scenario: Scenario
    ) {
        self.program = program
        self.nodeNames = names
        self.workload = workload
        valueKeys = workload.valueKeys
        self.scenario = scenario
        self.scenario.nodeCount = names.count
        self.scenario.workload.requests = workload.requestKinds
        self.scenario.workload.hasFinalReads = workload.hasFinalReads
    }

    // MARK: The program

    /// The program and its arguments; empty for an old log that does not name them.
    package var command: [String] { program.isEmpty ? [] : [program] + arguments }

    var runsOwnNode: Bool { program.hasSuffix("maelstrom-broadcast") }

    /// True if the program is our node with a protocol file.
    ///
    /// Such a run uses real time, without tracing: the node's time-outs rule out virtual time, and
    /// tracing its Python processes would only make it too slow to pass.
    package var runsProtocolFile: Bool {
        runsOwnNode && protocolArguments.contains { !Setting.isBuiltInProtocol($0) }
    }

    /// The values of the program's `--protocol` options: `flood.py` for `--protocol flood.py` and
    /// for `--protocol=flood.py`.
    private var protocolArguments: [String] {
        var values: [String] = []
        let nextArguments = arguments.dropFirst() + [""]  // Nothing follows the last argument.
        for (argument, next) in zip(arguments, nextArguments) {
            let words = argument.split(separator: "=", maxSplits: 1).map(String.init) + [next]
            if words.count > 1 && words[0] == "--protocol" { values.append(words[1]) }
        }
        return values
    }

    // MARK: Nodes and clients

    package var addresses: [String] { nodeNames + Services.addresses }

    var setup: WorkloadSetup { WorkloadSetup(scenario, options) }

    var clientCount: Int { scenario.workload.clientCount ?? nodeNames.count }

    /// Returns the node to which a process sends its requests.
    ///
    /// The history calls a client a *process*, and renumbers it when it is replaced. With 5
    /// clients, client 2 is process 2, then 7, then 12.
    func node(ofProcess process: Int) -> NodeID {
        let client = process % clientCount
        return NodeID(client % nodeNames.count)
    }

    /// Returns the name of a process in the history, such as `process 7 at n2`.
    package func name(ofProcess process: Int) -> String {
        "process \(process) at \(nodeNames[node(ofProcess: process).index])"
    }

    // MARK: Judging

    /// The runs that the challenge requires besides this run; nil without a challenge.
    package var requiredRuns: RequiredRuns? {
        guard let challenge = challengeName.flatMap(Challenge.named) else { return nil }
        return RequiredRuns(of: challenge.rules, for: scenario)
    }

    /// Returns the plan of one of the `requiredRuns`.
    package func replacingScenario(with required: Scenario) -> TestPlan {
        var plan = self
        plan.scenario = required
        return plan
    }

    /// True if the run's challenge requires partitions, and there are nodes to separate.
    package var requiresPartitions: Bool { requiredRuns?.requiresPartitions ?? false }

    var judge: Judge { Judge(workload, options, clientCount: clientCount) }

    func mayReport(_ kind: Mistake.Kind) -> Bool {
        guard kind.isHypothesis, let allowedHypotheses else { return true }
        return allowedHypotheses.contains(kind)
    }

    // MARK: Plans for further runs

    /// Returns the same plan for another scenario. A scenario's own `workload` is the load that its
    /// clients create. Of the new load, only the rate and the time limit are used.
    package func changed(to newScenario: Scenario) -> TestPlan {
        var load = scenario.workload
        load.rate = newScenario.workload.rate
        if let timeLimit = newScenario.workload.timeLimit { load.timeLimit = timeLimit }
        if let clientCount = load.clientCount {
            // Keep the number of clients per node.
            load.clientCount = max(1, clientCount * newScenario.nodeCount / scenario.nodeCount)
        }

        var plan = self
        plan.scenario = newScenario
        plan.scenario.workload = load
        plan.nodeNames = nodeNames(resizedTo: newScenario.nodeCount)
        return plan
    }

    /// Returns the first `count` names. Additional nodes get unused names such as `n7`.
    private func nodeNames(resizedTo count: Int) -> [String] {
        var names = Array(nodeNames.prefix(count))
        var number = 0
        while names.count < count {
            let name = "n\(number)"
            if !nodeNames.contains(name) { names.append(name) }
            number += 1
        }
        return names
    }

    /// Returns the plan with the subfolder `name` as the data folder, for a further run that the
    /// tester adds by itself. The plan of any other program than our own node is unchanged.
    ///
    /// Our own node, `maelstrom-broadcast`, stores the broadcast values in its `--data-dir`. A
    /// second run in that folder would start with values that none of its clients has sent, and
    /// fail. With the name `again`, `--data-dir values` becomes `--data-dir values/again`.
    package func usingDataSubfolder(_ name: String) -> TestPlan {
        guard runsOwnNode else { return self }

        var plan = self
        for (index, argument) in arguments.enumerated() {
            let followsOption = index > 0 && arguments[index - 1] == "--data-dir"
            let endsInFolder = followsOption || argument.hasPrefix("--data-dir=")
            if endsInFolder { plan.arguments[index] += "/\(name)" }
        }
        return plan
    }
}

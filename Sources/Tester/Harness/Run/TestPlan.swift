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
/// A run may use *virtual time*, for which the tester *traces* the nodes' system calls.
package struct TestPlan: Sendable {
    /// The path of the program that each node runs.
    package var program: String
    /// The arguments of the program.
    package var arguments: [String] = []
    /// The names of the nodes.
    package var nodeNames: [String]
    package var workload: any MaelstromWorkload
    /// The challenge whose options these are, such as `3c`; nil for none.
    package var challengeName: String?
    /// The keys under which messages between nodes carry values, at any depth.
    package var valueKeys: Set<String>
    /// The cluster, its clients and its faults. The protocol has no meaning here.
    package var scenario: Scenario
    /// The format that the user gave for the topology's file; nil for none.
    var topologyFormat: String?
    /// The options of transactions and logs.
    package var options = WorkloadOptions()
    /// The share of operations that must succeed; nil if there is no requirement.
    package var availability: Double?
    /// True if a malformed line is skipped. Otherwise its node's output is ignored from then on, as
    /// in Maelstrom.
    package var isForgiving = false
    /// True if clients of the service `seq-kv` never see it go back in time (monotonic reads).
    package var hasMonotonicSeqKV = false
    /// True if the seed disturbs the schedule, with bursts of requests, held messages and, if the
    /// nodes are traced, stalled threads.
    package var isStressed = false
    /// The command that builds the program; nil for none. It is not part of a log.
    package var build: Build?
    /// The kinds of hypotheses (inferred mistakes) that the run may report; nil for all. Shrinking
    /// removes counterexamples, so a shrunk run may report only the full run's hypotheses.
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
    /// storm.
    package var isUnattended = false
    /// True if the run replaces an attempt that a busy machine has spoiled.
    var isSecondAttempt = false
    /// True if the run ends as soon as it can no longer be valid.
    package var failsFast = false
    /// True if the nodes run at low scheduling priority.
    package var isLowPriority = false
    /// True if the run's notifications include the messages of clients.
    package var reportsClientMessages = false

    /// Creates the plan of a run of `workload` with a node for each of `names`.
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

    /// True if the program is the node that this package builds.
    var runsOwnNode: Bool { program.hasSuffix("maelstrom-broadcast") }

    /// True if the program is our node with a protocol file. Its time-outs rule out virtual time,
    /// and tracing its Python processes would only make it too slow to pass.
    package var runsProtocolFile: Bool {
        runsOwnNode && protocolArguments.contains { !Setting.isBuiltInProtocol($0) }
    }

    /// The values of the program's `--protocol` options: `flood.py` for `--protocol flood.py` and
    /// for `--protocol=flood.py`.
    private var protocolArguments: [String] {
        var values: [String] = []
        for (argument, next) in zip(arguments, arguments.dropFirst() + [""]) {
            // In both spellings, the value is the second word.
            let words = argument.split(separator: "=", maxSplits: 1).map(String.init) + [next]
            if words.count > 1 && words[0] == "--protocol" { values.append(words[1]) }
        }
        return values
    }

    // MARK: Nodes and clients

    /// The names of all nodes and services.
    package var addresses: [String] { nodeNames + Services.addresses }

    /// The configuration of the clients.
    var setup: WorkloadSetup { WorkloadSetup(scenario, options) }

    var clientCount: Int { scenario.workload.clientCount ?? nodeNames.count }

    /// Returns the node to which a *process*, a client as the history numbers it, sends requests.
    func node(ofProcess process: Int) -> NodeID {
        let client = process % clientCount
        return NodeID(client % nodeNames.count)
    }

    /// Returns the name of a process in the history, such as `process 7 at n2`.
    package func name(ofProcess process: Int) -> String {
        "process \(process) at \(nodeNames[node(ofProcess: process).index])"
    }

    // MARK: Judging

    /// True if the run's challenge requires partitions, and there are nodes to separate.
    package var requiresPartitions: Bool {
        guard let challengeName, let challenge = Challenge.named(challengeName) else {
            return false
        }
        return challenge.requiresPartitions && nodeNames.count > 1
    }

    /// A new judge for the run.
    var judge: Judge { Judge(workload, options, clientCount: clientCount) }

    /// Returns true if the run may name a mistake of this kind.
    func mayReport(_ kind: Mistake.Kind) -> Bool {
        guard kind.isHypothesis, let allowedHypotheses else { return true }
        return allowedHypotheses.contains(kind)
    }

    // MARK: Other scenarios

    /// Returns the same plan for another scenario. Of that scenario's workload, only the rate and
    /// the time limit are used.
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

    // MARK: The command line

    /// The words after `gossip-lab test` that repeat the run, such as
    /// `-w broadcast --node-count 5 --seed 7 --bin ./node.py`. Most options are left out if they
    /// have their default values.
    package var commandLine: [String] {
        var words = ["-w", workload.name]
        words += nodeWords
        words += scenarioWords
        words += concurrencyWords
        words += testerWords
        words += workloadOptionWords
        words += programWords
        return words
    }

    /// `--node-count 3`, or `--nodes a,b,c` for other names than `n0`, `n1`, `n2`.
    private var nodeWords: [String] {
        let defaultNames = nodeNames.indices.map { "n\($0)" }
        if nodeNames == defaultNames { return ["--node-count", "\(nodeNames.count)"] }
        return ["--nodes", nodeNames.joined(separator: ",")]
    }

    /// The seed, and the scenario's settings that differ from Maelstrom's defaults.
    private var scenarioWords: [String] {
        let settingNames = [
            "topology", "rate", "time-limit", "latency", "latency-dist", "latency-map",
            "link-latency", "round-trip", "nemesis", "nemesis-interval", "fault", "recovery",
            "seed",
        ]
        let defaults = Scenario.maelstromDefault

        var words: [String] = []
        for name in settingNames {
            guard let setting = Setting.named(name) else { continue }
            let value = setting.value(scenario)
            if name == "seed" || value != setting.value(defaults) {
                words += value.arguments(of: name)
            }
        }
        if let topologyFormat, scenario.overlay.givenGraph != nil {
            words += ["--topology-format", topologyFormat]
        }
        return words
    }

    /// `--concurrency 7`, or `--concurrency 2n` for two clients per node; empty for one per node.
    private var concurrencyWords: [String] {
        let nodeCount = nodeNames.count
        guard clientCount != nodeCount else { return [] }

        let isMultiple = clientCount.isMultiple(of: nodeCount)
        return ["--concurrency", isMultiple ? "\(clientCount / nodeCount)n" : "\(clientCount)"]
    }

    /// The options for how the tester treats and judges the nodes, such as `--stress`.
    private var testerWords: [String] {
        var words: [String] = []
        if let availability { words += ["--availability", "\(availability)"] }
        if isStressed { words.append("--stress") }
        if isForgiving { words.append("--forgiving") }
        if hasMonotonicSeqKV { words += ["--seq-kv", "correct"] }
        if valueKeys != workload.valueKeys {
            words += ["--value-keys", valueKeys.sorted().joined(separator: ",")]
        }
        return words
    }

    /// The `options` that differ from their defaults.
    private var workloadOptionWords: [String] {
        var words: [String] = []
        if options.consistencyModels != WorkloadOptions().consistencyModels {
            let names = options.consistencyModels.map(\.name)
            words += ["--consistency-models", names.joined(separator: ",")]
        }
        for (name, value) in options.nonDefaultNumericOptions {
            words += ["--\(name)", "\(value)"]
        }
        return words
    }

    /// The program with its build command and its arguments: `--build make --bin ./node -- -v`.
    private var programWords: [String] {
        var words: [String] = []
        if let build { words += ["--build", build.command] }
        words += ["--bin", program]
        if !arguments.isEmpty { words += ["--"] + arguments }
        return words
    }
}

import Checkers
package import Engine
import Formats
package import Workloads

/// Everything that a run of real nodes depends on.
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
    /// The kinds of hypotheses that the run may report; nil for all. Shrinking removes
    /// counterexamples, so a shrunk run may report only the full run's hypotheses.
    var allowedHypotheses: Set<Mistake.Kind>?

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

    var runsOwnNode: Bool { program.hasSuffix("maelstrom-broadcast") }

    /// True if the program is our node with a protocol file. Its time-outs rule out virtual time,
    /// and tracing its Python processes would only make it too slow to pass.
    package var runsProtocolFile: Bool {
        runsOwnNode
            && zip(arguments, arguments.dropFirst() + [""]).contains { option, next in
                let words = option.split(separator: "=", maxSplits: 1).map(String.init) + [next]
                return words[0] == "--protocol" && words.count > 1
                    && !Setting.isBuiltInProtocol(words[1])
            }
    }

    /// The configuration of the clients.
    var setup: WorkloadSetup { WorkloadSetup(scenario, options) }

    /// The names of all nodes and services.
    package var addresses: [String] { nodeNames + Services.addresses }

    /// The program and its arguments; empty for an old log that does not name them.
    package var command: [String] { program.isEmpty ? [] : [program] + arguments }

    var clientCount: Int { scenario.workload.clientCount ?? nodeNames.count }

    /// True if the run's challenge requires partitions.
    package var requiresPartitions: Bool {
        challengeName.flatMap(Challenge.named)?.requiresPartitions == true && nodeNames.count > 1
    }

    /// A new judge for the run.
    var judge: Judge { Judge(workload, options, clientCount: clientCount) }

    /// Returns true if the run may name a mistake of this kind.
    func mayReport(_ kind: Mistake.Kind) -> Bool {
        !kind.isHypothesis || allowedHypotheses?.contains(kind) ?? true
    }

    /// Returns the node to which a process of the history sends its requests.
    func node(ofProcess process: Int) -> NodeID { NodeID(process % clientCount % nodeNames.count) }

    /// Returns the name of a process in the history, including its node.
    package func name(ofProcess process: Int) -> String {
        "process \(process) at \(nodeNames[node(ofProcess: process).index])"
    }

    /// Returns the same plan for another scenario. Additional nodes get names such as `n7`.
    package func changed(to scenario: Scenario) -> TestPlan {
        var changed = self
        changed.scenario = scenario
        changed.scenario.workload = self.scenario.workload
        changed.scenario.workload.rate = scenario.workload.rate
        if let count = self.scenario.workload.clientCount {
            // Keep the number of clients per node.
            changed.scenario.workload.clientCount = max(
                1, count * scenario.nodeCount / self.scenario.nodeCount)
        }
        changed.scenario.workload.timeLimit =
            scenario.workload.timeLimit ?? self.scenario.workload.timeLimit
        changed.nodeNames = Array(nodeNames.prefix(scenario.nodeCount))
        let free = (0...).lazy.map { "n\($0)" }.filter { [nodeNames] in !nodeNames.contains($0) }
        changed.nodeNames += free.prefix(scenario.nodeCount - changed.nodeNames.count)
        return changed
    }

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

    // MARK: The command line

    /// The words after `gossip-lab test` that repeat the run.
    package var commandLine: [String] {
        let areNumbered = nodeNames == nodeNames.indices.map { "n\($0)" }
        var words = ["-w", workload.name]
        words +=
            areNumbered
            ? ["--node-count", "\(nodeNames.count)"]
            : ["--nodes", nodeNames.joined(separator: ",")]
        words += scenarioWords
        if let topologyFormat, scenario.overlay.givenGraph != nil {
            words += ["--topology-format", topologyFormat]
        }
        if let count = scenario.workload.clientCount, count != nodeNames.count {
            let isMultiple = count.isMultiple(of: nodeNames.count)
            words += ["--concurrency", isMultiple ? "\(count / nodeNames.count)n" : "\(count)"]
        }
        if let availability { words += ["--availability", "\(availability)"] }
        if isStressed { words.append("--stress") }
        if isForgiving { words.append("--forgiving") }
        if hasMonotonicSeqKV { words += ["--seq-kv", "correct"] }
        if valueKeys != workload.valueKeys {
            words += ["--value-keys", valueKeys.sorted().joined(separator: ",")]
        }
        if options.consistencyModels != WorkloadOptions().consistencyModels {
            let names = options.consistencyModels.map(\.name)
            words += ["--consistency-models", names.joined(separator: ",")]
        }
        for (name, value) in options.nonDefaultNumericOptions {
            words += ["--\(name)", "\(value)"]
        }
        if let build { words += ["--build", build.command] }
        return words + ["--bin", program] + (arguments.isEmpty ? [] : ["--"] + arguments)
    }

    private var scenarioWords: [String] {
        let names = [
            "topology", "rate", "time-limit", "latency", "latency-dist", "latency-map",
            "link-latency", "round-trip", "nemesis", "nemesis-interval", "fault", "recovery",
            "seed",
        ]
        let usual = Scenario.maelstromDefault
        return names.flatMap { name -> [String] in
            guard let setting = Setting.named(name) else { return [] }
            let value = setting.value(scenario)
            guard name == "seed" || value != setting.value(usual) else { return [] }
            return value.arguments(of: name)
        }
    }
}

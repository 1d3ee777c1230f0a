import Checkers
import Engine
import Formats
import Workloads

/// Turns a plan back into the options of `gossip-lab test`, so that a user can repeat the run.
extension TestPlan {
    /// The words after `gossip-lab test` that repeat the run, such as
    /// `-w broadcast --node-count 5 --seed 7 --bin ./node.py`. Most options are left out if they
    /// have their default values.
    package var commandLine: [String] { testWords + programWords }

    /// The arguments that a suggestion starts from: those that the user typed or, for a run of the
    /// dashboard or of an earlier release, those that repeat it.
    package var userArguments: TestArguments {
        if let typedArguments { return typedArguments }
        let challengeWords = challengeName.map { ["--challenge", $0] } ?? []
        return TestArguments(challengeWords + commandLine)
    }

    /// The user's arguments for one test with the cluster, the load and the faults of this plan,
    /// which may be a shrunk version of the user's test.
    var argumentsOfThisRun: TestArguments {
        guard let typedArguments else { return TestArguments(commandLine) }

        var kept = typedArguments.withoutRepetition.removing(
            options: Self.optionsOfTest,
            flags: ["--round-trip", "--no-round-trip", "--stress", "--forgiving"])
        // The user may shrink a run in another folder than the one in which it was started.
        var ownWords = testWords
        if kept.contains("--bin") {
            kept = kept.removing(options: ["--bin"])
            ownWords += ["--bin", program]
        }
        return TestArguments(ownWords + kept.words)
    }

    /// The settings of the scenario that the tester has options for.
    private static let settingNames = [
        "topology", "rate", "time-limit", "latency", "latency-dist", "latency-map", "link-latency",
        "round-trip", "network", "nemesis", "nemesis-interval", "fault", "recovery", "seed",
    ]

    /// The options with a value that `testWords` replace.
    private static var optionsOfTest: [String] {
        var names = settingNames.filter { $0 != "round-trip" }
        names += ["challenge", "workload", "node-count", "nodes", "node", "nodes-file"]
        names += ["topology-format", "concurrency", "availability", "seq-kv", "value-keys"]
        names += WorkloadOption.testOptions.map(\.rawValue)
        return ["-w", "-n"] + names.map { "--\($0)" }
    }

    private var testWords: [String] {
        var words = ["-w", workload.name]
        words += nodeWords
        words += scenarioWords
        words += concurrencyWords
        words += testerWords
        words += workloadOptionWords
        return words
    }

    /// True if the nodes are called n0, n1 …, as faults and latency maps require.
    package var hasNumberedNodes: Bool { nodeNames == nodeNames.indices.map { "n\($0)" } }

    /// `--node-count 3`, or `--nodes a,b,c` for other names than `n0`, `n1`, `n2`.
    private var nodeWords: [String] {
        if hasNumberedNodes { return ["--node-count", "\(nodeNames.count)"] }

        // Without a comma, a lone name such as `5` would be refused as a count.
        let ending = nodeNames.count == 1 ? "," : ""
        return ["--nodes", nodeNames.joined(separator: ",") + ending]
    }

    private var scenarioWords: [String] {
        let defaults = Scenario.maelstromDefault
        let requiredNames = scenario.namesOfDefaultsFromFiles.union(["seed"])

        var words: [String] = []
        for name in Self.settingNames {
            guard let setting = Setting.named(name) else { continue }
            let value = setting.value(scenario)
            if requiredNames.contains(name) || value != setting.value(defaults) {
                words += value.arguments(of: name)
            }
        }
        let hasOwnGraph = scenario.topology.givenGraph != nil
        if let topologyFormat, hasOwnGraph {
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

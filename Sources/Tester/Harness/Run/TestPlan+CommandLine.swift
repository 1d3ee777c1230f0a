import Checkers
import Engine
import Formats
import Workloads

/// Turns the plan of a test back into the options of `gossip-lab test`, so that a user can repeat
/// the run. The options and their defaults follow those of the Maelstrom test bench.
///
/// The plan's `scenario` describes the network and the faults, and its `workload` is the kind of
/// test, such as `broadcast`.
extension TestPlan {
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
            // A `Setting` reads its value from a scenario, and writes it as `--rate 10`.
            guard let setting = Setting.named(name) else { continue }
            let value = setting.value(scenario)
            if name == "seed" || value != setting.value(defaults) {
                words += value.arguments(of: name)
            }
        }
        let hasOwnGraph = scenario.overlay.givenGraph != nil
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

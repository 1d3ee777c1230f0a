import Engine
import Settings
import Workloads

extension TestPlan {
    /// The words after `gossip-lab test` that repeat the run.
    package var commandLine: [String] {
        let areNumbered = names == names.indices.map { "n\($0)" }
        var words = ["-w", workload.name]
        words +=
            areNumbered
            ? ["--node-count", "\(names.count)"] : ["--nodes", names.joined(separator: ",")]
        words += scenarioWords
        if let count = scenario.workload.clientCount, count != names.count {
            let isMultiple = count.isMultiple(of: names.count)
            words += ["--concurrency", isMultiple ? "\(count / names.count)n" : "\(count)"]
        }
        if let availability { words += ["--availability", "\(availability)"] }
        if isForgiving { words.append("--forgiving") }
        if isSequential { words += ["--seq-kv", "correct"] }
        if valueKeys != workload.valueKeys {
            words += ["--value-keys", valueKeys.sorted().joined(separator: ",")]
        }
        if options.consistencyModels != WorkloadOptions().consistencyModels {
            let names = options.consistencyModels.map(\.name)
            words += ["--consistency-models", names.joined(separator: ",")]
        }
        for (name, value) in options.unusualNumbers { words += ["--\(name)", "\(value)"] }
        return words + ["--bin", program] + (arguments.isEmpty ? [] : ["--"] + arguments)
    }

    private var scenarioWords: [String] {
        let names = [
            "topology", "rate", "time-limit", "latency", "latency-dist", "latency-map", "nemesis",
            "nemesis-interval", "fault", "recovery", "seed",
        ]
        let usual = Scenario.likeMaelstrom
        return names.flatMap { name -> [String] in
            guard let setting = Setting.named(name) else { return [] }
            let value = setting.value(scenario)
            guard name == "seed" || value != setting.value(usual) else { return [] }
            return value.arguments(of: name)
        }
    }
}

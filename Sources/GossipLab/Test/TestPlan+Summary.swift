import Engine
import Formats
import Harness
import Text

extension TestPlan {
    /// The run in one line, such as `5 nodes of ./node.py, 100 ms, 10 op/s for 20 s, seed 7`.
    var summary: String {
        // The scenario's other phrases describe the protocol, which the program chooses.
        let program = command.joined(separator: " ")
        var phrases = [
            "\(nodeNames.count.withNoun("node")) of \(program)", scenario.network.latencyPhrase,
        ]

        phrases += scenario.nemesis.families.map(\.rawValue)
        phrases += scenario.faults.map { scenario.network.substitutingGroupNames("\($0)") }

        let duration = scenario.workload.timeLimit.map { " for \($0.spaced)" } ?? ""
        phrases.append("\(scenario.workload.rate.compactText) op/s\(duration)")
        phrases.append("seed \(scenario.seed)")
        return phrases.joined(separator: ", ")
    }
}

import Engine
import Formats
import Harness
import Text

/// A plan describes a test of the user's program. Its `scenario` has the network, the faults and
/// the clients' requests.
extension TestPlan {
    /// The run in one line, such as `5 nodes of ./node.py, 100 ms, 10 op/s for 20 s, seed 7`.
    var summary: String {
        // The scenario's gossip protocol is left out, because the program has its own.
        let program = command.joined(separator: " ")
        var phrases = [
            "\(nodeNames.count.withNoun("node")) of \(program)", scenario.network.latencyPhrase,
        ]

        // The kinds of random faults, such as `partition`, and then the scheduled faults, in which
        // a named group of nodes reads as `pause asia` and not as `pause n17-n24`.
        phrases += scenario.nemesis.families.map(\.rawValue)
        phrases += scenario.faults.map { scenario.network.substitutingGroupNames("\($0)") }

        let duration = scenario.workload.timeLimit.map { " for \($0.spaced)" } ?? ""
        phrases.append("\(scenario.workload.rate.compactText) op/s\(duration)")
        phrases.append("seed \(scenario.seed)")
        return phrases.joined(separator: ", ")
    }
}

import Engine
import Formats
import Harness
import Text
import Workloads

extension TestPlan {
    /// The run in one line, such as `5 nodes of ./node.py, 100 ms, 10 op/s for 20 s, seed 7`.
    var summary: String {
        // The scenario's gossip protocol is left out, because the program has its own.
        let program = command.joined(separator: " ")
        var phrases = [
            "\(nodeNames.count.withNoun("node")) of \(program)", scenario.network.latencyPhrase,
        ]

        // In a scheduled fault, a named group of nodes reads as `pause asia`, and not as `pause
        // n17-n24`.
        phrases += scenario.nemesis.families.map(\.rawValue)
        phrases += scenario.faults.map { scenario.network.substitutingGroupNames("\($0)") }

        let duration = scenario.workload.timeLimit.map { " for \($0.spaced)" } ?? ""
        phrases.append("\(scenario.workload.rate.compactText) op/s\(duration)")
        phrases.append("seed \(scenario.seed)")
        return phrases.joined(separator: ", ")
    }

    // MARK: Untested partitions

    /// Returns the lines that say that partitions were not tested, with the command that tests
    /// them; empty unless one of `results` is about a broadcast challenge that a node can pass
    /// without any partition.
    ///
    ///     untested     partitions, which 3b does not require. To test them too:
    ///                  gossip-lab test --fault 'partition majority at 10s' …
    func linesOnUntestedPartitions(after results: [ChallengeResult]) -> [String] {
        guard let result = results.first(where: Self.leavesPartitionsUntested) else { return [] }

        let hasRandomPartitions = scenario.nemesis.families.contains(.partition)
        let hasScheduledCut = scenario.faults.contains { $0.fault.isCut }
        if hasRandomPartitions || hasScheduledCut { return [] }

        // A partition needs two nodes, and the command needs the path of the program.
        guard nodeNames.count > 1, !program.isEmpty else { return [] }

        let text = "partitions, which \(result.name) does not require"
        guard let command = commandWithPartition(in: result.name) else {
            return Fact("untested", text).lines()
        }
        return Fact("untested", "\(text). To test them too:").lines() + [Fact("", command).line]
    }

    /// Returns the user's command with a partition from the middle of the run until the clients
    /// stop; nil if `--fault` would refuse the names of the nodes.
    private func commandWithPartition(in challenge: String) -> String? {
        guard hasNumberedNodes, let timeLimit = scenario.workload.timeLimit else { return nil }

        // The limits hold only without faults. With `--challenge`, a second run checks them.
        var arguments = userArguments
        if challengeName == nil { arguments = arguments.adding(["--challenge", challenge]) }
        let partition = "partition majority at \(timeLimit / 2)"
        return arguments.adding(["--fault", partition]).command
    }

    private static func leavesPartitionsUntested(_ result: ChallengeResult) -> Bool {
        let isBroadcastChallenge = BroadcastChallenge.named(result.name) != nil
        guard isBroadcastChallenge, result.overallVerdict.failures.isEmpty,
            let challenge = Challenge.named(result.name)
        else { return false }
        return !challenge.requiresPartitions
    }
}

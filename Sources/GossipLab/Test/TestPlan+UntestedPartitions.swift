import Engine
import Formats
import Harness
import Workloads

extension TestPlan {
    /// A partition that lasts from the middle of a challenge's run until the clients stop.
    private static let latePartition = "partition majority at 10s"

    /// Returns the lines that say that partitions were not tested, with the command that tests
    /// them; empty unless one of `results` is about a broadcast challenge that a node can pass
    /// without any partition.
    func linesOnUntestedPartitions(after results: [ChallengeResult]) -> [String] {
        let hasPartitions =
            scenario.nemesis.families.contains(.partition)
            || scenario.faults.contains { $0.fault.isCut }
        let result = results.first { result in
            BroadcastChallenge.named(result.name) != nil && result.overallVerdict.failures.isEmpty
                && Challenge.named(result.name)?.requiresPartitions == false
        }
        guard let result, !hasPartitions, nodeNames.count > 1, !program.isEmpty else { return [] }

        var words = ["gossip-lab", "test", "--challenge", result.name, "--must-pass"]
        words += ["--fault", Self.latePartition, "--bin", program]
        if !arguments.isEmpty { words += ["--"] + arguments }

        let text = "partitions, which \(result.name) does not require. To test them too:"
        return Fact("untested", text).lines() + [Fact("", words.shellCommand).line]
    }
}

import Engine
import Formats
import Harness
import Workloads

/// The hint that a run has not tested network partitions, because its *challenge* (an exercise of
/// Gossip Glomers, such as 3b) does not require them:
///
///     untested     partitions, which 3b does not require. To test them too:
///                  gossip-lab test --challenge 3b --must-pass --fault …
extension TestPlan {
    /// A partition that lasts from the middle of a challenge's run until the clients stop.
    private static let latePartition = "partition majority at 10s"

    /// Returns the lines that say that partitions were not tested, with the command that tests
    /// them; empty unless one of `results` is about a broadcast challenge that a node can pass
    /// without any partition.
    func linesOnUntestedPartitions(after results: [ChallengeResult]) -> [String] {
        guard let result = results.first(where: Self.leavesPartitionsUntested) else { return [] }

        let hasRandomPartitions = scenario.nemesis.families.contains(.partition)
        let hasScheduledCut = scenario.faults.contains { $0.fault.isCut }
        if hasRandomPartitions || hasScheduledCut { return [] }

        // A partition needs two nodes, and the command needs the path of the program.
        guard nodeNames.count > 1, !program.isEmpty else { return [] }

        var words = ["gossip-lab", "test", "--challenge", result.name, "--must-pass"]
        words += ["--fault", Self.latePartition, "--bin", program]
        if !arguments.isEmpty { words += ["--"] + arguments }

        let text = "partitions, which \(result.name) does not require. To test them too:"
        return Fact("untested", text).lines() + [Fact("", words.shellCommand).line]
    }

    /// Returns true if `result` has no failure, in a broadcast challenge that requires no
    /// partitions.
    private static func leavesPartitionsUntested(_ result: ChallengeResult) -> Bool {
        let isBroadcastChallenge = BroadcastChallenge.named(result.name) != nil
        guard isBroadcastChallenge, result.overallVerdict.failures.isEmpty,
            let challenge = Challenge.named(result.name)
        else { return false }
        return !challenge.requiresPartitions
    }
}

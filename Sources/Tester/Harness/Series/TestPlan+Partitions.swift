import Engine
import Workloads

/// The choice of a seed for a challenge that requires network partitions.
///
/// A *separation* is a period in which a partition leaves no path between some two nodes. The seed
/// decides when random partitions begin and end, and a run with too little separation proves
/// nothing.
extension TestPlan {
    /// The number of seeds that `seedThatCanBeJudged` tries. Seven seeds in eight are suitable.
    private static let seedCountForLongSeparation: UInt64 = 20

    /// The first seed, counting up from this plan's seed, with which random partitions separate
    /// nodes for `minSeparation`. It is nil if the challenge requires no partitions, if the test
    /// has no random partitions or is too short for that separation, or if no seed is found.
    var seedThatCanBeJudged: UInt64? {
        guard requiresPartitions, scenario.nemesis.families.contains(.partition),
            let limit = scenario.workload.timeLimit, limit > ChallengeRules.minSeparation
        else { return nil }

        // Look only at the first minute: a longer run begins with the same partitions.
        var probe = scenario
        probe.workload.timeLimit = min(limit, .seconds(60))

        for offset in 0..<Self.seedCountForLongSeparation {
            let seed = scenario.seed &+ offset
            let disturbances = Disturbances(reconstructing: probe.seeded(seed))
            if disturbances.longestSeparation >= ChallengeRules.minSeparation { return seed }
        }
        return nil
    }
}

import Engine
import Workloads

/// Variants of a test for challenges that require network partitions.
///
/// A *separation* is a period in which a partition leaves no path between some two nodes. The seed
/// decides when random partitions begin and end, and a run with too little separation proves
/// nothing. There are two searches for a suitable seed:
///
/// - `seedThatCanBeJudged` needs one separation of `ChallengeRules.minSeparation`, at any time.
///   Without it, a run is not judged in the challenge.
/// - `partitioned` needs more: a long separation that lasts until the clients stop. Only then does
///   a run count as the challenge's run with partitions.
extension TestPlan {
    /// The number of seeds that `seedThatCanBeJudged` tries. Seven seeds in eight are suitable.
    private static let seedCountForLongSeparation: UInt64 = 20
    /// The number of seeds that `partitioned` tries. At least one in about 50 is suitable.
    private static let seedCountForFinalSeparation: UInt64 = 1_000

    package var withoutFaults: TestPlan {
        var plan = self
        plan.scenario.faults = []
        plan.scenario.nemesis = Nemesis()
        return plan
    }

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

    /// The same test with partitions as its only faults, and a seed with which they separate nodes
    /// until the clients stop; nil if the challenge requires no partitions, or no seed is found.
    package var partitioned: TestPlan? {
        guard requiresPartitions else { return nil }
        var plan = withoutFaults
        plan.scenario.nemesis.families = [.partition]

        // Faults do not depend on requests, so a few requests suffice.
        var probe = plan
        probe.scenario.workload.rate = 1

        for offset in 0..<Self.seedCountForFinalSeparation {
            probe.scenario.seed = scenario.seed &+ offset

            guard let record = probe.referenceRecord else { continue }
            let hasLongFinalSeparation = !record.lacksPartitions
            guard hasLongFinalSeparation else { continue }

            plan.scenario.seed = probe.scenario.seed
            return plan
        }
        return nil
    }
}

import Engine
import Workloads

extension TestPlan {
    /// The number of seeds among which one with a partition is sought. At least one in about 50
    /// has it.
    private static let seedCount: UInt64 = 1_000

    /// The same test without scheduled or random faults.
    package var withoutFaults: TestPlan {
        var plan = self
        plan.scenario.faults = []
        plan.scenario.nemesis = Nemesis()
        return plan
    }

    /// The first seed, from this plan's own, with which random partitions separate nodes for as
    /// long as the challenge requires; nil if it requires none, or if no seed is found.
    var seedThatCanBeJudged: UInt64? {
        guard requiresPartitions, scenario.nemesis.families.contains(.partition),
            let limit = scenario.workload.timeLimit, limit > ChallengeRules.minSeparation
        else { return nil }

        // Seven seeds in eight will do. A longer run has the partitions of its first minute, too.
        var probe = scenario
        probe.workload.timeLimit = min(limit, .seconds(60))
        return (0..<20).map { scenario.seed &+ $0 }.first {
            Disturbances(reconstructing: probe.seeded($0)).longestSeparation
                >= ChallengeRules.minSeparation
        }
    }

    /// The same test with partitions as its only faults, and a seed with which they separate nodes
    /// until the clients stop; nil unless `requiresPartitions`.
    package var partitioned: TestPlan? {
        guard requiresPartitions else { return nil }
        var plan = withoutFaults
        plan.scenario.nemesis.families = [.partition]
        // Faults do not depend on requests, so a few requests suffice.
        var probe = plan
        probe.scenario.workload.rate = 1
        for offset in 0..<Self.seedCount {
            probe.scenario.seed = scenario.seed &+ offset
            guard probe.referenceRecord?.lacksPartitions == false else { continue }
            plan.scenario.seed = probe.scenario.seed
            return plan
        }
        return nil
    }
}

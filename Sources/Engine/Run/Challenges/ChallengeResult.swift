/// The verdicts on one or more runs of the same design in a challenge, such as one run per seed.
package struct ChallengeResult: Hashable, Sendable {
    /// The name of the challenge: `3d`.
    package let name: String
    /// The challenge's limits on messages and latency; nil if it has none.
    package let limits: ChallengeLimits?
    package let verdicts: [ChallengeVerdict]

    package init(name: String, limits: ChallengeLimits?, verdicts: [ChallengeVerdict]) {
        self.name = name
        self.limits = limits
        self.verdicts = verdicts
    }

    /// The verdict on all runs together, which is the worst: not passed, then not judged, then
    /// passed.
    ///
    /// There is one exception. Partitions come at random, so under some seeds no partition
    /// separates the nodes for long enough. A run that is not judged for this reason alone is
    /// ignored if another run has passed.
    package var overallVerdict: ChallengeVerdict {
        if let failed = verdicts.first(where: { !$0.failures.isEmpty }) { return failed }

        let notJudged = verdicts.first { verdict in
            let lacksOnlyPartition = verdict.gaps == [.noPartitions]
            return verdict != .passed && !lacksOnlyPartition
        }
        if let notJudged { return notJudged }

        if passedCount > 0 { return .passed }
        // Every run lacks a partition, or there are no runs.
        return verdicts.first ?? .notJudged([.unfinished])
    }

    package var passedCount: Int { verdicts.count { $0 == .passed } }
}

/// The verdicts on one or more runs of the same design in a challenge.
package struct ChallengeResult: Hashable, Sendable {
    /// The name of the challenge: `3d`.
    package let name: String
    package let limits: ChallengeLimits?
    package let verdicts: [ChallengeVerdict]

    package init(name: String, limits: ChallengeLimits?, verdicts: [ChallengeVerdict]) {
        self.name = name
        self.limits = limits
        self.verdicts = verdicts
    }

    /// The verdict on all runs together, which is the worst. Random partitions spare some seeds,
    /// and such runs do not count against those that have passed.
    package var verdict: ChallengeVerdict {
        if let failed = verdicts.first(where: { !$0.failures.isEmpty }) { return failed }
        if let open = verdicts.first(where: { $0 != .passed && $0.gaps != [.noPartitions] }) {
            return open
        }
        return passedCount > 0 ? .passed : verdicts.first ?? .notJudged([.unfinished])
    }

    package var passedCount: Int { verdicts.count { $0 == .passed } }
}

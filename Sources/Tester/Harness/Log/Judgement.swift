package import Engine

/// The verdict on a run of real nodes in words, with all that a report says about it:
///
///     VALID        no acknowledged value was lost, but too slow and too costly for 3d
///     cause        The nodes are too slow: the slowest value took 8 hops of 100 ms.
///
/// A run is *valid* if Maelstrom would accept it. To *pass* a challenge such as 3d, it must also
/// keep the challenge's limits, and show no *defect*: a proof that the nodes are broken.
package struct Judgement: Hashable, Sendable {
    /// The verdict in capitals, such as `VALID`.
    package internal(set) var verdictWord: String
    /// The reason, without a full stop: the mistake that explains the verdict, or else the
    /// checker's finding.
    package internal(set) var reason: String
    /// True if the run is valid, and false if it is not; nil if there is no verdict.
    package internal(set) var isValid: Bool?
    /// The checker's finding if `reason` names a mistake; nil otherwise.
    package internal(set) var checkerFinding: String?
    /// The proof that the nodes are broken, even if the run is valid; nil if there is none.
    package internal(set) var defect: String?
    /// The name of the run's own challenge; nil for none.
    package internal(set) var challengeName: String?
    /// The verdicts in that challenge, and in the others whose limits are meant for the run.
    package internal(set) var challengeResults: [ChallengeResult] = []
    /// A mistake that Maelstrom accepts in a valid run, as a clause; nil if there is none.
    package internal(set) var toleratedMistake: String?
    /// The warning that a busy machine may have added to a failure; nil if there is none.
    package internal(set) var busyMachineWarning: String?
    /// The counterexample of the first anomaly; nil if there is none, or if a mistake explains
    /// more.
    package internal(set) var counterexample: Counterexample?
    /// The mistake that explains the verdict; nil if there is none.
    package internal(set) var cause: Mistake?
    /// The mistakes to report, one of each kind, the worst first.
    package internal(set) var mistakes: [Mistake] = []
    /// Maelstrom's stable latencies.
    package internal(set) var stableLatencies = LatencyHistogram(ofMilliseconds: [])

    /// The results of which the run must pass one: that in its own challenge or, if it has none,
    /// all `challengeResults`.
    package var decisiveResults: [ChallengeResult] {
        challengeResults.filter { challengeName == nil || $0.name == challengeName }
    }

    /// The result in the run's own challenge; nil if it has none.
    package var ownChallengeResult: ChallengeResult? {
        challengeResults.first { $0.name == challengeName }
    }

    /// The missed limits that keep the run from passing; empty if it may still pass a challenge.
    package var exceededLimits: [ChallengeLimits.Excess] {
        let excessesByChallenge = decisiveResults.map(\.overallVerdict.excesses)
        let mayPassSomeChallenge = excessesByChallenge.contains(where: \.isEmpty)
        return mayPassSomeChallenge ? [] : excessesByChallenge.flatMap(\.self)
    }

    /// The reasons why the run is not judged; empty if it has passed or failed. Such a *gap* is,
    /// for example, another node count than the challenge's, or a machine that was too busy.
    package var reasonsNotJudged: [ChallengeVerdict.Gap] {
        let verdicts = decisiveResults.map(\.overallVerdict)
        if verdicts.contains(.passed) { return [] }

        let gapsByChallenge = verdicts.map(\.gaps).filter { !$0.isEmpty }
        if challengeName != nil { return gapsByChallenge.first ?? [] }

        // A run without a challenge is free to have other settings, so only a busy machine counts.
        return Self.busyMachineGaps(ifInAllOf: gapsByChallenge)
    }

    /// Returns the first challenge's gaps that an idle machine would close; empty unless every
    /// challenge in the list has such a gap.
    private static func busyMachineGaps(ifInAllOf gapsByChallenge: [[ChallengeVerdict.Gap]])
        -> [ChallengeVerdict.Gap]
    {
        let busyGapsByChallenge = gapsByChallenge.map { gaps in gaps.filter(\.isBusyMachine) }
        if busyGapsByChallenge.contains(where: \.isEmpty) { return [] }
        return busyGapsByChallenge.first ?? []
    }

    /// Returns the judgement on a run that could not start. It has no verdict, but counts as
    /// invalid.
    package static func failure(_ reason: String) -> Judgement {
        Judgement(verdictWord: "NO VERDICT", reason: reason, isValid: false)
    }
}

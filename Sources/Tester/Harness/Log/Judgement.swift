package import Engine

/// The verdict on a run of real nodes in words, with all that a report says about it:
///
///     VALID        no acknowledged value was lost, but too slow and too costly for 3d
///     cause        The nodes are too slow: the slowest value took 8 hops of 100 ms.
///
/// A run is *valid* if Maelstrom would accept it. The *checker* decides that from the clients'
/// operations. A *mistake* is something wrong that the tester saw a node do.
///
/// A *challenge*, such as 3d, is an exercise with a prescribed test, and may have *limits* on
/// latency and messages. To *pass* it, a run must be valid, keep the limits, and show no *defect*:
/// a proof that the nodes are broken. A run with a *gap*, such as another node count than the
/// challenge's or a machine that was too busy, is *not judged* in the challenge.
package struct Judgement: Hashable, Sendable {
    /// The verdict in capitals, such as `VALID`.
    package internal(set) var verdictWord: String
    /// The reason, without a full stop: the mistake that explains the verdict, or else the
    /// checker's finding.
    package internal(set) var reason: String
    /// True if the run is valid, and false if it is not; nil if there is no verdict.
    package internal(set) var isValid: Bool?
    /// The checker's finding if the run is judged and `reason` names a mistake; nil otherwise.
    package internal(set) var checkerFinding: String?
    /// The proof that the nodes are broken, even if the run is valid; nil if there is none.
    package internal(set) var defect: String?
    /// The name of the run's *own challenge*, for which the user has started it; nil for none.
    package internal(set) var challengeName: String?
    /// The results in the run's own challenge, and in each other challenge with limits whose
    /// cluster and load the run has.
    package internal(set) var challengeResults: [ChallengeResult] = []
    /// A mistake that Maelstrom accepts in a valid run, as a clause; nil if there is none.
    package internal(set) var toleratedMistake: String?
    /// The warning that a busy machine may have added to a failure; nil if there is none.
    package internal(set) var busyMachineWarning: String?
    /// The operations that prove the worst anomaly, such as a stale read; nil if there is none, or
    /// if a mistake explains the wrong result.
    package internal(set) var counterexample: Counterexample?
    /// The mistake that explains the verdict; nil if there is none.
    package internal(set) var cause: Mistake?
    /// The mistakes to report, one of each kind, the worst first.
    package internal(set) var mistakes: [Mistake] = []
    /// The times after which the broadcast values appeared in all reads.
    package internal(set) var stableLatencies = LatencyHistogram(ofMilliseconds: [])

    /// The results that decide whether the run passes: the result in its own challenge or, without
    /// an own challenge, all `challengeResults`. One passed result is enough.
    package var decisiveResults: [ChallengeResult] {
        challengeResults.filter { challengeName == nil || $0.name == challengeName }
    }

    /// The result in the run's own challenge; nil if it has none.
    package var ownChallengeResult: ChallengeResult? {
        challengeResults.first { $0.name == challengeName }
    }

    /// The missed limits that keep the run from passing. It is empty unless each of the
    /// `decisiveResults` has a missed limit: without an own challenge, a run that is too slow for
    /// 3d may still pass 3e.
    package var exceededLimits: [ChallengeLimits.Excess] {
        let excessesByChallenge = decisiveResults.map(\.overallVerdict.excesses)
        let mayPassSomeChallenge = excessesByChallenge.contains(where: \.isEmpty)
        return mayPassSomeChallenge ? [] : excessesByChallenge.flatMap(\.self)
    }

    /// The gaps that keep the run from being judged, by the first rule that applies:
    ///
    /// 1. The run has passed one of the `decisiveResults`: none.
    /// 2. It has an own challenge: the gaps in that challenge. A failed challenge has no gaps.
    /// 3. Each challenge with gaps has one that is due to a busy machine: those gaps of the first
    ///    challenge. Other gaps do not count, because the run is free to have other settings.
    /// 4. Some challenge has only other gaps, so an idle machine would not help there: none.
    package var reasonsNotJudged: [ChallengeVerdict.Gap] {
        let verdicts = decisiveResults.map(\.overallVerdict)
        if verdicts.contains(.passed) { return [] }

        let gapsByChallenge = verdicts.map(\.gaps).filter { !$0.isEmpty }
        let hasOwnChallenge = challengeName != nil
        if hasOwnChallenge { return gapsByChallenge.first ?? [] }

        let busyGapsByChallenge = gapsByChallenge.map { gaps in gaps.filter(\.isBusyMachine) }
        let wasTooBusyForEach = busyGapsByChallenge.allSatisfy { !$0.isEmpty }
        guard wasTooBusyForEach else { return [] }
        return busyGapsByChallenge.first ?? []
    }

    /// Returns the judgement on a run that could not start. Unlike other judgements without a
    /// verdict, it has `isValid` false.
    package static func failure(_ reason: String) -> Judgement {
        Judgement(verdictWord: "NO VERDICT", reason: reason, isValid: false)
    }
}

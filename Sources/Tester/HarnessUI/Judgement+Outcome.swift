import Engine
import GossipTUI
import Harness

/// The tester's judgement of a run as the dashboard shows it.
///
/// The status of an `Outcome` is `kept` (✓), `broken` (✗), or `unmeasured` (—), which here means
/// "neither", as for a valid run that has exceeded a limit or has a defect.
extension Judgement {
    var outcome: Outcome {
        var text = "\(reason)."
        if let busyMachineWarning { text += " But \(busyMachineWarning)." }
        return Outcome(verdictWord, text, status)
    }

    private var status: LimitStatus {
        guard let isValid else { return .unmeasured }
        guard isValid else { return .broken }

        let isFlawless = exceededLimits.isEmpty && defect == nil
        return isFlawless ? .kept : .unmeasured
    }

    /// The outcome in the challenge for which the user has started the run. Without such a
    /// challenge, one outcome for each challenge whose limits are meant for the run's cluster and
    /// load. Empty unless the run is valid.
    var challengeOutcomes: [Outcome] {
        guard let isValid, isValid else { return [] }
        return decisiveResults.map(challengeOutcome)
    }

    private func challengeOutcome(of result: ChallengeResult) -> Outcome {
        let outcome = Outcome(result)
        guard let toleratedMistake else { return outcome }

        let isMistakeADefect = defect != nil
        if isMistakeADefect { return Outcome(outcome.word, "\(toleratedMistake).", .broken) }

        // A lesser mistake leaves a pass standing, but with a caveat in place of the ✓:
        // `3b PASSED  but 3 of 50 requests had no answer.`
        if result.overallVerdict == .passed {
            return Outcome(outcome.word, "but \(toleratedMistake).", .unmeasured)
        }

        return outcome
    }
}

import Engine
import GossipTUI
import Harness

/// The tester's judgement of a run as the dashboard shows it.
///
/// An `Outcome` is a verdict such as `VALID` or `3d NOT PASSED`, with a reason and a status: kept
/// (✓), broken (✗), or unmeasured (—), which here marks a result that is neither.
extension Judgement {
    /// The verdict with its reason.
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

    /// The outcome of a valid run in its challenge, or in all that have limits for it.
    var challengeOutcomes: [Outcome] {
        guard let isValid, isValid else { return [] }
        return decisiveResults.map(challengeOutcome)
    }

    private func challengeOutcome(of result: ChallengeResult) -> Outcome {
        let outcome = Outcome(result)
        guard let toleratedMistake else { return outcome }

        // A run can pass by Maelstrom's rules without solving the task; show that caveat.
        if defect != nil { return Outcome(outcome.word, "\(toleratedMistake).", .broken) }
        if result.overallVerdict == .passed {
            return Outcome(outcome.word, "but \(toleratedMistake).", .unmeasured)
        }
        return outcome
    }
}

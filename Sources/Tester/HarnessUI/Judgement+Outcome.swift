import Engine
import GossipTUI
import Harness

/// The tester's judgement of a run as the dashboard shows it.
///
/// An `Outcome` is a verdict such as `VALID` or `3d NOT PASSED`, with a reason and a status: kept
/// (✓), broken (✗), or unmeasured (—), which here marks a result that is neither.
///
/// *Valid* is the verdict of the Maelstrom test suite. A valid run may still exceed the limits of a
/// *challenge* (an exercise such as `3d`), or have a `defect`: proof that the nodes are broken.
extension Judgement {
    /// The verdict with its reason.
    var outcome: Outcome {
        var text = "\(reason)."
        if let busyMachineWarning { text += " But \(busyMachineWarning)." }
        return Outcome(verdictWord, text, status)
    }

    private var status: LimitStatus {
        // `isValid` is nil if the run has no verdict.
        guard let isValid else { return .unmeasured }
        guard isValid else { return .broken }

        let isFlawless = exceededLimits.isEmpty && defect == nil
        return isFlawless ? .kept : .unmeasured
    }

    /// The outcome in the run's own challenge or, if it has none, in each challenge whose limits
    /// are meant for such a run. It is empty unless the run is valid.
    var challengeOutcomes: [Outcome] {
        guard let isValid, isValid else { return [] }
        return decisiveResults.map(challengeOutcome)
    }

    /// Returns the outcome in one challenge. A `toleratedMistake`, which Maelstrom accepts,
    /// replaces the reason if the nodes have a defect, or if the run has passed.
    private func challengeOutcome(of result: ChallengeResult) -> Outcome {
        let outcome = Outcome(result)
        guard let toleratedMistake else { return outcome }

        // A run can pass by Maelstrom's rules without solving the task; show that caveat.
        let areNodesBroken = defect != nil
        if areNodesBroken { return Outcome(outcome.word, "\(toleratedMistake).", .broken) }
        if result.overallVerdict == .passed {
            return Outcome(outcome.word, "but \(toleratedMistake).", .unmeasured)
        }
        return outcome
    }
}

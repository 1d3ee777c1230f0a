import Engine
import GossipTUI
import Harness

extension Judgement {
    /// The verdict with its reason.
    var outcome: Outcome {
        let isKept = isValid == true && exceededLimits.isEmpty && defect == nil
        let text = reason + (busyMachineWarning.map { ". But \($0)." } ?? ".")
        guard isValid != false else { return Outcome(verdictWord, text, .broken) }
        return Outcome(verdictWord, text, isKept ? .kept : .unmeasured)
    }

    /// The outcome of a valid run in its challenge, or in all that have limits for it.
    var challengeOutcomes: [Outcome] {
        guard isValid == true else { return [] }
        return decisiveResults.map { result in
            let outcome = Outcome(result)
            // A run can pass by Maelstrom's rules without solving the task; show that caveat.
            guard let toleratedMistake, defect != nil || result.overallVerdict == .passed else {
                return outcome
            }
            return defect == nil
                ? Outcome(outcome.word, "but \(toleratedMistake).", .unmeasured)
                : Outcome(outcome.word, "\(toleratedMistake).", .broken)
        }
    }
}

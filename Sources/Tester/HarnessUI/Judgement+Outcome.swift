import Engine
import GossipTUI
import Harness

extension Judgement {
    /// The verdict with its reason.
    var outcome: Outcome {
        let isKept = isValid == true && excesses.isEmpty && defect == nil
        let text = reason + (caution.map { ". But \($0)." } ?? ".")
        guard isValid != false else { return Outcome(word, text, .broken) }
        return Outcome(word, text, isKept ? .kept : .unmeasured)
    }

    /// The outcome of a valid run in its challenge, or in all that have limits for it.
    var challenges: [Outcome] {
        guard isValid == true else { return [] }
        return decisiveResults.map { result in
            let outcome = Outcome(result)
            // A run can pass by Maelstrom's rules without solving the task; show that caveat.
            guard let remark, defect != nil || result.overallVerdict == .passed else {
                return outcome
            }
            return defect == nil
                ? Outcome(outcome.word, "but \(remark).", .unmeasured)
                : Outcome(outcome.word, "\(remark).", .broken)
        }
    }
}

import Engine
import Formats
import Text

/// The first line of the report on a run: its verdict.
///
///     valid        every value is at every node in the end
///     INVALID      2 missing at some node: 82 83
extension RunReport {
    /// The verdict, by the first rule that applies:
    ///
    /// 1. The run was stopped before its end: `PARTIAL`.
    /// 2. It is invalid, and all nodes are down.
    /// 3. The protocol has a goal of its own, other than spreading values: the verdict on that.
    /// 4. It is valid.
    /// 5. It spreads a single value: `the value is missing at 3 of the 20 live nodes`.
    /// 6. Otherwise, the lost and missing values are listed.
    var verdictFact: Fact {
        if isPartial { return Fact("PARTIAL", partialText) }
        if areAllDown && !isValid { return Fact("INVALID", "all nodes are down in the end") }
        if let goalVerdict { return goalVerdict }
        if isValid { return Fact("valid", validText) }
        if let missingValueVerdict { return Fact("INVALID", missingValueVerdict) }
        return Fact("INVALID", lossesText)
    }

    /// The word for a node that must have all values: `node`, or `live node` if those that are down
    /// do not count.
    var nounForJudgedNodes: String { scenario.endsAtConvergence ? nodeNoun : "node" }

    private var partialText: String {
        let ending =
            endsEarly
            ? scenario.earlyEndText(after: duration)
            : "ended after \(duration.inSeconds.fixed(3)) simulated seconds"

        // A value that has stopped would reach no further node, even if the run went on.
        let mayArrive = missingValues.contains { !$0.state.hasStopped }
        return mayArrive ? "\(ending): missing values may still have been on their way" : ending
    }

    private var validText: String {
        if workload.validity == .valid {
            return "every value is at every \(nounForJudgedNodes) in the end"
        }

        // The run is valid, but Maelstrom had nothing to judge.
        if isAboutValues { return "there was no value to lose" }
        return "the run has ended; without clients, nothing is checked"
    }

    /// The numbers of lost and missing values, each with the first few values:
    /// `1 lost: 82; 2 missing at some node: 82 83`.
    private var lossesText: String {
        let lost = workload.lost
        let missing = propagation.incomplete

        var parts: [String] = []
        if !lost.isEmpty { parts.append("\(lost.count) lost: \(lost.listed(atMost: 5))") }
        if !missing.isEmpty {
            parts.append(
                "\(missing.count) missing at some \(nounForJudgedNodes): \(missing.listed(atMost: 5))"
            )
        }
        return parts.joined(separator: "; ")
    }

    /// Returns the verdict in the `chosen` challenge. If none was chosen, returns the verdicts in
    /// the challenges whose load the run has, unless Ctrl-C has interrupted the run.
    func challengeFacts(_ chosen: BroadcastChallenge?) -> [Fact] {
        if chosen == nil, isInterrupted { return [] }
        return BroadcastChallenge.applicable(scenario, chosen: chosen).map {
            Fact($0.result(of: [ChallengeEvidence(self)]))
        }
    }
}

import Engine
import Formats

/// The answer to `gossip-lab run --challenge`.
extension ChallengeAnswer {
    /// Creates the answer for `runs` of `scenario`, and simulates the runs that `challenge` still
    /// requires. `shouldContinue` gets the progress as text, and returns false to stop them.
    init(
        to challenge: BroadcastChallenge, after runs: [ChallengeEvidence], of scenario: Scenario,
        while shouldContinue: (String) -> Bool = { _ in true }
    ) {
        let result = challenge.result(of: runs)
        guard shouldContinue("judging the challenge") else {
            self.init(result, endingWith: .interrupted)
            return
        }

        let required = RequiredRuns(of: challenge.rules, for: scenario)
        let hasPartitionRun = runs.contains { required.isPartitionRun(with: $0.disturbances) }
        self.init(result, completing: required, hasPartitionRun: hasPartitionRun) { kind, added in
            let report = Experiment(added).run { shouldContinue("\(kind.phrase): \($0.text)") }
            let verdict = Self.verdict(on: report, kind: kind, in: challenge)
            return AddedRun(kind: kind, scenario: added, verdict: verdict)
        }
    }

    private static func verdict(
        on report: RunReport, kind: RequiredRuns.Kind, in challenge: BroadcastChallenge
    ) -> Verdict {
        if report.isInterrupted { return .interrupted }
        if !report.isValid { return Verdict(.notPassed([.missingValues])) }
        if kind == .partitions { return .passed }
        return Verdict(of: challenge.result(of: [ChallengeEvidence(report)]))
    }

    /// Returns the first lines of a report: the answer, the command that shows an added run which
    /// has failed, and the `validity` of the user's runs.
    ///
    /// The answer comes first only if the command line has asked for it. A stored report that is
    /// merely opened begins with its validity, as its exit status does.
    func openingLines(with validity: [Fact], for request: RunRequest) -> [String] {
        var answer = lines
        if let decisiveRun {
            answer.append(Fact("look at it", request.command(for: decisiveRun.scenario)).line)
        }
        let validityLines = validity.wrappedLines
        return request.asksAboutChallenge ? answer + validityLines : validityLines + answer
    }
}

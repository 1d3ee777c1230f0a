package import Engine
package import JSON

extension ChallengeResult {
    /// The words after "passed" if these runs cannot show all that the challenge asks for.
    package var proviso: String? {
        overallVerdict == .passed && limits?.needsSecondRun == true ? "without partitions" : nil
    }

    /// The runs that have the same word as the verdict on all runs.
    private var agreeingVerdicts: [ChallengeVerdict] {
        let word = overallVerdict.word
        return verdicts.filter { $0.word == word }
    }

    private var reasons: [String] { overallVerdict.reasons(in: agreeingVerdicts) }

    /// The verdict with its proviso or its reasons.
    package var statement: String {
        var text = [overallVerdict.text(with: reasons), proviso].compactMap(\.self).joined(
            separator: " ")
        // Some protocols choose a longer recovery period, unless a challenge is named.
        for case .recovery in overallVerdict.gaps {
            text += " (try --challenge \(name), without --recovery)"
        }
        return text
    }

    /// The `statement` and, for several runs, the number of runs for which it holds.
    package var text: String {
        guard verdicts.count > 1 else { return statement }
        let verdict = overallVerdict
        var text = statement

        let count = agreeingVerdicts.count
        if verdict == .passed, count < verdicts.count {
            text += "; in the rest, no lasting partition separated nodes"
        }
        return "in \(count) of \(verdicts.count) runs, \(text)"
    }

    /// The key of `json` in a report.
    package static let key = "challenge"

    package var json: JSONValue {
        [
            "name": .string(name), "verdict": .string(overallVerdict.word),
            "reasons": .array(reasons.map { .string($0) }),
            "proviso": proviso.map { .string($0) } ?? .null,
            "run-count": JSONValue(verdicts.count), "passed-count": JSONValue(passedCount),
        ]
    }
}

extension JSONValue {
    /// The challenge in which this stored report was judged; nil if there is none.
    package var challenge: BroadcastChallenge? {
        value(at: ChallengeResult.key).flatMap { BroadcastChallenge.named($0.text(at: "name")) }
    }

    /// Returns this report with the verdict on `runs`; unchanged if `challenge` is nil.
    package func withVerdict(in challenge: BroadcastChallenge?, on runs: [ChallengeEvidence])
        -> JSONValue
    {
        with(ChallengeResult.key, challenge?.result(of: runs).json)
    }
}

package import Engine
package import JSON

extension ChallengeResult {
    /// The words after "passed" if these runs cannot show all that the challenge asks for.
    package var proviso: String? {
        overallVerdict == .passed && limits?.needsSecondRun == true ? "without partitions" : nil
    }

    /// The runs that have the same word as the verdict on all runs.
    private var agreeingVerdicts: [ChallengeVerdict] {
        let word = overallVerdict.label
        return verdicts.filter { $0.label == word }
    }

    private var reasons: [String] { overallVerdict.reasons(in: agreeingVerdicts) }

    /// The verdict with its proviso or its reasons.
    package var verdictText: String {
        var text = [overallVerdict.text(with: reasons), proviso].compactMap(\.self).joined(
            separator: " ")
        // Some protocols choose a longer recovery period, unless a challenge is named.
        for case .recovery in overallVerdict.gaps {
            text += " (try --challenge \(name), without --recovery)"
        }
        return text
    }

    /// The `statement` and, for several runs, the number of runs for which it holds.
    package var verdictTextWithRunCount: String {
        guard verdicts.count > 1 else { return verdictText }
        let verdict = overallVerdict
        var text = verdictText

        let count = agreeingVerdicts.count
        if verdict == .passed, count < verdicts.count {
            text += "; in the rest, no lasting partition separated nodes"
        }
        return "in \(count) of \(verdicts.count) runs, \(text)"
    }

    /// The key of `json` in a report.
    package static let jsonKey = "challenge"

    package var json: JSONValue {
        [
            "name": .string(name), "verdict": .string(overallVerdict.label),
            "reasons": .array(reasons.map { .string($0) }),
            "proviso": proviso.map { .string($0) } ?? .null,
            "run-count": JSONValue(verdicts.count), "passed-count": JSONValue(passedCount),
        ]
    }
}

extension JSONValue {
    /// The challenge in which this stored report was judged; nil if there is none.
    package var challenge: BroadcastChallenge? {
        value(at: ChallengeResult.jsonKey).flatMap { BroadcastChallenge.named($0.text(at: "name")) }
    }

    /// Returns this report with the verdict on `runs`; unchanged if `challenge` is nil.
    package func withVerdict(in challenge: BroadcastChallenge?, on runs: [ChallengeEvidence])
        -> JSONValue
    {
        appendingMember(ChallengeResult.jsonKey, challenge?.result(of: runs).json)
    }
}

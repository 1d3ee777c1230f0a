package import Engine
package import JSON

/// The verdict on the runs of a challenge, as reports give it in text and in JSON: `in 3 of 4 runs,
/// not passed: 21.00 to 25.00 msgs/op, limit 20`.
extension ChallengeResult {
    /// The words after "passed" if these runs cannot show all that the challenge asks for.
    /// Challenge 3d also asks for a second run, with partitions.
    package var passQualifier: String? {
        guard overallVerdict == .passed, let limits, limits.needsSecondRun else { return nil }
        return "without partitions"
    }

    private var agreeingVerdicts: [ChallengeVerdict] {
        let overallLabel = overallVerdict.label
        return verdicts.filter { $0.label == overallLabel }
    }

    package var reasons: [String] { overallVerdict.reasons(in: agreeingVerdicts) }

    /// The verdict with its `passQualifier` or its reasons: `passed without partitions`, or
    /// `not passed: 23.51 msgs/op, limit 20`.
    package var verdictText: String {
        var text = overallVerdict.text(with: reasons)
        if let passQualifier { text += " \(passQualifier)" }

        // Some protocols get a longer recovery period by default than the challenge allows, unless
        // the user gives `--challenge`.
        if hasWrongRecoveryPeriod { text += " (try --challenge \(name), without --recovery)" }
        return text
    }

    private var hasWrongRecoveryPeriod: Bool {
        overallVerdict.gaps.contains { gap in
            if case .recovery = gap { true } else { false }
        }
    }

    /// The `verdictText` and, for several runs, the number of runs for which it holds:
    /// `in 3 of 3 runs, passed`.
    package var verdictTextWithRunCount: String {
        guard verdicts.count > 1 else { return verdictText }
        let agreeingCount = agreeingVerdicts.count
        var text = "in \(agreeingCount) of \(verdicts.count) runs, \(verdictText)"

        // Partitions are random, so with some seeds none separates nodes for long enough. Those
        // runs are not judged, and only they can differ from an overall verdict of "passed".
        if overallVerdict == .passed, agreeingCount < verdicts.count {
            text += "; in the rest, no lasting partition separated nodes"
        }
        return text
    }

    package static let jsonKey = "challenge"
    /// The key of the `RequiredRuns` that a verdict includes.
    package static let addedRunsKey = "added-runs"

    package var json: JSONValue {
        [
            "name": .string(name),
            "verdict": .string(overallVerdict.label),
            "reasons": .array(reasons.map { .string($0) }),
            "proviso": passQualifier.map { .string($0) } ?? .null,
            "run-count": JSONValue(verdicts.count),
            "passed-count": JSONValue(passedCount),
        ]
    }
}

extension JSONValue {
    /// The challenge in which this stored report was judged; nil if there is none.
    package var challenge: BroadcastChallenge? {
        guard let result = value(at: ChallengeResult.jsonKey) else { return nil }
        return BroadcastChallenge.named(result.text(at: "name"))
    }

    /// True if the verdict in this stored report includes the challenge's `RequiredRuns`. Otherwise
    /// it is about the report's own runs.
    package var hasWholeChallenge: Bool {
        value(at: ChallengeResult.jsonKey)?.value(at: ChallengeResult.addedRunsKey) != nil
    }

    /// Returns this report with the verdict on `runs`; unchanged if `challenge` is nil.
    package func withVerdict(in challenge: BroadcastChallenge?, on runs: [ChallengeEvidence])
        -> JSONValue
    {
        appendingMember(ChallengeResult.jsonKey, challenge?.result(of: runs).json)
    }
}

package import Engine
package import JSON
import Text

extension ChallengeVerdict {
    /// The verdict without its reasons.
    package var word: String {
        switch self {
        case .passed: "passed"
        case .notPassed: "not passed"
        case .notJudged: "not judged"
        }
    }

    /// The reasons as clauses, the most important first; empty if the run has passed.
    package var reasons: [String] {
        // Most other gaps are the reason why nothing was measured.
        let stated = gaps.enumerated().filter { $0 == 0 || $1 != .unmeasured }
        return failures.map(\.text) + stated.map(\.element.text)
    }

    /// The verdict with its reasons.
    package var text: String {
        self == .passed ? word : "\(word): \(reasons.joined(separator: "; "))"
    }
}

extension ChallengeResult {
    /// The words after "passed" if these runs cannot show all that the challenge asks for.
    package var proviso: String? {
        verdict == .passed && limits?.needsSecondRun == true ? "without partitions" : nil
    }

    /// The verdict with its proviso or its reasons.
    package var statement: String {
        var text = [verdict.text, proviso].compactMap(\.self).joined(separator: " ")
        // Some protocols choose a longer recovery period, unless a challenge is named.
        for case .recovery in verdict.gaps {
            text += " (try --challenge \(name), without --recovery)"
        }
        return text
    }

    /// The `statement` and, for several runs, the number of runs for which it holds.
    package var text: String {
        guard verdicts.count > 1 else { return statement }
        let verdict = verdict
        var text = statement

        let count = verdicts.count {
            $0.failures.isEmpty == verdict.failures.isEmpty
                && $0.gaps.isEmpty == verdict.gaps.isEmpty
        }
        if verdict == .passed, count < verdicts.count {
            text += "; in the rest, no lasting partition separated nodes"
        }
        return "in \(count) of \(verdicts.count) runs, \(text)"
    }

    /// The key of `json` in a report.
    package static let key = "challenge"

    package var json: JSONValue {
        [
            "name": .string(name), "verdict": .string(verdict.word),
            "reasons": .array(verdict.reasons.map { .string($0) }),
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

extension ChallengeVerdict.Failure {
    fileprivate var text: String {
        switch self {
        case .invalid: return "the run is not valid"
        case .defect: return "the nodes have a defect"
        case .missingValues: return "values are missing"
        case .excess(let excess):
            let value =
                switch excess.metric {
                case .messagesPerOperation: "\(excess.value.fixed(2)) msgs/op"
                case .stable(1): "max \(excess.value.fixed(0)) ms"
                default: "median \(excess.value.fixed(0)) ms"
                }
            return "\(value), limit \(excess.limit.fixed(0))"
        }
    }
}

extension ChallengeVerdict.Gap {
    fileprivate var text: String {
        switch self {
        case .nodeCount(let count, let required):
            "it needs --node-count \(required), and the run had \(count.grouped("node"))"
        case .rate(let rate, let required): "it needs --rate \(required.plain), not \(rate.plain)"
        case .duration(let duration, let required):
            "it needs --time-limit \(required.inSeconds.plain)"
                + (duration.map { ", and clients worked for \($0.spaced)" } ?? "")
        case .recovery(let time, let required):
            "the recovery period is \(time.spaced), not \(required.spaced)"
        case .option(let name): "--\(name) is not as in the challenge"
        case .changed: "settings were changed"
        case .faults: "the run has faults"
        case .noPartitions:
            "it needs random partitions that separate nodes for at least \(ChallengeRules.minSeparation.spaced)"
        case .busyMachine(let lateness):
            "the machine was busy or suspended: the tester lost \(lateness.total.inSeconds.fixed(2)) s, "
                + "which can explain a missed limit"
        case .unmeasured: "no latency was measured"
        case .unfinished: "the run has no result"
        }
    }
}

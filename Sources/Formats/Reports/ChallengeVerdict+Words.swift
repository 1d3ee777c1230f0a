package import Engine
import Text

extension ChallengeVerdict {
    /// The verdict without its reasons.
    package var label: String {
        switch self {
        case .passed: "passed"
        case .notPassed: "not passed"
        case .notJudged: "not judged"
        }
    }

    /// The reasons as clauses, the most important first; empty if the run has passed.
    package var reasons: [String] { reasons(in: [self]) }

    /// Returns the reasons of `runs`, which all have the same word as this verdict, one of them.
    ///
    /// A missed limit has the range of the runs that missed it. A reason that only some runs have
    /// says how many they are.
    func reasons(in runs: [ChallengeVerdict]) -> [String] {
        let clause = { (text: String, count: Int) in
            count < runs.count ? "\(text) (in \(count.groupedWithNoun("run")))" : text
        }
        var kinds: [[Failure]] = []
        for failure in runs.flatMap(\.failures) {
            if let index = kinds.firstIndex(where: { $0[0].isSameKind(as: failure) }) {
                kinds[index].append(failure)
            } else {
                kinds.append([failure])
            }
        }

        // Most other gaps are the reason why nothing was measured.
        let stated = gaps.enumerated().filter { $0 == 0 || $1 != .unmeasured }.map(\.element.text)
        var reasons = kinds.map { clause(Failure.text(of: $0), $0.count) }
        reasons += stated.map { text in
            clause(text, runs.count { $0.gaps.contains { $0.text == text } })
        }
        if case .notPassed(_, let doubt?) = self { reasons.append("not judged: \(doubt.text)") }
        return reasons
    }

    /// The verdict with its reasons.
    package var text: String { text(with: reasons) }

    func text(with reasons: [String]) -> String {
        self == .passed ? label : "\(label): \(reasons.joined(separator: "; "))"
    }
}

extension ChallengeVerdict.Failure {
    private var excess: ChallengeLimits.Excess? {
        if case .excess(let excess) = self { excess } else { nil }
    }

    /// Returns true if both failures differ at most in a measured value.
    fileprivate func isSameKind(as other: Self) -> Bool {
        self == other || (excess != nil && excess?.metric == other.excess?.metric)
    }

    /// Returns the clause for one or more `failures` of the same kind.
    fileprivate static func text(of failures: [Self]) -> String {
        switch failures[0] {
        case .invalid: return "the run is not valid"
        case .defect: return "the nodes have a defect"
        case .missingValues: return "values are missing"
        case .excess(let excess):
            let values = failures.compactMap(\.excess?.value)
            let digits = excess.metric.isTime ? 0 : 2
            let low = values.reduce(excess.value, min).fixed(digits)
            let high = values.reduce(excess.value, max).fixed(digits)
            let range = low == high ? low : "\(low) to \(high)"
            let name = excess.metric.limitName
            let value = excess.metric.isTime ? "\(name) \(range) ms" : "\(range) \(name)"
            return "\(value), limit \(excess.limit.fixed(0))"
        }
    }
}

extension ChallengeVerdict.Gap {
    fileprivate var text: String {
        switch self {
        case .nodeCount(let count, let required):
            "it needs --node-count \(required), and the run had \(count.groupedWithNoun("node"))"
        case .rate(let rate, let required):
            "it needs --rate \(required.compactText), not \(rate.compactText)"
        case .duration(let duration, let required):
            "it needs --time-limit \(required.inSeconds.compactText)"
                + (duration.map { ", and clients worked for \($0.spaced)" } ?? "")
        case .recovery(let time, let required):
            "the recovery period is \(time.spaced), not \(required.spaced)"
        case .option(let name): "--\(name) is not as in the challenge"
        case .settingsChanged: "settings were changed"
        case .faults: "the run has faults"
        case .noPartitions:
            "it needs random partitions that separate nodes for at least "
                + ChallengeRules.minSeparation.spaced
        case .busyMachine(let lateness, let excesses):
            excesses.map { ChallengeVerdict.Failure.text(of: [.excess($0)]) }
                .joined(separator: ", and ") + ", but \(lateness.text), which can explain a miss"
        case .doubtfulPass(let lateness, let metrics):
            metrics.map(\.limitName).joined(separator: " and ")
                + " within the limit, but \(lateness.text), which can hide a miss"
        case .unmeasured: "no latency was measured"
        case .unfinished: "the run has no result"
        }
    }
}

extension Metric {
    /// The name in a verdict, for one of the three metrics that challenges limit.
    fileprivate var limitName: String {
        switch self {
        case .messagesPerOperation: "msgs/op"
        case .stableLatency(1): "max"
        default: "median"
        }
    }
}

extension MachineLateness {
    /// The lost time as a clause.
    package var text: String {
        "the machine was busy or suspended: the tester lost \(total.inSeconds.fixed(2)) s"
    }
}

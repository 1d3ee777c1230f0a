package import Engine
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
            "it needs random partitions that separate nodes for at least "
                + ChallengeRules.minSeparation.spaced
        case .busyMachine(let lateness): "\(lateness.text), which can explain a missed limit"
        case .doubtfulPass(let lateness): "\(lateness.text), which can hide a missed limit"
        case .unmeasured: "no latency was measured"
        case .unfinished: "the run has no result"
        }
    }
}

extension Lateness {
    fileprivate var text: String {
        "the machine was busy or suspended: the tester lost \(total.inSeconds.fixed(2)) s"
    }
}

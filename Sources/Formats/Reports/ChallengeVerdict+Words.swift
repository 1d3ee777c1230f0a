package import Engine
import Text

/// A verdict as text, which is a label and its reasons: `not passed: median 545 ms, limit 400; max
/// 848 ms, limit 600`.
///
/// The reasons are failures, gaps, and a *doubt*, which is a gap beside a failure.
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

    package var text: String { text(with: reasons) }

    func text(with reasons: [String]) -> String {
        self == .passed ? label : "\(label): \(reasons.joined(separator: "; "))"
    }

    /// Returns the reasons for the verdicts on several `runs`. They must all have the same label,
    /// and this verdict must be one of them.
    ///
    /// The failures are collected from all runs; the gaps and the doubt are this verdict's. A
    /// reason that only some runs have says how many they are: `the run is not valid (in 1 run)`.
    func reasons(in runs: [ChallengeVerdict]) -> [String] {
        func reason(_ text: String, runCount: Int) -> String {
            runCount < runs.count ? "\(text) (in \(runCount.groupedWithNoun("run")))" : text
        }

        var reasons: [String] = []
        for group in Failure.groupedByKind(runs.flatMap(\.failures)) {
            reasons.append(reason(Failure.text(of: group), runCount: group.count))
        }

        for (index, gap) in gaps.enumerated() {
            // "No latency was measured" usually follows from an earlier gap, such as "settings were
            // changed", and then adds nothing.
            let isMereConsequence = gap == .unmeasured && index > 0
            if isMereConsequence { continue }

            let text = gap.text
            let runCount = runs.count { run in run.gaps.contains { $0.text == text } }
            reasons.append(reason(text, runCount: runCount))
        }

        if case .notPassed(_, let doubt?) = self { reasons.append("not judged: \(doubt.text)") }
        return reasons
    }
}

extension ChallengeVerdict.Failure {
    private var excess: ChallengeLimits.Excess? {
        if case .excess(let excess) = self { excess } else { nil }
    }

    fileprivate static func groupedByKind(_ failures: [Self]) -> [[Self]] {
        var groups: [[Self]] = []
        for failure in failures {
            if let index = groups.firstIndex(where: { $0[0].isSameKind(as: failure) }) {
                groups[index].append(failure)
            } else {
                groups.append([failure])
            }
        }
        return groups
    }

    /// Returns true if both failures differ at most in a measured value.
    private func isSameKind(as other: Self) -> Bool {
        if self == other { return true }
        guard let excess, let otherExcess = other.excess else { return false }
        return excess.metric == otherExcess.metric
    }

    /// Returns the clause for one or more `failures` of the same kind.
    fileprivate static func text(of failures: [Self]) -> String {
        switch failures[0] {
        case .invalid: "the run is not valid"
        case .defect: "the nodes have a defect"
        case .missingValues: "values are missing"
        case .excess(let excess): excess.text(spanning: failures.compactMap(\.excess?.value))
        }
    }
}

extension ChallengeLimits.Excess {
    /// Returns the missed limit as a clause: `median 545 ms, limit 400`. With the `values` of other
    /// runs that missed it, the clause has their range: `21.00 to 25.00 msgs/op, limit 20`.
    fileprivate func text(spanning values: [Double] = []) -> String {
        let decimalCount = metric.isTime ? 0 : 2
        let lowest = values.reduce(value, min).fixed(decimalCount)
        let highest = values.reduce(value, max).fixed(decimalCount)
        let range = lowest == highest ? lowest : "\(lowest) to \(highest)"

        let name = metric.limitName
        let measured = metric.isTime ? "\(name) \(range) ms" : "\(range) \(name)"
        return "\(measured), limit \(limit.fixed(0))"
    }
}

extension ChallengeVerdict.Gap {
    /// The gap as a clause: `it needs --node-count 25, and the run had 5 nodes`.
    fileprivate var text: String {
        switch self {
        case .nodeCount(let count, let required):
            "it needs --node-count \(required), and the run had \(count.groupedWithNoun("node"))"
        case .rate(let rate, let required):
            "it needs --rate \(required.compactText), not \(rate.compactText)"
        case .heldBack(let count, let fullCount):
            "slow replies held the clients to \(count.grouped) of about \(fullCount.grouped) "
                + "operations, so answer each request before you forward its value"
        // The duration is nil if the clients never stop.
        case .duration(nil, let required):
            "it needs --time-limit \(required.inSeconds.compactText)"
        case .duration(let duration?, let required):
            "it needs --time-limit \(required.inSeconds.compactText)"
                + ", and clients worked for \(duration.spaced)"
        case .recovery(let time, let required):
            "the recovery period is \(time.spaced), not \(required.spaced)"
        case .option(let name): "--\(name) is not as in the challenge"
        case .settingsChanged: "settings were changed"
        case .faults: "the run has faults"
        case .noPartitions:
            "it needs random partitions that separate nodes for at least "
                + ChallengeRules.minSeparation.spaced
        case .busyMachine(let lateness, let excesses):
            excesses.map { $0.text() }.joined(separator: ", and ")
                + ", but \(lateness.text), which can explain a miss"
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
        // The third limit is on the quantile 0.5 of the same latency.
        default: "median"
        }
    }
}

extension MachineLateness {
    /// The time that real nodes lost to other work on their machine, as a clause.
    package var text: String {
        "the machine was busy or suspended: the tester lost \(total.inSeconds.fixed(2)) s"
    }
}

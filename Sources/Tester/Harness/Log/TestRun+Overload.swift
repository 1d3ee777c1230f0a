import Engine
import Text

/// The error that an unoptimized tester was too slow for a run.
package struct TesterTooSlow: Error {
    package let reason: String
}

/// Decides whether the result of an unoptimized tester counts. If it does not, the run has no
/// verdict and blames no node, and an optimized tester must repeat it.
extension TestRun {
    /// The most that an unoptimized tester adds to a latency while it keeps up, as a share of a
    /// challenge's limit. About 1 % has been measured.
    private static let addedLatencyShare = 0.03

    /// The reason why the diagnosed run needs an optimized tester; nil if its result stands.
    var reasonForOptimizedTester: String? {
        guard let load = processRun.testerLoad, !record.isPartial else { return nil }

        if load.isSaturated {
            // Messages that circulate for ever swamp any tester, and the loop is the nodes' own.
            let hasLoop = record.mistakes.contains {
                [.forwardingLoop, .errorLoop].contains($0.kind)
            }
            if hasLoop { return nil }

            let cost = Int(record.measurements.traffic.messagesPerOperation ?? 0).grouped
            return
                "this unoptimized tester cannot keep up with the test, which has \(cost) messages "
                + "per operation"
        }

        let duration = record.plan.scenario.workload.timeLimit ?? record.end.sinceStart
        guard !load.isNegligible(in: duration), isResultSensitiveToDelays else { return nil }
        return "the delays of this unoptimized tester may have changed the result"
    }

    /// True if lost time casts doubt on the result, or if the run has only just missed its limits.
    private var isResultSensitiveToDelays: Bool {
        let judgement = record.judgement
        if judgement.busyMachineWarning != nil { return true }
        if judgement.reasonsNotJudged.contains(where: \.isBusyMachine) { return true }

        let excesses = judgement.exceededLimits
        return !excesses.isEmpty
            && excesses.allSatisfy { excess in
                excess.metric.isTime && excess.value < excess.limit * (1 + Self.addedLatencyShare)
            }
    }
}

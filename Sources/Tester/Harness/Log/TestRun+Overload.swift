import Engine
import Formats
import Text

package struct TesterTooSlow: Error {
    package let reason: String
}

/// Decides whether the result of an unoptimized tester counts. If it does not, the run has no
/// verdict and blames no node, and an optimized tester must repeat it.
extension TestRun {
    /// Bounds on the milliseconds that an unoptimized tester adds to the median and to the maximum
    /// latency while it keeps up. See "The quick tester" in `docs/reference/measurements.md`.
    private static let addedToMedian = 20.0
    private static let addedToMaximum = 60.0

    /// The reason why the diagnosed run needs an optimized tester; nil if its result stands.
    var reasonForOptimizedTester: String? {
        guard let load = processRun.testerLoad, !record.isPartial else { return nil }

        // Messages that circulate for ever swamp any tester, and the loop is the nodes' own.
        let loops: [Mistake.Kind] = [.forwardingLoop, .errorLoop]
        if record.mistakes.contains(where: { loops.contains($0.kind) }) { return nil }
        if hasHopelessForwarding { return nil }

        if load.isSaturated {
            let cost = Int(record.measurements.traffic.messagesPerOperation ?? 0).grouped
            return
                "this unoptimized tester cannot keep up with the test, which has \(cost) messages "
                + "per operation"
        }

        let duration = record.plan.scenario.workload.timeLimit ?? record.end.sinceStart
        guard !load.isNegligible(in: duration), isResultSensitiveToDelays else { return nil }

        // With the figures, a user who is tuning a node may prefer to go on without the build.
        let reason = "the delays of this unoptimized tester may have changed the result"
        guard let result = record.judgement.decisiveResults.last else { return reason }
        return "\(reason), which was \"\(result.name) \(result.overallVerdict.text)\""
    }

    /// True if the nodes forward known values, and already cost four times what their challenge
    /// allows. No faster tester would let them pass.
    private var hasHopelessForwarding: Bool {
        guard record.mistakes.contains(where: \.kind.forwardsKnownValues),
            let limit = record.judgement.ownChallengeResult?.limits?.messagesPerOperation
        else { return false }
        return (record.measurements.traffic.messagesPerOperation ?? 0) > 4 * limit
    }

    private var isResultSensitiveToDelays: Bool {
        let judgement = record.judgement
        if judgement.busyMachineWarning != nil { return true }
        if judgement.reasonsNotJudged.contains(where: \.isBusyMachine) { return true }

        let excesses = judgement.exceededLimits
        return !excesses.isEmpty && excesses.allSatisfy(Self.mayBeDueToTester)
    }

    private static func mayBeDueToTester(_ excess: ChallengeLimits.Excess) -> Bool {
        guard excess.metric.isTime else { return false }
        let added = excess.metric == .stableLatency(1) ? addedToMaximum : addedToMedian
        return excess.value < excess.limit + added
    }
}

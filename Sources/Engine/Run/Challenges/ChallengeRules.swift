/// The conditions of a challenge. Every program takes its verdict from `verdict(on:)`.
///
/// The rules compare a run with the run that the challenge requires. Each difference that keeps the
/// run from being judged, such as too few nodes, is a *gap*. A missed condition is a *failure*.
///
/// A challenge with limits on messages and latency needs exactly its size, load and duration,
/// because the metrics depend on them. Any other challenge is also passed by a larger, busier or
/// longer run.
package struct ChallengeRules: Sendable {
    package typealias Gap = ChallengeVerdict.Gap

    /// The shortest time for which a partition must separate nodes to test them. A run without such
    /// a partition may be valid, but is not judged in a challenge that requires partitions.
    package static let minSeparation = TimeSpan.seconds(1)

    /// The run that the challenge's command describes.
    private let required: Scenario
    private let limits: ChallengeLimits?
    private var hasLimits: Bool { limits != nil }

    package init(_ scenario: Scenario, limits: ChallengeLimits?) {
        required = scenario
        self.limits = limits
    }

    /// Returns the verdict: not passed if there is any failure, or else not judged if there is any
    /// gap, or else passed.
    package func verdict(on run: ChallengeEvidence) -> ChallengeVerdict {
        var failures = run.failures
        var gaps: [Gap] = gapsInLoad(of: run.scenario) + gapsInFaults(of: run)

        // The limits mean nothing under another load, with faults, or with other options. They are
        // still checked in a run that is unfinished, or that has changes or other times. Such a run
        // can fail by missing a limit, but its gap keeps it from passing.
        let doLimitsApply = gaps.isEmpty && run.gaps.allSatisfy { $0 == .unfinished }

        if run.disturbances.hasChanges { gaps.append(.changed) }
        let timeGaps = gapsInTime(of: run.scenario)
        gaps += timeGaps

        if let limits, doLimitsApply {
            let findings = check(limits, in: run, hasRequiredTimes: timeGaps.isEmpty)
            failures += findings.failures
            gaps += findings.gaps
        }
        gaps += run.gaps

        if !failures.isEmpty {
            return .notPassed(failures, doubt: gaps.first(where: \.isBusyMachine))
        }
        return gaps.isEmpty ? .passed : .notJudged(gaps)
    }

    /// Compares the metrics of `run` with `limits`. A missed limit is a failure, unless a busy
    /// machine may have caused it.
    private func check(_ limits: ChallengeLimits, in run: ChallengeEvidence, hasRequiredTimes: Bool)
        -> (failures: [ChallengeVerdict.Failure], gaps: [Gap])
    {
        // Periodic messages go on in the recovery period, when there are no operations. They raise
        // the messages per operation of a short run more than those of a long run. So if a finished
        // run has other times than required, only its latencies are compared.
        let isCostComparable = hasRequiredTimes || run.gaps.contains(.unfinished)
        func comparableValue(of metric: Metric) -> Double? {
            isCostComparable || metric.isTime ? run.measure(metric) : nil
        }
        let excesses = limits.excesses(measuring: comparableValue)
        let proven = excesses.filter(run.proves)

        var gaps: [Gap] = []
        if let lateness = run.lateness {
            // A busy machine may have caused these misses.
            let unproven = excesses.filter { !proven.contains($0) }

            // It may also have lowered the metrics. A limit that was kept is doubtful if it would
            // be missed with the hidden amount added back.
            let worstCase = limits.excesses(measuring: { metric in
                comparableValue(of: metric).map { $0 + lateness.hidden.amount(of: metric) }
            })
            let missedMetrics = excesses.map(\.metric)
            let doubtfulMetrics = worstCase.map(\.metric).filter { !missedMetrics.contains($0) }

            if !unproven.isEmpty {
                gaps.append(.busyMachine(lateness, unproven))
            } else if !doubtfulMetrics.isEmpty {
                gaps.append(.doubtfulPass(lateness, doubtfulMetrics))
            }
        }

        let lacksMetric = limits.bounds.contains { run.measure($0.metric) == nil }
        if lacksMetric { gaps.append(.unmeasured) }
        return (proven.map { .excess($0) }, gaps)
    }

    /// Returns true if `value` is at least `required` or, in a challenge with limits, equal to it.
    private func suffices<Value: Comparable>(_ value: Value, for required: Value) -> Bool {
        hasLimits ? value == required : value >= required
    }

    /// Returns the differences in the cluster's size, the clients and the links.
    func gapsInLoad(of scenario: Scenario) -> [Gap] {
        var gaps: [Gap] = []
        let workload = scenario.workload
        if !suffices(scenario.nodeCount, for: required.nodeCount) {
            gaps.append(.nodeCount(scenario.nodeCount, required: required.nodeCount))
        }

        if scenario.endsAtConvergence {
            gaps.append(.option("until-converged"))
        } else if workload.isPaced {
            // One of two options makes clients follow a schedule instead of the rate.
            gaps.append(.option(workload.rest == nil ? "value-interval" : "rest"))
        } else if !suffices(workload.rate, for: required.workload.rate) {
            gaps.append(.rate(workload.rate, required: required.workload.rate))
        }

        // Without a `clientCount`, there is one client per node.
        let requiredClientsPerNode =
            (required.workload.clientCount ?? required.nodeCount) / required.nodeCount
        let clientCount = workload.clientCount ?? scenario.nodeCount
        if !suffices(clientCount, for: requiredClientsPerNode * scenario.nodeCount) {
            gaps.append(.option("concurrency"))
        }

        // Only a challenge with limits prescribes the latency of the links.
        let network = scenario.network
        if hasLimits, network.latency != required.network.latency || !network.hasEqualLinks {
            let hasOtherDistribution =
                network.latency.distribution != required.network.latency.distribution
            gaps.append(.option(hasOtherDistribution ? "latency-dist" : "latency"))
        }
        return gaps
    }

    /// Returns the differences in the clients' working time, and in the quiet time before the final
    /// reads.
    private func gapsInTime(of scenario: Scenario) -> [Gap] {
        var gaps: [Gap] = []
        let duration = scenario.workload.timeLimit.map { $0 - scenario.workload.warmUp }
        if let limit = required.workload.timeLimit, !suffices(duration ?? .zero, for: limit) {
            gaps.append(.duration(duration, required: limit))
        }

        // The arguments are swapped, because a shorter recovery period is the harder test.
        if !suffices(required.recovery, for: scenario.recovery) {
            gaps.append(.recovery(scenario.recovery, required: required.recovery))
        }
        return gaps
    }

    /// Returns a gap if a challenge with limits has met faults, or if a challenge with partitions
    /// has not been tested by one.
    private func gapsInFaults(of run: ChallengeEvidence) -> [Gap] {
        let scenario = run.scenario
        if hasLimits {
            let hasFaults =
                scenario.hasFaults || scenario.network.loss > 0 || run.disturbances.hasFaults
            return hasFaults ? [.faults] : []
        }

        let isRequired = required.nemesis.families.contains(.partition)
        let isTested =
            scenario.nemesis.families.contains(.partition)
            && run.disturbances.longestSeparation >= Self.minSeparation
        return isRequired && !isTested ? [.noPartitions] : []
    }
}

extension ChallengeLimits {
    /// The rules of the challenge. The default scenario is the run that 3d and 3e require.
    var rules: ChallengeRules { ChallengeRules(Scenario(), limits: self) }

    /// True if the challenge also asks for a second, valid run with partitions.
    package var needsSecondRun: Bool { self == .challenge3d }
}

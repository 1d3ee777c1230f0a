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
    let required: Scenario
    private let limits: ChallengeLimits?
    var hasLimits: Bool { limits != nil }

    package init(_ scenario: Scenario, limits: ChallengeLimits?) {
        required = scenario
        self.limits = limits
    }

    /// Returns the verdict: not passed if there is any failure, or else not judged if there is any
    /// gap, or else passed.
    package func verdict(on run: ChallengeEvidence) -> ChallengeVerdict {
        let setupGaps: [Gap] = gapsInLoad(of: run.scenario) + gapsInFaults(of: run)
        let changeGaps: [Gap] = run.disturbances.hasChanges ? [.changed] : []
        let timeGaps = gapsInTime(of: run.scenario)

        var failures = run.failures
        var gaps = setupGaps + changeGaps + timeGaps

        // The limits mean nothing under another load, with faults, or with other options. They are
        // still checked if the run is unfinished, has changes, or has another duration or recovery
        // period. Such a run can fail by missing a limit, but its gap keeps it from passing.
        let doLimitsApply = setupGaps.isEmpty && run.gaps.allSatisfy { $0 == .unfinished }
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
        // run has another duration or recovery period, only its latencies are compared.
        let isCostComparable = hasRequiredTimes || run.gaps.contains(.unfinished)
        func comparableValue(of metric: Metric) -> Double? {
            isCostComparable || metric.isTime ? run.measure(metric) : nil
        }
        let excesses = limits.excesses(measuring: comparableValue)
        let proven = excesses.filter(run.proves)

        var gaps: [Gap] = []
        if let lateness = run.lateness {
            let unproven = excesses.filter { !proven.contains($0) }
            let doubtful = doubtfulMetrics(
                under: limits, lateness: lateness, measuring: comparableValue)
            if !unproven.isEmpty {
                gaps.append(.busyMachine(lateness, unproven))
            } else if !doubtful.isEmpty {
                gaps.append(.doubtfulPass(lateness, doubtful))
            }
        }

        let lacksMetric = limits.bounds.contains { run.measure($0.metric) == nil }
        if lacksMetric { gaps.append(.unmeasured) }
        return (proven.map { .excess($0) }, gaps)
    }

    /// Returns the metrics that have kept their limits, but perhaps only because a busy machine has
    /// lowered them. They miss their limits once the amount that `lateness` may hide is added back.
    private func doubtfulMetrics(
        under limits: ChallengeLimits, lateness: Lateness, measuring value: (Metric) -> Double?
    ) -> [Metric] {
        let missed = limits.excesses(measuring: value).map(\.metric)
        let worstCase = limits.excesses(measuring: { metric in
            value(metric).map { $0 + lateness.hidden.amount(of: metric) }
        })
        return worstCase.map(\.metric).filter { !missed.contains($0) }
    }
}

extension ChallengeLimits {
    /// The rules of the challenge. The default scenario is the run that 3d and 3e require.
    var rules: ChallengeRules { ChallengeRules(Scenario(), limits: self) }

    /// True if the challenge also asks for a second, valid run with partitions.
    package var needsSecondRun: Bool { self == .challenge3d }
}

/// The conditions of one of the Gossip Glomers challenges, a series of exercises in distributed
/// systems with names such as 3d. Every program takes its verdict from `verdict(on:)`.
///
/// The rules compare a run with the run that the challenge requires. Each difference that keeps the
/// run from being judged, such as too few nodes, is a *gap*. A missed condition is a *failure*.
///
/// A challenge with limits on messages and latency needs exactly its size, load and duration,
/// because the metrics depend on them. Any other challenge is also passed by a larger, busier or
/// longer run.
package struct ChallengeRules: Sendable {
    package typealias Gap = ChallengeVerdict.Gap

    /// The result of comparing a run's metrics with the limits.
    private struct Findings {
        var failures: [ChallengeVerdict.Failure] = []
        var gaps: [Gap] = []
    }

    /// The shortest time for which a partition must separate nodes to test them. A run without such
    /// a partition may be valid, but is not judged in a challenge that requires partitions.
    package static let minSeparation = TimeSpan.seconds(1)

    /// The run that the challenge's command describes.
    let requiredScenario: Scenario
    private let limits: ChallengeLimits?
    var hasLimits: Bool { limits != nil }

    package init(_ scenario: Scenario, limits: ChallengeLimits?) {
        requiredScenario = scenario
        self.limits = limits
    }

    /// Returns the verdict: not passed if there is any failure, or else not judged if there is any
    /// gap, or else passed.
    package func verdict(on run: ChallengeEvidence) -> ChallengeVerdict {
        let setupGaps: [Gap] = gapsInClusterAndLoad(of: run.scenario) + gapsInFaults(of: run)
        let changeGaps: [Gap] = run.disturbances.hasChanges ? [.settingsChanged] : []
        let timeGaps = gapsInTime(of: run.scenario)  // in the duration and the final quiet time

        // The limits apply only to the required setup. With that setup, even a run that is
        // unfinished or too short fails if it exceeds one.
        let hasRequiredSetup = setupGaps.isEmpty && !run.hasOtherOptions
        var limitFindings = Findings()
        if let limits, hasRequiredSetup {
            limitFindings = check(limits, in: run, hasRequiredTimes: timeGaps.isEmpty)
        }

        let failures = run.failures + limitFindings.failures
        let gaps = Array([setupGaps, changeGaps, timeGaps, limitFindings.gaps, run.gaps].joined())
        if !failures.isEmpty {
            return .notPassed(failures, doubt: gaps.first(where: \.isBusyMachine))
        }
        return gaps.isEmpty ? .passed : .notJudged(gaps)
    }

    /// Compares the metrics of `run` with `limits`. An exceeded limit is a failure, unless a busy
    /// machine may have caused it.
    private func check(_ limits: ChallengeLimits, in run: ChallengeEvidence, hasRequiredTimes: Bool)
        -> Findings
    {
        func comparableValue(of metric: Metric) -> Double? {
            let isComparable =
                metric.isTime || isCostComparable(in: run, hasRequiredTimes: hasRequiredTimes)
            return isComparable ? run.metricValue(metric) : nil
        }
        let excesses = limits.excesses(measuring: comparableValue)
        let certainExcesses = excesses.filter { !run.busyMachineMayExplain($0) }
        var findings = Findings(failures: certainExcesses.map { .excess($0) })

        // On a busy machine, real (not simulated) nodes run late. That can cause or hide an excess.
        if let lateness = run.lateness {
            let excused = excesses.filter { !certainExcesses.contains($0) }
            let doubtful = doubtfulMetrics(
                under: limits, lateness: lateness, measuring: comparableValue)
            if !excused.isEmpty {
                findings.gaps.append(.busyMachine(lateness, excused))
            } else if !doubtful.isEmpty {
                findings.gaps.append(.doubtfulPass(lateness, doubtful))
            }
        }

        // For example, all metrics of a finished run are nil if its settings were changed.
        let lacksMetric = limits.bounds.contains { run.metricValue($0.metric) == nil }
        if lacksMetric { findings.gaps.append(.unmeasured) }
        return findings
    }

    /// Returns true if the cost of `run`, its messages per operation, may be held against a limit.
    ///
    /// A run ends with a quiet time, in which periodic messages go on without any operations. They
    /// inflate the final cost, the more so the shorter the run. So a finished run must have the
    /// required times. An unfinished run is judged by its cost so far, before that full inflation.
    private func isCostComparable(in run: ChallengeEvidence, hasRequiredTimes: Bool) -> Bool {
        hasRequiredTimes || run.isUnfinished
    }

    /// Returns the metrics that have kept their limits, but perhaps only thanks to `lateness`, the
    /// time that real nodes have lost on a busy machine.
    ///
    /// For example, late nodes miss ticks of their timers, so more values share a batch, and fewer
    /// messages are sent.
    private func doubtfulMetrics(
        under limits: ChallengeLimits, lateness: MachineLateness,
        measuring value: (Metric) -> Double?
    ) -> [Metric] {
        let exceeded = limits.excesses(measuring: value).map(\.metric)
        let worstCase = limits.excesses(measuring: { metric in
            value(metric).map { $0 + lateness.possibleUnderstatement.amount(of: metric) }
        })
        return worstCase.map(\.metric).filter { !exceeded.contains($0) }
    }
}

extension ChallengeEvidence {
    /// True if the run has not reached its end.
    fileprivate var isUnfinished: Bool { gaps.contains(.unfinished) }

    /// True if a command-line option, such as the latency, differs from the challenge's.
    fileprivate var hasOtherOptions: Bool {
        gaps.contains { if case .option = $0 { true } else { false } }
    }
}

extension ChallengeLimits {
    /// The rules of a challenge with limits. There are two, 3d and 3e, and both require the run
    /// that the default `Scenario` describes.
    var rules: ChallengeRules { ChallengeRules(Scenario(), limits: self) }

    /// True if the challenge also asks for a second, valid run with partitions.
    package var needsSecondRun: Bool { self == .challenge3d }
}

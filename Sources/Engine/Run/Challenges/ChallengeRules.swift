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
        let timeGaps = gapsInTime(of: run.scenario)

        var failures = run.failures
        var gaps = setupGaps
        if run.disturbances.hasChanges { gaps.append(.settingsChanged) }
        gaps += timeGaps

        // The limits mean nothing for another setup: another size or load, faults, or other options
        // in a test of real nodes. A run that is merely unfinished or too short can miss them.
        let hasRequiredSetup = setupGaps.isEmpty && run.gaps.allSatisfy { $0 == .unfinished }
        if let limits, hasRequiredSetup {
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
        // The final cost in messages per operation needs the required times: periodic messages go
        // on after the clients stop, and weigh more in a shorter run. An unfinished run is judged
        // by its cost so far.
        let isCostComparable = hasRequiredTimes || run.gaps.contains(.unfinished)
        func comparableValue(of metric: Metric) -> Double? {
            isCostComparable || metric.isTime ? run.metricValue(metric) : nil
        }
        let excesses = limits.excesses(measuring: comparableValue)
        let certainExcesses = excesses.filter { !run.busyMachineMayExplain($0) }

        var gaps: [Gap] = []
        if let lateness = run.lateness {
            let excused = excesses.filter { !certainExcesses.contains($0) }
            let doubtful = doubtfulMetrics(
                under: limits, lateness: lateness, measuring: comparableValue)
            if !excused.isEmpty {
                gaps.append(.busyMachine(lateness, excused))
            } else if !doubtful.isEmpty {
                gaps.append(.doubtfulPass(lateness, doubtful))
            }
        }

        let lacksMetric = limits.bounds.contains { run.metricValue($0.metric) == nil }
        if lacksMetric { gaps.append(.unmeasured) }
        return (certainExcesses.map { .excess($0) }, gaps)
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
        let missed = limits.excesses(measuring: value).map(\.metric)
        let worstCase = limits.excesses(measuring: { metric in
            value(metric).map { $0 + lateness.possibleUnderstatement.amount(of: metric) }
        })
        return worstCase.map(\.metric).filter { !missed.contains($0) }
    }
}

extension ChallengeLimits {
    /// The rules of a challenge with limits. There are two, 3d and 3e, and both require the run
    /// that the default `Scenario` describes.
    var rules: ChallengeRules { ChallengeRules(Scenario(), limits: self) }

    /// True if the challenge also asks for a second, valid run with partitions.
    package var needsSecondRun: Bool { self == .challenge3d }
}

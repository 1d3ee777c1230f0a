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
    ///
    /// Some gaps also keep the limits from being checked. With the rest, a run cannot pass, but can
    /// still fail by missing a limit:
    ///
    ///     gap                                                limits checked
    ///     other size, load or faults (`setupGaps`)           no
    ///     other options in a test of real nodes              no
    ///     settings changed during the run (`changeGaps`)     yes
    ///     other duration or recovery period (`timeGaps`)     yes, except a finished run's messages
    ///     the run is unfinished                              yes
    package func verdict(on run: ChallengeEvidence) -> ChallengeVerdict {
        let setupGaps: [Gap] = gapsInLoad(of: run.scenario) + gapsInFaults(of: run)
        let changeGaps: [Gap] = run.disturbances.hasChanges ? [.settingsChanged] : []
        let timeGaps = gapsInTime(of: run.scenario)

        var failures = run.failures
        var gaps = setupGaps + changeGaps + timeGaps

        // Each of `run.gaps` is either `.unfinished`, or an `.option` in which a test of real nodes
        // differs from the challenge.
        let hasOtherTestOptions = run.gaps.contains { $0 != .unfinished }

        // The limits mean nothing for another setup or other options.
        let doLimitsApply = setupGaps.isEmpty && !hasOtherTestOptions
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
        // The *cost* is the messages per operation. After the clients stop, periodic messages go on
        // through the recovery period, without new operations. That raises the final cost of a
        // short run more than that of a long run, so a final cost needs the required times.
        //
        // An unfinished run, as in the dashboard, has only a cost so far. That figure does not
        // depend on how long the run is planned to go on, so it is compared whatever the times are.
        let isCostComparable = hasRequiredTimes || run.gaps.contains(.unfinished)
        func comparableValue(of metric: Metric) -> Double? {
            isCostComparable || metric.isTime ? run.metricValue(metric) : nil
        }
        let excesses = limits.excesses(measuring: comparableValue)
        let certainMisses = excesses.filter { !run.busyMachineMayExplain($0) }

        var gaps: [Gap] = []
        // `lateness` is the time that real nodes have lost on a busy machine.
        if let lateness = run.lateness {
            let excusedMisses = excesses.filter { !certainMisses.contains($0) }
            let doubtful = doubtfulMetrics(
                under: limits, lateness: lateness, measuring: comparableValue)
            if !excusedMisses.isEmpty {
                gaps.append(.busyMachine(lateness, excusedMisses))
            } else if !doubtful.isEmpty {
                gaps.append(.doubtfulPass(lateness, doubtful))
            }
        }

        // A cost that was measured but not compared is not `.unmeasured`. Such a run already has a
        // gap for its times.
        let lacksMetric = limits.bounds.contains { run.metricValue($0.metric) == nil }
        if lacksMetric { gaps.append(.unmeasured) }
        return (certainMisses.map { .excess($0) }, gaps)
    }

    /// Returns the metrics that have kept their limits, but perhaps only thanks to a busy machine.
    ///
    /// Lost time can also lower a metric. For example, nodes that are held up miss ticks of their
    /// timers, so more values share a batch, and fewer messages are sent. `lateness.possibleUnderstatement`
    /// estimates this gain for each metric. A metric is doubtful if it misses its limit once the
    /// gain is added back.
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

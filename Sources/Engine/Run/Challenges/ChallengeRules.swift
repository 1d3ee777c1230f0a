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
    private var hasLimits: Bool { limits != nil }

    package init(_ scenario: Scenario, limits: ChallengeLimits?) {
        requiredScenario = scenario
        self.limits = limits
    }

    /// True if the challenge's command has random partitions.
    var hasPartitions: Bool { requiredScenario.nemesis.families.contains(.partition) }

    /// True if nodes must pass a run with partitions. The command of 3d has no partitions, but that
    /// challenge asks for a second run with them.
    package var requiresPartitions: Bool { hasPartitions || (limits?.needsSecondRun ?? false) }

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

        // On a busy machine, real nodes run late. That can cause or hide an excess.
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

    /// Returns the metrics that have kept their limits, but perhaps only thanks to `lateness`.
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

    // MARK: Gaps in the setup

    /// Returns true if `value` is at least `required` or, in a challenge with limits, equal to it.
    private func suffices<Value: Comparable>(_ value: Value, for required: Value) -> Bool {
        hasLimits ? value == required : value >= required
    }

    func gapsInClusterAndLoad(of scenario: Scenario) -> [Gap] {
        var gaps: [Gap] = []
        let workload = scenario.workload
        if !suffices(scenario.nodeCount, for: requiredScenario.nodeCount) {
            gaps.append(.nodeCount(scenario.nodeCount, required: requiredScenario.nodeCount))
        }

        if scenario.endsAtConvergence {
            gaps.append(.option("until-converged"))
        } else if workload.isPaced {
            // The clients follow a schedule instead of the rate. Name the option that has set it.
            gaps.append(.option(workload.pauseAfterSpread != nil ? "rest" : "value-interval"))
        } else if !suffices(workload.rate, for: requiredScenario.workload.rate) {
            gaps.append(.rate(workload.rate, required: requiredScenario.workload.rate))
        }

        // Without a `clientCount`, there is one client per node.
        let requiredClients = requiredScenario.workload.clientCount ?? requiredScenario.nodeCount
        let requiredClientsPerNode = requiredClients / requiredScenario.nodeCount
        let clientCount = workload.clientCount ?? scenario.nodeCount
        if !suffices(clientCount, for: requiredClientsPerNode * scenario.nodeCount) {
            gaps.append(.option("concurrency"))
        }

        // Only a challenge with limits prescribes the latency of the links.
        let network = scenario.network
        let requiredLatency = requiredScenario.network.latency
        if hasLimits, network.latency != requiredLatency || !network.hasSingleMeanLatency {
            let hasOtherDistribution = network.latency.distribution != requiredLatency.distribution
            gaps.append(.option(hasOtherDistribution ? "latency-dist" : "latency"))
        }
        return gaps
    }

    private func gapsInTime(of scenario: Scenario) -> [Gap] {
        var gaps: [Gap] = []
        let duration = scenario.workload.timeLimit.map { $0 - scenario.workload.warmUp }
        if let limit = requiredScenario.workload.timeLimit, !suffices(duration ?? .zero, for: limit)
        {
            gaps.append(.duration(duration, required: limit))
        }

        // Unlike the other settings, the recovery period is a harder test if it is shorter.
        let isRecoveryAcceptable =
            hasLimits
            ? scenario.recovery == requiredScenario.recovery
            : scenario.recovery <= requiredScenario.recovery
        if !isRecoveryAcceptable {
            gaps.append(.recovery(scenario.recovery, required: requiredScenario.recovery))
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

        let isTested =
            scenario.nemesis.families.contains(.partition)
            && run.disturbances.longestSeparation >= Self.minSeparation
        return hasPartitions && !isTested ? [.noPartitions] : []
    }
}

extension ChallengeEvidence {
    fileprivate var isUnfinished: Bool { gaps.contains(.unfinished) }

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

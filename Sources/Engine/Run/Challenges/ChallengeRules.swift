/// The conditions of a challenge. Every program takes its verdict from `verdict(on:)`.
///
/// A challenge with limits needs exactly its size, load and duration, because the metrics depend on
/// them. Any other challenge is also passed by a larger, busier or longer run.
package struct ChallengeRules: Sendable {
    package typealias Gap = ChallengeVerdict.Gap

    /// The shortest time for which a partition must separate nodes to test them. A stored test
    /// without such a partition stays valid, but is not judged in the challenge.
    package static let minSeparation = TimeSpan.seconds(1)

    /// The run that the challenge's command describes.
    private let required: Scenario
    private let limits: ChallengeLimits?

    package init(_ scenario: Scenario, limits: ChallengeLimits?) {
        required = scenario
        self.limits = limits
    }

    package func verdict(on run: ChallengeEvidence) -> ChallengeVerdict {
        var failures = run.failures
        var gaps: [Gap] = gapsInLoad(of: run.scenario) + gapsInFaults(of: run)
        let areLimitsMeant = (gaps + run.gaps).allSatisfy { $0 == .unfinished }
        let gapsInTime = gapsInTime(of: run.scenario)
        if run.disturbances.hasChanges { gaps.append(.changed) }
        gaps += gapsInTime
        if let limits, areLimitsMeant {
            // Periodic messages in the recovery period weigh more in a shorter run.
            let isCostComparable = gapsInTime.isEmpty || run.gaps.contains(.unfinished)
            let comparable = { (metric: Metric) in
                isCostComparable || metric.isTime ? run.measure(metric) : nil
            }
            let excesses = limits.excesses(measuring: comparable)
            let proven = excesses.filter(run.proves)
            failures += proven.map { .excess($0) }
            if let lateness = run.lateness {
                let possible = limits.excesses(measuring: { metric in
                    comparable(metric).map { $0 + lateness.hidden.amount(of: metric) }
                })
                let hidden = possible.map(\.metric).filter { !excesses.map(\.metric).contains($0) }
                if proven != excesses {
                    gaps.append(.busyMachine(lateness, excesses.filter { !proven.contains($0) }))
                } else if !hidden.isEmpty {
                    gaps.append(.doubtfulPass(lateness, hidden))
                }
            }
            if limits.bounds.contains(where: { run.measure($0.metric) == nil }) {
                gaps.append(.unmeasured)
            }
        }
        gaps += run.gaps
        if !failures.isEmpty {
            return .notPassed(failures, doubt: gaps.first(where: \.isBusyMachine))
        }
        return gaps.isEmpty ? .passed : .notJudged(gaps)
    }

    private func suffices<Value: Comparable>(_ value: Value, for required: Value) -> Bool {
        limits == nil ? value >= required : value == required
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
            gaps.append(.option(workload.rest == nil ? "value-interval" : "rest"))
        } else if !suffices(workload.rate, for: required.workload.rate) {
            gaps.append(.rate(workload.rate, required: required.workload.rate))
        }
        let perNode = (required.workload.clientCount ?? required.nodeCount) / required.nodeCount
        if !suffices(workload.clientCount ?? scenario.nodeCount, for: perNode * scenario.nodeCount)
        {
            gaps.append(.option("concurrency"))
        }
        let network = scenario.network
        if limits != nil, network.latency != required.network.latency || !network.hasEqualLinks {
            let hasOtherDistribution =
                network.latency.distribution != required.network.latency.distribution
            gaps.append(.option(hasOtherDistribution ? "latency-dist" : "latency"))
        }
        return gaps
    }

    private func gapsInTime(of scenario: Scenario) -> [Gap] {
        var gaps: [Gap] = []
        let duration = scenario.workload.timeLimit.map { $0 - scenario.workload.warmUp }
        if let limit = required.workload.timeLimit, !suffices(duration ?? .zero, for: limit) {
            gaps.append(.duration(duration, required: limit))
        }
        // A shorter recovery period is the harder test.
        if !suffices(required.recovery, for: scenario.recovery) {
            gaps.append(.recovery(scenario.recovery, required: required.recovery))
        }
        return gaps
    }

    private func gapsInFaults(of run: ChallengeEvidence) -> [Gap] {
        let scenario = run.scenario
        if limits != nil {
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
    /// The rules of the challenge, whose run is the default scenario.
    var rules: ChallengeRules { ChallengeRules(Scenario(), limits: self) }

    /// True if the challenge also asks for a second, valid run with partitions.
    package var needsSecondRun: Bool { self == .challenge3d }
}

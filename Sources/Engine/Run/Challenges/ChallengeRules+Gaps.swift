/// The comparison of a run's setup with the run that a challenge requires. Each difference that
/// keeps the run from being judged is a *gap*.
///
/// A challenge with limits on messages and latency needs exactly its size, load and duration,
/// because the metrics depend on them. Any other challenge also accepts a harder test.
extension ChallengeRules {
    /// Returns true if `value` is at least `required` or, in a challenge with limits, equal to it.
    private func suffices<Value: Comparable>(_ value: Value, for required: Value) -> Bool {
        hasLimits ? value == required : value >= required
    }

    /// Returns the differences in the cluster's size, the clients and the links.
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

    /// Returns the differences in the clients' working time, and in the quiet time before the final
    /// reads.
    func gapsInTime(of scenario: Scenario) -> [Gap] {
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
    func gapsInFaults(of run: ChallengeEvidence) -> [Gap] {
        let scenario = run.scenario
        if hasLimits {
            let hasFaults =
                scenario.hasFaults || scenario.network.loss > 0 || run.disturbances.hasFaults
            return hasFaults ? [.faults] : []
        }

        let isRequired = requiredScenario.nemesis.families.contains(.partition)
        let isTested =
            scenario.nemesis.families.contains(.partition)
            && run.disturbances.longestSeparation >= Self.minSeparation
        return isRequired && !isTested ? [.noPartitions] : []
    }
}

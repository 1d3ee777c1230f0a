import Checkers
import Engine
import Formats
import Text
import Workloads

/// Judges a run in the challenges, and explains the limits that it has missed.
///
/// Challenges 3d and 3e have limits on the latency and on the messages per operation. A missed
/// limit gets a cause such as `The nodes are too slow: the slowest value took 8 hops of 100 ms.`
extension TestRecord {
    // MARK: Verdicts

    /// Returns the verdict in the run's own challenge. An undisturbed run with the cluster and the
    /// load of 3d and 3e also gets a verdict in each challenge that has limits for its workload.
    ///
    /// `isValid` is Maelstrom's verdict, or nil if there is none.
    func challengeResults(isValid: Bool?, _ findings: Findings) -> [ChallengeResult] {
        let isUndisturbed = !plan.scenario.hasFaults && !plan.isStressed
        let doLimitsApply = ChallengeLimits.areMeant(for: plan.scenario) && isUndisturbed
        let challenges = Challenge.all.filter { challenge in
            if challenge.name == plan.challengeName { return true }
            return doLimitsApply && challenge.limits != nil
                && challenge.workload.name == plan.workload.name
        }
        let metrics = isJudged ? limitedMetrics(with: findings) : [:]

        return challenges.map { challenge in
            var evidence = ChallengeEvidence(
                plan.scenario, measurements.disturbances, isValid: isValid,
                measuring: { metrics[$0] })

            // The time lost to a busy machine (`lateness`) may explain a missed limit, but not if
            // the links alone take longer than the limit.
            evidence.lateness = lateness
            if doLimitsApply { evidence.longestPathTime = longestPathTime }

            if isValid ?? false, defect != nil { evidence.failures.append(.defect) }

            evidence.gaps += plan.options(differingFrom: challenge).map { .option($0) }

            // With few reads, the stable latencies keep any limit.
            if challenge.limits != nil, let fullCount = load.fullCountIfHeldBack {
                evidence.gaps.append(.heldBack(count: load.operationCount, of: fullCount))
            }

            let verdict = challenge.rules.verdict(on: evidence)
            return ChallengeResult(
                name: challenge.name, limits: challenge.limits, verdicts: [verdict])
        }
    }

    private func limitedMetrics(with findings: Findings) -> [Metric: Double] {
        var metrics: [Metric: Double] = [:]
        metrics[.messagesPerOperation] = measurements.traffic.messagesPerOperation
        for quantile in Quantiles(sorted: findings.stableLatencies).entries {
            metrics[.stableLatency(quantile.share)] = Double(quantile.value)
        }
        return metrics
    }

    /// The time that a message needs between the two most distant nodes, on the links that the
    /// nodes have used. Nil if values may also travel through a service such as `lin-kv`, or in
    /// clients' requests that nodes have forwarded.
    private var longestPathTime: TimeSpan? {
        // Services are numbered after the nodes.
        let nodeCount = receiversByNode.count
        let usesServices = receiversByNode.joined().contains { $0.index >= nodeCount }
        guard !usesServices, forwardCount == 0 else { return nil }

        let linksInUse = TopologyGraph(neighbors: receiversByNode.map(Array.init))
        guard let diameter = linksInUse.hopStatistics()?.diameter else { return nil }
        return plan.scenario.network.latency.mean * Int64(diameter)
    }

    /// True if the run's challenge requires partitions, and this run does not count as the run with
    /// them.
    package var lacksPartitions: Bool {
        guard let required = plan.requiredRuns, required.requiresPartitions else { return false }
        return !required.isPartitionRun(with: measurements.disturbances)
    }

    // MARK: Causes of missed limits

    /// Returns the causes of the missed limits in `excesses`: `tooSlow` for the latencies, and then
    /// `tooCostly` for the messages. Both have the same advice.
    func causes(of excesses: [ChallengeLimits.Excess]) -> [Mistake] {
        let advice = adviceOnLimits.joined(separator: "\n")

        var causes: [Mistake] = []
        if excesses.contains(where: \.metric.isTime) {
            causes.append(
                Mistake(.tooSlow, of: Mistake.allNodes, at: end, findingOnLatency, advice: advice))
        }
        if excesses.contains(where: { !$0.metric.isTime }) {
            causes.append(
                Mistake(.tooCostly, of: Mistake.allNodes, at: end, findingOnCost, advice: advice))
        }
        return causes
    }

    /// A finding such as `are too slow: the slowest value took 8 hops of 100 ms`.
    private var findingOnLatency: String {
        let hopLatency = plan.scenario.network.latency.mean

        var facts: [String] = []
        if isCPUStarved {
            facts.append("a node waited \(cpuWait.inSeconds.fixed(1)) s in all for a CPU")
        }
        if let slowestPath {
            facts.append("the slowest value took \(slowestPath.text(withHopsOf: hopLatency))")
        }

        let guess =
            "values take too many hops of \(hopLatency.spaced), or wait too long for batches"
        return "are too slow: \(facts.isEmpty ? guess : facts.joined(separator: "; "))"
    }

    /// A finding such as `sent 160 messages per value: 24 useful, 24 sent back, …`.
    private var findingOnCost: String {
        let valueCount = measurements.traffic.broadcastCount
        let messagesPerValue = measurements.traffic.serverSendCount.textPerValue(valueCount)
        let total = "sent \(messagesPerValue) messages per value"

        // Roles are unknown if no values were found.
        guard let trafficFindings, !trafficFindings.countsByRole.isEmpty else { return total }
        return "\(total): \(trafficFindings.breakdownText(per: valueCount))"
    }

    /// The recommendation for a run whose missed limits were not judged; empty for other runs.
    package var adviceOnUnjudgedLimits: [String] {
        guard isJudged, let lines = trafficFindings?.advice, !lines.isEmpty,
            judgement.exceededLimits.isEmpty
        else { return [] }
        return ["This run has missed a limit. If it does so on an idle machine too:"] + lines
    }

    private var adviceOnLimits: [String] {
        var lines = trafficFindings?.advice ?? []

        // A log of version 0.12.0 has advice without a predicted cost. That advice is not shown,
        // because it can make a node lose values.
        let isOutdated = !lines.isEmpty && trafficFindings?.predictedCost == nil
        if isOutdated { lines = ["This log is from an earlier version. Test again to get advice."] }

        // A recommendation includes the advice on habits.
        if lines.isEmpty { lines = mistakes.filter(\.kind.isHabit).map(\.advice) }

        if isCPUStarved {
            lines.append(
                "The machine is too busy, with other programs or with the nodes themselves. Try "
                    + "again when it is idle, or on more cores.")
        }
        return lines
    }
}

extension TestPlan {
    /// Returns the names of the options, such as `availability`, with which the run is a different
    /// or an easier test than `challenge`. The options of the scenario are not compared here.
    fileprivate func options(differingFrom challenge: Challenge) -> [String] {
        var names: [String] = []
        if workload.name != challenge.workload.name { names.append("workload") }

        let mustAllRequestsSucceed = availability == 1
        if challenge.requiresTotalAvailability && !mustAllRequestsSucceed {
            names.append("availability")
        }
        if !checksConsistencyModel(of: challenge) { names.append("consistency-models") }
        // Stress delays messages on purpose, and limits are meant for an undisturbed run.
        if isStressed && challenge.limits != nil { names.append("stress") }
        // A `seq-kv` service that never goes back in time makes the test easier.
        if hasMonotonicSeqKV { names.append("seq-kv") }

        // Options such as `key-count`, unless the workload ignores them.
        for (name, _) in options.nonDefaultNumericOptions {
            let affectsWorkload = workload.supportedOptions.contains { $0.rawValue == name }
            if affectsWorkload { names.append(name) }
        }
        return names
    }

    /// Returns true if the challenge requires no consistency model, or if the run checks the
    /// required model or a stronger one.
    private func checksConsistencyModel(of challenge: Challenge) -> Bool {
        guard let required = challenge.consistencyModel.flatMap(ConsistencyModel.init(named:))
        else { return true }
        return options.consistencyModels.contains { $0.implies(required) }
    }
}

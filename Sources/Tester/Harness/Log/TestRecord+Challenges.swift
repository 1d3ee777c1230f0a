import Checkers
import Engine
import Formats
import Text
import Workloads

/// The verdicts in challenges, and the causes of missed limits.
extension TestRecord {
    /// Returns the verdicts in the run's own challenge, and in those whose limits are meant for it.
    func challengeResults(isValid: Bool?, _ findings: Findings) -> [ChallengeResult] {
        let areLimitsMeant =
            ChallengeLimits.areMeant(for: plan.scenario) && !plan.scenario.hasFaults
            && !plan.isStressed
        let challenges = Challenge.all.filter {
            $0.name == plan.challengeName
                || (areLimitsMeant && $0.limits != nil && $0.workload.name == plan.workload.name)
        }
        var values: [Metric: Double] = [:]
        values[.messagesPerOperation] = measurements.traffic.messagesPerOperation
        for entry in Quantiles(sorted: findings.stableLatencies).entries {
            values[.stableLatency(entry.share)] = Double(entry.value)
        }
        return challenges.map { challenge in
            var evidence = ChallengeEvidence(
                plan.scenario, measurements.disturbances, isValid: isValid
            ) { [values, isJudged] in isJudged ? values[$0] : nil }
            evidence.lateness = lateness
            if areLimitsMeant { evidence.longestPathTime = longestPathTime }
            if isValid == true && defect != nil { evidence.failures.append(.defect) }
            evidence.gaps += plan.options(differingFrom: challenge).map { .option($0) }
            return ChallengeResult(
                name: challenge.name, limits: challenge.limits,
                verdicts: [challenge.rules.verdict(on: evidence)])
        }
    }

    /// The latency along the diameter of the links in use; nil if values may also take other ways.
    private var longestPathTime: TimeSpan? {
        let usesServices = receiversByNode.joined().contains { $0.index >= receiversByNode.count }
        guard !usesServices, forwardCount == 0 else { return nil }
        let hops = TopologyGraph(neighbors: receiversByNode.map(Array.init)).hopStatistics()?
            .diameter
        return hops.map { plan.scenario.network.latency.mean * Int64($0) }
    }

    /// Returns a cause for each kind of limit among `excesses`, that of the latency first. They
    /// share their advice.
    func causes(of excesses: [ChallengeLimits.Excess]) -> [Mistake] {
        var findings: [(kind: Mistake.Kind, text: String)] = []
        if excesses.contains(where: \.metric.isTime) {
            findings.append((.tooSlow, findingOnLatency))
        }
        if excesses.contains(where: { !$0.metric.isTime }) {
            findings.append((.tooCostly, findingOnCost))
        }

        let advice = adviceOnLimits.joined(separator: "\n")
        return findings.map {
            Mistake($0.kind, of: Mistake.allNodes, at: end, $0.text, advice: advice)
        }
    }

    private var adviceOnLimits: [String] {
        var lines = trafficFindings?.advice ?? []
        if !lines.isEmpty && trafficFindings?.predictedCost == nil {
            lines = ["This log is from an earlier version. Test again to get advice."]
        }
        if isCPUStarved {
            lines.append(
                "The machine is too busy, with other programs or with the nodes themselves. Try "
                    + "again when it is idle, or on more cores.")
        }
        return lines
    }

    private var findingOnCost: String {
        let valueCount = measurements.traffic.broadcastCount
        let total =
            "sent \(measurements.traffic.serverSendCount.textPerValue(valueCount)) messages per value"
        guard let trafficFindings, trafficFindings.outcomes != nil else { return total }
        return "\(total): \(trafficFindings.breakdownText(per: valueCount))"
    }

    /// The sentences that qualify a failure, if the machine lost at least a second and a tenth
    /// of the run; nil also if no delay can cause that failure.
    var busyMachineWarning: String? {
        let duration = plan.scenario.workload.timeLimit ?? end.sinceStart
        guard isJudged, let lateness, lateness.total >= max(.seconds(1), duration / 10),
            !verdict.findings.anomalies.contains(where: { $0.isForbidden && $0.isCertain })
        else { return nil }
        return "\(lateness.text). That can delay messages and fire the time-outs of correct nodes, "
            + "so repeat the test on an idle machine"
    }

    /// True if a node waited for a CPU for a quarter of the time in which clients worked.
    var isCPUStarved: Bool {
        plan.scenario.workload.timeLimit.map { cpuWait.inSeconds > $0.inSeconds / 4 } ?? false
    }

    private var findingOnLatency: String {
        let hop = plan.scenario.network.latency.mean
        let path = slowestPath.map {
            "the slowest value took \($0.text(withHopsOf: hop))"
        }
        if isCPUStarved {
            let wait = "a node waited \(cpuWait.inSeconds.fixed(1)) s in all for a CPU"
            return "are too slow: \([wait, path].compactMap(\.self).joined(separator: "; "))"
        }
        let guess = "values take too many hops of \(hop.spaced), or wait too long for batches"
        return "are too slow: \(path ?? guess)"
    }
}

extension TestPlan {
    /// Returns the names of the tester's own options that make the run another or an easier test
    /// than `challenge`.
    fileprivate func options(differingFrom challenge: Challenge) -> [String] {
        let model = challenge.consistencyModel.flatMap(ConsistencyModel.init(named:))
        let hasModel = model.map { model in options.consistencyModels.contains { $0.implies(model) }
        }
        let differences: [(name: String, isDifferent: Bool)] = [
            ("workload", workload.name != challenge.workload.name),
            ("availability", challenge.requiresTotalAvailability && availability != 1),
            ("consistency-models", hasModel == false),
            ("stress", isStressed && challenge.limits != nil), ("seq-kv", hasMonotonicSeqKV),
        ]
        let numbers: [String] = options.nonDefaultNumericOptions.map { "\($0.0)" }
        return differences.filter(\.isDifferent).map(\.name)
            + numbers.filter { name in workload.supportedOptions.contains { $0.rawValue == name } }
    }
}

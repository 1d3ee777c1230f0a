package import Engine

/// A choice of settings with the results of its simulated runs, from which a `SettingSearch` learns
/// the cost of the settings and whether they meet the goals.
///
/// The verdict comes from the *limit ratio* of a metric to its limit: for the goal `p99 <= 1s`, 800
/// ms gives 0.8, and 1.5 s gives 1.5. Each condition has its own runs, which differ in their seeds.
/// Goals about dissemination and about failure detection have different runs and different costs.
package struct Trial: Sendable {
    /// The settings. The first is the period.
    package let settings: [SearchSpace.SettingChoice]
    /// The scenario under each condition.
    package let scenarios: [Scenario]
    /// The runs under each condition. A condition is identified by its index here.
    package let runs: [[TrialRun]]
    /// The cost of failure detection, the packets per second of an idle node; nil if the goals are
    /// about dissemination.
    let probePacketsPerSecond: Double?
    let goals: [Goal]
    /// The metric to minimize.
    let costQuantity: Quantity

    private var isAboutFailureDetection: Bool { probePacketsPerSecond != nil }

    // MARK: Verdict

    /// The highest ratio of a metric to its limit; the goals are met at 1 or less.
    ///
    /// It uses the worse end of the 95 % confidence interval, if there is one, to guard against a
    /// few favourable seeds.
    package var worstRatioToGoalLimit: Double { highestLimitRatio(of: goals, under: runs.indices) }

    /// The highest limit ratio if the better end of each confidence interval is used.
    private var optimisticLimitRatio: Double {
        highestLimitRatio(of: goals, under: runs.indices, isOptimistic: true)
    }

    package var meetsGoals: Bool { worstRatioToGoalLimit <= 1 }

    /// True if the goals are missed, but the limits are within the confidence intervals.
    package var isUndecided: Bool { !meetsGoals && optimisticLimitRatio <= 1 }

    /// True if the metrics are so far from their limits that a few runs suffice for the verdict.
    var hasClearVerdict: Bool {
        worstRatioToGoalLimit < Self.clearlyMetRatio
            || optimisticLimitRatio > Self.clearlyMissedRatio
    }

    private static var clearlyMetRatio: Double { 0.7 }
    private static var clearlyMissedRatio: Double { 1.4 }

    /// Returns the condition under which `goal` is hardest to meet.
    package func hardestCondition(for goal: Goal) -> Int {
        func ratio(under condition: Int) -> Double {
            highestLimitRatio(of: [goal], under: [condition])
        }
        return runs.indices.max { ratio(under: $0) < ratio(under: $1) } ?? 0
    }

    private func highestLimitRatio(
        of goals: [Goal], under conditions: some Collection<Int>, isOptimistic: Bool = false
    ) -> Double {
        var highest = 0.0
        for goal in goals {
            for condition in conditions {
                let ratio = goal.limitRatio(isOptimistic: isOptimistic) { quantity in
                    estimate(of: quantity, under: condition)
                }
                highest = max(highest, ratio)
            }
        }
        return highest
    }

    // MARK: Single runs

    /// The number of runs that meet all goals by themselves, and the number of all runs, under the
    /// condition where the smallest share of the runs does so; nil if every run meets the goals.
    ///
    /// The goals are judged by medians and means, so a trial may meet them although only 31 of its
    /// 40 runs do.
    package var runsMeetingGoals: (metCount: Int, runCount: Int)? {
        let countsPerCondition = runs.map { conditionRuns in
            (
                metCount: conditionRuns.count(where: meetsGoalsByItself),
                runCount: conditionRuns.count
            )
        }
        let countsWithMisses = countsPerCondition.filter { $0.metCount < $0.runCount }

        // Cross-multiplying compares the shares without a division.
        return countsWithMisses.min { $0.metCount * $1.runCount < $1.metCount * $0.runCount }
    }

    private func meetsGoalsByItself(_ run: TrialRun) -> Bool {
        // The time to detection is a quantile of all runs, so it does not count for a single run.
        let goalsPerRun = goals.filter { $0.metric != .detectionTime }
        let single = Trial(
            settings: settings, scenarios: scenarios, runs: [[run]],
            probePacketsPerSecond: probePacketsPerSecond, goals: goalsPerRun,
            costQuantity: costQuantity)
        return single.meetsGoals
    }

    // MARK: Estimates

    /// The highest mean cost under any condition; infinity if nothing was measured.
    package var cost: Double {
        var highest = 0.0
        for condition in runs.indices {
            let meanCost = estimate(of: costQuantity, under: condition).mean ?? .infinity
            highest = max(highest, meanCost)
        }
        return highest
    }

    /// Returns the estimate of a quantity; its mean is nil if nothing was measured.
    package func estimate(of quantity: Quantity, under condition: Int) -> MeanEstimate {
        guard let probePacketsPerSecond else {
            return quantity.estimate(in: runs[condition].compactMap(\.outcome))
        }

        let reports = runs[condition].compactMap(\.membershipReport)
        switch quantity.metric {
        case .falseDeaths:
            // A node counts once per run, however often it was falsely declared dead.
            let nodeCounts = reports.map { report in Set(report.falsePositives.map(\.node)).count }
            return MeanEstimate(of: nodeCounts.map(Double.init))
        case .detectionTime:
            // The estimate is the 95th percentile of the times until all nodes knew of a crash.
            let crashes = reports.flatMap(\.crashes)
            let times = crashes.map { $0.timeUntilAllKnow?.inMilliseconds ?? .infinity }
            return MeanEstimate(detectionTimes: times)
        default:
            // The only other quantity of failure detection is its cost.
            return MeanEstimate(of: [probePacketsPerSecond])
        }
    }

    /// The times until all nodes have learned of a value or a crash; infinite if some never did.
    ///
    /// - For dissemination, there is one time per run: its max latency.
    /// - For failure detection, there is one time per condition: its detection time.
    package var maxLatencyMilliseconds: [Double] {
        if isAboutFailureDetection {
            return runs.indices.map { condition in
                estimate(of: Quantity(.detectionTime), under: condition).mean ?? .infinity
            }
        }

        let outcomes = runs.joined().compactMap(\.outcome)
        // The argument is a quantile of the values' latencies, so 1 is their maximum.
        let maxLatency = Metric.timeToAllNodes(1)
        return outcomes.compactMap { maxLatency.value(in: $0) }
    }

    /// The mean of `maxLatencyMilliseconds`, which breaks ties between settings of nearly equal
    /// cost. Each time is capped at an hour, so the mean is finite even if a time is not.
    var tailLatencyMilliseconds: Double {
        let millisecondsPerHour = 3_600_000.0
        let capped = maxLatencyMilliseconds.map { min($0, millisecondsPerHour) }
        return MeanEstimate(of: capped).mean ?? 0
    }
}

package enum TrialRun: Sendable {
    case dissemination(RunOutcome)
    /// A run that measured only failure detection.
    case failureDetection(MembershipReport)

    fileprivate var outcome: RunOutcome? {
        guard case .dissemination(let outcome) = self else { return nil }
        return outcome
    }

    var membershipReport: MembershipReport? {
        guard case .failureDetection(let report) = self else { return nil }
        return report
    }
}

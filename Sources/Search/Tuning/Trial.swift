package import Engine
import Synchronization

/// A finished run.
package enum TrialRun: Sendable {
    /// A run that measured dissemination.
    case dissemination(RunOutcome)
    /// A run that measured only failure detection.
    case failureDetection(MembershipReport)
}

/// A choice of settings with the results of its runs.
package struct Trial: Sendable {
    /// The settings, the period first.
    package let settings: [SearchSpace.SettingChoice]
    /// The scenario under each condition.
    package let scenarios: [Scenario]
    /// The runs under each condition.
    package let runs: [[TrialRun]]
    /// The packets per second of an idle node, which is the cost in a question about failure
    /// detection; nil in other questions.
    let packetsPerSecond: Double?
    let goals: [Goal]
    /// The metric to minimize.
    let costQuantity: Quantity

    /// The highest ratio of a metric to its limit; the goals are met at 1 or less.
    ///
    /// It uses the upper end of the 95 % confidence interval, so that a few favourable seeds cannot
    /// decide.
    package var limitRatio: Double { limitRatio(of: goals, under: runs.indices) }

    /// The same ratio with the lower ends of the intervals.
    private var lowestStrain: Double {
        limitRatio(of: goals, under: runs.indices, isOptimistic: true)
    }

    /// True if all goals are met under each condition.
    package var meetsGoals: Bool { limitRatio <= 1 }

    /// True if the goals are missed, but the limits are within the confidence intervals.
    package var isUndecided: Bool { !meetsGoals && lowestStrain <= 1 }

    /// True if a few runs show the verdict, because it is not close.
    var hasClearVerdict: Bool { limitRatio < 0.7 || lowestStrain > 1.4 }

    /// The highest mean cost under any condition; infinity if nothing was measured.
    package var cost: Double {
        runs.indices.reduce(0) { max($0, estimate(of: costQuantity, under: $1).mean ?? .infinity) }
    }

    /// The number of runs that meet all goals by themselves, under the condition with the lowest
    /// share; nil if all runs do. The goals are judged by medians and means, so some runs may miss
    /// them. The time to detection is a quantile of all runs, and does not count.
    package var runsMeetingGoals: (metCount: Int, runCount: Int)? {
        let counts = runs.map { runs in
            let metCount = runs.count { run in
                let single = Trial(
                    settings: settings, scenarios: scenarios, runs: [[run]],
                    packetsPerSecond: packetsPerSecond,
                    goals: goals.filter { $0.metric != .detectionTime }, costQuantity: costQuantity)
                return single.meetsGoals
            }
            return (metCount: metCount, runCount: runs.count)
        }
        return counts.filter { $0 < $1 }.min {
            $0.metCount * $1.runCount < $1.metCount * $0.runCount
        }
    }

    /// Returns the condition under which `goal` is hardest to meet.
    package func hardestCondition(for goal: Goal) -> Int {
        runs.indices.max {
            limitRatio(of: [goal], under: [$0]) < limitRatio(of: [goal], under: [$1])
        } ?? 0
    }

    private func limitRatio(
        of goals: [Goal], under conditions: some Collection<Int>,
        isOptimistic: Bool = false
    ) -> Double {
        var worst = 0.0
        for goal in goals {
            for condition in conditions {
                let ratio = goal.limitRatio(isOptimistic: isOptimistic) {
                    estimate(of: $0, under: condition)
                }
                worst = max(worst, ratio)
            }
        }
        return worst
    }

    /// Returns the estimate of a quantity; its mean is nil if nothing was measured.
    package func estimate(of quantity: Quantity, under condition: Int) -> MeanEstimate {
        guard let packetsPerSecond else { return quantity.estimate(in: outcomes(under: condition)) }
        let reports = runs[condition].compactMap { run in
            if case .failureDetection(let report) = run { report } else { nil }
        }
        switch quantity.metric {
        case .falseDeaths:
            return MeanEstimate(
                of: reports.map { Double(Set($0.falsePositives.map(\.node)).count) })
        case .detectionTime:
            return MeanEstimate(
                detectionTimes: reports.flatMap(\.crashes).map {
                    $0.timeUntilAllKnow?.inMilliseconds ?? .infinity
                })
        default: return MeanEstimate(of: [packetsPerSecond])
        }
    }

    private func outcomes(under condition: Int) -> [RunOutcome] {
        runs[condition].compactMap {
            if case .dissemination(let outcome) = $0 { outcome } else { nil }
        }
    }

    /// The max latency of each run, or the detection time under each condition, in milliseconds. It
    /// is infinite if some node never learned the value or the crash.
    package var maxLatencyMilliseconds: [Double] {
        runs.indices.flatMap { condition in
            packetsPerSecond == nil
                ? outcomes(under: condition).compactMap {
                    Metric.timeToAllNodes(1).value(in: $0)
                } : [estimate(of: Quantity(.detectionTime), under: condition).mean ?? .infinity]
        }
    }

    /// The mean of `maxLatencyMilliseconds`, each capped at an hour.
    var tailLatencyMilliseconds: Double {
        MeanEstimate(of: maxLatencyMilliseconds.map { min($0, Self.hour) }).mean ?? 0
    }

    private static let hour = 3_600_000.0
}

/// A cache of runs, shared between searches so that no scenario is run twice.
package final class RunCache {
    private struct Key: Hashable {
        let scenario: Scenario
        let isAboutFailureDetection: Bool
    }

    private var runs: [Key: TrialRun] = [:]
    private let shouldContinue: @Sendable (Int) -> Bool

    /// Creates an empty cache. `shouldContinue` is called with the number of runs so far, on
    /// several threads. If it returns false, the search throws a `CancellationError`.
    package init(while shouldContinue: @escaping @Sendable (_ runCount: Int) -> Bool) {
        self.shouldContinue = shouldContinue
    }

    /// The number of runs.
    var count: Int { runs.count }

    /// Returns the run of each scenario, executing any that are not cached. If
    /// `isAboutFailureDetection` is true, the runs measure only failure detection; otherwise also
    /// `quantities`, which must be the same in all calls.
    func runs(
        of scenarios: [Scenario], measuring quantities: [Quantity], isAboutFailureDetection: Bool
    ) throws -> [TrialRun] {
        var seen: Set<Scenario> = []
        let key = { Key(scenario: $0, isAboutFailureDetection: isAboutFailureDetection) }
        let new = scenarios.filter { runs[key($0)] == nil && seen.insert($0).inserted }
        let (countBefore, shouldContinue) = (count, shouldContinue)
        let found: [TrialRun]
        if isAboutFailureDetection {
            let startedCount = Atomic(countBefore)
            found = new.concurrentMap(chunkSize: 4) { scenario -> TrialRun? in
                guard shouldContinue(startedCount.add(1, ordering: .relaxed).newValue) else {
                    return nil
                }
                return .failureDetection(Experiment(scenario).runFailureDetector())
            }.compactMap(\.self)
        } else {
            let outcomes = RunPool(scenarios: new).outcomes { progress in
                shouldContinue(countBefore + progress().finishedCount)
            }
            let measured = outcomes.adding(quantities, of: new) {
                shouldContinue(countBefore + new.count)
            }
            found = (measured ?? []).map(TrialRun.dissemination)
        }
        guard found.count == new.count else { throw CancellationError() }
        for (scenario, run) in zip(new, found) { runs[key(scenario)] = run }
        return scenarios.compactMap { runs[key($0)] }
    }
}

/// The result of a run in one of the Gossip Glomers challenges.
package enum ChallengeVerdict: Hashable, Sendable {
    /// Every condition was checked, and met.
    case passed
    case notPassed([Failure])
    /// Nothing failed, but the run could not check every condition.
    case notJudged([Gap])

    /// A condition that the run has missed.
    package enum Failure: Hashable, Sendable {
        case invalid
        /// The nodes have a proven mistake, although the run is valid.
        case defect
        /// Some node will never get a value.
        case missingValues
        case excess(ChallengeLimits.Excess)
    }

    /// A reason why a run says nothing about some condition.
    package enum Gap: Hashable, Sendable {
        case nodeCount(Int, required: Int)
        case rate(Double, required: Double)
        /// The time for which clients operate; nil if they never stop.
        case duration(TimeSpan?, required: TimeSpan)
        /// The option with this name differs from the challenge's.
        case option(String)
        /// Settings were changed during the run.
        case changed
        /// The run has faults, and the limits are for runs without any.
        case faults
        /// The challenge has random partitions, and none has cut a link.
        case noPartitions
        case unmeasured
        case unfinished
    }

    package var failures: [Failure] { if case .notPassed(let all) = self { all } else { [] } }

    package var gaps: [Gap] { if case .notJudged(let all) = self { all } else { [] } }

    /// The limits that the run has missed.
    package var excesses: [ChallengeLimits.Excess] {
        failures.compactMap { if case .excess(let excess) = $0 { excess } else { nil } }
    }
}

/// The facts about a run by which a challenge is judged.
package struct ChallengeEvidence {
    let scenario: Scenario
    /// The changes and faults that have occurred.
    let disturbances: Disturbances
    /// Returns the value of a metric; nil if it was not measured.
    let measure: (Metric) -> Double?
    /// The failures and gaps that do not follow from the scenario or the metrics.
    package var failures: [ChallengeVerdict.Failure] = []
    package var gaps: [ChallengeVerdict.Gap] = []

    /// Creates the evidence. `isValid` is nil unless the run has ended with a verdict.
    package init(
        _ scenario: Scenario, _ disturbances: Disturbances, isValid: Bool?,
        measuring measure: @escaping (Metric) -> Double?
    ) {
        self.scenario = scenario
        self.disturbances = disturbances
        self.measure = measure
        if isValid == nil { gaps = [.unfinished] }
        if isValid == false { failures = [.invalid] }
    }

    /// Creates the evidence of a finished run without commands.
    package init(_ outcome: RunOutcome, of scenario: Scenario) {
        self.init(scenario, Disturbances(), isValid: outcome.isValid) { $0.value(in: outcome) }
    }

    package init(_ report: RunReport) {
        let isValid: Bool? = report.isPartial ? nil : report.isValid
        self.init(report.scenario, report.disturbances, isValid: isValid) {
            // After a change, the metrics of the whole run mix two settings.
            report.disturbances.hasChanges ? nil : $0.value(in: report)
        }
    }

    /// Creates the evidence so far, with the metrics since the last change.
    package init(_ snapshot: ClusterSnapshot) {
        let statistics = snapshot.statistics
        let isFinished = snapshot.phase == .finished
        self.init(snapshot.scenario, snapshot.disturbances, isValid: isFinished ? true : nil) {
            statistics.stable.count > 0 ? $0.value(in: statistics) ?? 0 : nil
        }
        if snapshot.missingValues.contains(where: { isFinished || $0.state.hasStopped }) {
            failures = [.missingValues]
        }
    }
}

/// The facts about a run by which a challenge is judged.
package struct ChallengeEvidence {
    let scenario: Scenario
    /// The changes and faults that have occurred.
    let disturbances: Disturbances
    /// Returns the value of a metric; nil if it was not measured.
    private(set) var measure: (Metric) -> Double?
    /// The delays of the machine that ran real nodes; nil in a simulation, or if they are unknown.
    package var lateness: Lateness?
    /// The time that the longest path spends on links, on however idle a machine; nil if unknown.
    package var longestPathTime: TimeSpan?
    /// The failures and gaps that do not follow from the scenario or the metrics.
    package var failures: [ChallengeVerdict.Failure] = []
    package var gaps: [ChallengeVerdict.Gap] = []

    /// Creates the evidence from the metrics of a whole run. `isValid` is nil unless the run has
    /// ended with a verdict.
    package init(
        _ scenario: Scenario, _ disturbances: Disturbances, isValid: Bool?,
        measuring measure: @escaping (Metric) -> Double?
    ) {
        self.scenario = scenario
        self.disturbances = disturbances
        // After a change, the metrics of the whole run mix two settings.
        self.measure = { disturbances.hasChanges ? nil : measure($0) }

        if isValid == nil {
            gaps = [.unfinished]
        } else if isValid == false {
            failures = [.invalid]
        }
    }

    /// Returns true unless a busy machine may be the only reason for `excess`.
    func proves(_ excess: ChallengeLimits.Excess) -> Bool {
        guard let lateness, let duration = scenario.workload.timeLimit else { return true }
        let isPathTooLong =
            excess.metric == .stable(1) && longestPathTime?.inMilliseconds ?? 0 > excess.limit
        return isPathTooLong || !lateness.canExplain(excess, in: duration)
    }

    /// Creates the evidence of one run in a series, a sweep or a race. `scenario` may have any
    /// seed.
    package init(_ outcome: RunOutcome, of scenario: Scenario) {
        let disturbances =
            outcome.disturbances ?? Disturbances(reconstructing: scenario.seeded(outcome.seed))
        let isValid: Bool? = outcome.endsEarly ? nil : outcome.isValid
        self.init(scenario, disturbances, isValid: isValid) { $0.value(in: outcome) }
    }

    package init(_ report: RunReport) {
        let isValid: Bool? = report.isPartial ? nil : report.isValid
        self.init(report.scenario, report.disturbances, isValid: isValid) { $0.value(in: report) }
    }

    /// Creates the evidence so far. Until the end, it has the metrics since the last change.
    package init(_ snapshot: ClusterSnapshot) {
        let isFinished = snapshot.phase == .finished && !snapshot.endsEarly
        self.init(snapshot.scenario, snapshot.disturbances, isValid: isFinished ? true : nil) { _ in
            nil
        }

        let statistics = snapshot.statistics
        let isMixed = isFinished && snapshot.disturbances.hasChanges
        if statistics.stable.count > 0, !isMixed { measure = { $0.value(in: statistics) ?? 0 } }
        if snapshot.missingValues.contains(where: { isFinished || $0.state.hasStopped }) {
            failures = [.missingValues]
        }
    }
}

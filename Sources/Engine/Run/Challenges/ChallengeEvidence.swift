/// The facts about a run by which a challenge is judged. Reports, stored outcomes, dashboard
/// snapshots and tests of real nodes are all converted to this form, so that `ChallengeRules`
/// judges them alike.
package struct ChallengeEvidence {
    let scenario: Scenario
    package let disturbances: Disturbances
    /// Returns the value of a metric; nil if it was not measured.
    let metricValue: (Metric) -> Double?
    /// The delays of the machine that ran real nodes; nil in a simulation, or if they are unknown.
    package var lateness: MachineLateness?
    /// The time that a value spends on links between the two most distant nodes; nil if it is
    /// unknown. Even on an idle machine, that value could not arrive sooner.
    package var longestPathTime: TimeSpan?
    /// The failures that do not follow from the metrics, such as an invalid run.
    package var failures: [ChallengeVerdict.Failure] = []
    /// The gaps that do not follow from the scenario: the run is unfinished, or a test of real
    /// nodes has other options than the challenge.
    package var gaps: [ChallengeVerdict.Gap] = []

    /// Creates the evidence from the metrics of a whole run. `isValid` is nil if the run is
    /// unfinished, and so is neither valid nor invalid.
    package init(
        _ scenario: Scenario, _ disturbances: Disturbances, isValid: Bool?,
        measuring measure: @escaping (Metric) -> Double?
    ) {
        self.scenario = scenario
        self.disturbances = disturbances
        // After a change of settings, the metrics of the whole run mix the old and the new setting.
        // They then count as not measured.
        self.metricValue = { disturbances.hasChanges ? nil : measure($0) }

        if isValid == nil { gaps = [.unfinished] }
        if isValid == false { failures = [.invalid] }
    }

    /// Creates the evidence of one run in a series, a sweep or a race. `scenario` may have any
    /// seed.
    package init(_ outcome: RunOutcome, of scenario: Scenario) {
        // Older files of runs do not store the disturbances.
        let disturbances =
            outcome.disturbances ?? Disturbances(reconstructing: scenario.seeded(outcome.seed))
        let isValid: Bool? = outcome.endsEarly ? nil : outcome.isValid
        self.init(scenario, disturbances, isValid: isValid) { $0.value(in: outcome) }
    }

    /// Creates the evidence of a single run. A partial run counts as unfinished.
    package init(_ report: RunReport) {
        let isValid: Bool? = report.isPartial ? nil : report.isValid
        self.init(report.scenario, report.disturbances, isValid: isValid) { $0.value(in: report) }
    }

    /// Creates the evidence of the run that the dashboard shows, which may still be going on.
    ///
    /// Until the end, the metrics are those since the last change of settings. A finished run is
    /// judged as a whole, so after a change its metrics count as not measured.
    package init(_ snapshot: ClusterSnapshot) {
        let isFinished = snapshot.phase == .finished && !snapshot.endsEarly
        scenario = snapshot.scenario
        disturbances = snapshot.disturbances
        if !isFinished { gaps = [.unfinished] }

        let statistics = snapshot.statistics
        let stableLatencies = statistics.stable
        let hasMeasuredLatencies = stableLatencies.count > 0
        let isFinishedWithChanges = isFinished && snapshot.disturbances.hasChanges
        if hasMeasuredLatencies, !isFinishedWithChanges {
            // Every metric counts as measured, and nil as 0: the statistics report
            // the median and the maximum as nil if all stable latencies are 0.
            metricValue = { metric in metric.value(in: statistics) ?? 0 }
        } else {
            metricValue = { _ in nil }
        }

        // Before the end, a missing value is a failure only once it has stopped spreading.
        if snapshot.missingValues.contains(where: { isFinished || $0.state.hasStopped }) {
            failures = [.missingValues]
        }
    }

    /// Returns true if a busy machine may be the only reason for `excess`, a missed limit.
    func busyMachineMayExplain(_ excess: ChallengeLimits.Excess) -> Bool {
        // The machine's delays are weighed against the time for which the clients send operations.
        guard let lateness, let workloadDuration = scenario.workload.timeLimit else { return false }

        // If the links alone take longer than the limit, an idle machine would hardly have helped.
        if excess.metric == .maxStableLatency, let longestPathTime,
            longestPathTime.inMilliseconds > excess.limit
        {
            return false
        }
        return lateness.canExplain(excess, in: workloadDuration)
    }
}

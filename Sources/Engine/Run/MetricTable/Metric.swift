/// A row of the table `Metric.all`, such as `max` or `diameter`.
///
/// Screens, reports, sweeps, goals and lessons all take a metric's name, unit and value from here.
/// The value can be read from a `RunReport`, the dashboard's `RunFigures`, a stored `RunOutcome` or
/// a `RunSample`. Which of them has it depends on the metric's `Formula`. Metrics are equal if
/// their names are.
///
/// The table is in `Metric+All.swift`, which also says how to add a row.
package struct Metric: Hashable, Sendable {
    /// The function of a metric, by the data that it needs. It returns nil if there is nothing to
    /// measure, and infinity for never.
    enum Formula: Sendable {
        /// From data that both the dashboard's snapshots and reports have.
        case statistics(@Sendable (any RunStatistics) -> Double?)
        /// From data that only a report has.
        case report(@Sendable (RunReport) -> Double?)
        /// From a `RunSample`, the state of the cluster at one moment.
        case sample(@Sendable (RunSample) -> Double?)
        /// From the settings alone.
        case scenario(@Sendable (Scenario) -> Double?)
        /// From the values of other quantities, none of which is derived itself.
        case derived([Quantity], @Sendable (Readings) -> Double?)
    }

    package enum Subject: Sendable {
        /// The values and messages of a run.
        case run
        /// The messages of single values, which only a run with a `WatchLog` counts.
        case valueCosts
        /// A run with a failure detector, whose member lists must be sampled.
        case detector
        /// The topology.
        case graph
        /// The moves of an attempt at a puzzle.
        case moves
        /// The settings of the scenario.
        case settings
    }

    /// The name in lessons and goals.
    package let name: String
    package let unit: MetricUnit
    /// The name in words, without the unit.
    package let title: String
    /// The explanation in the guide. Adjacent rows of the table may share one.
    package let definition: String
    package let subject: Subject
    /// The keys that lead to the value in a run's JSON report; empty if it is not there.
    package let jsonPath: [String]
    let formula: Formula

    init(
        _ name: String, _ unit: MetricUnit, _ title: String, of subject: Subject = .run,
        path: [String] = [], _ definition: String, _ formula: Formula
    ) {
        self.name = name
        self.unit = unit
        self.title = title
        self.definition = definition
        self.subject = subject
        self.jsonPath = path
        self.formula = formula
    }

    package static func == (left: Metric, right: Metric) -> Bool { left.name == right.name }

    package func hash(into hasher: inout Hasher) { hasher.combine(name) }

    package var isTime: Bool { unit == .milliseconds }

    /// False if the topology, the settings or the moves of a puzzle decide the value.
    package var dependsOnRun: Bool {
        subject != .graph && subject != .moves && subject != .settings
    }

    /// The title with its unit, for a row or a column: `max latency, ms`.
    package var heading: String {
        if isTime { return "\(title), ms" }
        return unit == .share ? "\(title), %" : title
    }

    /// The factor that turns a value into the unit of `heading`.
    package var displayFactor: Double { unit == .share ? 100 : 1 }

    /// The heading in the tables of `gossip-lab`. A metric per operation goes by its short name,
    /// such as Maelstrom's `msgs/op`, and any other metric by its `heading`.
    package var shortHeading: String { name.hasSuffix("/op") ? name : heading }

    // Each of the next four methods reads the metric from one source. It returns nil if there was
    // nothing to measure, or if that source lacks the data for the metric's `Formula`.

    package func value(in report: RunReport) -> Double? {
        switch formula {
        case .statistics(let value): value(report)
        case .report(let value): value(report)
        case .scenario(let value): value(report.scenario)
        case .sample, .derived: nil
        }
    }

    /// Returns the value of a setting in `scenario`.
    package func setting(in scenario: Scenario) -> Double? {
        if case .scenario(let value) = formula { value(scenario) } else { nil }
    }

    /// Returns the value in the dashboard's `statistics`, which most changes of settings restart.
    package func value(in statistics: RunFigures) -> Double? {
        if case .statistics(let value) = formula { value(statistics) } else { nil }
    }

    /// Returns the stored value of a finished run.
    package func value(in outcome: RunOutcome) -> Double? {
        // `residue` is not stored, but follows from a metric that is.
        if self == .residue { return Self.reachedShare.value(in: outcome).map { 1 - $0 } }

        // An outcome stores the metrics of the JSON report. Beyond those, it has only the metrics
        // that the protocol itself defines.
        let isInJSONReport = !jsonPath.isEmpty
        if !isInJSONReport { return outcome.protocolMetrics[name] }

        guard let index = Self.storedIndices[name] else { return nil }
        return outcome.storedMetricValues[index]
    }

    /// The index of each stored metric in `RunOutcome.storedMetricValues`, by its name.
    private static let storedIndices: [String: Int] = {
        var indices: [String: Int] = [:]
        for (index, metric) in storedInOutcomes.enumerated() { indices[metric.name] = index }
        return indices
    }()
}

extension ClusterSnapshot {
    /// The value of `metric` since the last change of the run; nil if it is not known.
    package subscript(metric: Metric) -> Double? { metric.value(in: statistics) }

    /// Returns the value of `metric`, a cost such as `msgs/value`; nil until some value has
    /// finished spreading, because the cost is too low before that.
    package func valueOnceSpread(_ metric: Metric) -> Double? {
        let hasAnyValueSpread = statistics.valueCost != nil
        return hasAnyValueSpread ? self[metric] : nil
    }
}

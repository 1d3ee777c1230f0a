import Engine
import Formats
import Text

/// Runs as rows of a CSV file (RFC 4180, but with plain line feeds); a row is always one line.
///
/// A row has the version, the options of a run's scenario, and its metrics. A new version must not
/// move the columns of an earlier one, so options and metrics alternate. `header` and
/// `row(of:_:by:)` list the groups of columns in the same order.
///
/// A scenario's `csvColumns` are its options in three lists: the oldest, the later and the newest.
/// Some metrics have their columns in the middle of the last two lists:
///
///     later options    …,dead-gossip-time | reach and rounds | until-converged,…
///     newest options   … | recorded metrics | batch-clock,… | coverage and goals | hand-off,…
struct RunTable {
    /// The statistics of the numbers that a user's protocol records, such as `estimate.mean`.
    private let recordedMetrics: [Metric]
    /// The user's further quantities that have no other column, such as `reached at 1.5`.
    private let extraQuantities: [Quantity]
    /// True if the last column is `caution`, because the model is known to be wrong for some run.
    private let hasCautions: Bool

    private static let reachAndRounds: [Metric] = [.reachedShare, .rounds]

    /// `records` are the names under which protocol files record numbers.
    init(
        for scenarios: [Scenario] = [], recordedNames records: [String] = [],
        quantities: [Quantity] = []
    ) {
        hasCautions = scenarios.contains { $0.modelCaveat != nil }
        recordedMetrics = Set(records).sorted().flatMap(ProtocolMetric.statistics).map(Metric.of)

        let usualMetrics = [
            Metric.basicColumns, Self.reachAndRounds, Metric.deliveryColumns, recordedMetrics,
            Metric.allCoverageMetrics,
        ]

        var keysWithColumn = Set(usualMetrics.joined().map(\.name))
        var extra: [Quantity] = []
        for quantity in quantities {
            // A setting, which a chart may have as its axis, is among the options already.
            if quantity.metric.subject == .settings { continue }

            let isNewColumn = keysWithColumn.insert(quantity.readingKey).inserted
            if isNewColumn { extra.append(quantity) }
        }
        extraQuantities = extra
    }

    var header: String {
        let (oldestOptions, laterOptions, newestOptions) = Scenario().csvColumns
        let groups: [[String]] = [
            ["version"],
            oldestOptions.map(\.name),
            ["latency-map-text", "digest", "valid"],
            Metric.basicColumns.map(\.exportKey),
            ["engine"],
            laterOptions.map(\.name).inserting(
                Self.reachAndRounds.map(\.exportKey), at: Self.indexOfReachAndRounds),
            Metric.deliveryColumns.map(\.exportKey),
            newestOptions[..<Self.indexOfCoverage].map(\.name).inserting(
                recordedMetrics.map(\.name), at: Self.indexOfRecordedMetrics),
            Metric.allCoverageMetrics.map(\.exportKey),
            extraQuantities.map(\.readingKey),
            newestOptions[Self.indexOfCoverage...].map(\.name),
            hasCautions ? ["caution"] : [],
        ]
        return Array(groups.joined()).csvRow
    }

    /// Returns the row of a run. A cell is empty if the option is inactive for the run, or if
    /// there was nothing to measure. `origin` is the version of the program that made the run.
    func row(of scenario: Scenario, _ outcome: RunOutcome, by origin: Provenance = .current)
        -> String
    {
        func cell(_ metric: Metric) -> String { metric.value(in: outcome)?.compactText ?? "" }

        let (oldestOptions, laterOptions, newestOptions) = scenario.csvColumns
        let latencyMapText = scenario.network.latencyMap.map { "\($0)" } ?? ""
        let validity = outcome.endsEarly ? "unknown" : "\(outcome.isValid)"
        let groups: [[String]] = [
            [origin.version],
            oldestOptions.map(\.value.text),
            [latencyMapText, outcome.digest.digestText, validity],
            Metric.basicColumns.map(cell),
            ["\(origin.engine.number)"],
            laterOptions.map(\.value.text).inserting(
                Self.reachAndRounds.map(cell), at: Self.indexOfReachAndRounds),
            Metric.deliveryColumns.map(cell),
            newestOptions[..<Self.indexOfCoverage].map(\.value.text).inserting(
                recordedMetrics.map(cell), at: Self.indexOfRecordedMetrics),
            Metric.allCoverageMetrics.map(cell),
            extraQuantities.map { outcome.value(of: $0)?.compactText ?? "" },
            newestOptions[Self.indexOfCoverage...].map(\.value.text),
            hasCautions ? [scenario.modelCaveat ?? ""] : [],
        ]
        return Array(groups.joined()).csvRow
    }

    // MARK: Metrics among the options

    /// The place of the reach and the rounds among the later options: after `dead-gossip-time`.
    private static var indexOfReachAndRounds: Int { 18 }

    /// The place of the recorded metrics among the newest options: after those of version 0.9.0.
    /// The first option that 0.9.0 lacked is `batch-clock`.
    private static let indexOfRecordedMetrics = indexOfNewestOption(called: "batch-clock")

    /// The place of the coverage metrics and the user's quantities among the newest options.
    private static let indexOfCoverage = indexOfNewestOption(called: "hand-off")

    private static func indexOfNewestOption(called name: String) -> Int {
        Scenario().csvColumns.newest.prefix { $0.name != name }.count
    }
}

extension [String] {
    fileprivate func inserting(_ cells: [String], at index: Int) -> [String] {
        let before = Array(prefix(index))
        let after = Array(dropFirst(index))
        return before + cells + after
    }
}

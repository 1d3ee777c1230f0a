import Engine
import Formats
import Text

/// Runs as rows of a CSV file (RFC 4180, but with plain line feeds); a row is always one line.
///
/// A row has the version, the options of a run's scenario, and its metrics. Options and metrics
/// alternate in groups, because a later version must not move the columns of an earlier one.
/// `header` and `row(of:_:by:)` list the groups in the same order.
struct RunTable {
    /// The statistics of the numbers that protocol files record.
    private let recordedMetrics: [Metric]
    /// The quantities of goals and axes that have no other column.
    private let extraQuantities: [Quantity]

    private static let reachAndRounds: [Metric] = [.reachedShare, .rounds]

    /// Creates a table with columns for the numbers that protocol files record under the names in
    /// `records`, and for `quantities`.
    init(recordedNames records: [String] = [], quantities: [Quantity] = []) {
        recordedMetrics = Set(records).sorted().flatMap(ProtocolMetric.statistics).map(Metric.of)

        let usualMetrics = [
            Metric.basicColumns, Self.reachAndRounds, Metric.deliveryColumns, recordedMetrics,
            Metric.allCoverageMetrics,
        ]
        var keysWithColumn = Set(usualMetrics.joined().map(\.name))
        var extra: [Quantity] = []
        for quantity in quantities where quantity.metric.subject != .settings {
            if keysWithColumn.insert(quantity.readingKey).inserted { extra.append(quantity) }
        }
        extraQuantities = extra
    }

    /// The names of the columns.
    var header: String {
        let options = Scenario().csvColumns
        let groups: [[String]] = [
            ["version"],
            options.first.map(\.name),
            ["latency-map-text", "digest", "valid"],
            Metric.basicColumns.map(\.exportKey),
            ["engine"],
            Self.laterOptions(
                options.later.map(\.name), around: Self.reachAndRounds.map(\.exportKey)),
            Metric.deliveryColumns.map(\.exportKey),
            Self.newestOptions(options.newest.map(\.name), around: recordedMetrics.map(\.name)),
            Metric.allCoverageMetrics.map(\.exportKey),
            extraQuantities.map(\.readingKey),
        ]
        return Array(groups.joined()).csvRow
    }

    /// Returns the row of a run. A cell is empty if the option is inactive for the run, or if
    /// there was nothing to measure.
    func row(of scenario: Scenario, _ outcome: RunOutcome, by origin: Provenance = .current)
        -> String
    {
        func cell(_ metric: Metric) -> String { metric.value(in: outcome)?.compactText ?? "" }

        let options = scenario.csvColumns
        let latencyMapText = scenario.network.latencyMap.map { "\($0)" } ?? ""
        let validity = outcome.endsEarly ? "unknown" : "\(outcome.isValid)"
        let groups: [[String]] = [
            [origin.version],
            options.first.map(\.value.text),
            [latencyMapText, outcome.digest.digestText, validity],
            Metric.basicColumns.map(cell),
            ["\(origin.engine.number)"],
            Self.laterOptions(
                options.later.map(\.value.text), around: Self.reachAndRounds.map(cell)),
            Metric.deliveryColumns.map(cell),
            Self.newestOptions(options.newest.map(\.value.text), around: recordedMetrics.map(cell)),
            Metric.allCoverageMetrics.map(cell),
            extraQuantities.map { outcome.value(of: $0)?.compactText ?? "" },
        ]
        return Array(groups.joined()).csvRow
    }

    // MARK: Metrics among the options

    /// The number of the later options that version 0.6.0 had.
    private static var countBeforeRounds: Int { 19 }

    /// The number of the newest options that version 0.9.0 had.
    private static let countBeforeRecorded = Scenario().csvColumns.newest.prefix {
        $0.name != "batch-clock"
    }.count

    /// Inserts the `cells` for the reach and the rounds after the options of version 0.6.0, so that
    /// later options do not move them.
    private static func laterOptions(_ options: [String], around cells: [String]) -> [String] {
        let before = Array(options.prefix(countBeforeRounds))
        let after = Array(options.dropFirst(countBeforeRounds))
        return before + cells + after
    }

    /// Inserts the `cells` for recorded metrics after the options of version 0.9.0, for the same
    /// reason.
    private static func newestOptions(_ options: [String], around cells: [String]) -> [String] {
        var row = options
        row.insert(contentsOf: cells, at: countBeforeRecorded)
        return row
    }
}

import Engine
import Formats
import Text

/// Runs as rows of a CSV file (RFC 4180, but with plain line feeds); a row is always one line.
struct RunTable {
    /// The statistics of the numbers that protocol files record.
    private let recorded: [Metric]
    /// The quantities of goals and axes that have no other column.
    private let asked: [Quantity]

    private static let laterMetrics: [Metric] = [.reachedShare, .rounds]

    /// Creates a table with columns for the numbers that protocol files record under the names in
    /// `records`, and for `quantities`.
    init(recordedNames records: [String] = [], quantities: [Quantity] = []) {
        recorded = Set(records).sorted().flatMap(ProtocolMetric.statistics).map(Metric.of)
        let usual = [
            Metric.basicColumns, Self.laterMetrics, Metric.deliveryColumns, recorded,
            Metric.allCoverageMetrics,
        ]
        var keys = Set(usual.joined().map(\.name))
        asked = quantities.filter {
            $0.metric.subject != .settings && keys.insert($0.readingKey).inserted
        }
    }

    /// The names of the columns.
    var header: String {
        let options = Scenario().csvColumns
        let later = Self.withRounds(options.later.map(\.name), Self.laterMetrics.map(\.exportKey))
        let names: [[String]] = [
            ["version"], options.first.map(\.name), ["latency-map-text", "digest", "valid"],
            Metric.basicColumns.map(\.exportKey), ["engine"], later,
            Metric.deliveryColumns.map(\.exportKey),
            Self.withRecorded(options.newest.map(\.name), recorded.map(\.name)),
            Metric.allCoverageMetrics.map(\.exportKey), asked.map(\.readingKey),
        ]
        return Array(names.joined()).csvRow
    }

    /// Returns the row of a run. A cell is empty if the option is inactive for the run, or if
    /// there was nothing to measure.
    func row(of scenario: Scenario, _ outcome: RunOutcome, by origin: Provenance = .current)
        -> String
    {
        let cell = { (metric: Metric) in metric.value(in: outcome)?.compactText ?? "" }
        let options = scenario.csvColumns
        let later = Self.withRounds(options.later.map(\.value.text), Self.laterMetrics.map(cell))
        let cells: [[String]] = [
            [origin.version], options.first.map(\.value.text),
            [scenario.network.latencyMap.map { "\($0)" } ?? ""],
            [outcome.digest.digestText, outcome.endsEarly ? "unknown" : "\(outcome.isValid)"],
            Metric.basicColumns.map(cell),
            ["\(origin.engine.number)"], later, Metric.deliveryColumns.map(cell),
            Self.withRecorded(options.newest.map(\.value.text), recorded.map(cell)),
            Metric.allCoverageMetrics.map(cell),
            asked.map { outcome.value(of: $0)?.compactText ?? "" },
        ]
        return Array(cells.joined()).csvRow
    }

    /// Inserts the cells for the reach and the rounds after the options of version 0.6.0, so that
    /// later options do not move them.
    private static func withRounds(_ options: [String], _ cells: [String]) -> [String] {
        Array(options.prefix(19)) + cells + Array(options.dropFirst(19))
    }

    /// The number of the newest options that version 0.9.0 had.
    private static let countBeforeRecorded = Scenario().csvColumns.newest.prefix {
        $0.name != "batch-clock"
    }.count

    /// Inserts the cells for recorded metrics after the options of version 0.9.0, for the same
    /// reason.
    private static func withRecorded(_ options: [String], _ cells: [String]) -> [String] {
        var row = options
        row.insert(contentsOf: cells, at: countBeforeRecorded)
        return row
    }
}

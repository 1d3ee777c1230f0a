import Engine
import Files
import Formats
import Text

/// The statistics of a run as a CSV file. It has a row for each stretch of the run between two
/// changes of topology, protocol, network or rate, with the stretch's times, options and metrics:
///
///     start-seconds,end-seconds,node-count,topology,rate,...
///     0,12.5,25,grid,100,...
///
/// In a race, a first column `contender` has the name of the cluster. A cell is empty if its option
/// does not apply to the scenario, or if its metric was not measured.
struct MetricsTable {
    private static let contenderColumn = "contender"
    private static let timeColumns = ["start-seconds", "end-seconds"]
    /// The metrics of a stretch. The two that are left out are only known for a whole run.
    private static let metrics = Metric.basicColumns.filter {
        $0 != .lost && $0 != .messagesPerSecond
    }

    /// The file without its last line break.
    let text: String

    init(_ stretches: [WatchedRun.Stretch]) {
        text = Self.lines([Self.header] + stretches.map(Self.row(of:)))
    }

    /// Creates the table of a race, from the stretches and the name of each cluster.
    init(_ clusters: [[WatchedRun.Stretch]], names: [String]) {
        let rows = zip(names, clusters).flatMap { name, stretches in
            stretches.map { [name] + Self.row(of: $0) }
        }
        text = Self.lines([[Self.contenderColumn] + Self.header] + rows)
    }

    /// The names of the columns. `row(of:)` has the same order.
    ///
    /// New columns go at the end, so that no column changes its position. Groups of options
    /// (`first`, `later`, `newest`) therefore alternate with groups of metrics.
    private static var header: [String] {
        // The names of the options are the same in every scenario.
        let options = Scenario().csvColumns
        let names: [[String]] = [
            timeColumns,
            options.first.map(\.name),
            metrics.map(\.exportKey),
            options.later.map(\.name),
            Metric.deliveryColumns.map(\.exportKey),
            options.newest.map(\.name),
        ]
        return Array(names.joined())
    }

    private static func row(of stretch: WatchedRun.Stretch) -> [String] {
        let startAndEnd = [stretch.statistics.since, stretch.end]
        let options = stretch.scenario.csvColumns
        let metricCell = { (metric: Metric) in
            metric.value(in: stretch.statistics)?.compactText ?? ""
        }
        let cells: [[String]] = [
            startAndEnd.map { $0.sinceStart.inSeconds.compactText },
            options.first.map(\.value.text),
            metrics.map(metricCell),
            options.later.map(\.value.text),
            Metric.deliveryColumns.map(metricCell),
            options.newest.map(\.value.text),
        ]
        return Array(cells.joined())
    }

    private static func lines(_ rows: [[String]]) -> String {
        rows.map(\.csvRow).joined(separator: "\n")
    }

    // MARK: Recognizing earlier exports

    /// The patterns of our own tables, for a single cluster and for a race.
    ///
    /// A table of an older version matches too, because only the first columns are required. A
    /// table to which the user has added a column does not match.
    static let fileKinds = [timeColumns, [contenderColumn] + timeColumns].map { leadingColumns in
        let start = (leadingColumns + ["node-count", "topology", "rate"]).csvRow + ","
        return FileKind(prefix: start) { hasOnlyKnownColumns($0) }
    }

    private static func hasOnlyKnownColumns(_ text: String) -> Bool {
        let firstLine = String(text.unicodeScalars.prefix { $0 != "\n" })
        let columns = Set(Migration.arguments(firstLine.split(separator: ",").map { String($0) }))
        return columns.isSubset(of: [contenderColumn] + header)
    }
}

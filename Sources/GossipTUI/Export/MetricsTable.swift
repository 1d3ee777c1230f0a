import Engine
import Files
import Formats
import Text

/// The statistics of a run as a CSV file, which `Exports` writes. It has a row for each stretch of
/// the run between two changes of topology, protocol, network or rate, with the stretch's times,
/// options and metrics:
///
///     start-seconds,end-seconds,node-count,topology,rate,...
///     0,12.5,25,grid,100,...
///
/// In a race, where several clusters run side by side, a first column `contender` has the name of
/// the cluster. A cell is empty if the option has no meaning, or if nothing was measured.
struct MetricsTable {
    private static let contender = "contender"
    private static let times = ["start-seconds", "end-seconds"]
    /// The metrics of a stretch. The two that are left out are only known for a whole run.
    private static let metrics = Metric.columns.filter { $0 != .lost && $0 != .messagesPerSecond }

    /// The patterns by which tables of any version of the program are recognized, so that they may
    /// be replaced. A table to which the user has added a column does not match.
    static let kinds = [times, [contender] + times].map { firstColumns in
        // The empty name adds the comma after `rate`.
        let start = (firstColumns + ["node-count", "topology", "rate", ""]).csvRow
        return FileKind(start: start) { hasOnlyKnownColumns($0) }
    }

    private static func hasOnlyKnownColumns(_ text: String) -> Bool {
        let firstLine = String(text.unicodeScalars.prefix { $0 != "\n" })
        let columns = Set(firstLine.split(separator: ",").map { String($0) })
        return columns.isSubset(of: [contender] + header)
    }

    /// The file without its last line break.
    let text: String

    /// Creates the table of a single cluster.
    init(_ stretches: [WatchedRun.Stretch]) {
        text = Self.lines([Self.header] + stretches.map(Self.row(of:)))
    }

    /// Creates the table of a race.
    init(_ clusters: [[WatchedRun.Stretch]], names: [String]) {
        let rows = zip(names, clusters).flatMap { name, stretches in
            stretches.map { [name] + Self.row(of: $0) }
        }
        text = Self.lines([[Self.contender] + Self.header] + rows)
    }

    /// The names of the columns. Options and metrics alternate, because newer columns go after the
    /// older columns, so that no column changes its position. `row(of:)` has the same order.
    private static var header: [String] {
        let options = Scenario().columns
        let names: [[String]] = [
            times, options.first.map(\.name), metrics.map(\.key), options.later.map(\.name),
            Metric.deliveryColumns.map(\.key), options.newest.map(\.name),
        ]
        return Array(names.joined())
    }

    private static func row(of stretch: WatchedRun.Stretch) -> [String] {
        let options = stretch.scenario.columns
        let cell = { (metric: Metric) in metric.value(in: stretch.statistics)?.plain ?? "" }
        let cells: [[String]] = [
            [stretch.statistics.since, stretch.end].map { $0.sinceStart.inSeconds.plain },
            options.first.map(\.value.text), metrics.map(cell), options.later.map(\.value.text),
            Metric.deliveryColumns.map(cell), options.newest.map(\.value.text),
        ]
        return Array(cells.joined())
    }

    private static func lines(_ rows: [[String]]) -> String {
        rows.map(\.csvRow).joined(separator: "\n")
    }
}

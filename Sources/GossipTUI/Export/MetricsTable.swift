import Engine
import Files
import Formats
import Text

/// The statistics of a run as a CSV file: a row for each stretch between two changes of topology,
/// protocol, network or rate, with its time in seconds and its scenario.
///
/// In a race, the first column has the name of the cluster. A cell is empty if the option has no
/// meaning, or if nothing was measured.
struct MetricsTable {
    private static let contender = "contender"
    private static let times = ["start-seconds", "end-seconds"]
    /// The metrics of a stretch. The others are only known for a whole run.
    private static let metrics = Metric.columns.filter { $0 != .lost && $0 != .messagesPerSecond }

    /// The tables of all versions. A table to which the user has added a column is none.
    static let kinds = [times, [contender] + times].map { first in
        FileKind(start: (first + ["node-count", "topology", "rate", ""]).csvRow) { text in
            let line = String(text.unicodeScalars.prefix { $0 != "\n" })
            return Set(line.split(separator: ",").map { String($0) })
                .isSubset(of: [contender] + header)
        }
    }

    /// The file without its last line break.
    let text: String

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

import Engine
import Files
import Formats
import Text

/// The numbers that a protocol file (a protocol written in Python) has recorded, as a CSV file with
/// a row for each sample of each metric. `Exports` writes it beside the statistics.
///
///     seconds,metric,value
///     0,sent.count,0
///     0.1,sent.count,1
///
/// In a race, where several clusters run side by side, a fourth column has the name of the cluster.
struct CurveTable {
    private static let header = ["seconds", "metric", "value"]
    private static let raceHeader = header + ["contender"]

    /// The patterns by which earlier tables are recognized, so that they may be replaced.
    static let kinds = [header, raceHeader].map { FileKind(start: $0.csvRow + "\n") }

    /// The file without its last line break.
    let text: String

    /// Creates the table from the curves of each cluster; nil if there are no samples. `names` are
    /// the names of the clusters in a race, and otherwise empty.
    init?(_ clusters: [RecordedCurves?], names: [String]) {
        var rows: [[String]] = []
        for (index, recorded) in clusters.enumerated() {
            guard let recorded else { continue }
            let nameColumn: [String] = index < names.count ? [names[index]] : []
            for curve in recorded.curves {
                for (instant, value) in zip(recorded.instants, curve.values) {
                    guard let value else { continue }
                    let cells = [instant.sinceStart.inSeconds.plain, curve.name, value.plain]
                    rows.append(cells + nameColumn)
                }
            }
        }
        if rows.isEmpty { return nil }

        rows.insert(names.isEmpty ? Self.header : Self.raceHeader, at: 0)
        text = rows.map(\.csvRow).joined(separator: "\n")
    }

    /// Returns the path of the table that accompanies the statistics at `path`: `run-curves.csv`
    /// for `run.csv`.
    static func path(beside path: String) -> String { path.dropLast(".csv".count) + "-curves.csv" }
}

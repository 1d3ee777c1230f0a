import Engine
import Files
import Formats
import Text

/// The recorded numbers of protocol files as a CSV file, with a row for each sample of each metric.
///
/// In a race, a fourth column has the name of the cluster.
struct CurveTable {
    private static let header = ["seconds", "metric", "value"]
    private static let raceHeader = header + ["contender"]

    /// The files that such a table replaces.
    static let kinds = [header, raceHeader].map { FileKind(start: $0.csvRow + "\n") }

    /// The file without its last line break.
    let text: String

    /// Creates the table; nil if no cluster has curves. `names` is empty unless they race.
    init?(_ clusters: [RecordedCurves?], names: [String]) {
        var rows: [[String]] = []
        for case (let index, let recorded?) in clusters.enumerated() {
            let contender = names.dropFirst(index).prefix(1)
            for curve in recorded.curves {
                for case (let instant, let value?) in zip(recorded.instants, curve.values) {
                    let cells = [instant.sinceStart.inSeconds.plain, curve.name, value.plain]
                    rows.append(cells + contender)
                }
            }
        }
        if rows.isEmpty { return nil }
        rows.insert(names.isEmpty ? Self.header : Self.raceHeader, at: 0)
        text = rows.map(\.csvRow).joined(separator: "\n")
    }

    /// Returns the path of the table that accompanies the statistics at `path`.
    static func path(beside path: String) -> String { path.dropLast(".csv".count) + "-curves.csv" }
}

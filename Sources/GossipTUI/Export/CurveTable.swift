import Engine
import Files
import Formats
import Text

/// The metrics that a protocol file has recorded, as a CSV file with a row for each sample. The
/// samples of one metric are its *curve*.
///
///     seconds,metric,value
///     0,sent.count,0
///     0.1,sent.count,1
///
/// In a race, a fourth column has the name of the contender.
struct CurveTable {
    private static let header = ["seconds", "metric", "value"]
    private static let raceHeader = header + ["contender"]

    /// The first lines of our own tables.
    static let fileKinds = [header, raceHeader].map { FileKind(prefix: $0.csvRow + "\n") }

    /// The file without its last line break.
    let text: String

    /// Creates the table; nil if there are no samples.
    ///
    /// `clusters` has the curves of each cluster, or nil for a cluster that records none. `names`
    /// has their names if several are shown, as in a race or some lessons; otherwise it is empty.
    init?(_ clusters: [RecordedCurves?], names: [String]) {
        let isRace = !names.isEmpty

        var rows: [[String]] = []
        for (index, recorded) in clusters.enumerated() {
            guard let recorded else { continue }
            let nameColumn: [String] = index < names.count ? [names[index]] : []
            for curve in recorded.curves {
                // All curves share the same instants, but a curve may lack a value at some of them.
                for (instant, value) in zip(recorded.instants, curve.values) {
                    guard let value else { continue }
                    let cells = [
                        instant.sinceStart.inSeconds.compactText, curve.name, value.compactText,
                    ]
                    rows.append(cells + nameColumn)
                }
            }
        }
        if rows.isEmpty { return nil }

        rows.insert(isRace ? Self.raceHeader : Self.header, at: 0)
        text = rows.map(\.csvRow).joined(separator: "\n")
    }

    /// Returns the path of the table that accompanies the statistics at `path`: `run-curves.csv`
    /// for `run.csv`.
    static func path(beside path: String) -> String { path.dropLast(".csv".count) + "-curves.csv" }
}

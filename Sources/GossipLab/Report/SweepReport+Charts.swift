import Charts
import Engine
import Files

/// The picture of a sweep, as `--svg chart.svg` writes it: a `GrowthChart` for a sweep over the
/// node count without chosen axes, and otherwise a `TradeOffChart`.
extension SweepReport {
    static func checkChartIsWritable(at path: String) throws { try write(nil, to: path) }

    /// Draws the chart into the file at `path`. If it throws an `InputFailure`, the file is
    /// unchanged.
    func drawChart(at path: String) throws {
        let names = CombinationNames(self)
        let svg = GrowthChart(self, names)?.svg ?? TradeOffChart(self, names).svg
        try Self.write(svg, to: path)
    }

    /// Writes `svg` to `path`, where it may replace only an empty file or another chart. If `svg`
    /// is nil, only checks that the file could be written.
    private static func write(_ svg: String?, to path: String) throws {
        do {
            let kinds = [FileKind(prefix: TradeOffChart.svgStart)]
            guard let svg else {
                try OutputFile.checkWritable(path, mayReplaceKinds: kinds)
                return
            }
            var file = try OutputFile(path: path, mayReplaceKinds: kinds)
            try file.write(svg)
            try file.finish()
        } catch {
            throw InputFailure("'--svg \(path)' cannot be written: \(error).")
        }
    }
}

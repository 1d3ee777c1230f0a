import Charts
import Engine
import Files

/// The picture of a sweep, a batch of runs with varied options, as `--svg chart.svg` writes it.
///
/// A sweep over the number of nodes gets a `GrowthChart`, which shows how latency and cost grow,
/// unless it has chosen axes. For any other sweep, `GrowthChart.init` returns nil, and it gets a
/// `TradeOffChart`, a scatter plot.
extension SweepReport {
    /// Throws an `InputFailure` if no chart can be written to the file at `path`.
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
            // A file is recognized as a chart by the text with which it begins.
            let chartKind = FileKind(prefix: TradeOffChart.svgStart)
            var file = try AtomicFile(path: path, mayReplaceKinds: [chartKind])
            guard let svg else { return }
            try file.write(svg)
            try file.finish()
        } catch {
            throw InputFailure("'--svg \(path)' cannot be written: \(error).")
        }
    }
}

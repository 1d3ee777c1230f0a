import Charts
import Engine
import Files
import Text

extension SweepReport {
    /// Throws an `InputFailure` if no chart can be written to the file at `path`.
    static func checkChartIsWritable(at path: String) throws { try write(nil, to: path) }

    /// Draws the chart into the file at `path`. If it throws an `InputFailure`, the file is
    /// unchanged.
    func drawChart(at path: String) throws {
        let names = CombinationNames(self)
        try Self.write(GrowthChart(self, names)?.svg ?? TradeOffChart(self, names).svg, to: path)
    }

    private static func write(_ svg: String?, to path: String) throws {
        do {
            let kind = FileKind(prefix: TradeOffChart.svgStart)
            var file = try AtomicFile(path: path, mayReplaceKinds: [kind])
            guard let svg else { return }
            try file.write(svg)
            try file.finish()
        } catch {
            throw InputFailure("'--svg \(path)' cannot be written: \(error).")
        }
    }
}

extension TradeOffChart {
    /// Creates the chart of `report`. Pass `names` to avoid computing them again.
    init(_ report: SweepReport, _ names: CombinationNames? = nil) {
        let names = names ?? CombinationNames(report)
        let (front, axes) = (Set(report.paretoFronts(names).joined()), report.axes)
        let best = report.challengeSets.map { question in
            (question.name, report.cheapest(passing: question.challenges)?.scenario)
        }
        let panelOptions = names.panelOptions(of: report)
        var points: [(series: String, point: Point)] = []
        for (index, combination) in report.combinations.enumerated() {
            let (name, label) = (names.name(of: combination), names.pointLabel(of: combination))
            let point = Point(
                combination, on: axes, label: label.isEmpty ? name : label, name: name)
            guard var point else { continue }
            if front.contains(index) { point.rank = .front }
            point.bestForChallenges = best.filter { $0.1 == combination.scenario }.map(\.0)
            point.panel = names.text(of: combination, for: panelOptions)
            points.append((names.seriesName(of: combination, without: panelOptions), point))
        }
        let series = points.grouped(by: \.series)
        let counts = report.combinations.map(\.outcomes.count)
        let (fewest, most) = (counts.min() ?? 0, counts.max() ?? 0)
        let seeds = fewest == most ? "\(most)" : "\(fewest) to \(most)"
        // Before a number, these letters would look like digits.
        let reserved = report.chosenAxes == nil ? "x" : "ilox"
        let letters = Self.letters(for: series.map(\.key), without: reserved)
        self.init(
            zip(series, letters).map {
                Series(name: $0.key, sign: $1, points: $0.elements.map(\.point))
            },
            isChallenge: report.isChallenge, hasLines: names.lineOption != nil,
            subtitle: [names.subtitle, most > 1 ? "means of \(seeds) seeds" : ""]
                .filter { !$0.isEmpty }.joined(separator: "; "), axes: report.chosenAxes)
        if report.chosenAxes != nil { labelOptionName = names.lineOption.map { "--\($0)" } }
    }

    /// Returns a letter for each series: its initial if that is unique, otherwise the next free
    /// letter. Among the `reserved` letters, x stands for lost values.
    private static func letters(for names: [String], without reserved: String) -> [Character] {
        let firsts = names.map { $0.lowercased().first { $0.isASCII && $0.isLetter } ?? "o" }
        let unique = firsts.map { first in
            !reserved.contains(first) && firsts.count { $0 == first } == 1 ? first : nil
        }
        var free = "abcdefghijklmnopqrstuvwxyz".filter {
            !unique.contains($0) && !reserved.contains($0)
        }[...]
        return unique.map { $0 ?? free.popFirst() ?? "o" }
    }

    /// Returns the chart as text, at most `columns` wide, and only in ASCII unless `isUTF8` is
    /// true.
    func text(columns: Int, isUTF8: Bool) -> String {
        guard !points.isEmpty else { return "no combination has the statistics for a chart" }
        let panels = panels
        let charts = panels.map {
            CellChart(
                $0.chart, columns: min(columns, 118), rows: panels.count > 1 ? 12 : 22,
                isASCII: !isUTF8)
        }
        let width = charts[0].rows[0].count
        let plots = zip(panels, charts).flatMap { panel, chart in
            let heading = axes == nil ? "msgs/op" : yHeading
            return [panel.name.isEmpty ? heading : "\(panel.name): \(heading)"]
                + chart.rows.map { String($0.map { $0?.character ?? " " }).trimmingTrailingBlanks }
        }
        let title = xTitle.replacing("maximum", with: "max")
        let key = keyEntries(in: charts).joined(separator: "   ")
            .wrapped(to: width - 6, separator: "   ").map { "      " + $0 }
        return (plots + [title.rightAligned(to: width), ""] + key).joined(separator: "\n")
    }

    private func keyEntries(in charts: [CellChart]) -> [String] {
        var entries: [String] = []
        for (index, series) in series.enumerated() where !series.name.isEmpty {
            let cover = charts.lazy.compactMap { $0.coveringCharacter(ofSeries: index) }.first
            entries.append("\(series.sign) \(series.name)\(cover.map { " (under \($0))" } ?? "")")
        }
        if let labelOptionName {
            entries.append(
                "\(appendsLabelsToSigns ? "after" : "beside") a letter: \(labelOptionName)")
        }
        if points.contains(where: { $0.rank == .front }) { entries.append("CAPITAL on the front") }
        if points.contains(where: { $0.rank == .incomparable }) {
            entries.append("x values lost or unmeasured")
        }
        if let sign = charts[0].referenceSign {
            entries.append("\(sign) reference: a well-run hub, by true latency")
        }
        return entries
    }
}

extension GrowthChart {
    private static let barWidth = 20

    /// Creates the chart of a sweep over the number of nodes; nil for any other sweep.
    init?(_ report: SweepReport, _ names: CombinationNames) {
        guard names.isNodeCountSweep else { return nil }
        let countsRounds = report.endsAtConvergence && report.hasRounds
        let series = names.combinationsBySeries(of: report).map { name, clusters in
            let points = clusters.compactMap { cluster -> Point? in
                let time =
                    countsRounds
                    ? cluster.outcomes.mean(of: .rounds)
                    : cluster.outcomes.mean(of: report.latencyMetric)
                let cost =
                    countsRounds
                    ? cluster.messagesPerNode : cluster.outcomes.mean(of: .messagesPerBroadcast)
                guard let latency = time.mean, let messages = cost.mean else { return nil }
                return Point(
                    nodeCount: cluster.scenario.nodeCount, latency: latency,
                    messagesPerBroadcast: messages)
            }
            return Series(name: name, points: points)
        }
        self.init(
            series.filter { !$0.points.isEmpty }, subtitle: names.subtitle,
            countsRounds: countsRounds)
    }

    /// Returns the chart as text, with a latency bar and a cost bar for each cluster size.
    func text(isUTF8: Bool) -> String {
        let points = series.flatMap(\.points)
        let latency = Bar(
            upTo: points.map(\.latency).max() ?? 0, width: Self.barWidth, isUTF8: isUTF8)
        let cost = Bar(
            upTo: points.map(\.messagesPerBroadcast).max() ?? 0, width: Self.barWidth,
            isUTF8: isUTF8)
        let titles = countsRounds ? ("rounds", "msgs/node") : ("max, ms", "msgs/value")
        var lines = [
            "nodes".rightAligned(to: 9) + titles.0.rightAligned(to: 10) + "".padded(to: 23)
                + titles.1.rightAligned(to: 10)
        ]
        for series in series {
            if !series.name.isEmpty { lines.append(series.name) }
            for point in series.points {
                let row =
                    "\(point.nodeCount)".rightAligned(to: 9)
                    + point.latency.fixed(0).rightAligned(to: 10) + " "
                    + latency.text(point.latency)
                    + "  " + point.messagesPerBroadcast.fixed(2).rightAligned(to: 10) + " "
                    + cost.text(point.messagesPerBroadcast)
                lines.append(row.trimmingTrailingBlanks)
            }
        }
        return lines.joined(separator: "\n")
    }
}

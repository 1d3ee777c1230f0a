import Text

/// The charts. Each has a bar for each census in `history`, and notes about the present census.
extension FileMonitor {
    /// The maximum number of recorded numbers that get a chart of their mean and range.
    private static let maxRangeCharts = 3
    /// The share of the peak variance at which its chart has a reference line.
    private static let varianceReferenceShare = 0.001

    /// Returns at least three charts, the most important first. `symbols` holds the marks that have
    /// appeared so far.
    func charts(of census: NodeCensus, _ symbols: [Unicode.Scalar], nodeCount: Int)
        -> [ProtocolChart]
    {
        let summaries = census.summaries.prefix(Self.maxRangeCharts)
        let hasMarks = !symbols.isEmpty

        var charts: [ProtocolChart] = []
        if let first = summaries.first { charts.append(rangeChart(of: first, in: census)) }
        if hasMarks { charts.append(marksChart(of: census, symbols, nodeCount: nodeCount)) }
        for other in summaries.dropFirst() { charts.append(rangeChart(of: other, in: census)) }
        if let first = summaries.first { charts.append(varianceChart(of: first)) }
        charts.append(trafficChart(of: census))

        // Empty charts come last, and tell the user how to fill them.
        if summaries.isEmpty {
            charts.append(emptyChart("numbers", "over time", filledBy: "self.record(name, x)"))
        }
        if !hasMarks { charts.append(emptyChart("marks", "nodes per mark", filledBy: "self.mark")) }
        return charts
    }

    /// Returns a chart of the mean and the range of a recorded number over time.
    func rangeChart(of summary: NodeCensus.Summary, in census: NodeCensus) -> ProtocolChart {
        // The file may record the number in `on_stop`.
        let reasonIfEmpty =
            census.stopHandlerLacksTimeLimit
            ? "on_stop needs --time-limit" : "no node has recorded it"
        let range =
            "\(summary.range.lowerBound.significant()) to \(summary.range.upperBound.significant())"
        let notes: [ProtocolChart.Note] = [
            .init(label: "mean", value: summary.mean.significant()), .init(value: range),
            .init(label: summary.count.groupedWithNoun("node")),
        ]
        let samples = history.map {
            let past = $0[summary.name]
            return ProtocolChart.Sample(instant: $0.instant, range: past?.range, mean: past?.mean)
        }
        return ProtocolChart(
            name: summary.name, subtitle: "mean and range", axis: .linear, target: summary.mean,
            samples: samples,
            notes: summary.count == 0 ? [.init(label: reasonIfEmpty)] : notes)
    }

    /// Returns a chart of the variance of a recorded number, as a share of its peak so far.
    private func varianceChart(of summary: NodeCensus.Summary) -> ProtocolChart {
        let peak = history.reduce(summary.variance) { max($0, $1[summary.name]?.variance ?? 0) }
        let shares = bars { census in
            guard let past = census[summary.name] else { return nil }
            return 0...(peak > 0 ? past.variance / peak : 0)
        }
        let notes: [ProtocolChart.Note] = [
            .init(label: "now", value: summary.variance.significant()),
            .init(label: "peak", value: peak.significant()),
        ]
        return ProtocolChart(
            name: "variance", subtitle: "of \(summary.name), against its peak",
            axis: .logarithmicShare, target: Self.varianceReferenceShare, samples: shares,
            notes: summary.count == 0 ? [] : notes)
    }

    private func marksChart(of census: NodeCensus, _ symbols: [Unicode.Scalar], nodeCount: Int)
        -> ProtocolChart
    {
        let samples = history.map {
            ProtocolChart.Sample(
                instant: $0.instant, range: 0...Double(nodeCount),
                parts: shaded($0.marks, among: symbols))
        }
        let notes = census.marks.map {
            ProtocolChart.Note(label: "\($0.symbol)", value: $0.count.grouped)
        }
        return ProtocolChart(
            name: "marks", subtitle: "nodes per mark", axis: .linear, target: 0,
            samples: samples, notes: notes)
    }

    private func trafficChart(of census: NodeCensus) -> ProtocolChart {
        ProtocolChart(
            name: "in flight", subtitle: "messages over time", axis: .linear, target: 0,
            samples: bars { 0...Double($0.inFlightCount) },
            notes: [.init(label: "now", value: census.inFlightCount.grouped)])
    }

    /// Returns a chart without samples, whose note names the Python `code` that would fill it.
    private func emptyChart(_ name: String, _ subtitle: String, filledBy code: String)
        -> ProtocolChart
    {
        ProtocolChart(
            name: name, subtitle: subtitle, axis: .linear, target: 0, samples: [],
            notes: [.init(label: "\(code) fills this chart")])
    }

    /// Returns a chart's sample for each census of the history: a bar that covers `range`.
    private func bars(_ range: (NodeCensus) -> ClosedRange<Double>?) -> [ProtocolChart.Sample] {
        history.map { ProtocolChart.Sample(instant: $0.instant, range: range($0)) }
    }
}

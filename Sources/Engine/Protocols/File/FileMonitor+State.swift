import Text

/// A protocol file on the dashboard: the map, the headline and the charts.
///
/// In the user's Python code, a node can record named numbers, and choose a mark: its character on
/// the map. If clients broadcast values, the dashboard is about those, and the file adds only its
/// marks, its links and one chart. In a run without values, the numbers and marks take their place.
///
/// A census (`NodeCensus`) sums up the numbers and marks at one instant, and `history` holds the
/// earlier censuses. A symbol is the character of a mark, and a shade is its colour.
extension FileMonitor {
    /// The shades that marks get, in the order in which the marks first appear. The first three are
    /// blue, orange and green; see `NodeMark.shade`.
    private static let shades = [-3, 3, 0, -1, 1, -4, 4, -2, 2]
    /// The maximum number of recorded numbers that get a chart of their mean and range.
    private static let maxRangeCharts = 3
    /// The share of the peak variance at which its chart has a reference line.
    private static let varianceReferenceShare = 0.001

    func state(of cluster: MonitoredCluster) -> ProtocolState {
        let census = NodeCensus(cluster)
        let symbols = symbolsSoFar(including: census)
        // In a run without values, the map and the headline show the first number that a node has.
        let featured = cluster.hasValues ? nil : census.summaries.first { $0.count > 0 }

        var state = ProtocolState(metrics: census.metrics, hasValues: cluster.hasValues)
        var marking = emptyMarking(for: census, symbols, hasColors: !cluster.hasValues)
        if featured != nil { marking.numbers = Array(repeating: nil, count: cluster.nodes.count) }

        // Enter the links, the featured number and the mark of each live node.
        for (id, node) in cluster.liveNodes(running: FileNode.self) {
            if let chosen = node.links {
                if state.links == nil {
                    state.links = Array(repeating: [], count: cluster.nodes.count)
                }
                state.links?[id.index] = chosen
            }
            if let featured {
                marking.numbers[id.index] = node.records.first { $0.name == featured.name }?.number
            }
            if let place = marking.groups.firstIndex(where: { $0.mark.symbol == node.mark }) {
                marking.groups[place].nodes.insert(id)
            }
        }

        // With values, the file adds only its marks, its links and a chart of its first number.
        if cluster.hasValues {
            state.charts = census.summaries.prefix(1).map { rangeChart(of: $0, in: census) }
            state.markings = marking.groups.isEmpty ? [] : [marking]
            return state
        }

        // Marks decide the colours if there are any, and otherwise the featured number does.
        if let featured, symbols.isEmpty { shade(&marking, by: featured) }
        let headline = headline(about: census, featured)
        marking.caption = Marking.Caption(versions: headline.captions)

        state.headline = headline
        state.markings = [marking]
        state.charts = charts(of: census, symbols, nodeCount: cluster.nodes.count)
        return state
    }

    // MARK: Map and headline

    /// Returns a marking with a group for each mark of `census`. The groups have no nodes yet.
    private func emptyMarking(
        for census: NodeCensus, _ symbols: [Unicode.Scalar], hasColors: Bool
    ) -> Marking {
        let groups = shaded(census.marks, among: symbols).map { part in
            Marking.Group(
                mark: NodeMark(part.symbol, shade: part.shade, part.count.grouped("node")))
        }
        return Marking(groups: groups, hasColors: hasColors)
    }

    /// Returns the symbols of all marks so far, in the order in which they first appeared.
    private func symbolsSoFar(including census: NodeCensus) -> [Unicode.Scalar] {
        var symbols: [Unicode.Scalar] = []
        for part in (history + [census]).flatMap(\.marks) where !symbols.contains(part.symbol) {
            symbols.append(part.symbol)
        }
        return symbols
    }

    /// Returns `parts` with the shade (colour) that each mark has by its place in `symbols`.
    private func shaded(_ parts: [ProtocolChart.Part], among symbols: [Unicode.Scalar])
        -> [ProtocolChart.Part]
    {
        parts.map { part in
            // `symbols` has every mark. With more marks than shades, the shades repeat.
            let place = symbols.firstIndex(of: part.symbol) ?? 0
            let shade = Self.shades[place % Self.shades.count]
            return ProtocolChart.Part(symbol: part.symbol, count: part.count, shade: shade)
        }
    }

    /// Colours the nodes by their numbers, on a scale from the lowest to the highest so far.
    private func shade(_ marking: inout Marking, by summary: NodeCensus.Summary) {
        let ranges = history.compactMap { $0[summary.name]?.range }
        let low = ranges.reduce(summary.range.lowerBound) { min($0, $1.lowerBound) }
        let high = ranges.reduce(summary.range.upperBound) { max($0, $1.upperBound) }

        marking.groups = Marking.scaleGroups
        for (index, number) in marking.numbers.enumerated() {
            guard let number else { continue }

            // 0 is the low end of the scale, and 1 the high end. Without a range, use the middle.
            let position = high > low ? (number - low) / (high - low) : 0.5
            let step = Int((position * Double(marking.groups.count - 1)).rounded())
            marking.groups[step].nodes.insert(NodeID(index))
        }

        marking.scale = Marking.Scale(
            low: "\(summary.name) \(low.significant())", middle: ((low + high) / 2).significant(),
            high: high.significant())
    }

    /// Returns a headline with the mean of `summary`, the featured number, or else the count of the
    /// most frequent mark, or else the number of messages in flight.
    private func headline(about census: NodeCensus, _ summary: NodeCensus.Summary?)
        -> ProtocolState.Headline
    {
        var headline: ProtocolState.Headline
        if let summary {
            let mean = summary.mean.significant()
            let variance = "variance \(summary.variance.significant())"
            headline = .init(
                "mean \(summary.name) of \(summary.count.grouped("node"))", mean, notes: [variance])
            headline.captions = ["\(summary.name): mean \(mean), \(variance)", "mean \(mean)"]
        } else if let mostFrequent = census.marks.max(by: { $0.count < $1.count }) {
            headline = .init(
                "nodes marked \(mostFrequent.symbol)", mostFrequent.count.grouped,
                notes: census.marks.count > 1 ? [census.marksText] : [])
            headline.captions = [census.marksText, census.marks.count.grouped("mark")]
        } else {
            headline = .init("messages in flight", census.inFlightCount.grouped)
            headline.captions = ["No node has a mark or a recorded number."]
        }
        return headline
    }

    // MARK: Charts

    /// Returns at least three charts, the most important first. If the file has no numbers
    /// or no marks, an empty chart at the end says how to fill it.
    ///
    /// Each chart has a horizontal line at its `target`. Charts of counts leave it at 0.
    private func charts(of census: NodeCensus, _ symbols: [Unicode.Scalar], nodeCount: Int)
        -> [ProtocolChart]
    {
        let ranges = census.summaries.prefix(Self.maxRangeCharts).map {
            rangeChart(of: $0, in: census)
        }
        let marks = marksChart(of: census, symbols, nodeCount: nodeCount)
        let traffic = ProtocolChart(
            name: "in flight", subtitle: "messages over time", axis: .linear, target: 0,
            samples: samples { 0...Double($0.inFlightCount) },
            notes: [.init(label: "now", value: census.inFlightCount.grouped)])
        let emptyNumbersChart = ProtocolChart(
            name: "numbers", subtitle: "over time", axis: .linear, target: 0, samples: [],
            notes: [.init(label: "self.record(name, x) fills this chart")])

        var charts = Array(ranges.prefix(1))
        if !symbols.isEmpty { charts.append(marks) }
        charts += ranges.dropFirst()
        if let first = census.summaries.first { charts.append(varianceChart(of: first)) }
        charts.append(traffic)
        if ranges.isEmpty { charts.append(emptyNumbersChart) }
        if symbols.isEmpty { charts.append(marks) }
        return charts
    }

    /// Returns a chart of the mean and the range of a recorded number over time.
    private func rangeChart(of summary: NodeCensus.Summary, in census: NodeCensus) -> ProtocolChart
    {
        // The file may record the number in `on_stop`, which runs only when the run ends.
        let reasonIfEmpty =
            census.stopHandlerLacksTimeLimit
            ? "on_stop needs --time-limit" : "no node has recorded it"
        let range =
            "\(summary.range.lowerBound.significant()) to \(summary.range.upperBound.significant())"
        let notes: [ProtocolChart.Note] = [
            .init(label: "mean", value: summary.mean.significant()), .init(value: range),
            .init(label: summary.count.grouped("node")),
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
        let shares = samples { census in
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

    /// Returns a chart of the number of nodes with each mark over time.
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
            samples: symbols.isEmpty ? [] : samples,
            notes: symbols.isEmpty ? [.init(label: "self.mark fills this chart")] : notes)
    }

    /// Returns a chart's sample for each census of the history: a bar that covers `range`.
    private func samples(_ range: (NodeCensus) -> ClosedRange<Double>?) -> [ProtocolChart.Sample] {
        history.map { ProtocolChart.Sample(instant: $0.instant, range: range($0)) }
    }
}

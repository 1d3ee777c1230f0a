import Text

/// The observer of a protocol file, which collects the recorded numbers, the marks and the links of
/// its nodes. Each of its samples is a `NodeCensus`.
///
/// The map can *feature* one of the recorded numbers: it then shows each node's number below the
/// node's name.
struct FileMonitor: ProtocolMonitor {
    /// The most samples in `history`. When it is full, every second sample is dropped.
    private static let historyLength = 240

    /// Samples of the whole run, at equal distances. Only the dashboard and traces keep them.
    private var history: [NodeCensus] = []
    /// The time between two samples. It doubles whenever the history is thinned out.
    private var interval = TimeSpan.milliseconds(100)
    private(set) var nextSample = Instant.zero

    /// Begins sampling at `now`. Once there are samples, later calls leave their schedule alone.
    mutating func restart(at now: Instant) { if history.isEmpty { nextSample = now } }

    mutating func sample(_ cluster: MonitoredCluster) {
        if history.count == Self.historyLength {
            history = stride(from: 0, to: history.count, by: 2).map { history[$0] }
            interval = interval * 2
        }
        history.append(NodeCensus(cluster))
        nextSample = nextSample + interval
    }

    /// Returns the metrics of each earlier sample, and then the present metrics; empty if the run
    /// keeps no samples.
    func metricSamples(of cluster: MonitoredCluster) -> [MetricSample] {
        if history.isEmpty { return [] }
        let censuses = history.filter { $0.instant < cluster.now } + [NodeCensus(cluster)]
        return censuses.map { MetricSample(instant: $0.instant, metrics: $0.metrics) }
    }

    /// Returns each node's chosen links; nil if no node has set any.
    ///
    /// A node that is down keeps its links, so that its crash does not change the topology that
    /// they form.
    func links(in cluster: MonitoredCluster) -> [[NodeID]]? {
        let chosen = cluster.nodes.map { $0.strategy(as: FileNode.self)?.links }
        guard chosen.contains(where: { $0 != nil }) else { return nil }
        return chosen.map { $0 ?? [] }
    }

    func report(on cluster: MonitoredCluster) -> ProtocolReport {
        let census = NodeCensus(cluster)
        var lines = census.summaries.flatMap { self.lines(about: $0, in: cluster) }
        if !census.marks.isEmpty { lines.append(ProtocolField("marks", .text(census.marksText))) }
        return ProtocolReport(metrics: census.metrics, lines: lines)
    }

    /// Returns the report's lines about one recorded number: its statistics, and how many nodes
    /// have it.
    private func lines(about summary: NodeCensus.Summary, in cluster: MonitoredCluster)
        -> [ProtocolField]
    {
        guard summary.count > 0 else {
            return [ProtocolField(summary.name, .text("no \(cluster.nodeNoun) has recorded it"))]
        }

        let statistics = [
            "mean \(summary.mean.significant(6))",
            "variance \(summary.variance.significant())",
            "min \(summary.range.lowerBound.significant(6))",
            "max \(summary.range.upperBound.significant(6))",
        ]

        // The second line continues the first, and so has no name.
        let liveNodes = cluster.liveCount.groupedWithNoun(cluster.nodeNoun)
        return [
            ProtocolField(summary.name, .text(statistics.joined(separator: "  "))),
            ProtocolField("", .text("recorded by \(summary.count.grouped) of \(liveNodes)")),
        ]
    }
}

extension NodeCensus {
    /// For example, `L at 1 node, f at 24 nodes`.
    fileprivate var marksText: String {
        marks.map { "\($0.symbol) at \($0.count.groupedWithNoun("node"))" }.joined(separator: ", ")
    }
}

// MARK: The dashboard

/// If clients broadcast values, the dashboard is about those values, and gains only the marks, the
/// links and one chart. In a run without values, it is about the numbers and marks.
extension FileMonitor {
    func state(of cluster: MonitoredCluster) -> ProtocolState {
        let census = NodeCensus(cluster)
        return cluster.hasValues
            ? stateWithValues(of: cluster, census) : stateWithoutValues(of: cluster, census)
    }

    private func stateWithValues(of cluster: MonitoredCluster, _ census: NodeCensus)
        -> ProtocolState
    {
        let marksSeen = marksSeenSoFar(including: census)
        var map = nodeMap(of: cluster, census: census, marksSeen: marksSeen, featuring: nil)

        // The nodes keep the colours that show when a value arrived.
        map.marking.hasColors = false

        return ProtocolState(
            metrics: census.metrics, hasValues: true,
            markings: map.marking.groups.isEmpty ? [] : [map.marking],
            charts: census.summaries.prefix(1).map { rangeChart(of: $0, in: census) },
            links: map.links)
    }

    /// Returns a map, a headline and charts about the numbers and marks. The map and the headline
    /// feature one number: the first, by name, that any node has recorded.
    private func stateWithoutValues(of cluster: MonitoredCluster, _ census: NodeCensus)
        -> ProtocolState
    {
        let marksSeen = marksSeenSoFar(including: census)
        let featured = census.summaries.first { $0.count > 0 }
        let headline = headline(about: census, featuring: featured)

        var map = nodeMap(of: cluster, census: census, marksSeen: marksSeen, featuring: featured)
        map.marking.caption = Marking.Caption(versions: headline.captions)
        // Marks decide the colours if there have been any, and otherwise the featured number does.
        if let featured, marksSeen.isEmpty { colorOnScale(&map.marking, by: featured) }

        return ProtocolState(
            metrics: census.metrics, hasValues: false, headline: headline, markings: [map.marking],
            charts: charts(of: census, marksSeen, nodeCount: cluster.nodes.count), links: map.links)
    }

    /// Returns a headline with the mean of the featured number, or else the count of the most
    /// frequent mark, or else the number of messages in flight. Its `captions` are alternative
    /// texts for the map.
    private func headline(about census: NodeCensus, featuring featured: NodeCensus.Summary?)
        -> ProtocolState.Headline
    {
        var headline: ProtocolState.Headline
        if let featured {
            let mean = featured.mean.significant()
            let variance = "variance \(featured.variance.significant())"
            headline = .init(
                "mean \(featured.name) of \(featured.count.groupedWithNoun("node"))", mean,
                notes: [variance])
            headline.captions = ["\(featured.name): mean \(mean), \(variance)", "mean \(mean)"]
        } else if let mostFrequent = census.marks.max(by: { $0.count < $1.count }) {
            headline = .init(
                "nodes marked \(mostFrequent.symbol)", mostFrequent.count.grouped,
                notes: census.marks.count > 1 ? [census.marksText] : [])
            headline.captions = [census.marksText, census.marks.count.groupedWithNoun("mark")]
        } else {
            headline = .init("messages in flight", census.inFlightCount.grouped)
            headline.captions = ["No node has a mark or a recorded number."]
        }
        return headline
    }
}

// MARK: The map

extension FileMonitor {
    /// The live nodes' part of the map.
    private struct NodeMap {
        /// The nodes, grouped by mark, and the numbers that are shown below their names.
        var marking: Marking
        /// Entry i holds the links of node i, and is empty if it is down or has chosen none. Nil if
        /// no live node has set its links.
        var links: [[NodeID]]?
    }

    /// The shades (colours) that marks get, in the order in which the marks first appear. Negative
    /// shades are blue, 0 is green, and positive shades are orange. Further from 0 is darker.
    private static let palette = [-3, 3, 0, -1, 1, -4, 4, -2, 2]

    /// Returns the mark and the links of each live node, and its number with the name of
    /// `featured`. The order of `marksSeen` decides the shades of the marks.
    private func nodeMap(
        of cluster: MonitoredCluster, census: NodeCensus, marksSeen: [Unicode.Scalar],
        featuring featured: NodeCensus.Summary?
    ) -> NodeMap {
        let nodeCount = cluster.nodes.count

        let emptyGroups = shaded(census.marks, among: marksSeen).map { markCount in
            let legend = markCount.count.groupedWithNoun("node")
            return Marking.Group(mark: NodeMark(markCount.symbol, shade: markCount.shade, legend))
        }
        var marking = Marking(groups: emptyGroups)
        if featured != nil { marking.numbers = Array(repeating: nil, count: nodeCount) }
        var links: [[NodeID]]?

        for (id, node) in cluster.liveNodes(running: FileNode.self) {
            if let chosen = node.links {
                if links == nil { links = Array(repeating: [], count: nodeCount) }
                links?[id.index] = chosen
            }
            if let featured {
                marking.numbers[id.index] = node.records.first { $0.name == featured.name }?.number
            }
            if let place = marking.groups.firstIndex(where: { $0.mark.symbol == node.mark }) {
                marking.groups[place].nodes.insert(id)
            }
        }
        return NodeMap(marking: marking, links: links)
    }

    /// Returns the marks in the order in which they first appeared.
    private func marksSeenSoFar(including census: NodeCensus) -> [Unicode.Scalar] {
        var seen: [Unicode.Scalar] = []
        for markCount in (history + [census]).flatMap(\.marks) {
            if !seen.contains(markCount.symbol) { seen.append(markCount.symbol) }
        }
        return seen
    }

    /// Gives each count of nodes the shade of its mark. `marksSeen` must include those marks.
    private func shaded(_ markCounts: [ProtocolChart.Part], among marksSeen: [Unicode.Scalar])
        -> [ProtocolChart.Part]
    {
        markCounts.map { markCount in
            // With more marks than shades, the shades repeat.
            let place = marksSeen.firstIndex(of: markCount.symbol) ?? 0
            let shade = Self.palette[place % Self.palette.count]
            return ProtocolChart.Part(
                symbol: markCount.symbol, count: markCount.count, shade: shade)
        }
    }

    /// Colours the nodes by the featured number, on a scale from its lowest to its highest so far.
    private func colorOnScale(_ marking: inout Marking, by featured: NodeCensus.Summary) {
        let ranges = history.compactMap { $0[featured.name]?.range }
        let low = ranges.reduce(featured.range.lowerBound) { min($0, $1.lowerBound) }
        let high = ranges.reduce(featured.range.upperBound) { max($0, $1.upperBound) }

        marking.groups = Marking.scaleGroups
        for (index, number) in marking.numbers.enumerated() {
            guard let number else { continue }

            // 0 is the low end of the scale, and 1 the high end. If both are equal, use the middle.
            let position = high > low ? (number - low) / (high - low) : 0.5
            let step = Int((position * Double(marking.groups.count - 1)).rounded())
            marking.groups[step].nodes.insert(NodeID(index))
        }

        marking.scale = Marking.Scale(
            low: "\(featured.name) \(low.significant())", middle: ((low + high) / 2).significant(),
            high: high.significant())
    }
}

// MARK: Charts

/// Each chart has a bar for each census in `history`, and notes about the present census.
extension FileMonitor {
    private static let maxRangeCharts = 3
    /// The share of the peak variance at which its chart has a reference line.
    private static let varianceReferenceShare = 0.001

    /// Returns at least three charts, the most important first. `symbols` holds the marks that have
    /// appeared so far.
    private func charts(of census: NodeCensus, _ symbols: [Unicode.Scalar], nodeCount: Int)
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

    private func rangeChart(of summary: NodeCensus.Summary, in census: NodeCensus) -> ProtocolChart
    {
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

    private func bars(_ range: (NodeCensus) -> ClosedRange<Double>?) -> [ProtocolChart.Sample] {
        history.map { ProtocolChart.Sample(instant: $0.instant, range: range($0)) }
    }
}

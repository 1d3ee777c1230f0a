import Text

/// The observer of a protocol file, which collects the recorded numbers, the marks and the links of
/// its nodes. Each of its samples is a `NodeCensus`.
///
/// The extensions build the dashboard's state: `+State` with the headline, `+Map` and `+Charts`.
struct FileMonitor: ProtocolMonitor {
    /// The most samples in `history`. When it is full, every second sample is dropped.
    private static let historyLength = 240

    /// Samples of the whole run, at equal distances. Only the dashboard and traces keep them.
    private(set) var history: [NodeCensus] = []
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
    /// The nodes per mark: `L at 1 node, f at 24 nodes`.
    var marksText: String {
        marks.map { "\($0.symbol) at \($0.count.groupedWithNoun("node"))" }.joined(separator: ", ")
    }
}

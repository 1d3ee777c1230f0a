import Text

/// The observer of a protocol file, which collects the numbers, marks and links of its nodes.
struct FileMonitor: ProtocolMonitor {
    /// The number of samples at which every second one is dropped.
    private static let historyLength = 240

    /// Samples of the whole run, at equal distances. Only the dashboard and traces keep them.
    private(set) var history: [NodeCensus] = []
    private var interval = TimeSpan.milliseconds(100)
    private(set) var nextSample = Instant.zero

    mutating func restart(at now: Instant) { if history.isEmpty { nextSample = now } }

    mutating func sample(_ cluster: MonitoredCluster) {
        if history.count == Self.historyLength {
            history = stride(from: 0, to: history.count, by: 2).map { history[$0] }
            interval = interval * 2
        }
        history.append(NodeCensus(cluster))
        nextSample = nextSample + interval
    }

    func metricSamples(of cluster: MonitoredCluster) -> [MetricSample] {
        if history.isEmpty { return [] }
        let censuses = history.filter { $0.instant < cluster.now } + [NodeCensus(cluster)]
        return censuses.map { MetricSample(instant: $0.instant, metrics: $0.metrics) }
    }

    func report(on cluster: MonitoredCluster) -> ProtocolReport {
        let census = NodeCensus(cluster)
        var lines = census.summaries.flatMap { summary -> [ProtocolField] in
            guard summary.count > 0 else {
                return [
                    ProtocolField(summary.name, .text("no \(cluster.nodeNoun) has recorded it"))
                ]
            }
            let nodes =
                "recorded by \(summary.count.grouped) of \(cluster.liveCount.grouped(cluster.nodeNoun))"
            let text =
                "mean \(summary.mean.significant(6))  variance \(summary.variance.significant())  "
                + "min \(summary.range.lowerBound.significant(6))  max \(summary.range.upperBound.significant(6))"
            return [ProtocolField(summary.name, .text(text)), ProtocolField("", .text(nodes))]
        }
        if !census.marks.isEmpty { lines.append(ProtocolField("marks", .text(census.marksText))) }
        return ProtocolReport(metrics: census.metrics, lines: lines)
    }
}

extension NodeCensus {
    /// The nodes per mark: `L at 1 node, f at 24 nodes`.
    var marksText: String {
        marks.map { "\($0.symbol) at \($0.count.grouped("node"))" }.joined(separator: ", ")
    }
}

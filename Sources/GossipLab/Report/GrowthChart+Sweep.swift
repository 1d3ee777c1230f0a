import Charts
import Engine
import Text

/// The chart of a sweep over the number of nodes. Each cluster size has a bar for its latency, and
/// a bar for its cost:
///
///     nodes   max, ms                       msgs/value
///         4       200 ███                         5.00 █
///        16       600 █████████                  33.00 ████
///        64      1400 ████████████████████      161.00 ████████████████████
///
/// The name of a series stands above its rows.
///
/// If the runs gossip in rounds until they converge, the chart `countsRounds`. A point's `latency`
/// then holds the number of rounds, and its `messagesPerBroadcast` the messages per node.
extension GrowthChart {
    // MARK: From a report

    /// Returns nil unless the sweep is over the number of nodes.
    init?(_ report: SweepReport, _ names: CombinationNames) {
        guard names.isNodeCountSweep else { return nil }

        let countsRounds = report.isMeasuredInRounds
        let timeMetric: Metric = countsRounds ? .rounds : report.latencyMetric

        func point(for cluster: SweepReport.Combination) -> Point? {
            let time = cluster.outcomes.mean(of: timeMetric)
            let cost =
                countsRounds
                ? cluster.messagesPerNode : cluster.outcomes.mean(of: .messagesPerBroadcast)
            guard let latency = time.mean, let messages = cost.mean else { return nil }
            return Point(
                nodeCount: cluster.scenario.nodeCount, latency: latency,
                messagesPerBroadcast: messages)
        }

        var series: [Series] = []
        for (name, clusters) in names.combinationsBySeries(of: report) {
            let points = clusters.compactMap(point)
            if !points.isEmpty { series.append(Series(name: name, points: points)) }
        }
        self.init(series, subtitle: names.subtitle, countsRounds: countsRounds)
    }

    // MARK: As text

    private static let nodeCountWidth = 9
    private static let numberWidth = 10
    private static let barWidth = 20

    func text(isUTF8: Bool) -> String {
        let points = series.flatMap(\.points)
        let maxLatency = points.map(\.latency).max() ?? 0
        let maxCost = points.map(\.messagesPerBroadcast).max() ?? 0
        let latencyBar = Bar(upTo: maxLatency, width: Self.barWidth, isUTF8: isUTF8)
        let costBar = Bar(upTo: maxCost, width: Self.barWidth, isUTF8: isUTF8)

        let heading = Self.line(
            nodes: "nodes",
            latency: Self.cell(countsRounds ? "rounds" : "max, ms"),
            cost: Self.cell(countsRounds ? "msgs/node" : "msgs/value"))
        var lines = [heading]
        for oneSeries in series {
            if !oneSeries.name.isEmpty { lines.append(oneSeries.name) }
            for point in oneSeries.points {
                let cost = point.messagesPerBroadcast
                let row = Self.line(
                    nodes: "\(point.nodeCount)",
                    latency: Self.cell(point.latency.fixed(0), bar: latencyBar.text(point.latency)),
                    cost: Self.cell(cost.fixed(2), bar: costBar.text(cost)))
                lines.append(row)
            }
        }
        return lines.joined(separator: "\n")
    }

    /// Returns a number with its bar, or a title with the room for a bar.
    private static func cell(_ text: String, bar: String? = nil) -> String {
        let bar = bar ?? String(repeating: " ", count: barWidth)
        return "\(text.rightAligned(to: numberWidth)) \(bar)"
    }

    private static func line(nodes: String, latency: String, cost: String) -> String {
        "\(nodes.rightAligned(to: nodeCountWidth))\(latency)  \(cost)".trimmingTrailingBlanks
    }
}

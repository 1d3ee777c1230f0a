import Drawing
import Engine
import Text

/// The progress of the current value in each cluster of a race, in one chart: the share of the live
/// nodes that have it, over time.
///
/// The axis counts rounds if all clusters gossip in the same rounds, and milliseconds otherwise.
struct RaceCurves {
    let names: [String]
    let clusters: [ClusterSnapshot]
    /// Entry i has the value's arrivals at the nodes of cluster i; nil before the value starts.
    let arrivalsByCluster: [ValueArrivals?]
    /// The vertical axis: the nodes reached, or the nodes still missing on a logarithmic scale.
    var measure = CurveChart.Measure.reached

    /// The columns of the frame's upper edge that are not available for the title.
    private static let titleMargin = 6

    var curves: [CurveChart.Curve] {
        let roundLength = clusters.commonRoundLength
        return zip(names, zip(clusters, arrivalsByCluster)).map { name, clusterAndArrivals in
            let (cluster, arrivals) = clusterAndArrivals
            let points =
                arrivals.map { Self.points(of: $0, in: cluster, roundLength: roundLength) } ?? []
            return CurveChart.Curve(name: name, points: points, nodeCount: cluster.liveCount)
        }
    }

    func draw(on canvas: inout Canvas, in frame: Rect, glyphs: GlyphSet) {
        let title = title(within: frame.columns - Self.titleMargin)
        canvas.drawFrame(frame, title: title)

        let chart = CurveChart(
            curves: curves, measure: measure, reaching: leastAxis, glyphs: glyphs)
        var area = PaneFrame.contentArea(of: frame)
        guard names.count > 1 else { return chart.draw(on: &canvas, in: area) }

        // The legend follows the title in the upper edge if it fits, and otherwise takes a row.
        // It has a blank on each side, and stays clear of the corner.
        let titleEnd = "╭ ".displayWidth + title.displayWidth + " ─".displayWidth
        let edge = frame.leftColumns(frame.columns - "─╮".displayWidth).droppingColumns(titleEnd)
        let legends = [chart.legend(gap: "  "), chart.legend(gap: " ")]
        if let legend = legends.first(where: { $0.columns + 2 <= edge.columns }) {
            canvas.writeLine(.label(" ") + legend + .label(" "), in: edge)
        } else {
            canvas.append([chart.legend(gap: "  ")], to: &area)
        }
        chart.draw(on: &canvas, in: area)
    }

    /// The least extent of the horizontal axis, and its unit. The axis covers the time that the
    /// slowest gossiping cluster is expected to need, and `CurveChart` extends it if necessary.
    private var leastAxis: (end: Double, unit: String) {
        let milliseconds = clusters.map(\.scenario.estimatedGossipTime).reduce(.zero, max)
            .inMilliseconds
        guard let roundLength = clusters.commonRoundLength else { return (milliseconds, "ms") }
        return (milliseconds / roundLength.inMilliseconds, "rounds")
    }

    private func title(within columns: Int) -> String {
        if measure == .reached { return "nodes reached" }
        let long = "nodes still missing, logarithmic"
        return long.displayWidth <= columns ? long : "nodes missing"
    }

    /// Returns the share of live nodes after each round or, without rounds, after each arrival.
    /// `roundLength` is nil if the axis counts milliseconds.
    private static func points(
        of value: ValueArrivals, in cluster: ClusterSnapshot, roundLength: TimeSpan?
    ) -> [CurveChart.Point] {
        let position = { (instant: Instant) -> Double in
            guard let roundLength else {
                return cluster.scenario.timeWithoutJitter(instant - value.acceptedAt).inMilliseconds
            }
            return Double(value.round(at: instant, length: roundLength))
        }
        // The distance before an arrival at which the curve starts to rise. In milliseconds, the
        // curve rises in vertical steps. In rounds, it slopes up from the previous round.
        let riseWidth: Double = roundLength == nil ? 0 : 1

        let liveCount = Double(max(1, cluster.nodeStates.count { $0 != .down }))
        var points: [CurveChart.Point] = []
        var reachedCount = 0.0
        // A node counts with its first arrival, unless it is down now.
        var isReached = [Bool](repeating: false, count: cluster.nodeStates.count)
        for arrival in value.arrivals {
            let node = arrival.node.index
            if isReached[node] || cluster.nodeStates[node] == .down { continue }
            isReached[node] = true

            let x = position(arrival.at)
            if let last = points.last {
                if last.x == x {
                    // Arrivals at the same position share one point.
                    points.removeLast()
                } else {
                    // The curve is level until it starts to rise.
                    points.append(CurveChart.Point(x: x - riseWidth, share: last.share))
                }
            }
            reachedCount += 1
            points.append(CurveChart.Point(x: x, share: reachedCount / liveCount))
        }

        // An unfinished curve continues level, up to where an arrival now would make it rise.
        let levelEnd = position(cluster.now) - riseWidth
        if let last = points.last, last.share < 1, levelEnd > last.x {
            points.append(CurveChart.Point(x: levelEnd, share: last.share))
        }
        return points
    }
}

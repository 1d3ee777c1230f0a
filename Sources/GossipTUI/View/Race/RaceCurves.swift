import Drawing
import Engine
import Text

/// The progress of the current value in each cluster of a race, in one chart: the share of the live
/// nodes that have it, over time. `RaceScreen` and lessons show it.
///
/// The axis counts rounds if all clusters gossip in the same rounds, and milliseconds otherwise.
struct RaceCurves {
    let names: [String]
    let clusters: [ClusterSnapshot]
    /// The arrivals of the value in each cluster; nil before it starts.
    let paths: [ValueArrivals?]
    var measure = CurveChart.Measure.reached

    /// The curve of each cluster.
    var curves: [CurveChart.Curve] {
        let round = clusters.commonRound
        return zip(names, zip(clusters, paths)).map { name, side in
            let (cluster, path) = side
            let points = path.map { Self.points(of: $0, in: cluster, round) } ?? []
            return CurveChart.Curve(name: name, points: points, nodeCount: cluster.liveCount)
        }
    }

    func draw(on canvas: inout Canvas, in frame: Rect, glyphs: GlyphSet) {
        let title = title(within: frame.columns - 6)
        canvas.drawFrame(frame, title: title)

        let round = clusters.commonRound
        let expected = clusters.map(\.scenario.gossipTime).reduce(.zero, max).inMilliseconds
        let chart = CurveChart(
            curves: curves, measure: measure,
            reaching: (expected / (round?.inMilliseconds ?? 1), round == nil ? "ms" : "rounds"),
            glyphs: glyphs)
        var area = PaneFrame.inside(of: frame)
        // A single curve needs no legend.
        guard names.count > 1 else { return chart.draw(on: &canvas, in: area) }

        // The legend follows the title in the upper edge if it fits, and otherwise takes a row.
        let edge = frame.leftmost(frame.columns - 2).droppingColumns(title.columns + 4)
        let legends = [chart.legend(gap: "  "), chart.legend(gap: " ")]
        if let legend = legends.first(where: { $0.columns + 2 <= edge.columns }) {
            canvas.writeLine(.label(" ") + legend + .label(" "), in: edge)
        } else {
            canvas.append([chart.legend(gap: "  ")], to: &area)
        }
        chart.draw(on: &canvas, in: area)
    }

    private func title(within columns: Int) -> String {
        if measure == .reached { return "nodes reached" }
        let long = "nodes still missing, logarithmic"
        return long.columns <= columns ? long : "nodes missing"
    }

    /// Returns the share of live nodes after each round or, without rounds, after each arrival.
    /// `round` is the length of a round; nil if the axis counts milliseconds.
    private static func points(
        of path: ValueArrivals, in cluster: ClusterSnapshot, _ round: TimeSpan?
    ) -> [CurveChart.Point] {
        let position = { (instant: Instant) -> Double in
            guard let round else {
                return cluster.scenario.nominalTime(instant - path.acceptedAt).inMilliseconds
            }
            return Double(path.round(at: instant, length: round))
        }

        // Nodes that are down never count, and the others count only with their first arrival.
        var isSkipped = cluster.nodeStates.map { $0 == .down }
        let liveCount = Double(max(1, isSkipped.count { !$0 }))
        var points: [CurveChart.Point] = []
        var reachedCount = 0.0
        for arrival in path.arrivals {
            if isSkipped[arrival.node.index] { continue }
            isSkipped[arrival.node.index] = true

            let x = position(arrival.at)
            if let last = points.last {
                if last.x == x {
                    // Arrivals at the same position share one point.
                    points.removeLast()
                } else {
                    // The share was constant until this arrival, or until the round before it.
                    points.append(CurveChart.Point(x: round == nil ? x : x - 1, share: last.share))
                }
            }
            reachedCount += 1
            points.append(CurveChart.Point(x: x, share: reachedCount / liveCount))
        }

        // An unfinished curve continues level until now, or until the previous round.
        let present = position(cluster.now) - (round == nil ? 0 : 1)
        if let last = points.last, last.share < 1, present > last.x {
            points.append(CurveChart.Point(x: present, share: last.share))
        }
        return points
    }
}

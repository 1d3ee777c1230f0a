import Drawing
import Engine
import Text

/// The progress of the current value in each cluster of a race, in one chart.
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
            CurveChart.Curve(
                name: name, points: side.1.map { Self.points(of: $0, in: side.0, round) } ?? [],
                nodeCount: side.0.liveCount)
        }
    }

    func draw(on canvas: inout Canvas, in frame: Rect, glyphs: GlyphSet) {
        let titles =
            measure == .reached
            ? ["nodes reached"] : ["nodes still missing, logarithmic", "nodes missing"]
        let title = titles.first { $0.columns + 6 <= frame.columns } ?? titles[titles.count - 1]
        canvas.drawFrame(frame, title: title)
        let round = clusters.commonRound
        let expected = clusters.map(\.scenario.gossipTime).reduce(.zero, max).inMilliseconds
        let chart = CurveChart(
            curves: curves, measure: measure,
            reaching: (expected / (round?.inMilliseconds ?? 1), round == nil ? "ms" : "rounds"),
            glyphs: glyphs)
        let edge = frame.leftmost(frame.columns - 2).droppingColumns(title.columns + 4)
        let legend = [chart.legend(gap: "  "), chart.legend(gap: " ")].first {
            $0.columns + 2 <= edge.columns
        }
        var area = PaneFrame.inside(of: frame)
        // A single curve needs no legend.
        guard names.count > 1 else { return chart.draw(on: &canvas, in: area) }
        if let legend {
            canvas.writeLine(.label(" ") + legend + .label(" "), in: edge)
        } else {
            canvas.append([chart.legend(gap: "  ")], to: &area)
        }
        chart.draw(on: &canvas, in: area)
    }

    /// Returns the share of live nodes after each round or, without rounds, after each arrival.
    private static func points(
        of path: ValueArrivals, in cluster: ClusterSnapshot, _ round: TimeSpan?
    ) -> [CurveChart.Point] {
        let position = { (instant: Instant) -> Double in
            guard let round else {
                return cluster.scenario.nominalTime(instant - path.acceptedAt).inMilliseconds
            }
            return Double(path.round(at: instant, length: round))
        }
        var isKnown = cluster.nodeStates.map { $0 == .down }
        let liveCount = Double(max(1, isKnown.count { !$0 }))
        var points: [CurveChart.Point] = []
        var count = 0.0
        for arrival in path.arrivals where !isKnown[arrival.node.index] {
            isKnown[arrival.node.index] = true
            let x = position(arrival.at)
            if let last = points.last, last.x == x {
                points.removeLast()
            } else if let last = points.last {
                // The share was constant until this arrival, or until the round before it.
                points.append(CurveChart.Point(x: round == nil ? x : x - 1, share: last.share))
            }
            count += 1
            points.append(CurveChart.Point(x: x, share: count / liveCount))
        }
        let present = position(cluster.now) - (round == nil ? 0 : 1)
        if let last = points.last, last.share < 1, present > last.x {
            points.append(CurveChart.Point(x: present, share: last.share))
        }
        return points
    }
}

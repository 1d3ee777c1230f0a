import Engine
import Text

/// One plotted point in the SVG picture of a `TradeOffChart`. All lengths are in pixels.
///
/// Its rank decides its shape: a large marker on the Pareto front, a small marker off the front,
/// and a cross if it is incomparable.
struct SVGChartMark {
    private let mark: ChartLayout.Mark
    private let layout: ChartLayout

    init(_ mark: ChartLayout.Mark, in layout: ChartLayout) {
        self.mark = mark
        self.layout = layout
    }

    private var point: TradeOffChart.Point { mark.point }
    private var chart: TradeOffChart { layout.chart }

    /// The SVG group of all parts of the point, in the colour of its series.
    var element: String {
        let color = SVGDocument.color(ofSeries: mark.series)
        return #"<g fill="\#(color)" stroke="\#(color)"><title>\#(tooltip.escapedForXML)</title>"#
            + "\(errorBarsAndCross)\(marker)\(ring)</g>"
    }

    /// The name of the point and its two measured values. Unless the user chose other quantities
    /// for the axes, these are the messages per operation and the latency.
    private var tooltip: String {
        let tradeOff = point.tradeOff
        let values =
            chart.hasChosenAxes
            ? "\(chart.yHeading): \(tradeOff.y.fixed(2)); \(chart.xHeading): \(tradeOff.x.fixed(2))"
            : "\(tradeOff.y.fixed(2)) msgs/op, \(tradeOff.x.fixed(0)) ms"
        return "\(point.name): \(values)"
    }

    /// The error bars and the cross, if the point has them, as one path.
    private var errorBarsAndCross: String {
        let bars = [layout.horizontalErrorBar(of: point), layout.verticalErrorBar(of: point)]
        var strokes = bars.filter { !$0.isEmpty }.map(SVGDocument.line).joined()

        let hasCross = point.rank == .incomparable
        if hasCross {
            let moveToCenter = SVGDocument.line([mark.place])
            let diagonals = "m-4 -4l8 8m0 -8l-8 8"
            strokes += moveToCenter + diagonals
        }

        // On axes that the user chose, error bars can be long. They are faint, so that they do not
        // hide the lines. A path that includes a cross keeps its full strength.
        let isFaint = chart.hasChosenAxes && !hasCross
        let opacity = isFaint ? #" opacity="0.35""# : ""
        return #"<path d="\#(strokes)"\#(opacity)/>"#
    }

    /// The shape of the point's series. The radius 0 hides it if the point has a cross instead.
    private var marker: String {
        let radius =
            switch point.rank {
            case .front: 5.5
            case .dominated: 3.2
            case .incomparable: 0.0
            }
        return SVGDocument.marker(ofSeries: mark.series, at: mark.place, radius: radius)
    }

    /// The ring around the best point for a challenge; empty for any other point.
    private var ring: String {
        guard point.isBest else { return "" }
        let center = mark.place
        return #"<circle cx="\#(center.x)" cy="\#(center.y)" r="10" fill="none" stroke-width="2"/>"#
    }
}

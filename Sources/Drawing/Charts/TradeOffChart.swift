package import Engine
import Text

/// The values of two metrics that compete, such as a latency and the messages that it costs.
package struct TradeOff: Hashable, Sendable {
    package var x: Double
    package var y: Double

    package init(x: Double, y: Double) {
        self.x = x
        self.y = y
    }

    /// Creates the usual pair: the maximum latency in milliseconds, and messages per operation.
    package init(latency: Double, messages: Double) { self.init(x: latency, y: messages) }

    init(_ limits: ChallengeLimits) {
        self.init(
            latency: limits.maximum.inMilliseconds, messages: limits.messagesPerOperation)
    }
}

/// A scatter plot of one metric against another, by default messages per operation against latency.
/// Lower is better on both axes.
///
/// For runs of a challenge's workload (`isChallenge`), the chart also shows the `ChallengeLimits`
/// and the `ReferenceCurve`.
///
/// This type holds the data and the scales. `ChartLayout` places them, `svg` draws them as a
/// picture, and `CellChart` with characters.
package struct TradeOffChart {
    package private(set) var series: [Series]
    /// True if the points of a series are in order and lines connect them.
    let hasLines: Bool
    let subtitle: String
    /// The limits in the picture; empty if they do not apply to the runs.
    let limits: [ChallengeLimits]
    /// True for a chart that must fit into a pane of the dashboard. Its names are shorter, and its
    /// labels are placed by other rules.
    let isSmall: Bool
    /// The text in the upper left of a small chart, which names both axes; empty for other charts.
    let caption: String
    let xScale: AxisScale
    private(set) var yScale: AxisScale
    /// The quantities that the user chose for the axes; nil for the default, messages per operation
    /// against latency.
    package let axes: SweepReport.Axes?
    /// The name of the option whose values label the points, such as the interval for a label
    /// `50ms`; nil if the labels need no explanation.
    package var labelOptionName: String?

    var hasChosenAxes: Bool { axes != nil }
    /// True if `CellChart` draws the lines between points, if there are any, as rows of dots.
    var connectsPointsInCells: Bool { hasChosenAxes }
    private var showsChallenge: Bool { !limits.isEmpty }

    /// Creates a chart whose axes cover the limits and the comparable points, or all points if none
    /// is comparable. A point beyond an axis is drawn at the edge.
    ///
    /// The default axes are logarithmic if possible, so that equal ratios have equal distances
    /// and a single slow run does not crowd the other points together.
    package init(
        _ series: [Series], isChallenge: Bool, hasLines: Bool = false, subtitle: String = "",
        axes: SweepReport.Axes? = nil
    ) {
        self.series = series
        self.axes = axes
        self.hasLines = hasLines
        self.subtitle = subtitle
        limits = isChallenge ? ChallengeLimits.all : []
        let shown = Self.tradeOffsToCover(in: series) + limits.map { TradeOff($0) }
        xScale = Self.scale(of: axes?.x, covering: shown.map(\.x))
        yScale = Self.scale(of: axes?.y, covering: shown.map(\.y))
        isSmall = false
        caption = ""
    }

    /// Creates a small chart with logarithmic axes that do not depend on the points.
    package init(
        _ series: [Series], isChallenge: Bool, latencies: ClosedRange<Double>,
        messages: ClosedRange<Double>, caption: String = ""
    ) {
        self.series = series
        axes = nil
        hasLines = false
        subtitle = ""
        isSmall = true
        self.caption = caption
        limits = isChallenge ? ChallengeLimits.all : []
        xScale = AxisScale(.logarithmic, range: latencies)
        yScale = AxisScale(.logarithmic, range: messages)
    }

    // MARK: Scales

    private static func tradeOffsToCover(in series: [Series]) -> [TradeOff] {
        let points = series.flatMap(\.points)
        let comparable = points.filter { $0.rank != .incomparable }
        return (comparable.isEmpty ? points : comparable).map(\.tradeOff)
    }

    /// Returns the scale of an axis. `quantity` is nil for a default axis, which is logarithmic. An
    /// axis that the user chose is linear, unless its values are positive and the greatest is at
    /// least 20 times the least; for times, 4 times is enough.
    private static func scale(of quantity: Quantity?, covering values: [Double]) -> AxisScale {
        guard let quantity else { return AxisScale(.logarithmic, covering: values) }
        let least = values.min() ?? 0
        let greatest = values.max() ?? 0

        let minRatioForLogarithmic: Double = quantity.metric.isTime ? 4 : 20
        if least > 0 && greatest / least >= minRatioForLogarithmic {
            return AxisScale(.logarithmic, covering: [least, greatest])
        }

        // Leave room for labels: 5 % at each end, in addition to the margin that `AxisScale` adds.
        // The axis extends below 0 only if a value is negative.
        let margin = (greatest - least) / 20
        let start = least < 0 ? least - margin : max(0, least - margin)
        return AxisScale(.linear, covering: [start, greatest + margin])
    }

    // MARK: Words

    package var xTitle: String {
        if let axes { return axes.x.title }
        // The challenges limit the stable latency.
        return showsChallenge ? "maximum stable latency" : "longest latency"
    }
    var yTitle: String { axes?.y.title ?? "messages per operation" }

    /// The unit of the horizontal axis; empty for plain numbers.
    var xUnit: String { axes?.x.unitSymbol ?? "ms" }

    /// The titles with their units.
    var xHeading: String { Self.heading(xTitle, unit: xUnit) }
    package var yHeading: String { Self.heading(yTitle, unit: axes?.y.unitSymbol ?? "") }

    private static func heading(_ title: String, unit: String) -> String {
        unit.isEmpty ? title : "\(title), \(unit)"
    }

    /// True if `CellChart` writes each label right after its point's sign, as in `a16`, instead of
    /// looking for a free place. That needs labels that are short values of one option.
    package var appendsLabelsToSigns: Bool {
        let areOptionValues = labelOptionName != nil
        let maxAppendedLength = 3
        return areOptionValues && points.allSatisfy { $0.label.count <= maxAppendedLength }
    }

    /// Returns the label of a tick. On chosen axes, large numbers such as bytes get a metric
    /// prefix: `20k`.
    func label(ofTick tick: Double) -> String {
        guard hasChosenAxes, abs(tick) >= 10_000 else { return tick.grouped }
        if abs(tick) >= 1e9 { return (tick / 1e9).compactText + "G" }
        if abs(tick) >= 1e6 { return (tick / 1e6).compactText + "M" }
        return (tick / 1e3).compactText + "k"
    }

    /// Returns the name of a challenge in the picture: `challenge 3d`, or `3d` in a small chart.
    func name(of limits: ChallengeLimits) -> String {
        isSmall ? limits.shortName : limits.name
    }

    // MARK: Panels and the reference curve

    package var points: [Point] { series.flatMap(\.points) }

    /// The plots of the chart, one for each distinct `Point.panel`. Each is a copy of the chart
    /// with only that panel's points, and with a vertical scale that fits them, regardless of the
    /// `limits`. A chart with a single plot is returned unchanged.
    package var panels: [(name: String, chart: TradeOffChart)] {
        var names: [String] = []
        for point in points where !names.contains(point.panel) { names.append(point.panel) }
        guard names.count > 1 else { return [(names.first ?? "", self)] }

        return names.map { name in
            var chart = self
            for index in series.indices {
                chart.series[index].keepPoints(inPanel: name)
            }
            let values = Self.tradeOffsToCover(in: chart.series).map(\.y)
            chart.yScale = Self.scale(of: axes?.y, covering: values)
            return (name, chart)
        }
    }

    /// Returns the point of the reference curve at a `position`, 0...1, along the latency axis.
    ///
    /// The curve is shown only where it needs fewer messages than the points of the Pareto front
    /// that are at least as fast. Returns nil elsewhere, and also if the chart or that latency has
    /// no curve, or if the point is above or below the chart.
    func referenceCurvePoint(at position: Double) -> TradeOff? {
        let milliseconds = xScale.value(at: position)
        guard showsChallenge else { return nil }

        let latency = TimeSpan.microseconds(Int64(milliseconds * 1_000))
        guard let messages = ReferenceCurve.messagesPerOperation(within: latency),
            yScale.range.contains(messages)
        else { return nil }

        let isDominated = points.contains {
            $0.rank == .front && $0.tradeOff.x <= milliseconds && $0.tradeOff.y <= messages
        }
        if isDominated { return nil }
        return TradeOff(latency: milliseconds, messages: messages)
    }
}

// MARK: Points and series

extension TradeOffChart {
    /// A measured result in the scatter plot, with its label. In the report of a sweep, it is the
    /// mean of the runs of one combination.
    package struct Point {
        package enum Rank {
            /// On the Pareto front: no competing point is lower on one axis, and as low on the
            /// other.
            case front
            case dominated
            /// Some run lost values or could not be measured.
            case incomparable
        }

        package enum LabelPriority: Int {
            case usual
            case high
            /// The label is shown even if it covers something.
            case absolute
        }

        /// The values of the two metrics, in the units of the axes.
        package let tradeOff: TradeOff
        /// The lower and the upper end of the 95 % confidence interval on each axis;
        /// empty if there is no interval, as for a single run.
        private(set) var xBounds: [Double] = []
        private(set) var yBounds: [Double] = []
        /// The text beside the point, such as `50ms`; may be empty.
        package let label: String
        /// The options that tell the point from all others, such as `tree4, 50ms`.
        package let name: String
        package var rank = Rank.dominated
        /// The names of the challenges for which this point needs the fewest messages, among the
        /// points whose runs are all within the limits. A name is like `challenge 3d`, or `both`
        /// for 3d and 3e at once.
        package var bestForChallenges: [String] = []
        package var labelPriority = LabelPriority.usual
        /// The name of the plot that has the point; empty if the chart has a single plot.
        package var panel = ""

        var isBest: Bool { !bestForChallenges.isEmpty }

        package init(_ tradeOff: TradeOff, label: String = "") {
            self.tradeOff = tradeOff
            self.label = label
            name = label
        }

        /// Creates the point for a sweep's `combination`; nil if a measurement is missing.
        package init?(
            _ combination: SweepReport.Combination, on axes: SweepReport.Axes, label: String,
            name: String
        ) {
            let x = combination.mean(of: axes.x)
            let y = combination.mean(of: axes.y)
            guard let xMean = x.mean, let yMean = y.mean else { return nil }

            let xFactor = axes.x.metric.displayFactor
            let yFactor = axes.y.metric.displayFactor
            tradeOff = TradeOff(x: xMean * xFactor, y: yMean * yFactor)
            xBounds = x.interval.map { [$0.lowerBound * xFactor, $0.upperBound * xFactor] } ?? []
            yBounds = y.interval.map { [$0.lowerBound * yFactor, $0.upperBound * yFactor] } ?? []
            self.label = label
            self.name = name
            if !combination.isComparable(by: axes) { rank = .incomparable }
        }
    }

    package struct Series {
        /// The options that all points share, such as `tree4`; may be empty.
        package let name: String
        /// The character that `CellChart` draws for a point of the series. It is capitalized for a
        /// point on the Pareto front.
        package let sign: Character
        package private(set) var points: [Point]
        /// True if labels may cover the points.
        let isBackground: Bool

        package init(
            name: String = "", sign: Character, points: [Point], isBackground: Bool = false
        ) {
            self.name = name
            self.sign = sign
            self.points = points
            self.isBackground = isBackground
        }

        fileprivate mutating func keepPoints(inPanel panel: String) {
            points.removeAll { $0.panel != panel }
        }
    }
}

extension Quantity {
    /// The title of an axis, without its unit. A quantity that is measured at a given time keeps
    /// the user's own `text`, which includes that time.
    fileprivate var title: String {
        let isMeasuredAtEnd = instant == nil
        return isMeasuredAtEnd ? metric.title : text
    }

    fileprivate var unitSymbol: String {
        if metric.isTime { return "ms" }
        return metric.unit == .share ? "%" : ""
    }
}

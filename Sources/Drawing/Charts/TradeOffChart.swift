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

    /// Creates the corner of the area that `limits` allow.
    init(_ limits: ChallengeLimits) {
        self.init(
            latency: limits.maximum.inMilliseconds, messages: limits.messagesPerOperation)
    }
}

/// A scatter plot of one metric against another, by default messages per operation against latency.
/// Lower is better on both axes.
///
/// In the report of a sweep, which runs every combination of some options, a point is one
/// combination. A *challenge* is an exercise with a fixed workload and with limits on messages and
/// latency. For runs of that workload (`isChallenge`), the chart also shows the `ChallengeLimits`
/// and the `ReferenceCurve`, which is the cost of sending all values through an efficient hub.
///
/// This type holds the data and the scales. `ChartLayout` places them, `svg` draws them as a
/// picture, and `CellChart` with characters.
package struct TradeOffChart {
    package struct Point {
        /// The standing of a point among the others.
        package enum Rank {
            /// On the Pareto front: no competing point is lower on one axis, and as low on the
            /// other.
            case front
            /// Not on the front.
            case dominated
            /// Some run lost values or could not be measured.
            case incomparable
        }

        /// The priority of a point's label when labels compete for space.
        package enum Claim: Int {
            case usual
            case high
            /// The label is shown even if it covers something.
            case absolute
        }

        /// The values of the two metrics, in the units of the axes.
        package let place: TradeOff
        /// The lower and the upper end of the 95 % confidence interval of `place` on each axis;
        /// empty if there is no interval, as for a single run.
        private(set) var xBounds: [Double] = []
        private(set) var yBounds: [Double] = []
        /// The text beside the point, such as `50ms`; may be empty.
        package let label: String
        /// The options that tell the point from all others, such as `tree4, 50ms`.
        package let name: String
        package var rank = Rank.dominated
        /// The names of the challenges for which this point needs the fewest messages, among the
        /// points whose runs are all within the limits. The name `both` stands for meeting the
        /// limits of both challenges, 3d and 3e, at once.
        package var bestFor: [String] = []
        package var claim = Claim.usual
        /// The name of the plot that has the point; empty if the chart has a single plot.
        package var panel = ""

        var isBest: Bool { !bestFor.isEmpty }

        package init(_ place: TradeOff, label: String = "") {
            self.place = place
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

            // The factors that convert each metric to the unit of its axis.
            let xFactor = axes.x.metric.scale
            let yFactor = axes.y.metric.scale
            place = TradeOff(x: xMean * xFactor, y: yMean * yFactor)
            xBounds = x.interval.map { [$0.lowerBound * xFactor, $0.upperBound * xFactor] } ?? []
            yBounds = y.interval.map { [$0.lowerBound * yFactor, $0.upperBound * yFactor] } ?? []
            self.label = label
            self.name = name
            if !combination.isComparable(by: axes) { rank = .incomparable }
        }
    }

    /// Points that belong together.
    package struct Series {
        /// The options that all points share, such as `tree4`; may be empty.
        package let name: String
        /// The character that `CellChart` draws for a point of the series. It is capitalized for a
        /// point on the Pareto front.
        package let sign: Character
        package fileprivate(set) var points: [Point]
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
    }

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
    package var labelName: String?

    var hasChosenAxes: Bool { axes != nil }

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
        let shown = Self.shownPlaces(in: series) + limits.map { TradeOff($0) }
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

    /// Returns the places of the points that the axes must cover.
    private static func shownPlaces(in series: [Series]) -> [TradeOff] {
        let points = series.flatMap(\.points)
        let comparable = points.filter { $0.rank != .incomparable }
        return (comparable.isEmpty ? points : comparable).map(\.place)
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

    /// The title of the horizontal axis.
    package var xTitle: String {
        if let axes { return axes.x.title }
        // A latency is the time until all nodes have a value. The *stable* latency is an estimate
        // of it from the clients' reads, and is the latency that the challenges limit.
        return limits.isEmpty ? "longest latency" : "maximum stable latency"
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
    package var joinsLabels: Bool {
        let areOptionValues = labelName != nil
        let maxJoinedLength = 3
        return areOptionValues && points.allSatisfy { $0.label.count <= maxJoinedLength }
    }

    /// Returns the label of a tick. On chosen axes, large numbers such as bytes get a metric
    /// prefix: `20k`.
    func label(ofTick tick: Double) -> String {
        guard hasChosenAxes, abs(tick) >= 10_000 else { return tick.grouped }
        if abs(tick) >= 1e9 { return (tick / 1e9).plain + "G" }
        if abs(tick) >= 1e6 { return (tick / 1e6).plain + "M" }
        return (tick / 1e3).plain + "k"
    }

    /// Returns the name of a challenge in the picture: `challenge 3d`, or `3d` in a small chart.
    func name(of limits: ChallengeLimits) -> String {
        isSmall ? limits.shortName : limits.name
    }

    // MARK: Points

    /// The points of all series.
    package var points: [Point] { series.flatMap(\.points) }

    /// The plots of the chart, one for each distinct `Point.panel`. Each is a copy of the chart
    /// with only that panel's points, and with a vertical scale that fits them.
    package var panels: [(name: String, chart: TradeOffChart)] {
        var names: [String] = []
        for point in points where !names.contains(point.panel) { names.append(point.panel) }
        guard names.count > 1 else { return [(names.first ?? "", self)] }

        return names.map { name in
            var chart = self
            for index in series.indices {
                chart.series[index].points.removeAll { $0.panel != name }
            }
            let values = Self.shownPlaces(in: chart.series).map(\.y)
            chart.yScale = Self.scale(of: axes?.y, covering: values)
            return (name, chart)
        }
    }

    /// Returns the point of the reference curve at a `position`, 0...1, along the latency axis.
    ///
    /// The curve is shown only where it needs fewer messages than the points of the Pareto front
    /// that are at least as fast. Returns nil elsewhere, and also if the chart or that latency has
    /// no curve, or if the point is above or below the chart.
    func reference(at position: Double) -> TradeOff? {
        let milliseconds = xScale.value(at: position)
        let isChallenge = !limits.isEmpty
        guard isChallenge else { return nil }

        let latency = TimeSpan.microseconds(Int64(milliseconds * 1_000))
        guard let messages = ReferenceCurve.messagesPerOperation(within: latency),
            yScale.range.contains(messages)
        else { return nil }

        let isDominated = points.contains {
            $0.rank == .front && $0.place.x <= milliseconds && $0.place.y <= messages
        }
        if isDominated { return nil }
        return TradeOff(latency: milliseconds, messages: messages)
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

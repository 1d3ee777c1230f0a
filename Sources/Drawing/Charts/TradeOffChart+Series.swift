package import Engine

/// The data of the chart: its points, grouped into series. In the report of a sweep, a point is the
/// mean of the runs of one combination.
extension TradeOffChart {
    /// A measured result in the scatter plot, with its label.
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

        mutating func keepPoints(inPanel panel: String) {
            points.removeAll { $0.panel != panel }
        }
    }
}

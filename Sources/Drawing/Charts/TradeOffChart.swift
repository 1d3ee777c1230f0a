package import Engine

/// A latency, and the messages that it costs.
package struct TradeOff: Hashable, Sendable {
    /// The maximum latency in milliseconds, 0 or more.
    package var latency: Double
    /// Messages per operation, 0 or more.
    package var messages: Double

    package init(latency: Double, messages: Double) {
        self.latency = latency
        self.messages = messages
    }

    /// Creates the corner of the area that `limits` allow.
    init(_ limits: ChallengeLimits) {
        self.init(
            latency: limits.maximum.inMilliseconds, messages: limits.messagesPerOperation)
    }
}

/// Messages per operation against latency: points, the challenge's limits, and the reference curve.
///
/// `svg` draws it as a picture, `CellChart` with characters.
package struct TradeOffChart {
    package struct Point {
        package enum Rank {
            /// On the Pareto front: no other point needs fewer messages at the same or a lower
            /// latency.
            case front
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

        package let place: TradeOff
        /// The bounds of the 95 % confidence intervals of the two means; empty for a single run.
        private(set) var latencyBounds: [Double] = []
        private(set) var messagesBounds: [Double] = []
        /// The text beside the point, such as `50ms`; may be empty.
        package let label: String
        /// The difference from all other points, such as `tree4, 50ms`.
        package let name: String
        package var rank = Rank.dominated
        /// The challenges, or `both`, for which this point needs the fewest messages among the
        /// points whose runs are all within the limits.
        package var bestFor: [String] = []
        package var claim = Claim.usual

        package init(_ place: TradeOff, label: String = "") {
            self.place = place
            (self.label, name) = (label, label)
        }

        /// Creates the point for a sweep's `combination`, with `metric` as its latency; nil if a
        /// measurement is missing.
        package init?(
            _ combination: SweepReport.Combination, by metric: Metric, label: String,
            name: String
        ) {
            let latency = combination.outcomes.mean(of: metric)
            let messages = combination.outcomes.mean(of: .messagesPerOperation)
            guard let latencyMean = latency.mean, let messagesMean = messages.mean else {
                return nil
            }
            place = TradeOff(latency: latencyMean, messages: messagesMean)
            latencyBounds = latency.interval.map { [$0.lowerBound, $0.upperBound] } ?? []
            messagesBounds = messages.interval.map { [$0.lowerBound, $0.upperBound] } ?? []
            (self.label, self.name) = (label, name)
            if !combination.isComparable(by: metric) { rank = .incomparable }
        }
    }

    /// Points that belong together.
    package struct Series {
        /// The options that all points share, such as `tree4`; may be empty.
        package let name: String
        /// The character for a point of the series; a capital on the front.
        package let sign: Character
        package let points: [Point]
        /// True if labels may cover the points.
        let isBackground: Bool

        package init(
            name: String = "", sign: Character, points: [Point], isBackground: Bool = false
        ) {
            (self.name, self.sign, self.points) = (name, sign, points)
            self.isBackground = isBackground
        }
    }

    package let series: [Series]
    /// True if the points of a series are in order and lines connect them.
    let hasLines: Bool
    let subtitle: String
    /// The limits in the picture; empty if they do not apply to the runs.
    let limits: [ChallengeLimits]
    /// True for a small picture, which says `3d` and not `challenge 3d`.
    let isSmall: Bool
    /// The names of both axes above a small picture.
    let caption: String
    let latencies: AxisScale
    let messages: AxisScale

    /// Creates a chart that shows all comparable points, or all if there are no such points, and
    /// the limits; other points are at its edges.
    ///
    /// Both axes are logarithmic if possible, so that equal ratios have equal distances and a
    /// single slow run does not crowd the other points together.
    package init(
        _ series: [Series], isChallenge: Bool, hasLines: Bool = false, subtitle: String = ""
    ) {
        self.series = series
        self.hasLines = hasLines
        self.subtitle = subtitle
        limits = isChallenge ? ChallengeLimits.all : []
        let points = series.flatMap(\.points)
        let comparable = points.filter { $0.rank != .incomparable }
        var shown = (comparable.isEmpty ? points : comparable).map(\.place)
        shown += limits.map { TradeOff($0) }
        latencies = AxisScale(.logarithmic, covering: shown.map(\.latency))
        messages = AxisScale(.logarithmic, covering: shown.map(\.messages))
        (isSmall, caption) = (false, "")
    }

    /// Creates a small chart with logarithmic axes that do not depend on the points.
    package init(
        _ series: [Series], isChallenge: Bool, latencies: ClosedRange<Double>,
        messages: ClosedRange<Double>, caption: String = ""
    ) {
        self.series = series
        (hasLines, subtitle, isSmall, self.caption) = (false, "", true, caption)
        limits = isChallenge ? ChallengeLimits.all : []
        self.latencies = AxisScale(.logarithmic, range: latencies)
        self.messages = AxisScale(.logarithmic, range: messages)
    }

    /// The title of the latency axis. The challenges limit Maelstrom's stable latency.
    package var latencyTitle: String {
        limits.isEmpty ? "longest latency" : "maximum stable latency"
    }

    /// Returns the name of a challenge in the picture.
    func name(of limits: ChallengeLimits) -> String {
        isSmall ? limits.shortName : limits.name
    }

    package var points: [Point] { series.flatMap(\.points) }

    /// Returns the point of the reference curve at a position, 0...1, on the latency axis; nil if
    /// it is outside the chart or dominated by the Pareto front.
    func reference(at across: Double) -> TradeOff? {
        let latency = latencies.value(at: across)
        guard !limits.isEmpty,
            let messages = ReferenceCurve.messagesPerOperation(
                within: .microseconds(Int64(latency * 1_000))),
            self.messages.range.contains(messages),
            !points.contains(where: {
                $0.rank == .front && $0.place.latency <= latency && $0.place.messages <= messages
            })
        else { return nil }
        return TradeOff(latency: latency, messages: messages)
    }
}

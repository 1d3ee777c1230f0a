/// A statistic of a run whose mean over many seeds is reported.
///
/// Each case is the public form of one of the package's `Metric`s. The extensions below let
/// programs read reports by these cases.
public enum RunFigure: Hashable, Sendable {
    /// Messages between nodes per client operation.
    case messagesPerOperation
    /// Messages between nodes per broadcast.
    case messagesPerBroadcast
    /// Messages between nodes per second of the nodes' lifetime.
    case messagesPerSecond
    /// Bytes between nodes per client operation. Messages count with the size that they have in
    /// Maelstrom.
    case bytesPerOperation
    /// The time from accepting a value until the last node has it, in milliseconds; `share` selects
    /// the quantile over the run's values, such as 0.5 for the median.
    case propagation(share: Double)
    /// Maelstrom's estimate of the same time, in milliseconds.
    case stable(share: Double)
    /// Values that Maelstrom's checker calls lost.
    case lostCount
    /// Values that some node lacks at the end.
    case incompleteCount

    /// Every statistic, in the order of reports.
    public static let all: [RunFigure] =
        [.messagesPerOperation, .messagesPerBroadcast, .messagesPerSecond, .bytesPerOperation]
        + Quantiles<Int>.shares.map { .propagation(share: $0) }
        + Quantiles<Int>.shares.map { .stable(share: $0) }
        + [.lostCount, .incompleteCount]

    /// Returns the statistic in `report`; nil if there was nothing to measure.
    public func value(in report: RunReport) -> Double? { metric.value(in: report) }

    /// Returns the statistic in `figures`, the measurements of a run in progress; nil if nothing
    /// was measured. Always nil for lost values, which are only known at the end.
    public func value(in figures: RunFigures) -> Double? {
        switch self {
        case .messagesPerSecond:
            // A run in progress gives its present rate, and not the mean since its start.
            let quartersPerSecond = 4
            let lastSecond = figures.sentPerQuarterSecond.suffix(quartersPerSecond)
            return Double(lastSecond.reduce(0, +))
        case .incompleteCount:
            // A run in progress counts the values that a live node lacks, ignoring crashed nodes.
            return Metric.missing.value(in: figures)
        default:
            return metric.value(in: figures)
        }
    }

    /// The name shown to users.
    public var title: String {
        self == .incompleteCount ? Metric.missing.shortHeading : metric.shortHeading
    }

    package var metric: Metric {
        switch self {
        case .messagesPerOperation: .messagesPerOperation
        case .messagesPerBroadcast: .messagesPerBroadcast
        case .messagesPerSecond: .messagesPerSecond
        case .bytesPerOperation: .bytesPerOperation
        case .propagation(let share): .latency(share)
        case .stable(let share): .stableLatency(share)
        case .lostCount: .lost
        case .incompleteCount: .incomplete
        }
    }

    /// Creates the statistic that stands for `metric`; nil if there is none.
    fileprivate init?(_ metric: Metric) {
        // `Metric.basicColumns` and `all` list the same statistics in the same order.
        guard let index = Metric.basicColumns.firstIndex(of: metric) else { return nil }
        self = Self.all[index]
    }
}

extension RunOutcome {
    /// Creates an outcome. `value` returns each statistic, or nil if there was nothing to measure.
    public init(seed: UInt64, digest: UInt64, isValid: Bool, value: (RunFigure) -> Double?) {
        self.init(
            seed: seed, digest: digest, isValid: isValid,
            measuring: { metric in RunFigure(metric).flatMap(value) })
    }

    /// The value of `figure`, one of `RunFigure.all`; nil if there was nothing to measure.
    public subscript(figure: RunFigure) -> Double? { figure.metric.value(in: self) }
}

extension SeriesReport {
    /// Every statistic with its mean over the runs that measured it, in the order of
    /// `RunFigure.all`.
    public var means: [(figure: RunFigure, estimate: MeanEstimate)] {
        RunFigure.all.map { ($0, outcomes.mean(of: $0.metric)) }
    }
}

extension SweepReport.Combination {
    /// Returns the mean of `figure` over the runs that have it.
    public func mean(of figure: RunFigure) -> MeanEstimate { outcomes.mean(of: figure.metric) }
}

extension RaceReport {
    /// Returns the comparison of `figure` over the seeds under which both contenders measured it.
    public func comparison(of figure: RunFigure) -> Comparison { comparison(by: figure.metric) }
}

extension ChallengeLimits {
    /// Returns the statistics of a run that are not below their limits.
    ///
    /// `value` returns the run's statistics. A statistic that is nil was not measured, and exceeds
    /// no limit.
    public func excesses(of value: (RunFigure) -> Double?) -> [Excess] {
        excesses(measuring: { metric in RunFigure(metric).flatMap(value) })
    }
}

extension ChallengeLimits.Excess {
    /// The statistic that is not below its limit.
    public var figure: RunFigure {
        // Each metric that a challenge limits has a `RunFigure`, so the fallback is not reached.
        RunFigure(metric) ?? .messagesPerOperation
    }
}

/// A statistic of a run whose mean over many seeds is reported.
public enum RunFigure: Hashable, Sendable {
    case messagesPerOperation
    case messagesPerBroadcast
    /// Per second of the nodes' lifetime.
    case messagesPerSecond
    /// Bytes between nodes, in the size that the messages have on Maelstrom's wire.
    case bytesPerOperation
    /// The time from accepting a value until the last node has it, in milliseconds; `share` selects
    /// the quantile over the run's values.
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
    public func value(in report: RunReport) -> Double? {
        switch self {
        case .messagesPerOperation: report.traffic.messagesPerOperation
        case .messagesPerBroadcast: report.traffic.messagesPerBroadcast
        case .messagesPerSecond: report.messagesPerSecond
        case .bytesPerOperation: report.traffic.bytesPerOperation
        case .propagation(let share): report.propagation.latencies[share]?.inMilliseconds
        case .stable(let share):
            Quantiles(sorted: report.workload.stableLatencies)[share].map(Double.init)
        case .lostCount: Double(report.workload.lostCount)
        case .incompleteCount: Double(report.propagation.incomplete.count)
        }
    }
}

extension RunFigure {
    /// The name shown to users.
    public var title: String {
        switch self {
        case .messagesPerOperation: "msgs/op"
        case .messagesPerBroadcast: "messages per broadcast"
        case .messagesPerSecond: "messages per second"
        case .bytesPerOperation: "bytes/op"
        case .propagation(let share): "\(Self.label(for: share)) latency, ms"
        case .stable(let share): "stable \(Self.label(for: share)), ms"
        case .lostCount: "lost values"
        case .incompleteCount: "values still missing"
        }
    }

    private static func label(for share: Double) -> String {
        share == 0.5 ? "median" : share.percentileLabel
    }

    /// Returns the statistic of a run in progress; nil if nothing was measured. Always nil for lost
    /// values, which are only known at the end.
    public func value(in statistics: RunFigures) -> Double? {
        switch self {
        case .messagesPerOperation: statistics.traffic.messagesPerOperation
        case .messagesPerBroadcast: statistics.traffic.messagesPerBroadcast
        case .messagesPerSecond: Double(statistics.sentPerQuarterSecond.suffix(4).reduce(0, +))
        case .bytesPerOperation: statistics.traffic.bytesPerOperation
        case .propagation(let share): statistics.propagation.quantile(share)?.inMilliseconds
        case .stable(let share):
            // A stable latency is above 0 only if a read missed the value. If all are 0, nothing
            // was measured.
            statistics.stable.maximum == .zero
                ? nil : statistics.stable.quantile(share)?.inMilliseconds
        case .lostCount: nil
        case .incompleteCount: Double(statistics.incompleteCount)
        }
    }
}

extension Double {
    /// The name of a quantile: `min`, `p50`, `max`.
    package var percentileLabel: String {
        switch self {
        case 0: "min"
        case 1: "max"
        default: "p\(Int((self * 100).rounded()))"
        }
    }
}

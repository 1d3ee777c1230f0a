import Engine

// A `LatencyMeasure` is the user's choice among three kinds of latency. This file connects it to
// the engine's histograms and metrics.

extension RunPeriod {
    /// Returns the histogram of `measure` for the values of this period.
    func latencies(_ measure: LatencyMeasure) -> LatencyHistogram {
        switch measure {
        case .delivery: deliveries
        case .lastNode: propagation
        case .stable: stable
        }
    }
}

extension RunFigures {
    /// Returns the histogram of `measure` in these statistics.
    func latencies(_ measure: LatencyMeasure) -> LatencyHistogram {
        switch measure {
        case .delivery: deliveries
        case .lastNode: propagation
        case .stable: stable
        }
    }
}

extension LatencyMeasure {
    /// Creates the measure of which `metric` is a quantile; nil if it is no latency.
    init?(of metric: Metric) {
        // The name up to its first hyphen or digit, such as `p` for `p95`.
        let stem = metric.name.prefix(while: { $0 != "-" && !$0.isNumber })
        switch stem {
        case "stable": self = .stable
        case "delivery": self = .delivery
        case "latency", "median", "max", "p": self = .lastNode
        default: return nil
        }
        guard metric.isTime else { return nil }
    }

    /// Returns the measure until the user chooses one. The challenges limit stable latencies.
    static func standard(for scenario: Scenario) -> LatencyMeasure {
        ChallengeLimits.areMeant(for: scenario) ? .stable : .delivery
    }
}

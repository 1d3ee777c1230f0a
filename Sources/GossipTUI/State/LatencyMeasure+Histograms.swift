import Engine

extension RunPeriod {
    func latencies(_ measure: LatencyMeasure) -> LatencyHistogram {
        switch measure {
        case .delivery: deliveries
        case .lastNode: propagation
        case .stable: stable
        }
    }
}

extension RunFigures {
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
        switch metric.name.prefix(while: { $0 != "-" && !$0.isNumber }) {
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

import Engine

// The engine's histograms and metrics for each `LatencyMeasure`.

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
        case .delivery: deliveryLatencies
        case .lastNode: propagation
        case .stable: stable
        }
    }
}

extension LatencyMeasure {
    /// Creates the measure that `metric` summarizes, such as `.delivery` for `delivery-mean`; nil
    /// if the metric is not one of these latencies.
    init?(of metric: Metric) {
        guard metric.isTime else { return nil }

        // The stem is the name up to its first hyphen or digit, such as `p` for `p95`. A bare
        // statistic, such as `median` or `p95`, is about the time to the last node.
        let stem = metric.name.prefix(while: { $0 != "-" && !$0.isNumber })
        switch stem {
        case "stable": self = .stable
        case "delivery": self = .delivery
        case "latency", "median", "max", "p": self = .lastNode
        default: return nil
        }
    }

    /// Returns the measure to show until the user chooses one. The challenges set their limits on
    /// the stable latency, so a scenario with their cluster and load shows that.
    static func standard(for scenario: Scenario) -> LatencyMeasure {
        ChallengeLimits.areMeant(for: scenario) ? .stable : .delivery
    }
}

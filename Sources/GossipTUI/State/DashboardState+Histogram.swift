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

extension DashboardState {
    var latencyMeasure: LatencyMeasure {
        // A challenge's limits do not apply to a partition, whose summary is about deliveries.
        let isAboutPartition = run.cluster.latestChange.comparison?.isAboutPartition ?? false
        let asked =
            run.mode.traits.latencyMeasure ?? preferences.latencyMeasure
            ?? (isAboutPartition ? .delivery : .standard(for: run.cluster.snapshot.scenario))
        // Without reads, there is only the latency that the stable latency estimates.
        return asked == .stable && !run.cluster.hasReads ? .lastNode : asked
    }

    /// Shows `measure` in the histogram; nil for the next measure.
    mutating func showHistogram(of measure: LatencyMeasure?) {
        let measures = LatencyMeasure.allCases.filter { $0 != .stable || run.cluster.hasReads }
        let next = measure ?? measures.element(1, after: latencyMeasure)
        preferences.latencyMeasure = next
        notice =
            measures.contains(next)
            ? "histogram: \(next.descriptions[0])"
            : "stable latency needs reads, which these clients do not send: try :rate 100"
    }
}

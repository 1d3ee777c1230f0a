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
    /// Returns the measure until the user chooses one. The challenges limit stable latencies.
    static func standard(for scenario: Scenario) -> LatencyMeasure {
        ChallengeLimits.areMeant(for: scenario) ? .stable : .delivery
    }
}

extension DashboardState {
    var latencyMeasure: LatencyMeasure {
        // A challenge's limits do not apply to a partition, whose answer is about deliveries.
        let isAboutPartition = latestChange.comparison?.isAboutPartition ?? false
        return preferences.latencyMeasure
            ?? (isAboutPartition ? .delivery : .standard(for: snapshot.scenario))
    }

    /// Shows `measure` in the histogram; nil for the next measure.
    mutating func showHistogram(of measure: LatencyMeasure?) {
        let next = measure ?? LatencyMeasure.allCases.element(1, after: latencyMeasure)
        preferences.latencyMeasure = next
        notice = "histogram: \(next.descriptions[0])"
    }
}

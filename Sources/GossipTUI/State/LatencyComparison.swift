import Engine

/// The latencies of the previous batch interval, protocol or network.
struct LatencyComparison: Hashable {
    /// The setting that differed, in a word or two: `unbatched`.
    let name: String
    @Indirect var statistics: RunFigures

    /// Returns nil if `stretch` has no complete value, whose first hops would make it look fast. It
    /// is also nil for another topology, which needs all origins: see `TopologyComparison`.
    init?(_ stretch: WatchedRun.Stretch, before present: Scenario) {
        guard stretch.statistics.propagation.count > 0, stretch.scenario.overlay == present.overlay
        else { return nil }
        name = Self.difference(of: stretch.scenario, from: present)
        statistics = stretch.statistics
    }

    private static func difference(of old: Scenario, from new: Scenario) -> String {
        let (was, now) = (old.broadcastProtocol, new.broadcastProtocol)
        if was.rule.name != now.rule.name { return was.rule.name }
        if was.batching != now.batching {
            return was.batching.interval.map { "\($0) batch" } ?? "unbatched"
        }
        return "before"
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
        preferences.latencyMeasure ?? .standard(for: snapshot.scenario)
    }

    /// Shows `measure` in the histogram; nil for the next measure.
    mutating func showHistogram(of measure: LatencyMeasure?) {
        let next = measure ?? LatencyMeasure.allCases.element(1, after: latencyMeasure)
        preferences.latencyMeasure = next
        notice = "histogram: \(next.descriptions[0])"
    }
}

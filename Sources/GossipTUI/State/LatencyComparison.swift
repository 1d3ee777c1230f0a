import Engine

/// The latencies of the previous topology, batch interval or protocol.
struct LatencyComparison: Hashable {
    /// The setting that differed, in a word or two: `grid`.
    let name: String
    @Indirect var statistics: RunFigures

    init(_ stretch: WatchedRun.Stretch, before present: Scenario) {
        name = Self.difference(of: stretch.scenario, from: present)
        statistics = stretch.statistics
    }

    private static func difference(of old: Scenario, from new: Scenario) -> String {
        let (was, now) = (old.broadcastProtocol, new.broadcastProtocol)
        if old.overlay != new.overlay { return old.overlay.title }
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
        notice = "histogram: latency \(next.descriptions[0])"
    }
}

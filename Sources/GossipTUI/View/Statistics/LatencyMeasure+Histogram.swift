import Drawing
import Engine
import Text

extension LatencyMeasure {
    /// Returns the longest title of a histogram that fits, with `note` if there is room.
    func title(within columns: Int, note: String = "") -> String {
        let subjects = [descriptions[0] + note] + descriptions
        return subjects.map { "latency ── \($0)" }.first { $0.displayWidth <= columns } ?? "latency"
    }
}

extension RunFigures {
    /// The suffix of a title if the statistics were reset by a change: `, since 1:12`.
    var sinceNote: String { since > .zero ? ", since \(since.briefClockText)" : "" }
}

extension LatencyChart.Expectations {
    /// Creates the expectations that keep the axes of a histogram of `measure` steady while it
    /// fills.
    init(of measure: LatencyMeasure, in scenario: Scenario) {
        // The challenges limit the stable latency. Under their load, the time axis first reaches to
        // the lowest limit, and grows as longer latencies come in.
        let hasLimits = measure == .stable && ChallengeLimits.areMeant(for: scenario)
        let lowestLimit = ChallengeLimits.challenge3d.median
        // A value is delivered to each node but its origin. Other measures have one sample for it.
        let samplesPerValue = measure == .delivery ? scenario.nodeCount - 1 : 1
        self.init(
            expectedLatency: hasLimits ? lowestLimit : scenario.expectedPropagationTime(),
            samplesPerValue: samplesPerValue)

        // With a constant hop time, the chart aims at a bar for each multiple of it. Stable
        // latencies depend on when clients read, so they are not such multiples.
        if measure != .stable { hopTime = scenario.constantHopTimeOrZero }
    }
}

extension Scenario {
    /// The time in which a value moves on to the next node; zero if it varies. It is the latency of
    /// a link if all links always take the same time, and nodes send at once: they wait neither for
    /// a batch, nor for bandwidth, nor to validate the value.
    var constantHopTimeOrZero: TimeSpan {
        let areLinksUniform =
            network.latency.distribution == .constant && network.hasSingleMeanLatency
        let sendsAtOnce = broadcastProtocol.batching == .eager && !hasSlowSenders
        return areLinksUniform && sendsAtOnce ? network.latency.mean : .zero
    }
}

extension ClusterSnapshot {
    /// The stable latencies; nil while none is above zero, as when no read has missed a value.
    var stableLatencies: LatencyHistogram? {
        guard let maximum = statistics.stable.maximum, maximum > .zero else { return nil }
        return statistics.stable
    }
}

import Drawing
import Engine
import Text

/// The title and the axis of a live histogram of latencies, such as that of `LatencyPane`.
extension LatencyMeasure {
    /// Returns the longest title of a histogram that fits, with `note` if there is room. The
    /// `descriptions` of a measure are ordered longest first.
    func title(within columns: Int, note: String = "") -> String {
        let subjects = [descriptions[0] + note] + descriptions
        return subjects.map { "latency ── \($0)" }.first { $0.columns <= columns } ?? "latency"
    }
}

extension RunFigures {
    /// The suffix of a title if the statistics were reset by a change: `, since 1:12`.
    var sinceNote: String { since > .zero ? ", since \(since.briefClock)" : "" }
}

extension LatencyChart.Growth {
    /// Creates the expectations that keep the axes of a histogram of `measure` steady while it
    /// fills: how long the latencies will be, and how many samples each value will add.
    init(of measure: LatencyMeasure, in scenario: Scenario) {
        // The challenges 3d and 3e limit the stable latency. If the chart marks their limits, its
        // axis covers at least the lowest limit, which is that of the median in 3d.
        let marksLimits = measure == .stable && ChallengeLimits.areMeant(for: scenario)
        // A value is delivered to each node but its origin. Other measures have one sample for it.
        let samplesPerValue = measure == .delivery ? scenario.nodeCount - 1 : 1
        self.init(
            expectedLatency: marksLimits
                ? ChallengeLimits.challenge3d.median : scenario.expectedTime(),
            samplesPerValue: samplesPerValue)

        // Stable latencies are estimates from the clients' reads, and not multiples of a hop.
        if measure != .stable { hop = scenario.constantHop }
    }
}

extension Scenario {
    /// The time of each hop, for the axis of a histogram; zero if it varies. A hop takes just the
    /// mean latency if all links always take that time, and nothing delays a value at its sender:
    /// no batching, no bandwidth limit and no validation.
    var constantHop: TimeSpan {
        let areLinksUniform = network.latency.distribution == .constant && network.hasEqualLinks
        let sendsAtOnce = broadcastProtocol.batching == .eager && !hasSlowSenders
        return areLinksUniform && sendsAtOnce ? network.latency.mean : .zero
    }
}

extension ClusterSnapshot {
    /// The stable latencies: for each value, the time after which no read of a client misses it.
    /// Nil until a read has missed a value, because they are all zero before that.
    var stableLatencies: LatencyHistogram? {
        guard let maximum = statistics.stable.maximum, maximum > .zero else { return nil }
        return statistics.stable
    }
}

import Drawing
import Engine
import Text

/// The title and the axis of a live histogram of latencies, such as that of `LatencyPane`.
///
/// A histogram shows one of three measures:
///
///     delivery    the time until one node has a value, with a sample for each node
///     lastNode    the time until the last node has it
///     stable      an estimate of that time from outside: when clients' reads stop missing it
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
    var sinceNote: String { since > .zero ? ", since \(since.briefClockText)" : "" }
}

extension LatencyChart.Expectations {
    /// Creates the expectations that keep the axes of a histogram of `measure` steady while it
    /// fills:
    ///
    /// - `expectedLatency`: how far the time axis should reach from the start;
    /// - `samplesPerValue`: how many samples each value will add;
    /// - `hopTime`: the time over one link, if it is constant. Latencies are then multiples of it, such
    ///   as 100, 200 and 300 ms, so the chart aims at one bar for each multiple.
    init(of measure: LatencyMeasure, in scenario: Scenario) {
        // Fly.io's broadcast challenges are standard tests, of which "3d" and "3e" set limits on
        // the stable latency. In a run with their load, `LatencyPane` has the chart mark those
        // limits with lines. The time axis then starts out long enough for the lowest line, which
        // is 3d's limit on the median. It grows when longer latencies come in.
        let marksLimits = measure == .stable && ChallengeLimits.areMeant(for: scenario)
        // A value is delivered to each node but its origin. Other measures have one sample for it.
        let samplesPerValue = measure == .delivery ? scenario.nodeCount - 1 : 1
        self.init(
            expectedLatency: marksLimits
                ? ChallengeLimits.challenge3d.median : scenario.expectedPropagationTime(),
            samplesPerValue: samplesPerValue)

        // Stable latencies depend on when clients read, so they are not multiples of a hop.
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
    /// The stable latencies: for each value, the time after which no read of a client misses it.
    /// Nil until a read has missed a value, because they are all zero before that.
    var stableLatencies: LatencyHistogram? {
        guard let maximum = statistics.stable.maximum, maximum > .zero else { return nil }
        return statistics.stable
    }
}

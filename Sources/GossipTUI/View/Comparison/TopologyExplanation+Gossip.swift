import Drawing
import Engine
import Text

/// The sentences for measured times that gossip has distorted.
///
/// Gossip can make a side faster than its graph explains, by a *shortcut*: a delivery that gossip
/// made before the protocol's usual forwarding did. And after a fault, a value may be slower,
/// because it has to wait for gossip.
///
/// The two *sides* are the previous topology and the present one. `maxima` are their measured
/// times: the longest latency on each side. The graphs predict those times by a computed *flood*,
/// in which each node forwards a value to its neighbours.
extension TopologyExplanation {
    /// The record of what gossip did to the measured values on each side; nil unless the same
    /// values were simulated on both topologies.
    private var gossipEffects: Pair<ControlledResult.SideResult>? {
        measurement.controlRunResult?.sides
    }

    private var sidesWithShortcut: [ComparisonSide] {
        gossipEffects?.sides(where: \.hasAntiEntropyShortcut) ?? []
    }

    /// The sides on which the slowest value reached its last node by gossip.
    private var sidesFinishedByGossip: [ComparisonSide] {
        gossipEffects?.sides(where: \.isSlowestByAntiEntropy) ?? []
    }

    /// Returns true if gossip has upset the result: a side that should have lost has won or tied,
    /// and has had a shortcut.
    func isDecidedByGossip(_ maxima: Pair<TimeSpan>) -> Bool {
        sidesWithShortcut.contains { shouldHaveLost($0, among: maxima) }
    }

    /// Returns true if a `side` has the longer flood, and yet its measured time is shorter than the
    /// other's, or within 5 % of it.
    private func shouldHaveLost(_ side: ComparisonSide, among maxima: Pair<TimeSpan>) -> Bool {
        // A fault may have slowed the other side down, and so explain the result without gossip.
        guard areFloodsComparable, !hasFault else { return false }

        let other = side.opposite
        guard let floods = graphs.mapBoth(floodFromMeasuredOrigins),
            floods[side].timeOrHopCount > floods[other].timeOrHopCount
        else { return false }
        return maxima[side] < maxima[other] || RaceCourse.areTied(maxima[side], maxima[other])
    }

    /// Returns the wordings of a remark, longest first; empty unless gossip has made a side's time
    /// longer or shorter than its links explain. `measure` is the kind of latency in `maxima`.
    func gossipRemark(on maxima: Pair<TimeSpan>, _ measure: LatencyMeasure) -> [String] {
        guard gossipEffects != nil else { return [] }
        let times = maxima.map { "\($0.wholeMilliseconds) ms" }

        let spedUpSides = sidesWithShortcut.filter { side in
            shouldHaveLost(side, among: maxima)
                || isFasterThanItsHops(side, maximum: maxima[side], measure)
        }
        let delayedSides = sidesFinishedByGossip.filter { !spedUpSides.contains($0) }

        // A delay is reported only if a fault explains it. Of two delayed sides, take the slower.
        if let faultClause, let side = delayedSides.max(by: { maxima[$0] < maxima[$1] }) {
            let fact = "The \(times[side]) on \(names[side]) includes a wait for gossip"
            return ["\(fact), because \(faultClause).", "\(fact)."]
        }

        guard let side = spedUpSides.first else { return [] }
        guard spedUpSides.count == 1 else {
            return [
                "The \(times.baseline) and the \(times.changed) are luck: gossip found shortcuts.",
                "Both are luck: gossip found shortcuts.",
            ]
        }
        return [
            "The \(times[side]) on \(names[side]) is luck: gossip found a shortcut.",
            "\(times[side]) is luck: gossip found a shortcut.",
        ]
    }

    /// Returns true if the measured `maximum` of a `side` is less than the hops of its flood need:
    /// 600 ms, say, for 8 hops of 100 ms.
    private func isFasterThanItsHops(
        _ side: ComparisonSide, maximum: TimeSpan, _ measure: LatencyMeasure
    ) -> Bool {
        guard areFloodsComparable, let flood = floodFromMeasuredOrigins(in: graphs[side]) else {
            return false
        }

        // A random latency may be lower without any gossip. So may the `.stable` latency, which is
        // only estimated from the clients' reads.
        let latency = scenario.network.latency
        let hasFixedHopTime = hasEqualLinks && latency.distribution == .constant
        guard hasFixedHopTime, measure != .stable else { return false }
        return maximum < latency.mean * Int64(flood.hopCount)
    }
}

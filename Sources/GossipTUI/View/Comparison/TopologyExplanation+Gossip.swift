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
/// times: the longest latency on each side.
///
/// The graphs predict those times by a computed *flood*, in which each node forwards a value to its
/// neighbours. A flood has a `hopCount` to its last node, and a `timeOrHopCount`: its time or, if links
/// take no time, its hops. `slowestFlood` picks the longest flood from the nodes at which the
/// measured values began. It is nil if no flood from those nodes was computed.
///
/// The prediction applies (`graphsPredictResult`) if the nodes really flood, and the sides differ
/// only in their links.
extension TopologyExplanation {
    /// A pair of records, one for each side, of how gossip has affected the measured values. They
    /// come from `controlResult`, the result of simulating the same values on both topologies; nil
    /// without that simulation. `gossipEffects.sides(where:)` lists the sides that pass a test.
    private var gossipEffects: Pair<ControlledResult.SideResult>? {
        comparison.controlResult?.sides
    }

    /// Returns true if gossip has upset the result: a side that should have lost has won or tied,
    /// and has had a shortcut.
    func isDecidedByGossip(_ maxima: Pair<TimeSpan>) -> Bool {
        guard let gossipEffects else { return false }
        return gossipEffects.sides(where: \.hasGossipShortcut).contains {
            shouldHaveLost($0, among: maxima)
        }
    }

    /// Returns true if a `side` has the longer flood, and yet its measured time is shorter than the
    /// other's, or within 5 % of it.
    private func shouldHaveLost(_ side: ComparisonSide, among maxima: Pair<TimeSpan>) -> Bool {
        // A fault may have slowed the other side down, and so explain the result without gossip.
        guard graphsPredictResult, !hasFault else { return false }

        let other = side.opposite
        guard let floods = graphs.mapBoth(slowestFlood),
            floods[side].timeOrHopCount > floods[other].timeOrHopCount
        else { return false }
        return maxima[side] < maxima[other] || RaceCourse.areTied(maxima[side], maxima[other])
    }

    /// Returns the wordings of one remark, longest first, of which the screen shows one that fits.
    /// It is empty unless gossip has made a side's time longer or shorter than its links explain.
    /// `measure` is the kind of latency in `maxima`.
    func gossipRemark(on maxima: Pair<TimeSpan>, _ measure: LatencyMeasure) -> [String] {
        guard let gossipEffects else { return [] }
        let times = maxima.map { "\($0.wholeMilliseconds) ms" }

        let spedUpSides = gossipEffects.sides(where: \.hasGossipShortcut).filter {
            isTooFast($0, among: maxima, measure)
        }
        // On these sides, the slowest value had to wait until gossip brought it to its last node.
        let delayedSides = gossipEffects.sides(where: \.isSlowestByGossip).filter {
            !spedUpSides.contains($0)
        }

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

    /// Returns true if the maximum of a `side` is lower than its hops suggest: if it should have
    /// lost, or if it took less time than its hops need at the latency of a link.
    private func isTooFast(
        _ side: ComparisonSide, among maxima: Pair<TimeSpan>, _ measure: LatencyMeasure
    ) -> Bool {
        if shouldHaveLost(side, among: maxima) { return true }
        guard graphsPredictResult, let flood = slowestFlood(in: graphs[side]) else { return false }

        // 8 hops of 100 ms need 800 ms, so a maximum of 600 ms is too fast. A fault cannot explain
        // that, because it makes no path shorter. The bound needs the same, constant latency on all
        // links. It does not hold for `.stable`, which is only estimated from the clients' reads.
        //
        // `scenario` is the present one. The sides differ only in their links, so both have its
        // latency.
        let latency = scenario.network.latency
        let hasEqualHops = hasEqualLinks && latency.distribution == .constant
        guard hasEqualHops, measure != .stable else { return false }
        return maxima[side] < latency.mean * Int64(flood.hopCount)
    }
}

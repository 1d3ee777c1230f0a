import Drawing
import Engine
import Text

/// The remarks on measured times that gossip has distorted.
///
/// A side's time is its longest latency, and `maxima` has both times. Gossip can distort a time in
/// two ways:
///
///     luck     gossip finds a *shortcut*: it reaches a node before the usual forwarding does
///     a wait   after a fault, a node has to wait until gossip brings it the value
extension TopologyExplanation {
    /// Returns the wordings of a remark on a wait or else on luck; empty if there is neither.
    func gossipRemark(on maxima: Pair<TimeSpan>, _ measure: LatencyMeasure) -> [String] {
        let luckySides = sidesWithShortcut.filter { side in
            winsOrTiesDespiteLongerFlood(side, maxima: maxima)
                || isFasterThanItsHops(side, maximum: maxima[side], measure)
        }

        // If gossip reached the last node, and that was not luck, the node was waiting for it.
        let waitingSides = sidesFinishedByGossip.filter { !luckySides.contains($0) }
        return waitRemark(on: waitingSides, maxima: maxima)
            ?? luckRemark(on: luckySides, maxima: maxima)
    }

    /// Returns true if a shortcut has let a side win or tie although its flood is the longer one.
    func isDecidedByGossip(_ maxima: Pair<TimeSpan>) -> Bool {
        sidesWithShortcut.contains { winsOrTiesDespiteLongerFlood($0, maxima: maxima) }
    }

    /// Returns the remark on the slowest of the `waitingSides`; nil if there is none, or if no
    /// fault explains the wait.
    private func waitRemark(on waitingSides: [ComparisonSide], maxima: Pair<TimeSpan>) -> [String]?
    {
        guard let faultClause, let side = waitingSides.max(by: { maxima[$0] < maxima[$1] }) else {
            return nil
        }
        let time = "\(maxima[side].wholeMilliseconds) ms"
        let fact = "The \(time) on \(names[side]) includes a wait for gossip"
        return ["\(fact), because \(faultClause).", "\(fact)."]
    }

    private func luckRemark(on luckySides: [ComparisonSide], maxima: Pair<TimeSpan>) -> [String] {
        guard let side = luckySides.first else { return [] }
        let times = maxima.map { "\($0.wholeMilliseconds) ms" }
        if luckySides.count == 1 {
            return [
                "The \(times[side]) on \(names[side]) is luck: gossip found a shortcut.",
                "\(times[side]) is luck: gossip found a shortcut.",
            ]
        }
        return [
            "The \(times.baseline) and the \(times.changed) are luck: gossip found shortcuts.",
            "Both are luck: gossip found shortcuts.",
        ]
    }

    /// The result of the simulation on each side; nil if the values were not simulated on both.
    private var results: Pair<ControlledResult.SideResult>? { measurement.controlRunResult?.sides }

    private var sidesWithShortcut: [ComparisonSide] {
        results?.sides(where: \.hasAntiEntropyShortcut) ?? []
    }

    private var sidesFinishedByGossip: [ComparisonSide] {
        results?.sides(where: \.isSlowestByAntiEntropy) ?? []
    }

    /// Returns true if the flood that is computed from the graph is longer for `side`, and yet its
    /// measured time is shorter than the other's, or within 5 % of it.
    private func winsOrTiesDespiteLongerFlood(_ side: ComparisonSide, maxima: Pair<TimeSpan>)
        -> Bool
    {
        // The floods tell what to expect only if both sides flood, differ just in their links, and
        // meet no fault.
        guard areFloodsComparable, !hasFault else { return false }

        // In a large graph, the flood from a given origin may not have been computed.
        let other = side.opposite
        guard let ownFlood = floodFromMeasuredOrigins(in: graphs[side]),
            let otherFlood = floodFromMeasuredOrigins(in: graphs[other])
        else { return false }

        guard ownFlood.timeOrHopCount > otherFlood.timeOrHopCount else { return false }
        return maxima[side] < maxima[other] || RaceCourse.areTied(maxima[side], maxima[other])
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

/// The search for the fault that held up a value on one link: a *cut*, which is a set of blocked
/// links, or an *outage*, which is a crash or a pause of one node.
///
/// "n3 was cut off" is easier to read than "the link from n1 to n3 was cut". So the queries name a
/// blocked link's *isolated node*, if it has one: an end that the cut separates from many nodes.
/// The caller's `Isolation` says from how many: half of the cluster, or all other nodes.
extension FaultLog {
    /// Returns the fault to blame for a slow hop, with the node that it struck. `times` is the
    /// duration of the hop, in which `source` had a value that `destination` lacked.
    ///
    /// The candidates are the cuts of the link and the outages of the two nodes. The one that
    /// overlaps `times` the most is blamed, provided that it covers more than a quarter of `times`;
    /// otherwise the result is nil. For a cut, `node` is the link's isolated node, if it has one.
    package func blockage(
        from source: NodeID, to destination: NodeID, during times: ClosedRange<Instant>,
        isolation: Isolation = .fromHalf
    ) -> (node: NodeID?, period: Period)? {
        var candidates = blockedPeriods(from: source, to: destination, isolation: isolation)
        for node in [destination, source] { candidates += outages(of: node).map { (node, $0) } }

        let longest = candidates.max {
            $0.period.overlap(with: times) < $1.period.overlap(with: times)
        }
        guard let longest else { return nil }
        let duration = times.upperBound - times.lowerBound
        let coversQuarter = longest.period.overlap(with: times) * 4 > duration
        return coversQuarter ? longest : nil
    }

    /// Returns the periods in which the link from `source` to `destination` was blocked, oldest
    /// first. Cuts that follow each other without a gap form one period.
    ///
    /// `node` is the link's isolated node. It is nil unless the same node was isolated throughout
    /// the period.
    package func blockedPeriods(from source: NodeID, to destination: NodeID, isolation: Isolation)
        -> [(node: NodeID?, period: Period)]
    {
        var periods: [(node: NodeID?, period: Period)] = []
        for cut in cuts where cut.links.contains(from: source, to: destination) {
            let isolatedNode = cut.isolatedEnd(from: source, to: destination, isolation)
            if let last = periods.last, last.period.end == cut.period.start {
                // One cut has replaced another without a break, so join their periods.
                if last.node != isolatedNode { periods[periods.count - 1].node = nil }
                periods[periods.count - 1].period.end = cut.period.end
            } else {
                periods.append((isolatedNode, cut.period))
            }
        }
        return periods
    }
}

extension FaultLog.Period {
    /// Returns the length of the overlap with `times`; negative if there is a gap between them.
    fileprivate func overlap(with times: ClosedRange<Instant>) -> TimeSpan {
        min(end, times.upperBound) - max(start, times.lowerBound)
    }
}

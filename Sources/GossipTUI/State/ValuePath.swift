import Drawing
import Engine

/// The hops by which a value reached one node, and the parts of their times.
struct ValuePath: Hashable {
    struct Hop: Hashable {
        let source: NodeID
        let destination: NodeID
        let times: HopTimes
        /// False if a repair brought the value, such as anti-entropy or a request.
        let isPushed: Bool
        /// The number of copies of the same message that were before it in the sender's uplink.
        let earlierCopyCount: Int
    }

    let value: ValueID
    /// The hops from the origin; at least one.
    let hops: [Hop]
    /// True if the user has chosen the node. Otherwise it is the latest to have got the value.
    let isChosen: Bool

    /// Creates the path to `node`, or to the last node if that is nil. Returns nil if no other node
    /// has sent the value there. O(arrivals).
    init?(_ arrivals: ValueArrivals, to node: NodeID? = nil, validationTime: TimeSpan) {
        guard let end = node ?? arrivals.arrivals.last?.node else { return nil }
        (value, isChosen) = (arrivals.value, node != nil)
        hops = arrivals.path(to: end, validationTime: validationTime).compactMap { arrival, times in
            arrival.source.map {
                Hop(
                    source: $0, destination: arrival.node, times: times,
                    isPushed: arrival.kind == .dissemination,
                    earlierCopyCount: arrival.transmission.earlierCopyCount)
            }
        }
        if hops.isEmpty { return nil }
    }

    var destination: NodeID { hops[hops.count - 1].destination }

    /// The sums over all hops.
    var times: HopTimes { HopTimes(sumOf: hops.map(\.times)) }

    /// The part with the largest sum; the first of equal parts.
    var largestPart: HopTimes.Part { times.parts.max { $0.span < $1.span }?.part ?? .flight }

    /// Returns the index of the hop that spent most time on `part`.
    func worstHop(for part: HopTimes.Part) -> Int {
        hops.indices.max { hops[$0].times[part] < hops[$1].times[part] } ?? 0
    }
}

extension DashboardState {
    /// True if the screen splits the hops of a path into their parts.
    var showsHopTimes: Bool {
        let scenario = snapshot.scenario
        return scenario.hasSlowSenders && realNodes == nil
            && scenario.broadcastProtocol.traits.goal == nil
    }

    /// True if the statistics count per delivery and per value, as studies of large values do, and
    /// not per client operation, as Maelstrom does.
    var measuresDeliveries: Bool {
        let scenario = snapshot.scenario
        guard realNodes == nil, !ChallengeLimits.areMeant(for: scenario) else { return false }
        return showsHopTimes || scenario.workload.valueInterval != nil
            || scenario.broadcastProtocol.traits.lazyRepair != nil
    }

    /// The value whose last node is explained, which is that of the headline; nil while the first
    /// value is spreading.
    var explainedValue: ValueID? {
        let followsValues = selectedValue != nil || !snapshot.scenario.workload.isConcurrent
        if followsValues, let finishedValue { return finishedValue }
        let statistics = snapshot.statistics
        let isFirst = statistics.propagation.count == 0
        return isFirst && snapshot.isUseful(of: statistics.slowestValue)
            ? nil : statistics.slowestValue
    }
}

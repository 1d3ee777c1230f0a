import Drawing
import Engine

/// The hops by which a value reached one node, and the parts of their times.
struct ValuePath: Hashable {
    struct Hop: Hashable {
        let source: NodeID
        let destination: NodeID
        var times: HopTimes
        /// False if a repair brought the value, such as anti-entropy or a request.
        let isPushed: Bool
        /// The number of copies of the same message that were before it in the sender's uplink.
        let earlierCopyCount: Int
        /// The fault that explains the wait before the hop; nil if none does.
        var fault: FaultLog.Period?
        /// The node that the fault struck; nil if it only cut the link.
        var faultyNode: NodeID?
        /// True if the receiver had held the value before a crash.
        var isRecovery = false
    }

    let value: ValueID
    /// The hops from the origin; at least one.
    let hops: [Hop]
    /// True if the user has chosen the node. Otherwise it is the latest to have got the value.
    let isChosen: Bool

    /// Creates the path to `node`, or to the last node if that is nil. Returns nil if no other node
    /// has sent the value there. O(arrivals).
    init?(of value: ValueID, to node: NodeID? = nil, in run: WatchedRun) {
        guard let arrivals = run.arrivals(of: value),
            let end = node ?? arrivals.arrivals.last?.node
        else { return nil }
        (self.value, isChosen) = (value, node != nil)
        let scenario = run.currentScenario
        let path = arrivals.path(to: end, validationTime: scenario.broadcastProtocol.validationTime)
        hops = path.compactMap { arrival, times -> Hop? in
            guard let source = arrival.source else { return nil }
            var hop = Hop(
                source: source, destination: arrival.node, times: times,
                isPushed: arrival.kind == .dissemination,
                earlierCopyCount: arrival.transmission.earlierCopyCount)
            let sentAt = arrival.sentAt ?? arrival.at
            let fault = run.faultLog.obstacle(
                from: source, to: arrival.node,
                during: sentAt - max(.zero, times[.waiting])...sentAt)
            let outage = run.faultLog.outages(of: arrival.node).last {
                (arrivals.acceptedAt...arrival.at).contains($0.end)
            }
            // However short a crash is, it erases what the node had, and what was on its way.
            hop.fault =
                fault?.period ?? (outage?.obstacle == .crash && !hop.isPushed ? outage : nil)
            hop.faultyNode = fault == nil ? arrival.node : fault?.node
            hop.isRecovery =
                hop.fault?.obstacle == .crash
                && arrivals.arrivals.contains { $0.node == arrival.node && $0.at < arrival.at }
            if outage?.obstacle == .pause, outage?.end == arrival.at {
                let link = scenario.network.latency(from: source, to: arrival.node)
                hop.times.countPause(beyond: link.mean)
            }
            return hop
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

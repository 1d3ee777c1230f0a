import Drawing
import Engine

/// The hops by which a value reached one node, such as n0 → n1 → n6, and where the time went.
///
/// `HopTimes` divides the time of each hop into parts, such as waiting and flight. `PathPane` draws
/// the hops, and `PathCause` explains why the value took so long.
struct ValuePath: Hashable {
    struct Hop: Hashable {
        let source: NodeID
        let destination: NodeID
        var times: HopTimes
        /// True if the protocol's usual forwarding brought the value. False if a repair did, such
        /// as anti-entropy or a request.
        let isPushed: Bool
        /// The number of messages with the same values that the sender queued just before this one.
        let earlierCopyCount: Int
        /// The fault that explains the wait before the hop; nil if none does.
        var fault: Fault?
    }

    /// A crash, a pause or a cut that delayed a hop.
    struct Fault: Hashable {
        /// The fault's kind (its `obstacle`), start and end.
        let period: FaultLog.Period
        /// The node that was crashed, paused or cut off; nil for a cut that only blocked the link.
        let node: NodeID?
        /// True if the fault is a crash, and the receiver had already got the value once before.
        var isRecovery = false
    }

    let value: ValueID
    /// The hops from the origin; at least one.
    let hops: [Hop]
    /// True if the user has chosen the destination. Otherwise the path leads to the node that got
    /// the value last.
    let isChosen: Bool

    /// Creates the path to `node` or, if that is nil, to the node that got the value last. Returns
    /// nil if no other node has sent the value there. O(arrivals).
    ///
    /// A node that receives the value again after a crash counts as the last. `gossip-lab explain`
    /// uses that node's first arrival instead.
    init?(of value: ValueID, to node: NodeID? = nil, in run: WatchedRun) {
        guard let allArrivals = run.arrivals(of: value),
            let end = node ?? allArrivals.arrivals.last?.node
        else { return nil }
        self.value = value
        isChosen = node != nil

        let validationTime = run.currentScenario.broadcastProtocol.validationTime
        let path = allArrivals.path(to: end, validationTime: validationTime)
        hops = path.compactMap { arrival, times in
            Hop(endingIn: arrival, of: allArrivals, times: times, in: run)
        }
        if hops.isEmpty { return nil }
    }

    var destination: NodeID { hops[hops.count - 1].destination }

    var times: HopTimes { HopTimes(sumOf: hops.map(\.times)) }

    /// The part with the largest sum; the first of equal parts.
    var largestPart: HopTimes.Part { times.parts.max { $0.span < $1.span }?.part ?? .flight }

    func worstHop(for part: HopTimes.Part) -> Int {
        hops.indices.max { hops[$0].times[part] < hops[$1].times[part] } ?? 0
    }
}

extension ValuePath.Hop {
    /// Creates the hop that ends in `arrival`, and looks for a fault that delayed it. Returns nil
    /// if no node sent the value, as at its origin.
    fileprivate init?(
        endingIn arrival: ValueArrivals.Arrival, of allArrivals: ValueArrivals, times: HopTimes,
        in run: WatchedRun
    ) {
        guard let source = arrival.source else { return nil }
        self.init(
            source: source, destination: arrival.node, times: times,
            isPushed: arrival.kind == .dissemination,
            earlierCopyCount: arrival.transmission.earlierCopyCount)

        // The receiver's latest crash or pause that ended while the value was on its way.
        let outage = run.faultLog.outages(of: destination).last {
            (allArrivals.acceptedAt...arrival.at).contains($0.end)
        }

        fault = findFault(delaying: arrival, receiverOutage: outage, in: run)
        if fault?.period.obstacle == .crash {
            fault?.isRecovery = allArrivals.arrivals.contains { earlier in
                earlier.node == arrival.node && earlier.at < arrival.at
            }
        }

        // A paused node gets its messages when it resumes. The time for which the message waited
        // has so far been counted as flight, so move the excess over the link's latency to `pause`.
        let arrivedAtEndOfPause = outage?.obstacle == .pause && outage?.end == arrival.at
        if arrivedAtEndOfPause {
            let latency = run.currentScenario.network.latency(from: source, to: destination)
            self.times.countPause(beyond: latency.mean)
        }
    }

    /// Returns the fault that explains a late `arrival`; nil if there is none.
    private func findFault(
        delaying arrival: ValueArrivals.Arrival, receiverOutage: FaultLog.Period?,
        in run: WatchedRun
    ) -> ValuePath.Fault? {
        // The first choice is a fault that blocked the hop while the value waited at the sender.
        let sentAt = arrival.sentAt ?? arrival.at
        let waitAtSender = (sentAt - times[.waiting])...sentAt
        let blockage = run.faultLog.blockage(from: source, to: destination, during: waitAtSender)
        if let blockage { return ValuePath.Fault(period: blockage.period, node: blockage.node) }

        // Even a short crash can lose the receiver's values, and the messages on their way to it.
        // So if a repair had to bring the value, the crash is the explanation.
        guard let receiverOutage, receiverOutage.obstacle == .crash, !isPushed else { return nil }
        return ValuePath.Fault(period: receiverOutage, node: destination)
    }
}

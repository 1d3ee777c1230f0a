import Drawing
import Engine

/// The hops by which a value reached one node, such as n0 → n1 → n6, and where the time went.
///
/// `HopTimes` divides the time of each hop into parts, such as waiting and flight. `PathPane` draws
/// the hops, and `PathCause` explains why the value took so long.
struct ValuePath: Hashable {
    /// The transfer of the value from one node to the next.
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
        /// The node that the fault struck; nil if it only cut the link. It has no meaning without
        /// a `fault`.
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
        self.value = value
        isChosen = node != nil

        let validationTime = run.currentScenario.broadcastProtocol.validationTime
        hops = arrivals.path(to: end, validationTime: validationTime).compactMap { arrival, times in
            Hop(endingIn: arrival, of: arrivals, times: times, in: run)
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

        // There are two candidates: a fault that blocked the hop while the value waited at the
        // sender, and an outage of the receiver that ended while the value was spreading.
        let sentAt = arrival.sentAt ?? arrival.at
        let wait = (sentAt - max(.zero, times[.waiting]))...sentAt
        let blockage = run.faultLog.obstacle(from: source, to: destination, during: wait)
        let outage = run.faultLog.outages(of: destination).last {
            (allArrivals.acceptedAt...arrival.at).contains($0.end)
        }

        if let blockage {
            fault = blockage.period
            faultyNode = blockage.node
        } else {
            // However short a crash is, it erases what the node had, and what was on its way.
            let isRepairAfterCrash = outage?.obstacle == .crash && !isPushed
            fault = isRepairAfterCrash ? outage : nil
            faultyNode = destination
        }

        if fault?.obstacle == .crash {
            isRecovery = allArrivals.arrivals.contains { earlier in
                earlier.node == arrival.node && earlier.at < arrival.at
            }
        }

        // A message that arrived just as its receiver resumed spent part of its time waiting there.
        if outage?.obstacle == .pause, outage?.end == arrival.at {
            let link = run.currentScenario.network.latency(from: source, to: destination)
            self.times.countPause(beyond: link.mean)
        }
    }
}

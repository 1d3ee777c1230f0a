/// The time that a hop takes in addition to the latency of its link, and the rounding of measured
/// times for the dashboard.
extension Scenario {
    /// True if a hop takes more than its link's latency, because of a bandwidth limit or a
    /// validation time.
    package var hasSlowSenders: Bool {
        network.hasBandwidthLimit || broadcastProtocol.validationTime > .zero
    }

    /// The time to upload a message with one value; zero without a bandwidth limit.
    package var uploadTime: TimeSpan {
        // The size depends slightly on the numbers of the nodes and the value. Zero stands for all.
        let node = NodeID(0)
        let size = Message.Content.disseminating(ValueID(0))
            .byteCount(from: node, to: node, valueSize: workload.valueSize)

        // The limiter is new, so the message does not wait behind any other. It is nil without a
        // bandwidth limit.
        var limiter = BandwidthLimiter(network)
        return limiter?.transmit(size, from: node, to: node, at: .zero).upload ?? .zero
    }

    // MARK: Nominal times

    // The *nominal* time of a path is its number of hops times the latency of a link, without the
    // *jitter*: the small random delays of delivery.

    /// The shortest latency at which a hop is clearly longer than the jitter.
    private static let leastNominalLatency = TimeSpan.milliseconds(20)

    /// Returns the time that a value took to reach a node as the dashboard shows it: without the
    /// jitter of delivery, if that is all that separates it from a whole number of hops.
    ///
    /// Maelstrom's threads sleep for whole milliseconds and wake up late, so six hops of 100 ms
    /// take 599 or 603 ms, which suggests a winner where there is none. If nodes forward at once
    /// and all links have one constant latency, without a bandwidth limit or a validation time,
    /// both times become 600 ms. Any other time is returned as measured. Reports and verdicts do
    /// not use this rule, since Maelstrom measures the jitter too.
    ///
    /// `hops` is the length of the value's path. If it is nil, as for a quantile, which has no
    /// path, the nearest whole number of hops is assumed. That guess can be wrong on a long path,
    /// whose jitter adds up to a whole hop, so pass `hops` if it is known.
    package func timeWithoutJitter(_ measured: TimeSpan, hops: Int? = nil) -> TimeSpan {
        guard let latency = uniformHopTime else { return measured }

        let hopCount: Int64
        if let hops {
            hopCount = Int64(hops)
        } else {
            // Adding half a hop makes the division round to the nearest whole number.
            hopCount = (measured + latency / 2).microseconds / latency.microseconds
        }

        let nominal = latency * hopCount
        let deviation = max(measured - nominal, nominal - measured)
        return deviation <= network.delivery.maxJitter(overHops: hopCount) ? nominal : measured
    }

    /// The time that every hop takes apart from jitter; nil if times are not to be rounded.
    private var uniformHopTime: TimeSpan? {
        let hasJitter = network.delivery == .maelstrom
        guard hasJitter, let latency = network.constantLatency, latency >= Self.leastNominalLatency
        else { return nil }

        let isLatencyTheOnlyDelay = !hasSlowSenders && broadcastProtocol.forwardsAtOnce
        return isLatencyTheOnlyDelay ? latency : nil
    }
}

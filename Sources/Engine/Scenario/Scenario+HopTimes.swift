/// The time that a hop from one node to the next takes in addition to the latency of its link.
///
/// Views use it to estimate how long a value needs, and to decide whether to show times.
extension Scenario {
    /// True if a hop takes more than its link's latency, because of a bandwidth limit or a
    /// validation time, for which a node checks a value before it forwards it.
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
}

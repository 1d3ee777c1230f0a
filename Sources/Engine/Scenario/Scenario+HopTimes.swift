extension Scenario {
    /// True if a hop takes more than its link's latency, because of a bandwidth limit or a
    /// validation time.
    package var hasSlowSenders: Bool {
        network.hasBandwidthLimit || broadcastProtocol.validationTime > .zero
    }

    /// The time to upload a message with one value; zero without a bandwidth limit.
    package var uploadTime: TimeSpan {
        let node = NodeID(0)
        let size = Message.Content.disseminating(ValueID(0))
            .byteCount(from: node, to: node, valueSize: workload.valueSize)
        var limiter = BandwidthLimiter(network)
        return limiter?.transmit(size, from: node, to: node, at: .zero).upload ?? .zero
    }
}

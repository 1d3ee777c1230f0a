/// The settings of a scenario's network: the latency, loss, bandwidth and delivery of messages
/// between nodes. Faults, such as partitions, are not part of it.
public struct NetworkModel: Hashable, Sendable {
    /// The rules for delivering messages.
    public enum Delivery: String, CaseIterable, Hashable, Sendable {
        /// An imitation of Maelstrom. A message is *due* when its latency is over.
        ///
        /// In Maelstrom, each receiver has a queue and a thread, which takes the message with the
        /// earliest due time and sleeps until then. The simulator reproduces the effects:
        ///
        /// * While the thread sleeps, client requests and further messages wait, even if they are
        ///   due earlier (head-of-line blocking).
        /// * The thread sleeps for whole milliseconds and wakes up late, so a message arrives
        ///   slightly before or after its due time.
        /// * A partition stops a message at the moment when the thread takes it.
        case maelstrom
        /// Independent delivery: a message arrives as soon as its latency is over, and a client
        /// request at once.
        ///
        /// A partition stops a message when it is sent and again when it would arrive. A
        /// partition that begins and ends in between does not affect it.
        case ideal

        /// A practical bound on the delay that delivery adds to the latency, apart from
        /// head-of-line blocking.
        public var longestUsualDelay: TimeSpan {
            switch self {
            case .maelstrom: .milliseconds(5)
            case .ideal: .zero
            }
        }

        /// Returns a practical bound on the sum of those delays along a path. It allows for one
        /// long delay, and for 2 ms at each hop, which is more than their mean under load.
        func maxJitter(overHops hopCount: Int64) -> TimeSpan {
            self == .ideal ? .zero : longestUsualDelay + .milliseconds(2 * hopCount)
        }
    }

    /// The rules for delivering messages.
    public var delivery = Delivery.maelstrom
    /// The distribution of latencies. Its mean holds for all links, unless `latencyMap` or
    /// `linkLatencies` replaces it.
    public var latency = LatencyModel(meanMilliseconds: 100)
    /// The mean latency by groups of sender and receiver, used in place of the mean in `latency`;
    /// nil if all links are alike.
    public var latencyMap: LatencyMap?
    /// The mean latency of each link, from a graph's file; nil if there is none. It is ignored if
    /// there is a `latencyMap`. Nodes that it does not connect keep the mean in `latency`.
    package var linkLatencies: LinkLatencies?
    /// The share of messages lost on the way, 0...1.
    public var loss = 0.0
    /// The bits per second that a node can send; nil for no limit.
    package var nodeBandwidth: Int?
    /// The bits per second from one node to another; nil for no limit.
    package var linkBandwidth: Int?

    package var hasBandwidthLimit: Bool { nodeBandwidth != nil || linkBandwidth != nil }

    /// True if each message has a TCP connection of its own (`--tcp`), as in the gossip of
    /// Grafana's Mimir and Loki.
    package var opensConnections = false

    /// Creates a network with a latency of 100 ms, no loss and Maelstrom's delivery.
    public init() {}

    /// Returns the latency of messages from `source` to `destination`, without faults and queues.
    public func latency(from source: NodeID, to destination: NodeID) -> LatencyModel {
        var routes = RouteCache()
        return latency(from: source, to: destination, routes: &routes)
    }

    /// Returns the latency of a link like `latency(from:to:)`, but keeps the paths that it finds in
    /// `routes`, for callers that ask for many pairs of nodes.
    package func latency(
        from source: NodeID, to destination: NodeID, routes: inout RouteCache
    ) -> LatencyModel {
        if hasSingleMeanLatency && !opensConnections { return latency }

        // The link keeps the form of the distribution, but may have its own mean.
        var ofLink = latency
        if let latencyMap {
            ofLink.meanMilliseconds = latencyMap.meanMilliseconds(from: source, to: destination)
        } else if let mean = linkLatencies?.latency(from: source, to: destination, routes: &routes)
        {
            ofLink.mean = mean
        }

        ofLink.mean = ofLink.mean * Int64(tripCount)
        return ofLink
    }

    package var hasSingleMeanLatency: Bool { latencyMap == nil && linkLatencies == nil }

    /// The range of the links' mean latencies for one trip, without a TCP handshake.
    package var meanLatencies: ClosedRange<TimeSpan> {
        if let means = latencyMap?.meanMilliseconds {
            let lowest = TimeSpan.milliseconds(Int64(means.lowerBound))
            let highest = TimeSpan.milliseconds(Int64(means.upperBound))
            return lowest...highest
        }
        return linkLatencies?.range ?? (latency.mean...latency.mean)
    }

    /// Gives all links the mean in `latency`.
    package mutating func removePerLinkLatencies() {
        latencyMap = nil
        linkLatencies = nil
    }

    /// The number of one-way trips per message. A TCP handshake adds two before the first byte.
    private var tripCount: Int { opensConnections ? 3 : 1 }

    /// The latency of every message; nil if it is random or differs from link to link.
    package var constantLatency: TimeSpan? {
        hasSingleMeanLatency ? latency.constant.map { $0 * Int64(tripCount) } : nil
    }
}

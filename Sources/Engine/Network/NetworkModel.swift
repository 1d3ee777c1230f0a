/// The latency, loss and delivery of messages between nodes.
public struct NetworkModel: Hashable, Sendable {
    /// The rules for delivering messages.
    public enum Delivery: String, CaseIterable, Hashable, Sendable {
        /// Delivery as in Maelstrom, with one queue and one delivering thread per receiver.
        ///
        /// The thread takes the message with the earliest due time and sleeps until that time. A
        /// later message with an earlier due time waits behind it, as do client requests
        /// (head-of-line blocking). The thread sleeps for whole milliseconds and wakes up late, so
        /// a message arrives slightly before or after its due time. A partition stops a message
        /// when the thread takes it.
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
    }

    /// The rules for delivering messages.
    public var delivery = Delivery.maelstrom
    /// The latency of messages.
    public var latency = LatencyModel(meanMilliseconds: 100)
    /// The mean latency by groups of sender and receiver, used in place of the mean in `latency`;
    /// nil if all links are alike.
    public var latencyMap: LatencyMap?
    /// The mean latency of each link, used in place of the mean in `latency` wherever it has one.
    package var linkLatencies: LinkLatencies?
    /// The share of messages lost on the way, 0...1.
    public var loss = 0.0
    /// The bits per second that a node can send; nil for no limit.
    package var nodeBandwidth: Int?
    /// The bits per second from one node to another; nil for no limit.
    package var linkBandwidth: Int?

    /// True if nodes or links have a bandwidth limit.
    package var hasBandwidthLimit: Bool { nodeBandwidth != nil || linkBandwidth != nil }

    /// True if each message has a TCP connection of its own, as with Mimir and Loki.
    package var opensConnections = false

    /// Creates a network with a latency of 100 ms, no loss and Maelstrom's delivery.
    public init() {}

    /// Returns the latency of messages from `source` to `destination`, without faults and queues.
    public func latency(from source: NodeID, to destination: NodeID) -> LatencyModel {
        var routes = RouteCache()
        return latency(from: source, to: destination, routes: &routes)
    }

    /// Returns the same, for callers that ask for many pairs of nodes.
    package func latency(
        from source: NodeID, to destination: NodeID, routes: inout RouteCache
    ) -> LatencyModel {
        guard !hasEqualLinks || opensConnections else { return latency }
        var latency = latency
        if let latencyMap {
            latency.meanMilliseconds = latencyMap.meanMilliseconds(from: source, to: destination)
        } else if let mean = linkLatencies?.latency(from: source, to: destination, routes: &routes)
        {
            latency.mean = mean
        }
        latency.mean = latency.mean * Int64(tripCount)
        return latency
    }

    /// True if all links have the same mean latency.
    package var hasEqualLinks: Bool { latencyMap == nil && linkLatencies == nil }

    /// The range of the links' mean latencies.
    package var meanLatencies: ClosedRange<TimeSpan> {
        guard let means = latencyMap?.meanMilliseconds else {
            return linkLatencies?.range ?? latency.mean...latency.mean
        }
        return .milliseconds(Int64(means.lowerBound))...(.milliseconds(Int64(means.upperBound)))
    }

    /// Gives all links the mean in `latency`.
    package mutating func makeLinksEqual() { (latencyMap, linkLatencies) = (nil, nil) }

    /// The number of one-way trips per message. A TCP handshake adds two before the first byte.
    private var tripCount: Int { opensConnections ? 3 : 1 }

    /// The latency of every message; nil if it is random or differs from link to link.
    package var constantLatency: TimeSpan? {
        hasEqualLinks ? latency.constant.map { $0 * Int64(tripCount) } : nil
    }
}

/// The distribution of the latency of a message between nodes, drawn for each message.
///
/// Latencies are whole milliseconds, as in Maelstrom: `uniform` is an integer in 0..<2*mean, and
/// `exponential` is rounded down.
public struct LatencyModel: Hashable, Sendable {
    /// The form of the distribution, with the names of Maelstrom's `--latency-dist`.
    public enum Distribution: String, CaseIterable, Hashable, Sendable {
        /// Every message takes the mean latency.
        case constant
        /// Latencies are uniform in 0..<2*mean.
        case uniform
        /// Latencies are exponentially distributed.
        case exponential
    }

    /// The mean, in milliseconds; 0 or more.
    public var meanMilliseconds: Int
    /// The form of the distribution.
    public var distribution: Distribution
    /// The rest of the mean, below a millisecond. Only a link's own latency has one, and its
    /// messages are then timed in microseconds.
    private var meanMicroseconds: Int64 = 0

    /// Creates a distribution with this mean.
    public init(meanMilliseconds: Int, distribution: Distribution = .constant) {
        self.meanMilliseconds = meanMilliseconds
        self.distribution = distribution
    }

    package var mean: TimeSpan {
        get { .microseconds(Int64(meanMilliseconds) * 1_000 + meanMicroseconds) }
        set {
            meanMilliseconds = Int(newValue.microseconds / 1_000)
            meanMicroseconds = newValue.microseconds % 1_000
        }
    }

    /// The latency of every message; nil if it is random.
    public var constant: TimeSpan? { distribution == .constant ? mean : nil }

    /// The longest possible latency; nil if there is no limit.
    public var longest: TimeSpan? {
        switch distribution {
        case .constant: mean
        case .uniform: max(.zero, mean * 2 - .microseconds(unit))
        case .exponential: nil
        }
    }

    /// The microseconds of which latencies are a multiple.
    private var unit: Int64 { meanMicroseconds == 0 ? 1_000 : 1 }

    /// Returns the latency of one message.
    func draw(from random: inout RandomStream) -> TimeSpan {
        let meanCount = meanMicroseconds == 0 ? meanMilliseconds : Int(mean.microseconds)
        let count =
            switch distribution {
            case .constant: meanCount
            case .uniform: random.integer(below: max(1, 2 * meanCount))
            case .exponential: random.exponential(mean: meanCount)
            }
        return .microseconds(Int64(count) * unit)
    }
}

/// The bandwidth limits of nodes and links, which `Network` applies before a message's latency
/// begins. Messages are sent one after the other, each with a transmission delay proportional to
/// its size.
///
/// No queue is stored, only the time until which each node and each link is busy. At 8,000 bit/s,
/// two messages of 1,000 bytes that a node sends at once have left it after 1 s and after 2 s.
struct BandwidthLimiter: Sendable {
    /// Bits per second that a node can send to all others together; nil for no limit.
    private let nodeBandwidth: Int?
    /// Bits per second from one node to another; nil for no limit.
    private let linkBandwidth: Int?
    /// The time at which each node finishes sending its queued messages, in nanoseconds.
    private var nodeEnds: [Int] = []
    /// The time at which each link that has been used finishes sending, in nanoseconds.
    private var linkEnds: [Link: Int] = [:]

    /// The limit of any delay, in nanoseconds: about three years. It keeps the sums of times from
    /// overflowing, even with huge messages or a queue that keeps growing.
    private static let longestDelay = 100_000_000_000_000_000

    private struct Link: Hashable, Sendable {
        let source: NodeID
        let destination: NodeID
    }

    /// Creates the limiter of an idle network; nil if the network has no bandwidth limits.
    init?(_ model: NetworkModel) {
        guard model.nodeBandwidth != nil || model.linkBandwidth != nil else { return nil }
        nodeBandwidth = model.nodeBandwidth
        linkBandwidth = model.linkBandwidth
    }

    /// Queues a message, and returns the time that it spends at the sender. O(1).
    mutating func transmit(
        _ byteCount: Int, from source: NodeID, to destination: NodeID, at now: Instant
    ) -> Transmission {
        // These times are in nanoseconds. `end` becomes the time at which the last byte has left.
        let now = Self.nanoseconds(of: now)
        var end = now

        if let nodeBandwidth {
            while nodeEnds.count <= source.index { nodeEnds.append(0) }
            let nodeStart = max(now, nodeEnds[source.index])
            end = nodeStart + Self.nanoseconds(toSend: byteCount, at: nodeBandwidth)
            end = min(end, now + Self.longestDelay)
            nodeEnds[source.index] = end
        }

        if let linkBandwidth {
            let link = Link(source: source, destination: destination)
            let linkStart = max(now, linkEnds[link] ?? 0)
            let linkEnd = linkStart + Self.nanoseconds(toSend: byteCount, at: linkBandwidth)
            // The link carries the first bytes while the node still sends the last ones. So the
            // two times do not add up: the message has left when the later of the two is done.
            end = max(end, linkEnd)
            end = min(end, now + Self.longestDelay)
            linkEnds[link] = end
        }

        // The upload is the time that the message would take alone, under the lower of the limits.
        // The rest of the total is queuing.
        let bottleneck = min(nodeBandwidth ?? .max, linkBandwidth ?? .max)
        let total = Self.microseconds(roundingUp: end - now)
        let uploadNanoseconds = Self.nanoseconds(toSend: byteCount, at: bottleneck)
        let upload = Self.microseconds(roundingUp: uploadNanoseconds)
        return Transmission(queue: .microseconds(total - upload), upload: .microseconds(upload))
    }

    func isBusy(from source: NodeID, to destination: NodeID, at now: Instant) -> Bool {
        let nodeEnd = source.index < nodeEnds.count ? nodeEnds[source.index] : 0
        let linkEnd = linkEnds[Link(source: source, destination: destination)] ?? 0
        return max(nodeEnd, linkEnd) > Self.nanoseconds(of: now)
    }

    private static func nanoseconds(of instant: Instant) -> Int {
        Int(instant.microseconds) * 1_000
    }

    private static func microseconds(roundingUp nanoseconds: Int) -> Int64 {
        Int64((nanoseconds + 999) / 1_000)
    }

    private static func nanoseconds(toSend byteCount: Int, at bitsPerSecond: Int) -> Int {
        // 8 bits per byte, times 10^9 nanoseconds per second.
        let factor = 8_000_000_000
        let (product, overflows) = byteCount.multipliedReportingOverflow(by: factor)
        guard overflows else { return min(product / bitsPerSecond, longestDelay) }

        // For a message of more than about 1 GB, the product needs 128 bits.
        let time = Int128(byteCount) * Int128(factor) / Int128(bitsPerSecond)
        return min(Int(clamping: time), longestDelay)
    }
}

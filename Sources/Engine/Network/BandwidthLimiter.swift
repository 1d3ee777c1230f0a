/// The bandwidth limits of nodes and links. Messages are sent one after the other, each with a
/// transmission delay proportional to its size.
struct BandwidthLimiter: Sendable {
    /// Bits per second that a node can send to all others together; nil for no limit.
    private let ofNode: Int?
    /// Bits per second from one node to another; nil for no limit.
    private let ofLink: Int?
    /// The time at which each node finishes sending its queued messages, in nanoseconds.
    private var nodeEnds: [Int] = []
    private var linkEnds: [Link: Int] = [:]

    /// Three years in nanoseconds. No run lasts that long, and the limit keeps sums from
    /// overflowing.
    private static let longestDelay = 100_000_000_000_000_000

    private struct Link: Hashable, Sendable {
        let source: NodeID
        let destination: NodeID
    }

    /// Creates the limiter of an idle network; nil if the network has no bandwidth limits.
    init?(_ model: NetworkModel) {
        guard model.nodeBandwidth != nil || model.linkBandwidth != nil else { return nil }
        (ofNode, ofLink) = (model.nodeBandwidth, model.linkBandwidth)
    }

    /// Queues a message, and returns its time at the sender. O(1).
    mutating func transmit(
        _ byteCount: Int, from source: NodeID, to destination: NodeID, at now: Instant
    ) -> Transmission {
        let now = Int(now.microseconds) * 1_000
        var end = now
        if let ofNode {
            while nodeEnds.count <= source.index { nodeEnds.append(0) }
            end = max(now, nodeEnds[source.index]) + Self.duration(of: byteCount, at: ofNode)
            end = min(end, now + Self.longestDelay)
            nodeEnds[source.index] = end
        }
        if let ofLink {
            let link = Link(source: source, destination: destination)
            let duration = Self.duration(of: byteCount, at: ofLink)
            // The link carries the first bytes while the node still sends the last ones.
            end = max(end, max(now, linkEnds[link] ?? 0) + duration)
            end = min(end, now + Self.longestDelay)
            linkEnds[link] = end
        }
        let own = Self.duration(of: byteCount, at: min(ofNode ?? .max, ofLink ?? .max))
        let (total, upload) = (Int64((end - now + 999) / 1_000), Int64((own + 999) / 1_000))
        return Transmission(queue: .microseconds(total - upload), upload: .microseconds(upload))
    }

    /// Returns true if the node or the link has not sent all its messages.
    func isBusy(from source: NodeID, to destination: NodeID, at now: Instant) -> Bool {
        let nodeEnd = source.index < nodeEnds.count ? nodeEnds[source.index] : 0
        let linkEnd = linkEnds[Link(source: source, destination: destination)] ?? 0
        return max(nodeEnd, linkEnd) > Int(now.microseconds) * 1_000
    }

    /// Returns the transmission time in nanoseconds.
    private static func duration(of byteCount: Int, at bitsPerSecond: Int) -> Int {
        let (product, overflows) = byteCount.multipliedReportingOverflow(by: 8_000_000_000)
        let time =
            overflows
            ? Int(clamping: Int128(byteCount) * 8_000_000_000 / Int128(bitsPerSecond))
            : product / bitsPerSecond
        return min(time, longestDelay)
    }
}

/// The messages that were in an uplink when another message joined it.
package struct QueueAhead: Hashable, Sendable {
    /// The messages that carried the same value as the new message.
    package fileprivate(set) var copyCount = 0
    package fileprivate(set) var copyBytes = 0
    /// All other messages.
    package fileprivate(set) var otherCount = 0
    package fileprivate(set) var otherBytes = 0
}

/// The uplinks of a run, computed from the messages that its trace lists as sent. A `ValueJourney`
/// uses them to tell how long its value was queued, and behind which messages.
///
/// A trace does not store how long a message was queued and uploaded. The replay computes those
/// times again, by passing each message through a `BandwidthLimiter` as the simulation did. There
/// are two limits: one for all messages of a node, and one for each link.
struct UplinkReplay: Sendable {
    private struct Entry: Sendable {
        let destination: NodeID
        /// True if the message carries the value that the journey follows.
        let isCarrier: Bool
        let byteCount: Int
        /// The time at which its last byte has passed the node's limit.
        let nodeEnd: Instant
        /// The time at which its last byte has passed both limits.
        let end: Instant
    }

    private let valueSize: Int
    /// The limiter with both limits, which gives each message its `end`.
    private var limiter: BandwidthLimiter
    /// A second limiter without the links' limit, which gives each message its `nodeEnd`; nil if
    /// only links are limited.
    private var nodeLimiter: BandwidthLimiter?
    /// The messages of each node in sending order, some of which may have left.
    private var queues: [ArraySlice<Entry>]

    /// Creates the idle uplinks of `scenario`; nil if its bandwidth is unlimited.
    init?(_ scenario: Scenario) {
        guard let limiter = BandwidthLimiter(scenario.network) else { return nil }
        self.limiter = limiter
        valueSize = scenario.workload.valueSize
        var nodesAlone = scenario.network
        nodesAlone.linkBandwidth = nil
        nodeLimiter = BandwidthLimiter(nodesAlone)
        queues = Array(repeating: [], count: scenario.nodeCount)
    }

    /// Returns the messages for which `message` has to wait. O(queue).
    func queue(aheadOf message: Message) -> QueueAhead {
        var ahead = QueueAhead()
        for entry in queues[message.source.index] {
            // A message on the same link is in the way until it has passed both limits. A message
            // on another link is in the way only until it has passed the node's limit.
            let isOnSameLink = entry.destination == message.destination
            let end = isOnSameLink ? entry.end : entry.nodeEnd
            guard end > message.sentAt else { continue }
            if entry.isCarrier {
                ahead.copyCount += 1
                ahead.copyBytes += entry.byteCount
            } else {
                ahead.otherCount += 1
                ahead.otherBytes += entry.byteCount
            }
        }
        return ahead
    }

    /// Queues a message, and returns the time that it spends in the uplink.
    mutating func send(_ message: Message, isCarrier: Bool) -> Transmission {
        let source = message.source
        let destination = message.destination
        let now = message.sentAt
        let size = message.content.byteCount(from: source, to: destination, valueSize: valueSize)
        let transmission = limiter.transmit(size, from: source, to: destination, at: now)
        let timeUnderNodeLimit =
            nodeLimiter?.transmit(size, from: source, to: destination, at: now).total ?? .zero

        while let first = queues[source.index].first, first.end <= now {
            queues[source.index].removeFirst()
        }
        queues[source.index].append(
            Entry(
                destination: destination, isCarrier: isCarrier, byteCount: size,
                nodeEnd: now + timeUnderNodeLimit, end: now + transmission.total))
        return transmission
    }
}

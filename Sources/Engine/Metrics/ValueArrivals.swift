/// The arrivals of one value at the nodes that learned it. The dashboard draws the value's
/// broadcast tree from them, and `ArrivalLog` keeps them for the newest values.
///
/// Each arrival names its sender, so a path is found by going back from sender to sender.
public struct ValueArrivals: Hashable, Sendable {
    /// An event in which a node learned the value.
    public struct Arrival: Hashable, Sendable {
        /// The node.
        public let node: NodeID
        /// The sender; nil for a client.
        public let source: NodeID?
        /// The purpose of the message; nil for a client.
        public let kind: Message.Kind?
        /// The `earlierCopyCount` of the `transmission`.
        private var earlierCopyCount: UInt16 = 0
        /// The time that the message was in flight, in microseconds; 71 minutes at most.
        private let transit: UInt32
        /// The parts of that time that the message was queued and uploaded, in microseconds.
        private var queue: UInt32 = 0
        private var upload: UInt32 = 0
        /// The time of the event.
        public let at: Instant

        /// The time that the message spent in its sender's uplink.
        package internal(set) var transmission: Transmission {
            get {
                var transmission = Transmission(
                    queue: .microseconds(Int64(queue)), upload: .microseconds(Int64(upload)))
                transmission.earlierCopyCount = Int(earlierCopyCount)
                return transmission
            }
            set {
                queue = UInt32(clamping: newValue.queue.microseconds)
                upload = UInt32(clamping: newValue.upload.microseconds)
                earlierCopyCount = UInt16(clamping: newValue.earlierCopyCount)
            }
        }

        /// The time at which the message was sent; nil for a client.
        public var sentAt: Instant? {
            source == nil ? nil : at - .microseconds(Int64(transit))
        }

        /// Creates an arrival from a client.
        public init(node: NodeID, at instant: Instant) {
            self.node = node
            source = nil
            kind = nil
            transit = 0
            at = instant
        }

        /// Creates the arrival of the value in a message that `source` sent at `sentAt`.
        public init(
            node: NodeID, source: NodeID, kind: Message.Kind, sentAt: Instant,
            at instant: Instant
        ) {
            self.node = node
            self.source = source
            self.kind = kind
            transit = UInt32(clamping: (instant - sentAt).microseconds)
            at = instant
        }
    }

    /// The value.
    public let value: ValueID
    /// The arrivals, in order; a node that lost the value in a crash may have several.
    public let arrivals: [Arrival]
    /// The number of messages that have carried the value; nil if that is not known. A message with
    /// all values of its sender counts only for the newest value of the run.
    package internal(set) var messageCount: Int?
    /// Entry i is the number of redundant copies that node i has received; empty if that is not
    /// known, as for old values and in large clusters.
    package internal(set) var redundantCounts: [Int] = []
    /// The nodes whose latest arrival a fault has held up.
    package var lateNodes = NodeSet()

    /// Creates the arrivals of `value`, in order; there must be at least one.
    public init(of value: ValueID, _ arrivals: [Arrival]) {
        precondition(!arrivals.isEmpty, "the arrivals of value \(value) must not be empty")
        self.value = value
        self.arrivals = arrivals
    }

    /// Returns the latest arrival at each node, with the number of hops from the node that accepted
    /// the value. Entry i is for node i; nil if it has no arrival. O(arrivals).
    public func latest(nodeCount: Int) -> [(arrival: Arrival, hop: Int)?] {
        var latest = [(arrival: Arrival, hop: Int)?](repeating: nil, count: nodeCount)
        for arrival in arrivals {
            let hop = arrival.source.map { (latest[$0.index]?.hop ?? 0) + 1 } ?? 0
            latest[arrival.node.index] = (arrival, hop)
        }
        return latest
    }

    /// Returns the hops by which the value last reached `node`, starting at its origin, with the
    /// parts of each. O(arrivals).
    package func path(
        to node: NodeID, validationTime: TimeSpan
    ) -> [(arrival: Arrival, times: HopTimes)] {
        // Go back from `node` to the origin. After a crash, a sender may have several arrivals; the
        // right one is its latest before it sent the message.
        var wanted: NodeID? = node
        var backwardPath: [Arrival] = []
        for arrival in arrivals.reversed() where arrival.node == wanted {
            if let sentAt = backwardPath.last?.sentAt, arrival.at > sentAt { continue }
            backwardPath.append(arrival)
            wanted = arrival.source
        }

        // Each hop leads from the arrival at its sender to the arrival at its receiver.
        return zip(backwardPath.dropFirst(), backwardPath).reversed().map { start, end in
            let times = HopTimes(
                knownAt: start.at, sentAt: end.sentAt ?? end.at, arrivedAt: end.at,
                transmission: end.transmission,
                validationTime: start.source == nil ? .zero : validationTime)
            return (end, times)
        }
    }

    /// The number of hops on the path of the latest arrival. O(arrivals).
    package var lastHopCount: Int {
        var source = arrivals[arrivals.count - 1].source
        var count = 0
        for arrival in arrivals.reversed() where arrival.node == source {
            source = arrival.source
            count += 1
        }
        return count
    }

    /// Returns the time until the latest arrival as the dashboard shows it, by the rule of
    /// `Scenario.nominalTime`. O(arrivals).
    package func nominalDuration(in scenario: Scenario) -> TimeSpan {
        scenario.nominalTime(arrivals[arrivals.count - 1].at - acceptedAt, hops: lastHopCount)
    }

    /// The time at which the value was accepted.
    public var acceptedAt: Instant { arrivals[0].at }

    /// The node that accepted it.
    public var origin: NodeID { arrivals[0].node }
}

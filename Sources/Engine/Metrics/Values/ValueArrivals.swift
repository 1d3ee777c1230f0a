/// The arrivals of one value at the nodes that learned it, which form its broadcast tree.
///
/// The first arrival is at the origin. An arrival from another node names its sender, so a path is
/// found by going back from sender to sender.
package struct ValueArrivals: Hashable, Sendable {
    /// An event in which a node learned the value.
    ///
    /// `sentAt` and `transmission` are stored in small integers. A number that does not fit is
    /// clamped, so a duration is at most 71 minutes.
    package struct Arrival: Hashable, Sendable {
        /// The node.
        package let node: NodeID
        /// The sender; nil for a client.
        package let source: NodeID?
        /// The purpose of the message; nil for a client.
        package let kind: Message.Kind?
        private var earlierCopyCount: UInt16 = 0
        /// The time from sending the message until it arrived, in microseconds.
        private let transit: UInt32
        /// The parts of that time that the message was queued and uploaded, in microseconds.
        private var queue: UInt32 = 0
        private var upload: UInt32 = 0
        /// The time of the event.
        package let at: Instant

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
        package var sentAt: Instant? {
            source == nil ? nil : at - .microseconds(Int64(transit))
        }

        /// Creates an arrival from a client.
        package init(node: NodeID, at instant: Instant) {
            self.node = node
            source = nil
            kind = nil
            transit = 0
            at = instant
        }

        /// Creates the arrival of the value in a message that `source` sent at `sentAt`.
        package init(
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
    package let value: ValueID
    /// The arrivals, in order; a node that lost the value in a crash may have several.
    package let arrivals: [Arrival]
    /// The number of messages that have carried the value; nil if that is not known. A message with
    /// all values of its sender counts only for the newest value of the run.
    package internal(set) var messageCount: Int?
    /// Entry i is the number of redundant copies that node i has received; empty if that is not
    /// known, as for old values and in large clusters.
    package internal(set) var redundantCounts: [Int] = []
    /// The nodes whose latest arrival a fault has held up.
    package var lateNodes = NodeSet()

    /// Creates the arrivals of `value`, in order; there must be at least one.
    package init(of value: ValueID, _ arrivals: [Arrival]) {
        precondition(!arrivals.isEmpty, "the arrivals of value \(value) must not be empty")
        self.value = value
        self.arrivals = arrivals
    }

    /// Returns the latest arrival at each node, with the number of hops from the node that accepted
    /// the value. Entry i is for node i; nil if it has no arrival. O(arrivals).
    package func latest(nodeCount: Int) -> [(arrival: Arrival, hop: Int)?] {
        var latest = [(arrival: Arrival, hop: Int)?](repeating: nil, count: nodeCount)
        for arrival in arrivals {
            var hop = 0
            if let source = arrival.source {
                let hopOfSender = latest[source.index]?.hop ?? 0
                hop = hopOfSender + 1
            }
            latest[arrival.node.index] = (arrival, hop)
        }
        return latest
    }

    /// Returns the hops by which the value last reached `node`, starting at its origin. Each hop
    /// has the arrival at its receiver, and a breakdown of the time that it took. O(arrivals).
    package func path(
        to node: NodeID, validationTime: TimeSpan
    ) -> [(arrival: Arrival, times: HopTimes)] {
        let path = backwardPath(from: node).reversed()
        return zip(path, path.dropFirst()).map { atSender, atReceiver in
            // A node validates only values from other nodes, and not those from its client.
            let isFromOrigin = atSender.source == nil
            let times = HopTimes(
                knownAt: atSender.at, sentAt: atReceiver.sentAt ?? atReceiver.at,
                arrivedAt: atReceiver.at, transmission: atReceiver.transmission,
                validationTime: isFromOrigin ? .zero : validationTime)
            return (atReceiver, times)
        }
    }

    /// Returns the arrivals on the path from `node` back to the origin. O(arrivals).
    private func backwardPath(from node: NodeID) -> [Arrival] {
        var path: [Arrival] = []
        var nextNode: NodeID? = node
        for arrival in arrivals.reversed() {
            guard arrival.node == nextNode else { continue }
            // After a crash, a sender may have several arrivals. Skip those that came after it had
            // sent the message.
            if let sentAt = path.last?.sentAt, arrival.at > sentAt { continue }
            path.append(arrival)
            nextNode = arrival.source
        }
        return path
    }

    /// The number of hops on the path of the latest arrival. O(arrivals).
    ///
    /// If a sender has several arrivals, this takes its latest before the receiver's arrival. So it
    /// can differ from `path` if the sender learned the value again after it sent the message.
    package var lastHopCount: Int {
        // Go back from sender to sender. The origin has no sender, so the count stops there.
        var sender = arrivals[arrivals.count - 1].source
        var count = 0
        for arrival in arrivals.reversed() {
            guard arrival.node == sender else { continue }
            sender = arrival.source
            count += 1
        }
        return count
    }

    /// Returns the time until the latest arrival, without jitter where all hops take the same time:
    /// six hops of 100 ms give 600 ms, even if they took 603 ms. O(arrivals).
    package func nominalDuration(in scenario: Scenario) -> TimeSpan {
        scenario.timeWithoutJitter(arrivals[arrivals.count - 1].at - acceptedAt, hops: lastHopCount)
    }

    /// The time at which the value was accepted.
    package var acceptedAt: Instant { arrivals[0].at }

    /// The node that accepted it.
    package var origin: NodeID { arrivals[0].node }
}

/// The messages with values that wait in the nodes' uplinks, under a bandwidth limit.
package struct UplinkLog: Sendable {
    /// A message in an uplink.
    package struct Entry: Hashable, Sendable {
        package let message: Message
        package let transmission: Transmission

        /// The times at which its first and its last byte leave.
        package var start: Instant { message.sentAt + transmission.queue }
        package var end: Instant { message.sentAt + transmission.total }
    }

    /// Entry i has the messages of node i in sending order, some of which may have left.
    private var queues: [ArraySlice<Entry>] = []
    /// The transmissions of the messages that have not arrived, by their numbers.
    private var transmissions: [Int: Transmission] = [:]

    /// The approximate size in memory. O(nodes).
    var estimatedBytes: Int {
        queues.reduce(queues.bufferBytes) { $0 + $1.count * MemoryLayout<Entry>.stride }
            + 24 * transmissions.capacity
    }

    /// Adds a message that is sent now.
    mutating func add(_ message: Message, _ transmission: Transmission) {
        let node = message.source.index
        while queues.count <= node { queues.append([]) }
        while let first = queues[node].first, first.end <= message.sentAt {
            queues[node].removeFirst()
        }
        queues[node].append(Entry(message: message, transmission: transmission))
        transmissions[message.number] = transmission
    }

    /// Returns the transmission of a message that has arrived or is lost, and forgets it.
    mutating func remove(message number: Int) -> Transmission? {
        transmissions.isEmpty ? nil : transmissions.removeValue(forKey: number)
    }

    /// Returns the messages that have not left `node` completely, in sending order.
    func queue(of node: NodeID, at now: Instant) -> [Entry] {
        node.index < queues.count ? queues[node.index].filter { $0.end > now } : []
    }
}

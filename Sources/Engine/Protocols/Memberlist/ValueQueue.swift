/// The values that a memberlist node gossips, each up to the retransmit limit.
struct ValueQueue: Sendable {
    private struct Item: Hashable, Sendable {
        let value: ValueID
        var sentCount = 0
    }

    /// The values in the order in which the node learned them.
    private var items: [Item] = []
    /// The number of packets for each value.
    var retransmitLimit: Int

    init(retransmitLimit: Int) {
        self.retransmitLimit = retransmitLimit
    }

    var isEmpty: Bool { items.isEmpty }

    var estimatedBytes: Int { items.bufferBytes }

    var values: [ValueID] { items.map(\.value) }

    mutating func append(_ value: ValueID) { items.append(Item(value: value)) }

    /// Returns the values for a packet with `room` bytes, given a payload of `size` bytes per
    /// value. If not all fit, the least-sent values come first, and among them the newest.
    mutating func next(room: Int, size: Int) -> [ValueID] {
        if items.isEmpty { return [] }
        guard items.count * (Self.longestNumber + 1 + size) > room else {
            var values: [ValueID] = []
            values.reserveCapacity(items.count)
            for index in items.indices where items[index].sentCount < retransmitLimit {
                items[index].sentCount += 1
                values.append(items[index].value)
            }
            return values
        }
        var room = room
        var indices: [Int] = []
        // A few of the newest values usually fill the packet, so the queue need not be sorted.
        search: for count in 0..<retransmitLimit {
            for index in items.indices.reversed() where items[index].sentCount == count {
                if room < size + 2 { break search }
                let bytes = items[index].value.rawValue.decimalDigitCount + 1 + size
                if bytes > room { continue }
                room -= bytes
                indices.append(index)
            }
        }
        for index in indices { items[index].sentCount += 1 }
        return indices.map { items[$0].value }
    }

    /// The maximum number of digits in a value.
    private static let longestNumber = 10

    /// Removes the values that have reached the retransmit limit.
    mutating func removeSent() { items.removeAll { $0.sentCount >= retransmitLimit } }
}

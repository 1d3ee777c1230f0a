/// The values that a memberlist node gossips, each up to the retransmit limit.
///
/// The node calls `next` for each packet, and afterwards `removeSent`. In a packet, a value takes
/// the digits of its number, a separator, and its payload.
struct ValueQueue: Sendable {
    private struct Item: Hashable, Sendable {
        let value: ValueID
        var sentCount = 0
    }

    /// The maximum number of digits in a value.
    private static let longestNumber = 10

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
    /// value, and counts them as sent.
    mutating func next(room: Int, size: Int) -> [ValueID] {
        if items.isEmpty { return [] }

        let allSurelyFit = items.count * (Self.longestNumber + 1 + size) <= room
        return allSurelyFit ? takeAll() : takeLeastSent(room: room, size: size)
    }

    /// Returns all values below the retransmit limit, oldest first, and counts them as sent.
    private mutating func takeAll() -> [ValueID] {
        var values: [ValueID] = []
        values.reserveCapacity(items.count)
        for index in items.indices where items[index].sentCount < retransmitLimit {
            items[index].sentCount += 1
            values.append(items[index].value)
        }
        return values
    }

    /// Returns the values that fit in `room` bytes, and counts them as sent. The least-sent values
    /// come first, and among them the newest.
    private mutating func takeLeastSent(room: Int, size: Int) -> [ValueID] {
        var room = room
        var chosen: [Int] = []
        // A few of the newest values usually fill the packet, so the queue need not be sorted.
        search: for sentCount in 0..<retransmitLimit {
            for index in items.indices.reversed() where items[index].sentCount == sentCount {
                // Stop once not even a value of one digit fits, with its separator.
                if room < size + 2 { break search }

                let bytes = items[index].value.rawValue.decimalDigitCount + 1 + size
                if bytes > room { continue }
                room -= bytes
                chosen.append(index)
            }
        }

        for index in chosen { items[index].sentCount += 1 }
        return chosen.map { items[$0].value }
    }

    /// Removes the values that have reached the retransmit limit.
    mutating func removeSent() { items.removeAll { $0.sentCount >= retransmitLimit } }
}

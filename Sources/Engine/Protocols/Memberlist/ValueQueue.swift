/// The values that a node of the memberlist protocol has yet to gossip. Each value is sent in
/// `retransmitLimit` packets.
///
/// A value that has reached the limit goes into no more packets, but stays in the queue until
/// `removeFullyTransmitted`.
///
/// A value is identified by a number. In a packet it takes one byte for each digit of that number,
/// a separator, and a payload that has the same size for all values.
struct ValueQueue: Sendable {
    private struct Item: Hashable, Sendable {
        let value: ValueID
        var sentCount = 0
    }

    private static let maxDigitCount = 10
    private static let separatorBytes = 1

    /// The values in the order in which the node learned them.
    private var items: [Item] = []
    var retransmitLimit: Int

    init(retransmitLimit: Int) {
        self.retransmitLimit = retransmitLimit
    }

    var isEmpty: Bool { items.isEmpty }

    var estimatedBytes: Int { items.bufferBytes }

    var values: [ValueID] { items.map(\.value) }

    mutating func append(_ value: ValueID) { items.append(Item(value: value)) }

    /// Returns the values for a packet with `room` bytes, given a payload of `size` bytes per
    /// value, and counts them as sent. They come oldest first if there is surely room for all, and
    /// otherwise in order of priority.
    mutating func takeForPacket(room: Int, size: Int) -> [ValueID] {
        if items.isEmpty { return [] }

        let maxBytesPerValue = Self.maxDigitCount + Self.separatorBytes + size
        let allSurelyFit = items.count * maxBytesPerValue <= room
        return allSurelyFit ? takeAll() : takeLeastSent(room: room, payloadBytes: size)
    }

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
    private mutating func takeLeastSent(room: Int, payloadBytes: Int) -> [ValueID] {
        let bytesBesideDigits = Self.separatorBytes + payloadBytes
        var room = room
        var chosen: [Int] = []

        // Scan the queue once for each count of sends. A few of the newest values usually fill the
        // packet and end the search, which saves sorting the queue.
        search: for sentCount in 0..<retransmitLimit {
            for index in items.indices.reversed() where items[index].sentCount == sentCount {
                // Stop once not even a value of one digit fits.
                if room < 1 + bytesBesideDigits { break search }

                let bytes = items[index].value.rawValue.decimalDigitCount + bytesBesideDigits
                if bytes > room { continue }
                room -= bytes
                chosen.append(index)
            }
        }

        for index in chosen { items[index].sentCount += 1 }
        return chosen.map { items[$0].value }
    }

    mutating func removeFullyTransmitted() { items.removeAll { $0.sentCount >= retransmitLimit } }
}

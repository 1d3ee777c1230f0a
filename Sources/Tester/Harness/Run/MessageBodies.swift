import Engine

/// The bodies of messages in flight, by number. The simulated network knows only their numbers and
/// values, so the engine needs no JSON.
struct MessageBodies {
    private struct Text {
        let bytes: [UInt8]
        let sender: Int
        var copyCount = 1
    }

    /// The maximum total size of messages in flight, in bytes. Beyond it, output from the largest
    /// senders is not read until some messages arrive (backpressure).
    private static let limit = 512 << 20
    /// The number of bytes that each node may always have in flight.
    private static let share = 8 << 20
    /// The memory that a message needs besides its body, in bytes.
    private static let overhead = 200

    private var texts: [Int: Text] = [:]
    private var sizeOfSender: [Int: Int] = [:]
    private var size = 0

    /// Returns the text of the message with this number; empty if it is no longer in flight.
    subscript(number: Int) -> [UInt8] { texts[number]?.bytes ?? [] }

    /// Returns true if nothing more may be read from the node at `nodeIndex` for now.
    func isBackpressured(_ nodeIndex: Int) -> Bool {
        size > Self.limit && sizeOfSender[nodeIndex, default: 0] > Self.share
    }

    mutating func add(_ bytes: [UInt8], number: Int, from sender: NodeID) {
        texts[number] = Text(bytes: bytes, sender: sender.index)
        count(bytes.count + Self.overhead, from: sender.index)
    }

    /// Records a duplicate of a message.
    mutating func addCopy(_ number: Int) { texts[number]?.copyCount += 1 }

    /// Records that a copy was delivered or dropped. The body is freed with the last copy.
    mutating func removeCopy(_ number: Int) {
        guard let text = texts[number] else { return }
        if text.copyCount > 1 {
            texts[number]?.copyCount -= 1
        } else {
            texts[number] = nil
            count(-text.bytes.count - Self.overhead, from: text.sender)
        }
    }

    private mutating func count(_ bytes: Int, from sender: Int) {
        size += bytes
        sizeOfSender[sender, default: 0] += bytes
    }
}

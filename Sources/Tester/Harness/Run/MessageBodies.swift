import Engine

/// The bodies of messages in flight, by number. The simulated network knows only their numbers and
/// the broadcast values that they carry, so the engine needs no JSON.
///
/// A body, such as `{"type":"gossip","messages":[3,4]}`, is added when its message is sent. It is
/// freed when the last copy of the message has been delivered or dropped.
struct MessageBodies {
    private struct Body {
        let bytes: [UInt8]
        let senderIndex: Int
        /// The number of copies in flight; more than 1 if the network has duplicated the message.
        var copyCount = 1

        /// The memory that the message needs, in bytes.
        var size: Int { bytes.count + MessageBodies.overheadPerMessage }
    }

    /// The maximum total size of messages in flight, in bytes. Beyond it, the output of a node that
    /// exceeds its own share is not read until some messages arrive (backpressure).
    private static let maxTotalSize = 512 << 20
    /// The number of bytes that each node may always have in flight.
    private static let guaranteedSizePerNode = 8 << 20
    /// The memory that a message needs besides its body, in bytes.
    private static let overheadPerMessage = 200

    private var bodies: [Int: Body] = [:]
    private var sizeOfSender: [Int: Int] = [:]
    private var totalSize = 0

    /// Returns the text of the message with this number; empty if it is no longer in flight.
    subscript(number: Int) -> [UInt8] { bodies[number]?.bytes ?? [] }

    /// Returns true if nothing more may be read from the node at `nodeIndex` for now.
    func isBackpressured(_ nodeIndex: Int) -> Bool {
        totalSize > Self.maxTotalSize
            && sizeOfSender[nodeIndex, default: 0] > Self.guaranteedSizePerNode
    }

    mutating func add(_ bytes: [UInt8], number: Int, from sender: NodeID) {
        let body = Body(bytes: bytes, senderIndex: sender.index)
        bodies[number] = body
        changeSize(by: body.size, ofSender: body.senderIndex)
    }

    mutating func addCopy(_ number: Int) { bodies[number]?.copyCount += 1 }

    mutating func removeCopy(_ number: Int) {
        guard let body = bodies[number] else { return }
        if body.copyCount > 1 {
            bodies[number]?.copyCount -= 1
        } else {
            bodies[number] = nil
            changeSize(by: -body.size, ofSender: body.senderIndex)
        }
    }

    private mutating func changeSize(by byteCount: Int, ofSender senderIndex: Int) {
        totalSize += byteCount
        sizeOfSender[senderIndex, default: 0] += byteCount
    }
}

/// The fast path for requests in their usual form, read without building JSON values. Nearly every
/// line that a node reads is a broadcast, a read, or gossip of integers:
///
///     {"id":4,"src":"c1","dest":"n0","body":{"type":"broadcast","msg_id":1,"message":7}}
///     {"id":5,"src":"c1","dest":"n0","body":{"type":"read","msg_id":2}}
///     {"id":6,"src":"n1","dest":"n0","body":{"type":"gossip","messages":[7,8],"repair":true}}
///
/// The fast path gives up at anything unusual, such as an unknown key, an escape in a string, or a
/// syntax error. The general path (`Packet` and `Request`) then reads the line, and it alone
/// decides whether the line is valid. `FastPathRequestTests` checks that the two paths agree.
struct FastPathRequest {
    /// The type of a request, with its values. The fast path reads only values that are integers.
    enum Content {
        case broadcast(Int)
        case read
        /// Values from another node, which are new unless they are sent to repair losses.
        case gossip([Int], isRepair: Bool)
    }

    let source: String
    let messageID: Int?
    let content: Content

    /// Reads a request from a line; nil if the line needs the general path.
    init?(parsing line: ArraySlice<UInt8>) {
        var parser = PacketParser(line)
        // The receiver's name is not used, but a packet without it is invalid.
        guard parser.readPacket(), let source = parser.source, parser.destination != nil,
            let content = parser.content
        else { return nil }
        self.source = String(decoding: line[source], as: UTF8.self)
        self.messageID = parser.messageID
        self.content = content
    }

    /// The sender; nil if it does not ask for a reply.
    var sender: Packet.Sender? { messageID.map { Packet.Sender(name: source, messageID: $0) } }
}

extension PackedName {
    fileprivate static let id = PackedName("id")
    fileprivate static let source = PackedName("src")
    fileprivate static let destination = PackedName("dest")
    fileprivate static let body = PackedName("body")
    fileprivate static let type = PackedName("type")
    fileprivate static let messageID = PackedName("msg_id")
    fileprivate static let message = PackedName("message")
    fileprivate static let messages = PackedName("messages")
    fileprivate static let repair = PackedName("repair")
    fileprivate static let broadcast = PackedName("broadcast")
    fileprivate static let read = PackedName("read")
    fileprivate static let gossip = PackedName("gossip")
}

/// A parser for a packet and its body, with a field for each key that it has read.
///
/// Each method that returns a Boolean returns false at anything unusual.
private struct PacketParser {
    private var reader: FastPathReader
    /// The ranges of the sender's and the receiver's names in the line.
    private(set) var source: Range<Int>?
    private(set) var destination: Range<Int>?
    private(set) var messageID: Int?
    private var type: PackedName?
    private var message: Int?
    private var messages: [Int]?
    private var isRepair = false

    init(_ line: ArraySlice<UInt8>) {
        reader = FastPathReader(line)
    }

    /// The request; nil if its type is not one of these three, or if it lacks the key with its
    /// values. A key that belongs to another type, such as `message` in a read, is ignored.
    var content: FastPathRequest.Content? {
        switch type {
        case .broadcast: message.map { .broadcast($0) }
        case .read: .read
        case .gossip: messages.map { .gossip($0, isRepair: isRepair) }
        default: nil
        }
    }

    /// Reads the whole line: `{"src":"c1","dest":"n0","body":{...}}`.
    mutating func readPacket() -> Bool {
        guard reader.take("{") else { return false }
        repeat {
            guard let key = reader.readName(), reader.take(":"), readValue(of: key) else {
                return false
            }
        } while reader.take(",")
        return reader.take("}") && reader.takeEnd()
    }

    /// Reads the value of one of the packet's own keys. The value of `id` is not needed.
    private mutating func readValue(of key: PackedName) -> Bool {
        switch key {
        case .id: reader.readInteger() != nil
        case .source: Self.setOnce(&source, reader.readString())
        case .destination: Self.setOnce(&destination, reader.readString())
        // `readBody` succeeds only if it sets `type`, so this refuses a second body.
        case .body: type == nil && readBody()
        default: false
        }
    }

    /// Reads a body, which must have a type: `{"type":"read","msg_id":2}`.
    private mutating func readBody() -> Bool {
        guard reader.take("{") else { return false }
        repeat {
            guard let key = reader.readName(), reader.take(":"), readBodyValue(of: key) else {
                return false
            }
        } while reader.take(",")
        return reader.take("}") && type != nil
    }

    private mutating func readBodyValue(of key: PackedName) -> Bool {
        switch key {
        case .type: Self.setOnce(&type, reader.readName())
        case .messageID: Self.setOnce(&messageID, reader.readInteger())
        case .message: Self.setOnce(&message, reader.readInteger())
        case .messages: Self.setOnce(&messages, readIntegers())
        case .repair: readRepair()
        default: false
        }
    }

    /// Reads the value of `repair`. A duplicate key, or any value but `true`, counts as unusual.
    private mutating func readRepair() -> Bool {
        guard !isRepair, reader.takeTrue() else { return false }
        isRepair = true
        return true
    }

    /// Reads an array of whole numbers: `[7,8]`.
    private mutating func readIntegers() -> [Int]? {
        guard reader.take("[") else { return nil }
        var integers: [Int] = []
        if reader.take("]") { return integers }
        repeat {
            guard let integer = reader.readInteger() else { return nil }
            integers.append(integer)
        } while reader.take(",")
        return reader.take("]") ? integers : nil
    }

    /// Stores `value` in `field`. Returns false if the key is a duplicate, or if `value` is nil
    /// because it could not be read.
    private static func setOnce<Value>(_ field: inout Value?, _ value: Value?) -> Bool {
        guard field == nil, let value else { return false }
        field = value
        return true
    }
}

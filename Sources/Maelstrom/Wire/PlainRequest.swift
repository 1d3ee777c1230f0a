/// The fast path for requests in their usual form, read without building JSON values. Nearly every
/// line that a node reads is a broadcast, a read, or gossip of integers:
///
///     {"id":4,"src":"c1","dest":"n0","body":{"type":"broadcast","msg_id":1,"message":7}}
///     {"id":5,"src":"c1","dest":"n0","body":{"type":"read","msg_id":2}}
///     {"id":6,"src":"n1","dest":"n0","body":{"type":"gossip","messages":[7,8],"repair":true}}
///
/// The work is done by three types below: `PlainFields` knows the keys, `PlainReader` reads the
/// tokens, and `PlainName` makes the comparison of a key cheap.
///
/// The fast path gives up at anything unusual, such as an unknown key, an escape in a string, or a
/// syntax error. The general path (`Packet` and `Request`) then reads the line, and it alone
/// decides whether the line is valid. `PlainRequestTests` checks that the two paths agree.
struct PlainRequest {
    /// The type of a request, with its values. The fast path reads only values that are integers.
    enum Content {
        case broadcast(Int)
        case read
        /// Values from another node, which are new unless they are sent to repair losses.
        case gossip([Int], isRepair: Bool)
    }

    let source: String
    /// The `msg_id`; nil if there is none.
    let messageID: Int?
    let content: Content

    /// Reads a request from a line; nil if the line needs the general path.
    init?(parsing line: ArraySlice<UInt8>) {
        var fields = PlainFields(line)
        guard fields.readPacket(), let source = fields.source, fields.destination != nil,
            let content = fields.content
        else { return nil }
        self.source = String(decoding: line[source], as: UTF8.self)
        self.messageID = fields.messageID
        self.content = content
    }

    /// The sender; nil if it does not ask for a reply.
    var sender: Packet.Sender? { messageID.map { Packet.Sender(name: source, messageID: $0) } }
}

/// A parser for a packet and its body, with a field for each key, which is nil until it is read.
///
/// Each method that returns a Boolean returns false at anything unusual.
private struct PlainFields {
    private var reader: PlainReader
    /// The ranges of the sender's and the receiver's names in the line.
    private(set) var source: Range<Int>?
    private(set) var destination: Range<Int>?
    private(set) var messageID: Int?
    private var type: PlainName?
    private var message: Int?
    private var messages: [Int]?
    /// True once `"repair":true` has been read, and nil until then. It is never false, because
    /// `"repair":false` is left to the general path. It is an optional for the sake of `setOnce`.
    private var repair: Bool?

    init(_ line: ArraySlice<UInt8>) {
        reader = PlainReader(line)
    }

    /// The request; nil if its type is not one of these three, or if it lacks the key with its
    /// values. A key that belongs to another type, such as `message` in a read, is ignored.
    var content: PlainRequest.Content? {
        switch type {
        case .broadcast: message.map { .broadcast($0) }
        case .read: .read
        case .gossip: messages.map { .gossip($0, isRepair: repair != nil) }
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
    private mutating func readValue(of key: PlainName) -> Bool {
        switch key {
        case .id: reader.readInteger() != nil
        case .source: Self.setOnce(&source, reader.readString())
        case .destination: Self.setOnce(&destination, reader.readString())
        // If `type` is already set, a body has been read before, and this key is a duplicate.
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

    /// Reads the value of one of the body's keys.
    private mutating func readBodyValue(of key: PlainName) -> Bool {
        switch key {
        case .type: Self.setOnce(&type, reader.readName())
        case .messageID: Self.setOnce(&messageID, reader.readInteger())
        case .message: Self.setOnce(&message, reader.readInteger())
        case .messages: Self.setOnce(&messages, readIntegers())
        case .repair: Self.setOnce(&repair, reader.takeTrue() ? true : nil)
        default: false
        }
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

/// The keys and the request types that the fast path knows.
extension PlainName {
    fileprivate static let id = PlainName("id")
    fileprivate static let source = PlainName("src")
    fileprivate static let destination = PlainName("dest")
    fileprivate static let body = PlainName("body")
    fileprivate static let type = PlainName("type")
    fileprivate static let messageID = PlainName("msg_id")
    fileprivate static let message = PlainName("message")
    fileprivate static let messages = PlainName("messages")
    fileprivate static let repair = PlainName("repair")
    fileprivate static let broadcast = PlainName("broadcast")
    fileprivate static let read = PlainName("read")
    fileprivate static let gossip = PlainName("gossip")
}

/// A reader for a subset of JSON: short names, whole numbers and punctuation.
///
/// Each `take` or `read` method skips whitespace, and then reads one token. If the text there is
/// not such a token, the method returns nil or false, even if the text is valid JSON.
struct PlainReader {
    private let bytes: ArraySlice<UInt8>
    private let end: Int
    private var position: Int

    init(_ bytes: ArraySlice<UInt8>) {
        self.bytes = bytes
        position = bytes.startIndex
        end = bytes.endIndex
    }

    /// Skips `character`. Returns false if something else comes next.
    // Inlined, it saves a fifth of the reader's instructions.
    @inline(__always)
    mutating func take(_ character: Unicode.Scalar) -> Bool {
        if next != UInt8(ascii: character) {
            skipWhitespace()
            guard next == UInt8(ascii: character) else { return false }
        }
        position += 1
        return true
    }

    /// Returns true if nothing but whitespace is left.
    mutating func takeEnd() -> Bool {
        skipWhitespace()
        return position == end
    }

    /// Skips `true`. Returns false if something else comes next.
    mutating func takeTrue() -> Bool {
        // `take` skips the whitespace and the first letter, which leaves three letters.
        guard take("t"), bytes[position...].starts(with: "rue".utf8) else { return false }
        position += 3
        return true
    }

    /// Reads a string of printable ASCII characters without escapes, such as `"n1"`. Returns the
    /// range between its quotation marks.
    mutating func readString() -> Range<Int>? {
        guard take("\"") else { return nil }
        let start = position
        while let byte = next, byte >= 0x20, byte < 0x7F, byte != UInt8(ascii: "\\") {
            position += 1
            if byte == UInt8(ascii: "\"") { return start..<(position - 1) }
        }
        return nil
    }

    /// Reads a string of at most 15 bytes, such as `"msg_id"`, to be compared with known names.
    ///
    /// Escapes and invalid bytes need no check. A string with such bytes equals no known name, so
    /// the caller gives up anyway.
    mutating func readName() -> PlainName? {
        guard take("\"") else { return nil }
        var name = PlainName()
        var index = position
        while index < end {
            let byte = bytes[index]
            if byte == UInt8(ascii: "\"") {
                let length = index - position
                position = index + 1
                return length <= PlainName.maxLength ? name : nil
            }
            name.append(byte)
            index += 1
        }
        return nil
    }

    /// Reads a whole number such as `-42`. It may have at most 18 digits, so that it is sure to fit
    /// in an `Int`.
    mutating func readInteger() -> Int? {
        skipWhitespace()
        let isNegative = next == UInt8(ascii: "-")
        let start = isNegative ? position + 1 : position

        var index = start
        var number = 0
        while index < end {
            // The subtraction wraps around, so any byte that is not a digit gives 10 or more.
            let digit = bytes[index] &- UInt8(ascii: "0")
            guard digit < 10 else { break }
            // Overflow is harmless here, because a number that is too long is refused below.
            number = number &* 10 &+ Int(digit)
            index += 1
        }
        position = index

        let length = index - start
        guard length > 0, length <= 18 else { return nil }
        // Refuse leading zeros, which are not valid JSON, and -0, which an `Int` would turn into 0.
        if bytes[start] == UInt8(ascii: "0"), length > 1 || isNegative { return nil }
        return isNegative ? -number : number
    }

    /// The byte at `position`; nil at the end.
    private var next: UInt8? { position < end ? bytes[position] : nil }

    /// Skips spaces, line feeds, carriage returns and tabs.
    private mutating func skipWhitespace() {
        while let byte = next, byte == 0x20 || byte == 0x0A || byte == 0x0D || byte == 0x09 {
            position += 1
        }
    }
}

/// A string of at most 15 bytes packed into an integer, for fast comparison.
struct PlainName: Equatable {
    /// The 16 bytes of `packed`, less one for the sentinel.
    static let maxLength = 15

    /// A sentinel 1, followed by the bytes with the last in the lowest bits: `id` is 0x01_69_64.
    /// Without the sentinel, zero bytes at the start of a string would make no difference.
    private var packed: UInt128 = 1

    init() {}

    init(_ text: String) {
        for byte in text.utf8 { append(byte) }
    }

    mutating func append(_ byte: UInt8) { packed = (packed << 8) | UInt128(byte) }
}

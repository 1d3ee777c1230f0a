import JSON

/// A reader for one reply of a `PythonProcess`.
///
/// A reply is its size in four bytes, and the tuple `(text, effects)` in Python's `marshal` format,
/// as in a `Frame`. The text is JSON or empty, and `effects` is a list with an element for each
/// event that has run. The examples below are bytes in hexadecimal.
///
/// The caller knows the layout and reads from front to back, so most `MarshalCode`s are skipped
/// unchecked. Reading beyond the end gives zeros.
struct PythonReply {
    /// The reply's text: the protocol's description, the fields of a node, or a failure. Nil if the
    /// reply has only the effects of events.
    private(set) var json: JSONValue?
    private let bytes: [UInt8]
    private(set) var position = 0

    /// Creates the reply in `bytes`, ready to read its list of effects; nil if `bytes` do not yet
    /// contain the whole reply.
    init?(_ bytes: [UInt8]) {
        self.bytes = bytes
        let size = readBits(byteCount: Frame.headerSize)
        guard bytes.count >= Frame.headerSize + size else { return nil }

        beginTuple()
        let text = readBytes()
        if !text.isEmpty { json = try? JSONValue(parsing: text) }
    }

    /// Skips the next code, and returns true, if it is `code`.
    mutating func skip(_ code: MarshalCode) -> Bool {
        guard position < bytes.count, bytes[position] == code.rawValue else { return false }
        position += 1
        return true
    }

    /// Begins a tuple whose length the caller knows: `28`, `02 00 00 00` begins a pair.
    mutating func beginTuple() { _ = readCount() }

    /// Begins a value, and returns the number of its elements or bytes, but no more than the bytes
    /// that are left: `5B`, `03 00 00 00` begins a list of 3.
    mutating func readCount() -> Int {
        skipCode()
        let count = readBits(byteCount: 4)
        let remainingByteCount = max(0, bytes.count - position)
        return min(count, remainingByteCount)
    }

    /// Reads a long integer, or an integer of 32 bits: `69`, `05 00 00 00` is 5.
    mutating func readInteger() -> Int {
        if skip(.longInteger) { return readLongInteger() }
        skipCode()
        return readSigned32Bits()
    }

    /// Reads the number of digits, which is negative for a negative integer, and then the digits in
    /// base 2¹⁵, the lowest first: `03 00 00 00`, `00 00`, `00 00`, `02 00` is 2 × 2³⁰.
    private mutating func readLongInteger() -> Int {
        let signedDigitCount = readSigned32Bits()
        var magnitude = 0
        for place in 0..<abs(signedDigitCount) {
            magnitude |= readBits(byteCount: 2) << (MarshalCode.digitBits * place)
        }
        return signedDigitCount.signum() &* magnitude
    }

    /// Returns the bits of a float; nil, without reading anything, for another value.
    /// `67`, `00 00 00 00 00 00 E0 3F` is 0.5.
    mutating func readFloatBits() -> Int? { skip(.float) ? readBits(byteCount: 8) : nil }

    /// Reads a list or a tuple: `5B`, `01 00 00 00`, and one element.
    mutating func readList<Element>(_ readElement: (inout PythonReply) -> Element) -> [Element] {
        (0..<readCount()).map { _ in readElement(&self) }
    }

    /// Reads a dictionary: `7B`, keys and values in turn, and `30`. `readItem` reads one key and
    /// its value.
    mutating func readDictionary<Item>(_ readItem: (inout PythonReply) -> Item) -> [Item] {
        skipCode()
        var items: [Item] = []
        while position < bytes.count, !skip(.endOfDictionary) { items.append(readItem(&self)) }
        return items
    }

    /// Reads bytes, or the UTF-8 of a text: `75`, `02 00 00 00`, `68 69` is "hi".
    mutating func readBytes() -> ArraySlice<UInt8> {
        let size = readCount()
        guard size > 0 else { return [] }
        position += size
        return bytes[(position - size)..<position]
    }

    mutating func readText() -> String { String(decoding: readBytes(), as: UTF8.self) }

    @inline(__always)
    private mutating func skipCode() { position += 1 }

    @inline(__always)
    private mutating func readSigned32Bits() -> Int {
        Int(Int32(truncatingIfNeeded: readBits(byteCount: 4)))
    }

    /// Reads `byteCount` bytes, the lowest first, as the bits of an integer.
    @inline(__always)
    private mutating func readBits(byteCount: Int) -> Int {
        defer { position += byteCount }
        guard position + byteCount <= bytes.count else { return 0 }
        var bits = 0
        for place in 0..<byteCount { bits |= Int(bytes[position + place]) &<< (8 * place) }
        return bits
    }
}

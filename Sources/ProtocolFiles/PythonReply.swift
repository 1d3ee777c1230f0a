import JSON

/// A reply of a Python process, which is read from front to back. Beyond its end, it has zeros.
struct PythonReply {
    /// A description, fields or a failure; nil if the reply has only the effects of events.
    private(set) var json: JSONValue?
    private let bytes: [UInt8]
    /// The number of bytes that have been read.
    private(set) var position = 0

    /// Creates the reply in `bytes`, ready to read its list of effects; nil if they are only its
    /// beginning.
    init?(_ bytes: [UInt8]) {
        self.bytes = bytes
        let size = bits(byteCount: Frame.headerSize)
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

    mutating func beginTuple() { _ = readCount() }

    /// Begins a value, and returns the number of its elements or bytes.
    mutating func readCount() -> Int {
        position += 1
        return min(bits(byteCount: 4), max(0, bytes.count - position))
    }

    mutating func readInteger() -> Int {
        let isLong = skip(.longInteger)
        if !isLong { position += 1 }
        let head = Int(Int32(truncatingIfNeeded: bits(byteCount: 4)))
        guard isLong else { return head }

        var magnitude = 0
        for place in 0..<abs(head) {
            magnitude |= bits(byteCount: 2) << (MarshalCode.digitBits * place)
        }
        return head.signum() &* magnitude
    }

    /// Returns the bits of a float; nil, without reading anything, for another value.
    mutating func readFloatBits() -> Int? { skip(.float) ? bits(byteCount: 8) : nil }

    mutating func readList<Element>(_ element: (inout PythonReply) -> Element) -> [Element] {
        (0..<readCount()).map { _ in element(&self) }
    }

    /// Reads a dictionary, of which `item` reads one key and its value.
    mutating func readDictionary<Item>(_ item: (inout PythonReply) -> Item) -> [Item] {
        position += 1
        var items: [Item] = []
        while position < bytes.count, !skip(.endOfDictionary) { items.append(item(&self)) }
        return items
    }

    mutating func readBytes() -> ArraySlice<UInt8> {
        let size = readCount()
        guard size > 0 else { return [] }
        position += size
        return bytes[(position - size)..<position]
    }

    mutating func readText() -> String { String(decoding: readBytes(), as: UTF8.self) }

    @inline(__always)
    private mutating func bits(byteCount: Int) -> Int {
        defer { position += byteCount }
        guard position + byteCount <= bytes.count else { return 0 }
        var bits = 0
        for place in 0..<byteCount { bits |= Int(bytes[position + place]) &<< (8 * place) }
        return bits
    }
}

/// The type codes of Python's `marshal` format, in its version 2.
enum MarshalCode: UInt8 {
    case tuple = 0x28
    case endOfDictionary = 0x30
    case no = 0x46
    case absent = 0x4E
    case yes = 0x54
    case list = 0x5B
    case float = 0x67
    case integer = 0x69
    /// An integer as a signed number of digits, each with `digitBits` bits in two bytes.
    case longInteger = 0x6C
    case bytes = 0x73
    /// Text that Python interns, which makes it fast as the name of an attribute.
    case internedText = 0x74
    case text = 0x75

    static let digitBits = 15
}

/// A request to a Python process, or a part of one. `Kit/gossip_lab/_frames.py` is the other side.
struct Frame {
    enum Kind: Int {
        case load, batch, fields, echo, restore, `repeat`, release
    }

    /// The number of bytes that give the size of a frame.
    static let headerSize = 4

    private(set) var bytes: [UInt8] = []

    init() { bytes.reserveCapacity(128) }

    /// Returns a whole request. `arguments` appends `argumentCount` values.
    static func request(_ kind: Kind, argumentCount: Int, _ arguments: (inout Frame) -> Void)
        -> [UInt8]
    {
        var frame = Frame()
        frame.append(bits: 0, byteCount: headerSize)
        frame.begin(.tuple, count: 1 + argumentCount)
        frame.append(kind.rawValue)
        arguments(&frame)

        let size = frame.bytes.count - headerSize
        for place in 0..<headerSize {
            frame.bytes[place] = UInt8(truncatingIfNeeded: size >> (8 * place))
        }
        return frame.bytes
    }

    mutating func append(_ code: MarshalCode) { bytes.append(code.rawValue) }

    /// Begins a value with `count` elements or bytes.
    mutating func begin(_ code: MarshalCode, count: Int) {
        append(code)
        append(bits: count, byteCount: 4)
    }

    mutating func append(_ flag: Bool) { append(flag ? .yes : .no) }

    mutating func append(_ integer: Int) {
        if Int32(exactly: integer) != nil { return begin(.integer, count: integer) }
        let width = MarshalCode.digitBits
        let digitCount = (Int.bitWidth - integer.magnitude.leadingZeroBitCount - 1) / width + 1
        begin(.longInteger, count: integer.signum() * digitCount)
        for place in 0..<digitCount {
            append(bits: Int((integer.magnitude >> (width * place)) % (1 << width)), byteCount: 2)
        }
    }

    mutating func append(floatWithBits bits: Int) {
        append(.float)
        append(bits: bits, byteCount: 8)
    }

    mutating func append(list: some Collection<Int>) {
        begin(.list, count: list.count)
        for integer in list { append(integer) }
    }

    /// Appends bytes, or text in UTF-8.
    mutating func append(_ content: some Collection<UInt8>, as code: MarshalCode) {
        begin(code, count: content.count)
        bytes += content
    }

    mutating func append(_ part: Frame) { bytes += part.bytes }

    @inline(__always)
    private mutating func append(bits: Int, byteCount: Int) {
        for place in 0..<byteCount { bytes.append(UInt8(truncatingIfNeeded: bits &>> (8 * place))) }
    }
}

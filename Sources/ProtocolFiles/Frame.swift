/// A request to a `PythonProcess`, or a part of such a request.
///
/// A request is its size and one tuple in the format of Python's `marshal` module: the `Kind`, and
/// then the arguments. Each value begins with a `MarshalCode` (see below), and numbers are
/// little-endian. This request, in hexadecimal, asks for the attributes (`fields`) of the node that
/// the process keeps under the number 3:
///
///     0F 00 00 00   28 02 00 00 00   69 02 00 00 00   69 03 00 00 00
///     15 bytes      a tuple of 2     Kind.fields      3
///
/// `Kit/gossip_lab/_frames.py` is the other side, and `PythonReply` reads what it answers.
struct Frame {
    /// The kinds of requests, numbered as in `_frames.py`. The last three get no reply.
    enum Kind: Int {
        case load, batch, fields, echo, restore, `repeat`, release
    }

    static let headerSize = 4

    private(set) var bytes: [UInt8] = []

    init() { bytes.reserveCapacity(128) }

    /// Returns a whole request. `arguments` appends `argumentCount` values.
    static func request(_ kind: Kind, argumentCount: Int, _ arguments: (inout Frame) -> Void)
        -> [UInt8]
    {
        var frame = Frame()
        // Leave room for the size.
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

    mutating func append(_ flag: Bool) { append(flag ? .pythonTrue : .pythonFalse) }

    mutating func append(_ integer: Int) {
        if Int32(exactly: integer) != nil {
            append(.integer)
            append(bits: integer, byteCount: 4)
        } else {
            append(longInteger: integer)
        }
    }

    /// Appends the number of digits, which is negative for a negative integer, and then the digits
    /// of the magnitude in base 2¹⁵, the lowest first.
    private mutating func append(longInteger integer: Int) {
        let digitBits = MarshalCode.digitBits
        let significantBits = Int.bitWidth - integer.magnitude.leadingZeroBitCount
        let digitCount = (significantBits - 1) / digitBits + 1

        begin(.longInteger, count: integer.signum() * digitCount)
        for place in 0..<digitCount {
            let digit = (integer.magnitude >> (digitBits * place)) % (1 << digitBits)
            append(bits: Int(digit), byteCount: 2)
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

    /// Appends the lowest `byteCount` bytes of `bits`, the lowest first.
    @inline(__always)
    private mutating func append(bits: Int, byteCount: Int) {
        for place in 0..<byteCount { bytes.append(UInt8(truncatingIfNeeded: bits &>> (8 * place))) }
    }
}

/// The byte that begins each value in version 2 of Python's `marshal` format, and gives its type.
enum MarshalCode: UInt8 {
    case tuple = 0x28
    case endOfDictionary = 0x30
    case pythonFalse = 0x46
    case pythonNone = 0x4E
    case pythonTrue = 0x54
    case list = 0x5B
    case float = 0x67
    /// An integer in four bytes.
    case integer = 0x69
    /// An integer as a signed number of digits, each with `digitBits` bits in two bytes.
    case longInteger = 0x6C
    case bytes = 0x73
    /// Text that Python interns, which makes it fast as the name of an attribute.
    case internedText = 0x74
    case text = 0x75

    static let digitBits = 15
}

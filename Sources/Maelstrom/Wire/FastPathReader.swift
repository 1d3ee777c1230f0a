/// A reader for a subset of JSON: short names, whole numbers and punctuation. It reads the tokens
/// for `FastPathRequest`, the fast path for usual requests.
///
/// Each `take` or `read` method skips whitespace, and then reads one token. If the text there is
/// not such a token, the method returns nil or false, even if the text is valid JSON. A failed
/// method may have consumed part of the token.
struct FastPathReader {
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
        // Whitespace is rare, so it is looked for only if the character does not come at once.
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
        skipWhitespace()
        let literal = "true".utf8
        guard bytes[position...].starts(with: literal) else { return false }
        position += literal.count
        return true
    }

    /// Reads a string of printable ASCII characters without escapes, such as `"n1"`. Returns the
    /// range between its quotation marks.
    mutating func readString() -> Range<Int>? {
        guard take("\"") else { return nil }
        let start = position
        while let byte = next, Self.isPrintableASCII(byte), byte != UInt8(ascii: "\\") {
            position += 1
            if byte == UInt8(ascii: "\"") { return start..<(position - 1) }
        }
        return nil
    }

    private static func isPrintableASCII(_ byte: UInt8) -> Bool {
        byte >= UInt8(ascii: " ") && byte <= UInt8(ascii: "~")
    }

    /// Reads a string of at most 15 bytes, such as `"msg_id"`, to be compared with known names.
    ///
    /// Escapes and invalid bytes need no check. A string with such bytes equals no known name, so
    /// the caller gives up anyway.
    mutating func readName() -> PackedName? {
        guard take("\"") else { return nil }
        var name = PackedName()
        var index = position
        while index < end {
            let byte = bytes[index]
            if byte == UInt8(ascii: "\"") {
                let length = index - position
                position = index + 1
                return length <= PackedName.maxLength ? name : nil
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
        let startsWithZero = bytes[start] == UInt8(ascii: "0")
        if startsWithZero && (length > 1 || isNegative) { return nil }
        return isNegative ? -number : number
    }

    private var next: UInt8? { position < end ? bytes[position] : nil }

    private mutating func skipWhitespace() {
        while let byte = next, byte == 0x20 || byte == 0x0A || byte == 0x0D || byte == 0x09 {
            position += 1
        }
    }
}

/// The JSON texts of numbers and strings, for code that writes a line without building a
/// `JSONValue`.
extension Array where Element == UInt8 {
    /// Appends a whole number in decimal digits, such as `-42`.
    package mutating func append(decimal number: Int) {
        if number < 0 { append(UInt8(ascii: "-")) }

        let firstDigit = count
        var rest = number.magnitude
        repeat {
            append(UInt8(ascii: "0") + UInt8(truncatingIfNeeded: rest % 10))
            rest /= 10
        } while rest > 0

        // The loop has appended the lowest digit first, so reverse the digits.
        var first = firstDigit
        var last = count - 1
        while first < last {
            swapAt(first, last)
            first += 1
            last -= 1
        }
    }

    /// Appends a string as JSON, with only the escapes that it requires: `"café \"A\"\n"`.
    package mutating func append(json string: String) {
        append(UInt8(ascii: "\""))
        let start = count
        self += string.utf8
        // The string was copied unescaped, and the copy is now searched for bytes to escape. That
        // is several times as fast as searching the string itself.
        if let first = self[start...].firstIndex(where: Self.needsEscape) {
            escapeBytes(from: first)
        }
        append(UInt8(ascii: "\""))
    }

    /// Replaces the text from `start` on with its escaped form.
    private mutating func escapeBytes(from start: Int) {
        // Take the text out, and append it again: a run of plain bytes, an escape, and so on.
        var rest = Array(self[start...])[...]
        removeSubrange(start...)
        while let index = rest.firstIndex(where: Self.needsEscape) {
            self += rest[..<index]
            append(escaping: rest[index])
            rest = rest[(index + 1)...]
        }
        self += rest
    }

    private static func needsEscape(_ byte: UInt8) -> Bool {
        byte < 0x20 || byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\")
    }

    /// Appends the escape of a byte that needs it, such as `\n`, `\u001b` or `\"`.
    private mutating func append(escaping byte: UInt8) {
        append(UInt8(ascii: "\\"))
        switch byte {
        case 0x08: append(UInt8(ascii: "b"))
        case 0x09: append(UInt8(ascii: "t"))
        case 0x0A: append(UInt8(ascii: "n"))
        case 0x0C: append(UInt8(ascii: "f"))
        case 0x0D: append(UInt8(ascii: "r"))
        case ..<0x20:
            self += (byte < 0x10 ? "u000" : "u00").utf8
            self += String(byte, radix: 16).utf8
        default: append(byte)
        }
    }
}

extension JSONValue {
    /// Appends the value's text to `bytes`, on one line, without whitespace and with only the
    /// escapes that JSON requires.
    public func write(into bytes: inout [UInt8]) {
        var writer = JSONWriter(bytes: bytes, indentation: nil)
        bytes = []
        writer.write(self)
        bytes = writer.bytes
    }

    /// The value's text with the members of each object sorted by key. Two values are equal exactly
    /// if their canonical texts are.
    package var canonicalText: [UInt8] {
        var writer = JSONWriter(bytes: [], indentation: nil, sortsMembers: true)
        writer.write(self)
        return writer.bytes
    }

    /// The value's text on several lines, indented by two spaces per level, without a final line
    /// break. Arrays and objects below 16 levels are on one line.
    public var prettyDescription: String {
        var writer = JSONWriter(bytes: [], indentation: 0)
        writer.write(self)
        return String(decoding: writer.bytes, as: UTF8.self)
    }
}

extension JSONValue: CustomStringConvertible {
    /// The value's text on one line.
    public var description: String {
        var bytes: [UInt8] = []
        write(into: &bytes)
        return String(decoding: bytes, as: UTF8.self)
    }
}

/// Writes JSON as bytes.
private struct JSONWriter {
    private static let deepestIndentation = 16

    var bytes: [UInt8]
    /// The nesting level of the current line; nil to write everything on one line.
    var indentation: Int?
    /// True if the members of objects are sorted by key.
    var sortsMembers = false

    mutating func write(_ value: JSONValue) {
        switch value {
        case .null: bytes.append(contentsOf: "null".utf8)
        case .bool(let bool): bytes.append(contentsOf: (bool ? "true" : "false").utf8)
        case .number(let number): bytes.append(contentsOf: number.text.utf8)
        case .string(let string): write(string)
        case .array(let elements):
            writeList(elements, between: ("[", "]")) { $0.write($1) }
        case .object(let object):
            let members = sortsMembers ? object.sortedMembers : object.members
            writeList(members, between: ("{", "}")) { writer, member in
                writer.write(member.key)
                writer.append(":")
                if writer.indentation != nil { writer.append(" ") }
                writer.write(member.value)
            }
        }
    }

    private mutating func writeList<Item>(
        _ items: [Item], between brackets: (Unicode.Scalar, Unicode.Scalar),
        write: (inout JSONWriter, Item) -> Void
    ) {
        // The indentation of deep values would be many times as long as the values.
        let outer = indentation
        defer { indentation = outer }
        if outer == Self.deepestIndentation { indentation = nil }
        append(brackets.0)
        indentation? += 1
        for index in items.indices {
            if index > 0 { append(",") }
            breakLine()
            write(&self, items[index])
        }
        indentation? -= 1
        if !items.isEmpty { breakLine() }
        append(brackets.1)
    }

    private mutating func breakLine() {
        guard let indentation else { return }
        append("\n")
        bytes.append(contentsOf: repeatElement(UInt8(ascii: " "), count: 2 * indentation))
    }

    private mutating func append(_ character: Unicode.Scalar) {
        bytes.append(UInt8(ascii: character))
    }

    private mutating func write(_ string: String) { bytes.append(json: string) }
}

/// The texts of scalars.
extension [UInt8] {
    /// Appends a whole number in decimal digits.
    package mutating func append(decimal number: Int) {
        if number < 0 { append(UInt8(ascii: "-")) }
        var first = count
        var rest = number.magnitude
        repeat {
            append(UInt8(ascii: "0") + UInt8(truncatingIfNeeded: rest % 10))
            rest /= 10
        } while rest > 0
        // The digits were appended in reverse order.
        var last = count - 1
        while first < last {
            swapAt(first, last)
            first += 1
            last -= 1
        }
    }

    /// Appends a string as JSON, with only the escapes that it requires.
    package mutating func append(json string: String) {
        append(UInt8(ascii: "\""))
        let start = count
        self += string.utf8
        // Searching an array is several times as fast as searching a string.
        if let first = self[start...].firstIndex(where: Self.needsEscape) {
            escapeBytes(from: first)
        }
        append(UInt8(ascii: "\""))
    }

    /// Escapes the bytes from `start` on that need it, and copies the runs between them whole.
    private mutating func escapeBytes(from start: Int) {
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

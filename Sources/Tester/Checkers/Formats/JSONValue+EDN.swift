package import JSON
import Text

/// Writing JSON values in EDN, the notation of Jepsen's files: `nil`, `"a"`, `:net-timeout`.
extension JSONValue {
    /// The EDN text of a value without elements, such as `nil` or `"a"`. An array or an object is
    /// written as JSON instead.
    ///
    /// Characters that a terminal would interpret are written as escapes, such as `\u001b`.
    package var scalarEDN: String {
        switch self {
        case .null: "nil"
        case .string(let text): "\"\(Self.escaped(text))\""
        case .bool, .number: description
        case .array, .object: description.withUnicodeEscapes
        }
    }

    /// Returns the text as a keyword (`:net-timeout`) if it has only letters, digits and `-_?!*.`
    /// after a first letter, and otherwise as a string (`"no such key"`).
    package static func ednKeywordOrString(for name: String) -> String {
        isKeywordName(name) ? ":\(name)" : JSONValue.string(name).scalarEDN
    }

    private static func isKeywordName(_ name: String) -> Bool {
        guard let first = name.utf8.first, isLetter(first) else { return false }
        return name.utf8.allSatisfy { byte in
            isLetter(byte) || isDigit(byte) || "-_?!*.".utf8.contains(byte)
        }
    }

    private static func isLetter(_ byte: UInt8) -> Bool {
        // In ASCII, an upper-case letter differs from its lower case only in this bit.
        let lowercaseBit: UInt8 = 0x20
        return (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | lowercaseBit)
    }

    private static func isDigit(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
    }

    private static func escaped(_ text: String) -> String {
        text.escaping(escape(for:))
    }

    /// Returns the escape for `scalar` in a string literal; nil if it is written as it is.
    private static func escape(for scalar: Unicode.Scalar) -> String? {
        switch scalar {
        case "\"": return "\\\""
        case "\\": return "\\\\"
        case "\n": return "\\n"
        case "\r": return "\\r"
        case "\t": return "\\t"
        case " "..."~": return nil
        default:
            let isUnprintable =
                scalar.isTerminalControl || scalar.properties.generalCategory == .format
            return isUnprintable ? scalar.unicodeEscape : nil
        }
    }
}

extension JSONObject {
    /// The members with only the last occurrence of each key, because an EDN map must not repeat a
    /// key.
    package var distinctMembers: [Member] {
        guard members.count > 1 else { return members }

        // Keys are compared as `JSONValue`s, scalar by scalar. As `String`s, `é` would equal an `e`
        // with a combining accent.
        var seenKeys: Set<JSONValue> = []
        var lastOccurrences: [Member] = []
        for member in members.reversed() {
            let isNew = seenKeys.insert(.string(member.key)).inserted
            if isNew { lastOccurrences.append(member) }
        }
        return lastOccurrences.reversed()
    }
}

package import JSON
import Text

/// Values in EDN, the notation of Jepsen's files.
extension JSONValue {
    /// The text of a value without elements, such as `nil` or `"a"`. Arrays and objects are JSON.
    ///
    /// Strings escape all characters that a terminal would interpret.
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
        let lowercaseBit: UInt8 = 0x20
        return (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | lowercaseBit)
    }

    private static func isDigit(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
    }

    /// Returns the text for the inside of a string literal. A scalar whose escape is nil is kept.
    private static func escaped(_ text: String) -> String {
        text.escaping { scalar in
            switch scalar {
            case "\"": "\\\""
            case "\\": "\\\\"
            case "\n": "\\n"
            case "\r": "\\r"
            case "\t": "\\t"
            case " "..."~": nil
            default:
                scalar.isTerminalControl || scalar.properties.generalCategory == .format
                    ? scalar.unicodeEscape : nil
            }
        }
    }
}

extension JSONObject {
    /// The members with only the last occurrence of each key, because an EDN map must not repeat a
    /// key.
    package var distinctMembers: [Member] {
        guard members.count > 1 else { return members }

        // Unlike `String`, `JSONValue` treats only the same Unicode scalars as equal.
        var seenKeys: Set<JSONValue> = []
        var lastOccurrences: [Member] = []
        for member in members.reversed() {
            let isNew = seenKeys.insert(.string(member.key)).inserted
            if isNew { lastOccurrences.append(member) }
        }
        return lastOccurrences.reversed()
    }
}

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

    /// Returns the text as a keyword if it has only letters, digits and `-_?!*.` after a first
    /// letter, and otherwise as a string.
    package static func ednKeywordOrString(for name: String) -> String {
        let isLetter = { (byte: UInt8) in
            (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 0x20)
        }
        let isKeyword =
            name.utf8.first.map(isLetter) == true
            && name.utf8.allSatisfy { byte in
                isLetter(byte) || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
                    || "-_?!*.".utf8.contains(byte)
            }
        return isKeyword ? ":\(name)" : JSONValue.string(name).scalarEDN
    }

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
        var keys: Set<JSONValue> = []
        return members.reversed().filter { keys.insert(.string($0.key)).inserted }.reversed()
    }
}

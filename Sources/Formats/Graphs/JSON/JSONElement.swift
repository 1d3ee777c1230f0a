import JSON

/// A value in a JSON document, with its path from the root.
///
/// A `JSONValue` does not know where it is in the file, so an error finds its line by following
/// the path through the text. In `{"nodes": [], "links": [["a", "b"]]}`, the path of `"b"` is
/// `[1, 0, 1]`: the second member, its first link, and that link's second element.
struct JSONElement {
    struct Member {
        let key: String
        let element: JSONElement
    }

    struct ScalarMember {
        let key: String
        let text: String
    }

    let value: JSONValue
    /// The position in each enclosing array or object, from the outside in.
    private(set) var path: [Int] = []

    var isNull: Bool { if case .null = value { true } else { false } }
    var isArray: Bool { if case .array = value { true } else { false } }
    var isObject: Bool { if case .object = value { true } else { false } }
    var isContainer: Bool { isArray || isObject }

    // MARK: Arrays and objects

    /// The elements of an array, or the values of an object; empty for any other value.
    var children: [JSONElement] {
        let values: [JSONValue] =
            switch value {
            case .array(let elements): elements
            case .object(let object): object.members.map(\.value)
            default: []
            }
        return values.indices.map { JSONElement(value: values[$0], path: path + [$0]) }
    }

    /// Nil unless the value is an object.
    var keys: [String]? {
        if case .object(let object) = value { object.members.map(\.key) } else { nil }
    }

    /// The members of an object; empty for any other value.
    var members: [Member] {
        guard let keys else { return [] }
        return zip(keys, children).map { key, child in Member(key: key, element: child) }
    }

    /// The members of an object that are strings or numbers.
    var scalarMembers: [ScalarMember] {
        guard case .object(let object) = value else { return [] }
        return object.members.compactMap { member in
            guard let text = Self.text(of: member.value, arrayDepth: 0) else { return nil }
            return ScalarMember(key: member.key, text: text)
        }
    }

    /// The value of the first of `keys` that is present and not null, as in `link["to", "dst"]`.
    /// The keys are in lower case, and match any letter case. Of a repeated key, the last counts.
    subscript(keys: String...) -> JSONElement? { self[keys] }

    subscript(keys: [String]) -> JSONElement? {
        guard case .object(let object) = value else { return nil }
        for key in keys {
            // Comparing the lengths first spares most members the conversion to lower case.
            let index = object.members.lastIndex {
                $0.key.utf8.count == key.utf8.count && $0.key.lowercased() == key
            }
            guard let index else { continue }
            if case .null = object.members[index].value { continue }
            return JSONElement(value: object.members[index].value, path: path + [index])
        }
        return nil
    }

    // MARK: Names and numbers

    /// The limit for arrays inside each other in the name of a node.
    private static var maximumNameDepth: Int { 16 }

    /// The value as the name of a node; nil if it cannot be a name. networkx writes a tuple as an
    /// array, so `[0, 1]` gives `(0, 1)`.
    var nodeName: String? { Self.text(of: value, arrayDepth: Self.maximumNameDepth) }

    /// Like `nodeName`, but also nil if the name is too long for a node.
    var nodeNameWithinLimit: String? {
        guard let nodeName, nodeName.utf8.count <= GraphBuilder.maximumNameLength else {
            return nil
        }
        return nodeName
    }

    /// The text of a string or a number; nil for any other value. The number `7.0` gives `7`.
    var scalarText: String? { Self.text(of: value, arrayDepth: 0) }

    /// The value as a number, which may be in quotes.
    var number: Double? { scalarText.flatMap { Double($0) } }

    /// The value as a Boolean: `true`, `false`, `1` or `0`, with or without quotes.
    var booleanValue: Bool? {
        if case .bool(let flag) = value { flag } else { scalarText?.booleanValue }
    }

    /// Returns the text of a string, a number, or at most `arrayDepth` levels of arrays of them.
    private static func text(of value: JSONValue, arrayDepth: Int) -> String? {
        switch value {
        case .string(let text):
            return text
        case .number(let number):
            // `7.0` and `7` must give the same name.
            return number.text.hasSuffix(".0") ? String(number.text.dropLast(2)) : number.text
        case .array(let elements) where arrayDepth > 0:
            let parts = elements.compactMap { text(of: $0, arrayDepth: arrayDepth - 1) }
            guard parts.count == elements.count else { return nil }
            return "(\(parts.joined(separator: ", ")))"
        default:
            return nil
        }
    }

    // MARK: Line

    /// Returns the line where the value begins, or its key if it has one. The document begins at
    /// the offset `start`. O(bytes).
    func line(in bytes: [UInt8], from start: Int) -> Int {
        var cursor = Cursor(bytes: bytes, offset: start)
        for childIndex in path {
            cursor.enterContainer()
            cursor.skipChildren(count: childIndex)
        }
        cursor.skipBlanks()
        return bytes.line(at: cursor.offset)
    }

    /// A position in the text of a valid JSON document.
    private struct Cursor {
        let bytes: [UInt8]
        var offset: Int

        /// Moves past the next `[` or `{`.
        mutating func enterContainer() {
            while offset < bytes.count, !"[{".utf8.contains(bytes[offset]) { skipByteOrString() }
            offset += 1
        }

        /// Moves past `count` children of the container just entered, and the comma after each.
        mutating func skipChildren(count: Int) {
            var depth = 0
            var skippedCount = 0
            while offset < bytes.count, skippedCount < count {
                switch bytes[offset].ascii {
                case "[", "{": depth += 1
                case "]", "}": depth -= 1
                case "," where depth == 0: skippedCount += 1
                default: break
                }
                skipByteOrString()
            }
        }

        mutating func skipBlanks() {
            while offset < bytes.count, bytes[offset].ascii <= " " { offset += 1 }
        }

        /// Skips one byte, or a whole string, whose brackets and commas must not be counted.
        private mutating func skipByteOrString() {
            if bytes[offset].ascii == "\"" {
                offset += 1
                while offset < bytes.count, bytes[offset].ascii != "\"" {
                    let isEscape = bytes[offset].ascii == "\\"
                    offset += isEscape ? 2 : 1
                }
            }
            offset += 1
        }
    }
}

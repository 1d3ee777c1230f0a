import JSON

/// A value in a JSON document with the way to it, from which an error finds its line.
struct JSONElement {
    let value: JSONValue
    /// The position in each enclosing array or object, from the outside in.
    private(set) var path: [Int] = []

    /// The elements of an array, or the values of an object.
    var children: [JSONElement] {
        let values: [JSONValue] =
            switch value {
            case .array(let elements): elements
            case .object(let object): object.members.map(\.value)
            default: []
            }
        return values.indices.map { JSONElement(value: values[$0], path: path + [$0]) }
    }

    /// The keys of an object; nil for any other value.
    var keys: [String]? {
        if case .object(let object) = value { object.members.map(\.key) } else { nil }
    }

    var isArray: Bool { if case .array = value { true } else { false } }
    var isObject: Bool { if case .object = value { true } else { false } }

    /// The value of the first of `keys` that is not null. The keys are in lower case, and match
    /// any letter case.
    subscript(keys: String...) -> JSONElement? { self[keys] }

    subscript(keys: [String]) -> JSONElement? {
        guard case .object(let object) = value else { return nil }
        for key in keys {
            let index = object.members.lastIndex {
                $0.key.utf8.count == key.utf8.count && $0.key.lowercased() == key
            }
            guard let index else { continue }
            if case .null = object.members[index].value { continue }
            return JSONElement(value: object.members[index].value, path: path + [index])
        }
        return nil
    }

    /// The members of an object that are strings or numbers.
    var scalarMembers: [(name: String, text: String)] {
        guard case .object(let object) = value else { return [] }
        return object.members.compactMap { member in
            Self.name(of: member.value, depth: 0).map { (member.key, $0) }
        }
    }

    /// The value as the name of a node. networkx writes a tuple as an array.
    var nodeName: String? { Self.name(of: value, depth: 16) }

    /// The text of a string or a number; nil for any other value.
    var scalarText: String? { Self.name(of: value, depth: 0) }

    var number: Double? { scalarText.flatMap { Double($0) } }

    /// The value as a Boolean, which may be a number or in quotes.
    var booleanValue: Bool? {
        if case .bool(let flag) = value { flag } else { scalarText?.booleanValue }
    }

    /// Returns a value with at most `depth` levels of arrays as text.
    private static func name(of value: JSONValue, depth: Int) -> String? {
        switch value {
        case .string(let text): return text
        case .number(let number):
            return number.text.hasSuffix(".0") ? String(number.text.dropLast(2)) : number.text
        case .array(let elements) where depth > 0:
            let parts = elements.compactMap { name(of: $0, depth: depth - 1) }
            return parts.count == elements.count ? "(\(parts.joined(separator: ", ")))" : nil
        default: return nil
        }
    }

    /// Returns the line where the value begins, in the document at the offset `start`. O(bytes).
    func line(in bytes: [UInt8], from start: Int) -> Int {
        var offset = start
        /// Skips one byte, or a whole string.
        func skip() {
            if bytes[offset].ascii == "\"" {
                offset += 1
                while offset < bytes.count, bytes[offset].ascii != "\"" {
                    offset += bytes[offset].ascii == "\\" ? 2 : 1
                }
            }
            offset += 1
        }
        for ordinal in path {
            while offset < bytes.count, !"[{".utf8.contains(bytes[offset]) { skip() }
            offset += 1
            var (depth, commas) = (0, 0)
            while offset < bytes.count, commas < ordinal {
                switch bytes[offset].ascii {
                case "[", "{": depth += 1
                case "]", "}": depth -= 1
                case ",": if depth == 0 { commas += 1 }
                default: break
                }
                skip()
            }
        }
        while offset < bytes.count, bytes[offset] <= 0x20 { offset += 1 }
        return bytes.line(at: offset)
    }
}

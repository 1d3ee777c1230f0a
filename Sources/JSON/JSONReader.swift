extension JSONValue {
    /// The maximum number of nested arrays and objects.
    public static let depthLimit = 512

    /// Creates a value from its JSON text, which must follow RFC 8259 without extensions.
    ///
    /// Whitespace around the value is skipped. Nesting deeper than `depthLimit` is an error;
    /// duplicate keys are not.
    public init(parsing bytes: ArraySlice<UInt8>) throws(JSONSyntaxError) {
        var reader = JSONReader(bytes)
        self = try reader.readDocument()
    }

    /// Returns the first value in `bytes`, and the text after it without leading whitespace.
    ///
    /// As in Maelstrom, strings may contain control characters and lone surrogates such as
    /// `\ud800`. Each lone surrogate maps to its own private-use character, so that different
    /// strings stay different. A character may have at most 100 combining marks, because comparing
    /// or hashing a `String` takes quadratic time in their number.
    package static func first(
        in bytes: ArraySlice<UInt8>
    ) throws(JSONSyntaxError) -> (value: JSONValue, rest: ArraySlice<UInt8>) {
        var reader = JSONReader(bytes)
        reader.isLenient = true
        let value = try reader.readStart()
        return (value, bytes[reader.position...])
    }
}

/// A strict parser for JSON.
struct JSONReader {
    let bytes: ArraySlice<UInt8>
    var position: Int
    /// True if strings may contain control characters and lone surrogates.
    var isLenient = false

    init(_ bytes: ArraySlice<UInt8>) {
        self.bytes = bytes
        position = bytes.startIndex
    }

    mutating func readDocument() throws(JSONSyntaxError) -> JSONValue {
        let value = try readStart()
        guard position == bytes.endIndex else { throw unexpected("the end after the value") }
        return value
    }

    /// Reads the first value, with the whitespace around it.
    mutating func readStart() throws(JSONSyntaxError) -> JSONValue {
        skipWhitespace()
        let value = try readValue()
        skipWhitespace()
        return value
    }

    /// Reads the value at `position`.
    ///
    /// The enclosing containers wait in an array. Recursion would need over 1 MB of stack at the
    /// depth limit in a debug build, and a thread on macOS has 512 kB.
    private mutating func readValue() throws(JSONSyntaxError) -> JSONValue {
        guard isAtContainer else { return try readScalar() }
        var container = try openContainer(depth: 1)
        var parents: [OpenContainer] = []

        while true {
            try readScalars(into: &container)

            if isAtContainer {
                parents.append(container)
                container = try openContainer(depth: parents.count + 1)
            } else {
                position += 1
                let finished = container.value
                if parents.isEmpty { return finished }
                container = parents.removeLast()
                container.append(finished)
            }
        }
    }

    private var isAtContainer: Bool {
        guard let byte = next else { return false }
        return byte == UInt8(ascii: "[") || byte == UInt8(ascii: "{")
    }

    /// Reads the opening bracket at `position`, which begins nesting level `depth`.
    private mutating func openContainer(depth: Int) throws(JSONSyntaxError) -> OpenContainer {
        guard depth <= JSONValue.depthLimit else {
            throw unexpected("at most \(JSONValue.depthLimit) levels of nesting")
        }
        defer { position += 1 }
        return OpenContainer(isObject: next == UInt8(ascii: "{"))
    }

    /// Reads values into `container`, and stops before its closing bracket or a nested container.
    private mutating func readScalars(
        into container: inout OpenContainer
    ) throws(JSONSyntaxError) {
        let closing = container.isObject ? UInt8(ascii: "}") : UInt8(ascii: "]")
        while true {
            skipWhitespace()
            if next == closing { return }

            if !container.isEmpty {
                guard take(",") else { throw unexpected("',' or '\(Unicode.Scalar(closing))'") }
                skipWhitespace()
            }
            if container.isObject { container.key = try readKey(isFirst: container.isEmpty) }

            if isAtContainer { return }
            container.append(try readScalar())
        }
    }

    /// Reads the key of a member, with the colon and the whitespace after it.
    private mutating func readKey(isFirst: Bool) throws(JSONSyntaxError) -> String {
        guard next == UInt8(ascii: "\"") else {
            throw unexpected(isFirst ? "a key or '}'" : "a key")
        }
        let key = try readString()
        skipWhitespace()
        guard take(":") else { throw unexpected("':'") }
        skipWhitespace()
        return key
    }

    private mutating func readScalar() throws(JSONSyntaxError) -> JSONValue {
        guard let byte = next else { throw unexpected("a value") }
        switch byte {
        case UInt8(ascii: "\""): return .string(try readString())
        case UInt8(ascii: "-"), UInt8(ascii: "0")...UInt8(ascii: "9"):
            return .number(try readNumber())
        case UInt8(ascii: "t"): return try readName("true", as: .bool(true))
        case UInt8(ascii: "f"): return try readName("false", as: .bool(false))
        case UInt8(ascii: "n"): return try readName("null", as: .null)
        default: throw unexpected("a value")
        }
    }

    private mutating func readName(
        _ name: StaticString, as value: JSONValue
    ) throws(JSONSyntaxError) -> JSONValue {
        for scalar in name.description.utf8 {
            guard next == scalar else { throw unexpected("the name \(name)") }
            position += 1
        }
        return value
    }

    private mutating func skipWhitespace() {
        while let byte = next, byte == 0x20 || byte == 0x0A || byte == 0x0D || byte == 0x09 {
            position += 1
        }
    }

    // MARK: Bytes

    /// The byte at `position`; nil at the end.
    var next: UInt8? { position < bytes.endIndex ? bytes[position] : nil }

    /// Skips `character` if it comes next. Returns true if it did.
    mutating func take(_ character: Unicode.Scalar) -> Bool {
        guard next == UInt8(ascii: character) else { return false }
        position += 1
        return true
    }

    /// Returns the error that `position` does not hold what was `expected`.
    func unexpected(_ expected: String) -> JSONSyntaxError {
        let found =
            switch next {
            case nil: "the end"
            case .some(let byte) where (0x21...0x7E).contains(byte):
                "'\(Unicode.Scalar(byte))'"
            case .some(let byte): "the byte 0x\(byte < 16 ? "0" : "")\(String(byte, radix: 16))"
            }
        return JSONSyntaxError(
            offset: position - bytes.startIndex, expected: expected, found: found)
    }
}

extension JSONReader {
    /// Reads the number at `position`, preserving its spelling.
    mutating func readNumber() throws(JSONSyntaxError) -> JSONNumber {
        let start = position
        _ = take("-")
        if !take("0") { try skipDigits() }
        if take(".") { try skipDigits() }
        if take("e") || take("E") {
            if !take("+") { _ = take("-") }
            try skipDigits()
        }
        return JSONNumber(validated: String(decoding: bytes[start..<position], as: UTF8.self))
    }

    /// Skips one or more digits.
    private mutating func skipDigits() throws(JSONSyntaxError) {
        let start = position
        while let byte = next, (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte) {
            position += 1
        }
        guard position > start else { throw unexpected("a digit") }
    }
}

/// An array or an object whose closing bracket has not been read yet.
private struct OpenContainer {
    let isObject: Bool
    /// In an object, the key of the value that is being read.
    var key = ""
    private(set) var isEmpty = true
    private var object = JSONObject()
    private var elements: [JSONValue] = []

    init(isObject: Bool) {
        self.isObject = isObject
    }

    var value: JSONValue { isObject ? .object(object) : .array(elements) }

    mutating func append(_ value: consuming JSONValue) {
        if isEmpty { reserveCapacity() }
        if isObject { object.append(key, value) } else { elements.append(value) }
        isEmpty = false
    }

    /// Most containers are small. Growing them from nothing would take three allocations.
    private mutating func reserveCapacity() {
        if isObject { object.reserveCapacity(4) } else { elements.reserveCapacity(4) }
    }
}

/// A syntax error in a JSON text.
public struct JSONSyntaxError: Error, Hashable, Sendable {
    /// The offset of the first wrong byte, counted from 0.
    public let offset: Int
    /// A description of the expected syntax.
    public let expected: String
    /// A description of the text found instead.
    public let found: String
}

extension JSONSyntaxError: CustomStringConvertible {
    /// A message such as `byte 17: expected ',' or ']', found the end`.
    public var description: String { "byte \(offset): expected \(expected), found \(found)" }
}

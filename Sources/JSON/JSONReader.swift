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
    /// Strings follow other rules than in `init(parsing:)`:
    ///
    /// - As in Maelstrom, they may contain control characters and lone surrogates (half of a UTF-16
    ///   pair, such as `\ud800`). A Swift string cannot hold a lone surrogate, so each becomes a
    ///   private-use character, and different surrogates become different characters.
    /// - They may have at most 100 combining marks in a row, because comparing or hashing a
    ///   `String` takes quadratic time in the number of such marks.
    package static func first(
        in bytes: ArraySlice<UInt8>
    ) throws(JSONSyntaxError) -> (value: JSONValue, rest: ArraySlice<UInt8>) {
        var reader = JSONReader(bytes)
        reader.allowsControlCharacters = true
        reader.allowsLoneSurrogates = true
        reader.limitsCombiningMarks = true
        let value = try reader.readFirstValue()
        return (value, bytes[reader.position...])
    }
}

/// The parser behind `JSONValue.init(parsing:)` and `JSONValue.first(in:)`. It reads a text such as
///
///     {"src":"c1","dest":"n0","body":{"type":"broadcast","msg_id":1,"message":[7,true]}}
///
/// Each `read` or `skip` method begins at `position`, and moves it past the text that it has
/// consumed. An error reports the byte at `position`, so some methods move it back before they
/// throw. Strings are read in `JSONReader+Strings.swift`.
struct JSONReader {
    let bytes: ArraySlice<UInt8>
    /// The index in `bytes` of the next byte to read.
    var position: Int

    // The rules for strings that `JSONValue.first(in:)` turns on.
    var allowsControlCharacters = false
    var allowsLoneSurrogates = false
    var limitsCombiningMarks = false

    init(_ bytes: ArraySlice<UInt8>) {
        self.bytes = bytes
        position = bytes.startIndex
    }

    /// Reads a value that must be the whole text, apart from whitespace.
    mutating func readDocument() throws(JSONSyntaxError) -> JSONValue {
        let value = try readFirstValue()
        guard position == bytes.endIndex else { throw unexpected("the end after the value") }
        return value
    }

    /// Reads the first value, with the whitespace around it.
    mutating func readFirstValue() throws(JSONSyntaxError) -> JSONValue {
        skipWhitespace()
        let value = try readValue()
        skipWhitespace()
        return value
    }

    // MARK: Arrays and objects

    /// Reads the value at `position`.
    ///
    /// `container` is the innermost array or object that is being read, and `parents` holds the
    /// containers around it. This stack replaces recursion, which in a debug build would need over
    /// 1 MB of call stack at the depth limit. A secondary thread on macOS has only 512 kB.
    private mutating func readValue() throws(JSONSyntaxError) -> JSONValue {
        guard isAtContainer else { return try readScalar() }
        var container = try openContainer(depth: 1)
        var parents: [OpenContainer] = []

        while true {
            switch try readScalars(into: &container) {
            case .nestedContainer:
                parents.append(container)
                container = try openContainer(depth: parents.count + 1)
            case .closingBracket:
                // Skip the closing bracket, and go back up to the parent.
                position += 1
                let finished = container.value
                if parents.isEmpty { return finished }
                container = parents.removeLast()
                container.append(finished)
            }
        }
    }

    /// True if an array or an object begins at `position`.
    private var isAtContainer: Bool {
        guard let byte = nextByte else { return false }
        return byte == UInt8(ascii: "[") || byte == UInt8(ascii: "{")
    }

    /// Reads the opening bracket at `position`, which begins nesting level `depth`.
    private mutating func openContainer(depth: Int) throws(JSONSyntaxError) -> OpenContainer {
        guard depth <= JSONValue.depthLimit else {
            throw unexpected("at most \(JSONValue.depthLimit) levels of nesting")
        }
        defer { position += 1 }
        return OpenContainer(isObject: nextByte == UInt8(ascii: "{"))
    }

    /// The token before which `readScalars` has stopped.
    private enum Stop {
        case nestedContainer
        case closingBracket
    }

    /// Reads values into `container`, and stops before its closing bracket or a nested container.
    ///
    ///     {"type":"gossip","messages":[1,2]}
    ///      ^ from here                ^ to here, with "messages" in `container.pendingKey`
    private mutating func readScalars(
        into container: inout OpenContainer
    ) throws(JSONSyntaxError) -> Stop {
        let closing = container.isObject ? UInt8(ascii: "}") : UInt8(ascii: "]")
        while true {
            skipWhitespace()
            if nextByte == closing { return .closingBracket }

            if !container.isEmpty {
                guard take(",") else { throw unexpected("',' or '\(Unicode.Scalar(closing))'") }
                skipWhitespace()
            }
            if container.isObject { container.pendingKey = try readKey(isFirst: container.isEmpty) }

            if isAtContainer { return .nestedContainer }
            container.append(try readScalar())
        }
    }

    /// Reads the key of a member, with the colon and the whitespace after it: `"msg_id": `.
    /// `isFirst` only affects the error message: in place of its first key, an object may end.
    private mutating func readKey(isFirst: Bool) throws(JSONSyntaxError) -> String {
        guard nextByte == UInt8(ascii: "\"") else {
            throw unexpected(isFirst ? "a key or '}'" : "a key")
        }
        let key = try readString()
        skipWhitespace()
        guard take(":") else { throw unexpected("':'") }
        skipWhitespace()
        return key
    }

    // MARK: Scalars

    /// Reads a value that is not a container: `"n1"`, `-1.5`, `true`, `false` or `null`.
    private mutating func readScalar() throws(JSONSyntaxError) -> JSONValue {
        guard let byte = nextByte else { throw unexpected("a value") }
        switch byte {
        case UInt8(ascii: "\""): return .string(try readString())
        case UInt8(ascii: "-"), UInt8(ascii: "0")...UInt8(ascii: "9"):
            return .number(try readNumber())
        case UInt8(ascii: "t"): return try readLiteral("true", as: .bool(true))
        case UInt8(ascii: "f"): return try readLiteral("false", as: .bool(false))
        case UInt8(ascii: "n"): return try readLiteral("null", as: .null)
        default: throw unexpected("a value")
        }
    }

    /// Reads the letters of `name`, which is `true`, `false` or `null`, and returns `value`.
    private mutating func readLiteral(
        _ name: StaticString, as value: JSONValue
    ) throws(JSONSyntaxError) -> JSONValue {
        for letter in name.description.utf8 {
            guard nextByte == letter else { throw unexpected("the name \(name)") }
            position += 1
        }
        return value
    }

    /// Reads a number such as `7`, `-0.25` or `1E+9`, and preserves its spelling.
    private mutating func readNumber() throws(JSONSyntaxError) -> JSONNumber {
        let start = position

        // The whole part: an optional minus, and then a single 0, or digits that begin with 1 to 9.
        _ = take("-")
        if !take("0") { try skipDigits() }

        // The fraction and the exponent are optional.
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
        while let byte = nextByte, (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte) {
            position += 1
        }
        guard position > start else { throw unexpected("a digit") }
    }

    // MARK: Bytes

    /// The byte at `position`; nil at the end.
    var nextByte: UInt8? { position < bytes.endIndex ? bytes[position] : nil }

    /// Skips `character` if it comes next. Returns true if it did.
    mutating func take(_ character: Unicode.Scalar) -> Bool {
        guard nextByte == UInt8(ascii: character) else { return false }
        position += 1
        return true
    }

    /// Skips spaces, line feeds, carriage returns and tabs.
    private mutating func skipWhitespace() {
        while let byte = nextByte, byte == 0x20 || byte == 0x0A || byte == 0x0D || byte == 0x09 {
            position += 1
        }
    }

    /// Returns the error that `position` does not hold what was `expected`. The error shows a
    /// visible ASCII character in quotes, and any other byte as two hexadecimal digits.
    func unexpected(_ expected: String) -> JSONSyntaxError {
        let found =
            switch nextByte {
            case nil: "the end"
            case .some(let byte) where (UInt8(ascii: "!")...UInt8(ascii: "~")).contains(byte):
                "'\(Unicode.Scalar(byte))'"
            case .some(let byte): "the byte 0x\(byte < 16 ? "0" : "")\(String(byte, radix: 16))"
            }
        return JSONSyntaxError(
            offset: position - bytes.startIndex, expected: expected, found: found)
    }
}

/// An array or an object whose closing bracket has not been read yet.
private struct OpenContainer {
    let isObject: Bool
    /// In an object, the key of the value that is being read.
    var pendingKey = ""
    private(set) var isEmpty = true
    /// The contents so far: `object` if `isObject` is true, and otherwise `elements`.
    private var object = JSONObject()
    private var elements: [JSONValue] = []

    init(isObject: Bool) {
        self.isObject = isObject
    }

    var value: JSONValue { isObject ? .object(object) : .array(elements) }

    mutating func append(_ value: consuming JSONValue) {
        if isEmpty { reserveCapacity() }
        if isObject { object.append(pendingKey, value) } else { elements.append(value) }
        isEmpty = false
    }

    /// Makes room for four values, so that a small container need not grow step by step.
    private mutating func reserveCapacity() {
        if isObject { object.reserveCapacity(4) } else { elements.reserveCapacity(4) }
    }
}

import JSON

/// Reads EDN, the notation of Jepsen's histories, as JSON values.
///
/// Keywords, symbols and characters become strings, and sets and lists become arrays. The tags of
/// records are ignored. The keys of maps become text: `{3 4}` and `{"3" 4}` are the same. JSON is
/// read as well.
struct EDNReader {
    private static let depthLimit = 512

    let bytes: [UInt8]
    var position = 0
    /// The nesting depth at `position`.
    private var depth = 0
    /// The position of the latest history entry.
    var entryStart = 0

    init(_ bytes: [UInt8]) {
        self.bytes = bytes
    }

    /// Reads the next value; returns nil at the end of the file, or before a closing bracket.
    mutating func next() throws(HistoryError) -> JSONValue? {
        guard let byte = try peekValueStart() else { return nil }
        switch byte {
        case UInt8(ascii: "{"): return .object(try readMap())
        case UInt8(ascii: "["), UInt8(ascii: "("): return .array(try readList())
        case UInt8(ascii: "\""): return .string(try readString())
        case UInt8(ascii: "\\"): return .string(try readCharacter())
        case UInt8(ascii: "#"):
            // A set, a pattern, or a number such as ##Inf.
            position += 1
            if bytes[position] == UInt8(ascii: "{") { return .array(try readList()) }
            if bytes[position] == UInt8(ascii: "\"") { return .string(try readString()) }
            position += 1
            return readWord()
        default: return readWord()
        }
    }

    /// Reads a value; throws if there is none.
    mutating func readRequiredValue() throws(HistoryError) -> JSONValue {
        guard let value = try next() else { throw failure("a value is missing") }
        return value
    }

    /// Skips tags and metadata. Returns the first byte of the next value; nil at the end of the
    /// file, and before a closing bracket.
    mutating func peekValueStart() throws(HistoryError) -> UInt8? {
        // Few values have a tag.
        guard let first = try peekSignificantByte() else { return nil }
        if first != UInt8(ascii: "#"), first != UInt8(ascii: "^") {
            return Self.closesList(first) ? nil : first
        }
        var isMarked = false
        while let byte = try peekSignificantByte(), !Self.closesList(byte) {
            if byte == UInt8(ascii: "^") {
                position += 1
                try skipValue()
            } else if byte == UInt8(ascii: "#"), try !isBeforeValue() {
                _ = readWord()
            } else {
                return byte
            }
            isMarked = true
        }
        if isMarked { throw failure("a value is missing after a tag") }
        return nil
    }

    /// Returns true if the `#` at `position` begins a value, and false if it begins a tag.
    private func isBeforeValue() throws(HistoryError) -> Bool {
        let next = position + 1 < bytes.count ? bytes[position + 1] : 0
        switch next {
        case UInt8(ascii: "{"), UInt8(ascii: "\""): return true
        case UInt8(ascii: "#"):
            guard position + 2 < bytes.count, !Self.isDelimiter(bytes[position + 2]) else { break }
            return true
        default: if !Self.isDelimiter(next) { return false }
        }
        throw failure("expected a tag right after '#'")
    }

    /// Returns the next byte that is not whitespace or part of a comment; nil at the end.
    mutating func peekSignificantByte() throws(HistoryError) -> UInt8? {
        while position < bytes.count {
            let byte = bytes[position]
            if byte == UInt8(ascii: ";") {
                while position < bytes.count, bytes[position] != 0x0A { position += 1 }
            } else if byte == UInt8(ascii: "#"), position + 1 < bytes.count,
                bytes[position + 1] == UInt8(ascii: "_")
            {
                // `#_` discards the next value.
                position += 2
                try skipValue()
            } else if byte > 0x20 && byte != UInt8(ascii: ",") {
                return byte
            } else {
                position += 1
            }
        }
        return nil
    }

    private mutating func skipValue() throws(HistoryError) {
        try enter()
        _ = try readRequiredValue()
        depth -= 1
    }

    private mutating func enter() throws(HistoryError) {
        depth += 1
        guard depth <= Self.depthLimit else {
            throw failure("more than \(Self.depthLimit) levels of nesting")
        }
    }

    // MARK: Lists and maps

    /// Skips the bracket at `position`. Returns its position.
    mutating func openBracket() throws(HistoryError) -> Int {
        try enter()
        defer { position += 1 }
        return position
    }

    /// Skips the closing bracket that matches the bracket at `start`.
    mutating func closeBracket(_ start: Int) throws(HistoryError) {
        guard try skipClosingBracket(matching: bytes[start]) else {
            throw unclosedBracketError(at: start)
        }
    }

    /// Returns the error that the text ends before the bracket at `start` is closed.
    func unclosedBracketError(at start: Int) -> HistoryError {
        failure("'\(Unicode.Scalar(bytes[start]))' is not closed", at: start)
    }

    /// Skips the closing bracket that matches `bracket`. Returns false at the end of the text.
    mutating func skipClosingBracket(matching bracket: UInt8) throws(HistoryError) -> Bool {
        let end: Character =
            switch bracket {
            case UInt8(ascii: "["): "]"
            case UInt8(ascii: "("): ")"
            default: "}"
            }
        guard let byte = try peekSignificantByte() else { return false }
        guard byte == end.asciiValue else {
            throw failure("expected '\(end)', found '\(Character(Unicode.Scalar(byte)))'")
        }
        position += 1
        depth -= 1
        return true
    }

    static func closesList(_ byte: UInt8) -> Bool {
        byte == UInt8(ascii: "]") || byte == UInt8(ascii: "}") || byte == UInt8(ascii: ")")
    }

    private mutating func readList() throws(HistoryError) -> [JSONValue] {
        let start = try openBracket()
        var elements: [JSONValue] = []
        // Most lists are steps of transactions, which have three elements.
        elements.reserveCapacity(3)
        while let element = try next() { elements.append(element) }
        try closeBracket(start)
        return elements
    }

    private mutating func readMap() throws(HistoryError) -> JSONObject {
        let start = try openBracket()
        var object = JSONObject()
        while let key = try nextKey() { object.append(key, try readRequiredValue()) }
        try closeBracket(start)
        return object
    }

    /// Reads the key of a map as text; returns nil at the end of the map.
    mutating func nextKey() throws(HistoryError) -> String? {
        let isQuoted = try peekSignificantByte() == UInt8(ascii: "\"")
        guard let key = try next() else { return nil }
        // The colon of JSON.
        if isQuoted, try peekSignificantByte() == UInt8(ascii: ":") { position += 1 }
        return key.plainText
    }

    // MARK: Errors

    /// Returns an error about the text at `index`, or else at `position`.
    func failure(_ reason: String, at index: Int? = nil) -> HistoryError {
        HistoryError(reason, at: index ?? position, in: bytes[...])
    }
}

/// A JSON value that preserves the spelling of numbers and the order of object members.
///
/// A node must return a client's value as it got it, so nothing is converted to `Double` or to a
/// dictionary. `init(parsing:)` reads a value, `write(into:)` writes it, and literals build it:
///
///     let body: JSONValue = ["type": "broadcast", "message": 7]
///     body.description  // {"type":"broadcast","message":7}
///
/// Equality ignores whitespace, the spelling of escapes and the order of members with different
/// keys. Numbers are compared by their text, so 1 and 1.0 differ; strings by their Unicode scalars,
/// so é as one scalar differs from an e with a combining accent.
package enum JSONValue: Sendable {
    case null
    case bool(Bool)
    case number(JSONNumber)
    case string(String)
    case array([JSONValue])
    case object(JSONObject)

    /// Creates a whole number.
    package init(_ integer: some BinaryInteger) {
        self = .number(JSONNumber(integer))
    }

    /// Creates a number, or null if `double` is not finite, since JSON has no such numbers.
    package init(_ double: Double) {
        self = JSONNumber(double).map(JSONValue.number) ?? .null
    }

    /// Creates a number; null if the argument is nil or not finite.
    package init(_ double: Double?) { self = double.map { JSONValue($0) } ?? .null }

    package init(members: some Sequence<(String, JSONValue)>) {
        self = .object(JSONObject(members))
    }

    /// The number of nested arrays and objects: 0 for a scalar, 1 for `[]`. O(size).
    package var depth: Int {
        guard isContainer else { return 0 }

        // Recursion could overflow a small stack, so go down level by level. `depth` counts the
        // levels so far, and `containers` holds the arrays and objects of the next level.
        var depth = 1
        var containers = innerContainers
        while !containers.isEmpty {
            depth += 1
            containers = containers.flatMap(\.innerContainers)
        }
        return depth
    }

    private var isContainer: Bool {
        switch self {
        case .null, .bool, .number, .string: false
        case .array, .object: true
        }
    }

    /// The arrays and objects that the value contains directly.
    private var innerContainers: [JSONValue] {
        switch self {
        case .null, .bool, .number, .string: []
        case .array(let elements): elements.filter(\.isContainer)
        case .object(let object): object.members.lazy.map(\.value).filter(\.isContainer)
        }
    }
}

extension JSONValue: Hashable {
    /// Returns true if both values have the same content. O(size), plus sorting the members of
    /// objects.
    package static func == (left: JSONValue, right: JSONValue) -> Bool {
        switch (left, right) {
        case (.null, .null): true
        case (.bool(let left), .bool(let right)): left == right
        case (.number(let left), .number(let right)): left == right
        case (.string(let left), .string(let right)): left.hasSameScalars(as: right)
        case (.array(let left), .array(let right)): areEqual(left, right)
        // The canonical text has its members sorted by key, so their order makes no difference.
        case (.object, .object): left.canonicalText == right.canonicalText
        default: false
        }
    }

    /// Calling `==` on nested arrays would recurse, which could overflow a small stack. So a pair
    /// of nested arrays is put in `pending`, and compared in a later turn of the loop.
    private static func areEqual(_ left: [JSONValue], _ right: [JSONValue]) -> Bool {
        var pair = (left: left, right: right)
        var pending: [(left: [JSONValue], right: [JSONValue])] = []
        while true {
            guard pair.left.count == pair.right.count else { return false }
            for (leftElement, rightElement) in zip(pair.left, pair.right) {
                if case .array(let leftArray) = leftElement,
                    case .array(let rightArray) = rightElement
                {
                    pending.append((leftArray, rightArray))
                } else if leftElement != rightElement {
                    return false
                }
            }

            guard let next = pending.popLast() else { return true }
            pair = next
        }
    }

    /// Hashes the content that `==` compares.
    package func hash(into hasher: inout Hasher) {
        switch self {
        case .null: hasher.combine(0)
        case .bool(let bool): hasher.combine(bool)
        case .number(let number): hasher.combine(number)
        case .string(let string): string.hashScalars(into: &hasher)
        case .array, .object: hasher.combine(canonicalText)
        }
    }
}

extension JSONValue: ExpressibleByNilLiteral {
    /// Creates a null.
    package init(nilLiteral: ()) { self = .null }
}

extension JSONValue: ExpressibleByBooleanLiteral {
    /// Creates a Boolean.
    package init(booleanLiteral value: Bool) { self = .bool(value) }
}

extension JSONValue: ExpressibleByIntegerLiteral {
    /// Creates a whole number.
    package init(integerLiteral value: Int) { self.init(value) }
}

extension JSONValue: ExpressibleByStringInterpolation {
    /// Creates a string.
    package init(stringLiteral value: String) { self = .string(value) }
}

extension JSONValue: ExpressibleByArrayLiteral {
    /// Creates an array.
    package init(arrayLiteral elements: JSONValue...) { self = .array(elements) }
}

extension JSONValue: ExpressibleByDictionaryLiteral {
    /// Creates an object with its members in the order written.
    package init(dictionaryLiteral members: (String, JSONValue)...) {
        self = .object(JSONObject(members))
    }
}

extension JSONValue {
    /// Returns the value found by following `keys` through nested objects; nil if there is none.
    /// In `{"body":{"type":"read"}}`, the value at `"body", "type"` is `"read"`.
    package func value(at keys: String...) -> JSONValue? { value(at: keys) }

    /// Returns the value found by following `keys` through nested objects; nil if there is none.
    package func value(at keys: [String]) -> JSONValue? {
        keys.reduce(self as JSONValue?) { value, key in
            guard case .object(let object) = value else { return nil }
            return object[key]
        }
    }
}

// MARK: Parsing

extension JSONValue {
    /// The maximum number of nested arrays and objects.
    package static let depthLimit = 512

    /// Creates a value from its JSON text, which must follow RFC 8259 without extensions.
    ///
    /// Whitespace around the value is skipped. Nesting deeper than `depthLimit` is an error;
    /// duplicate keys are not.
    package init(parsing bytes: ArraySlice<UInt8>) throws(JSONSyntaxError) {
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
        var reader = JSONReader(bytes, hasMaelstromStrings: true)
        let value = try reader.readFirstValue()
        return (value, bytes[reader.position...])
    }
}

// MARK: Checking values

extension JSONValue {
    /// The value as an `Int`; nil if it is not a whole number or does not fit.
    package var integer: Int? {
        guard case .number(let number) = self else { return nil }
        return number.integer
    }

    /// True if the value is a whole number of any size.
    package var isWholeNumber: Bool {
        if case .number(let number) = self { number.isWhole } else { false }
    }

    /// A short description of the value for error messages, on one line: `null`, `1.5`, `"n1"`,
    /// `an array` or `an object`. Long numbers and strings end in `…`.
    package var summary: String {
        switch self {
        case .null, .bool: description
        case .number(let number): Self.shorten(number.text)
        case .string(let string): JSONValue.string(Self.shorten(string)).description
        case .array: "an array"
        case .object: "an object"
        }
    }

    /// The most Unicode scalars that a summary shows of a number or a string.
    private static let summaryLength = 40

    private static func shorten(_ text: String) -> String {
        let beginning = text.unicodeScalars.prefix(summaryLength)
        return beginning.endIndex == text.endIndex ? text : String(beginning) + "…"
    }
}

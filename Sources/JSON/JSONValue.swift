/// A JSON value that preserves the spelling of numbers and the order of object members.
///
/// Equality ignores whitespace, the spelling of escapes and the order of an object's members.
/// Numbers are compared by their text, so 1 and 1.0 differ; strings by their Unicode scalars, so a
/// composed and a decomposed é differ.
public enum JSONValue: Sendable {
    case null
    case bool(Bool)
    case number(JSONNumber)
    case string(String)
    case array([JSONValue])
    case object(JSONObject)

    /// Creates a whole number.
    public init(_ integer: some BinaryInteger) {
        self = .number(JSONNumber(integer))
    }

    /// Creates a number, or null if `double` is not finite, since JSON has no such numbers.
    public init(_ double: Double) {
        self = JSONNumber(double).map(JSONValue.number) ?? .null
    }

    /// Creates a number; null if the argument is nil or not finite.
    package init(_ figure: Double?) { self = figure.map { JSONValue($0) } ?? .null }

    /// Creates an object with `members` in their order.
    package init(members: some Sequence<(String, JSONValue)>) {
        self = .object(JSONObject(members))
    }

    /// The number of nested arrays and objects: 0 for a scalar, 1 for `[]`. O(size).
    public var depth: Int {
        guard isContainer else { return 0 }

        // Going level by level needs no recursion, which could overflow a small stack.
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
    public static func == (left: JSONValue, right: JSONValue) -> Bool {
        switch (left, right) {
        case (.null, .null): true
        case (.bool(let left), .bool(let right)): left == right
        case (.number(let left), .number(let right)): left == right
        case (.string(let left), .string(let right)): left.hasSameScalars(as: right)
        case (.array(let left), .array(let right)): areEqual(left, right)
        case (.object, .object): left.canonicalText == right.canonicalText
        default: false
        }
    }

    /// Compares two arrays. Nested arrays wait in a list, since `==` on them would recurse.
    private static func areEqual(_ left: [JSONValue], _ right: [JSONValue]) -> Bool {
        var pair = (left: left, right: right)
        var pending: [(left: [JSONValue], right: [JSONValue])] = []
        while pair.left.count == pair.right.count {
            for (left, right) in zip(pair.left, pair.right) {
                if case .array(let left) = left, case .array(let right) = right {
                    pending.append((left, right))
                } else if left != right {
                    return false
                }
            }

            guard let next = pending.popLast() else { return true }
            pair = next
        }
        return false
    }

    /// Hashes the content that `==` compares.
    public func hash(into hasher: inout Hasher) {
        switch self {
        case .null: hasher.combine(0)
        case .bool(let bool): hasher.combine(bool)
        case .number(let number): hasher.combine(number)
        case .string(let string): string.hashScalars(into: &hasher)
        case .array, .object: hasher.combine(canonicalText)
        }
    }
}

extension String {
    /// Returns true if both strings have the same Unicode scalars.
    ///
    /// In contrast, `==` also equates canonically equivalent spellings, and takes quadratic time in
    /// the number of combining marks on one letter.
    package func hasSameScalars(as other: String) -> Bool {
        utf8.count == other.utf8.count && utf8.elementsEqual(other.utf8)
    }

    /// Returns true if the string is `name`, which must be short and ASCII.
    ///
    /// Several times as fast as `hasSameScalars`. It may use `==` because any other string that
    /// `==` equates with an ASCII string has more bytes.
    package func isName(_ name: String) -> Bool {
        utf8.count == name.utf8.count && self == name
    }

    /// Hashes the scalars that `hasSameScalars` compares. With `hash(into:)`, canonically
    /// equivalent spellings would collide.
    package func hashScalars(into hasher: inout Hasher) {
        for byte in utf8 { hasher.combine(byte) }
        hasher.combine(0xFF as UInt8)
    }
}

extension JSONValue: ExpressibleByNilLiteral {
    /// Creates a null.
    public init(nilLiteral: ()) { self = .null }
}

extension JSONValue: ExpressibleByBooleanLiteral {
    /// Creates a Boolean.
    public init(booleanLiteral value: Bool) { self = .bool(value) }
}

extension JSONValue: ExpressibleByIntegerLiteral {
    /// Creates a whole number.
    public init(integerLiteral value: Int) { self.init(value) }
}

extension JSONValue: ExpressibleByStringInterpolation {
    /// Creates a string.
    public init(stringLiteral value: String) { self = .string(value) }
}

extension JSONValue: ExpressibleByArrayLiteral {
    /// Creates an array.
    public init(arrayLiteral elements: JSONValue...) { self = .array(elements) }
}

extension JSONValue: ExpressibleByDictionaryLiteral {
    /// Creates an object with its members in the order written.
    public init(dictionaryLiteral members: (String, JSONValue)...) {
        self = .object(JSONObject(members))
    }
}

extension JSONValue {
    /// Returns the value found by following `keys` through nested objects; nil if there is none.
    public func value(at keys: String...) -> JSONValue? { value(at: keys) }

    /// Returns the value found by following `keys` through nested objects; nil if there is none.
    public func value(at keys: [String]) -> JSONValue? {
        keys.reduce(self as JSONValue?) { value, key in
            guard case .object(let object) = value else { return nil }
            return object[key]
        }
    }
}

/// A JSON number, stored as its text so that it is passed on unchanged.
///
/// Equality compares the text, so 1, 1.0 and 1e0 are three different numbers.
public struct JSONNumber: Hashable, Sendable {
    /// The number's JSON text.
    public let text: String

    /// Creates a number from `text`, which must be a valid JSON number.
    package init(validated text: String) {
        self.text = text
    }

    /// Creates a whole number.
    public init(_ integer: some BinaryInteger) {
        text = String(integer)
    }

    /// Creates a number with the shortest text that reads back as `double`; nil if `double` is not
    /// finite.
    public init?(_ double: Double) {
        guard double.isFinite else { return nil }
        text = double.description
    }

    /// The number as an `Int`; nil if it has a fraction or an exponent, or does not fit.
    public var integer: Int? {
        // `Int(text)` is generic, and takes several times as long.
        var negative = 0
        for byte in text.utf8 where byte != UInt8(ascii: "-") {
            let digit = Int(byte &- UInt8(ascii: "0"))
            guard digit < 10 else { return nil }
            let (product, isTooLarge) = negative.multipliedReportingOverflow(by: 10)
            let (sum, isSumTooLarge) = product.subtractingReportingOverflow(digit)
            if isTooLarge || isSumTooLarge { return nil }
            negative = sum
        }
        if text.utf8.first == UInt8(ascii: "-") { return negative }
        return negative == .min ? nil : -negative
    }

    /// True if the number has neither a fraction nor an exponent. It may be too large for an `Int`.
    package var isWhole: Bool { text.utf8.allSatisfy { $0 != 0x2E && $0 | 0x20 != 0x65 } }
}

/// A JSON object that preserves the order of its members.
///
/// Equality ignores the order. Duplicate keys are preserved too; the subscript returns the value of
/// the last one, as most parsers do.
public struct JSONObject: Sendable {
    /// A key and its value.
    public struct Member: Sendable {
        /// The key, with its escapes decoded.
        public let key: String
        /// The value of the key.
        public let value: JSONValue
    }

    /// The members in order.
    public private(set) var members: [Member] = []

    /// Creates an empty object.
    public init() {}

    /// Creates an object with `members` in their order.
    public init(_ members: some Sequence<(String, JSONValue)>) {
        self.members = members.map(Member.init)
    }

    /// The value of `key`; nil if there is none. O(members).
    ///
    /// Setting a value replaces that of the last member with this key, or appends a new member.
    /// Setting nil removes all members with this key.
    public subscript(key: String) -> JSONValue? {
        get { members.last { $0.key.isName(key) }?.value }
        set {
            guard let newValue else { return members.removeAll { $0.key.isName(key) } }
            let member = Member(key: key, value: newValue)
            if let index = members.lastIndex(where: { $0.key.isName(key) }) {
                members[index] = member
            } else {
                members.append(member)
            }
        }
    }

    /// Adds a member at the end, even if its key already exists.
    public mutating func append(_ key: String, _ value: JSONValue) {
        members.append(Member(key: key, value: value))
    }

    mutating func reserveCapacity(_ count: Int) { members.reserveCapacity(count) }

    /// The members sorted by key. Members with the same key keep their order, since sorting is
    /// stable.
    package var sortedMembers: [Member] {
        members.sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }
    }
}

extension JSONObject: Hashable {
    /// Returns true if both objects have the same members in any order.
    public static func == (left: JSONObject, right: JSONObject) -> Bool {
        JSONValue.object(left) == .object(right)
    }

    /// Hashes the members in the order of their keys.
    public func hash(into hasher: inout Hasher) {
        hasher.combine(JSONValue.object(self))
    }
}

extension JSONObject: ExpressibleByDictionaryLiteral {
    /// Creates an object with its members in the order written.
    public init(dictionaryLiteral members: (String, JSONValue)...) {
        self.init(members)
    }
}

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
    package init(_ double: Double?) { self = double.map { JSONValue($0) } ?? .null }

    /// Creates an object with `members` in their order.
    package init(members: some Sequence<(String, JSONValue)>) {
        self = .object(JSONObject(members))
    }

    /// The number of nested arrays and objects: 0 for a scalar, 1 for `[]`. O(size).
    public var depth: Int {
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
    public static func == (left: JSONValue, right: JSONValue) -> Bool {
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

    /// Compares two arrays element by element.
    ///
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
    /// In `{"body":{"type":"read"}}`, the value at `"body", "type"` is `"read"`.
    public func value(at keys: String...) -> JSONValue? { value(at: keys) }

    /// Returns the value found by following `keys` through nested objects; nil if there is none.
    public func value(at keys: [String]) -> JSONValue? {
        keys.reduce(self as JSONValue?) { value, key in
            guard case .object(let object) = value else { return nil }
            return object[key]
        }
    }
}

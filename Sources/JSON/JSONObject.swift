/// A JSON object that preserves the order of its members, such as `{"type":"read","msg_id":1}`.
///
/// Equality ignores the order. Duplicate keys are preserved too; the subscript returns the value of
/// the last one, as most parsers do.
package struct JSONObject: Sendable {
    /// A key and its value.
    package struct Member: Sendable {
        /// The key, with its escapes decoded.
        package let key: String
        /// The value of the key.
        package let value: JSONValue
    }

    /// The members in order.
    package private(set) var members: [Member] = []

    /// Creates an empty object.
    package init() {}

    /// Creates an object with `members` in their order.
    package init(_ members: some Sequence<(String, JSONValue)>) {
        self.members = members.map(Member.init)
    }

    /// The value of `key`; nil if there is none. O(members).
    ///
    /// Setting a value replaces that of the last member with this key, or appends a new member.
    /// Setting nil removes all members with this key.
    package subscript(key: String) -> JSONValue? {
        // If `key` is not ASCII, `equalsASCII` also accepts another Unicode spelling of `key` with
        // the same number of bytes.
        get { members.last { $0.key.equalsASCII(key) }?.value }
        set {
            guard let newValue else { return members.removeAll { $0.key.equalsASCII(key) } }

            let member = Member(key: key, value: newValue)
            if let index = members.lastIndex(where: { $0.key.equalsASCII(key) }) {
                members[index] = member
            } else {
                members.append(member)
            }
        }
    }

    /// Adds a member at the end, even if its key already exists.
    package mutating func append(_ key: String, _ value: JSONValue) {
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
    package static func == (left: JSONObject, right: JSONObject) -> Bool {
        // `JSONValue` compares the texts of the objects, written with `sortedMembers`.
        JSONValue.object(left) == .object(right)
    }

    /// Hashes the members in the order of their keys.
    package func hash(into hasher: inout Hasher) {
        hasher.combine(JSONValue.object(self))
    }
}

extension JSONObject: ExpressibleByDictionaryLiteral {
    /// Creates an object with its members in the order written.
    package init(dictionaryLiteral members: (String, JSONValue)...) {
        self.init(members)
    }
}

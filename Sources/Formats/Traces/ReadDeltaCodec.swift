package import Engine
package import JSON

/// Delta encoding of the replies to reads in a log.
///
/// A read lists all values of a node, so a log with full lists would grow quadratically. Instead of
/// the list, an encoded reply has an object with the values `added` and `removed` since the node's
/// previous reply. The order of a list is not kept.
package struct ReadDeltaCodec: Sendable {
    /// The highest value in a list that is encoded. Higher values would need too much memory.
    private static let highestValue = (1 << 24) - 1

    /// The values in the latest list of each node.
    private var lists: [NodeID: ValueSet] = [:]

    package init() {}

    /// Returns the reply of `node` as it is written to the log.
    package mutating func encode(_ reply: JSONObject, of node: NodeID) -> JSONObject {
        guard let (key, elements) = Self.list(in: reply), let values = Self.values(of: elements)
        else { return reply }
        var short = reply
        short[key] = difference(to: values, of: node) ?? .array(elements)
        return short
    }

    /// Returns the encoded form of a reply whose list is given separately, as `values` and `key`.
    package mutating func encode(
        _ reply: JSONObject, listing values: ValueSet, as key: String, of node: NodeID
    ) -> JSONObject {
        var short = reply
        short[key] = difference(to: values, of: node) ?? Self.list(of: values)
        return short
    }

    /// Returns the delta from the node's previous list; nil if the list itself is no longer.
    private mutating func difference(to values: ValueSet, of node: NodeID) -> JSONValue? {
        let previous = lists.updateValue(values, forKey: node) ?? ValueSet()
        let (added, removed) = (values.subtracting(previous), previous.subtracting(values))
        if added.count + removed.count >= values.count { return .none }
        return ["added": Self.list(of: added), "removed": Self.list(of: removed)]
    }

    /// Decodes `reply`, which must be the next reply of `node` in the log. Returns the list's key
    /// and values; nil if the reply is not encoded.
    ///
    /// The values are a set, because building the list would take time proportional to the run's
    /// length for each read.
    package mutating func decode(
        _ reply: JSONObject, of node: NodeID
    ) -> (key: String, values: ValueSet)? {
        if let (_, elements) = Self.list(in: reply) {
            if let values = Self.values(of: elements) { lists[node] = values }
            return nil
        }
        guard let (key, added, removed) = Self.difference(in: reply) else { return nil }
        var values = (lists[node] ?? ValueSet()).subtracting(removed)
        for value in added { _ = values.insert(value) }
        lists[node] = values
        return (key, values)
    }

    /// Returns the list in a reply, and its key; nil if there is none.
    private static func list(in reply: JSONObject) -> (key: String, elements: [JSONValue])? {
        for member in reply.members {
            if case .array(let elements) = member.value { return (member.key, elements) }
        }
        return nil
    }

    private static func difference(
        in reply: JSONObject
    ) -> (key: String, added: ValueSet, removed: ValueSet)? {
        for member in reply.members {
            if case .array(let added)? = member.value.value(at: "added"),
                case .array(let removed)? = member.value.value(at: "removed"),
                let added = values(of: added), let removed = values(of: removed)
            {
                return (member.key, added, removed)
            }
        }
        return nil
    }

    /// Returns the elements as a set; nil unless they are distinct integers in `0...highestValue`.
    private static func values(of elements: [JSONValue]) -> ValueSet? {
        var values = ValueSet()
        for element in elements {
            guard let number = element.integer, (0...highestValue).contains(number),
                values.insert(ValueID(number))
            else { return nil }
        }
        return values
    }

    private static func list(of values: ValueSet) -> JSONValue {
        .array(values.map { JSONValue($0.index) })
    }
}

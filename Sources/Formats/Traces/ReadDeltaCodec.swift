package import Engine
package import JSON

/// Delta encoding of the replies to reads in a log.
///
/// A node answers a client's read with a list of all the values (integers) that it holds, so a log
/// with full lists would grow quadratically. Instead of the list, an encoded reply has a *delta*:
/// the values `added` and `removed` since the node's previous reply. The order of a list is not
/// kept.
///
///     reply                          in the log
///     "messages": [0, 1, 2, 3]       "messages": [0, 1, 2, 3]
///     "messages": [3, 1, 0, 4, 2]    "messages": {"added": [4], "removed": []}
///
/// The writer and the reader of a log each have a codec, which must see all replies in order.
package struct ReadDeltaCodec: Sendable {
    /// The highest value in a list that is encoded. Higher values would need too much memory.
    private static let highestValue = (1 << 24) - 1

    private var latestLists: [NodeID: ValueSet] = [:]

    package init() {}

    /// Returns the reply of `node` as it is written to the log: with a delta if that is shorter
    /// than the list, and otherwise unchanged.
    package mutating func encode(_ reply: JSONObject, of node: NodeID) -> JSONObject {
        guard let (key, elements) = Self.findList(in: reply),
            let values = Self.valueSet(of: elements)
        else { return reply }

        var encoded = reply
        encoded[key] = delta(advancingTo: values, of: node) ?? .array(elements)
        return encoded
    }

    /// Like `encode(_:of:)`, for a reply whose list is given separately as `values`. The list or
    /// its delta is written under `key`, such as `messages`.
    package mutating func encode(
        _ reply: JSONObject, listing values: ValueSet, as key: String, of node: NodeID
    ) -> JSONObject {
        var encoded = reply
        encoded[key] = delta(advancingTo: values, of: node) ?? Self.jsonArray(of: values)
        return encoded
    }

    /// Makes `values` the node's latest list, and returns the delta from its previous list; nil if
    /// the delta would not be shorter than the list.
    private mutating func delta(advancingTo values: ValueSet, of node: NodeID) -> JSONValue? {
        let previous = latestLists.updateValue(values, forKey: node) ?? ValueSet()
        let added = values.subtracting(previous)
        let removed = previous.subtracting(values)

        let isDeltaShorter = added.count + removed.count < values.count
        // `.none` means no delta. The literal `nil` could also be read as JSON's null.
        guard isDeltaShorter else { return .none }
        return ["added": Self.jsonArray(of: added), "removed": Self.jsonArray(of: removed)]
    }

    /// Decodes `reply`, which must be the next reply of `node` in the log. Returns the list's key
    /// and values; nil if the reply is not encoded.
    ///
    /// The values are a set, because building the list would take time proportional to the run's
    /// length for each read.
    package mutating func decode(
        _ reply: JSONObject, of node: NodeID
    ) -> (key: String, values: ValueSet)? {
        // A full list needs no decoding, but the next delta refers to it.
        if let (_, elements) = Self.findList(in: reply) {
            if let values = Self.valueSet(of: elements) { latestLists[node] = values }
            return nil
        }

        guard let (key, added, removed) = Self.findDelta(in: reply) else { return nil }
        var values = (latestLists[node] ?? ValueSet()).subtracting(removed)
        for value in added { _ = values.insert(value) }
        latestLists[node] = values
        return (key, values)
    }

    private static func findList(in reply: JSONObject) -> (key: String, elements: [JSONValue])? {
        for member in reply.members {
            if case .array(let elements) = member.value { return (member.key, elements) }
        }
        return nil
    }

    /// Returns the first member such as `"messages": {"added": [4], "removed": []}`; nil if there
    /// is none.
    private static func findDelta(
        in reply: JSONObject
    ) -> (key: String, added: ValueSet, removed: ValueSet)? {
        for member in reply.members {
            guard case .array(let addedElements)? = member.value.value(at: "added"),
                case .array(let removedElements)? = member.value.value(at: "removed")
            else { continue }

            if let added = valueSet(of: addedElements), let removed = valueSet(of: removedElements)
            {
                return (member.key, added, removed)
            }
        }
        return nil
    }

    /// Returns the elements as a set; nil unless they are distinct integers in `0...highestValue`.
    private static func valueSet(of elements: [JSONValue]) -> ValueSet? {
        var values = ValueSet()
        for element in elements {
            guard let number = element.integer, (0...highestValue).contains(number) else {
                return nil
            }
            let isNew = values.insert(ValueID(number))
            guard isNew else { return nil }
        }
        return values
    }

    private static func jsonArray(of values: ValueSet) -> JSONValue {
        .array(values.map { JSONValue($0.index) })
    }
}

package import Engine
package import Maelstrom

/// The request or the reply that belongs to an event of a client.
///
/// An event only says that an operation began or ended. The message adds the JSON that the
/// history needs.
package enum ClientMessage: Sendable {
    /// The description of an operation that begins. `client` is nil for an extra broadcast
    /// that `LiveCommand.broadcast` makes besides the workload's clients.
    case request(JSONObject, client: Int?)
    /// The reply, or the result of an operation with several requests. `from` is the node that
    /// replied, if it is known and is not the node that was asked.
    case reply(JSONObject, from: NodeID? = nil)
    /// The reply to a read, with its list kept apart as a compact set. For `"messages": [0, 1]`,
    /// the set has 0 and 1, `key` is `messages`, and the object has only a placeholder there.
    case values(ValueSet, key: String, in: JSONObject)

    /// The whole reply; nil for a request. O(number of values).
    package var reply: JSONObject? {
        switch self {
        case .request: return nil
        case .reply(let reply, _): return reply
        case .values(let values, let key, var reply):
            reply[key] = .array(values.map { JSONValue($0.index) })
            return reply
        }
    }

    /// The number of the client that makes the request; nil for a reply.
    package var client: Int? { if case .request(_, let client) = self { client } else { nil } }
}

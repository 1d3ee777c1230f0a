package import Engine
package import Maelstrom

/// The request or the reply that belongs to an event of a client.
///
/// An event of a run only says that an operation began or ended. The message adds the JSON, which
/// the checkers need.
package enum ClientMessage: Sendable {
    /// The request of an operation that begins, such as `{"type": "read"}`. `client` is the number
    /// of the client; nil if a command such as `broadcast n4` made the request.
    case request(JSONObject, client: Int?)
    /// The reply, or the result of an operation with several requests. `from` is the node that
    /// replied, if known. It need not be the node that was asked.
    case reply(JSONObject, from: NodeID? = nil)
    /// The reply to a read, with its list of numbers kept apart as a compact set. For
    /// `{"type": "read_ok", "messages": [0, 1]}`, the set has 0 and 1, and `key` is `messages`. The
    /// object is the rest of the reply: its value under `key` is to be ignored.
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

    /// The number of the client that makes the request; nil for a reply or a command's request.
    package var client: Int? { if case .request(_, let client) = self { client } else { nil } }
}

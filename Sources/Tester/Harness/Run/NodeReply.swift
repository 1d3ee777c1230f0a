import Engine
import Maelstrom

/// A message to a client, or to a name that is neither a node's nor a service's. For example:
/// `{"src":"n0","dest":"c3","body":{"type":"echo_ok","in_reply_to":2}}`.
struct NodeReply {
    let body: JSONObject
    /// The name in `src`.
    let source: String
    /// The name in `dest`.
    let client: String
    /// The node that is responsible: it has printed the message, or has forwarded the client's
    /// request to the service that replies.
    let nodeIndex: Int
    /// The text that a mistake quotes as evidence.
    let line: ArraySlice<UInt8>
}

import Engine

/// A node's place in its cluster: its own name and the names of all nodes, as given by Maelstrom's
/// `init` request.
///
/// It also keeps the parts of the node's output lines that never change, so that `ServiceHost` only
/// has to copy them. Node n0 sends gossip to node n1 in this line:
///
///     {"src":"n0","dest":"n1","body":{"type":"gossip","messages":[7,8]}}
///     └─── lineStart ───┘└─────────── gossipStarts[1] ───────────┘
///
/// It is immutable, and a class so that a copy costs a single reference.
final class NodeIdentity: Sendable {
    let name: String
    let names: NodeNames
    /// The beginning of all lines of this node, up to the receiver's name.
    let lineStart: [UInt8]
    /// `gossipStarts[i]` follows `lineStart` in all gossip to node i, up to the first value.
    let gossipStarts: [[UInt8]]
    /// The maximum length of a broadcast value, in bytes of JSON. Gossip with one such value still
    /// fits in `Packet.lineLimit`, unless a protocol adds fields of its own. (Replies to clients
    /// may exceed that limit: Maelstrom reads lines of any length.)
    let valueSizeLimit: Int

    init(name: String, names: NodeNames) {
        self.name = name
        self.names = names
        lineStart = Packet.lineStart(from: name)
        gossipStarts = (0..<names.count).map { index in
            var start: [UInt8] = []
            start.append(json: names.name(NodeID(index)))
            start += Gossip.bodyStart.utf8
            return start
        }

        // A value may take the room that a line without values leaves in the worst case. That line
        // has the longest node names, and the most extra keys: `"repair":true,"digest":[]`.
        let digest = Message.Content(kind: .request, payload: .digest(ValueSet()))
        let emptyLine = Gossip.line(
            digest, from: names.longest, to: names.longest, MessageInterner())
        valueSizeLimit = Packet.lineLimit - emptyLine.count
    }

    /// Returns this node's neighbours, without duplicates, from the `lists` of a `topology`
    /// request.
    ///
    /// Throws if a list names an unknown node, or if this node has no list.
    func neighbors(in lists: [Request.NeighborList]) throws(RequestError) -> [NodeID] {
        var own: [NodeID]?
        for list in lists {
            // These two calls throw at an unknown name, so they also run for other nodes' lists.
            _ = try number(of: list.node)
            let neighbors = try distinctNumbers(of: list.neighbors)
            // Unlike `==`, this tells different Unicode spellings apart, as `names` does.
            if list.node.hasSameScalars(as: name) { own = neighbors }
        }

        guard let own else { throw .malformed("topology: \(name) is missing; it needs a list") }
        return own
    }

    private func distinctNumbers(of list: [String]) throws(RequestError) -> [NodeID] {
        var nodes: [NodeID] = []
        var seen = NodeSet()
        for name in list {
            let node = try number(of: name)
            if seen.contains(node) { continue }
            seen.insert(node)
            nodes.append(node)
        }
        return nodes
    }

    private func number(of name: String) throws(RequestError) -> NodeID {
        guard let number = names.number(of: name) else {
            let summary = JSONValue.string(name).summary
            throw .malformed("topology: \(summary) is not one of the node_ids in init")
        }
        return number
    }
}

import Engine

/// The name of a node and the names of all nodes in its cluster, as given by `init`, with the parts
/// of the node's lines that never change. `ServiceHost` writes gossip from these parts:
///
///     {"src":"n0","dest":"n1","body":{"type":"gossip","messages":[7,8]}}
///     └─── lineStart ───┘└─────────── gossipStarts[1] ───────────┘
///
/// It is immutable, and a class so that a copy costs a single reference.
final class ClusterMember: Sendable {
    let name: String
    let names: NodeNames
    /// The beginning of all lines of this node, up to the receiver's name.
    let lineStart: [UInt8]
    /// `gossipStarts[i]` follows `lineStart` in all gossip to node i, up to the first value.
    let gossipStarts: [[UInt8]]
    /// The length, in bytes of JSON, of the longest value that fits into a line of plain gossip
    /// between two nodes.
    ///
    /// Replies to clients have no limit: the reply to a read holds all values and cannot be split.
    /// Maelstrom reads lines of any length; only our nodes refuse long lines.
    let messageSizeLimit: Int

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

        // A digest has the largest overhead of all lines with a single value.
        let digest = Message.Content(kind: .request, payload: .digest(ValueSet()))
        let emptyLine = Gossip.line(
            digest, from: names.longest, to: names.longest, MessageInterner())
        messageSizeLimit = Packet.lineLimit - emptyLine.count
    }

    /// Returns the neighbours that `lists` suggest for this node, without duplicates.
    ///
    /// Throws if a list names an unknown node, or if this node has no list.
    func neighbors(in lists: [Request.NeighborList]) throws(RequestError) -> [NodeID] {
        // The lists of the other nodes are read only to check their names.
        var own: [NodeID]?
        for list in lists {
            _ = try number(of: list.node)
            let neighbors = try distinctNumbers(of: list.neighbors)
            if list.node.hasSameScalars(as: name) { own = neighbors }
        }

        guard let own else { throw .malformed("topology: \(name) is missing; it needs a list") }
        return own
    }

    /// Returns the numbers of the nodes in `list`, in the order of their first occurrence.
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

package import Engine

/// The names of a cluster's nodes, and the number that the engine uses for each.
///
/// The names are the `node_ids` of Maelstrom's `init` request, and a node's number is its index in
/// that list. In `["a","b","c"]`, the node `c` has the number 2.
package struct NodeNames: Sendable {
    private let names: [String]
    /// The number of each name. The keys are JSON strings, which are equal only if their Unicode
    /// scalars are. `String` keys would merge two names that spell é differently, as one scalar and
    /// as an e with a combining accent.
    private let numbers: [JSONValue: NodeID]

    /// Creates a numbering of `names` by their order; nil if a name occurs twice.
    package init?(_ names: [String]) {
        self.names = names
        numbers = Dictionary(
            zip(names.map(JSONValue.string), names.indices.map(NodeID.init)),
            uniquingKeysWith: { first, _ in first })
        // Duplicate names share a key, which leaves fewer keys than names.
        guard numbers.count == names.count else { return nil }
    }

    /// The number of nodes.
    package var count: Int { names.count }

    /// The name with the longest JSON text; empty if there are no nodes.
    var longest: String {
        let sized = names.map { (name: $0, size: JSONValue.string($0).description.utf8.count) }
        return sized.max { $0.size < $1.size }?.name ?? ""
    }

    /// Returns the number of the node called `name`; nil if there is none.
    package func number(of name: String) -> NodeID? { numbers[.string(name)] }

    /// Returns the name of `node`, which must be in the cluster.
    package func name(_ node: NodeID) -> String { names[node.index] }
}

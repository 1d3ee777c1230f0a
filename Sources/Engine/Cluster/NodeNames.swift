/// The names of the nodes in a cluster: `n0`, `n1` …, unless others are given.
///
/// The engine knows nodes only by number, and writes its texts with the default names. `naming(_:)`
/// translates such a text for the user.
///
/// Services, such as Maelstrom's key-value store `lin-kv`, have names too. They are numbered after
/// the nodes.
package struct NodeNames: Hashable, Sendable {
    /// The names of all nodes, followed by the names of the services; empty if nodes are called
    /// `n0`, `n1` ….
    private let given: [String]

    /// The number of names in `given` that belong to nodes, and not to services.
    private let nodeCount: Int

    /// The named groups of nodes; nil for none.
    package var groups: NamedGroups?

    /// Creates names; by default nodes are called `n0`, `n1` …. Services come after the nodes.
    package init(_ names: [String] = [], services: [String] = []) {
        given = names + services
        nodeCount = names.count
    }

    /// The names of the nodes; empty if they are called `n0`, `n1` ….
    package var list: [String] { Array(given.prefix(nodeCount)) }

    /// Returns the name of a node or a service.
    package subscript(node: NodeID) -> String {
        given.indices.contains(node.index) ? given[node.index] : node.description
    }

    /// Returns `text` with the default names `n0`, `n1` … replaced by the names of the nodes and
    /// groups.
    package func naming(_ text: String) -> String {
        // Groups come first, because they are recognized by the default names of their nodes.
        let text = groups?.replacingNodeListsWithNames(in: text) ?? text
        guard !given.isEmpty else { return text }

        return text.replacing(#/\bn(\d+)\b/#) { match in
            let (defaultName, digits) = match.output
            guard let number = Int32(digits) else { return String(defaultName) }
            return self[NodeID(Int(number))]
        }
    }
}

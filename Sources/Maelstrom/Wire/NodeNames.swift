public import Engine

/// The names of a cluster's nodes, and the number that the engine uses for each.
///
/// The names are the `node_ids` of the `init` request. In `["n0","n1","n2"]`, `n2` has the number
/// 2.
public struct NodeNames: Sendable {
    private let names: [String]
    /// The keys are JSON strings, which are compared by their Unicode scalars. As a `String`, a
    /// composed and a decomposed é would be the same key.
    private let numbers: [JSONValue: NodeID]

    /// Creates a numbering of `names` by their order; nil if a name occurs twice.
    public init?(_ names: [String]) {
        self.names = names
        numbers = Dictionary(
            zip(names.map(JSONValue.string), names.indices.map(NodeID.init)),
            uniquingKeysWith: { first, _ in first })
        guard numbers.count == names.count else { return nil }
    }

    /// The number of nodes.
    public var count: Int { names.count }

    /// The name with the longest JSON text; empty if there are no nodes.
    var longest: String {
        let sized = names.map { (name: $0, size: JSONValue.string($0).description.utf8.count) }
        return sized.max { $0.size < $1.size }?.name ?? ""
    }

    /// Returns the number of the node called `name`; nil if there is none.
    public func number(of name: String) -> NodeID? { numbers[.string(name)] }

    /// Returns the name of `node`, which must be in the cluster.
    public func name(_ node: NodeID) -> String { names[node.index] }
}

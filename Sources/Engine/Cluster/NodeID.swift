/// The index of a node in the cluster, counted from 0.
public struct NodeID: Hashable, Comparable, Sendable {
    /// The index in 32 bits, to save memory in large clusters.
    public let rawValue: Int32

    /// Creates the identifier of the node at `index`.
    public init(_ index: Int) {
        rawValue = Int32(index)
    }

    /// The index for arrays with one entry per node.
    public var index: Int { Int(rawValue) }

    /// Returns true if `left` has the lower index.
    public static func < (left: NodeID, right: NodeID) -> Bool { left.rawValue < right.rawValue }
}

extension NodeID: CustomStringConvertible {
    /// The node's name in Maelstrom: `n0`, `n1` ….
    public var description: String { "n\(rawValue)" }
}

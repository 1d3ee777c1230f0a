/// The graph along which nodes disseminate values.
///
/// `grid`, `line`, `total` and the trees give every node the same neighbours as in Maelstrom;
/// `ring`, `star` and `heap` are additions. All but `heap` are undirected. The nodes of a tree are
/// numbered level by level, with `n0` as the root.
///
/// Programs may switch over these cases, so none will be added. ``ClusterTopology`` has all
/// topologies. Inside the package, each case stands for an `Overlay`, which does the work.
public enum Topology: String, CaseIterable, Hashable, Sendable {
    /// Rows of ceil(sqrt n) nodes, with up to four neighbours each; the last row may be shorter.
    case grid
    /// Each node is linked to the previous and the next one.
    case line
    /// Each node is linked to every other.
    case total
    /// A tree with two children per node; the same as Maelstrom's `tree`.
    case tree2
    /// A tree with three children per node.
    case tree3
    /// A tree with four children per node.
    case tree4
    /// A line whose ends are linked.
    case ring
    /// `n0` is linked to every other node.
    case star
    /// Node i sends to (2i+1) mod n and (2i+2) mod n. The links are directed.
    case heap

    /// Creates the case that stands for `overlay`; nil if there is none, as for an edited topology.
    package init?(_ overlay: Overlay) {
        guard let builtInName = overlay.uneditedBuiltIn?.name else { return nil }
        self.init(rawValue: builtInName)
    }

    package var overlay: Overlay {
        switch self {
        case .grid: .grid
        case .line: .line
        case .total: .total
        case .tree2: .tree2
        case .tree3: .tree3
        case .tree4: .tree4
        case .ring: .ring
        case .star: .star
        case .heap: .heap
        }
    }

    /// The smallest number of nodes for this topology.
    public var smallestNodeCount: Int { overlay.nodeCounts.lowerBound }

    /// The largest number of nodes for this topology. Only `total` has a limit, because every
    /// broadcast crosses all of its n² links.
    public var largestNodeCount: Int { overlay.nodeCounts.upperBound }

    /// True if every link goes in both directions.
    public var isUndirected: Bool { overlay.isUndirected }

    /// Returns the neighbour lists for `nodeCount` nodes: entry i holds the nodes that node i sends
    /// to.
    ///
    /// Each list is ascending and does not contain i itself, except for `heap`, where it is always
    /// (2i+1) mod n followed by (2i+2) mod n.
    public func neighbors(nodeCount: Int) -> [[NodeID]] { overlay.neighbors(nodeCount: nodeCount) }

    /// Returns the nodes that node `index` of `nodeCount` sends to, as in `neighbors(nodeCount:)`.
    public func neighbors(of index: Int, nodeCount: Int) -> [NodeID] {
        overlay.neighbors(of: index, nodeCount: nodeCount)
    }

    /// Returns the largest number of hops from one node to another; 0 if some node cannot reach
    /// another. O(n (n + links)).
    public func diameter(nodeCount: Int) -> Int { overlay.diameter(nodeCount: nodeCount) ?? 0 }

    /// Returns the length of a row in a grid: the side of the smallest square that holds
    /// `nodeCount` nodes.
    public static func gridSide(nodeCount: Int) -> Int { Overlay.gridSide(nodeCount: nodeCount) }
}

extension Scenario {
    /// The topology at the start; `grid` if `Topology` lacks it. Prefer ``clusterTopology``.
    public var topology: Topology {
        get { Topology(overlay) ?? .grid }
        set { overlay = newValue.overlay }
    }
}

extension ClusterSnapshot {
    /// The topology that the nodes have chosen themselves; nil if they use the one that they were
    /// given, or if `Topology` has no case for their links.
    public var ownTopology: Topology? {
        get { observedOverlay.flatMap(Topology.init) }
        set { observedOverlay = newValue?.overlay }
    }

    /// `ownTopology`, or else the scenario's topology; `grid` if `Topology` lacks that too.
    public var topology: Topology { ownTopology ?? scenario.topology }
}

package import Engine

/// The positions and size of a cluster's nodes in a picture, arranged to suit the topology.
///
/// There are four kinds of layout:
///
/// - Groups: the nodes of each data centre, or other group of a latency map, share a frame.
/// - A fixed outline: the topology has a shape of its own, such as a grid or a tree.
/// - A free outline: the positions are computed from the links, as for a random graph.
/// - A territory: each node is a patch of cells without a name or links, as in a huge cluster.
///
/// Groups whose nodes are patches count as a territory too.
///
/// A layout is found by trying node sizes from large to small until one fits. The extensions go
/// from the general to the particular: `+Snapshot` chooses the kind and caches the result,
/// `+Topology` tries the sizes, `+Outline` and `+Graph` place nodes of one size in a fixed or a
/// free outline, and `+Edits` adds and removes the user's nodes.
package struct ClusterLayout: Hashable, Sendable {
    // MARK: All layouts

    /// The size of the nodes. In a free outline, each node has its own width instead, in `widths`.
    let nodeSize: NodeSize
    /// Entry i is the middle cell of node i; the top left cell of the picture is (0, 0).
    package private(set) var positions: [Point]
    /// True if the nodes are arranged in rows, which decides how the arrow keys move among them.
    private var isInRows: Bool
    /// True if the nodes are patches of cells without names.
    package let isTerritory: Bool

    // MARK: Details of one kind of layout

    /// The frames of the groups; nil unless the layout has groups.
    private(set) var groups: GroupLayout?
    /// Entry i is the width of node i; empty unless the outline is free.
    private(set) var widths: [Int] = []
    /// Entry i is the text of node i; empty unless the outline is free and has room for text.
    private(set) var labels: [String] = []
    /// The rows of each level; nil unless the layout is the territory of a tree.
    private(set) var levels: HopLevels?
    /// True for a territory whose tiles form a square, instead of filling the picture.
    private var isSquare = false

    // MARK: Areas below the nodes

    /// The areas of the services that real nodes call, such as a key-value store; empty if there
    /// are none, or if there is no room for them.
    private(set) var serviceAreas: [Rect] = []

    // MARK: Creating a layout

    init(size: NodeSize, positions: [Point], isInRows: Bool = true, isTerritory: Bool = false) {
        self.nodeSize = size
        self.positions = positions
        self.isInRows = isInRows
        self.isTerritory = isTerritory
    }

    /// Creates the layout of a free outline. Dots have no `labels`.
    init(size: NodeSize, positions: [Point], labels: [String], widths: [Int]) {
        self.init(size: size, positions: positions, isInRows: false)
        self.labels = labels
        self.widths = widths
    }

    init(_ groups: GroupLayout) {
        let lacksRoomForNames = groups.nodeSize == nil
        self.init(
            size: groups.nodeSize ?? .dot, positions: groups.nodeAreas.map(\.middle),
            isTerritory: lacksRoomForNames)
        self.groups = groups
    }

    /// Creates a territory in which the nodes divide `area` as a grid of patches.
    init(territoryOf nodeCount: Int, in area: Rect, isSquare: Bool = false) {
        let tiles = TileGrid(
            nodeCount: nodeCount, columns: area.columns, rows: area.rows, isSquare: isSquare)
        self.init(size: .dot, positions: (0..<nodeCount).map(tiles.middle), isTerritory: true)
        self.isSquare = isSquare
    }

    /// Creates the territory of a tree.
    init(_ levels: HopLevels, nodeCount: Int) {
        self.init(size: .dot, positions: (0..<nodeCount).map(levels.middle), isTerritory: true)
        self.levels = levels
    }

    /// Returns the tiles of a territory without `levels`, in a picture of this size.
    func tiles(in area: Rect) -> TileGrid {
        TileGrid(
            nodeCount: positions.count, columns: area.columns, rows: area.rows, isSquare: isSquare)
    }

    // MARK: The kind of layout

    /// True if groups of nodes have frames, with one line for all links between two groups.
    package var isGrouped: Bool { groups != nil }

    /// True for a territory that fills the picture, rather than the frames of groups.
    var isUngroupedTerritory: Bool { isTerritory && !isGrouped }

    // MARK: The size of nodes

    /// The largest grid or tree that keeps its nodes and some links in a picture that has no room
    /// for all links. A larger one would be a smear, and becomes a territory instead.
    package static let maxNodeCountWithPartialLinks = 25
    /// The largest cluster whose nodes show their value sets, such as `{0-4}`, even if that leaves
    /// little room for links.
    static let maxSmallClusterNodeCount = 9
    /// The least length of a link on which a message, an arrowhead with a tail, is seen to move.
    static let messageColumns = 5

    /// True if a node has a row for its values below its name.
    var hasRoomForValueSets: Bool { nodeSize.rows > 1 }

    /// True if the nodes are ungrouped, and so narrow that they show a name such as `n10` as `10`.
    var shortensNamesToNumbers: Bool {
        nodeSize.columns == NodeSize.number.columns && labels.isEmpty && !isGrouped
    }

    package func area(of node: Int) -> Rect {
        if let groups { return groups.nodeAreas[node] }
        let columns = widths.isEmpty ? nodeSize.columns : widths[node]
        return Rect(
            column: positions[node].column - columns / 2,
            row: positions[node].row - nodeSize.rows / 2, columns: columns, rows: nodeSize.rows)
    }

    /// Returns true if a link between two nodes has a single cell.
    func areOneCellApart(_ one: Int, _ other: Int) -> Bool {
        let start = area(of: one).nearest(to: positions[other])
        let end = area(of: other).nearest(to: start)
        return abs(end.column - start.column) + abs(end.row - start.row) == 2
    }

    /// True if the nodes are in groups, and are so tall that each is drawn smaller than its
    /// `area(of:)`: the top row and a column on either side stay free.
    var hasMarginsAroundGroupedNodes: Bool { isGrouped && nodeSize.rows > 2 }

    // MARK: Finding nodes with the mouse and the arrow keys

    /// Returns the nearest node whose cells are at most `reach` from `point`; nil if there is none.
    package func node(near point: Point, reach: (columns: Int, rows: Int)) -> NodeID? {
        // The levels of a large tree know the nodes in a cell. Of several, take the first.
        if let node = levels?.nodes(in: point).first?.first { return NodeID(node) }

        let distances = positions.indices.map { node in
            let nearest = area(of: node).nearest(to: point)
            let columns = abs(nearest.column - point.column)
            let rows = abs(nearest.row - point.row)
            return (node: node, columns: columns, rows: rows)
        }
        let near = distances.filter { $0.columns <= reach.columns && $0.rows <= reach.rows }
        return near.min { ($0.rows, $0.columns) < ($1.rows, $1.columns) }.map { NodeID($0.node) }
    }

    /// Returns the nearest node in a direction; `node` itself if there is none.
    ///
    /// If the nodes are in rows, the nearest row comes first. Otherwise, nodes within 45° of the
    /// direction come first.
    package func neighbor(of node: NodeID, toward direction: Direction) -> NodeID {
        let from = positions[node.index]
        var nearest = node
        var bestRank = (Int.max, Int.max)
        for (index, point) in positions.enumerated() {
            // Distances are in columns; a cell is twice as high as wide.
            let right = point.column - from.column
            let down = 2 * (point.row - from.row)
            // The distance in the wanted direction, and the distance to the side of it.
            let (along, across) =
                switch direction {
                case .up: (-down, abs(right))
                case .down: (down, abs(right))
                case .left: (-right, abs(down))
                case .right: (right, abs(down))
                }
            guard along > 0 else { continue }

            let rank: (Int, Int)
            if isInRows {
                rank = (abs(down), abs(right))
            } else {
                let isWithin45Degrees = across <= along
                rank = (isWithin45Degrees ? 0 : 1, along + across)
            }
            if rank < bestRank {
                nearest = NodeID(index)
                bestRank = rank
            }
        }
        return nearest
    }

    // MARK: Changing a layout

    /// Adds the services, whose `areas` must lie below the nodes.
    mutating func addServices(in areas: [Rect]) { serviceAreas = areas }

    /// Gives the middle of a star, which node 0 has at first, to `hub`. The other positions stay in
    /// order.
    mutating func moveToMiddle(_ hub: NodeID) {
        let middle = positions.removeFirst()
        positions.insert(middle, at: hub.index)
    }

    /// Adds a node. It has a `width` only in a free outline, and there a `label` unless it is a
    /// dot.
    mutating func appendNode(at position: Point, label: String?, width: Int?) {
        positions.append(position)
        if let label { labels.append(label) }
        if let width { widths.append(width) }
        // The new node may lie between rows.
        isInRows = false
    }

    /// Returns this layout with the positions of `other`; nil if any node is larger here than in
    /// `other`, and so might not fit there.
    func withPositions(of other: ClusterLayout) -> ClusterLayout? {
        let isNoWider = positions.indices.allSatisfy {
            area(of: $0).columns <= other.area(of: $0).columns
        }
        guard isNoWider, nodeSize.rows <= other.nodeSize.rows else { return nil }
        var layout = self
        layout.positions = other.positions
        return layout
    }

    /// Drops all nodes but those at the indices `survivors`, which are renumbered in that order.
    mutating func keepOnly(_ survivors: [Int]) {
        positions = survivors.map { positions[$0] }
        // A fixed shape has neither labels nor widths, and dots have no labels.
        if !labels.isEmpty { labels = survivors.map { labels[$0] } }
        if !widths.isEmpty { widths = survivors.map { widths[$0] } }
    }

    // MARK: Animation

    package init(before transition: LayoutTransition, nodeCount: Int, columns: Int, rows: Int) {
        let bounds = Rect(columns: columns, rows: rows)
        self = Self.animationStarts.value(
            for: AnimationStart(topology: transition.from, nodeCount: nodeCount, bounds: bounds)
        ) {
            ClusterLayout(
                topology: transition.from, nodeCount: nodeCount, columns: columns, rows: rows)
        }
    }

    private struct AnimationStart: Equatable {
        let topology: ClusterTopology
        let nodeCount: Int
        let bounds: Rect
    }

    private static let animationStarts = Cache<AnimationStart, ClusterLayout>()

    func interpolated(_ transition: LayoutTransition, columns: Int, rows: Int) -> ClusterLayout {
        let previous = ClusterLayout(
            before: transition, nodeCount: positions.count, columns: columns, rows: rows)
        // The "smoothstep" curve makes the nodes start and stop gently.
        let eased = transition.progress * transition.progress * (3 - 2 * transition.progress)
        func between(_ start: Int, _ end: Int) -> Int {
            start + Int((Double(end - start) * eased).rounded())
        }

        // Only the positions move. The nodes have their final size and text from the start.
        var layout = ClusterLayout(
            size: nodeSize,
            positions: zip(previous.positions, positions).map { start, end in
                Point(column: between(start.column, end.column), row: between(start.row, end.row))
            })
        layout.serviceAreas = serviceAreas
        layout.widths = widths
        layout.labels = labels
        return layout
    }
}

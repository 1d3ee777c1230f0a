package import Engine
import Text

/// The positions and size of a cluster's nodes in a picture, arranged to suit the topology.
/// `ClusterPane` draws from it, and the dashboard asks it which node a click or an arrow key means.
///
/// A layout is the first of these that applies and fits:
///
/// 1. Groups in frames, if the run has a latency map (`GroupLayout`).
/// 2. The topology's own shape, with the largest nodes that fit. This "outline" is either fixed,
///    as for a grid or a tree, or free, and then computed from the links.
/// 3. A "territory", in which each node is a patch of cells, and no links are drawn.
///
/// In the code, a topology is an `Overlay`: a `base` and the user's edits, such as added nodes.
package struct ClusterLayout: Hashable, Sendable {
    /// The size of the nodes. If there are `widths`, they replace its number of columns.
    let nodeSize: NodeSize
    /// Entry i is the middle cell of node i; the top left cell of the picture is (0, 0).
    package internal(set) var positions: [Point]
    /// Entry i is the width of node i in a free outline; empty if all nodes have one size.
    var widths: [Int] = []
    /// Entry i is the text of node i in a free outline; empty if the nodes show their names.
    var labels: [String] = []
    /// True if the nodes are arranged in rows, which decides how the arrow keys move among them.
    var isInRows = true
    /// True if the nodes are patches of cells without names, whose middles are the `positions`.
    package let isTerritory: Bool
    /// The areas, below the nodes, of the services that real nodes call, such as a key-value store;
    /// empty if there are none, or if there is no room for them.
    var serviceAreas: [Rect] = []
    /// The latency map's groups of nodes; nil if there is no map, or no room for the groups.
    private(set) var groups: GroupLayout?
    /// The bands of a territory that is drawn as the levels of a tree; nil for any other layout.
    var levels: TreeLevels?
    /// The rows of the `HopBar`, a chart below the nodes; nil if there is none.
    var hopBarArea: Rect?

    init(size: NodeSize, positions: [Point], isTerritory: Bool = false) {
        self.nodeSize = size
        self.positions = positions
        self.isTerritory = isTerritory
    }

    // MARK: Laying out a topology

    /// Lays out `nodeCount` nodes in a picture of `columns` by `rows` cells, at least one each. The
    /// nodes are as large as the picture allows. `content` says what they should have room for,
    /// such as long names or a row of values.
    ///
    /// Positions depend on nothing that changes during a run, so that nodes do not jump.
    package init(
        overlay: Overlay, nodeCount: Int, columns: Int, rows: Int,
        content: NodeContent = NodeContent()
    ) {
        let area = Rect(columns: max(1, columns), rows: max(1, rows))
        // A topology may be made for a fixed number of nodes, while a real cluster has another
        // number. Those nodes are drawn as a ring.
        let matchesTopology = (overlay.requiredNodeCount ?? nodeCount) == nodeCount
        let overlay = matchesTopology ? overlay : .ring

        let layout = Self.largestFitting(overlay, nodeCount: nodeCount, content: content, in: area)
        self = layout ?? ClusterLayout(territoryOf: nodeCount, in: area)
    }

    /// Tries ever smaller nodes, and returns the first layout that has room for the base of
    /// `overlay` and for its edits; nil if there is none.
    private static func largestFitting(
        _ overlay: Overlay, nodeCount: Int, content: NodeContent, in area: Rect
    ) -> ClusterLayout? {
        // The topology is first laid out as it was before the user's edits.
        let unedited = GraphPlacement.Key(
            overlay: overlay.base, nodeCount: overlay.baseNodeCount ?? nodeCount)
        let outline = overlay.base.outline
        let sizes = content.sizes(nodeCount: unedited.nodeCount, in: area)
        // The applier adds the edits to a base, and tries to keep the positions of the first base.
        var applier = EditApplier(overlay: overlay, area: area)

        // In a free outline, nodes differ in width. A *form* is a least size, with a rule for how a
        // node grows to hold its label.
        if outline == .free {
            for form in NodeForm.all(sizes: sizes, graph: unedited) {
                guard let base = withFreeOutline(unedited, as: form, in: area) else { continue }
                if let layout = applier.tryEdits(on: base, form: form) { return layout }
            }
            return nil
        }

        // In a fixed outline, all nodes have one size, down to a dot of one cell. A grid without
        // room for names becomes a territory instead.
        let isGrid = outline == .square
        if isGrid, unedited.nodeCount > largestNamedGrid { return nil }
        for size in isGrid ? sizes : sizes + [.dot] {
            let base = withFixedOutline(
                unedited.overlay, nodeCount: unedited.nodeCount, size: size, in: area)
            guard let base else { continue }
            if let layout = applier.tryEdits(on: base, form: nil) { return layout }
        }
        return nil
    }

    /// The largest grid that is drawn with names. Larger grids are territories.
    private static let largestNamedGrid = 15 * 15

    private init(territoryOf nodeCount: Int, in area: Rect) {
        let tiles = TileGrid(nodeCount: nodeCount, columns: area.columns, rows: area.rows)
        self.init(size: .dot, positions: (0..<nodeCount).map(tiles.middle), isTerritory: true)
    }

    // MARK: Laying out a running cluster

    /// Lays out a snapshot's cluster, including its services and latency groups if they fit.
    package init(_ snapshot: ClusterSnapshot, columns: Int, rows: Int, options: Options = Options())
    {
        let nodeCount = snapshot.neighbors.count
        // While another thread lays out a large graph, a territory stands in for it. The stand-in
        // must not be cached, or later frames would find it in place of the real layout.
        guard !Self.shouldSkipSlowLayout(snapshot.drawnOverlay, nodeCount: nodeCount) else {
            self.init(
                territoryOf: nodeCount, in: Rect(columns: max(1, columns), rows: max(1, rows)))
            return
        }

        let key = Key(snapshot, bounds: Rect(columns: columns, rows: rows), options: options)
        self = Self.cache.value(for: key) {
            Self.arrange(snapshot, columns: columns, rows: rows, options: options)
        }
    }

    /// Computes a layout that the cache lacks. Either the services or the hop bar may take rows at
    /// the bottom, and the nodes get the rest.
    private static func arrange(
        _ snapshot: ClusterSnapshot, columns: Int, rows: Int, options: Options
    ) -> ClusterLayout {
        func placeNodes(leavingRows reserved: Int) -> ClusterLayout {
            let nodeRows = rows - reserved
            if let groups = GroupLayout(snapshot, in: Rect(columns: columns, rows: nodeRows)) {
                return grouped(as: groups)
            }
            return ungrouped(snapshot, columns: columns, rows: nodeRows, options: options)
        }

        let services = serviceAreas(count: snapshot.services.count, columns: columns, rows: rows)
        if !services.isEmpty {
            var layout = placeNodes(leavingRows: serviceSize.rows + 1)
            layout.serviceAreas = services
            return layout
        }
        if snapshot.isLargeTreeTopology, !options.isSideBySide, rows >= minRowsWithHopBar {
            var layout = placeNodes(leavingRows: HopBar.rows)
            layout.hopBarArea = Rect(columns: columns, rows: rows).bottomRows(HopBar.rows)
            return layout
        }
        return placeNodes(leavingRows: 0)
    }

    private static func grouped(as groups: GroupLayout) -> ClusterLayout {
        let lacksRoomForNames = groups.nodeSize == nil
        var layout = ClusterLayout(
            size: groups.nodeSize ?? .dot, positions: groups.nodeAreas.map(\.middle),
            isTerritory: lacksRoomForNames)
        layout.groups = groups
        return layout
    }

    /// Returns the nodes in the shape of the topology, or else as a territory.
    private static func ungrouped(
        _ snapshot: ClusterSnapshot, columns: Int, rows: Int, options: Options
    ) -> ClusterLayout {
        let nodeCount = snapshot.neighbors.count
        var layout = ClusterLayout(
            overlay: snapshot.drawnOverlay, nodeCount: nodeCount, columns: columns, rows: rows,
            content: NodeContent(snapshot, hasOnlyNames: options.hasOnlyNames))

        // The territory of a tree is drawn level by level. Side by side with other clusters, it
        // stays a grid of equal patches, so that the eye can compare the areas.
        if layout.isTerritory, !options.isSideBySide, let arity = snapshot.treeArity {
            let area = Rect(columns: columns, rows: rows)
            layout.levels = TreeLevels(nodeCount: nodeCount, arity: arity, in: area)
            if let levels = layout.levels { layout.positions = (0..<nodeCount).map(levels.middle) }
        }

        // A protocol with a hub is drawn as a star, whose layout has node 0 in the middle. Give
        // that position to the hub, and keep the other positions in order.
        if let hub = snapshot.protocolState.center, !layout.isTerritory {
            let middle = layout.positions.removeFirst()
            layout.positions.insert(middle, at: hub.index)
        }
        return layout
    }

    /// Returns the areas of `count` services along the bottom of a picture; empty without room.
    private static func serviceAreas(count: Int, columns: Int, rows: Int) -> [Rect] {
        let size = serviceSize
        guard count > 0, rows >= minRowsWithServices, columns >= count * (size.columns + 1) else {
            return []
        }
        return Region.evenly(count, over: columns - size.columns + 1).map {
            Rect(column: $0, row: rows - size.rows, columns: size.columns, rows: size.rows)
        }
    }

    /// The size of a service, whose name has at most seven characters.
    private static let serviceSize = NodeSize(columns: 11, rows: 3)
    /// The least heights of a picture that gives rows to the services, or to the hop bar.
    private static let minRowsWithServices = 9
    private static let minRowsWithHopBar = 11

    // MARK: The size of nodes

    /// The largest cluster whose nodes show their value sets, such as `{0-4}`, even if that leaves
    /// little room for links.
    static let maxSmallClusterNodeCount = 9
    /// The least length of a link on which a message, an arrowhead with a tail, is seen to move.
    static let messageColumns = 5

    /// True if a node has a row for its values below its name.
    var hasRoomForValueSets: Bool { nodeSize.rows > 1 }

    /// True if the nodes are so narrow that they show their names without the `n`.
    var shortensNamesToNumbers: Bool {
        nodeSize.columns == NodeSize.number.columns && labels.isEmpty && !isGrouped
    }

    /// True for a territory that fills the picture, rather than the frames of groups.
    var isUngroupedTerritory: Bool { isTerritory && !isGrouped }

    /// Returns the cells of `node`.
    package func area(of node: Int) -> Rect {
        if let groups { return groups.nodeAreas[node] }
        let columns = widths.isEmpty ? nodeSize.columns : widths[node]
        return Rect(
            column: positions[node].column - columns / 2,
            row: positions[node].row - nodeSize.rows / 2, columns: columns, rows: nodeSize.rows)
    }

    /// True if the nodes are in groups, and are so tall that each is drawn smaller than its
    /// `area(of:)`: the top row and a column on either side stay free.
    var hasMarginsAroundGroupedNodes: Bool { isGrouped && nodeSize.rows > 2 }
}

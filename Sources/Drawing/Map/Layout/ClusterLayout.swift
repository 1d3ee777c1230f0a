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
    let size: NodeSize
    /// Entry i is the middle cell of node i; the top left cell of the picture is (0, 0).
    package internal(set) var positions: [Point]
    /// The width and the text of each node in a free outline; empty if all nodes have one size, and
    /// show their names.
    var widths: [Int] = []
    var labels: [String] = []
    /// True if the nodes are arranged in rows, which decides how the arrow keys move among them.
    var isInRows = true
    /// True if the nodes are patches of cells without names, whose middles are the `positions`.
    /// That is the last resort, for example if the nodes do not fit or a graph is too large.
    package let isTerritory: Bool
    /// The boxes, below the nodes, of the services that real nodes call, such as a key-value store;
    /// empty if there are none, or if there is no room for them.
    private(set) var services: [Rect] = []
    /// The latency map's groups of nodes; nil if there is no map, or no room for the groups.
    private(set) var groups: GroupLayout?
    /// The bands of a territory that is drawn as the levels of a tree; nil for any other layout.
    private(set) var levels: TreeLevels?
    /// The rows of the `HopBar` below the nodes; nil if there is none.
    private(set) var hopBar: Rect?

    init(size: NodeSize, positions: [Point], isTerritory: Bool = false) {
        self.size = size
        self.positions = positions
        self.isTerritory = isTerritory
    }

    /// Lays out `nodeCount` nodes in a picture of `columns` by `rows` cells, at least one each. The
    /// nodes are as large as the picture allows.
    ///
    /// Positions depend on nothing that changes during a run, so that nodes do not jump.
    package init(
        overlay: Overlay, nodeCount: Int, columns: Int, rows: Int,
        content: NodeContent = NodeContent()
    ) {
        let area = Rect(columns: max(1, columns), rows: max(1, rows))
        // A topology may be made for a fixed number of nodes, while a real cluster has another
        // number. Those nodes are drawn as a ring.
        let matchesTopology = (overlay.fixedNodeCount ?? nodeCount) == nodeCount
        let overlay = matchesTopology ? overlay : .ring

        let layout = Self.largestFitting(overlay, nodeCount: nodeCount, content: content, in: area)
        self = layout ?? ClusterLayout(territoryOf: nodeCount, in: area)
    }

    /// Tries ever smaller nodes, and returns the first layout that has room for the base of
    /// `overlay` and for its edits; nil if there is none.
    private static func largestFitting(
        _ overlay: Overlay, nodeCount: Int, content: NodeContent, in area: Rect
    ) -> ClusterLayout? {
        let base = GraphPlacement.Key(
            overlay: overlay.base, nodeCount: overlay.baseNodeCount ?? nodeCount)
        let sizes = content.sizes(nodeCount: base.nodeCount, in: area)
        var applier = EditApplier(overlay: overlay, area: area)

        if base.overlay.outline == .free {
            for form in NodeForm.all(sizes: sizes, graph: base) {
                guard let unedited = withFreeOutline(base, as: form, in: area) else { continue }
                if let layout = applier.tryEdits(on: unedited, form: form) { return layout }
            }
            return nil
        }

        // A grid without room for names becomes a territory, and never a grid of dots.
        let isGrid = base.overlay.outline == .square
        if isGrid, base.nodeCount > largestNamedGrid { return nil }
        for size in isGrid ? sizes : sizes + [.dot] {
            guard let unedited = withFixedOutline(base, size: size, in: area) else { continue }
            if let layout = applier.tryEdits(on: unedited, form: nil) { return layout }
        }
        return nil
    }

    private init(territoryOf nodeCount: Int, in area: Rect) {
        let territory = TileGrid(nodeCount: nodeCount, columns: area.columns, rows: area.rows)
        self.init(size: .dot, positions: (0..<nodeCount).map(territory.middle), isTerritory: true)
    }

    /// Lays out a snapshot's cluster, including its services and latency groups if they fit.
    package init(_ snapshot: ClusterSnapshot, columns: Int, rows: Int, options: Options = Options())
    {
        let nodeCount = snapshot.neighbors.count
        // While another thread lays out a large graph, a territory stands in for it. The stand-in
        // must not be cached, or later frames would find it in place of the real layout.
        guard !Self.isPending(snapshot.drawnOverlay, nodeCount: nodeCount) else {
            self.init(
                territoryOf: nodeCount, in: Rect(columns: max(1, columns), rows: max(1, rows)))
            return
        }

        let key = Key(
            snapshot, bounds: Rect(columns: columns, rows: rows), options: options)
        self = Self.cache.value(for: key) {
            ClusterLayout(
                arranging: snapshot, columns: columns, rows: rows, options: options)
        }
    }

    /// Computes a layout that the cache lacks.
    private init(arranging snapshot: ClusterSnapshot, columns: Int, rows: Int, options: Options) {
        // 1. The services or the hop bar may take rows at the bottom. The nodes get the rest.
        let serviceCount = snapshot.services.count
        let service = Self.serviceSize
        let hasServices =
            serviceCount > 0 && rows >= Self.minRowsWithServices
            && columns >= serviceCount * (service.columns + 1)
        let hasHopBar =
            snapshot.isLargeTree && !options.hasRivals && !hasServices
            && rows >= Self.minRowsWithHopBar
        var nodeRows = rows
        if hasServices { nodeRows -= service.rows + 1 }
        if hasHopBar { nodeRows -= HopBar.rows }

        // 2. Place the nodes.
        if let groups = GroupLayout(snapshot, in: Rect(columns: columns, rows: nodeRows)) {
            let lacksRoomForNames = groups.nodeSize == nil
            self.init(
                size: groups.nodeSize ?? .dot, positions: groups.nodeAreas.map(\.middle),
                isTerritory: lacksRoomForNames)
            self.groups = groups
        } else {
            let nodeCount = snapshot.neighbors.count
            self.init(
                overlay: snapshot.drawnOverlay, nodeCount: nodeCount, columns: columns,
                rows: nodeRows, content: NodeContent(snapshot, hasOnlyNames: options.hasOnlyNames))

            // The territory of a tree is drawn level by level. Beside other clusters ("rivals") it
            // stays a grid of equal patches, so that the eye can compare the areas.
            if isTerritory, !options.hasRivals, let arity = snapshot.treeArity {
                let area = Rect(columns: columns, rows: nodeRows)
                levels = TreeLevels(nodeCount: nodeCount, arity: arity, in: area)
                if let levels { positions = (0..<nodeCount).map(levels.middle) }
            }

            // A protocol with a hub is drawn as a star, whose layout has node 0 in the middle. Give
            // that position to the hub, and keep the other positions in order.
            if let hub = snapshot.protocolState.center, !isTerritory {
                let middle = positions.removeFirst()
                positions.insert(middle, at: hub.index)
            }
        }

        // 3. Place what is below the nodes.
        if hasHopBar { hopBar = Rect(columns: columns, rows: rows).lowest(HopBar.rows) }
        guard hasServices else { return }
        services = Region.evenly(serviceCount, over: columns - service.columns + 1).map {
            Rect(column: $0, row: rows - service.rows, columns: service.columns, rows: service.rows)
        }
    }

    /// The size of a service, whose name has at most seven characters.
    private static let serviceSize = NodeSize(columns: 11, rows: 3)
    /// The least heights of a picture that gives rows to the services, or to the hop bar.
    private static let minRowsWithServices = 9
    private static let minRowsWithHopBar = 11

    /// The largest grid that is drawn with names. Larger grids are territories.
    private static let largestNamedGrid = 15 * 15

    /// The largest cluster whose nodes show their value sets, such as `{0-4}`, even if that leaves
    /// little room for links.
    static let largestSmallCluster = 9
    /// The least length of a link on which a message, an arrowhead with a tail, is seen to move.
    static let messageColumns = 5

    /// True if a node has a row for its values below its name.
    var hasRoomForValueSets: Bool { size.rows > 1 }

    /// True if the nodes are so small that they show their numbers without the `n`.
    var showsNumbers: Bool {
        size.columns == NodeSize.number.columns && labels.isEmpty && !isGrouped
    }

    /// True for a territory that fills the picture, rather than the frames of groups.
    var isUngroupedTerritory: Bool { isTerritory && !isGrouped }

    /// Returns the cells of `node`.
    package func area(of node: Int) -> Rect {
        if let groups { return groups.nodeAreas[node] }
        let columns = widths.isEmpty ? size.columns : widths[node]
        return Rect(
            column: positions[node].column - columns / 2,
            row: positions[node].row - size.rows / 2, columns: columns, rows: size.rows)
    }

    /// True if the nodes are in groups, and are so tall that each is drawn smaller than its
    /// `area(of:)`: the top row and a column on either side stay free.
    var hasTileMargins: Bool { isGrouped && size.rows > 2 }

    // MARK: Animation

    /// Creates the layout at which the animation `transition` starts.
    package init(before transition: LayoutTransition, nodeCount: Int, columns: Int, rows: Int) {
        let bounds = Rect(columns: columns, rows: rows)
        self = Self.animationStarts.value(
            for: AnimationStart(overlay: transition.from, nodeCount: nodeCount, bounds: bounds)
        ) {
            ClusterLayout(
                overlay: transition.from, nodeCount: nodeCount, columns: columns, rows: rows)
        }
    }

    /// Everything that the layout at the start of an animation depends on.
    private struct AnimationStart: Equatable {
        let overlay: Overlay
        let nodeCount: Int
        let bounds: Rect
    }

    private static let animationStarts = Cache<AnimationStart, ClusterLayout>()

    /// Returns the layout partway through the animation `transition`.
    func interpolated(_ transition: LayoutTransition, columns: Int, rows: Int) -> ClusterLayout {
        let previous = ClusterLayout(
            before: transition, nodeCount: positions.count, columns: columns, rows: rows)
        // The "smoothstep" curve makes the nodes start and stop gently.
        let share = transition.share * transition.share * (3 - 2 * transition.share)
        func between(_ start: Int, _ end: Int) -> Int {
            start + Int((Double(end - start) * share).rounded())
        }

        // Only the positions move. The nodes have their final size and text from the start.
        var layout = ClusterLayout(
            size: size,
            positions: zip(previous.positions, positions).map { start, end in
                Point(column: between(start.column, end.column), row: between(start.row, end.row))
            }, isTerritory: isTerritory)
        layout.services = services
        layout.widths = widths
        layout.labels = labels
        layout.levels = levels
        layout.hopBar = hopBar
        return layout
    }
}

/// The animation that moves the nodes from the layout of the previous topology.
package struct LayoutTransition: Hashable, Sendable {
    /// The previous topology.
    package let from: Overlay
    /// The part of the movement that is done, 0...1.
    package var share: Double

    package init(from: Overlay, share: Double) {
        self.from = from
        self.share = share
    }
}

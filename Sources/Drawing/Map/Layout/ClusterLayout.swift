package import Engine
import Text

/// The positions and size of a cluster's nodes in a picture, arranged to suit the topology.
/// `ClusterPane` draws from it, and the dashboard asks it which node a click or an arrow key means.
///
/// A layout is the first of these that applies and fits:
///
/// 1. Groups in frames, if the run has a latency map (`GroupLayout`).
/// 2. The topology's own shape, with the largest nodes that fit. Its "outline" is either fixed, as
///    for a grid or a tree (`outlining`), or free, and then computed from the links (`fitting`).
/// 3. A "territory", in which each node is a patch of cells, and no links are drawn.
///
/// In the code, a topology is an `Overlay`: a `base` and the user's edits, such as added nodes.
package struct ClusterLayout: Hashable, Sendable {
    /// The size of all nodes, unless they have `widths`.
    let size: NodeSize
    /// Entry i is the middle cell of node i; the top left cell of the picture is (0, 0).
    package internal(set) var positions: [Point]
    /// The width and the text of each node; empty if nodes have one size, and show their names.
    var widths: [Int] = []
    var labels: [String] = []
    /// True if the nodes are arranged in rows, which decides how the arrow keys move among them.
    var isInRows = true
    /// True if the cluster is drawn as a territory, in which each node has an area. Then
    /// `positions` are the middles of these areas. A territory has no links. It is the last resort,
    /// for example if the nodes do not fit or a graph is too large to lay out.
    package let isTerritory: Bool
    /// The cells of the services below the nodes; empty if there is no room for them.
    private(set) var services: [Rect] = []
    /// The latency map's groups of nodes; nil if there is no map, or no room for the groups.
    private(set) var groups: GroupLayout?
    /// The levels of a territory that is a tree; nil if it is a `TileGrid`.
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
        // The nodes of a real cluster need not match its topology.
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
        let key = GraphPlacement.Key(
            overlay: overlay.base, nodeCount: overlay.baseNodeCount ?? nodeCount)
        let sizes = content.sizes(nodeCount: key.nodeCount, in: area)

        // The first layout of the base that fitted, which is the one that the user saw before the
        // edits. If an added node has no room in it, the others shrink where they are before they
        // move.
        var unedited: ClusterLayout?
        func edited(_ base: ClusterLayout?, form: NodeForm?) -> ClusterLayout? {
            guard let base else { return nil }
            let shrunkInPlace = unedited.flatMap(base.moved(into:))
            unedited = unedited ?? base
            return shrunkInPlace?.applyingEdits(of: overlay, form: form, in: area)
                ?? base.applyingEdits(of: overlay, form: form, in: area)
        }

        if key.overlay.outline == .free {
            for form in NodeForm.all(sizes: sizes, graph: key) {
                if let layout = edited(fitting(key, as: form, in: area), form: form) {
                    return layout
                }
            }
            return nil
        }

        // A grid without room for names becomes a territory, and never a grid of dots.
        let isGrid = key.overlay.outline == .square
        if isGrid, key.nodeCount > largestNamedGrid { return nil }
        for size in isGrid ? sizes : sizes + [.dot] {
            if let layout = edited(outlining(key, size: size, in: area), form: nil) {
                return layout
            }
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
        // The stand-in for a slow layout stays out of the cache, where it would hide the result.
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
        // Either the services or the hop bar may take rows at the bottom. The nodes get the rest.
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

        if let groups = GroupLayout(snapshot, in: Rect(columns: columns, rows: nodeRows)) {
            self.init(
                size: groups.nodeSize ?? .dot, positions: groups.nodeAreas.map(\.middle),
                isTerritory: groups.nodeSize == nil)
            self.groups = groups
        } else {
            let nodeCount = snapshot.neighbors.count
            self.init(
                overlay: snapshot.drawnOverlay, nodeCount: nodeCount, columns: columns,
                rows: nodeRows, content: NodeContent(snapshot, hasOnlyNames: options.hasOnlyNames))
            if isTerritory, !options.hasRivals, let arity = snapshot.treeArity {
                let area = Rect(columns: columns, rows: nodeRows)
                levels = TreeLevels(nodeCount: nodeCount, arity: arity, in: area)
                if let levels { positions = (0..<nodeCount).map(levels.middle) }
            }
            if let center = snapshot.protocolState.center, !isTerritory {
                // A star has its first position in the middle. The other nodes stay in order.
                let middle = positions.removeFirst()
                positions.insert(middle, at: center.index)
            }
        }

        if hasHopBar { hopBar = Rect(columns: columns, rows: rows).lowest(HopBar.rows) }
        guard hasServices else { return }
        services = Region.evenly(serviceCount, over: columns - service.columns + 1).map {
            Rect(column: $0, row: rows - service.rows, columns: service.columns, rows: service.rows)
        }
    }

    /// The size of a service, whose name has at most seven characters.
    private static let serviceSize = NodeSize(columns: 11, rows: 3)
    private static let minRowsWithServices = 9
    private static let minRowsWithHopBar = 11

    /// The largest grid that is drawn with names. Larger grids are drawn as a `TileGrid`.
    private static let largestNamedGrid = 225

    /// The largest cluster whose nodes show value sets even if that leaves little room for links.
    static let largestSmallCluster = 9
    /// The length of a link on which a message with its tail can be seen to move.
    static let messageColumns = 5

    /// True if a node has a row for its values below its name.
    var hasRoomForValueSets: Bool { size.rows > 1 }

    /// True if the nodes are so small that they show their numbers without the `n`.
    var showsNumbers: Bool { size.columns == 2 && labels.isEmpty && !isGrouped }

    /// Returns the cells of `node`.
    package func area(of node: Int) -> Rect {
        if let groups { return groups.nodeAreas[node] }
        let columns = widths.isEmpty ? size.columns : widths[node]
        return Rect(
            column: positions[node].column - columns / 2,
            row: positions[node].row - size.rows / 2, columns: columns, rows: size.rows)
    }

    /// True if the nodes are in groups, and are so tall that each tile leaves a margin inside its
    /// area: the top row, and a column on either side.
    var hasTileMargins: Bool { isGrouped && size.rows > 2 }

    // MARK: Animation

    /// Creates the layout at which the animation `transition` starts.
    package init(before transition: LayoutTransition, nodeCount: Int, columns: Int, rows: Int) {
        let bounds = Rect(columns: columns, rows: rows)
        self = Self.origins.value(
            for: Origin(overlay: transition.from, nodeCount: nodeCount, bounds: bounds)
        ) {
            ClusterLayout(
                overlay: transition.from, nodeCount: nodeCount, columns: columns, rows: rows)
        }
    }

    /// Everything that the layout at the start of an animation depends on.
    private struct Origin: Equatable {
        let overlay: Overlay
        let nodeCount: Int
        let bounds: Rect
    }

    private static let origins = Cache<Origin, ClusterLayout>()

    /// Returns the layout partway through the animation `transition`, with smoothstep easing.
    func interpolated(_ transition: LayoutTransition, columns: Int, rows: Int) -> ClusterLayout {
        let previous = ClusterLayout(
            before: transition, nodeCount: positions.count, columns: columns, rows: rows)
        let share = transition.share * transition.share * (3 - 2 * transition.share)
        func between(_ start: Int, _ end: Int) -> Int {
            start + Int((Double(end - start) * share).rounded())
        }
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

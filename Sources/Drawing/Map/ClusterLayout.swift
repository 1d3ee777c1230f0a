package import Engine
import Text

/// The positions and size of a cluster's nodes in a picture, arranged to suit the topology.
package struct ClusterLayout: Hashable, Sendable {
    /// The size of a node in cells. Both numbers are odd, unless there is only room for the node's
    /// number, or for its name above its value set.
    struct NodeSize: Hashable {
        let columns: Int
        let rows: Int
        /// True if the node shows its value set below its name. Small tiles have none, because a
        /// second row would leave the links no room for messages.
        var hasValueSet = false

        /// Returns the sizes of nodes with value sets that suit `area`, largest first.
        static func withValueSet(_ nameColumns: Int, nodeCount: Int, in area: Rect) -> [NodeSize] {
            // In a larger cluster, the links need the room for their batches.
            let isSmall = nodeCount <= largestSmallCluster
            let narrowest = area.columns < 44 ? 9 : 11
            let usual = isSmall ? max(narrowest, area.columns / 6) : min(11, area.columns / 10)
            let padded = (nameColumns | 1) + 2
            let widths = [17, 13, 11, 9, 7, 5].filter { $0 > padded && $0 <= usual }
            return (widths + [padded, max(3, padded - 2)]).map {
                NodeSize(columns: $0, rows: 2, hasValueSet: true)
            }
        }

        /// A node without room for its name.
        static let dot = NodeSize(columns: 1, rows: 1)

        /// The sizes of nodes whose longest name has this width, largest first.
        static func named(_ nameColumns: Int) -> [NodeSize] {
            let odd = nameColumns | 1
            return [
                NodeSize(columns: odd + 4, rows: 3), NodeSize(columns: odd + 2, rows: 3),
                NodeSize(columns: odd + 2, rows: 1), NodeSize(columns: odd, rows: 1),
            ] + (nameColumns == 3 ? [NodeSize(columns: 2, rows: 1)] : [])
        }
    }

    /// The size of all nodes, unless they have `widths`.
    let size: NodeSize
    /// Entry i is the middle cell of node i; the top left cell of the picture is (0, 0).
    package internal(set) var positions: [Point]
    /// The width and the text of each node; empty if nodes have one size, and show their names.
    var widths: [Int] = []
    var labels: [String] = []
    /// True if the nodes are arranged in rows.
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
        (self.size, self.positions, self.isTerritory) = (size, positions, isTerritory)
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
        let overlay = overlay.fixedNodeCount ?? nodeCount == nodeCount ? overlay : .ring
        let key = GraphPlacement.Key(
            overlay: overlay.base, nodeCount: overlay.baseNodeCount ?? nodeCount)
        let sizes = content.sizes(nodeCount: key.nodeCount, in: area)
        var unedited: ClusterLayout?
        // If an added node has no room, the others shrink where they are before they move.
        func edited(_ base: ClusterLayout?, form: NodeForm?) -> ClusterLayout? {
            guard let base else { return nil }
            let inPlace = unedited.flatMap(base.moved(into:))
            unedited = unedited ?? base
            return inPlace?.applyingEdits(of: overlay, form: form, in: area)
                ?? base.applyingEdits(of: overlay, form: form, in: area)
        }
        var layout: ClusterLayout?
        if key.overlay.outline == .free {
            for form in NodeForm.all(sizes: sizes, graph: key) where layout == nil {
                layout = edited(Self.fitting(key, as: form, in: area), form: form)
            }
        } else if key.overlay.outline != .square || key.nodeCount <= Self.largestNamedGrid {
            for size in sizes + (key.overlay.outline == .square ? [] : [.dot]) where layout == nil {
                layout = edited(Self.outlining(key, size: size, in: area), form: nil)
            }
        }
        self = layout ?? ClusterLayout(territoryOf: nodeCount, in: area)
    }

    private init(territoryOf nodeCount: Int, in area: Rect) {
        let territory = TileGrid(nodeCount: nodeCount, columns: area.columns, rows: area.rows)
        self.init(size: .dot, positions: (0..<nodeCount).map(territory.middle), isTerritory: true)
    }

    /// Returns the layout of a topology with a fixed outline; nil if nodes of this size do not fit.
    private static func outlining(_ key: GraphPlacement.Key, size: NodeSize, in area: Rect)
        -> ClusterLayout?
    {
        let (overlay, nodeCount) = (key.overlay, key.nodeCount)
        guard size == .dot || nodeCount * size.columns * size.rows < area.columns * area.rows,
            var region = Region(nodeCount: nodeCount, size: size, area: area)
        else { return nil }
        region.hasMargins = !size.hasValueSet || area.rows >= 24
        region.hasLabels = size != .dot && overlay.hasMinorLinks
        var layout = ClusterLayout(size: size, positions: region.positions(of: overlay.outline))
        layout.isInRows = overlay.outline != .circle && overlay.outline != .star
        var fits = layout.areNodesApart(by: layout.gap(for: overlay.outline), in: area)
        if fits, region.hasLabels, case .tree(let arity) = overlay.outline {
            fits = layout.isLegibleTree(arity: arity, in: area)
        } else if fits, size.hasValueSet, case .tree(let arity) = overlay.outline {
            fits = layout.hasCenteredParents(arity: arity)
        } else if fits, overlay.outline == .line {
            fits = layout.isLegibleLine
        } else if fits, overlay.outline == .square, size.rows == 1, size.columns == 5,
            nodeCount <= 100
        {
            // Batches need the cells more than names need their padding.
            fits = layout.areNodesApart(by: (messageColumns, 0), in: area)
        }
        // For the sake of large nodes alone, a ring does not give up its round shape.
        if overlay == .ring, size != .dot, fits ? layout.hasTouchingNeighbors : size.rows == 1,
            let rectangle = ClusterLayout(rectangularRingIn: region)
        {
            return rectangle
        }
        return fits ? layout : nil
    }

    /// Lays out a snapshot's cluster, including its services and latency groups if they fit.
    package init(_ snapshot: ClusterSnapshot, columns: Int, rows: Int, options: Options = Options())
    {
        let nodeCount = snapshot.neighbors.count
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

    private init(arranging snapshot: ClusterSnapshot, columns: Int, rows: Int, options: Options) {
        let (serviceCount, service) = (snapshot.services.count, Self.serviceSize)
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

    /// True if the areas of nodes overlap, and are large enough to leave a margin around each tile.
    var hasTileMargins: Bool { isGrouped && size.rows > 2 }

    /// Returns the free cells that links need around a node. Tall nodes need two rows. In a small
    /// cluster, value sets matter more than long links.
    private func gap(for outline: Overlay.Outline) -> (columns: Int, rows: Int) {
        guard size.hasValueSet else { return (size == .dot ? 0 : 1, size.rows > 1 ? 2 : 0) }
        if positions.count <= Self.largestSmallCluster {
            return size.columns > 9 ? (Self.messageColumns, 2) : (1, size.rows - 1)
        }
        // No link runs between the nodes of a tree's layer, or between the leaves of a star.
        if case .tree = outline { return (1, 2) }
        if outline == .star, size.columns <= 7 { return (1, 1) }
        return (Self.messageColumns, 2)
    }

    /// True if all nodes are inside `area`, and no node is within `gap` of another.
    func areNodesApart(by gap: (columns: Int, rows: Int), in area: Rect) -> Bool {
        guard positions.count <= area.columns * area.rows else { return false }
        var isTaken = CellMap(false, columns: area.columns, rows: area.rows)
        for node in positions.indices {
            let cells = self.area(of: node)
            guard cells.column >= 0, cells.endColumn <= area.columns, cells.row >= 0,
                cells.endRow <= area.rows
            else { return false }
            let around = cells.inset(columns: -gap.columns, rows: -gap.rows)
            for row in around.rowRange {
                for column in around.columnRange where isTaken[column, row] { return false }
            }
            isTaken.fill(cells, with: true)
        }
        return true
    }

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
        (layout.services, layout.widths, layout.labels) = (services, widths, labels)
        layout.levels = levels
        layout.hopBar = hopBar
        return layout
    }
}

/// The four directions, clockwise.
package enum Direction: Int, Sendable {
    case right
    case down
    case left
    case up
}

/// The animation that moves the nodes from the layout of the previous topology.
package struct LayoutTransition: Hashable, Sendable {
    package let from: Overlay
    /// The part of the movement that is done, 0...1.
    package var share: Double

    package init(from: Overlay, share: Double) { (self.from, self.share) = (from, share) }
}

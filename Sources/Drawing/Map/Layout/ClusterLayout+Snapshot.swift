package import Engine

/// The layout of a running cluster, which is the first of these that applies and fits:
///
/// 1. Groups of nodes in frames, if the run has a latency map (`GroupLayout`).
/// 2. The topology's own shape, with the largest nodes that fit.
/// 3. A "territory", in which each node is a patch of cells, and no links are drawn.
///
/// The bottom rows may go to the services that real nodes call, such as a key-value store, or to
/// the `HopBar`, a chart below a large tree.
extension ClusterLayout {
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
        // stays a grid of about equal patches, so that the eye can compare the areas.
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
}

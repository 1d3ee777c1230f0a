package import Engine

/// The layout of a running cluster, which is the first of these that applies and fits:
///
/// 1. Groups of nodes in frames, if the run has a latency map (`GroupLayout`).
/// 2. The topology's own shape, with the largest nodes that fit.
/// 3. A territory.
///
/// The bottom rows may go to the services that real nodes call.
extension ClusterLayout {
    /// The demands of the screen on which the cluster is shown.
    package struct Options: Hashable, Sendable {
        /// True if the nodes get no room for their values.
        var hasOnlyNames = false
        /// True if other clusters are shown beside this one. Their pictures are wide and low, so
        /// the tiles of a territory keep to a square.
        var isSideBySide = false

        package init(hasOnlyNames: Bool = false, isSideBySide: Bool = false) {
            self.hasOnlyNames = hasOnlyNames
            self.isSideBySide = isSideBySide
        }
    }

    /// The parts of a snapshot and of the screen that decide the layout.
    private struct Key: Equatable {
        private let topology: ClusterTopology
        private let neighbors: [[NodeID]]
        private let center: NodeID?
        private let names: NodeNames
        private let latencyMap: LatencyMap?
        private let serviceCount: Int
        private let valuesIgnoreTopology: Bool
        private let hasValues: Bool
        private let options: Options
        private let bounds: Rect

        init(_ snapshot: ClusterSnapshot, bounds: Rect, options: Options) {
            self.options = options
            topology = snapshot.drawnTopology
            neighbors = snapshot.mapLinks
            center = snapshot.protocolState.center
            names = snapshot.names
            latencyMap = snapshot.scenario.network.latencyMap
            serviceCount = snapshot.services.count
            valuesIgnoreTopology = snapshot.valuesIgnoreTopology
            hasValues = snapshot.hasSpreadingWorkload
            self.bounds = bounds
        }
    }

    private static let cache = Cache<Key, ClusterLayout>()

    /// Lays out a snapshot's cluster, including its services and latency groups if they fit.
    ///
    /// - Parameter origin: The origin of the value that the picture is about; nil for none. Only
    ///   the `HopLevels` of a large tree depend on it.
    package init(
        _ snapshot: ClusterSnapshot, columns: Int, rows: Int, options: Options = Options(),
        origin: NodeID? = nil
    ) {
        let nodeCount = snapshot.neighbors.count
        // While another thread lays out a large graph, a territory stands in for it. The stand-in
        // must not be cached, or later frames would find it in place of the real layout.
        guard !Self.shouldSkipSlowLayout(snapshot.drawnTopology, nodeCount: nodeCount) else {
            self.init(
                territoryOf: nodeCount, in: Rect(columns: max(1, columns), rows: max(1, rows)))
            return
        }

        let key = Key(snapshot, bounds: Rect(columns: columns, rows: rows), options: options)
        self = Self.cache.value(for: key) {
            Self.arrange(snapshot, columns: columns, rows: rows, options: options)
        }

        // Lines between the dots of a large tree would merge, so it is drawn without any. Only
        // under load are the dots kept, because the messages need lines to be seen at all.
        let area = Rect(columns: columns, rows: rows)
        let isCrowded =
            hasUngroupedDots && nodeCount > Self.maxNodeCountWithPartialLinks
            && (isTerritory || !snapshot.isUnderLoad)
        if isCrowded, snapshot.isTreeTopology, serviceAreas.isEmpty, HopLevels.fit(in: area) {
            self = Self.inLevels(snapshot, from: origin ?? NodeID(0), in: area) ?? self
        }
    }

    private struct LevelsKey: Equatable {
        let origin: NodeID
        let area: Rect
        let sides: [Int]
        let neighbors: [[NodeID]]
    }

    private static let layoutsInLevels = Cache<LevelsKey, ClusterLayout?>()

    /// Returns the territory of a tree; nil if edits of its links keep `origin` from some node.
    private static func inLevels(_ snapshot: ClusterSnapshot, from origin: NodeID, in area: Rect)
        -> ClusterLayout?
    {
        let hasSides = !snapshot.blockedLinks.isEmpty && snapshot.hasSeveralSides
        let key = LevelsKey(
            origin: origin, area: area, sides: hasSides ? snapshot.sides : [],
            neighbors: snapshot.neighbors)
        return layoutsInLevels.value(for: key) {
            HopLevels(key.neighbors, from: origin, sides: key.sides, in: area)
                .map { ClusterLayout($0, nodeCount: key.neighbors.count) }
        }
    }

    private static func arrange(
        _ snapshot: ClusterSnapshot, columns: Int, rows: Int, options: Options
    ) -> ClusterLayout {
        func placeNodes(leavingRows reserved: Int) -> ClusterLayout {
            let nodeRows = rows - reserved
            if let groups = GroupLayout(snapshot, in: Rect(columns: columns, rows: nodeRows)) {
                return ClusterLayout(groups)
            }
            return ungrouped(snapshot, columns: columns, rows: nodeRows, options: options)
        }

        let services = serviceAreas(count: snapshot.services.count, columns: columns, rows: rows)
        if !services.isEmpty {
            var layout = placeNodes(leavingRows: serviceSize.rows + 1)
            layout.addServices(in: services)
            return layout
        }
        return placeNodes(leavingRows: 0)
    }

    /// Returns the nodes in the shape of the topology, or else as a territory.
    private static func ungrouped(
        _ snapshot: ClusterSnapshot, columns: Int, rows: Int, options: Options
    ) -> ClusterLayout {
        let nodeCount = snapshot.neighbors.count
        var layout = ClusterLayout(
            topology: snapshot.drawnTopology, nodeCount: nodeCount, columns: columns, rows: rows,
            content: NodeContent(snapshot, hasOnlyNames: options.hasOnlyNames))

        if layout.isTerritory, options.isSideBySide {
            let area = Rect(columns: max(1, columns), rows: max(1, rows))
            layout = ClusterLayout(territoryOf: nodeCount, in: area, isSquare: true)
        }

        // A protocol with a hub is drawn as a star.
        if let hub = snapshot.protocolState.center, !layout.isTerritory { layout.moveToMiddle(hub) }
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
    /// The least height of a picture that gives rows to the services.
    private static let minRowsWithServices = 9
}

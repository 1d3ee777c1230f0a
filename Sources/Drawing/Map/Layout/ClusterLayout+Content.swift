package import Engine
import Text

/// The inputs of a layout besides its topology and area, and the cache of finished layouts.
extension ClusterLayout {
    /// The text that nodes should have room for.
    package struct NodeContent {
        /// The width of the longest name; 0 for the default names.
        private var nameColumns = 0
        /// True if nodes hold values, which they can show as a set such as `{0-4}`.
        private var hasValues = true
        /// True if nodes take a single row, however much room there is.
        private var hasOnlyNames = false

        /// The width beyond which names are shortened.
        private static let maxNameColumns = 15

        package init() {}

        package init(_ snapshot: ClusterSnapshot, hasOnlyNames: Bool = false) {
            self.hasOnlyNames = hasOnlyNames
            nameColumns = min(Self.maxNameColumns, snapshot.names.list.map(\.columns).max() ?? 0)
            hasValues = snapshot.hasSpreadingWorkload
        }

        /// Returns the possible sizes of the nodes, best first.
        func sizes(nodeCount: Int, in area: Rect) -> [NodeSize] {
            // The default names are `n0`, `n1` and so on, of which the last is the longest.
            let defaultNameColumns = NodeID(nodeCount - 1).description.columns
            let widest = max(defaultNameColumns, nameColumns)
            let withValueSets =
                hasValues ? NodeSize.withValueSet(widest, nodeCount: nodeCount, in: area) : []

            // For longer names, first try the sizes that hold them in full. The sizes for the
            // default names come last, and shorten them.
            let forLongNames =
                nameColumns > defaultNameColumns ? NodeSize.sizesForNameColumns(nameColumns) : []
            let withWholeNames = forLongNames.filter { $0.columns >= nameColumns }
            let sizes =
                withValueSets + withWholeNames + NodeSize.sizesForNameColumns(defaultNameColumns)
            return hasOnlyNames ? sizes.filter { $0.rows == 1 } : sizes
        }
    }

    /// The choices that the screen which shows the picture makes for its layout.
    package struct Options: Hashable, Sendable {
        /// True if the nodes get no room for their values.
        var hasOnlyNames = false
        /// True if other clusters are beside this one. If nodes are mere patches of colour, all
        /// then get equal areas, so that the eye can compare how far a value has spread.
        var isSideBySide = false

        package init(hasOnlyNames: Bool = false, isSideBySide hasRivals: Bool = false) {
            self.hasOnlyNames = hasOnlyNames
            self.isSideBySide = hasRivals
        }
    }

    /// The key of the cache: the parts of a snapshot and of the screen that decide the layout.
    struct Key: Equatable {
        private let overlay: Overlay
        private let neighbors: [[NodeID]]
        private let center: NodeID?
        private let names: NodeNames
        private let latencyMap: LatencyMap?
        private let serviceCount: Int
        private let ignoresLinks: Bool
        private let hasValues: Bool
        private let options: Options
        private let bounds: Rect

        init(_ snapshot: ClusterSnapshot, bounds: Rect, options: Options) {
            self.options = options
            overlay = snapshot.drawnOverlay
            neighbors = snapshot.mapLinks
            center = snapshot.protocolState.center
            names = snapshot.names
            latencyMap = snapshot.scenario.network.latencyMap
            serviceCount = snapshot.services.count
            ignoresLinks = snapshot.valuesIgnoreOverlayLinks
            hasValues = snapshot.hasSpreadingWorkload
            self.bounds = bounds
        }
    }

    static let cache = Cache<Key, ClusterLayout>()
}

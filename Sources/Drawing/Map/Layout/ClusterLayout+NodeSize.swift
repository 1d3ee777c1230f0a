extension ClusterLayout {
    /// The size of a node in cells, and the lists of sizes that a layout tries.
    ///
    /// ```
    ///  n10        ███████     █████
    /// {0-3}       ██n10██     █n10█   █n10█    n10    10       ●
    ///             ███████     █████
    /// value set   wide tall   tall    padded   bare   number   dot
    /// ```
    ///
    /// Widths and heights are odd, so that a node has a middle cell for its links. The exceptions
    /// are the width of a `number`, and the height of a node with two rows. In a free outline, a
    /// node can also grow to an even width to hold its label.
    struct NodeSize: Hashable {
        let columns: Int
        let rows: Int
        /// True for the sizes from `withValueSet`, which are made to show a node's values below its
        /// name. Other nodes of several rows can show values too.
        var hasValueSet = false

        /// A node without room for its name.
        static let dot = NodeSize(columns: 1, rows: 1)
        /// A node that shows a name such as `n10` as the number `10`.
        static let number = NodeSize(columns: 2, rows: 1)

        /// Returns the sizes of nodes without value sets whose longest name has this width, largest
        /// first.
        static func sizesForNameColumns(_ nameColumns: Int) -> [NodeSize] {
            let width = roundedUpToOdd(nameColumns)
            let wideTall = NodeSize(columns: width + 4, rows: 3)
            let tall = NodeSize(columns: width + 2, rows: 3)
            let padded = NodeSize(columns: width + 2, rows: 1)
            let bare = NodeSize(columns: width, rows: 1)
            let withName = [wideTall, tall, padded, bare]

            let fitsWithoutFirstLetter = nameColumns - 1 == number.columns
            return fitsWithoutFirstLetter ? withName + [number] : withName
        }

        /// Returns the sizes of nodes with value sets that suit `area`, largest first.
        static func withValueSet(_ nameColumns: Int, nodeCount: Int, in area: Rect) -> [NodeSize] {
            let bareWidth = roundedUpToOdd(nameColumns)
            let paddedWidth = bareWidth + 2
            let maxColumns = maxValueSetColumns(nodeCount: nodeCount, in: area)
            let roomyWidths = [17, 13, 11, 9, 7, 5].filter { $0 > paddedWidth && $0 <= maxColumns }

            // The two widths that just hold the name are offered in an area of any size.
            let leastColumns = 3  // As in `{0}`.
            return (roomyWidths + [paddedWidth, max(leastColumns, bareWidth)]).map {
                NodeSize(columns: $0, rows: 2, hasValueSet: true)
            }
        }

        /// Returns the width up to which a node may grow for the sake of its value set. Higher
        /// limits would show longer sets, and leave shorter links for the messages.
        private static func maxValueSetColumns(nodeCount: Int, in area: Rect) -> Int {
            let usualLimit = 11
            guard nodeCount <= maxSmallClusterNodeCount else {
                // Many nodes: at most a tenth of the picture's width each.
                return min(usualLimit, area.columns / 10)
            }

            // Few nodes: a sixth of the picture's width, but at least `leastLimit`.
            let isNarrowPicture = area.columns < 4 * usualLimit
            let leastLimit = isNarrowPicture ? 9 : usualLimit
            return max(leastLimit, area.columns / 6)
        }

        private static func roundedUpToOdd(_ columns: Int) -> Int { columns | 1 }
    }
}

extension ClusterLayout {
    /// The size of a node in cells, and the lists of sizes that a layout tries.
    ///
    /// ```
    ///  n10         █n10█     n10     10       ●
    /// {0-3}
    /// value set   padded     bare   number   dot
    /// ```
    ///
    /// Both numbers are odd, so that the node has a middle cell, unless there is only room for the
    /// node's number, or for its name above its value set. `width | 1` rounds up to an odd width.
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
            let smallClusterLimit = max(area.columns < 44 ? 9 : 11, area.columns / 6)
            let maxColumns = isSmall ? smallClusterLimit : min(11, area.columns / 10)

            // The last two widths, which just hold the name, are offered in an area of any size.
            let padded = (nameColumns | 1) + 2
            let widths = [17, 13, 11, 9, 7, 5].filter { $0 > padded && $0 <= maxColumns }
            return (widths + [padded, max(3, padded - 2)]).map {
                NodeSize(columns: $0, rows: 2, hasValueSet: true)
            }
        }

        /// A node without room for its name.
        static let dot = NodeSize(columns: 1, rows: 1)

        /// Returns the sizes of nodes without value sets whose longest name has this width, largest
        /// first.
        static func named(_ nameColumns: Int) -> [NodeSize] {
            let odd = nameColumns | 1
            let withName = [
                NodeSize(columns: odd + 4, rows: 3), NodeSize(columns: odd + 2, rows: 3),
                NodeSize(columns: odd + 2, rows: 1), NodeSize(columns: odd, rows: 1),
            ]
            // A name such as `n10` can still be shown as the number `10`.
            return nameColumns == 3 ? withName + [NodeSize(columns: 2, rows: 1)] : withName
        }
    }

}

/// A ring along the edges of a rectangle, where an ellipse has no room for its links. Here,
/// `sideCount`, the number of nodes on each side between the corners, is 1:
///
/// ```
/// n7───n0───n1
/// │          │
/// n6        n2
/// │          │
/// n5───n4───n3
/// ```
extension ClusterLayout {
    /// True if some node of a ring is so close to the next that no cell is left for their link.
    var hasTouchingNeighbors: Bool {
        positions.indices.contains { node in
            let next = area(of: (node + 1) % positions.count)
            // A route is nil if it would have no cells.
            let straightLine = LinkRoute(from: area(of: node), to: next, bulge: 0, hasDots: true)
            return straightLine == nil
        }
    }

    /// Creates a ring whose links are horizontal or vertical, clockwise from the middle of the top
    /// row; nil for fewer than four nodes, or if some link would have no room. The region's
    /// `startColumnCount` and `startRowCount` count the columns and rows in which a node's top left
    /// corner may be.
    init?(rectangularRingIn region: Region) {
        let count = region.nodeCount
        let size = region.nodeSize

        // The nodes that are not on the sides are divided between the top and the bottom row, which
        // include the corners. If their number is odd, the top row gets the extra node.
        func topCount(_ sideCount: Int) -> Int { (count + 1) / 2 - sideCount }
        func bottomCount(_ sideCount: Int) -> Int { count / 2 - sideCount }

        /// Returns the length of the shortest link in columns; a cell is twice as high as wide.
        func shortestLink(_ sideCount: Int) -> Int {
            let across = (region.startColumnCount - 1) / (topCount(sideCount) - 1) - size.columns
            let down = (region.startRowCount - 1) / (sideCount + 1) - size.rows
            return min(across, 2 * down)
        }

        // Choose the proportions that make the shortest link as long as possible. The bottom row
        // must keep its two corners.
        let sideCounts = 0..<max(0, count / 2 - 1)
        guard let sideCount = sideCounts.max(by: { shortestLink($0) < shortestLink($1) }) else {
            return nil
        }
        // A link needs two columns. One will do for nodes that show only their numbers, which is
        // the last size that is tried before the nodes lose their text altogether.
        let minLinkColumns = size == .number ? 1 : 2
        guard shortestLink(sideCount) >= minLinkColumns else { return nil }

        /// Returns the top left cells of `length` nodes that span a row from edge to edge.
        func edge(of length: Int, inRow row: Int) -> [Point] {
            (0..<length).map {
                Point(column: $0 * (region.startColumnCount - 1) / (length - 1), row: row)
            }
        }
        let rows = Region.evenly(sideCount + 2, over: region.startRowCount, prefersMargins: false)
        let top = edge(of: topCount(sideCount), inRow: rows[0])
        let bottom = edge(of: bottomCount(sideCount), inRow: rows[sideCount + 1])
        let sideRows = rows[1..<sideCount + 1]

        // Clockwise: the right half of the top, the right side, the bottom, the left side, and the
        // left half of the top.
        var topLeftCells = Array(top[(top.count / 2)...])
        topLeftCells += sideRows.map { Point(column: region.startColumnCount - 1, row: $0) }
        topLeftCells += bottom.reversed()
        topLeftCells += sideRows.reversed().map { Point(column: 0, row: $0) }
        topLeftCells += top[..<(top.count / 2)]
        self.init(size: size, positions: topLeftCells.map(region.middle(ofNodeWithTopLeft:)))
        isInRows = false  // The arrow keys go by direction here, and not row by row.
    }
}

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
    /// True if no cell lies between some node and the next.
    var hasTouchingNeighbors: Bool {
        positions.indices.contains { node in
            let next = area(of: (node + 1) % positions.count)
            return LinkRoute(from: area(of: node), to: next, bulge: 0, hasDots: true) == nil
        }
    }

    /// Creates a ring whose links are horizontal or vertical, clockwise from the middle of the top
    /// row; nil if some link would have no room.
    init?(rectangularRingIn region: Region) {
        let count = region.nodeCount
        let size = region.size
        // If the count is odd, the top row gets the extra node.
        func topCount(_ sideCount: Int) -> Int { (count + 1) / 2 - sideCount }
        /// Returns the length of the shortest link in columns; a cell is twice as high as wide.
        func shortestLink(_ sideCount: Int) -> Int {
            let across = (region.columns - 1) / (topCount(sideCount) - 1) - size.columns
            let down = (region.rows - 1) / (sideCount + 1) - size.rows
            return min(across, 2 * down)
        }

        // Choose the proportions that make the shortest link as long as possible.
        let sideCounts = 0..<max(0, count / 2 - 1)
        guard let sideCount = sideCounts.max(by: { shortestLink($0) < shortestLink($1) }),
            shortestLink(sideCount) >= min(2, size.columns - 1)
        else { return nil }

        func edge(of length: Int, inRow row: Int) -> [Point] {
            (0..<length).map { Point(column: $0 * (region.columns - 1) / (length - 1), row: row) }
        }
        let rows = Region.evenly(sideCount + 2, over: region.rows, hasMargins: false)
        let top = edge(of: topCount(sideCount), inRow: rows[0])
        let bottom = edge(of: count / 2 - sideCount, inRow: rows[sideCount + 1])
        let sideRows = rows[1..<sideCount + 1]

        // Clockwise: the right half of the top, the right side, the bottom, the left side, and the
        // left half of the top.
        var points = Array(top[(top.count / 2)...])
        points += sideRows.map { Point(column: region.columns - 1, row: $0) }
        points += bottom.reversed()
        points += sideRows.reversed().map { Point(column: 0, row: $0) }
        points += top[..<(top.count / 2)]
        self.init(size: size, positions: points.map(region.middle))
        isInRows = false
    }
}

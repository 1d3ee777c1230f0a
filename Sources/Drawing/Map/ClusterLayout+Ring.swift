/// A ring along the edges of a rectangle, where an ellipse has no room for its links.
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
        let (count, size) = (region.nodeCount, region.size)
        // The length of the shortest link with this many nodes on each side, between the corners.
        let shortestLink = { (sideCount: Int) in
            let across = (region.columns - 1) / ((count + 1) / 2 - sideCount - 1) - size.columns
            return min(across, 2 * ((region.rows - 1) / (sideCount + 1) - size.rows))
        }
        let choices = 0..<max(0, count / 2 - 1)
        guard let sideCount = choices.max(by: { shortestLink($0) < shortestLink($1) }),
            shortestLink(sideCount) >= min(2, size.columns - 1)
        else { return nil }
        let rows = Region.evenly(sideCount + 2, over: region.rows, hasMargins: false)
        let line = { (length: Int, row: Int) in
            (0..<length).map { Point(column: $0 * (region.columns - 1) / (length - 1), row: row) }
        }
        let top = line((count + 1) / 2 - sideCount, rows[0])
        let sideRows = rows[1..<sideCount + 1]
        var points = Array(top[(top.count / 2)...])
        points += sideRows.map { Point(column: region.columns - 1, row: $0) }
        points += line(count / 2 - sideCount, rows[sideCount + 1]).reversed()
        points += sideRows.reversed().map { Point(column: 0, row: $0) }
        points += top[..<(top.count / 2)]
        self.init(size: size, positions: points.map(region.middle))
        isInRows = false
    }
}

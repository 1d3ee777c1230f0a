/// The layout of the line topology: rows of alternating directions, so that neighbours stay next to
/// each other.
///
/// ```
/// n0───n1───n2
///           │
/// n5───n4───n3
/// ```
extension ClusterLayout.Region {
    /// Returns one row if nodes and links fit, or else as few rows as possible.
    ///
    /// Between rows that touch, the line turns beside the nodes, so those leave a column free on
    /// either side.
    func serpentine() -> [Point] {
        let hasLongLinks = size.hasValueSet && nodeCount > ClusterLayout.largestSmallCluster
        let gap = hasLongLinks ? ClusterLayout.messageColumns : ClusterLayout.shortestLineLink
        // The number of rows of nodes that fit with a free row between them.
        let spacedRows = (rows + size.rows) / (size.rows + 1)
        let fitsSpaced = rowCount(gap: size == .dot ? 1 : gap) <= spacedRows
        if fitsSpaced || size.rows > 1 || columns < 3 {
            return turning(inAtMost: size.rows > 1 ? rows : spacedRows, gap: gap)
        }

        // The rows may touch, so keep the outer columns free for the turns.
        var inner = self
        inner.columns -= 2
        return inner.turning(inAtMost: rows, gap: gap).map { $0.moved(.right) }
    }

    /// Returns the number of rows if nodes are `gap` columns apart.
    private func rowCount(gap: Int) -> Int {
        let nodesPerRow = (columns - 1) / (size.columns + gap) + 1
        return (nodeCount + nodesPerRow - 1) / nodesPerRow
    }

    /// Returns the nodes in at most `limit` rows, even if they are then less than `gap` apart.
    private func turning(inAtMost limit: Int, gap: Int) -> [Point] {
        let count = min(limit, rowCount(gap: gap))
        return inRows(of: (nodeCount + count - 1) / count, turning: true)
    }
}

extension ClusterLayout {
    /// The length of a link that another link can cross without hiding it.
    fileprivate static let shortestLineLink = 3

    /// False if wide nodes of a line leave their links too little room. Narrower nodes are better.
    var isLegibleLine: Bool {
        guard size.rows == 1, size.columns > 3, positions.count > 1,
            positions[0].row == positions[1].row
        else { return true }
        return positions[1].column - positions[0].column >= size.columns + Self.shortestLineLink
    }
}

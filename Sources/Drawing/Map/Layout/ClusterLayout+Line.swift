/// The layout of the line topology: rows of alternating directions, so that neighbours stay next to
/// each other.
///
/// ```
/// n0───n1───n2
///           │
/// n5───n4───n3
/// ```
///
/// A `Region` has the nodes' `size`. Its `columns` and `rows` count the cells at which a node's top
/// left corner may be.
extension ClusterLayout.Region {
    /// Returns the top left cells of the nodes, in as few rows as leave room for the links.
    func serpentine() -> [Point] {
        // Outside a small cluster, nodes that show their values need links on which messages can be
        // seen to move.
        let needsLongLinks = size.hasValueSet && nodeCount > ClusterLayout.largestSmallCluster
        let gap = needsLongLinks ? ClusterLayout.messageColumns : ClusterLayout.shortestLineLink

        // Tall nodes take as many rows as they need. The caller rejects them if they are too close.
        if size.rows > 1 { return turning(inAtMost: rows, gap: gap) }

        // If nodes are one row high, prefer a free row between their rows, for the line's turns.
        // Dots may move as close together as one column to make that possible.
        let maxSpacedRows = (rows + 1) / 2
        let leastGap = size == .dot ? 1 : gap
        if rowCount(gap: leastGap) <= maxSpacedRows {
            return turning(inAtMost: maxSpacedRows, gap: gap)
        }

        // The rows may have to touch. The line then turns beside the nodes, so keep the first and
        // the last column free. A region that is too narrow for that stays with spaced rows.
        guard columns > 2 else { return turning(inAtMost: maxSpacedRows, gap: gap) }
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
        let nodesPerRow = (nodeCount + count - 1) / count
        return inRows(of: nodesPerRow, turning: true)
    }
}

extension ClusterLayout {
    /// The least length of a link of the line: it stays visible even if another link crosses it.
    fileprivate static let shortestLineLink = 3

    /// False if the nodes of a line are one row high, wider than a short name such as `n10`, and
    /// closer than `shortestLineLink`. The caller then tries narrower nodes.
    var isLegibleLine: Bool {
        let shortNameColumns = 3
        guard size.rows == 1, size.columns > shortNameColumns else { return true }

        // The nodes of a row are evenly spaced, so the first link stands for all horizontal links.
        guard positions.count > 1, positions[0].row == positions[1].row else { return true }
        let linkLength = positions[1].column - positions[0].column - size.columns
        return linkLength >= Self.shortestLineLink
    }
}

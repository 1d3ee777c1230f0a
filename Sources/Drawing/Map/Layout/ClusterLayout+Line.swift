/// The layout of the line topology: rows of alternating directions, so that neighbours stay next to
/// each other.
///
/// ```
/// spaced rows         rows that touch
/// n0───n1───n2         n0───n1───n2╮
///           │         ╭n5───n4───n3╯
/// n5───n4───n3        ╰n6───n7───n8
/// ```
///
/// A `Region` has the nodes' `size`. Its `columns` and `rows` count the cells at which a node's top
/// left corner may be. A node may show a "value set", such as `{0-4}`, in a second row. A "dot" is
/// a node of a single cell.
extension ClusterLayout.Region {
    /// Returns the top left cells of the nodes, in as few rows as leave room for the links.
    func serpentine() -> [Point] {
        // Tall nodes take as many rows as they need. The caller rejects them if they are too close.
        if size.rows > 1 { return winding(inAtMost: rows) }

        // Nodes of one row first try spaced rows, which use every second row of the region.
        let maxSpacedRows = (rows + 1) / 2
        let isTooNarrowForSideTurns = columns <= 2
        if fits(inRows: maxSpacedRows) || isTooNarrowForSideTurns {
            return winding(inAtMost: maxSpacedRows)
        }

        // The rows may have to touch, as on the right of the picture above. Keep the first and the
        // last column free for the turns.
        var inner = self
        inner.columns -= 2
        return inner.winding(inAtMost: rows).map { $0.moved(.right) }
    }

    /// The columns that a link between two nodes of a row should have.
    ///
    /// Value sets and links compete for the width. A small cluster favours its value sets, and
    /// accepts short links. A larger cluster shows value sets only with links that are long enough
    /// to watch a message move.
    private var preferredGap: Int {
        let needsLongLinks = size.hasValueSet && nodeCount > ClusterLayout.largestSmallCluster
        return needsLongLinks ? ClusterLayout.messageColumns : ClusterLayout.shortestLineLink
    }

    /// Returns the nodes in rows, `preferredGap` apart. If that would take more than `limit` rows,
    /// the nodes move closer together instead.
    private func winding(inAtMost limit: Int) -> [Point] {
        let count = min(limit, rowCount(gap: preferredGap))
        let nodesPerRow = (nodeCount + count - 1) / count
        return inRows(of: nodesPerRow, turning: true)
    }

    /// Returns true if `limit` rows hold the nodes without moving them too close together. Dots
    /// may be as close as one column; other nodes need their `preferredGap`.
    private func fits(inRows limit: Int) -> Bool {
        let leastGap = size == .dot ? 1 : preferredGap
        return rowCount(gap: leastGap) <= limit
    }

    /// Returns the number of rows if nodes are `gap` columns apart.
    private func rowCount(gap: Int) -> Int {
        let nodesPerRow = (columns - 1) / (size.columns + gap) + 1
        return (nodeCount + nodesPerRow - 1) / nodesPerRow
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

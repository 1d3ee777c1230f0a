/// The layout of the line topology. The nodes form horizontal *runs* of alternating directions, so
/// that neighbours stay next to each other.
///
/// ```
/// spaced runs         runs that touch
/// n0───n1───n2         n0───n1───n2╮
///           │         ╭n5───n4───n3╯
/// n5───n4───n3        ╰n6───n7───n8
/// ```
///
/// A `Region` is the room for the nodes. Its `startColumnCount` and `startRowCount` count the
/// columns and rows of cells in which a node's top left corner may be.
extension ClusterLayout.Region {
    /// Returns the top left cells of the nodes, in as few runs as leave room for the links.
    func serpentine() -> [Point] {
        // There can be at most one run for each row of cells at which a node may start.
        let maxRuns = startRowCount

        // Tall nodes get as many runs as they need. The caller rejects them if they are too close.
        if nodeSize.rows > 1 { return winding(inAtMost: maxRuns) }

        // Nodes one cell high first try spaced runs, with a free row of cells between the runs.
        let maxSpacedRuns = (maxRuns + 1) / 2
        let isTooNarrowForSideTurns = startColumnCount <= 2
        if fits(inRuns: maxSpacedRuns) || isTooNarrowForSideTurns {
            return winding(inAtMost: maxSpacedRuns)
        }

        // The runs may have to touch, as on the right of the picture above. Keep the first and the
        // last column free for the turns.
        var inner = self
        inner.startColumnCount -= 2
        return inner.winding(inAtMost: maxRuns).map { $0.moved(.right) }
    }

    /// The columns that a link between two nodes of a run should have.
    ///
    /// In a large cluster, nodes that show a value set such as `{0-4}` need links on which a
    /// message can be seen to move.
    private var preferredGap: Int {
        let needsLongLinks =
            nodeSize.hasValueSet && nodeCount > ClusterLayout.maxSmallClusterNodeCount
        return needsLongLinks ? ClusterLayout.messageColumns : ClusterLayout.shortestLineLink
    }

    /// Returns the nodes spread over as few runs as have room for the `preferredGap`. If that would
    /// take more than `limit` runs, the nodes move closer together instead.
    private func winding(inAtMost limit: Int) -> [Point] {
        let usedRunCount = min(limit, runCount(gap: preferredGap))
        let nodesPerRun = (nodeCount + usedRunCount - 1) / usedRunCount
        return inRows(of: nodesPerRun, turning: true)
    }

    /// Returns true if `limit` runs hold the nodes without moving them too close together. Dots,
    /// nodes of a single cell, may be one column apart; other nodes need their `preferredGap`.
    private func fits(inRuns limit: Int) -> Bool {
        let leastGap = nodeSize == .dot ? 1 : preferredGap
        return runCount(gap: leastGap) <= limit
    }

    /// Returns the number of runs if nodes are `gap` columns apart.
    private func runCount(gap: Int) -> Int {
        // The first node starts in column 0, and each further node one `pitch` to the right.
        let lastStartColumn = startColumnCount - 1
        let pitch = nodeSize.columns + gap
        let nodesPerRun = 1 + lastStartColumn / pitch
        return (nodeCount + nodesPerRun - 1) / nodesPerRun
    }
}

extension ClusterLayout {
    /// The least length of a link of the line: it stays visible even if another link crosses it.
    fileprivate static let shortestLineLink = 3

    /// True if the links of a line are long enough; otherwise the caller tries narrower nodes. Tall
    /// nodes, and nodes no wider than a short name such as `n10`, pass with links of any length.
    var isLegibleLine: Bool {
        let shortNameColumns = 3
        guard nodeSize.rows == 1, nodeSize.columns > shortNameColumns else { return true }

        // The nodes of a run are evenly spaced, so the first link stands for all horizontal links.
        guard positions.count > 1, positions[0].row == positions[1].row else { return true }
        let linkLength = positions[1].column - positions[0].column - nodeSize.columns
        return linkLength >= Self.shortestLineLink
    }
}

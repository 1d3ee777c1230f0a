import Engine
import Platform

extension ClusterLayout {
    /// The room for nodes of one size in a picture. It spreads them as a grid, a line, a tree, a
    /// star or a circle, and leaves it to the caller to check that they do not overlap.
    ///
    /// The shapes are computed as the nodes' top left cells, which `positions(of:)` converts to
    /// middle cells.
    struct Region {
        let nodeCount: Int
        let nodeSize: NodeSize
        /// The number of columns in which a node can start and still be inside the picture.
        private(set) var startColumnCount: Int
        /// The number of rows in which a node can start: 8 for nodes of 3 rows in a picture of 10.
        let startRowCount: Int
        /// True if a few nodes should keep a margin from the picture's edges (see `evenly`); false
        /// to spread them from edge to edge.
        var prefersMargins = true
        /// True to leave rows below the leaves of a tree, for labels that stand for links: `→n6`.
        var hasLabels = false

        /// Creates the region; nil if the area has no room for a single node.
        init?(nodeCount: Int, size: NodeSize, area: Rect) {
            self.nodeCount = nodeCount
            self.nodeSize = size
            startColumnCount = area.columns - size.columns + 1
            startRowCount = area.rows - size.rows + 1
            if startColumnCount < 1 || startRowCount < 1 { return nil }
        }

        func positions(of outline: ClusterTopology.Outline) -> [Point] {
            let points =
                switch outline {
                case .square: inRows(of: ClusterTopology.gridSide(nodeCount: nodeCount))
                case .line: serpentine()
                case .tree(let arity): tree(arity: arity)
                case .star: [center] + ellipse(of: nodeCount - 1)
                case .circle, .free: nodeCount == 1 ? [center] : ellipse(of: nodeCount)
                }
            return points.map(middle(ofNodeWithTopLeft:))
        }

        func middle(ofNodeWithTopLeft corner: Point) -> Point {
            Point(column: corner.column + nodeSize.columns / 2, row: corner.row + nodeSize.rows / 2)
        }

        private var center: Point { Point(column: startColumnCount / 2, row: startRowCount / 2) }

        /// Returns points on an ellipse, the first one at the top, clockwise.
        private func ellipse(of count: Int) -> [Point] {
            let radiusAcross = Double(startColumnCount - 1) / 2
            let radiusDown = Double(startRowCount - 1) / 2
            return (0..<count).map { index in
                let angle = 2 * Double.pi * Double(index) / Double(count)
                return Point(
                    column: Int((radiusAcross + radiusAcross * sin(angle)).rounded()),
                    row: Int((radiusDown - radiusDown * cos(angle)).rounded()))
            }
        }

        /// Returns rows of `length` nodes, left to right; with `turning`, every second row goes
        /// right to left.
        private func inRows(of length: Int, turning: Bool = false) -> [Point] {
            let rowCount = (nodeCount + length - 1) / length
            let across = startColumns(forRowOf: length)
            let down = startRows(count: rowCount, turning: turning)
            return (0..<nodeCount).map { index in
                let (row, position) = index.quotientAndRemainder(dividingBy: length)
                let isTurned = turning && row % 2 == 1
                return Point(
                    column: across[isTurned ? length - 1 - position : position], row: down[row])
            }
        }

        private func startColumns(forRowOf length: Int) -> [Int] {
            // One or two nodes keep their margins even if the region prefers none.
            Self.evenly(
                length, over: startColumnCount, prefersMargins: prefersMargins || length <= 2)
        }

        /// Returns the rows of cells in which `count` rows of nodes start.
        private func startRows(count: Int, turning: Bool) -> [Int] {
            // A turning line needs cells between its rows for the turns. With fewer than three
            // cells for each row of nodes, it takes them from the margins.
            let isTightLine = turning && startRowCount < 3 * count
            return Self.evenly(
                count, over: startRowCount, prefersMargins: prefersMargins && !isTightLine)
        }

        private static let maxCountWithMargins = 3

        /// Returns `count` evenly spaced positions in `0..<length`. With `prefersMargins`, up to
        /// three positions keep a margin at both ends; more than three get none.
        ///
        /// ```
        /// ···●····●···   2 in 12 cells, with margins
        /// ·●··●··●··●·   4 in 12 cells: steps are whole and equal, and the rest is at the ends
        /// ```
        static func evenly(_ count: Int, over length: Int, prefersMargins: Bool = true) -> [Int] {
            // With too few cells, some positions share a cell.
            guard length >= count else { return (0..<count).map { $0 * length / count } }

            // A margin is half of the cells that each position has to itself.
            let keepsMargins = prefersMargins && count <= maxCountWithMargins
            let margin = keepsMargins ? length / (2 * max(1, count)) : 0
            let step = max(0, length - 1 - 2 * margin) / max(1, count - 1)

            let span = step * (count - 1)
            let start = (length - 1 - span) / 2
            return (0..<count).map { start + $0 * step }
        }
    }
}

// MARK: Lines

extension ClusterLayout.Region {
    /// The least length of a link of the line: it stays visible even if another link crosses it.
    static let shortestLineLink = 3

    /// Returns the top left cells of a line's nodes. They form horizontal *runs* of alternating
    /// directions, so that neighbours stay next to each other, in as few runs as leave room for the
    /// links.
    ///
    /// ```
    /// spaced runs         runs that touch
    /// n0───n1───n2         n0───n1───n2╮
    ///           │         ╭n5───n4───n3╯
    /// n5───n4───n3        ╰n6───n7───n8
    /// ```
    private func serpentine() -> [Point] {
        let maxRuns = startRowCount

        // Tall nodes get as many runs as they need. The caller rejects them if they are too close.
        if nodeSize.rows > 1 { return winding(inAtMost: maxRuns) }

        // Nodes one cell high first try spaced runs, with a free row of cells between the runs.
        let maxSpacedRuns = (maxRuns + 1) / 2
        let isTooNarrowForSideTurns = startColumnCount <= 2
        if fits(inRuns: maxSpacedRuns) || isTooNarrowForSideTurns {
            return winding(inAtMost: maxSpacedRuns)
        }

        // The runs may have to touch, as on the right above. Keep the first and the last column
        // free for the turns.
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
        return needsLongLinks ? ClusterLayout.messageColumns : Self.shortestLineLink
    }

    /// Returns the nodes spread over as few runs as have room for the `preferredGap`. If that would
    /// take more than `limit` runs, the nodes move closer together instead.
    private func winding(inAtMost limit: Int) -> [Point] {
        let usedRunCount = min(limit, runCount(gap: preferredGap))
        let nodesPerRun = (nodeCount + usedRunCount - 1) / usedRunCount
        return inRows(of: nodesPerRun, turning: true)
    }

    /// Returns true if `limit` runs hold the nodes without moving them too close together. Dots may
    /// be one column apart; other nodes need their `preferredGap`.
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

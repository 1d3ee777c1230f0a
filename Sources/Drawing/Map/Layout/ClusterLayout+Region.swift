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
        /// The numbers of columns and rows in which a node can start and still be inside the
        /// picture. For nodes of 3 rows in a picture of 10, `rows` is 8.
        var startColumnCount: Int
        let startRowCount: Int
        /// True if up to three rows or columns of nodes keep a distance from the picture's edges;
        /// false to spread them from edge to edge.
        var prefersMargins = true
        /// True to leave rows below the leaves of a tree, for labels that stand for links: `→n6`.
        var hasLabels = false

        /// Nil if the area has no room for a single node.
        init?(nodeCount: Int, size: NodeSize, area: Rect) {
            self.nodeCount = nodeCount
            self.nodeSize = size
            startColumnCount = area.columns - size.columns + 1
            startRowCount = area.rows - size.rows + 1
            if startColumnCount < 1 || startRowCount < 1 { return nil }
        }

        /// Returns the middle cells of all nodes.
        func positions(of outline: Overlay.Outline) -> [Point] {
            let points =
                switch outline {
                case .square: inRows(of: Overlay.gridSide(nodeCount: nodeCount))
                case .line: serpentine()
                case .tree(let arity): tree(arity: arity)
                case .star: [center] + ellipse(of: nodeCount - 1)
                case .circle, .free: nodeCount == 1 ? [center] : ellipse(of: nodeCount)
                }
            return points.map(middle)
        }

        /// Returns the middle cell of a node whose top left cell is `corner`.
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
        func inRows(of length: Int, turning: Bool = false) -> [Point] {
            // One or two nodes in a row always keep their margins.
            let hasSideMargins = prefersMargins || length <= 2
            let across = Self.evenly(length, over: startColumnCount, hasMargins: hasSideMargins)

            // A turning line needs cells between its rows for the turns. It gives up the margins
            // above and below unless there are three cells for each row of nodes.
            let rowCount = (nodeCount + length - 1) / length
            let isTightLine = turning && startRowCount < 3 * rowCount
            let down = Self.evenly(
                rowCount, over: startRowCount, hasMargins: prefersMargins && !isTightLine)

            return (0..<nodeCount).map { index in
                let (row, position) = index.quotientAndRemainder(dividingBy: length)
                let isTurned = turning && row % 2 == 1
                return Point(
                    column: across[isTurned ? length - 1 - position : position], row: down[row])
            }
        }

        /// The largest number of positions that keep a margin; more extend to the ends.
        private static let maxCountWithMargins = 3

        /// Returns `count` evenly spaced positions in `0..<length`.
        ///
        /// ```
        /// ···●····●···   2 in 12 cells, with margins
        /// ·●··●··●··●·   4 in 12 cells: steps are whole and equal, and the rest is at the ends
        /// ```
        static func evenly(_ count: Int, over length: Int, hasMargins: Bool = true) -> [Int] {
            // With too few cells, some positions share a cell.
            guard length >= count else { return (0..<count).map { $0 * length / count } }

            // A margin is half of the cells that each position has to itself.
            let keepsMargins = hasMargins && count <= maxCountWithMargins
            let margin = keepsMargins ? length / (2 * max(1, count)) : 0
            let step = max(0, length - 1 - 2 * margin) / max(1, count - 1)

            let span = step * (count - 1)
            let start = (length - 1 - span) / 2
            return (0..<count).map { start + $0 * step }
        }
    }
}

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
        var startColumnCount: Int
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
            return points.map(middle(ofNodeWithTopLeft:))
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

        /// Returns the columns in which the `length` nodes of a row start.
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

import Engine
import Platform

extension ClusterLayout {
    /// The geometry of the fixed outlines: it spreads nodes of one size over a picture as a grid, a
    /// line, a tree, a star or a circle. It does not check that they fit; `outlining` does.
    ///
    /// `columns` and `rows` count the cells in which a node's top left corner may be, so that the
    /// node stays inside the picture. The shapes are computed as such corners, and
    /// `positions(of:)` converts them to middle cells.
    struct Region {
        let nodeCount: Int
        let size: NodeSize
        var columns: Int
        let rows: Int
        /// False to spread even a few rows of nodes from edge to edge.
        var hasMargins = true
        /// True to leave rows for labels below the leaves of a tree.
        var hasLabels = false

        /// Nil if the area has no room for a single node.
        init?(nodeCount: Int, size: NodeSize, area: Rect) {
            self.nodeCount = nodeCount
            self.size = size
            columns = area.columns - size.columns + 1
            rows = area.rows - size.rows + 1
            if columns < 1 || rows < 1 { return nil }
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
        func middle(of corner: Point) -> Point {
            Point(column: corner.column + size.columns / 2, row: corner.row + size.rows / 2)
        }

        private var center: Point { Point(column: columns / 2, row: rows / 2) }

        /// Returns points on an ellipse, the first one at the top, clockwise.
        private func ellipse(of count: Int) -> [Point] {
            let radiusAcross = Double(columns - 1) / 2
            let radiusDown = Double(rows - 1) / 2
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
            let across = Self.evenly(length, over: columns, hasMargins: hasMargins || length < 3)
            let rowCount = (nodeCount + length - 1) / length
            let down = Self.evenly(
                rowCount, over: rows, hasMargins: hasMargins && (!turning || rows >= 3 * rowCount))
            return (0..<nodeCount).map { index in
                let (row, position) = index.quotientAndRemainder(dividingBy: length)
                let isTurned = turning && row % 2 == 1
                return Point(
                    column: across[isTurned ? length - 1 - position : position], row: down[row])
            }
        }

        /// Returns `count` positions in `length` cells, evenly spaced if there are enough cells. Up
        /// to three positions keep a margin; more extend to the ends.
        static func evenly(_ count: Int, over length: Int, hasMargins: Bool = true) -> [Int] {
            guard length >= count else { return (0..<count).map { $0 * length / count } }
            let margin = count <= 3 && hasMargins ? length / (2 * max(1, count)) : 0
            let step = max(0, length - 1 - 2 * margin) / max(1, count - 1)
            let start = (length - 1 - step * (count - 1)) / 2
            return (0..<count).map { start + $0 * step }
        }
    }
}

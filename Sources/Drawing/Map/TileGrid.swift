import Engine

/// A square tiling in which each node of a large cluster has an area of about the same size. The
/// nodes are in rows, as in a grid.
struct TileGrid: Territory {
    let nodeCount: Int
    /// The number of nodes in a row.
    let side: Int
    let columns: Int
    let rows: Int

    init(nodeCount: Int, columns: Int, rows: Int) {
        (self.nodeCount, self.columns, self.rows) = (nodeCount, columns, rows)
        side = Overlay.gridSide(nodeCount: nodeCount)
    }

    /// The number of rows of nodes.
    var sideRows: Int { (nodeCount + side - 1) / side }

    func nodes(in cell: Point) -> [Range<Int>] {
        let across = Self.nodes(at: cell.column, of: columns, count: side)
        return Self.nodes(at: cell.row, of: rows, count: sideRows).compactMap { row in
            let first = row * side + across.lowerBound
            return first < nodeCount ? first..<min(first + across.count, nodeCount) : nil
        }
    }

    func owner(of cell: Point) -> Int? {
        guard cell.column < columns, cell.row < rows else { return nil }
        let row = Self.nodes(at: cell.row, of: rows, count: sideRows).upperBound
        let index = row * side + Self.nodes(at: cell.column, of: columns, count: side).lowerBound
        return index < nodeCount ? index : nil
    }

    private static func nodes(at position: Int, of length: Int, count: Int) -> ClosedRange<Int> {
        let first = position * count / length
        return first...max(first, ((position + 1) * count - 1) / length)
    }

    func middle(of node: Int) -> Point {
        let (row, column) = node.quotientAndRemainder(dividingBy: side)
        return Point(
            column: (2 * column + 1) * columns / (2 * side),
            row: (2 * row + 1) * rows / (2 * sideRows))
    }
}

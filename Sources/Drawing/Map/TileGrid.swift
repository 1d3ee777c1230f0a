import Engine

/// A square tiling in which each node of a large cluster has an area of about the same size. The
/// nodes are in rows, as in a grid.
struct TileGrid {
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

    /// Returns the columns of nodes in a column of cells.
    func nodeColumns(at column: Int) -> ClosedRange<Int> {
        Self.nodes(at: column, of: columns, count: side)
    }

    /// Returns the rows of nodes in a row of cells.
    func nodeRows(at row: Int) -> ClosedRange<Int> {
        Self.nodes(at: row, of: rows, count: sideRows)
    }

    private static func nodes(at position: Int, of length: Int, count: Int) -> ClosedRange<Int> {
        let first = position * count / length
        return first...max(first, ((position + 1) * count - 1) / length)
    }

    /// Returns the middle cell of a node's area.
    func middle(of node: Int) -> Point {
        let (row, column) = node.quotientAndRemainder(dividingBy: side)
        return Point(
            column: (2 * column + 1) * columns / (2 * side),
            row: (2 * row + 1) * rows / (2 * sideRows))
    }
}

import Engine

/// A square tiling in which each node of a large cluster has an area of about the same size. The
/// nodes are in rows, as in a grid. It is the `Territory` for a cluster that is too large for
/// names, unless `TreeLevels` shows it as a tree.
///
/// For example, 400 nodes form 20 rows of 20. In a picture of 60 by 10 cells, each node is three
/// cells wide, and two rows of nodes share each row of cells.
struct TileGrid: Territory {
    let nodeCount: Int
    /// The number of nodes in a row.
    let side: Int
    /// The size of the picture in cells.
    let columns: Int
    let rows: Int

    init(nodeCount: Int, columns: Int, rows: Int) {
        self.nodeCount = nodeCount
        self.columns = columns
        self.rows = rows
        side = Overlay.gridSide(nodeCount: nodeCount)
    }

    /// The number of rows of nodes.
    var sideRows: Int { (nodeCount + side - 1) / side }

    /// Returns the nodes in a cell, as a range for each row of nodes.
    func nodes(in cell: Point) -> [Range<Int>] {
        let across = Self.gridLines(at: cell.column, of: columns, count: side)
        return Self.gridLines(at: cell.row, of: rows, count: sideRows).compactMap { row in
            let first = row * side + across.lowerBound
            return first < nodeCount ? first..<min(first + across.count, nodeCount) : nil
        }
    }

    /// Returns the bottom left node of a cell; nil if there is none.
    func owner(of cell: Point) -> Int? {
        guard cell.column < columns, cell.row < rows else { return nil }
        let row = Self.gridLines(at: cell.row, of: rows, count: sideRows).upperBound
        let index =
            row * side + Self.gridLines(at: cell.column, of: columns, count: side).lowerBound
        return index < nodeCount ? index : nil
    }

    /// Returns the columns (or rows) of nodes that lie at `position`, if `count` of them are spread
    /// over `length` cells.
    private static func gridLines(at position: Int, of length: Int, count: Int) -> ClosedRange<Int>
    {
        let first = position * count / length
        return first...max(first, ((position + 1) * count - 1) / length)
    }

    /// Returns the middle cell of a node's tile.
    func middle(of node: Int) -> Point {
        let (row, column) = node.quotientAndRemainder(dividingBy: side)
        return Point(
            column: (2 * column + 1) * columns / (2 * side),
            row: (2 * row + 1) * rows / (2 * sideRows))
    }
}

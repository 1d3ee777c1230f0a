import Engine

/// The division of a picture into a tile of about the same size for each node. The nodes are in
/// rows, as in a square grid. It is the `Territory` of any topology but a tree.
///
/// For example, 400 nodes form 20 rows of 20. In a picture of 60 by 10 cells, each node is three
/// cells wide, and two rows of nodes share each row of cells.
struct TileGrid: Territory, Equatable {
    let nodeCount: Int
    /// The number of nodes in a row.
    let nodeColumns: Int
    /// The cells that the tiles cover, which begin in the picture's top row.
    let area: Rect

    private var columns: Int { area.columns }
    private var rows: Int { area.rows }

    /// Divides a picture of this size or, if `isSquare`, a part in its middle that looks square.
    init(nodeCount: Int, columns: Int, rows: Int, isSquare: Bool = false) {
        self.nodeCount = nodeCount
        nodeColumns = ClusterTopology.gridSide(nodeCount: nodeCount)

        var width = columns
        if isSquare {
            // A cell is twice as high as wide. If possible, all tiles get the same width.
            let tileColumns = min(columns / nodeColumns, (2 * rows + nodeColumns / 2) / nodeColumns)
            width = tileColumns > 0 ? tileColumns * nodeColumns : min(columns, 2 * rows)
        }
        area = Rect(column: (columns - width) / 2, columns: width, rows: rows)
    }

    /// The number of rows of nodes. The last row may be incomplete.
    var nodeRows: Int { (nodeCount + nodeColumns - 1) / nodeColumns }

    func nodes(in cell: Point) -> [Range<Int>] {
        guard area.contains(cell) else { return [] }
        let across = Self.indices(
            inCell: cell.column - area.column, of: columns, itemCount: nodeColumns)
        let down = Self.indices(inCell: cell.row, of: rows, itemCount: nodeRows)
        return down.compactMap { row in
            let first = row * nodeColumns + across.lowerBound
            guard first < nodeCount else { return nil }
            return first..<min(first + across.count, nodeCount)
        }
    }

    /// Returns the node that decides on which side of a partition a cell lies, which is the cell's
    /// bottom left node; nil if there is none.
    func owner(of cell: Point) -> Int? {
        guard area.contains(cell) else { return nil }
        let across = Self.indices(
            inCell: cell.column - area.column, of: columns, itemCount: nodeColumns)
        let down = Self.indices(inCell: cell.row, of: rows, itemCount: nodeRows)
        let node = down.upperBound * nodeColumns + across.lowerBound
        return node < nodeCount ? node : nil
    }

    /// Spreads `itemCount` items (columns or rows of nodes) evenly over a line of `cellCount`
    /// cells, and returns the items that overlap one cell. With 5 items in 2 cells, cell 0 has
    /// `0...2`, and cell 1 has `2...4`.
    static func indices(inCell cell: Int, of cellCount: Int, itemCount: Int) -> ClosedRange<Int> {
        let first = cell * itemCount / cellCount
        let last = ((cell + 1) * itemCount - 1) / cellCount
        return first...max(first, last)
    }

    func middle(of node: Int) -> Point {
        let (row, column) = node.quotientAndRemainder(dividingBy: nodeColumns)
        // The middle is `column + ½` tiles from the left. Doubling keeps the arithmetic whole.
        return Point(
            column: area.column + (2 * column + 1) * columns / (2 * nodeColumns),
            row: (2 * row + 1) * rows / (2 * nodeRows))
    }
}

/// The division of a picture among the nodes of a cluster that is too large for names and links.
/// A node may have several cells, or share a cell with other nodes.
protocol Territory {
    /// Returns the middle cell of a node's area.
    func middle(of node: Int) -> Point

    /// Returns the nodes in a cell, the upper ones first; empty for a cell between the nodes.
    func nodes(in cell: Point) -> [Range<Int>]

    /// Returns a node whose side of a partition a cell belongs to; nil if it belongs to none.
    func owner(of cell: Point) -> Int?
}

extension ClusterLayout {
    /// Returns the areas of the nodes if the layout is a territory in a picture of this size.
    func territory(in bounds: Rect) -> any Territory {
        if let levels { return levels }
        return TileGrid(
            nodeCount: positions.count, columns: bounds.columns, rows: hopBar?.row ?? bounds.rows)
    }
}

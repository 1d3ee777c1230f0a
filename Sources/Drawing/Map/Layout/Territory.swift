/// The division of a picture among the nodes of a cluster that is too large for names and links.
/// A node may have several cells, or share a cell with other nodes.
///
/// `TileGrid` and `TreeLevels` are the two kinds, and `TerritoryPicture` draws them. Nodes are
/// given by their indices.
protocol Territory: Sendable {
    /// Returns the middle cell of a node's area.
    func middle(of node: Int) -> Point

    /// Returns the nodes in a cell; empty for a cell between the nodes.
    ///
    /// A cell can cover parts of several rows of a grid, or of several levels of a tree. The result
    /// has one range of consecutive nodes for each of these, from the top down.
    func nodes(in cell: Point) -> [Range<Int>]

    /// Returns the node to which a cell belongs when the line of a partition is drawn: the cell is
    /// on that node's side. A cell that shows no node can have an owner too. Nil if the cell is on
    /// neither side.
    func owner(of cell: Point) -> Int?
}

/// A territory together with a table of the nodes in each cell, which is cached between frames.
struct TerritoryMap: Sendable {
    let territory: any Territory
    let nodes: CellMap<[Range<Int>]>

    private struct Key: Equatable {
        /// The territory of a tree; nil for a `TileGrid`, which the other two fields determine.
        let levels: TreeLevels?
        let nodeCount: Int
        let area: Rect
    }

    private static let cache = Cache<Key, TerritoryMap>()

    /// Creates the map for a layout that is a territory in a picture of this size.
    init(_ layout: ClusterLayout, in bounds: Rect) {
        // The territory ends above the `HopBar`, a chart below the nodes, if there is one.
        let area = bounds.topRows(layout.hopBarArea?.row ?? bounds.rows)
        let key = Key(levels: layout.levels, nodeCount: layout.positions.count, area: area)
        self = Self.cache.value(for: key) {
            if let levels = key.levels { return TerritoryMap(of: levels, in: area) }
            let tiles = TileGrid(nodeCount: key.nodeCount, columns: area.columns, rows: area.rows)
            return TerritoryMap(of: tiles, in: area)
        }
    }

    private init(of territory: some Territory, in area: Rect) {
        self.territory = territory
        var nodes = CellMap<[Range<Int>]>([], columns: area.columns, rows: area.rows)
        for row in area.rowRange {
            for column in area.columnRange {
                nodes[column, row] = territory.nodes(in: Point(column: column, row: row))
            }
        }
        self.nodes = nodes
    }
}

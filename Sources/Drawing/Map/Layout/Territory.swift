/// The division of a picture among the nodes of a cluster that is too large for names and links.
/// A node may have several cells, or share a cell with other nodes.
///
/// `TileGrid` and `HopLevels` are the two kinds, and `TerritoryPicture` draws them. Nodes are
/// given by their indices.
protocol Territory: Sendable {
    func middle(of node: Int) -> Point

    /// Returns the nodes in a cell; empty for a cell between the nodes.
    ///
    /// The result has ranges of consecutive nodes: in a grid, one for each row of nodes that the
    /// cell covers, from the top down.
    func nodes(in cell: Point) -> [Range<Int>]
}

/// A territory together with a table of the nodes in each cell, which is cached between frames.
struct TerritoryMap: Sendable {
    let territory: any Territory
    let nodes: CellMap<[Range<Int>]>

    private struct Key: Equatable {
        let levels: HopLevels?
        let tiles: TileGrid
        let area: Rect
    }

    private static let cache = Cache<Key, TerritoryMap>()

    /// Creates the map for a layout that is a territory in a picture of this size.
    init(_ layout: ClusterLayout, in area: Rect) {
        let key = Key(levels: layout.levels, tiles: layout.tiles(in: area), area: area)
        self = Self.cache.value(for: key) {
            if let levels = key.levels { return TerritoryMap(of: levels, in: area) }
            return TerritoryMap(of: key.tiles, in: area)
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

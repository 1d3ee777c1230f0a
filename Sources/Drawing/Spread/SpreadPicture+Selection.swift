package import Engine

/// Finding nodes with the mouse and the arrow keys. Both methods take the `area` and the `scale`
/// with which the picture was drawn.
extension SpreadPicture {
    /// Returns the node at or beside a cell of the screen; nil if there is none.
    package func node(at point: Point, in area: Rect, scale: HopScale) -> NodeID? {
        guard area.contains(point) else { return nil }
        let geometry = geometry(in: area, scale: scale)
        let cell = Point(column: point.column - area.column, row: point.row - area.row)

        let places = places(in: geometry) + waitingPlaces(in: geometry)
        let place =
            places.first { $0.area.contains(cell) }
            ?? places.first { $0.area.inset(columns: -1).contains(cell) }
        return place?.node
    }

    /// Returns the next node in a direction; `node` itself if there is none.
    ///
    /// Up leads to the parent, and down to a child, or else to the nearest node of the next hop.
    /// The waiting nodes, which are not in the tree yet, count as a column to the right of all
    /// rows.
    package func neighbor(
        of node: NodeID, toward direction: Direction, in area: Rect, scale: HopScale
    ) -> NodeID {
        let waiting = (0..<tree.nodeCount).lazy.map(NodeID.init).filter { tree.hop(of: $0) == nil }
        guard let hop = tree.hop(of: node) else {
            return switch direction {
            case .left: tree.origin
            case .up: waiting.last { $0 < node } ?? node
            case .down, .right: waiting.first { $0 > node } ?? node
            }
        }

        let layout = geometry(in: area, scale: scale).layout
        // Without a layout, the nodes of a hop are ordered by their numbers.
        let column = { (node: NodeID) in layout?.places[node.index]?.column ?? node.index }
        let nearest = { (nodes: [NodeID]) in
            nodes.min { abs(column($0) - column(node)) < abs(column($1) - column(node)) }
        }

        let row = tree.hops[hop].nodes
        let below = tree.hops.dropFirst(hop + 1).first?.nodes ?? []
        let next: NodeID? =
            switch direction {
            case .up: tree.parent(of: node)
            case .down: nearest(below.filter { tree.parent(of: $0) == node }) ?? nearest(below)
            case .left: nearest(row.filter { column($0) < column(node) })
            case .right: nearest(row.filter { column($0) > column(node) }) ?? waiting.first
            }
        return next ?? node
    }
}

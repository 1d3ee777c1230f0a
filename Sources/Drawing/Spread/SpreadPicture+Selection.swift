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
        if let hit = places.first(where: { $0.area.contains(cell) }) { return hit.node }

        // A negative inset widens each place by a column on both sides.
        return places.first { $0.area.inset(columns: -1).contains(cell) }?.node
    }

    /// Returns the next node in a direction; `node` itself if there is none.
    ///
    /// In the tree, up leads to the parent, and down to the nearest child, or else to the nearest
    /// node of the next hop. Right leads from the end of a row to the first waiting node. Among the
    /// waiting nodes, the keys move in the order of the node numbers, and left leads to the origin.
    package func neighbor(
        of node: NodeID, toward direction: Direction, in area: Rect, scale: HopScale
    ) -> NodeID {
        let waiting = (0..<treeSoFar.nodeCount).lazy.map(NodeID.init).filter {
            !treeSoFar.contains($0)
        }
        guard let hop = treeSoFar.hop(of: node) else {
            return switch direction {
            case .left: treeSoFar.origin
            case .up: waiting.last { $0 < node } ?? node
            case .down, .right: waiting.first { $0 > node } ?? node
            }
        }

        // If the picture is too small for a tree, it has no layout, and the number of a node takes
        // the place of its column.
        let layout = geometry(in: area, scale: scale).layout
        func column(_ node: NodeID) -> Int { layout?.places[node.index]?.column ?? node.index }
        func nearest(_ nodes: [NodeID]) -> NodeID? {
            nodes.min { abs(column($0) - column(node)) < abs(column($1) - column(node)) }
        }

        let row = treeSoFar.hops[hop].nodes
        let below = hop + 1 < treeSoFar.hops.count ? treeSoFar.hops[hop + 1].nodes : []
        let next: NodeID? =
            switch direction {
            case .up: treeSoFar.parent(of: node)
            case .down: nearest(below.filter { treeSoFar.parent(of: $0) == node }) ?? nearest(below)
            case .left: nearest(row.filter { column($0) < column(node) })
            case .right: nearest(row.filter { column($0) > column(node) }) ?? waiting.first
            }
        return next ?? node
    }
}

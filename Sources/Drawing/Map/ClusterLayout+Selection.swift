package import Engine

/// Finding nodes with the mouse and the arrow keys.
extension ClusterLayout {
    /// Returns the nearest node whose cells are at most `reach` from `point`; nil if there is none.
    package func node(near point: Point, reach: (columns: Int, rows: Int)) -> NodeID? {
        // In the band of a level, a node can have many cells besides its position.
        if let owner = levels?.nodes(in: point).last?.first { return NodeID(owner) }

        let distances = positions.indices.map { node in
            let nearest = area(of: node).nearest(to: point)
            let (columns, rows) = (abs(nearest.column - point.column), abs(nearest.row - point.row))
            return (node: node, columns: columns, rows: rows)
        }
        let near = distances.filter { $0.columns <= reach.columns && $0.rows <= reach.rows }
        return near.min { ($0.rows, $0.columns) < ($1.rows, $1.columns) }.map { NodeID($0.node) }
    }

    /// Returns the nearest node in a direction; `node` itself if there is none.
    ///
    /// If the nodes are in rows, the nearest row comes first. Otherwise nodes within 45° of the
    /// direction do, which makes a Yao graph, in which every node can be reached.
    package func neighbor(of node: NodeID, toward direction: Direction) -> NodeID {
        let from = positions[node.index]
        var nearest = node
        var shortest = (Int.max, Int.max)
        for (index, point) in positions.enumerated() {
            let (right, down) = (point.column - from.column, 2 * (point.row - from.row))
            let (along, across) =
                switch direction {
                case .up: (-down, abs(right))
                case .down: (down, abs(right))
                case .left: (-right, abs(down))
                case .right: (right, abs(down))
                }
            let rank =
                isInRows ? (abs(down), abs(right)) : (across <= along ? 0 : 1, along + across)
            guard along > 0 && rank < shortest else { continue }
            (nearest, shortest) = (NodeID(index), rank)
        }
        return nearest
    }
}

package import Engine

/// Finding nodes with the mouse and the arrow keys.
extension ClusterLayout {
    /// Returns the nearest node whose cells are at most `reach` from `point`; nil if there is none.
    package func node(near point: Point, reach: (columns: Int, rows: Int)) -> NodeID? {
        // The levels of a large tree know the nodes in a cell. Of several, take the first.
        if let node = levels?.nodes(in: point).first?.first { return NodeID(node) }

        let distances = positions.indices.map { node in
            let nearest = area(of: node).nearest(to: point)
            let columns = abs(nearest.column - point.column)
            let rows = abs(nearest.row - point.row)
            return (node: node, columns: columns, rows: rows)
        }
        let near = distances.filter { $0.columns <= reach.columns && $0.rows <= reach.rows }
        return near.min { ($0.rows, $0.columns) < ($1.rows, $1.columns) }.map { NodeID($0.node) }
    }

    /// Returns the nearest node in a direction; `node` itself if there is none.
    ///
    /// If the nodes are in rows, the nearest row comes first. Otherwise, nodes within 45° of the
    /// direction come first.
    package func neighbor(of node: NodeID, toward direction: Direction) -> NodeID {
        let from = positions[node.index]
        var nearest = node
        var bestRank = (Int.max, Int.max)
        for (index, point) in positions.enumerated() {
            // Distances are in columns; a cell is twice as high as wide.
            let right = point.column - from.column
            let down = 2 * (point.row - from.row)
            // The distance in the wanted direction, and the distance to the side of it.
            let (along, across) =
                switch direction {
                case .up: (-down, abs(right))
                case .down: (down, abs(right))
                case .left: (-right, abs(down))
                case .right: (right, abs(down))
                }
            guard along > 0 else { continue }

            let rank: (Int, Int)
            if isInRows {
                rank = (abs(down), abs(right))
            } else {
                let isWithin45Degrees = across <= along
                rank = (isWithin45Degrees ? 0 : 1, along + across)
            }
            if rank < bestRank {
                nearest = NodeID(index)
                bestRank = rank
            }
        }
        return nearest
    }
}

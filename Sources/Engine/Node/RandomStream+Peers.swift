extension RandomStream {
    /// Returns `count` different nodes other than `node`, drawn uniformly, or all of them if there
    /// are fewer.
    ///
    /// Floyd's sampling (Bentley and Floyd, "A sample of brilliance", 1987) over the n-1 others.
    mutating func peers(count: Int, of node: NodeID, nodeCount: Int) -> [NodeID] {
        let otherCount = nodeCount - 1

        // `taken` repeats the contents of `chosen` for fast look-ups. For small counts it stays
        // empty, because searching the array is faster than building a set.
        let maxCountWithoutSet = 64
        let usesSet = count > maxCountWithoutSet
        var taken = NodeSet()
        var chosen: [NodeID] = []

        // The loop numbers the other nodes 0..<otherCount. Each turn draws a number up to `limit`.
        // If that number is taken, it chooses `limit` itself, which no earlier turn could draw.
        for limit in max(0, otherCount - count)..<otherCount {
            let draw = NodeID(integer(below: limit + 1))
            let isTaken = usesSet ? taken.contains(draw) : chosen.contains(draw)
            let choice = isTaken ? NodeID(limit) : draw
            chosen.append(choice)
            if usesSet { taken.insert(choice) }
        }

        // The numbers count only the other nodes, so those from `node` on move up by one.
        return chosen.map { $0 < node ? $0 : NodeID($0.index + 1) }
    }
}

/// Random peers among a node's neighbours, which may include the node itself.
extension RandomStream {
    /// Returns one of `neighbors` other than `node`, drawn uniformly; nil if there is none.
    mutating func peer(of node: NodeID, among neighbors: ArraySlice<NodeID>) -> NodeID? {
        guard neighbors.contains(where: { $0 != node }) else { return nil }

        // Draw again whenever the node draws itself.
        while true {
            let peer = neighbors[neighbors.startIndex + integer(below: neighbors.count)]
            if peer != node { return peer }
        }
    }

    /// Returns `count` different `neighbors` other than `node`, drawn uniformly, or all of them if
    /// there are fewer.
    mutating func peers(
        count: Int, of node: NodeID, among neighbors: ArraySlice<NodeID>
    ) -> [NodeID] {
        // A single peer can be drawn without copying the neighbours.
        if count == 1 { return peer(of: node, among: neighbors).map { [$0] } ?? [] }

        var others = Array(neighbors)
        others.removeAll { $0 == node }
        guard count < others.count else { return others }

        // A Fisher-Yates shuffle that stops after the first `count` places.
        for index in 0..<count {
            others.swapAt(index, index + integer(below: others.count - index))
        }
        return Array(others.prefix(count))
    }
}

/// Trees in layers: the root at the top, parents above the middle of their children.
extension ClusterLayout.Region {
    /// A tree in heap order with `arity` children per node.
    func tree(arity: Int) -> [Point] {
        let layers = Self.layers(nodeCount: nodeCount, arity: arity)
        let across = columnsOfTree(layers, arity: arity)
        // Spare rows go to the lower layers, whose links are the most crowded.
        let (step, spare) = (rows - 1).quotientAndRemainder(dividingBy: max(1, layers.count - 1))
        let down =
            layers.count > 3 && step > 0
            ? layers.indices.map { $0 * step + max(0, $0 - (layers.count - 1 - spare)) }
            : Self.evenly(layers.count, over: rows, hasMargins: hasMargins)
        return zip(layers, down).flatMap { layer, row in
            layer.map { Point(column: across[$0], row: row) }
        }
    }

    /// The nodes of each layer, from the root down.
    private static func layers(nodeCount: Int, arity: Int) -> [Range<Int>] {
        var layers: [Range<Int>] = []
        var first = 0
        while first < nodeCount {
            let next = arity * first + 1
            layers.append(first..<min(next, nodeCount))
            first = next
        }
        return layers
    }

    /// Entry i is the column of node i.
    private func columnsOfTree(_ layers: [Range<Int>], arity: Int) -> [Int] {
        let tree = TidyTree(nodeCount: nodeCount, arity: arity)
        let separation = size.columns + 1
        let longest = layers.map(\.count).max() ?? 1
        let isWide = Double(columns - 1) >= tree.width * Double(separation)
        return isWide || longest == 1 || columns - 1 < (longest - 1) * separation
            ? tree.columns(over: columns) : squeezed(tree, layers, arity: arity)
    }

    /// Packs the widest layer from the left, and moves nodes of the others inwards where they
    /// would leave the picture; parents stay above their children as far as possible.
    private func squeezed(_ tree: TidyTree, _ layers: [Range<Int>], arity: Int) -> [Int] {
        let separation = size.columns + 1
        let widest = layers.max { $0.count < $1.count } ?? 0..<1
        let first = tree.positions[widest.lowerBound]
        let span = tree.positions[widest.upperBound - 1] - first
        let scale = min(Double(separation), Double(columns - 1) / span)
        var across = tree.positions.map { Int((($0 - first) * scale).rounded()) }
        for layer in layers.reversed() {
            for node in layer {
                let children = (arity * node + 1..<arity * node + arity + 1)
                    .clamped(to: 0..<nodeCount)
                guard let first = children.first, let last = children.last else { continue }
                across[node] = (across[first] + across[last]) / 2
            }
            var least = 0
            for node in layer {
                across[node] = max(across[node], least)
                least = across[node] + separation
            }
            var most = columns - 1
            for node in layer.reversed() {
                across[node] = min(across[node], most)
                most = across[node] - separation
            }
        }
        return across
    }
}

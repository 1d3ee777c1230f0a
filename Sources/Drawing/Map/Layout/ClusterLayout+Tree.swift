/// Trees in layers: the root at the top, parents above the middle of their children.
///
/// ```
///      n0          The nodes are in heap order:
///   ┌──┴──┐        the children of node i start at arity * i + 1.
///   n1    n2
/// ```
///
/// Positions are the top left cells of nodes. In a picture that is too small, nodes overlap; the
/// caller then tries a smaller `nodeSize`.
extension ClusterLayout.Region {
    /// The last column in which a node can start and still be inside the picture.
    private var lastStartColumn: Int { startColumnCount - 1 }

    /// Returns the top left cells of the nodes of a tree with `arity` children per node.
    func tree(arity: Int) -> [Point] {
        let layers = Self.layers(nodeCount: nodeCount, arity: arity)
        let across = columnsOfTree(layers, arity: arity)
        let down = rowsOfTree(layers, arity: arity)
        return zip(layers, down).flatMap { layer, row in
            layer.map { Point(column: across[$0], row: row) }
        }
    }

    /// Returns the nodes of each layer, from the root down.
    static func layers(nodeCount: Int, arity: Int) -> [Range<Int>] {
        var layers: [Range<Int>] = []
        var first = 0
        while first < nodeCount {
            let next = arity * first + 1
            layers.append(first..<min(next, nodeCount))
            first = next
        }
        return layers
    }

    // MARK: Columns

    /// The least distance between the columns of two nodes of a layer: a node and a blank cell.
    private var separation: Int { nodeSize.columns + 1 }

    /// Entry i is the column of node i.
    ///
    /// A `TidyTree` centres each parent above its children, and keeps the nodes of a layer at least
    /// 1 apart. It is scaled to the picture's width. If its nodes would then be too close, although
    /// the widest layer fits side by side, it is squeezed instead.
    private func columnsOfTree(_ layers: [Range<Int>], arity: Int) -> [Int] {
        let tree = TidyTree(nodeCount: nodeCount, arity: arity)
        let fitsTidily = Double(lastStartColumn) >= tree.width * Double(separation)

        let widestCount = layers.map(\.count).max() ?? 1
        let widestLayerFits = lastStartColumn >= (widestCount - 1) * separation
        if !fitsTidily, widestCount > 1, widestLayerFits {
            return squeezed(tree, layers, arity: arity)
        }
        return tree.columns(over: startColumnCount)
    }

    /// Returns columns that keep the nodes apart and inside the picture, with parents as near to
    /// the middle of their children as that allows.
    private func squeezed(_ tree: TidyTree, _ layers: [Range<Int>], arity: Int) -> [Int] {
        // The nodes start from their tidy positions, shifted so that the widest layer begins at
        // column 0.
        let widest = layers.max { $0.count < $1.count } ?? 0..<1
        let origin = tree.positions[widest.lowerBound]
        let span = tree.positions[widest.upperBound - 1] - origin

        // A tidy distance of 1 needs `separation` columns. It gets fewer if the widest layer would
        // not fit otherwise.
        let scaleThatFillsPicture = Double(lastStartColumn) / span
        let scale = min(Double(separation), scaleThatFillsPicture)
        var across = tree.positions.map { Int((($0 - origin) * scale).rounded()) }

        for layer in layers.reversed() {
            // A parent starts above the middle of its children, which are already in place.
            for node in layer {
                let children = (arity * node + 1..<arity * node + arity + 1)
                    .clamped(to: 0..<nodeCount)
                guard let first = children.first, let last = children.last else { continue }
                across[node] = (across[first] + across[last]) / 2
            }

            // Push nodes to the right until they are apart, then back from the right edge.
            var minColumn = 0
            for node in layer {
                across[node] = max(across[node], minColumn)
                minColumn = across[node] + separation
            }
            var maxColumn = lastStartColumn
            for node in layer.reversed() {
                across[node] = min(across[node], maxColumn)
                maxColumn = across[node] - separation
            }
        }
        return across
    }
}

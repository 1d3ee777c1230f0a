/// Trees in layers: the root at the top, parents above the middle of their children.
/// ```
///      n0          The nodes are in heap order:
///   ┌──┴──┐        the children of node i start at arity * i + 1.
///   n1    n2
/// ```
///
/// A *fork* is the set of lines from a parent to its children, and a *gap* the rows between two
/// layers. Positions are the top left cells of nodes. In a picture that is too small, nodes
/// overlap.
extension ClusterLayout.Region {
    private var lastStartColumn: Int { startColumnCount - 1 }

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
    /// The `TidyTree` is scaled to the picture's width. If its nodes would then be too close,
    /// although the widest layer fits side by side, it is squeezed instead.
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

    // MARK: Rows

    private var lastStartRow: Int { startRowCount - 1 }

    /// The most layers of a "shallow" tree. A tree with more layers is "deep".
    private static let maxShallowLayers = 3

    private func rowsOfTree(_ layers: [Range<Int>], arity: Int) -> [Int] {
        hasLabels ? rowsAboveLabels(layers, arity: arity) : rowsWithoutLabels(layers)
    }

    /// Spreads the layers evenly. In a deep tree, the rows that remain after an even division
    /// go to the lower layers, whose links are the most crowded.
    private func rowsWithoutLabels(_ layers: [Range<Int>]) -> [Int] {
        let count = layers.count
        let (step, spare) = lastStartRow.quotientAndRemainder(dividingBy: max(1, count - 1))
        let isShallow = count <= Self.maxShallowLayers
        let layersShareRows = step <= 0
        if isShallow || layersShareRows {
            return Self.evenly(count, over: startRowCount, prefersMargins: prefersMargins)
        }

        // Layers are `step` rows apart, and each of the last `spare` layers one row more. Five
        // layers in 11 rows are at 0, 2, 4, 7 and 10.
        let lastRegularLayer = count - 1 - spare
        return (0..<count).map { layer in layer * step + max(0, layer - lastRegularLayer) }
    }

    /// Returns the top row of each layer of a tree whose leaves have labels.
    ///
    /// The layers start without gaps. The spare rows are then handed out in four steps, so that a
    /// low picture gets what matters most. For five nodes of one row, and six spare rows:
    ///
    /// ```
    ///       n0
    ///     ·······      step 1: one row for the fork of n0
    ///    n1     n2
    ///  ·······         step 1: one row for the fork of n1
    ///          ····    step 3: two more rows, for the label of the leaf n2
    ///          ····
    /// n3    n4
    /// ········         step 2: two rows for the labels of n3 and n4
    /// ········
    /// ```
    private func rowsAboveLabels(_ layers: [Range<Int>], arity: Int) -> [Int] {
        let gapCount = layers.count - 1
        var gaps = LayerGaps(
            count: gapCount, spare: max(0, lastStartRow - gapCount * nodeSize.rows))

        // 1. The forks, from the bottom up. A deep tree skips the gap below the root, which can do
        //    without one: the root's links can leave at its sides, as in `┌── n0 ──┐`.
        let isDeep = layers.count > Self.maxShallowLayers
        let firstGap = isDeep ? 1 : 0
        for index in (0..<gapCount).dropFirst(firstGap).reversed() {
            gaps.widen(index, toTotalOf: minForkRows)
        }

        // 2. The labels below the last layer.
        gaps.setAside(LinkLabel.rows)

        // 3. The labels in the last gap, if the layer above it has leaves too. The gap must hold
        //    them and one row of fork; the rows that it got in step 1 count towards that total.
        let labelRows = isLastLayerFull(layers, arity: arity) ? 0 : LinkLabel.rows
        gaps.widen(gapCount - 1, toTotalOf: labelRows + 1)

        // 4. Taller forks.
        gaps.growForks(upTo: Self.maxForkRows, labelRows: labelRows)

        // The rows that are still left centre the tree.
        var layerRows = [gaps.spare / 2]
        for gap in gaps.heights {
            layerRows.append(layerRows[layerRows.count - 1] + nodeSize.rows + gap)
        }
        return layerRows
    }

    /// Returns true if each node above the last layer has all of its `arity` children.
    private func isLastLayerFull(_ layers: [Range<Int>], arity: Int) -> Bool {
        let nodesAboveLastLayer = layers[layers.count - 1].lowerBound
        return nodeCount == arity * nodesAboveLastLayer + 1  // Their children, and the root.
    }

    /// The rows for a fork in step 1 of `rowsAboveLabels`: two between tall nodes, otherwise one.
    private var minForkRows: Int { nodeSize.rows > 1 ? 2 : 1 }
    /// The most rows that a fork gets in a tree with labels.
    private static let maxForkRows = 7
}

/// The free rows between the layers of a tree, while the picture's spare rows are handed out.
private struct LayerGaps {
    /// Entry i is the number of free rows between layers i and i + 1.
    private(set) var heights: [Int]
    private(set) var spare: Int

    init(count: Int, spare: Int) {
        heights = [Int](repeating: 0, count: count)
        self.spare = spare
    }

    /// Widens a gap to `wanted` rows in all, if it exists, is narrower, and the spare rows suffice.
    mutating func widen(_ index: Int, toTotalOf wanted: Int) {
        guard heights.indices.contains(index) else { return }
        let extra = wanted - heights[index]
        guard extra >= 0, extra <= spare else { return }
        spare -= extra
        heights[index] = wanted
    }

    /// Keeps `rows` spare rows out of the gaps, if there are that many.
    mutating func setAside(_ rows: Int) { if spare >= rows { spare -= rows } }

    /// Gives one spare row after another to the shortest fork, until all forks have `limit` rows.
    /// In the last gap, `labelRows` do not count towards the fork.
    mutating func growForks(upTo limit: Int, labelRows: Int) {
        while spare > 0 {
            var forks = heights
            if !forks.isEmpty { forks[forks.count - 1] -= labelRows }
            guard let shortest = forks.indices.min(by: { forks[$0] < forks[$1] }),
                forks[shortest] < limit
            else { return }
            widen(shortest, toTotalOf: heights[shortest] + 1)
        }
    }
}

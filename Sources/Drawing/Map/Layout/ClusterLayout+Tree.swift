/// Trees in layers: the root at the top, parents above the middle of their children.
///
/// ```
///      n0          The nodes are in heap order: the children of node i start at arity * i + 1.
///   ┌──┴──┐        A "fork" is the set of lines from a parent to its children.
///   n1    n2
///   →0    →0       A "label" below a leaf stands for a link that has no line (`LinkLabel`).
/// ```
extension ClusterLayout.Region {
    /// Returns the top left cells of the nodes of a tree with `arity` children per node.
    func tree(arity: Int) -> [Point] {
        let layers = Self.layers(nodeCount: nodeCount, arity: arity)
        let across = columnsOfTree(layers, arity: arity)
        let down = hasLabels ? rowsAboveLabels(layers, arity: arity) : rowsOfTree(layers.count)
        return zip(layers, down).flatMap { layer, row in
            layer.map { Point(column: across[$0], row: row) }
        }
    }

    /// Entry i is the row of layer i. Spare rows go to the lower layers, whose links are the most
    /// crowded.
    private func rowsOfTree(_ count: Int) -> [Int] {
        let (step, spare) = (rows - 1).quotientAndRemainder(dividingBy: max(1, count - 1))
        guard count > 3, step > 0 else {
            return Self.evenly(count, over: rows, hasMargins: hasMargins)
        }

        // Each layer below this one is an extra row away from the layer above it.
        let lastEvenLayer = count - 1 - spare
        return (0..<count).map { layer in layer * step + max(0, layer - lastEvenLayer) }
    }

    /// Entry i is the row of layer i in a tree whose leaves have labels.
    ///
    /// Free rows go first to the forks, then to the labels of the last layer, then to those of the
    /// layer above, below which the last forks pass. The root comes last, because its links can
    /// leave at its sides.
    private func rowsAboveLabels(_ layers: [Range<Int>], arity: Int) -> [Int] {
        // Entry i is the number of free rows between layers i and i + 1.
        var gaps = [Int](repeating: 0, count: layers.count - 1)
        var spare = max(0, rows - 1 - gaps.count * size.rows)
        /// Widens a gap to `wanted` rows if the spare rows suffice; otherwise does nothing.
        func widen(_ index: Int, to wanted: Int) {
            guard gaps.indices.contains(index), (0...spare).contains(wanted - gaps[index]) else {
                return
            }
            spare -= wanted - gaps[index]
            gaps[index] = wanted
        }

        // 1. The forks, from the bottom up. In a deep tree, that of the root waits for step 4.
        let forkRows = size.rows > 1 ? 2 : 1
        for index in gaps.indices.dropFirst(layers.count > 3 ? 1 : 0).reversed() {
            widen(index, to: forkRows)
        }

        // 2. The labels below the last layer.
        if spare >= LinkLabel.rows { spare -= LinkLabel.rows }

        // 3. The labels of the layer above, which has leaves unless the last layer is full.
        let lastGap = gaps.count - 1
        let isLastLayerFull = arity * layers[layers.count - 1].lowerBound + 1 == nodeCount
        let labelRows = isLastLayerFull ? 0 : LinkLabel.rows
        widen(lastGap, to: labelRows + 1)

        // 4. Each further row goes to the shortest fork.
        func forkHeight(_ index: Int) -> Int { gaps[index] - (index == lastGap ? labelRows : 0) }
        while spare > 0, let index = gaps.indices.min(by: { forkHeight($0) < forkHeight($1) }),
            forkHeight(index) < Self.tallestFork
        {
            widen(index, to: gaps[index] + 1)
        }

        // The rows that are still left centre the tree.
        var layerRows = [spare / 2]
        for gap in gaps { layerRows.append(layerRows[layerRows.count - 1] + size.rows + gap) }
        return layerRows
    }

    /// The largest number of rows for the links between two layers of a tree with labels.
    private static let tallestFork = 7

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

    /// Entry i is the column of node i.
    private func columnsOfTree(_ layers: [Range<Int>], arity: Int) -> [Int] {
        let tree = TidyTree(nodeCount: nodeCount, arity: arity)
        let separation = size.columns + 1
        let widestCount = layers.map(\.count).max() ?? 1

        // Squeeze the tree only if its tidy form is too wide, and if its widest layer can fit.
        let fitsTidily = Double(columns - 1) >= tree.width * Double(separation)
        if fitsTidily || widestCount == 1 { return tree.columns(over: columns) }
        let fitsSqueezed = columns - 1 >= (widestCount - 1) * separation
        return fitsSqueezed ? squeezed(tree, layers, arity: arity) : tree.columns(over: columns)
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
            // Centre each parent above its children, which are already in place.
            for node in layer {
                let children = (arity * node + 1..<arity * node + arity + 1)
                    .clamped(to: 0..<nodeCount)
                guard let first = children.first, let last = children.last else { continue }
                across[node] = (across[first] + across[last]) / 2
            }

            // Push nodes to the right until they are apart, then back from the right edge.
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

extension ClusterLayout {
    /// Returns true if each parent of a tree in heap order is above the middle of its children.
    func hasCenteredParents(arity: Int) -> Bool {
        stride(from: 1, to: positions.count, by: arity).allSatisfy { first in
            let last = min(first + arity, positions.count) - 1
            let middle = (positions[first].column + positions[last].column) / 2
            return abs(positions[(first - 1) / arity].column - middle) <= 1
        }
    }

    /// Returns true if each parent of a tree in heap order has room for its own fork. Tall nodes
    /// must also leave room for the labels.
    func isLegibleTree(arity: Int, in bounds: Rect) -> Bool {
        let last = positions.count - 1
        let firstLeaf = (last + arity - 1) / arity
        // The right end of the previous fork, in the row of its parent.
        var previousEnd = Point(column: -1, row: -1)
        for parent in 0..<firstLeaf {
            let children = arity * parent + 1...min(last, arity * parent + arity)
            let box = area(of: parent)
            let childColumns = children.map { positions[$0].column }
            let forkColumns = (childColumns + [box.middle.column]).sorted()

            let overlapsPrevious =
                previousEnd.row == box.row && previousEnd.column >= forkColumns[0]
            if overlapsPrevious { return false }
            previousEnd = Point(column: forkColumns[forkColumns.count - 1], row: box.row)

            // A child right below its parent, with no row between them, leaves no cell for a line.
            let layersTouch = area(of: children.lowerBound).row == box.endRow
            if layersTouch && childColumns.contains(where: box.columnRange.contains) {
                return false
            }
        }
        guard size.rows > 1 else { return true }

        // Leaves are in the last layer, and perhaps in the layer above it.
        let lowest = area(of: last)
        let highest = area(of: firstLeaf)
        return lowest.endRow + LinkLabel.rows <= bounds.rows
            && (highest.row == lowest.row || highest.endRow + LinkLabel.rows < lowest.row)
    }
}

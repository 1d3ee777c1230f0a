/// Trees in layers: the root at the top, parents above the middle of their children.
///
/// ```
///      n0          The nodes are in heap order: the children of node i start at arity * i + 1.
///   ┌──┴──┐        A "fork" is the set of lines from a parent to its children.
///   n1    n2
///   →0    →0       A "label" below a leaf stands for a link that has no line (`LinkLabel`).
/// ```
///
/// Only the `heap` topology has labels, for the links from its leaves back up. A `Region`'s
/// `columns` and `rows` count the cells at which a node's top left corner may be.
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
        // `evenly` gives up to three layers a margin, and copes with fewer rows than layers.
        let hasFewLayers = count <= 3
        if hasFewLayers || step <= 0 {
            return Self.evenly(count, over: rows, hasMargins: hasMargins)
        }

        // Layers are `step` rows apart, and each of the last `spare` layers one row more. Five
        // layers in 11 rows are at 0, 2, 4, 7 and 10.
        let lastRegularLayer = count - 1 - spare
        return (0..<count).map { layer in layer * step + max(0, layer - lastRegularLayer) }
    }

    /// Entry i is the row of layer i in a tree whose leaves have labels.
    ///
    /// The layers start without any rows between them. The spare rows are then handed out in the
    /// order of the steps below, so that a low picture gets what matters most.
    private func rowsAboveLabels(_ layers: [Range<Int>], arity: Int) -> [Int] {
        // Entry i is the number of free rows between layers i and i + 1.
        var gaps = [Int](repeating: 0, count: layers.count - 1)
        var spare = max(0, rows - 1 - gaps.count * size.rows)
        /// Widens a gap to `wanted` rows if the spare rows suffice; otherwise does nothing.
        func widen(_ index: Int, to wanted: Int) {
            guard gaps.indices.contains(index) else { return }
            let extra = wanted - gaps[index]
            guard extra >= 0, extra <= spare else { return }
            spare -= extra
            gaps[index] = wanted
        }

        // 1. The forks, from the bottom up. In a deep tree, the root's fork waits for step 4: the
        // root's links can leave at its sides, and so can do without a free row.
        let forkRows = size.rows > 1 ? 2 : 1
        let isDeep = layers.count > 3
        for index in gaps.indices.dropFirst(isDeep ? 1 : 0).reversed() {
            widen(index, to: forkRows)
        }

        // 2. The labels below the last layer. These rows simply stay free at the bottom.
        if spare >= LinkLabel.rows { spare -= LinkLabel.rows }

        // 3. The labels of the layer above, which has leaves unless the last layer is full. They
        // share the last gap with a row for the forks.
        let lastGap = gaps.count - 1
        let startOfNextLayer = arity * layers[layers.count - 1].lowerBound + 1
        let isLastLayerFull = nodeCount == startOfNextLayer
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

    /// The least distance between the columns of two nodes of a layer: a node and a blank cell.
    private var separation: Int { size.columns + 1 }

    /// Entry i is the column of node i.
    private func columnsOfTree(_ layers: [Range<Int>], arity: Int) -> [Int] {
        let tree = TidyTree(nodeCount: nodeCount, arity: arity)
        let widestCount = layers.map(\.count).max() ?? 1

        // The tidy form is scaled to the picture's width. If that would make nodes touch, squeeze
        // the tree instead, provided that its widest layer fits at all.
        let fitsTidily = Double(columns - 1) >= tree.width * Double(separation)
        if fitsTidily || widestCount == 1 { return tree.columns(over: columns) }
        let fitsSqueezed = columns - 1 >= (widestCount - 1) * separation
        return fitsSqueezed ? squeezed(tree, layers, arity: arity) : tree.columns(over: columns)
    }

    /// Packs the widest layer from the left, and moves nodes of the others inwards where they
    /// would leave the picture; parents stay above their children as far as possible.
    private func squeezed(_ tree: TidyTree, _ layers: [Range<Int>], arity: Int) -> [Int] {
        // Scale the tidy positions so that the widest layer starts at column 0 and fits.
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
        stride(from: 1, to: positions.count, by: arity).allSatisfy { firstChild in
            let lastChild = min(firstChild + arity, positions.count) - 1
            let parent = (firstChild - 1) / arity
            let middle = (positions[firstChild].column + positions[lastChild].column) / 2
            // Allow one column for rounding.
            return abs(positions[parent].column - middle) <= 1
        }
    }

    /// Returns true if each parent of a tree in heap order has room for its own fork. Tall nodes
    /// must also leave room for the labels.
    func isLegibleTree(arity: Int, in bounds: Rect) -> Bool {
        let last = positions.count - 1
        let firstLeaf = (last + arity - 1) / arity

        // Two forks of one layer must not share a column. This is the right end of the previous
        // fork, in the row of its parent; at first, a point outside the picture.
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

        // The labels of the last layer must fit above the bottom of the picture. If the layer above
        // it has leaves too, their labels must fit between the two layers, with a row to spare.
        let lowestLeaf = area(of: last)
        let highestLeaf = area(of: firstLeaf)
        guard lowestLeaf.endRow + LinkLabel.rows <= bounds.rows else { return false }
        let areLeavesInOneLayer = highestLeaf.row == lowestLeaf.row
        return areLeavesInOneLayer || highestLeaf.endRow + LinkLabel.rows < lowestLeaf.row
    }
}

/// Trees in layers: the root at the top, parents above the middle of their children.
///
/// ```
///      n0          The nodes are in heap order: the children of node i start at arity * i + 1.
///   ┌──┴──┐        A "fork" is the set of lines from a parent to its children.
///   n1    n2
///   →0    →0       A "label" below a leaf stands for a link that has no line (`LinkLabel`).
/// ```
///
/// Only the `heap` topology has labels, for the links from its leaves back up.
///
/// A `Region` is the room for nodes of one `size`. A node is placed by its top left cell. The
/// region's `columns` and `rows` count the possible positions of that cell: in a picture of 10
/// rows, a node of 3 rows can start in rows 0 to 7, so `rows` is 8, and `lastRow` is 7.
///
/// The code here always returns positions, even if the nodes then overlap. The caller checks the
/// result, and tries a smaller node size if the nodes are too close.
extension ClusterLayout.Region {
    private var lastColumn: Int { columns - 1 }
    private var lastRow: Int { rows - 1 }

    /// Returns the top left cells of the nodes of a tree with `arity` children per node.
    func tree(arity: Int) -> [Point] {
        let layers = Self.layers(nodeCount: nodeCount, arity: arity)
        let across = columnsOfTree(layers, arity: arity)
        let down = hasLabels ? rowsAboveLabels(layers, arity: arity) : rowsOfTree(layers.count)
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

    // MARK: Rows

    /// Entry i is the row of layer i. Spare rows go to the lower layers, whose links are the most
    /// crowded.
    private func rowsOfTree(_ count: Int) -> [Int] {
        let (step, spare) = lastRow.quotientAndRemainder(dividingBy: max(1, count - 1))

        // Two cases are left to `evenly`: a shallow tree, which may keep a margin above and below,
        // and a tree with more layers than there are rows.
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
        let gapCount = layers.count - 1
        // Without gaps, the last layer starts right below the others. It can move down from there.
        let highestStartOfLastLayer = gapCount * size.rows
        let spareRows = max(0, lastRow - highestStartOfLastLayer)
        var gaps = LayerGaps(count: gapCount, spare: spareRows)

        // 1. The forks, from the bottom up. A fork gets one row, or two if the nodes are more than
        //    one row high. In a deep tree, the root's fork waits for step 4: the root's links can
        //    leave at its sides, and so can do without a free row.
        let forkRows = size.rows > 1 ? 2 : 1
        let isDeep = layers.count > 3
        for index in (0..<gapCount).dropFirst(isDeep ? 1 : 0).reversed() {
            gaps.widen(index, to: forkRows)
        }

        // 2. The labels below the last layer. These rows simply stay free at the bottom.
        gaps.setAside(LinkLabel.rows)

        // 3. If the last layer is not full, the nodes at the right end of the layer above lack
        //    children, and have labels too. Those labels lie in the last gap. That gap then needs
        //    at least `labelRows`, plus the one row that is the minimum for a fork.
        let nodeCountIfFull = arity * layers[layers.count - 1].lowerBound + 1
        let isLastLayerFull = nodeCount == nodeCountIfFull
        let labelRows = isLastLayerFull ? 0 : LinkLabel.rows
        gaps.widen(gapCount - 1, to: labelRows + 1)

        // 4. Taller forks.
        gaps.growForks(upTo: Self.tallestFork, labelRows: labelRows)

        // The rows that are still left centre the tree.
        var layerRows = [gaps.spare / 2]
        for gap in gaps.heights {
            layerRows.append(layerRows[layerRows.count - 1] + size.rows + gap)
        }
        return layerRows
    }

    /// The largest number of rows for the links between two layers of a tree with labels.
    private static let tallestFork = 7

    // MARK: Columns

    /// The least distance between the columns of two nodes of a layer: a node and a blank cell.
    private var separation: Int { size.columns + 1 }

    /// Entry i is the column of node i.
    private func columnsOfTree(_ layers: [Range<Int>], arity: Int) -> [Int] {
        let tree = TidyTree(nodeCount: nodeCount, arity: arity)
        let widestCount = layers.map(\.count).max() ?? 1

        // The tidy tree centres each parent above its children, and keeps the nodes of a layer at
        // least 1 apart. It is scaled to the picture's width, if its nodes then stay apart.
        let fitsTidily = Double(lastColumn) >= tree.width * Double(separation)

        // If they do not, squeezing helps, provided that the widest layer fits side by side. If not
        // even that fits, no placement keeps the nodes apart. The scaled tidy tree is then returned
        // with its nodes too close, for the caller to judge.
        let widestLayerFits = lastColumn >= (widestCount - 1) * separation
        let squeezingHelps = !fitsTidily && widestCount > 1 && widestLayerFits
        return squeezingHelps ? squeezed(tree, layers, arity: arity) : tree.columns(over: columns)
    }

    /// Packs the widest layer from the left, and moves nodes of the others inwards where they
    /// would leave the picture; parents stay above their children as far as possible.
    private func squeezed(_ tree: TidyTree, _ layers: [Range<Int>], arity: Int) -> [Int] {
        // Give each node a provisional column: scale the tidy positions so that the widest layer
        // starts at column 0 and fits. The loop below replaces the provisional column of a parent
        // with one above its children.
        let widest = layers.max { $0.count < $1.count } ?? 0..<1
        let first = tree.positions[widest.lowerBound]
        let span = tree.positions[widest.upperBound - 1] - first
        let scale = min(Double(separation), Double(lastColumn) / span)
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
            var most = lastColumn
            for node in layer.reversed() {
                across[node] = min(across[node], most)
                most = across[node] - separation
            }
        }
        return across
    }
}

/// The free rows between the layers of a tree, while the picture's spare rows are handed out.
private struct LayerGaps {
    /// Entry i is the number of free rows between layers i and i + 1.
    private(set) var heights: [Int]
    /// The rows that have not been handed out yet.
    private(set) var spare: Int

    init(count: Int, spare: Int) {
        heights = [Int](repeating: 0, count: count)
        self.spare = spare
    }

    /// Widens a gap to `wanted` rows if it exists and the spare rows suffice. A gap that is already
    /// wider stays as it is.
    mutating func widen(_ index: Int, to wanted: Int) {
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
            widen(shortest, to: heights[shortest] + 1)
        }
    }
}

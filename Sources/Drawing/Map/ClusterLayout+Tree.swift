/// Trees in layers: the root at the top, parents above the middle of their children.
extension ClusterLayout.Region {
    /// A tree in heap order with `arity` children per node.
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
        return count > 3 && step > 0
            ? (0..<count).map { $0 * step + max(0, $0 - (count - 1 - spare)) }
            : Self.evenly(count, over: rows, hasMargins: hasMargins)
    }

    /// Entry i is the row of layer i in a tree whose leaves have labels.
    ///
    /// Free rows go first to the forks, then to the labels of the last layer, then to those of the
    /// layer above, below which the last forks pass. The root comes last, because its links can
    /// leave at its sides.
    private func rowsAboveLabels(_ layers: [Range<Int>], arity: Int) -> [Int] {
        var gaps = [Int](repeating: 0, count: layers.count - 1)
        var spare = max(0, rows - 1 - gaps.count * size.rows)
        func widen(_ index: Int, to wanted: Int) {
            guard gaps.indices.contains(index), (0...spare).contains(wanted - gaps[index]) else {
                return
            }
            spare -= wanted - gaps[index]
            gaps[index] = wanted
        }
        let (last, forkRows) = (gaps.count - 1, size.rows > 1 ? 2 : 1)
        for index in gaps.indices.dropFirst(layers.count > 3 ? 1 : 0).reversed() {
            widen(index, to: forkRows)
        }
        if spare >= LinkLabel.rows { spare -= LinkLabel.rows }
        let isFull = arity * layers[layers.count - 1].lowerBound + 1 == nodeCount
        let labelRows = isFull ? 0 : LinkLabel.rows
        widen(last, to: labelRows + 1)
        let excess = { (index: Int) in gaps[index] - (index == last ? labelRows : 0) }
        while spare > 0, let index = gaps.indices.min(by: { excess($0) < excess($1) }),
            excess(index) < Self.tallestFork
        {
            widen(index, to: gaps[index] + 1)
        }
        return gaps.reduce(into: [spare / 2]) { $0.append($0[$0.count - 1] + size.rows + $1) }
    }

    /// The largest number of rows for the links between two layers of a tree with labels.
    private static let tallestFork = 7

    /// The nodes of each layer, from the root down.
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

extension ClusterLayout {
    /// Returns true if each parent of a tree in heap order is above the middle of its children.
    func hasCenteredParents(arity: Int) -> Bool {
        stride(from: 1, to: positions.count, by: arity).allSatisfy { first in
            let last = min(first + arity, positions.count) - 1
            let middle = (positions[first].column + positions[last].column) / 2
            return abs(positions[(first - 1) / arity].column - middle) <= 1
        }
    }

    /// True if each parent of a tree in heap order has room for its own fork. Tall nodes must also
    /// leave room for the labels.
    func isLegibleTree(arity: Int, in bounds: Rect) -> Bool {
        let last = positions.count - 1
        var previous = Point(column: -1, row: -1)
        for parent in 0..<(last + arity - 1) / arity {
            let children = arity * parent + 1...min(last, arity * parent + arity)
            let (box, across) = (area(of: parent), children.map { positions[$0].column })
            let span = (across + [box.middle.column]).sorted()
            if previous.row == box.row && previous.column >= span[0] { return false }
            previous = Point(column: span[span.count - 1], row: box.row)
            let touches = area(of: children.lowerBound).row == box.endRow
            if touches && across.contains(where: box.columnRange.contains) { return false }
        }
        guard size.rows > 1 else { return true }
        let (lowest, leaf) = (area(of: last), area(of: (last + arity - 1) / arity))
        return lowest.endRow + LinkLabel.rows <= bounds.rows
            && (leaf.row == lowest.row || leaf.endRow + LinkLabel.rows < lowest.row)
    }
}

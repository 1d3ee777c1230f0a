/// The checks that decide whether the layout of a tree is good enough, or needs smaller nodes.
///
/// ```
///      n0          The nodes are in heap order, that is, numbered layer by layer.
///   ┌──┴──┐        A "fork" is the set of lines from a parent to its children.
///   n1    n2
///   →0    →0       A "label" below a leaf stands for a link that has no line (`LinkLabel`).
/// ```
extension ClusterLayout {
    /// Returns true if each parent is above the middle of its children.
    func hasCenteredParents(arity: Int) -> Bool {
        parents(arity: arity).allSatisfy { parent in
            let children = children(of: parent, arity: arity)
            let left = positions[children.lowerBound].column
            let right = positions[children.upperBound].column
            // Allow one column for rounding.
            return abs(positions[parent].column - (left + right) / 2) <= 1
        }
    }

    /// Returns true if each parent has room for its own fork, and each leaf for its labels. Nodes
    /// of one row pass even without room for labels, since they cannot shrink to free more rows.
    func hasRoomForForksAndLabels(arity: Int, in bounds: Rect) -> Bool {
        guard hasRoomForForks(arity: arity) else { return false }
        let canFreeRows = nodeSize.rows > 1
        return !canFreeRows || hasRoomForLabels(arity: arity, in: bounds)
    }

    private func hasRoomForForks(arity: Int) -> Bool {
        var previousFork: (parentRow: Int, right: Int)?
        for parent in parents(arity: arity) {
            let box = area(of: parent)
            let children = children(of: parent, arity: arity)
            let childColumns = children.map { positions[$0].column }

            // Two forks of one layer must not share a column.
            let left = childColumns.reduce(box.middle.column, min)
            let right = childColumns.reduce(box.middle.column, max)
            if let previousFork, previousFork.parentRow == box.row, previousFork.right >= left {
                return false
            }
            previousFork = (parentRow: box.row, right: right)

            // A child right below its parent, with no row between them, leaves no cell for a line.
            let layersTouch = area(of: children.lowerBound).row == box.endRow
            if layersTouch && childColumns.contains(where: box.columnRange.contains) {
                return false
            }
        }
        return true
    }

    /// Returns true if the labels of the last layer fit above the bottom of the picture. If the
    /// layer above has leaves too, their labels must fit between the layers, with a row to spare.
    private func hasRoomForLabels(arity: Int, in bounds: Rect) -> Bool {
        let firstLeafBox = area(of: firstLeaf(arity: arity))
        let lastLeafBox = area(of: lastNode)
        guard lastLeafBox.endRow + LinkLabel.rows <= bounds.rows else { return false }

        let areLeavesInOneLayer = firstLeafBox.row == lastLeafBox.row
        return areLeavesInOneLayer || firstLeafBox.endRow + LinkLabel.rows < lastLeafBox.row
    }

    // MARK: Heap order

    private var lastNode: Int { positions.count - 1 }

    /// Returns the first node without children, which follows the parent of the last node.
    private func firstLeaf(arity: Int) -> Int {
        guard lastNode > 0 else { return 0 }
        let lastParent = (lastNode - 1) / arity
        return lastParent + 1
    }

    /// Returns the nodes that have children.
    private func parents(arity: Int) -> Range<Int> { 0..<firstLeaf(arity: arity) }

    /// Returns the children of one of the `parents`.
    private func children(of parent: Int, arity: Int) -> ClosedRange<Int> {
        let first = arity * parent + 1
        return first...min(first + arity - 1, lastNode)
    }
}

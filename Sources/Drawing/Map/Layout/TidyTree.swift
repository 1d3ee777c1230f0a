/// A tree, drawn as narrow as its layers allow: nodes of a layer are at least 1 apart, parents are
/// centred above their children, and equal subtrees look the same.
///
/// The method is that of Reingold and Tilford, "Tidier Drawings of Trees" (1981): lay out each
/// subtree alone, and push siblings together until their edges ("contours") meet. Unlike the
/// paper, this code copies whole contours, which takes O(n · depth).
///
/// ```
///         n0           n0 is at 1.25
///     n1      n2       n1 at 0.5, n2 at 2
///   n3  n4    n5       n3 at 0, n4 at 1, n5 at 2
/// ```
struct TidyTree {
    /// Entry i is the column of node i; the leftmost one is 0.
    let positions: [Double]

    let width: Double

    /// Creates a tree of nodes without width in heap order, that is, numbered level by level.
    init(nodeCount: Int, arity: Int) {
        self.init(parents: (0..<nodeCount).map { $0 == 0 ? nil : ($0 - 1) / arity })
    }

    /// Creates any tree. Entry i of `parents` is the parent of node i; nil for the root. A parent
    /// comes before its children, and siblings are in their order.
    ///
    /// Entry i of `cells` has the cells that node i takes, relative to its position, as in
    /// `-1...2`. Positions are then whole numbers. Without `cells`, nodes have no width.
    ///
    /// A node may "cover" its children: it then keeps the other nodes of its layer out of the room
    /// above them, which the caller needs for drawing lines. Here `a` has the children `c d e`:
    ///
    /// ```
    /// not covering     covering
    ///   a b              a   b
    /// c d e            c d e
    /// ```
    ///
    /// `coversChildren` returns true for the nodes that do so.
    init(
        parents: [Int?], cells: [ClosedRange<Int>]? = nil,
        coversChildren: (_ node: Int) -> Bool = { _ in false }
    ) {
        var children = [[Int]](repeating: [], count: parents.count)
        for case (let node, let parent?) in parents.enumerated() { children[parent].append(node) }

        // 1. From the leaves up, find each node's offset from its parent.
        var offsets = [Double](repeating: 0, count: parents.count)
        var contours = [Contour](repeating: Contour(), count: parents.count)
        for node in parents.indices.reversed() {
            // Push the subtrees together. For now, offsets count from the first child.
            var merged = Contour()
            for child in children[node] { offsets[child] = merged.append(contours[child]) }
            // The distance from the first child to the last; 0 for a leaf.
            let span = children[node].last.map { offsets[$0] } ?? 0

            // Put the node above the middle of its children, and count from there.
            var middle = span / 2
            let needsWholeCells = cells != nil
            if needsWholeCells {
                let innerOffsets = children[node].dropFirst().dropLast().map { offsets[$0] }
                middle = Self.wholeCell(near: middle, preferring: innerOffsets)
            }
            for child in children[node] { offsets[child] -= middle }

            // The top layer of the node's contour has its own cells, and any that it covers: those
            // from its first child to its last.
            let own = cells?[node] ?? 0...0
            let covered =
                coversChildren(node) ? (left: -middle, right: span - middle) : (left: 0, right: 0)
            let left = min(Double(own.lowerBound), covered.left)
            let right = max(Double(own.upperBound), covered.right)
            contours[node].left = [left] + merged.left.map { $0 - middle }
            contours[node].right = [right] + merged.right.map { $0 - middle }
        }

        // 2. From the root down, add each parent's position to the offsets of its children.
        var fromRoot = offsets
        for case (let node, let parent?) in parents.enumerated() {
            fromRoot[node] += fromRoot[parent]
        }
        let leftmost = fromRoot.min() ?? 0
        positions = fromRoot.map { $0 - leftmost }
        width = positions.max() ?? 0
    }

    /// Returns a whole position for a parent near the `middle` of its children. If an inner child,
    /// neither the first nor the last, is less than two cells away, the parent goes right above it,
    /// because a line that just misses a child would look like a flaw.
    private static func wholeCell(near middle: Double, preferring innerOffsets: [Double]) -> Double
    {
        innerOffsets.first { abs($0 - middle) < 2 } ?? middle.rounded(.down)
    }

    /// Returns the columns of all nodes when the whole tree spans `count` columns.
    func columns(over count: Int) -> [Int] {
        positions.map { position in
            // A tree that is a single column goes into the middle.
            let share = width > 0 ? position / width : 0.5
            return Int((share * Double(count - 1)).rounded())
        }
    }

    /// The edges of a subtree: the left and the right end of each layer, from the top down.
    private struct Contour {
        var left: [Double] = []
        var right: [Double] = []

        /// Extends this contour by `other`, as close as possible on its right, and returns the
        /// distance by which `other` had to be shifted for that.
        mutating func append(_ other: Contour) -> Double {
            // In each layer that both have, `other` must start at least 1 after this contour ends.
            let shift =
                zip(right, other.left).map { end, otherStart in end + 1 - otherStart }.max() ?? 0

            // `other` now forms the right ends of its layers, and also the left ends of any layers
            // that are deeper than this contour.
            right.replaceSubrange(
                0..<min(right.count, other.right.count), with: other.right.map { $0 + shift })
            left += other.left.dropFirst(left.count).map { $0 + shift }
            return shift
        }
    }
}

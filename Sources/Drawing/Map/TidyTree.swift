/// A tree in heap order, drawn as narrow as its layers allow: nodes of a layer are at least 1
/// apart, parents are centred above their children, and equal subtrees look the same.
///
/// After Reingold and Tilford, "Tidier Drawings of Trees" (1981), with whole contours instead of
/// threads: O(n · depth).
struct TidyTree {
    /// Entry i is the column of node i; the leftmost one is 0.
    let positions: [Double]

    /// The distance from the leftmost to the rightmost node.
    let width: Double

    init(nodeCount: Int, arity: Int) {
        var offsets = [Double](repeating: 0, count: nodeCount)
        var contours = [Contour](repeating: Contour(), count: nodeCount)
        for node in (0..<nodeCount).reversed() {
            let first = arity * node + 1
            let children = min(first, nodeCount)..<min(first + arity, nodeCount)
            var merged = Contour(left: [], right: [])
            for child in children { offsets[child] = merged.append(contours[child]) }
            let middle = (offsets[children].max() ?? 0) / 2
            for child in children { offsets[child] -= middle }
            contours[node].left += merged.left.map { $0 - middle }
            contours[node].right += merged.right.map { $0 - middle }
        }
        for node in 1..<max(1, nodeCount) { offsets[node] += offsets[(node - 1) / arity] }
        let leftmost = offsets.min() ?? 0
        positions = offsets.map { $0 - leftmost }
        width = positions.max() ?? 0
    }

    /// Returns the columns of all nodes when the whole tree spans `count` columns.
    func columns(over count: Int) -> [Int] {
        positions.map { Int(((width > 0 ? $0 / width : 0.5) * Double(count - 1)).rounded()) }
    }

    /// The ends of a subtree's layers, from the root down.
    private struct Contour {
        var left = [0.0]
        var right = [0.0]

        /// Places `other` as close as possible to the right of this contour, and returns its
        /// offset.
        mutating func append(_ other: Contour) -> Double {
            let shift = zip(right, other.left).map { $0 + 1 - $1 }.max() ?? 0
            right.replaceSubrange(
                0..<min(right.count, other.right.count), with: other.right.map { $0 + shift })
            left += other.left.dropFirst(left.count).map { $0 + shift }
            return shift
        }
    }
}

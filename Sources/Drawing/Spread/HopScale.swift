import Engine
import Text

/// The vertical axis of a `SpreadPicture`: the line on which each hop of a tree is drawn, and the
/// labels at the left edge. Clusters in a race share a scale, so that their hops line up.
///
/// A *row* shows one hop or, if the tree is deeper than the picture is high, several hops. Its
/// labels give the hops, the time until their last node had the value, and the number of nodes.
/// Below, a tree with room for two lines per hop is on the left, and a deep tree on the right:
///
/// ```
/// hop  ms new        hop    ms new
///   0   0   1          0     0   1
///                    1-2  ≤200   2
///   1 100   2        3-4  ≤400   2
/// ```
package struct HopScale {
    /// The depth for which there is room even if the trees are shallower, so that the trees of
    /// successive values and topologies can be compared.
    private static let usualDepth = 8

    /// The number of lines from one row to the next, 1 to 4.
    private let pitch: Int
    /// The number of hops, from the origin on, that get a free line below them although the pitch
    /// is 1, because lines are left over.
    private let extraLines: Int
    /// The number of hops that share a row. The origin has a row of its own.
    let hopsPerRow: Int
    /// The largest number of nodes in a row.
    let maxNodesPerRow: Int
    /// The time until the last node of any tree.
    let longestTime: TimeSpan
    /// False if the heading takes the place of the origin's labels.
    private let hasHeadingLine: Bool
    /// The widths of the labels: hops, milliseconds and new nodes.
    private var widths: [Int] = []

    /// Creates the scale on which all `trees` fit into `lines`. If it can, it leaves room down to
    /// the hop `otherDepth`, where the picture marks the depth of another topology.
    package init(_ trees: [SpreadTree], lines: Int, otherDepth: Int = 0) {
        let depth = (trees.map(\.hops.count).max() ?? 1) - 1
        let nodeCount = trees.map(\.nodeCount).max() ?? 1
        longestTime = trees.flatMap(\.hops).map(\.latency).max() ?? .zero

        // Space the rows for the reserved depth. If that leaves no free line between them, space
        // them for the actual depth.
        let reservedDepth = max(1, depth, otherDepth, min(Self.usualDepth, nodeCount - 1))
        let hasOnlyBars = trees.contains { $0.isLarge && !$0.showsTimes }
        let reservedPitch = min(hasOnlyBars ? 2 : 4, (lines - 1) / reservedDepth)
        let actualPitch = 2 * depth < lines ? 2 : 1
        let pitch = reservedPitch >= 2 ? reservedPitch : actualPitch
        self.pitch = pitch

        // Hops share rows if there are more hops than lines. The heading and the origin then take
        // two of the lines.
        let hopsPerRow =
            depth < lines ? 1 : max(2, Self.roundStep(toFit: depth, into: max(1, lines - 2)))
        self.hopsPerRow = hopsPerRow
        extraLines = pitch == 1 && hopsPerRow == 1 ? lines - 1 - depth : 0

        let hasSpareLine = pitch * depth + 1 < lines
        let reservedDepthFillsLines = pitch * reservedDepth + 1 == lines
        hasHeadingLine = hopsPerRow > 1 || (pitch > 1 && hasSpareLine && !reservedDepthFillsLines)

        let rows = trees.flatMap { Self.rows(of: $0, hopsPerRow: hopsPerRow) }
        maxNodesPerRow = rows.map(\.nodeCount).max() ?? 1
        let labels = [Self.heading] + rows.map(\.labels)
        widths = Self.heading.indices.map { index in labels.map(\.[index].count).reduce(3, max) }
    }

    /// Returns the least round number of hops per row with which `depth` hops fit into `rowCount`.
    /// A round number is a digit followed by any number of zeros, so 23 becomes 30.
    private static func roundStep(toFit depth: Int, into rowCount: Int) -> Int {
        let least = (depth + rowCount - 1) / rowCount
        var unit = 1
        while least > 10 * unit { unit *= 10 }
        return (least + unit - 1) / unit * unit
    }

    /// One or more hops of a tree.
    struct Row {
        /// A slice of the tree's hops, so its indices are the numbers of the hops.
        let hops: ArraySlice<SpreadTree.Hop>

        var nodeCount: Int { hops.reduce(0) { $0 + $1.nodes.count } }

        /// The texts below the `heading`, such as `["1-2", "≤200", "2"]`.
        fileprivate var labels: [String] {
            let first = hops.startIndex
            let last = hops.endIndex - 1
            let latency = hops.map(\.latency).max() ?? .zero
            let earliest = hops.map(\.earliest).min() ?? .zero

            // The time is only an upper bound if the arrivals differ by more than a tenth of it,
            // and by more than 1 ms.
            let isUpperBound = (latency - earliest) * 10 > max(latency, .milliseconds(10))
            return [
                first == last ? "\(first)" : "\(first)-\(last)",
                (isUpperBound ? "≤" : "") + latency.wholeMilliseconds,
                nodeCount.grouped,
            ]
        }
    }

    /// Returns the rows of `tree`, the origin's row first.
    func rows(of tree: SpreadTree) -> [Row] { Self.rows(of: tree, hopsPerRow: hopsPerRow) }

    private static func rows(of tree: SpreadTree, hopsPerRow: Int) -> [Row] {
        [Row(hops: tree.hops.prefix(1))]
            + stride(from: 1, to: tree.hops.count, by: hopsPerRow).map {
                Row(hops: tree.hops[$0...].prefix(hopsPerRow))
            }
    }

    /// Returns the line of the row that has `hop`.
    func line(ofHop hop: Int) -> Int {
        let headingLines = hasHeadingLine ? 1 : 0
        let row = (hop + hopsPerRow - 1) / hopsPerRow
        return headingLines + row * pitch + min(hop, extraLines)
    }

    /// The first hop without a free line below it, so that branches start beside its nodes;
    /// `Int.max` if the pitch leaves a free line below every hop.
    var firstCompactHop: Int { pitch == 1 ? extraLines : .max }

    // MARK: Labels

    private static let heading = ["hop", "ms", "new"]

    /// Returns the indices of the labels that a picture of this width has room for.
    private func shownLabels(in columns: Int) -> [Int] {
        let widthOfAll = widths.reduce(0, +) + 3
        if 2 * widthOfAll <= columns { return [0, 1, 2] }

        // A narrow picture omits the times, and a very narrow picture all labels.
        return columns >= 14 ? [0, 2] : []
    }

    /// Returns the width of the labels in a picture of this width, with a margin on both sides.
    func labelColumns(in columns: Int) -> Int {
        shownLabels(in: columns).reduce(1) { $0 + widths[$1] + 1 }
    }

    /// Writes the heading and the labels of the rows of `tree` at the left edge of `canvas`.
    func drawLabels(of tree: SpreadTree, on canvas: inout Canvas) {
        let shown = shownLabels(in: canvas.columns)
        func write(_ labels: [String], _ styles: [Style], line: Int) {
            let parts = shown.map {
                StyledText(labels[$0].rightAligned(to: widths[$0]), styles[$0])
            }
            canvas.write(.joining(parts, by: " "), column: 1, row: line, width: canvas.columns)
        }

        for row in rows(of: tree) {
            write(row.labels, [.faint, .label, .metric], line: line(ofHop: row.hops.startIndex))
        }

        // The heading comes last, since it may have to overwrite the origin's labels.
        write(Self.heading, [.label, .label, .label], line: 0)
    }
}

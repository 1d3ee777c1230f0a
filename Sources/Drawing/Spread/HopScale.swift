import Engine
import Text

/// The rows of one or more spreads, which clusters in a race share: the lines for each hop, or the
/// hops in each line, and the columns that label them.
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
    /// The number of first hops that have one more line, because lines are left over.
    private let extraLines: Int
    /// The number of hops that share a row. The origin has a row of its own.
    let hopsPerRow: Int
    /// The largest number of nodes in a row.
    let widest: Int
    /// The time until the last node of any tree.
    let longestTime: TimeSpan
    /// False if the heading takes the place of the origin's labels.
    private let hasHeadingLine: Bool
    /// The widths of the labels: hops, milliseconds and new nodes.
    private var widths: [Int] = []

    /// Creates the scale on which all `trees` fit into `lines`. If it can, it leaves room down to
    /// `otherDepth`.
    package init(_ trees: [SpreadTree], lines: Int, otherDepth: Int = 0) {
        let depth = (trees.map(\.hops.count).max() ?? 1) - 1
        longestTime = trees.flatMap(\.hops).map(\.latency).max() ?? .zero
        let nodeCount = trees.map(\.nodeCount).max() ?? 1
        let usual = max(1, depth, otherDepth, min(Self.usualDepth, nodeCount - 1))
        let hasOnlyBars = trees.contains { $0.isLarge && !$0.showsTimes }
        let roomy = min(hasOnlyBars ? 2 : 4, (lines - 1) / usual)
        let pitch = roomy >= 2 ? roomy : 2 * depth < lines ? 2 : 1
        let hopsPerRow =
            depth < lines ? 1 : max(2, Self.roundStep(toFit: depth, into: max(1, lines - 2)))
        (self.pitch, self.hopsPerRow) = (pitch, hopsPerRow)
        extraLines = pitch == 1 && hopsPerRow == 1 ? lines - 1 - depth : 0
        hasHeadingLine =
            hopsPerRow > 1 || pitch > 1 && pitch * depth + 1 < lines && pitch * usual + 1 != lines
        let rows = trees.flatMap { Self.rows(of: $0, hopsPerRow: hopsPerRow) }
        widest = rows.map(\.nodeCount).max() ?? 1
        let labels = [Self.heading] + rows.map(\.labels)
        widths = Self.heading.indices.map { index in labels.map(\.[index].count).reduce(3, max) }
    }

    /// Returns the least round number of hops per row with which `depth` hops fit into `rowCount`.
    private static func roundStep(toFit depth: Int, into rowCount: Int) -> Int {
        let least = (depth + rowCount - 1) / rowCount
        var unit = 1
        while least > 10 * unit { unit *= 10 }
        return (least + unit - 1) / unit * unit
    }

    /// One or more hops of a tree.
    struct Row {
        let hops: ArraySlice<SpreadTree.Hop>

        var nodeCount: Int { hops.reduce(0) { $0 + $1.nodes.count } }

        fileprivate var labels: [String] {
            let (first, last) = (hops.startIndex, hops.endIndex - 1)
            let latency = hops.map(\.latency).max() ?? .zero
            let earliest = hops.map(\.earliest).min() ?? .zero
            let isBound = (latency - earliest) * 10 > max(latency, .milliseconds(10))
            return [
                first == last ? "\(first)" : "\(first)-\(last)",
                (isBound ? "≤" : "") + latency.wholeMilliseconds,
                nodeCount.grouped,
            ]
        }
    }

    func rows(of tree: SpreadTree) -> [Row] { Self.rows(of: tree, hopsPerRow: hopsPerRow) }

    private static func rows(of tree: SpreadTree, hopsPerRow: Int) -> [Row] {
        [Row(hops: tree.hops.prefix(1))]
            + stride(from: 1, to: tree.hops.count, by: hopsPerRow).map {
                Row(hops: tree.hops[$0...].prefix(hopsPerRow))
            }
    }

    /// Returns the line of the row that has `hop`.
    func line(ofHop hop: Int) -> Int {
        (hasHeadingLine ? 1 : 0) + (hop + hopsPerRow - 1) / hopsPerRow * pitch
            + min(hop, extraLines)
    }

    /// The first hop without a line below it, so that branches start beside its nodes.
    var firstCompactHop: Int { pitch == 1 ? extraLines : .max }

    // MARK: Labels

    private static let heading = ["hop", "ms", "new"]

    /// Returns the indices of the labels that a picture of this width has room for.
    private func shownLabels(in columns: Int) -> [Int] {
        2 * (widths.reduce(0, +) + 3) <= columns ? [0, 1, 2] : columns >= 14 ? [0, 2] : []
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
        write(Self.heading, [.label, .label, .label], line: 0)
    }
}

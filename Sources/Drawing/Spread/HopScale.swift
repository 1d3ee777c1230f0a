import Engine
import Text

/// The vertical axis of a `SpreadPicture`. It gives each hop a line of the terminal, and writes the
/// labels at the left edge. Pictures that stand side by side make their scales from the same trees,
/// to line up their hops.
///
/// A *row* is a line with nodes: those of one hop or, if the tree is deeper than the picture is
/// high, of several hops. Its labels give its hops, the time until its last node had the value, and
/// the number of its nodes.
///
/// Below, a tree with room for two lines per hop is on the left, and a deep tree on the right:
///
/// ```
/// hop  ms new        hop    ms new
///   0   0   1          0     0   1
///                    1-2  ≤200   2
///   1 100   2        3-4  ≤400   2
/// ```
package struct HopScale {
    private let spacing: Spacing
    /// The largest number of nodes in a row.
    let maxNodesPerRow: Int
    /// The time until the last node of the slowest tree had the value.
    let longestTime: TimeSpan
    /// The width of each `Label`, at the index of its raw value.
    private let labelWidths: [Int]

    /// The depth for which there is room even if the trees are shallower, so that the trees of
    /// successive values and topologies can be compared.
    private static let usualDepth = 8

    /// Creates the scale on which all `trees` fit into `lines`. If it can, it leaves room down to
    /// the hop `otherDepth`, where the picture marks the depth of another topology.
    package init(_ trees: [SpreadTree], lines: Int, otherDepth: Int = 0) {
        let depth = trees.map(\.depth).max() ?? 0

        // A small cluster cannot reach `usualDepth`: at its deepest, it has one node per hop.
        let clusterSize = trees.map(\.nodeCount).max() ?? 1
        let reservedDepth = min(Self.usualDepth, clusterSize - 1)
        let desiredDepth = max(1, depth, otherDepth, reservedDepth)

        // In a large cluster, a row may be drawn as one bar. Bars get at most one free line between
        // them, which is the `spacedPitch`.
        let pitchLimit =
            trees.contains(where: \.isDrawnAsBars) ? Spacing.spacedPitch : Spacing.maxPitch
        let spacing = Spacing.best(
            depth: depth, desiredDepth: desiredDepth, lines: lines, pitchLimit: pitchLimit)
        self.spacing = spacing

        let rows = trees.flatMap { Self.rows(of: $0, hopsPerRow: spacing.hopsPerRow) }
        maxNodesPerRow = rows.map(\.nodeCount).max() ?? 1
        longestTime = trees.flatMap(\.hops).map(\.latency).max() ?? .zero
        labelWidths = Label.allCases.map { label in
            rows.map { $0.text(of: label).count }.reduce(Label.minWidth, max)
        }
    }

    // MARK: Lines

    func line(ofHop hop: Int) -> Int { spacing.line(ofHop: hop) }

    var hasRowPerHop: Bool { spacing.hopsPerRow == 1 }

    /// The first hop without a free line below it; `Int.max` if every hop has one.
    var firstCompactHop: Int { spacing.firstCompactHop }

    // MARK: Rows

    /// One or more hops of a tree.
    struct HopRow {
        /// A slice of the tree's hops, so its indices are the numbers of the hops.
        let hops: ArraySlice<SpreadTree.Hop>

        var firstHop: Int { hops.startIndex }
        var nodeCount: Int { hops.reduce(0) { $0 + $1.nodes.count } }

        fileprivate func text(of label: Label) -> String {
            switch label {
            case .hops: hopsText
            case .time: timeText
            case .nodeCount: nodeCount.grouped
            }
        }

        /// The numbers of the hops, such as `3` or `1-2`.
        private var hopsText: String {
            let lastHop = hops.endIndex - 1
            return firstHop == lastHop ? "\(firstHop)" : "\(firstHop)-\(lastHop)"
        }

        /// The time of the row's last arrival, such as `200`. It is written `≤200` if the first
        /// arrival was earlier by more than a tenth of that time, and by more than 1 ms.
        private var timeText: String {
            let latest = hops.map(\.latency).max() ?? .zero
            let earliest = hops.map(\.latencyOfFirstNode).min() ?? .zero
            let difference = latest - earliest
            let areArrivalsApart = difference * 10 > latest && difference > .milliseconds(1)
            return (areArrivalsApart ? "≤" : "") + latest.wholeMilliseconds
        }
    }

    /// Returns the rows of `tree`, the origin's row first.
    func rows(of tree: SpreadTree) -> [HopRow] {
        Self.rows(of: tree, hopsPerRow: spacing.hopsPerRow)
    }

    private static func rows(of tree: SpreadTree, hopsPerRow: Int) -> [HopRow] {
        let originRow = HopRow(hops: tree.hops.prefix(1))
        let otherRows = stride(from: 1, to: tree.hops.count, by: hopsPerRow).map { firstHop in
            HopRow(hops: tree.hops[firstHop...].prefix(hopsPerRow))
        }
        return [originRow] + otherRows
    }

    // MARK: Labels

    fileprivate enum Label: Int, CaseIterable {
        case hops, time, nodeCount

        /// The least width of a column, which is that of the longest heading.
        static let minWidth = 3

        var heading: String {
            switch self {
            case .hops: "hop"
            case .time: "ms"
            case .nodeCount: "new"
            }
        }

        /// The style of the labels below the heading.
        var style: Style {
            switch self {
            case .hops: .faint
            case .time: .label
            case .nodeCount: .metric
            }
        }
    }

    /// The width below which a picture has no labels.
    private static let minColumnsForLabels = 14

    /// Returns the labels that a picture of this width has room for. It shows all of them if they
    /// take at most half of its width, each with a blank. Otherwise it omits the times or, below
    /// `minColumnsForLabels`, all labels.
    private func shownLabels(in columns: Int) -> [Label] {
        let widthOfAll = labelWidths.reduce(0) { $0 + $1 + 1 }
        if 2 * widthOfAll <= columns { return Label.allCases }
        return columns >= Self.minColumnsForLabels ? [.hops, .nodeCount] : []
    }

    /// Returns the width of the labels in a picture of this width, with a margin on both sides.
    func labelColumns(in columns: Int) -> Int {
        shownLabels(in: columns).reduce(1) { $0 + labelWidths[$1.rawValue] + 1 }
    }

    func drawLabels(of tree: SpreadTree, on canvas: inout Canvas) {
        let shown = shownLabels(in: canvas.columns)
        func aligned(_ text: String, for label: Label) -> String {
            text.rightAligned(to: labelWidths[label.rawValue])
        }
        func write(_ parts: [StyledText], line: Int) {
            canvas.write(.joining(parts, by: " "), column: 1, row: line, width: canvas.columns)
        }

        for row in rows(of: tree) {
            let parts = shown.map { StyledText(aligned(row.text(of: $0), for: $0), $0.style) }
            write(parts, line: line(ofHop: row.firstHop))
        }

        // If the picture has no line to spare for the heading, the origin is on line 0 too. The
        // heading is written last, so that it then replaces the origin's labels.
        write(shown.map { StyledText(aligned($0.heading, for: $0), .label) }, line: 0)
    }

    // MARK: Spacing

    /// The distribution of the rows over the lines. The free lines between the rows are for the
    /// branches. The *heading*, `hop ms new`, names the labels at the left of each row.
    private struct Spacing {
        /// The number of lines from one row to the next, 1 to `maxPitch`: 2 in the left example
        /// above, and 1 in the right one.
        var pitch = 1
        /// The number of first hops that have a free line below them although the pitch is 1. If it
        /// is 2, the hops 0 to 4 are on the lines 0, 2, 4, 5 and 6.
        var spacedHopCount = 0
        /// The number of hops that share a row. The origin has a row of its own.
        var hopsPerRow = 1
        /// True if the heading has a line of its own; false if it overwrites the origin's labels.
        var hasHeadingLine: Bool

        /// The pitch that leaves one free line between two rows.
        static let spacedPitch = 2
        static let maxPitch = 4

        var firstCompactHop: Int { pitch == 1 ? spacedHopCount : .max }

        func line(ofHop hop: Int) -> Int {
            let headingLines = hasHeadingLine ? 1 : 0
            // The division rounds up, since hop 0 has row 0 to itself.
            let row = (hop + hopsPerRow - 1) / hopsPerRow
            // Each spaced hop above this one adds a free line.
            let spacedHopsAbove = min(hop, spacedHopCount)
            return headingLines + row * pitch + spacedHopsAbove
        }

        /// Returns the most generous spacing at which the hops down to `depth` fit into `lines`. If
        /// it can, it leaves room down to `desiredDepth`, which is at least `depth` and at least 1.
        static func best(depth: Int, desiredDepth: Int, lines: Int, pitchLimit: Int) -> Spacing {
            let linesBelowOrigin = lines - 1

            // 1. Free lines between all rows, with room down to `desiredDepth`.
            let pitch = min(pitchLimit, linesBelowOrigin / desiredDepth)
            if pitch >= spacedPitch {
                let hasSpareLine = pitch * desiredDepth < linesBelowOrigin
                return Spacing(pitch: pitch, hasHeadingLine: hasSpareLine)
            }

            // 2. One free line between all rows, with room only down to `depth`.
            let spacedLines = spacedPitch * depth
            if spacedLines <= linesBelowOrigin {
                return Spacing(pitch: spacedPitch, hasHeadingLine: spacedLines < linesBelowOrigin)
            }

            // 3. A row for each hop. All spare lines go to the branches, and none to the heading.
            if depth <= linesBelowOrigin {
                return Spacing(spacedHopCount: linesBelowOrigin - depth, hasHeadingLine: false)
            }

            // 4. Two or more hops in each row, below a line for the heading and one for the origin.
            let rowCount = max(1, lines - 2)
            let hopsPerRow = max(2, roundHopsPerRow(toFit: depth, into: rowCount))
            return Spacing(hopsPerRow: hopsPerRow, hasHeadingLine: true)
        }

        /// Returns the least round number of hops per row that fits `depth` hops into `rowCount`
        /// rows. A round number is a digit followed by any number of zeros, so 23 becomes 30.
        private static func roundHopsPerRow(toFit depth: Int, into rowCount: Int) -> Int {
            let least = (depth + rowCount - 1) / rowCount
            var unit = 1
            while least > 10 * unit { unit *= 10 }
            return (least + unit - 1) / unit * unit
        }
    }
}

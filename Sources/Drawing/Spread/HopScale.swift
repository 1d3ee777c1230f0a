import Engine
import Text

/// The vertical axis of a `SpreadPicture`: the line on which each hop of a tree is drawn, and the
/// labels at the left edge. In a race, which runs several clusters side by side, all pictures share
/// one scale, so that their hops line up.
///
/// A *line* is a line of the terminal. A *row* is a line with nodes: those of one hop or, if the
/// tree is deeper than the picture is high, of several hops. The labels of a row give its hops, the
/// time until its last node had the value, and the number of its nodes. *Branches* are the strokes
/// that join nodes to their children. They use the free lines between the rows, if there are any.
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
    /// The depth for which there is room even if the trees are shallower, so that the trees of
    /// successive values and topologies can be compared.
    private static let usualDepth = 8

    /// The largest `pitch`.
    private static let maxPitch = 4
    /// The pitch that leaves one free line between two rows.
    private static let spacedPitch = 2

    /// The number of lines from one row to the next, 1 to `maxPitch`.
    private let pitch: Int
    /// The lines that are left over if each hop has a row and the pitch is 1; otherwise 0. The
    /// first hops each get one of them as a free line below their row. With 2 extra lines, the
    /// hops 0 to 4 are on the lines 0, 2, 4, 5 and 6.
    private let extraLines: Int
    /// The number of hops that share a row. The origin has a row of its own.
    let hopsPerRow: Int
    /// The largest number of nodes in a row.
    let maxNodesPerRow: Int
    /// The time until the last node of any tree.
    let longestTime: TimeSpan
    /// True if the heading has a line of its own; false if it overwrites the origin's labels.
    private let hasHeadingLine: Bool
    /// The width of each `Label`, at the index of its raw value.
    private let labelWidths: [Int]

    /// Creates the scale on which all `trees` fit into `lines`. If it can, it leaves room down to
    /// the hop `otherDepth`, where the picture marks the depth of another topology.
    package init(_ trees: [SpreadTree], lines: Int, otherDepth: Int = 0) {
        // The origin is hop 0, so a tree has one hop more than its depth.
        let depth = (trees.map(\.hops.count).max() ?? 1) - 1
        let nodeCount = trees.map(\.nodeCount).max() ?? 1
        let linesBelowOrigin = lines - 1
        longestTime = trees.flatMap(\.hops).map(\.latency).max() ?? .zero

        // 1. Choose the pitch. `depth` is what the trees need. `reservedDepth` adds room that is
        // only nice to have: for `otherDepth`, and for `usualDepth` if the cluster has enough
        // nodes. `spacing.plannedDepth` is `reservedDepth` if that many rows fit with free lines
        // between them, and otherwise `depth`.
        let deepestPossible = nodeCount - 1
        let reservedDepth = max(1, depth, otherDepth, min(Self.usualDepth, deepestPossible))
        let hasBars = trees.contains(where: Self.isDrawnAsBars)
        let spacing = Self.spacing(
            depth: depth, reservedDepth: reservedDepth, lines: linesBelowOrigin,
            atMost: hasBars ? Self.spacedPitch : Self.maxPitch)
        pitch = spacing.pitch

        // 2. Let hops share rows if there are too few lines.
        let sharesRows = depth > linesBelowOrigin
        let hopsPerRow = sharesRows ? Self.hopsPerSharedRow(depth: depth, lines: lines) : 1
        self.hopsPerRow = hopsPerRow
        extraLines = pitch == 1 && !sharesRows ? linesBelowOrigin - depth : 0

        // 3. Decide whether the heading gets a line.
        if sharesRows {
            // `hopsPerSharedRow` has left a line for the heading.
            hasHeadingLine = true
        } else if pitch == 1 {
            // Lines are scarce, and the branches come first: any spare lines have become
            // `extraLines`. None is left for the heading, so it overwrites the origin's labels.
            hasHeadingLine = false
        } else {
            // The heading gets a line if the rows leave one over.
            hasHeadingLine = pitch * spacing.plannedDepth < linesBelowOrigin
        }

        // 4. Measure the rows and their labels.
        let rows = trees.flatMap { Self.rows(of: $0, hopsPerRow: hopsPerRow) }
        maxNodesPerRow = rows.map(\.nodeCount).max() ?? 1
        labelWidths = Label.allCases.map { label in
            rows.map { $0.text(of: label).count }.reduce(Label.minWidth, max)
        }
    }

    /// Returns true if each row of `tree` is a plain bar, which needs at most one free line below
    /// it. A tree that is too large for single nodes has either bars or histograms of times.
    private static func isDrawnAsBars(_ tree: SpreadTree) -> Bool {
        let hasHistograms = tree.showsTimes
        return tree.isLarge && !hasHistograms
    }

    /// Returns the number of hops per row for a tree that is too deep for `lines`.
    private static func hopsPerSharedRow(depth: Int, lines: Int) -> Int {
        // The heading and the origin take a line each.
        let rowCount = max(1, lines - 2)
        // In a picture of a single line, a tree of depth 1 is too deep, yet gets 1 hop per row
        // here. `SpreadPicture` would take that to mean that each hop has a row of its own, and
        // might draw branches to a row that does not fit. So return at least 2. In a picture of
        // under three lines, the rows that still do not fit are cut off.
        return max(2, roundHopsPerRow(toFit: depth, into: rowCount))
    }

    /// A pitch, and the depth of tree for which it was chosen.
    private struct Spacing {
        let pitch: Int
        let plannedDepth: Int
    }

    /// Chooses the widest pitch at which `reservedDepth` rows fit into `lines`. If that leaves no
    /// free line between the rows, the reserve is given up, and only the actual `depth` counts.
    private static func spacing(
        depth: Int, reservedDepth: Int, lines: Int, atMost limit: Int
    ) -> Spacing {
        let reservedPitch = min(limit, lines / reservedDepth)
        if reservedPitch >= spacedPitch {
            return Spacing(pitch: reservedPitch, plannedDepth: reservedDepth)
        }
        let pitch = spacedPitch * depth <= lines ? spacedPitch : 1
        return Spacing(pitch: pitch, plannedDepth: depth)
    }

    /// Returns the least round number of hops per row with which `depth` hops fit into `rowCount`.
    /// A round number is a digit followed by any number of zeros, so 23 becomes 30.
    private static func roundHopsPerRow(toFit depth: Int, into rowCount: Int) -> Int {
        let least = (depth + rowCount - 1) / rowCount
        var unit = 1
        while least > 10 * unit { unit *= 10 }
        return (least + unit - 1) / unit * unit
    }

    // MARK: Rows

    /// One or more hops of a tree.
    struct Row {
        /// A slice of the tree's hops, so its indices are the numbers of the hops.
        let hops: ArraySlice<SpreadTree.Hop>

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
            let first = hops.startIndex
            let last = hops.endIndex - 1
            return first == last ? "\(first)" : "\(first)-\(last)"
        }

        /// The time of the row's last arrival, such as `200`. It is written `≤200` if the first
        /// arrival was earlier by more than a tenth of that time, and by more than 1 ms.
        private var timeText: String {
            let latest = hops.map(\.latency).max() ?? .zero
            let earliest = hops.map(\.earliest).min() ?? .zero
            let difference = latest - earliest
            let areArrivalsApart = difference * 10 > latest && difference > .milliseconds(1)
            return (areArrivalsApart ? "≤" : "") + latest.wholeMilliseconds
        }
    }

    /// Returns the rows of `tree`, the origin's row first.
    func rows(of tree: SpreadTree) -> [Row] { Self.rows(of: tree, hopsPerRow: hopsPerRow) }

    private static func rows(of tree: SpreadTree, hopsPerRow: Int) -> [Row] {
        let originRow = Row(hops: tree.hops.prefix(1))
        let otherRows = stride(from: 1, to: tree.hops.count, by: hopsPerRow).map { firstHop in
            Row(hops: tree.hops[firstHop...].prefix(hopsPerRow))
        }
        return [originRow] + otherRows
    }

    /// Returns the line of the row that has `hop`.
    func line(ofHop hop: Int) -> Int {
        let headingLines = hasHeadingLine ? 1 : 0
        let row = (hop + hopsPerRow - 1) / hopsPerRow
        let extraLinesAbove = min(hop, extraLines)
        return headingLines + row * pitch + extraLinesAbove
    }

    /// The first hop without a free line below it. From this hop on, the branches to the children
    /// must run sideways in the parents' own row. It is `Int.max` if every hop has a free line.
    var firstCompactHop: Int { pitch == 1 ? extraLines : .max }

    // MARK: Labels

    /// A column of labels at the left edge.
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

    /// The width of the narrowest picture that omits only the times, and not all labels.
    private static let minColumnsForLabels = 14

    /// Returns the labels that a picture of this width has room for. It shows all of them if they
    /// take at most half of its width, each with a blank.
    private func shownLabels(in columns: Int) -> [Label] {
        let widthOfAll = labelWidths.reduce(0) { $0 + $1 + 1 }
        if 2 * widthOfAll <= columns { return Label.allCases }
        return columns >= Self.minColumnsForLabels ? [.hops, .nodeCount] : []
    }

    /// Returns the width of the labels in a picture of this width, with a margin on both sides.
    func labelColumns(in columns: Int) -> Int {
        shownLabels(in: columns).reduce(1) { $0 + labelWidths[$1.rawValue] + 1 }
    }

    /// Writes the heading and the labels of the rows of `tree` at the left edge of `canvas`.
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
            write(parts, line: line(ofHop: row.hops.startIndex))
        }

        // The heading comes last, since it may have to overwrite the origin's labels.
        write(shown.map { StyledText(aligned($0.heading, for: $0), .label) }, line: 0)
    }
}

package import Engine
import Text

/// The picture of a `MembershipMatrix`. The row of an *observer* shows the status that its failure
/// detector gives to each *subject*, in the columns: alive (■), suspect (?) or dead (✗).
///
/// ```
///     n0      n4
///  n0 ■ ■ ■ ✗ ✗ ■ ■ ■
///  n1 ■ ■ ? ✗ ✗ ■ ■ ■
/// ```
///
/// If the matrix does not fit, a row or a column stands for a group of nodes, and a cell shows:
///
///     ·     all are alive
///     ?     some are suspect, and none is dead
///     █     all are dead, for every observer
///     ▀ ▄   the one subject is dead for the upper, or the lower, of two observers
///     ▒     any other mixture with dead subjects
///     ─     the observers are down
package struct MembershipChart {
    private let matrix: MembershipMatrix
    /// Entry i has the observers of row i.
    private let observers: [[NodeID]]
    /// Entry i has the subjects of column i.
    private let subjects: [[NodeID]]
    private let names: NodeNames
    private let clusterGlyphs: ClusterGlyphs
    private let area: Rect
    /// The width of the names of the rows, with the gap after them.
    private let nameColumns: Int
    /// The number of rows above the matrix, for the names of the subjects: 1 or 0.
    private let headerRows: Int
    /// The size of the largest group of observers, and of subjects.
    private let observersPerCell: Int
    private let subjectsPerCell: Int

    private static let maxNameColumns = 10
    /// The least height at which the chart may drop its header to gain a row.
    private static let minRowsWithoutHeader = 5
    /// The least height of a *spacious* chart, which has a blank row between its observers.
    private static let minSpaciousRows = 20
    /// The distance from one subject to the next in a spacious chart.
    private static let spaciousColumnStep = 4
    /// The symbols for dead nodes in a cell that stands for a group.
    private static let blockGlyphs: [Unicode.Scalar] = ["█", "▀", "▄", "▒"]

    /// Creates the chart with the nodes in the order of `sides`: the sides of a partition, or
    /// groups that have declared each other dead.
    package init(
        _ matrix: MembershipMatrix, sides: [[NodeID]], names: NodeNames, glyphs: GlyphSet,
        in area: Rect
    ) {
        self.matrix = matrix
        self.names = names
        self.area = area
        clusterGlyphs = ClusterGlyphs(glyphs)
        let longestName = sides.joined().reduce(0) { max($0, names[$1].displayWidth) }
        nameColumns = min(Self.maxNameColumns, longestName) + 1

        // With the half blocks ▀ and ▄, a row can show two observers, but not three. So if pairs
        // of observers need every row, the header is dropped, except in a very low chart.
        let observerPairCount = (matrix.rows.count + 1) / 2
        let pairsNeedEveryRow = observerPairCount == area.rows
        let dropsHeader = pairsNeedEveryRow && area.rows >= Self.minRowsWithoutHeader
        headerRows = dropsHeader ? 0 : 1

        observers = Self.groups(of: sides, atMost: max(1, area.rows - headerRows))
        subjects = Self.groups(of: sides, atMost: max(1, area.columns - nameColumns))
        observersPerCell = observers.map(\.count).max() ?? 1
        subjectsPerCell = subjects.map(\.count).max() ?? 1
    }

    /// True if each cell stands for one observer and one subject.
    private var isExact: Bool { observersPerCell == 1 && subjectsPerCell == 1 }

    /// True if a cell stands for up to two observers, one in each half, and one subject.
    private var usesHalfBlocks: Bool { observersPerCell == 2 && subjectsPerCell == 1 }

    /// The number of rows that the chart uses, with its header.
    package var rowCount: Int { headerRows + (observers.count - 1) * rowStep + 1 }

    /// True if the area is so large that the chart can spread out in both directions.
    private var isSpacious: Bool {
        let isWide = Self.spaciousColumnStep * subjects.count <= area.columns - nameColumns
        let isTall = area.rows >= max(Self.minSpaciousRows, 2 * observers.count)
        return isWide && isTall
    }

    /// The distance in rows from one observer to the next.
    private var rowStep: Int { isSpacious ? 2 : 1 }

    package var legend: [StyledText] {
        var entries = MemberStatus.allCases.map { (cell(for: $0), "\($0)") }
        if !isExact && !usesHalfBlocks { entries.append((Self.someDead, "some")) }
        return entries.map { StyledText.sign($0.glyph, $0.style) + .label(" \($1)") }
    }

    // MARK: Drawing

    /// Draws the matrix, and highlights the name of `selected` if that node has a row to itself.
    package func draw(on canvas: inout Canvas, selected: NodeID?) {
        guard area.rows >= 2, area.columns > nameColumns else { return }
        let plot = area.droppingColumns(nameColumns)
        let step = columnStep(in: plot)
        if headerRows > 0 { drawSubjectNames(above: plot, step: step, on: &canvas) }

        let subjectSets = subjects.map { NodeSet($0) }
        for (offset, nodes) in observers.enumerated() {
            let row = area.row + headerRows + offset * rowStep
            canvas.write(
                names[nodes[0]].shortened(to: nameColumns - 1), column: area.column, row: row,
                style: nodes == [selected] ? .selected : .label)

            let lists = nodes.map { matrix.rows[$0.index] }
            for (index, subjectSet) in subjectSets.enumerated() {
                let column = plot.column + index * step
                let cell = cell(of: lists, about: subjectSet)
                canvas[column, row] = cell
                // If one column is free between the subjects, a block fills that column too, so
                // that adjacent blocks form one area. Other symbols leave it blank.
                if step == 2 && Self.blockGlyphs.contains(cell.glyph) {
                    canvas[column + 1, row] = cell
                }
            }
        }
    }

    /// Returns the distance in columns from one subject to the next.
    private func columnStep(in plot: Rect) -> Int {
        if isSpacious { return Self.spaciousColumnStep }
        return 2 * subjects.count <= plot.columns ? 2 : 1
    }

    /// Writes the header. It names every fifth subject, or every fourth if their number is a
    /// multiple of four, and any other whose name is shorter than `step`. A name is left out if it
    /// would touch the previous name or pass the right edge.
    private func drawSubjectNames(above plot: Rect, step: Int, on canvas: inout Canvas) {
        let interval = subjects.count.isMultiple(of: 4) ? 4 : 5
        var firstFreeOffset = 0
        for (index, nodes) in subjects.enumerated() {
            let offset = index * step
            guard offset >= firstFreeOffset else { continue }

            let name = names[nodes[0]]
            let isWanted = index.isMultiple(of: interval) || name.displayWidth < step
            guard isWanted, offset + name.displayWidth <= plot.columns else { continue }
            canvas.write(name, column: plot.column + offset, row: area.row, style: .label)
            firstFreeOffset = offset + name.displayWidth + 1
        }
    }

    // MARK: Cells

    /// The cell in which only some pairs of an observer and a subject have the status dead.
    private static let someDead = Cell(glyph: "▒", style: .missing)

    private func cell(for status: MemberStatus) -> Cell {
        let glyph: Unicode.Scalar =
            switch status {
            case .alive where isExact: clusterGlyphs.pick("■", "■", "+")
            case .alive: clusterGlyphs.pick("·", "·", ".")
            case .suspect: "?"
            case .dead: isExact ? "✗" : "█"
            }
        return Cell(glyph: glyph, style: status.style)
    }

    /// Returns the cell for the subjects `nodes` in the membership lists of some observers. The
    /// list of an observer that is down is nil.
    private func cell(of lists: [MembershipMatrix.Row?], about nodes: NodeSet) -> Cell {
        // Both counts are of pairs of an observer and a subject.
        var pairCount = 0
        var deadCount = 0
        var hasSuspect = false
        for case let list? in lists {
            pairCount += nodes.count
            if !list.dead.isEmpty { deadCount += list.dead.intersection(nodes).count }
            if !hasSuspect && !list.suspects.isEmpty {
                hasSuspect = !list.suspects.intersection(nodes).isEmpty
            }
        }

        let areAllObserversDown = pairCount == 0
        if areAllObserversDown { return Cell(glyph: "─", style: .faint) }
        if deadCount == 0 { return cell(for: hasSuspect ? .suspect : .alive) }
        if deadCount == pairCount { return cell(for: .dead) }
        guard usesHalfBlocks else { return Self.someDead }

        // Exactly one of the two observers has declared the subject dead.
        let upperList = lists[0]
        let isDeadForUpper = upperList.map { !$0.dead.intersection(nodes).isEmpty } ?? false
        return Cell(glyph: isDeadForUpper ? "▀" : "▄", style: .missing)
    }

    // MARK: Groups

    // If the cluster has more nodes than the chart has rows or columns, groups of nodes share them.
    // With the sides `abcde` and `fgh`:
    //
    //     at most 4 groups    ab  cd  ef  gh
    //     at most 3 groups    abc  de  fgh
    //
    // A group of two may mix sides, as `ef` does. (In a row, the half blocks ▀ and ▄ can often tell
    // the two apart.) Larger groups stay within their sides, unless there are too many sides.

    /// Divides the nodes of `sides`, in order, into at most `limit` small groups.
    private static func groups(of sides: [[NodeID]], atMost limit: Int) -> [[NodeID]] {
        let allNodes = Array(sides.joined())
        let leastSize = max(1, (allNodes.count + limit - 1) / limit)

        // Each side that is kept apart may end with an incomplete group, which wastes room. Such
        // groups may be at most half of all, rounded up.
        let maxSideCount = (limit + 1) / 2
        let keepsSidesApart = leastSize > 2 && sides.count <= maxSideCount
        let parts = keepsSidesApart ? sides : [allNodes]

        // Larger groups make up for the wasted room.
        var size = leastSize
        while groupCount(of: parts, size: size) > limit { size += 1 }

        return parts.flatMap { part in
            stride(from: 0, to: part.count, by: size).map { Array(part[$0...].prefix(size)) }
        }
    }

    private static func groupCount(of parts: [[NodeID]], size: Int) -> Int {
        parts.reduce(0) { count, part in count + (part.count + size - 1) / size }
    }
}

package import Engine
import Text

/// The picture of a `MembershipMatrix`. The row of an *observer* shows the status that its failure
/// detector gives to each *subject*, in the columns: alive (■), suspect (?) or dead (✗).
///
/// ```
///     n0      n4
///  n0 ■ ■ ■ ✗ ✗
///  n1 ■ ■ ? ✗ ✗
/// ```
///
/// If it does not fit, a row or a column stands for a group of nodes. Alive is then a small dot and
/// dead a full block, so that a half block (▀, ▄) can show without colour which of two observers
/// has declared the subject dead.
package struct MembershipChart {
    private let matrix: MembershipMatrix
    /// The nodes of each row, and of each column.
    private let observers: [[NodeID]]
    private let subjects: [[NodeID]]
    private let names: NodeNames
    private let signs: ClusterGlyphs
    private let area: Rect
    /// The width of the names of the rows, with the gap after them.
    private let nameColumns: Int
    /// The rows for the names of the columns: 1, or 0 if half blocks need every row.
    private let headerRows: Int
    /// The numbers of observers in a row, and of nodes in a column.
    private let cellSize: (rows: Int, columns: Int)

    /// Creates the chart with the nodes in the order of `sides`, the sides of a partition or a
    /// split brain. If possible, no cell stands for nodes of different sides.
    package init(
        _ matrix: MembershipMatrix, sides: [[NodeID]], names: NodeNames, glyphs: GlyphSet,
        in area: Rect
    ) {
        self.matrix = matrix
        self.names = names
        self.area = area
        signs = ClusterGlyphs(glyphs)
        nameColumns = min(10, sides.joined().reduce(0) { max($0, names[$1].columns) }) + 1

        let pairsNeedEveryRow = (matrix.rows.count + 1) / 2 == area.rows
        headerRows = area.rows > 4 && pairsNeedEveryRow ? 0 : 1
        observers = Self.groups(of: sides, atMost: max(1, area.rows - headerRows))
        subjects = Self.groups(of: sides, atMost: max(1, area.columns - nameColumns))
        cellSize = (observers.map(\.count).max() ?? 1, subjects.map(\.count).max() ?? 1)
    }

    /// True if each cell stands for one observer and one subject.
    private var isExact: Bool { cellSize == (1, 1) }

    /// True if a cell stands for up to two observers, one in each half, and one subject.
    private var usesHalfBlocks: Bool { cellSize == (2, 1) }

    /// The number of rows that the chart uses, with its header.
    package var rowCount: Int { headerRows + (observers.count - 1) * rowStep + 1 }

    /// The rows from one observer to the next: 2 if a large pane has room for a large matrix.
    private var rowStep: Int {
        let isWide = 4 * subjects.count <= area.columns - nameColumns
        return isWide && area.rows >= max(20, 2 * observers.count) ? 2 : 1
    }

    /// The meaning of the symbols.
    package var legend: [StyledText] {
        var entries = MemberStatus.allCases.map { (cell(for: $0), "\($0)") }
        if !isExact && !usesHalfBlocks { entries.append((Self.someDead, "some")) }
        return entries.map { StyledText.sign($0.glyph, $0.style) + .label(" \($1)") }
    }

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
                // Blocks join, whereas other symbols keep a gap.
                if step == 2 && ["█", "▀", "▄", "▒"].contains(cell.glyph) {
                    canvas[column + 1, row] = cell
                }
            }
        }
    }

    /// Returns the distance in columns from one subject to the next.
    private func columnStep(in plot: Rect) -> Int {
        if rowStep == 2 { return 4 }
        return 2 * subjects.count <= plot.columns ? 2 : 1
    }

    /// Names every fourth or fifth column, and the others if their names are shorter than `step`.
    private func drawSubjectNames(above plot: Rect, step: Int, on canvas: inout Canvas) {
        let interval = subjects.count.isMultiple(of: 4) ? 4 : 5
        var firstFreeOffset = 0
        for (index, nodes) in subjects.enumerated() {
            let offset = index * step
            guard offset >= firstFreeOffset else { continue }

            let name = names[nodes[0]]
            let isWanted = index.isMultiple(of: interval) || name.columns < step
            guard isWanted, offset + name.columns <= plot.columns else { continue }
            canvas.write(name, column: plot.column + offset, row: area.row, style: .label)
            firstFreeOffset = offset + name.columns + 1
        }
    }

    /// Divides the sides into at most `limit` groups that are as small as possible.
    private static func groups(of sides: [[NodeID]], atMost limit: Int) -> [[NodeID]] {
        let all = Array(sides.joined())
        var size = max(1, (all.count + limit - 1) / limit)

        // Groups of two may mix sides, because half blocks show both nodes exactly. Larger groups
        // stay within their sides, unless there are too many sides.
        let keepsSidesApart = size > 2 && 2 * sides.count <= limit + 1
        let parts = keepsSidesApart ? sides : [all]
        func groupCount(ofSize size: Int) -> Int {
            parts.reduce(0) { $0 + ($1.count + size - 1) / size }
        }
        while groupCount(ofSize: size) > limit { size += 1 }

        return parts.flatMap { part in
            stride(from: 0, to: part.count, by: size).map { Array(part[$0...].prefix(size)) }
        }
    }

    /// The cell in which only some pairs of an observer and a subject have the status dead.
    private static let someDead = Cell(glyph: "▒", style: .missing)

    private func cell(for status: MemberStatus) -> Cell {
        let glyph: Unicode.Scalar =
            switch status {
            case .alive: isExact ? signs.pick("■", "■", "+") : signs.pick("·", "·", ".")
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

        guard pairCount > 0 else { return Cell(glyph: "─", style: .faint) }
        guard deadCount > 0 else { return cell(for: hasSuspect ? .suspect : .alive) }
        if deadCount == pairCount { return cell(for: .dead) }
        guard usesHalfBlocks else { return Self.someDead }

        let upperObserver = lists[0]
        let isUpper = upperObserver.map { !$0.dead.intersection(nodes).isEmpty } ?? false
        return Cell(glyph: isUpper ? "▀" : "▄", style: .missing)
    }
}

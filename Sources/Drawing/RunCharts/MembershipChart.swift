package import Engine
import Text

/// The membership matrix, with a row for each observer and a column for each node.
///
/// ```
///     n0      n4
///  n0 ■ ■ ■ ✗ ✗
///  n1 ■ ■ ? ✗ ✗
/// ```
///
/// If it does not fit, a cell stands for several nodes. Ink then means trouble, so that half blocks
/// need no colour.
package struct MembershipChart {
    private let matrix: MembershipMatrix
    /// The nodes of each row, and of each column.
    private let observers: [[NodeID]]
    private let subjects: [[NodeID]]
    private let names: NodeNames
    private let signs: ClusterGlyphs
    private let area: Rect
    private let nameColumns: Int
    /// The rows for the names of the columns: 1, or 0 if half blocks need every row.
    private let headerRows: Int
    /// The numbers of observers in a row, and of nodes in a column.
    private let cellSize: (rows: Int, columns: Int)

    /// Creates the chart with the nodes in the order of `sides`. If possible, no cell stands for
    /// nodes of different sides.
    package init(
        _ matrix: MembershipMatrix, sides: [[NodeID]], names: NodeNames, glyphs: GlyphSet,
        in area: Rect
    ) {
        (self.matrix, self.names, self.area) = (matrix, names, area)
        signs = ClusterGlyphs(glyphs)
        nameColumns = min(10, sides.joined().reduce(0) { max($0, names[$1].columns) }) + 1
        headerRows = area.rows > 4 && (matrix.rows.count + 1) / 2 == area.rows ? 0 : 1
        observers = Self.groups(of: sides, atMost: max(1, area.rows - headerRows))
        subjects = Self.groups(of: sides, atMost: max(1, area.columns - nameColumns))
        cellSize = (observers.map(\.count).max() ?? 1, subjects.map(\.count).max() ?? 1)
    }

    private var isExact: Bool { cellSize == (1, 1) }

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
        if !isExact && cellSize != (2, 1) { entries.append((Self.someDead, "some")) }
        return entries.map { StyledText.sign($0.glyph, $0.style) + .label(" \($1)") }
    }

    package func draw(on canvas: inout Canvas, selected: NodeID?) {
        guard area.rows >= 2, area.columns > nameColumns else { return }
        let plot = area.droppingColumns(nameColumns)
        let step = rowStep == 2 ? 4 : 2 * subjects.count <= plot.columns ? 2 : 1
        var free = 0
        for (column, nodes) in subjects.enumerated() where headerRows > 0 && column * step >= free {
            let name = names[nodes[0]]
            let isRound = column.isMultiple(of: subjects.count.isMultiple(of: 4) ? 4 : 5)
            guard isRound || name.columns < step, column * step + name.columns <= plot.columns
            else { continue }
            canvas.write(name, column: plot.column + column * step, row: area.row, style: .label)
            free = column * step + name.columns + 1
        }
        let sets = subjects.map { NodeSet($0) }
        for (offset, nodes) in observers.enumerated() {
            let row = area.row + headerRows + offset * rowStep
            canvas.write(
                names[nodes[0]].shortened(to: nameColumns - 1), column: area.column, row: row,
                style: nodes == [selected] ? .selected : .label)
            let lists = nodes.map { matrix.rows[$0.index] }
            for (column, set) in sets.enumerated() {
                let cell = cell(of: lists, about: set)
                canvas[plot.column + column * step, row] = cell
                // Blocks join, whereas other symbols keep a gap.
                if step == 2 && ["█", "▀", "▄", "▒"].contains(cell.glyph) {
                    canvas[plot.column + column * step + 1, row] = cell
                }
            }
        }
    }

    /// Divides the sides into at most `limit` groups that are as small as possible.
    private static func groups(of sides: [[NodeID]], atMost limit: Int) -> [[NodeID]] {
        let all = Array(sides.joined())
        var size = max(1, (all.count + limit - 1) / limit)
        // Half blocks show two nodes exactly, whatever their sides.
        let parts = size > 2 && 2 * sides.count <= limit + 1 ? sides : [all]
        while parts.reduce(0, { $0 + ($1.count + size - 1) / size }) > limit { size += 1 }
        return parts.flatMap { part in
            stride(from: 0, to: part.count, by: size).map { Array(part[$0...].prefix(size)) }
        }
    }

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

    /// Returns the cell for the lists of some observers, which are nil for nodes that are down.
    private func cell(of lists: [MembershipMatrix.Row?], about nodes: NodeSet) -> Cell {
        var (total, dead, hasSuspect) = (0, 0, false)
        for case let list? in lists {
            total += nodes.count
            if !list.dead.isEmpty { dead += list.dead.intersection(nodes).count }
            if !hasSuspect && !list.suspects.isEmpty {
                hasSuspect = !list.suspects.intersection(nodes).isEmpty
            }
        }
        guard total > 0 else { return Cell(glyph: "─", style: .faint) }
        guard dead > 0 else { return cell(for: hasSuspect ? .suspect : .alive) }
        if dead == total { return cell(for: .dead) }
        guard cellSize == (2, 1) else { return Self.someDead }
        let isUpper = lists[0].map { !$0.dead.intersection(nodes).isEmpty } ?? false
        return Cell(glyph: isUpper ? "▀" : "▄", style: .missing)
    }
}

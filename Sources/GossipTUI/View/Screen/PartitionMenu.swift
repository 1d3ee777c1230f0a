import Drawing
import Text

/// The menu of partitions.
struct PartitionMenu {
    let bindings: [KeyBinding]
    /// The whole area, border included.
    let area: Rect
    private let lines: [StyledText]
    /// The columns from one entry with its description to the next; nil if there is only room for
    /// short entries.
    private let entryColumns: Int?
    /// The columns between entries on the same line.
    private static let gap = 2

    /// Places the menu at the lower edge of `area`, with as many entries on a line as fit.
    init(bindings: [KeyBinding], in area: Rect) {
        self.bindings = bindings
        let labelColumns = bindings.map(\.label.columns).max() ?? 0
        let full = bindings.map {
            StyledText($0.label.padded(to: labelColumns), .key)
                + StyledText("  \($0.summary)", .plain)
        }
        let columns = area.columns - 4
        let widest = (full.map(\.columns).max() ?? 0) + Self.gap
        let perLine = max(1, (columns + Self.gap) / widest)
        let fullLines = stride(from: 0, to: full.count, by: perLine).map { first in
            full[first...].prefix(perLine).enumerated().reduce(StyledText.empty) { line, entry in
                line.padded(to: entry.offset * widest) + entry.element
            }
        }
        let isFull = fullLines.count + 2 <= area.rows
        entryColumns = isFull ? widest : nil
        lines = isFull ? fullLines : Self.packed(bindings, within: columns)
        self.area = area.lowest(lines.count + 2)
    }

    /// Returns short entries, as many on a line as fit.
    private static func packed(_ bindings: [KeyBinding], within columns: Int) -> [StyledText] {
        let entries = bindings.map { binding in
            StyledText.key(binding.label, String(binding.summary.prefix { $0 != ":" && $0 != " " }))
        }
        return StyledText.packing(entries, by: " ", within: columns)
    }

    /// Draws the menu. Its title offers `command`, with which the user chooses the nodes.
    func draw(on canvas: inout Canvas, command: String) {
        guard area.columns >= 6, area.rows >= 3 else { return }
        let title = "partitions ── or type \(command)"
        let fits = title.columns <= PaneFrame.titleColumns(in: area)
        canvas.drawFrame(area, title: fits ? title : "partitions")
        canvas.write(lines, in: PaneFrame.inside(of: area))
    }

    /// Returns the action of the entry at `point`; nil if there is none.
    func action(at point: Point) -> Action? {
        let inside = PaneFrame.inside(of: area)
        guard let entryColumns, inside.contains(point) else { return nil }
        let perLine = max(1, (inside.columns + Self.gap) / entryColumns)
        let index = (point.column - inside.column) / entryColumns
        guard index < perLine else { return nil }
        return bindings.dropFirst((point.row - inside.row) * perLine + index).first?.action
    }
}

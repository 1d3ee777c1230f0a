import Drawing
import Text

/// The popup that lists the ways to partition the cluster, each with its key. `Screen` draws it,
/// and a click asks it for the entry under the pointer.
///
/// The entries are aligned in a grid, with their whole descriptions. If that needs too many rows,
/// they are packed together with only their first words, and cannot be clicked.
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
        let columns = area.columns - 4
        let grid = Self.grid(bindings, within: columns)
        let gridFits = grid.lines.count + 2 <= area.rows
        entryColumns = gridFits ? grid.entryColumns : nil
        lines = gridFits ? grid.lines : Self.packed(bindings, within: columns)
        self.area = area.lowest(lines.count + 2)
    }

    /// Returns the entries with their descriptions, row by row, in cells as wide as the widest.
    private static func grid(_ bindings: [KeyBinding], within columns: Int) -> (
        lines: [StyledText], entryColumns: Int
    ) {
        let labelColumns = bindings.map(\.label.columns).max() ?? 0
        let entries = bindings.map {
            StyledText($0.label.padded(to: labelColumns), .key)
                + StyledText("  \($0.summary)", .plain)
        }
        let entryColumns = (entries.map(\.columns).max() ?? 0) + gap
        let perLine = max(1, (columns + gap) / entryColumns)

        var lines: [StyledText] = []
        for first in stride(from: 0, to: entries.count, by: perLine) {
            var line = StyledText.empty
            for (place, entry) in entries[first...].prefix(perLine).enumerated() {
                line = line.padded(to: place * entryColumns) + entry
            }
            lines.append(line)
        }
        return (lines, entryColumns)
    }

    /// Returns short entries, as many on a line as fit.
    private static func packed(_ bindings: [KeyBinding], within columns: Int) -> [StyledText] {
        let entries = bindings.map { binding in
            let firstWord = binding.summary.prefix { $0 != ":" && $0 != " " }
            return StyledText.key(binding.label, String(firstWord))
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
        let place = (point.column - inside.column) / entryColumns
        guard place < perLine else { return nil }

        let index = (point.row - inside.row) * perLine + place
        return bindings.dropFirst(index).first?.action
    }
}

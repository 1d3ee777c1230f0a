import Drawing
import Text

/// The popup that lists the ways to partition the cluster, each with its key.
///
/// The entries are aligned in a grid, with their whole descriptions. If that needs too many rows,
/// they are packed together with only their first words, and cannot be clicked.
struct PartitionMenu {
    let bindings: [KeyBinding]
    /// The whole area, border included.
    let area: Rect
    private let lines: [StyledText]
    private let arrangement: Arrangement

    private enum Arrangement {
        /// `entryColumns` is the width of a cell: the widest entry and the gap after it.
        case grid(entryColumns: Int)
        case packed
    }

    /// The columns of the border and the padding, on both sides together.
    private static let borderColumns = 4
    private static let borderRows = 2
    /// The columns between entries on the same line.
    private static let gap = 2

    /// Places the menu at the lower edge of `area`, with as many entries on a line as fit.
    init(bindings: [KeyBinding], in area: Rect) {
        self.bindings = bindings
        let columns = area.columns - Self.borderColumns
        let grid = Self.grid(bindings, within: columns)
        if grid.lines.count + Self.borderRows <= area.rows {
            arrangement = .grid(entryColumns: grid.entryColumns)
            lines = grid.lines
        } else {
            arrangement = .packed
            lines = Self.packed(bindings, within: columns)
        }
        self.area = area.bottomRows(lines.count + Self.borderRows)
    }

    /// Returns the number of the grid's cells on a line. The last cell needs no gap after it.
    private static func entriesPerLine(entryColumns: Int, within columns: Int) -> Int {
        max(1, (columns + gap) / entryColumns)
    }

    /// Returns the entries with their descriptions, row by row, in cells as wide as the widest.
    private static func grid(_ bindings: [KeyBinding], within columns: Int) -> (
        lines: [StyledText], entryColumns: Int
    ) {
        let labelColumns = bindings.map(\.label.displayWidth).max() ?? 0
        let entries = bindings.map {
            StyledText($0.label.padded(to: labelColumns), .key)
                + StyledText("  \($0.summary)", .plain)
        }
        let entryColumns = (entries.map(\.columns).max() ?? 0) + gap
        let perLine = entriesPerLine(entryColumns: entryColumns, within: columns)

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

    private static func packed(_ bindings: [KeyBinding], within columns: Int) -> [StyledText] {
        let entries = bindings.map { binding in
            let firstWord = binding.summary.prefix { $0 != ":" && $0 != " " }
            return StyledText.key(binding.label, String(firstWord))
        }
        return StyledText.packing(entries, by: " ", within: columns)
    }

    /// Draws the menu. Its title offers `command`, with which the user chooses the nodes.
    func draw(on canvas: inout Canvas, command: String) {
        let hasRoomForText = area.columns >= Self.borderColumns + 2 && area.rows > Self.borderRows
        guard hasRoomForText else { return }
        let title = "partitions ── or type \(command)"
        let fits = title.displayWidth <= PaneFrame.titleColumns(in: area)
        canvas.drawFrame(area, title: fits ? title : "partitions")
        canvas.write(lines, in: PaneFrame.contentArea(of: area))
    }

    func action(at point: Point) -> Action? {
        let inside = PaneFrame.contentArea(of: area)
        guard case .grid(let entryColumns) = arrangement, inside.contains(point) else { return nil }
        let perLine = Self.entriesPerLine(entryColumns: entryColumns, within: inside.columns)
        let place = (point.column - inside.column) / entryColumns
        guard place < perLine else { return nil }

        let index = (point.row - inside.row) * perLine + place
        return index < bindings.count ? bindings[index].action : nil
    }
}

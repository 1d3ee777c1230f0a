import Drawing
import Text

/// The help: the keys that matter most, the other key bindings by group, and the legend.
///
/// `HelpLayout` divides the `sections` into one to three strips of text, which scroll together:
///
/// ```
/// ╭ help ── Esc closes, / searches, ↑ ↓ scroll ─────╮
/// │ Start here               Nodes and the mouse    │
/// │ space  pause or resume   ←↑↓→   select a node   │
/// │ t      next topology                            │
/// ```
struct HelpOverlay {
    let state: DashboardState

    /// The fewest columns beside the help in which the panes behind it stay visible.
    private static let minMarginColumns = 8

    /// The columns of the frame's upper edge that are not available for the title.
    private static let titleMargin = 6

    struct Section: Hashable {
        var heading: String
        var entries: [Entry]
    }

    struct Entry: Hashable {
        var label: StyledText
        var summary: String
        /// Additional text that a search matches.
        var keywords = ""
    }

    var keys: KeyMap { state.keys }

    /// The text that the user searches for; nil if no search is open.
    var search: String? { state.input.popup.helpBrowser?.search }

    /// Draws the help, scrolled by `skipped` lines or as far as possible.
    func draw(on canvas: inout Canvas, skipping skipped: Int = 0) {
        guard let layout = makeLayout(in: canvas.bounds) else { return }

        // The box is as wide as its text, or as its title if that is wider.
        let title = title(canScroll: layout.framedHeight > canvas.rows)
        let columnsForTitle = min(canvas.columns, title.displayWidth + Self.titleMargin)
        let columns = max(layout.framedWidth, columnsForTitle)
        let rows = min(canvas.rows, layout.framedHeight)
        let box = Rect(
            column: (canvas.columns - columns) / 2, row: (canvas.rows - rows) / 2,
            columns: columns, rows: rows)

        // A narrow margin would show only scraps of the panes behind the help, so it is cleared.
        if box.column < Self.minMarginColumns { canvas.fill(canvas.bounds, with: .blank) }
        canvas.drawFrame(box, title: title)

        let firstLine = min(max(0, skipped), layout.framedHeight - rows)
        for (index, strip) in layout.strips.enumerated() {
            let area = PaneFrame.contentArea(of: box).droppingColumns(layout.offset(ofStrip: index))
            canvas.write(Array(strip.dropFirst(firstLine)), in: area.leftColumns(layout.stripWidth))
        }
    }

    private func title(canScroll: Bool) -> String {
        let scrolling = canScroll ? ", ↑ ↓ scroll" : ""
        guard let search else {
            return "help ── \(keys.label(for: .close)) closes, / searches\(scrolling)"
        }
        return "help ── /\(search) (Esc shows all)\(scrolling)"
    }

    /// Returns the number of lines that do not fit on the screen.
    func overflowLineCount() -> Int {
        let screen = Rect(columns: state.columns, rows: state.rows)
        return makeLayout(in: screen).map { max(0, $0.framedHeight - screen.rows) } ?? 0
    }

    /// Returns the help as it is laid out inside a frame on `screen`; nil if there is no room.
    private func makeLayout(in screen: Rect) -> HelpLayout? {
        HelpLayout(sections, in: screen.insideBorder, areSearchResults: search != nil)
    }

    /// Returns the entries in lines of at most `width` columns, with their summaries aligned.
    static func lines(of entries: [Entry], width: Int) -> [StyledText] {
        let indent = (entries.map(\.label.columns).max() ?? 0) + 2
        var lines: [StyledText] = []
        for entry in entries {
            let summaryLines = entry.summary.wrapped(to: width - indent, style: .plain)
            for (row, summaryLine) in summaryLines.enumerated() {
                let label = row == 0 ? entry.label : .empty
                lines.append(label.padded(to: indent, style: .plain) + summaryLine)
            }
        }
        return lines
    }
}

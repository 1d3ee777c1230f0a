import Drawing
import Text

/// The help: the keys that matter most, the other key bindings by group, and the legend.
///
/// This file lays out the `sections` in one to three columns, which scroll together:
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
    private static let narrowestMargin = 8

    /// The least and the greatest width of a column of text.
    private static let minTextWidth = 12
    private static let maxTextWidth = 52

    /// The least room inside the frame for two and for three columns of text.
    private static let minRoomForTwoColumns = 70
    private static let minRoomForThreeColumns = 116

    /// The room between two columns of text.
    private static let gap = 2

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

    /// A section as lines of text. A block is never divided between two columns.
    private typealias Block = [StyledText]

    /// The whole help in columns of text, which may be longer than the screen.
    private struct HelpPage {
        /// The lines of each column, from left to right.
        let texts: [[StyledText]]
        /// The width of each column.
        let width: Int

        /// The height of the longest column, with the frame.
        var framedHeight: Int { (texts.map(\.count).max() ?? 0) + 2 }
    }

    var keys: KeyMap { state.keys }

    /// The text that the user searches for; nil if no search is open.
    var search: String? { state.input.popup.helpBrowser?.search }

    /// Draws the help, scrolled by `skipped` lines or as far as possible.
    func draw(on canvas: inout Canvas, skipping skipped: Int = 0) {
        guard let page = page(in: canvas.bounds) else { return }

        // The box is as wide as its text, or as its title if that is wider. The text has a border
        // and a space on each side, and no gap after its last column.
        let title = title(canScroll: page.framedHeight > canvas.rows)
        let columnsForText = page.texts.count * (page.width + Self.gap) - Self.gap + 4
        let columnsForTitle = min(canvas.columns, title.columns + 6)
        let columns = max(columnsForText, columnsForTitle)
        let rows = min(canvas.rows, page.framedHeight)
        let box = Rect(
            column: (canvas.columns - columns) / 2, row: (canvas.rows - rows) / 2,
            columns: columns, rows: rows)

        // A narrow margin would show only scraps of the panes behind the help, so it is cleared.
        if box.column < Self.narrowestMargin { canvas.fill(canvas.bounds, with: .blank) }
        canvas.drawFrame(box, title: title)

        let firstLine = min(max(0, skipped), page.framedHeight - rows)
        for (index, text) in page.texts.enumerated() {
            let area = PaneFrame.inside(of: box).droppingColumns(index * (page.width + Self.gap))
            canvas.write(Array(text.dropFirst(firstLine)), in: area.leftmost(page.width))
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
    func overflow() -> Int {
        let screen = Rect(columns: state.columns, rows: state.rows)
        return page(in: screen).map { max(0, $0.framedHeight - screen.rows) } ?? 0
    }

    // MARK: Layout

    /// Returns the help in one to three columns; nil if the screen has no room at all.
    private func page(in screen: Rect) -> HelpPage? {
        let room = screen.inner
        let columnCount =
            switch room.columns {
            case Self.minRoomForThreeColumns...: 3
            case Self.minRoomForTwoColumns...: 2
            default: 1
            }
        let width = min(Self.maxTextWidth, (room.columns - Self.gap * columnCount) / columnCount)
        guard width >= Self.minTextWidth, room.rows >= 1 else { return nil }

        let blocks: [Block] = sections.map { section in
            [StyledText(section.heading, .title)] + Self.lines(of: section.entries, width: width)
        }
        let isSearching = search != nil
        let texts =
            columnCount > 1 && !isSearching
            ? Self.withBasicsOnTop(blocks, over: columnCount)
            : Self.balanced(blocks, over: columnCount)
        return HelpPage(texts: texts, width: width)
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

    /// Distributes the blocks over two or three columns, so that a beginner finds the basics
    /// without scrolling. It relies on the order of `sections`. With three columns:
    ///
    ///     tops:   │ main keys │ nodes and the mouse │ next group of keys │
    ///             │           │ commands to type    │                    │
    ///     rests:  │ the remaining blocks, balanced over the columns      │
    private static func withBasicsOnTop(_ blocks: [Block], over count: Int) -> [[StyledText]] {
        var remaining = blocks
        let mainKeys = remaining.removeFirst()
        let nodesAndMouse = remaining.removeFirst()
        let commandsToType = remaining.removeFirst()
        let firstSteps: Block = nodesAndMouse + [.empty] + commandsToType
        var tops = [mainKeys, firstSteps]
        if count == 3 { tops.append(remaining.removeFirst()) }

        var rests = balanced(remaining, over: count)
        // Few blocks may leave the last column unused.
        if rests.count < count { rests.append([]) }

        // The rests begin in the same row, after a blank line below the longest top.
        let topHeight = tops.map(\.count).reduce(0, max) + 1
        return zip(tops, rests).map { top, rest in
            top + Array(repeating: .empty, count: topHeight - top.count) + rest
        }
    }

    /// Distributes the blocks over the columns, in order, so that the longest column is as short as
    /// possible. It tries each end of the first column, and balances the rest recursively.
    private static func balanced(_ blocks: [Block], over count: Int) -> [[StyledText]] {
        let column = { (part: ArraySlice<Block>) in Array(part.joined(separator: [.empty])) }
        guard count > 1, blocks.count > 1 else { return [column(blocks[...])] }

        let choices = (1..<blocks.count).map { split in
            [column(blocks[..<split])] + balanced(Array(blocks[split...]), over: count - 1)
        }
        let height = { (columns: [[StyledText]]) in columns.map(\.count).max() ?? 0 }
        return choices.min { height($0) < height($1) } ?? []
    }
}

import Drawing
import Engine

/// The help: all keys by group, and the legend of symbols.
struct HelpOverlay {
    let glyphs: GlyphSet
    var keys = KeyTable.standard
    /// The text that entries must contain; nil for all entries.
    var search: String?
    /// True to explain the symbols of real nodes as well.
    var hasRealNodes = false
    /// The wishes without a meaning at the moment, whose keys are left out.
    var idleWishes: [Wish] = []

    /// The number of columns beside the help from which the panes behind it can be seen.
    private static let narrowestMargin = 8

    struct Section: Hashable {
        var heading: String
        var entries: [Entry]
    }

    struct Entry: Hashable {
        var label: StyledText
        var summary: String
        /// More text to search.
        var otherWords = ""
    }

    /// Draws the help, scrolled by `skipped` lines or as far as possible.
    func draw(on canvas: inout Canvas, skipping skipped: Int = 0) {
        guard let page = Page(of: self, in: canvas.bounds) else { return }
        let columns = page.texts.count * (page.columnWidth + 2) + 2
        let rows = page.shownRows + 2
        let box = Rect(
            column: (canvas.columns - columns) / 2, row: (canvas.rows - rows) / 2,
            columns: columns, rows: rows)
        // Next to the edge of the screen, only a strip of the panes would be left.
        if box.column < Self.narrowestMargin { canvas.fill(canvas.bounds, with: .blank) }
        canvas.drawFrame(box, title: title(isLong: page.surplus > 0))
        let first = min(max(0, skipped), page.surplus)
        for (index, text) in page.texts.enumerated() {
            let column = box.column + 2 + index * (page.columnWidth + 2)
            canvas.write(
                Array(text.dropFirst(first)),
                in: Rect(
                    column: column, row: box.row + 1, columns: page.columnWidth,
                    rows: page.shownRows))
        }
    }

    private func title(isLong: Bool) -> String {
        let scrolling = isLong ? ", ↑ ↓ scroll" : ""
        guard let search else {
            return "help ── \(keys.label(for: .close)) closes, / searches\(scrolling)"
        }
        return "help ── /\(search) (Esc shows all)\(scrolling)"
    }

    /// Returns the number of lines that do not fit on a screen of this size.
    func surplus(columns: Int, rows: Int) -> Int {
        let screen = Rect(column: 0, row: 0, columns: columns, rows: rows)
        return Page(of: self, in: screen)?.surplus ?? 0
    }

    /// The help laid out for a screen, in one to three columns.
    private struct Page {
        let texts: [[StyledText]]
        let columnWidth: Int
        let shownRows: Int
        /// The number of lines that do not fit.
        let surplus: Int

        /// Nil if the screen has no room at all.
        init?(of help: HelpOverlay, in screen: Rect) {
            let room = screen.inner
            let columnCount = room.columns >= 116 ? 3 : room.columns >= 70 ? 2 : 1
            let width = min(52, (room.columns - 2 - 2 * (columnCount - 1)) / columnCount)
            guard width >= 12, room.rows >= 1 else { return nil }
            let blocks = help.sections.map { help.lines(of: $0, width: width) }
            let pages = HelpOverlay.balanced(blocks, over: columnCount)
            texts = pages.map { Array($0.joined(separator: [.empty])) }
            columnWidth = width
            let needed = texts.map(\.count).max() ?? 0
            shownRows = min(room.rows, needed)
            surplus = needed - shownRows
        }
    }

    /// The groups of the key table, then the legend. A search includes the commands.
    var sections: [Section] {
        let bindings = (keys.watching + keys.partitionMenu).filter {
            !idleWishes.contains($0.wish)
        }
        let groups = KeyBinding.Group.allCases.map { group in
            Section(
                heading: group == .partition
                    ? "\(group.rawValue), after \(keys.label(for: .openPartitionMenu))"
                    : group.rawValue,
                entries: bindings.filter { $0.group == group && !$0.keys.isEmpty }.map {
                    Entry(
                        label: StyledText($0.label, .key), summary: $0.summary,
                        otherWords: Self.otherWords(for: $0))
                })
        }
        let all = groups + [legend] + (search == nil ? [] : [commands])
        let found = all.map { section in
            let entries = section.entries.filter(isFound)
            // Entries with the text in their name come before those that only mention it.
            return Section(
                heading: section.heading,
                entries: entries.filter(isNamed) + entries.filter { !isNamed($0) })
        }.filter { !$0.entries.isEmpty }
        return found.isEmpty ? [Section(heading: "No matches.", entries: [])] : found
    }

    /// Other names of the action: in the footer, in a configuration file, and as a command.
    private static func otherWords(for binding: KeyBinding) -> String {
        let command: String? = if case .skip = binding.wish { "seek" } else { nil }
        return [binding.footer, binding.name, command].compactMap(\.self).joined(separator: " ")
    }

    /// The commands and their arguments.
    private var commands: Section {
        Section(
            heading: "Commands, after \(keys.label(for: .type("")))",
            entries: TypedCommand.all.map { word in
                Entry(
                    label: StyledText(word.name, .key),
                    summary: word.choices.isEmpty
                        ? word.example ?? "" : word.choices.joined(separator: ", "))
            })
    }

    private func isFound(_ entry: Entry) -> Bool {
        isNamed(entry) || isSearched(entry.summary + " " + entry.otherWords)
    }

    private func isNamed(_ entry: Entry) -> Bool {
        isSearched(entry.label.spans.map(\.text).joined())
    }

    private func isSearched(_ text: String) -> Bool {
        guard let search, !search.isEmpty else { return true }
        return text.lowercased().contains(search.lowercased())
    }

    /// The symbols of the cluster's picture, some of which other panes use too.
    private var legend: Section {
        let signs = ClusterLegend.Sign.allCases.filter { sign in
            switch sign {
            case .presumed, .mistake: hasRealNodes
            case .hop: glyphs == .braille
            default: true
            }
        }
        return Section(
            heading: "Symbols", entries: signs.map(ClusterLegend(glyphs: glyphs).entry))
    }

    private func lines(of section: Section, width: Int) -> [StyledText] {
        [StyledText(section.heading, .title)] + Self.lines(of: section.entries, width: width)
    }

    /// Returns each entry in lines of at most `width` columns.
    static func lines(of entries: [Entry], width: Int) -> [StyledText] {
        let labelColumns = entries.map(\.label.columns).max() ?? 0
        let blank = StyledText(String(repeating: " ", count: labelColumns + 2), .plain)
        var lines: [StyledText] = []
        for entry in entries {
            let gap = String(repeating: " ", count: labelColumns + 2 - entry.label.columns)
            for (index, text) in entry.summary.wrapped(to: width - labelColumns - 2).enumerated() {
                let lead = index == 0 ? entry.label + StyledText(gap, .plain) : blank
                lines.append(lead + StyledText(text, .plain))
            }
        }
        return lines
    }

    /// Distributes the blocks over the columns, in order, so that the longest column is as short as
    /// possible.
    private static func balanced(
        _ blocks: [[StyledText]], over columnCount: Int
    ) -> [[[StyledText]]] {
        let height = { (part: [[StyledText]]) in part.reduce(-1) { $0 + $1.count + 1 } }
        guard columnCount > 1, blocks.count > 1 else { return [blocks] }
        let choices = (1..<blocks.count).map { split in
            [Array(blocks[..<split])]
                + balanced(Array(blocks[split...]), over: columnCount - 1)
        }
        let highest = { (columns: [[[StyledText]]]) in columns.map(height).max() ?? 0 }
        return choices.min { highest($0) < highest($1) } ?? [blocks]
    }
}

extension DashboardState {
    /// The help for the cluster on the screen.
    var help: HelpOverlay {
        HelpOverlay(
            glyphs: glyphs, keys: keys, search: helpSearch, hasRealNodes: realNodes != nil,
            idleWishes: idleWishes)
    }
}

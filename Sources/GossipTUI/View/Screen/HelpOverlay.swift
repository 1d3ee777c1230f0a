import Drawing
import Engine
import Text

/// The help: the keys that matter most, the other key bindings by group, and the legend.
struct HelpOverlay {
    let state: DashboardState

    /// The narrowest margin, in columns, in which the panes stay visible beside the help.
    private static let narrowestMargin = 8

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

    /// Draws the help, scrolled by `skipped` lines or as far as possible.
    func draw(on canvas: inout Canvas, skipping skipped: Int = 0) {
        guard let page = page(in: canvas.bounds) else { return }
        let title = title(isLong: page.height + 2 > canvas.rows)
        let textColumns = page.texts.count * (page.width + 2) + 2
        let columns = max(textColumns, min(canvas.columns, title.columns + 6))
        let rows = min(canvas.rows, page.height + 2)
        let box = Rect(
            column: (canvas.columns - columns) / 2, row: (canvas.rows - rows) / 2,
            columns: columns, rows: rows)
        // Next to the edge of the screen, only a strip of the panes would be left.
        if box.column < Self.narrowestMargin { canvas.fill(canvas.bounds, with: .blank) }
        let overflow = page.height + 2 - rows
        canvas.drawFrame(box, title: title)
        for (index, text) in page.texts.enumerated() {
            let area = PaneFrame.inside(of: box).droppingColumns(index * (page.width + 2))
            let shown = text.dropFirst(min(max(0, skipped), overflow))
            canvas.write(Array(shown), in: area.leftmost(page.width))
        }
    }

    private func title(isLong: Bool) -> String {
        let scrolling = isLong ? ", ↑ ↓ scroll" : ""
        guard let search = state.input.popup.helpBrowser?.search else {
            return "help ── \(keys.label(for: .close)) closes, / searches\(scrolling)"
        }
        return "help ── /\(search) (Esc shows all)\(scrolling)"
    }

    /// Returns the number of lines that do not fit on the screen.
    func overflow() -> Int {
        let screen = Rect(columns: state.columns, rows: state.rows)
        return page(in: screen).map { max(0, $0.height + 2 - screen.rows) } ?? 0
    }

    /// Returns the help in one to three columns, with the width of each and the height of the
    /// longest; nil if the screen has no room at all.
    private func page(in screen: Rect) -> (texts: [[StyledText]], width: Int, height: Int)? {
        let room = screen.inner
        let columnCount = room.columns >= 116 ? 3 : room.columns >= 70 ? 2 : 1
        let width = min(52, (room.columns - 2 * columnCount) / columnCount)
        guard width >= 12, room.rows >= 1 else { return nil }
        let blocks = sections.map { section in
            [StyledText(section.heading, .title)] + Self.lines(of: section.entries, width: width)
        }
        let hasFirstPage = columnCount > 1 && state.input.popup.helpBrowser?.search == nil
        let texts =
            hasFirstPage
            ? Self.withFirstPage(blocks, over: columnCount)
            : Self.balanced(blocks, over: columnCount)
        return (texts, width, texts.map(\.count).max() ?? 0)
    }

    /// Distributes the blocks so that even a low screen begins with the main keys, and beside them
    /// the two sections of `firstSteps`.
    private static func withFirstPage(_ blocks: [[StyledText]], over count: Int) -> [[StyledText]] {
        let tops = [blocks[0], blocks[1] + [.empty] + blocks[2], blocks[3]].prefix(count)
        let height = tops.map(\.count).reduce(0, max) + 1
        let rests = balanced(Array(blocks[(count + 1)...]), over: count)
        return zip(tops, rests + [[]]).map { top, rest in
            top + Array(repeating: .empty, count: height - top.count) + rest
        }
    }

    private var keys: KeyMap { state.keys }

    /// The key bindings that currently apply, by group, followed by the legend. A search also
    /// covers the commands.
    var sections: [Section] {
        let inapplicableActions = state.context.inapplicableActions
        let bindings = (keys.watching + keys.partitionMenu).filter {
            !inapplicableActions.contains($0.action)
        }
        var groups = KeyBinding.Group.allCases.map { group in
            Section(
                heading: group == .partition
                    ? "\(group.rawValue), after \(keys.label(for: .cluster(.openPartitionMenu)))"
                        + " or \(keys.label(for: .cluster(.toggleCut)))"
                    : group.rawValue,
                entries: bindings.filter { $0.group == group && !$0.keys.isEmpty }.map {
                    Entry(
                        label: StyledText($0.label, .key), summary: $0.summary,
                        keywords: Self.keywords(for: $0))
                })
        }
        groups.insert(contentsOf: firstSteps, at: 1)

        let legend = Section(
            heading: "Symbols",
            entries: ClusterLegend(state.run.cluster, glyphs: state.glyphs).entries)
        let challenge = Section(
            heading: "The challenge",
            entries: [
                Entry(
                    label: StyledText(keys.label(for: .menu(.open)), .key),
                    summary:
                        "the menu's first line, preset maelstrom-grid, sets the challenge's load; then try topologies and batches"
                )
            ])
        let words = Section(heading: "Words", entries: Self.words)
        let others: [Section] =
            [words] + (state.run.cluster.realNodes == nil ? [challenge, legend] : [legend])
        let all = groups + others + (state.input.popup.helpBrowser?.search == nil ? [] : [commands])
        let found = all.map { section in
            let entries = section.entries.filter(isFound)
            // Matches in the name come before matches in the description.
            return Section(
                heading: section.heading,
                entries: entries.filter(isNamed) + entries.filter { !isNamed($0) })
        }.filter { !$0.entries.isEmpty }
        return found.isEmpty ? [Section(heading: "No matches.", entries: [])] : found
    }

    /// Other names of the action: in the footer, in a configuration file, and as a command.
    private static func keywords(for binding: KeyBinding) -> String {
        let command: String? = if case .time(.skip) = binding.action { "seek" } else { nil }
        return [binding.footer, binding.name, command].compactMap(\.self).joined(separator: " ")
    }

    /// The commands and their arguments.
    private var commands: Section {
        Section(
            heading: "Commands, after \(keys.label(for: .input(.type(""))))",
            entries: TypedCommand.all.map { word in
                Entry(
                    label: StyledText(word.name, .key),
                    summary: word.choices.isEmpty
                        ? word.example ?? "" : word.choices.joined(separator: ", "))
            })
    }

    private func isFound(_ entry: Entry) -> Bool {
        isNamed(entry) || isSearched(entry.summary + " " + entry.keywords)
    }

    private func isNamed(_ entry: Entry) -> Bool {
        isSearched(entry.label.spans.map(\.text).joined())
    }

    private func isSearched(_ text: String) -> Bool {
        guard let search = state.input.popup.helpBrowser?.search, !search.isEmpty else {
            return true
        }
        return text.lowercased().contains(search.lowercased())
    }

    /// Returns each entry in lines of at most `width` columns.
    static func lines(of entries: [Entry], width: Int) -> [StyledText] {
        let indent = (entries.map(\.label.columns).max() ?? 0) + 2
        return entries.flatMap { entry in
            entry.summary.wrapped(to: width - indent, style: .plain).enumerated().map { row, line in
                (row == 0 ? entry.label : .empty).padded(to: indent, style: .plain) + line
            }
        }
    }

    /// Distributes the blocks over the columns, in order, so that the longest column is as short as
    /// possible.
    private static func balanced(_ blocks: [[StyledText]], over count: Int) -> [[StyledText]] {
        let column = { (part: ArraySlice<[StyledText]>) in Array(part.joined(separator: [.empty])) }
        guard count > 1, blocks.count > 1 else { return [column(blocks[...])] }
        let choices = (1..<blocks.count).map { split in
            [column(blocks[..<split])] + balanced(Array(blocks[split...]), over: count - 1)
        }
        let height = { (columns: [[StyledText]]) in columns.map(\.count).max() ?? 0 }
        return choices.min { height($0) < height($1) } ?? []
    }
}

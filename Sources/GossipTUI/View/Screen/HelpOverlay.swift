import Drawing
import Engine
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

    private var keys: KeyMap { state.keys }

    /// The text that the user searches for; nil if no search is open.
    private var search: String? { state.input.popup.helpBrowser?.search }

    /// Draws the help, scrolled by `skipped` lines or as far as possible.
    func draw(on canvas: inout Canvas, skipping skipped: Int = 0) {
        guard let layout = makeLayout(in: canvas.bounds) else { return }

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

    // MARK: The sections

    /// The sections, with the entries that match the search if one is open.
    ///
    /// `HelpLayout` relies on the order: the main keys, the two `firstSteps` for a beginner, and
    /// then the other groups of keys.
    var sections: [Section] {
        let isSimulated = state.run.cluster.realNodes == nil
        let isSearching = search != nil

        var all = keySections
        all.insert(contentsOf: firstSteps, at: 1)
        all.append(Section(heading: "Words", entries: Self.glossary))
        if isSimulated { all.append(challenge) }
        all.append(legend)
        if isSearching { all.append(commands) }

        let found = all.map(matches(in:)).filter { !$0.entries.isEmpty }
        return found.isEmpty ? [Section(heading: "No matches.", entries: [])] : found
    }

    /// A section for each group of key bindings, with the keys that currently apply.
    private var keySections: [Section] {
        let inapplicableActions = state.context.inapplicableActions
        let bindings = (keys.mainScreen + keys.partitionMenu).filter {
            !inapplicableActions.contains($0.action) && !$0.keys.isEmpty
        }
        return KeyBinding.Group.allCases.map { group in
            let entries = bindings.filter { $0.group == group }.map {
                Entry(
                    label: StyledText($0.label, .key), summary: $0.summary,
                    keywords: Self.keywords(for: $0))
            }
            return Section(heading: heading(of: group), entries: entries)
        }
    }

    /// Returns the name of a group. The digits that choose a partition work only after one of two
    /// other keys, so their heading names those.
    private func heading(of group: KeyBinding.Group) -> String {
        guard group == .partition else { return group.rawValue }
        let menuKey = keys.label(for: .cluster(.openPartitionMenu))
        let cutKey = keys.label(for: .cluster(.togglePartition))
        return "\(group.rawValue), after \(menuKey) or \(cutKey)"
    }

    /// Returns more words by which a search finds a key: its word in the footer, and its name in a
    /// configuration file. The keys that skip time are also found by `seek`, the similar command.
    private static func keywords(for binding: KeyBinding) -> String {
        let command: String? = if case .time(.skip) = binding.action { "seek" } else { nil }
        return [binding.footerWord, binding.name, command].compactMap(\.self).joined(separator: " ")
    }

    private var challenge: Section {
        let menuKey = StyledText(keys.label(for: .menu(.open)), .key)
        let summary =
            "the menu's first line, preset maelstrom-grid, sets the challenge's load; then try topologies and batches"
        return Section(heading: "The challenge", entries: [Entry(label: menuKey, summary: summary)])
    }

    private var legend: Section {
        Section(
            heading: "Symbols",
            entries: ClusterLegend(state.run.cluster, glyphs: state.glyphs).entries)
    }

    private var commands: Section {
        let entries = TypedCommand.all.map { command -> Entry in
            let choices = command.choices.joined(separator: ", ")
            let arguments = command.choices.isEmpty ? (command.example ?? "") : choices
            return Entry(label: StyledText(command.name, .key), summary: arguments)
        }
        return Section(
            heading: "Commands, after \(keys.label(for: .input(.openCommandLine(""))))",
            entries: entries)
    }

    // MARK: Searching

    /// Returns the section with the entries that match. Matches in the label come before matches in
    /// the description.
    private func matches(in section: Section) -> Section {
        let byLabel = section.entries.filter(labelMatches)
        let byDescription = section.entries.filter {
            !labelMatches($0) && matchesSearch($0.summary + " " + $0.keywords)
        }
        return Section(heading: section.heading, entries: byLabel + byDescription)
    }

    private func labelMatches(_ entry: Entry) -> Bool {
        matchesSearch(entry.label.spans.map(\.text).joined())
    }

    private func matchesSearch(_ text: String) -> Bool {
        guard let search, !search.isEmpty else { return true }
        return text.lowercased().contains(search.lowercased())
    }

    // MARK: Help for a beginner

    /// The two sections for a beginner, which follow the main keys. Unlike the lists of keys, they
    /// are written by hand.
    private var firstSteps: [Section] { [nodesAndMouse, exampleCommands] }

    private var nodesAndMouse: Section {
        // Usually `←↑↓→`, but the user may have bound other keys.
        let arrows = [Direction.left, .up, .down, .right].compactMap { direction in
            let binding = state.keys.mainScreen.first { $0.action == .selection(.move(direction)) }
            return binding?.keys.first?.label
        }
        let clickBroadcasts = state.context.refusal(of: .broadcasts) == nil
        return section(
            "Nodes and the mouse",
            [
                (arrows.joined(), "select a node"),
                (state.keys.label(for: .cluster(.killOrRestart)), "kill or restart it"),
                ("click", clickBroadcasts ? "select a node, broadcast there" : "select a node"),
                ("drag", "across links: cut them"),
                ("drag", "node to node: link, or cut"),
            ])
    }

    private var exampleCommands: Section {
        let context = state.context
        var rows = [
            (context.partitionExample, "cut nodes off"),
            (context.typedCommand("cut n1|n2"), "cut one link"),
            (context.typedCommand("heal"), "end all cuts"),
            (context.typedCommand("latency 200"), "change a setting"),
        ]

        // The action for batches stands for all changes of the protocol.
        let canChangeProtocol = context.refusal(of: .cluster(.cycleBatchInterval)) == nil
        if canChangeProtocol {
            rows.append((context.typedCommand("gossip-mode none"), "switch gossip off"))
        }
        let canReset = context.refusal(of: .run(.reset)) == nil
        if canReset {
            rows.append((context.typedCommand("reset"), "back to the opening cluster"))
        }
        return section("Commands to type", rows)
    }

    private func section(_ heading: String, _ rows: [(label: String, summary: String)]) -> Section {
        Section(
            heading: heading, entries: rows.map { Entry(label: StyledText($0, .key), summary: $1) })
    }

    private static let glossary: [Entry] = [
        ("delivery", "the arrival of one value at one node"),
        ("missing", "a fault has kept the value from the node"),
        ("late", "it has arrived, but later than without the fault"),
        ("useful", "a message that brought a new value"),
        ("redundant", "a message with only known values"),
        ("undelivered", "a message that is lost or in flight"),
        ("anti-entropy", "gossip with random peers, which repairs losses"),
        ("stable latency", "the time until all reads by clients return a value"),
        ("3d, 3e", "two Fly.io challenges, with limits on latency and messages"),
        ("msgs/op", "messages between nodes, per client request"),
        ("auto-paused", "paused for a few seconds, to show a result"),
        ("fast-forward", "playing fast, until a repair begins"),
    ].map { Entry(label: .metric($0), summary: $1) }
}

import Drawing
import Engine
import Text

/// The last line: the keys of the current view and protocol, or the command line.
///
/// ```
///  t topology  p partition  i batch  Enter settings  : command  Tab view  ? help  q quit
/// ```
///
/// The first column is a margin. The `footer` of a `KeyBinding` is the word after its key, such as
/// `topology`; a binding without that word is not shown.
struct Footer {
    /// The keys that may be shown, from left to right.
    let bindings: [KeyBinding]
    /// The actions to show, most important first.
    let priorities: [Action]
    /// The line that is being typed; nil for none.
    var commandLine: CommandLine?
    /// The race that Enter would start, such as `grid against heap`; nil if none is offered.
    var offeredRace: String?

    /// The columns between two keys.
    private static let gap = 2
    /// The width of a command's name in the list that explains the common commands.
    private static let commandColumns = 16

    func draw(on canvas: inout Canvas, row: Int) {
        let width = max(0, canvas.columns - 1)
        canvas.fill(canvas.bounds.line(row), with: .blank)
        if let commandLine {
            draw(commandLine, on: &canvas, row: row, width: width)
        } else {
            let line = StyledText.joining(fitting(within: width).map(Self.entry), style: .plain)
            canvas.write(line, column: 1, row: row, width: width)
        }
    }

    /// Returns the action of the key at a column of a screen `columns` wide; nil if there is none.
    func action(atColumn column: Int, of columns: Int) -> Action? {
        let shown = fitting(within: max(0, columns - 1))
        let entries = shown.map(Self.entry)
        guard let index = entries.index(atColumn: column - 1, gap: Self.gap) else { return nil }
        return shown[index].action
    }

    /// Returns a key with its word, such as `t topology`.
    private static func entry(for binding: KeyBinding) -> StyledText {
        StyledText(binding.label, .key) + StyledText(" ", .plain) + .label(binding.footer ?? "")
    }

    // MARK: The command line

    /// Draws the command line, scrolled to its cursor, and the suggestions after it.
    ///
    ///      :topology he█  heap
    ///       │          │  └ suggestionColumn
    ///       │          └ cursorColumn
    ///       └ textColumn
    private func draw(_ line: CommandLine, on canvas: inout Canvas, row: Int, width: Int) {
        canvas.write(":", column: 1, row: row, style: .key, width: width)

        // The colon and the cursor take a column each. A longer text is scrolled to the left.
        let textColumn = 2
        let roomBeforeCursor = max(0, width - 2)
        let hiddenCount = max(0, line.cursor - roomBeforeCursor)
        canvas.write(
            String(line.text.dropFirst(hiddenCount)), column: textColumn, row: row,
            style: line.isSelected ? .selected : .plain, width: roomBeforeCursor + 1)
        let cursorColumn = textColumn + line.cursor - hiddenCount
        canvas[cursorColumn, row].style = .selected

        // Two blank columns separate the suggestions from the text and the cursor.
        let lastTextColumn = textColumn + line.text.columns - hiddenCount - 1
        let suggestionColumn = max(cursorColumn, lastTextColumn) + 3
        let space = max(0, width - suggestionColumn + 1)
        switch suggestions(for: line, within: space, hasRowsAbove: row != 0, width: width) {
        case .beside(let text):
            canvas.write(text, column: suggestionColumn, row: row, width: space)
        case .above(let lines):
            write(lines, on: &canvas, endingAt: row - 1)
        case .aboveAndBeside(let lines, let text):
            write(lines, on: &canvas, endingAt: row - 1)
            canvas.write(text, column: suggestionColumn, row: row, width: space)
        }
    }

    /// The help for a command that is being typed, and its place relative to the command line.
    private enum Suggestions {
        case beside(StyledText)
        case above([StyledText])
        case aboveAndBeside([StyledText], StyledText)
    }

    /// Returns the keys for an offered race, or the common commands for an empty line, or else the
    /// completions. Completions that do not fit into the `space` beside the line go above it,
    /// wrapped to `width`.
    private func suggestions(
        for line: CommandLine, within space: Int, hasRowsAbove: Bool, width: Int
    ) -> Suggestions {
        if let offeredRace {
            let offer: [StyledText] = [
                .key("Enter", "races \(offeredRace)"), .key("Tab", "lists other rivals"),
                .key("Esc", "closes"),
            ]
            return .beside(.joining(offer, by: "   ", within: space))
        }

        let completions = Self.completions(of: line)
        let parts = completions.map(StyledText.faint)
        if line.offersCommonWords {
            // On an empty line, the first Tab explains the common commands.
            let hasPressedTab = line.tabCount > 0
            if hasPressedTab {
                let explanations = TypedCommand.common.map { command, meaning in
                    StyledText(command.padded(to: Self.commandColumns), .key) + .label(meaning)
                }
                return .aboveAndBeside(explanations, .key("Tab", "for all"))
            }
            let tabHint = StyledText.key("Tab", "explains")
            let fitting = StyledText.joining(parts, within: space - tabHint.columns - Self.gap)
            return .beside(.joining([fitting, tabHint], within: space))
        }

        let all = StyledText.joining(parts)
        if all.columns <= space { return .beside(all) }
        if hasRowsAbove {
            return .above(completions.joined(separator: "  ").wrapped(to: width, style: .label))
        }
        let ellipsis = StyledText.faint("  …")
        return .beside(StyledText.joining(parts, within: space - ellipsis.columns) + ellipsis)
    }

    /// Returns the words that Tab can complete, or an example if there are none.
    private static func completions(of line: CommandLine) -> [String] {
        let candidates = line.candidates
        // `partition` also takes a list of nodes, which Tab does not complete. So that command
        // shows its example as well as its candidates.
        let showsExample = candidates.isEmpty || line.text == "partition "
        guard showsExample, let example = line.example else { return candidates }
        return [example] + candidates
    }

    /// Writes lines so that they end in `row`. They cover at most two thirds of the screen.
    private func write(_ lines: [StyledText], on canvas: inout Canvas, endingAt row: Int) {
        let maxRows = max(1, canvas.rows * 2 / 3)
        let area = canvas.bounds.highest(row + 1).lowest(min(lines.count, maxRows))
        canvas.fill(area, with: .blank)
        canvas.write(lines, in: area.droppingColumns(1))
    }

    // MARK: Choosing keys

    /// Returns the key bindings that fit, in their original order. They get their room in the order
    /// of `priorities`; one that is too wide is skipped.
    func fitting(within width: Int) -> [KeyBinding] {
        let candidates = bindings.filter { binding in
            let hasWord = binding.footer != nil
            return hasWord && !binding.keys.isEmpty
        }
        let actions = candidates.map(\.action)
        let indicesByPriority = priorities.compactMap(actions.firstIndex)

        // Each key is counted with the gap after it. The last key needs no gap, so one is free.
        var room = width + Self.gap
        var kept: [Int] = []
        for index in indicesByPriority {
            let needed = Self.entry(for: candidates[index]).columns + Self.gap
            // `priorities` may list an action twice.
            guard !kept.contains(index), needed <= room else { continue }
            room -= needed
            kept.append(index)
        }
        return kept.sorted().map { candidates[$0] }
    }
}

extension Footer {
    /// Creates the footer of the open menu, or else of the current mode and view.
    init(_ state: DashboardState) {
        guard state.input.popup != .menu else {
            self.init(bindings: KeyTable.menu, priorities: KeyTable.menu.map(\.action))
            return
        }

        // Keys that toggle something are named after what they would do now.
        var keys = state.run.mode.behavior.footer(in: state)
        let hasUsualPauseWord = keys.words[.time(.togglePause)] == nil
        if state.run.clock.playback == .paused, hasUsualPauseWord {
            keys = keys.calling(.time(.togglePause), "resume")
        }
        if state.clusterCommands.toggleHeals { keys = keys.calling(.cluster(.toggleCut), "heal") }

        self.init(
            bindings: keys.naming(state.context.activeBindings), priorities: keys.actions,
            commandLine: state.input.popup.commandLine)

        // Once the user has typed `race `, Enter starts a race against the scenario's usual rival.
        if let commandLine, commandLine.offersUsualRace {
            let scenario = state.run.cluster.snapshot.scenario
            offeredRace = "\(scenario.raceName) against \(scenario.usualRival.title)"
        }
    }
}

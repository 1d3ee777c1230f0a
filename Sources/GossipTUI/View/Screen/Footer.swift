import Drawing
import Engine
import Text

/// The last line: the keys of the current view and protocol, or the command line.
///
/// ```
///  t topology  p partition  i batch  Enter settings  : command  Tab view  ? help  q quit
/// ```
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

    /// Returns the action of the key binding at a column; nil if there is none.
    func action(atColumn column: Int, of columns: Int) -> Action? {
        let shown = fitting(within: max(0, columns - 1))
        return shown.map(Self.entry).index(atColumn: column - 1, gap: Self.gap).map {
            shown[$0].action
        }
    }

    /// Returns a key with its label.
    private static func entry(for binding: KeyBinding) -> StyledText {
        StyledText(binding.label, .key) + StyledText(" ", .plain) + .label(binding.footer ?? "")
    }

    // MARK: The command line

    /// Draws the command line, scrolled to its cursor, and the suggestions after it.
    private func draw(_ line: CommandLine, on canvas: inout Canvas, row: Int, width: Int) {
        canvas.write(":", column: 1, row: row, style: .key, width: width)

        let room = max(0, width - 2)
        let skipped = max(0, line.cursor - room)
        canvas.write(
            String(line.text.dropFirst(skipped)), column: 2, row: row,
            style: line.isSelected ? .selected : .plain, width: room + 1)
        let cursor = 2 + line.cursor - skipped
        canvas[cursor, row].style = .selected

        let start = max(cursor, 1 + line.text.columns - skipped) + 3
        let space = max(0, width - start + 1)
        switch suggestions(for: line, within: space, hasRowsAbove: row != 0, width: width) {
        case .beside(let text):
            canvas.write(text, column: start, row: row, width: space)
        case .above(let lines):
            write(lines, on: &canvas, endingAt: row - 1)
        case .aboveAndBeside(let lines, let text):
            write(lines, on: &canvas, endingAt: row - 1)
            canvas.write(text, column: start, row: row, width: space)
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
            if line.tabCount > 0 {
                let explanations = TypedCommand.common.map {
                    StyledText($0.key.padded(to: 16), .key) + .label($0.value)
                }
                return .aboveAndBeside(explanations, .key("Tab", "for all"))
            }
            let tabHint = StyledText.key("Tab", "explains")
            let fitting = StyledText.joining(parts, within: space - tabHint.columns - 2)
            return .beside(.joining([fitting, tabHint], within: space))
        }

        let all = StyledText.joining(parts)
        if all.columns <= space { return .beside(all) }
        if hasRowsAbove {
            return .above(completions.joined(separator: "  ").wrapped(to: width, style: .label))
        }
        return .beside(StyledText.joining(parts, within: space - 3) + .faint("  …"))
    }

    /// Returns the words that Tab can complete, or an example if there are none.
    private static func completions(of line: CommandLine) -> [String] {
        let candidates = line.candidates
        // A partition also takes nodes, which Tab does not complete, so it gets both.
        let showsExample = candidates.isEmpty || line.text == "partition "
        guard showsExample, let example = line.example else { return candidates }
        return [example] + candidates
    }

    /// Writes lines upwards from `row`, at most two thirds of the screen.
    private func write(_ lines: [StyledText], on canvas: inout Canvas, endingAt row: Int) {
        let area = canvas.bounds.highest(row + 1).lowest(
            min(lines.count, max(1, canvas.rows * 2 / 3)))
        canvas.fill(area, with: .blank)
        canvas.write(lines, in: area.droppingColumns(1))
    }

    // MARK: Choosing keys

    /// Returns the key bindings that fit, in their original order. They get their room in the order
    /// of `priorities`; one that is too wide is skipped.
    func fitting(within width: Int) -> [KeyBinding] {
        let shown = bindings.filter { $0.footer != nil && !$0.keys.isEmpty }
        let actions = shown.map(\.action)

        // Each key pays for a gap, but the last needs none.
        var room = width + Self.gap
        var kept: [Int] = []
        for index in priorities.compactMap(actions.firstIndex) where !kept.contains(index) {
            let needed = Self.entry(for: shown[index]).columns + Self.gap
            guard needed <= room else { continue }
            room -= needed
            kept.append(index)
        }
        return kept.sorted().map { shown[$0] }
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
        if state.run.clock.playback == .paused, keys.words[.time(.togglePause)] == nil {
            keys = keys.calling(.time(.togglePause), "resume")
        }
        if state.clusterCommands.toggleHeals { keys = keys.calling(.cluster(.toggleCut), "heal") }

        self.init(
            bindings: keys.naming(state.context.activeBindings), priorities: keys.actions,
            commandLine: state.input.popup.commandLine)
        if commandLine?.offersUsualRace == true {
            let scenario = state.run.cluster.snapshot.scenario
            offeredRace = "\(scenario.raceName) against \(scenario.usualRival.title)"
        }
    }
}

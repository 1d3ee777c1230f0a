import Drawing
import Engine
import Text

/// The last line: the keys of the current view and protocol, or the command line.
///
/// ```
///  t topology  p partition  i batch  Enter settings  : command  Tab view  ? help  q quit
/// ```
struct Footer {
    let bindings: [KeyBinding]
    /// The actions to show, most important first.
    let priorities: [Action]
    /// The line that is being typed; nil for none.
    var commandLine: CommandLine?
    /// The race that Enter would start, such as `grid against heap`; nil if none is offered.
    var offeredRace: String?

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
        return shown.map(Self.entry).index(atColumn: column - 1, gap: 2).map { shown[$0].action }
    }

    /// Returns a key with its label.
    private static func entry(for binding: KeyBinding) -> StyledText {
        StyledText(binding.label, .key) + StyledText(" ", .plain) + .label(binding.footer ?? "")
    }

    /// Draws the command line, scrolled to its cursor, and the completions. Completions that do not
    /// fit beside the line go above it.
    private func draw(_ line: CommandLine, on canvas: inout Canvas, row: Int, width: Int) {
        canvas.write(":", column: 1, row: row, style: .key, width: width)
        let room = max(0, width - 2)
        let skipped = max(0, line.cursor - room)
        canvas.write(
            String(line.text.dropFirst(skipped)), column: 2, row: row,
            style: line.isSelected ? .selected : .plain, width: room + 1)
        let cursor = 2 + line.cursor - skipped
        canvas[cursor, row].style = .selected
        let candidates = line.candidates
        // A partition also takes nodes, which Tab does not complete.
        let showsExample = candidates.isEmpty || line.text == "partition "
        let next = (showsExample ? line.example.map { [$0] } ?? [] : []) + candidates
        let start = max(cursor, 1 + line.text.columns - skipped) + 3
        let space = max(0, width - start + 1)
        let parts = next.map(StyledText.faint)
        if let offeredRace {
            let offer: [StyledText] = [
                .key("Enter", "races \(offeredRace)"), .key("Tab", "lists other rivals"),
                .key("Esc", "closes"),
            ]
            return canvas.write(
                .joining(offer, by: "   ", within: space), column: start, row: row, width: space)
        }
        if line.offersCommonWords {
            if line.tabCount > 0 {
                let lines = TypedCommand.common.map {
                    StyledText($0.key.padded(to: 16), .key) + .label($0.value)
                }
                write(lines, on: &canvas, endingAt: row - 1)
                return canvas.write(.key("Tab", "for all"), column: start, row: row, width: space)
            }
            let more = StyledText.key("Tab", "explains")
            let some = StyledText.joining(parts, within: space - more.columns - 2)
            let offer = StyledText.joining([some, more], within: space)
            return canvas.write(offer, column: start, row: row, width: space)
        }
        let all = StyledText.joining(parts)
        if all.columns <= space || row == 0 {
            let some = StyledText.joining(parts, within: space - 3) + .faint("  …")
            canvas.write(all.columns <= space ? all : some, column: start, row: row, width: space)
        } else {
            let lines = next.joined(separator: "  ").wrapped(to: width, style: .label)
            write(lines, on: &canvas, endingAt: row - 1)
        }
    }

    /// Writes lines upwards from `row`, at most two thirds of the screen.
    private func write(_ lines: [StyledText], on canvas: inout Canvas, endingAt row: Int) {
        let area = canvas.bounds.highest(row + 1).lowest(
            min(lines.count, max(1, canvas.rows * 2 / 3)))
        canvas.fill(area, with: .blank)
        canvas.write(lines, in: area.droppingColumns(1))
    }

    /// Returns the key bindings that fit, in their original order.
    func fitting(within width: Int) -> [KeyBinding] {
        let shown = bindings.filter { $0.footer != nil && !$0.keys.isEmpty }
        var room = width + 2
        var kept: [Int] = []
        let actions = shown.map(\.action)
        for index in priorities.compactMap(actions.firstIndex) where !kept.contains(index) {
            let needed = Self.entry(for: shown[index]).columns + 2
            guard needed <= room else { continue }
            room -= needed
            kept.append(index)
        }
        return kept.sorted().map { shown[$0] }
    }
}

extension Footer {
    init(_ state: DashboardState) {
        guard state.input.popup != .menu else {
            self.init(bindings: KeyTable.menu, priorities: KeyTable.menu.map(\.action))
            return
        }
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

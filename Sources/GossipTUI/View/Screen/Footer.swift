import Drawing
import Engine
import Text

/// The last line: the keys of the current view and protocol, or the command line.
///
/// ```
///  t topology  p partition  i batch  Enter settings  : command  Tab view  ? help  q quit
/// ```
///
/// The first column is a margin. Each key is followed by its `footerWord`, such as `topology`; a
/// binding without one is not shown.
struct Footer {
    /// The keys that may be shown, from left to right.
    let bindings: [KeyBinding]
    /// The actions to show, most important first.
    let priorities: [Action]
    var commandLine: CommandLine?
    var offeredRace: String?

    /// The columns between two keys.
    private static let gap = 2

    func draw(on canvas: inout Canvas, row: Int) {
        let width = max(0, canvas.columns - 1)
        canvas.fill(canvas.bounds.line(row), with: .blank)
        if let commandLine {
            CommandLineRow(line: commandLine, offeredRace: offeredRace, row: row, width: width)
                .draw(on: &canvas)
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

    private static func entry(for binding: KeyBinding) -> StyledText {
        StyledText(binding.label, .key) + StyledText(" ", .plain) + .label(binding.footerWord ?? "")
    }

    // MARK: Choosing keys

    /// Returns the key bindings that fit, in their original order. They get their room in the order
    /// of `priorities`; one that is too wide is skipped.
    func fitting(within width: Int) -> [KeyBinding] {
        let candidates = bindings.filter { $0.footerWord != nil && !$0.keys.isEmpty }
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
    init(_ state: DashboardState) {
        guard state.input.popup != .menu else {
            self.init(bindings: KeyTable.menu, priorities: KeyTable.menu.map(\.action))
            return
        }

        // The mode chooses the keys, and may give some of them other `words` than usual.
        var keys = state.run.mode.behavior.footer(in: state)

        // The keys that pause and partition also resume and heal, so their words may change.
        let hasUsualPauseWord = keys.words[.time(.togglePause)] == nil
        if state.run.clock.playback == .paused, hasUsualPauseWord {
            keys = keys.relabeling(.time(.togglePause), "resume")
        }
        if state.clusterCommands.toggleHeals {
            keys = keys.relabeling(.cluster(.togglePartition), "heal")
        } else if state.clusterCommands.toggleRefuses {
            keys = keys.hiding(.cluster(.togglePartition))
        }

        let rewordedBindings = keys.applyingWords(state.context.activeBindings)
        self.init(
            bindings: rewordedBindings, priorities: keys.actions,
            commandLine: state.input.popup.commandLine)

        // Once the user has typed `race `, Enter starts a race against the scenario's usual rival.
        if let commandLine, commandLine.offersUsualRival {
            let scenario = state.run.cluster.snapshot.scenario
            offeredRace = "\(scenario.raceName) against \(scenario.usualRival.title)"
        }
    }
}

import Drawing
import Engine
import Text

/// The last line: the keys of the current view and protocol, or the command line.
///
/// ```
///  t topology  i batch  p partition  b broadcast  r race  Tab view  ? help  q quit
/// ```
struct Footer {
    let bindings: [KeyBinding]
    /// The actions to show, most important first.
    let priorities: [Action]
    /// The line that is being typed; nil for none.
    var commandLine: CommandLine?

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
        canvas.write(String(line.text.dropFirst(skipped)), column: 2, row: row, width: room + 1)
        let cursor = 2 + line.cursor - skipped
        canvas[cursor, row].style = .selected
        let candidates = line.candidates
        let next = candidates.isEmpty ? line.example.map { [$0] } ?? [] : candidates
        let start = max(cursor, 1 + line.text.columns - skipped) + 3
        let space = max(0, width - start + 1)
        let parts = next.map(StyledText.faint)
        if line.offersCommonWords {
            let more = StyledText.key("Tab", "for all")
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

    /// Writes lines upwards from `row`, at most half the screen.
    private func write(_ lines: [StyledText], on canvas: inout Canvas, endingAt row: Int) {
        let area = canvas.bounds.highest(row + 1).lowest(min(lines.count, max(1, canvas.rows / 2)))
        canvas.fill(area, with: .blank)
        canvas.write(lines, in: area.droppingColumns(1))
    }

    /// Returns the key bindings that fit, in their original order.
    func fitting(within width: Int) -> [KeyBinding] {
        let shown = bindings.filter { $0.footer != nil && !$0.keys.isEmpty }
        var room = width + 2
        var kept: [Int] = []
        for index in priorities.compactMap({ action in shown.firstIndex { $0.action == action } })
        where !kept.contains(index) {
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
        let bindings = state.footerBindings
        self.init(
            bindings: bindings, priorities: state.footerPriorities(among: bindings),
            commandLine: state.mode == .commandLine ? state.commandLine : nil)
    }
}

extension DashboardState {
    /// Returns the actions for the footer, most important first.
    fileprivate func footerPriorities(among bindings: [KeyBinding]) -> [Action] {
        let first: [Action] = [.quit, .toggleHelp, .popRun, .shrinkRun]
        if mode == .menu || race != nil {
            let next: [Action] = [.togglePause, .toggleRace, .toggleStatistics, .toggleCut]
            return first + next + Self.clusterActions
                + bindings.map(\.action)
                .filter { mode == .menu || race?.course != nil || Self.commonActions.contains($0) }
        }
        let faults: [Action] = [.killOrRestart, .pauseOrResume]
        let limited = bindings.filter { $0.views != nil }.map(\.action)
        let editActions: [Action] =
            snapshot.overlay.edits.isEmpty ? [.toggleLink] : [.toggleLink, .saveTopology(nil)]
        // The actions on a message need a selection, and the diagram scrolls until it is paused.
        let browsing: [Action] =
            selectedMessage == nil
            ? [.togglePause, .log(nil)] + Self.messageActions : Self.messageActions + [.togglePause]
        let own: [Action] =
            switch view {
            case .map:
                (hasMembership ? faults : [])
                    + Self.clusterActions + [.nextView, .togglePause, .message(.move(1))]
                    + editActions
            case .messages:
                [.nextView, .message(.move(1))] + browsing + limited + [.log(nil), .step(nil)]
            case .nodes: [.nextView] + faults + [.broadcast(at: nil), .toggleCut, .zoom(nil)]
            case .statistics:
                [.nextView, .nextTopology, .cycleBatchInterval, .searchFront] + limited
                    + [.histogram(nil), .slowestValue, .nextLatencyScale]
            case .log: [.nextView, .log(nil), .scroll(-10), .togglePause, .step(nil)]
            }
        let selected = view == .map && selectedMessage != nil ? Self.messageActions : []
        let rest: [Action] = [.togglePause, .openMenu] + limited + Self.commonActions
        return first + selected + own + rest
    }

    /// The experiments with a cluster.
    private static let clusterActions: [Action] = [
        .nextTopology, .toggleCut, .broadcast(at: nil), .cycleBatchInterval, .toggleRace,
    ]

    /// The actions on the selected message.
    private static let messageActions: [Action] = [
        .message(.alter(.drop)), .message(.alter(.duplicate)), .message(.delay),
    ]

    /// The actions that fill a wide footer in any view.
    private static let commonActions: [Action] = [
        .togglePause, .openMenu, .lesson(nil), .step(nil), .stepBack(nil), .type(""), .faster,
        .slower, .skip(.seconds(-1)), .goLive, .again, .export(nil),
    ]

    /// The key bindings that apply now. Enter is omitted while it selects from the Pareto front.
    var footerBindings: [KeyBinding] {
        if mode == .menu { return KeyTable.menu }
        return activeBindings.compactMap { binding in
            if race?.course != nil { return binding.called(raceWord(for: binding)) }
            switch binding.action {
            case .openMenu: return isFrontOpen ? nil : binding
            case .popRun:
                let word = shortest.shownRun == nil ? "undo" : "your run"
                return binding.called(hasPreviousRun || shortest.shownRun != nil ? word : nil)
            // Protocols that choose their own peers ignore the topology.
            case .nextTopology where snapshot.ignoresLinks, .toggleLink where snapshot.ignoresLinks:
                return nil
            case .shrinkRun: return binding.called(shortestWord)
            case .togglePause where playback == .paused: return binding.called("resume")
            default: return binding
            }
        }
    }
}

extension KeyBinding {
    /// Returns the binding with a different footer label.
    fileprivate func called(_ word: String?) -> KeyBinding {
        var binding = self
        binding.footer = word
        return binding
    }
}

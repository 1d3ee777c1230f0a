import Drawing
import Engine
import Lessons

/// The footer of a lesson, whose keys are not in the key table.
extension LessonMode {
    /// An entry of the footer; one for several keys has no key.
    typealias Entry = (key: Key?, label: String, word: String)

    /// Returns the entries of the footer, most important first.
    func footerEntries(in state: DashboardState, isNarrow: Bool) -> [Entry] {
        guard shown.contents == nil else {
            return [
                (nil, "↑ ↓", "choose"), (nil, "← →", "course or chapter"),
                (.enter, "Enter", "open"), (.escape, "Esc", "close"), ("q", "q", "quit"),
            ]
        }
        let all =
            shown.puzzle.map { entries(at: $0, in: state) }
            ?? chapterEntries(in: state, isNarrow: isNarrow)
        return all.compactMap(\.self)
    }

    private func chapterEntries(in state: DashboardState, isNarrow: Bool) -> [Entry?] {
        let stage = shown.stage(at: state.run.cluster.now)
        let chapter = shown.chapter
        let isAnswered = stage == .answered
        let pauseWord = state.run.clock.playback == .paused ? "resume" : "pause"
        let forward: String =
            switch stage {
            case .watching, .asking, .answering: "continue"
            case .reading: chapter.question == nil ? "continue" : "question"
            case .answered: shown.step.exercise == nil ? "next" : "puzzle"
            }
        return [
            stage == .asking ? (nil, "1-\(chapter.question?.choices.count ?? 0)", "choose") : nil,
            isAnswered && shown.step.next == nil ? nil : (.right, "→", forward),
            backward == nil ? nil : (.left, "←", "back"),
            stage.isStill ? nil : (" ", "space", pauseWord),
            isAnswered && !chapter.more.isEmpty
                ? ("m", "m", shown.showsMore ? "less" : "more") : nil,
            stage == .asking ? ("m", "m", shown.showsMore ? "question" : "text") : nil,
            chapter.view.hasCurves ? ("y", "y", shown.measure.other.word) : nil,
            (.escape, "Esc", "leave"), spreadEntry(in: state), ("c", "c", "courses"),
            ("R", "R", "again"),
            ("L", "L", isNarrow ? "keep" : "keep this cluster"),
        ]
    }

    private func spreadEntry(in state: DashboardState) -> Entry? {
        let key = state.keys.watching.first { $0.action == .view(.toggleSpread) }?.keys.first
        // The lesson's own keys come first.
        guard let key, action(for: key, in: state) == .view(.toggleSpread) || shown.showsHelp
        else { return nil }
        return (key, key.label, state.run.views.showsSpread ? "map" : "spread")
    }

    private func entries(at puzzle: Puzzle, in state: DashboardState) -> [Entry?] {
        func entry(_ action: Action, _ word: String, if isShown: Bool) -> Entry? {
            let key = state.keys.watching.first { $0.action == action }?.keys.first
            return isShown ? key.map { ($0, $0.label, word) } : nil
        }
        let hasMoves = shown.attempts?.current.attempt.moves.isEmpty == false
        let isSolved = shown.attempts?.current.isSolved ?? false
        let more: String? =
            shown.hasBestScore && shown.proof != nil
            ? "proof" : shown.chapter.more.isEmpty ? nil : "hint"
        let previous: Key = shown.selectsWithArrows ? "p" : .left
        let next: Key = shown.selectsWithArrows ? "n" : .right
        let nextWord = isSolved ? "next" : "skip"
        let selectsNodes =
            puzzle.dragsDrop || puzzle.changes.contains(.links) || puzzle.changes.contains(.crashes)
        return [
            entry(.cluster(.toggleLink), "or drag: link", if: puzzle.changes.contains(.links)),
            entry(
                .message(.alter(.drop)), puzzle.dragsDrop ? "or drag: drop" : "drop",
                if: puzzle.changes.contains(.drops)),
            entry(
                .cluster(.killOrRestart), "or click: crash", if: puzzle.changes.contains(.crashes)),
            entry(.menu(.open), "settings", if: !state.menu.parameters.isEmpty),
            shown.isLast ? nil : (next, next.label, nextWord),
            isSolved ? ("s", "s", "share") : nil, hasMoves ? ("u", "u", "undo") : nil,
            more.map { ("m", "m", shown.showsMore ? "back" : $0) },
            selectsNodes && !shown.selectsWithArrows ? (nil, "↑ ↓", "select") : nil,
            spreadEntry(in: state), ("c", "c", "courses"),
            (.escape, "Esc", "leave"), hasMoves ? ("R", "R", "reset") : nil,
            (" ", "space", "replay"),
            shown.previousIndex == nil ? nil : (previous, previous.label, "previous"),
        ]
    }
}

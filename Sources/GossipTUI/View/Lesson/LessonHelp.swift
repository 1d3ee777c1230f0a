import Drawing
import Engine
import Lessons
import Text

/// The keys of a chapter or a puzzle, in a box over the picture.
struct LessonHelp {
    let keys: KeyMap
    let puzzle: Puzzle?
    /// True if all four arrows select the puzzle's nodes.
    let selectsWithArrows: Bool

    private var entries: [(keys: String, words: String)] {
        let common = [
            (keys.label(for: .view(.toggleSpread)), "the tree along which the value travelled"),
            ("n p", "the next and the previous chapter"), ("c", "the list of courses"),
            ("L", "leave the lesson, and keep its cluster"), ("Esc q", "leave the lesson; quit"),
        ]
        guard let puzzle else {
            return [
                ("→", "go on to the question, the answer, the next chapter"),
                ("←", "go back by one of these frames"),
                ("space", "pause or resume the run; at a still frame, go on"),
                ("1-5", "choose an answer"), ("m", "the text again; more about the answer"),
                ("y", "in curves: the nodes reached, or those still missing"),
                ("R", "play the chapter again"),
            ] + common
        }
        let moves: [(change: Puzzle.Change, action: Action, words: String)] = [
            (.links, .cluster(.toggleLink), "at two nodes, or a drag: add or remove a link"),
            (
                .drops, .message(.alter(.drop)),
                puzzle.dragsDrop
                    ? "at two nodes, or a drag: drop or restore a message"
                    : "drop the message that \(keys.label(for: .message(.move(1)))) selects"
            ),
            (.crashes, .cluster(.killOrRestart), "or a click: crash or restore a node"),
        ]
        let hasSettings = puzzle.changes.contains { if case .setting = $0 { true } else { false } }
        let arrows = [
            ("← →", "go back or on in the lesson"),
            ("↑ ↓", "select a node; ← and → then select nodes too"),
        ]
        var entries = selectsWithArrows ? [("arrows", "select a node")] : arrows
        entries += moves.filter { puzzle.changes.contains($0.change) }.map {
            (keys.label(for: $0.action), $0.words)
        }
        if hasSettings { entries.append((keys.label(for: .menu(.open)), "the menu of settings")) }
        entries += [
            (keys.label(for: .input(.type(""))), "type moves, separated by commas"),
            ("u R", "undo a move; take back all moves"), ("space", "play the run again"),
            ("m", "a hint, or the proof of the optimum"), ("s", "show and copy your solution"),
        ]
        return entries + common
    }

    func draw(on canvas: inout Canvas) {
        let lines = entries.map {
            StyledText($0.keys.padded(to: 9), .key) + StyledText($0.words, .plain)
        }
        let columns = min(canvas.columns, (lines.map(\.columns).max() ?? 0) + 4)
        let box = Rect(
            column: (canvas.columns - columns) / 2, row: 1, columns: columns,
            rows: min(canvas.rows - 2, lines.count + 2))
        guard box.columns >= 8, box.rows >= 3 else { return }
        canvas.drawFrame(box, title: "keys ── any key closes this")
        canvas.write(lines, in: PaneFrame.inside(of: box))
    }
}

import Drawing
import Engine
import Lessons
import Text

/// The keys of a chapter or a puzzle, in a box over the picture. The key `?` opens it.
struct LessonHelp {
    private typealias Entry = (keys: String, words: String)

    /// The user's bindings of the dashboard's keys. The lesson's own keys are fixed.
    let keyMap: KeyMap
    /// The puzzle that is being played; nil in other chapters.
    let puzzle: Puzzle?
    /// True if all four arrows select the puzzle's nodes.
    let selectsWithArrows: Bool

    /// The keys of a chapter that is not a puzzle. A *frame* is a point at which the chapter waits
    /// for the user, such as its question.
    private static let chapterEntries: [Entry] = [
        ("→", "go on to the question, the answer, the next chapter"),
        ("←", "go back by one of these frames"),
        ("space", "pause or resume the run; at a still frame, go on"),
        ("1-5", "choose an answer"),
        ("m", "the text again; more about the answer"),
        ("y", "in curves: the nodes reached, or those still missing"),
        ("R", "play the chapter again"),
    ]

    private var entries: [Entry] {
        let common: [Entry] = [
            (keyMap.label(for: .view(.toggleSpread)), "the tree along which the value travelled"),
            ("n p", "the next and the previous chapter"),
            ("c", "the list of courses"),
            ("L", "leave the lesson, and keep its cluster"),
            ("Esc q", "leave the lesson; quit"),
        ]
        guard let puzzle else { return Self.chapterEntries + common }
        return entries(of: puzzle) + common
    }

    private func entries(of puzzle: Puzzle) -> [Entry] {
        var entries: [Entry] = []
        if selectsWithArrows {
            entries.append(("arrows", "select a node"))
        } else {
            entries.append(("← →", "go back or on in the lesson"))
            entries.append(("↑ ↓", "select a node; ← and → then select nodes too"))
        }
        entries += moveEntries(of: puzzle)

        entries += [
            (keyMap.label(for: .input(.openCommandLine(""))), "type moves, separated by commas"),
            ("u R", "undo a move; take back all moves"),
            ("space", "play the run again"),
            ("m", "a hint, or the proof of the optimum"),
            ("s", "show and copy your solution"),
        ]
        return entries
    }

    /// Returns the keys for the kinds of changes that the puzzle allows. The words continue the
    /// key, as in "(this key) or a click: crash or restore a node".
    private func moveEntries(of puzzle: Puzzle) -> [Entry] {
        var entries: [Entry] = []
        func add(_ action: Action, _ words: String) {
            entries.append((keyMap.label(for: action), words))
        }

        if puzzle.allowedChanges.contains(.links) {
            add(.cluster(.pickLinkEnd), "at two nodes, or a drag: add or remove a link")
        }
        if puzzle.allowedChanges.contains(.drops) {
            // A drag drops a message only in a puzzle in which it cannot change a link.
            let selectNextMessage = Action.message(.move(1))
            let words =
                puzzle.dragDropsMessage
                ? "at two nodes, or a drag: drop or restore a message"
                : "drop the message that \(keyMap.label(for: selectNextMessage)) selects"
            add(.message(.alter(.drop)), words)
        }
        if puzzle.allowedChanges.contains(.crashes) {
            add(.cluster(.killOrRestart), "or a click: crash or restore a node")
        }
        let hasSettings = puzzle.allowedChanges.contains {
            if case .setting = $0 { true } else { false }
        }
        if hasSettings { add(.menu(.open), "the menu of settings") }
        return entries
    }

    func draw(on canvas: inout Canvas) {
        let keyColumns = 9
        let lines = entries.map {
            StyledText($0.keys.padded(to: keyColumns), .key) + StyledText($0.words, .plain)
        }

        // The border and its padding.
        let borderColumns = 4
        let borderRows = 2
        let textColumns = lines.map(\.columns).max() ?? 0
        let columns = min(canvas.columns, textColumns + borderColumns)

        // The box is centred, and leaves the title in the first row and the footer uncovered.
        let rowsBetweenTitleAndFooter = canvas.rows - 2
        let box = Rect(
            column: (canvas.columns - columns) / 2, row: 1, columns: columns,
            rows: min(rowsBetweenTitleAndFooter, lines.count + borderRows))

        let minTextColumns = 4
        guard box.columns >= borderColumns + minTextColumns, box.rows > borderRows else { return }
        canvas.drawFrame(box, title: "keys ── any key closes this")
        canvas.write(lines, in: PaneFrame.contentArea(of: box))
    }
}

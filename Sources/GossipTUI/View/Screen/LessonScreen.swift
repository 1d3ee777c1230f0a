import Drawing
import Engine
import Text

/// A chapter of the lesson: a large picture, and below it a sentence, a question or an answer.
///
/// ```
///  3 of 11  A grid: flood the neighbours
///
///      n0 ──── n1 ──── n2            (the picture, or two of them)
///
///  When will n24 know it, in the opposite corner?
///  1  after 200 ms
///  2  after 800 ms
///  3  after 2,400 ms
///
///  1-3 choose   → continue   ← back   Esc leave
/// ```
struct LessonScreen {
    let state: DashboardState
    let progress: LessonProgress

    /// The height of the text area, which fits any question or answer at 80 columns.
    private static let textRows = 6

    private var chapter: Chapter { progress.chapter }

    private var width: Int { max(1, min(state.columns - 4, 96)) }

    /// The first column of the text.
    private var margin: Int { (state.columns - width) / 2 }

    /// The area of the text below the picture.
    private var text: Rect {
        Rect(
            column: margin, row: max(1, state.rows - Self.textRows - 1), columns: width,
            rows: min(Self.textRows, state.rows - 2))
    }

    func draw(on canvas: inout Canvas) {
        let number = StyledText.label("\(progress.index + 1) of \(Lesson.chapters.count)  ")
        canvas.write(
            number + StyledText(chapter.title, .title), column: margin, row: 0, width: width)
        canvas.write(.label(state.notice ?? ""), column: margin, row: 1, width: width)
        drawPictures(on: &canvas, in: Rect(row: 2, columns: canvas.columns, rows: text.row - 3))
        canvas.write(lines, in: text)
        let footer = StyledText.joining(keys.map(\.text), by: Self.gap, within: width)
        canvas.write(footer, column: margin, row: canvas.rows - 1, width: width)
    }

    /// Returns the key that a click at `point` stands for: a key in the footer, or the number of an
    /// answer. Returns nil elsewhere.
    func key(at point: Point) -> Key? {
        if point.row == state.rows - 1 {
            let index = keys.map(\.text).index(atColumn: point.column - margin, gap: Self.gap.count)
            return index.flatMap { keys[$0].key }
        }
        let first = text.row + chapter.question.wrapped(to: width).count
        guard progress.stage(at: state.now) == .asking, text.contains(point),
            chapter.choices.indices.contains(point.row - first)
        else { return nil }
        return .character(Character("\(point.row - first + 1)"))
    }

    // MARK: Pictures

    private func drawPictures(on canvas: inout Canvas, in area: Rect) {
        let count = state.race == nil ? 1 : 2
        let width = area.columns / count
        for side in 0..<count {
            var part = area.droppingColumns(side * width).leftmost(width).inset(columns: 2)
            var pane = ClusterPane(state, side: side)
            if count > 1 {
                let cost = cost(of: pane.snapshot, isShort: part.columns < 48)
                canvas.writeLine(
                    StyledText(chapter.scenes[side].name, .title) + cost, in: part.line(0))
                part = part.droppingRows(2)
            }
            pane.arrivals = side == 0 ? state.details.arrivals : nil
            // The numbers of two clusters would give the answer away.
            pane.countsMessages = count == 1 || progress.stage(at: state.now) == .answered
            pane.losses = state.details.losses
            pane.caption = ClusterCaption(snapshot: pane.snapshot, focus: pane.focus)
                .text(within: part.columns - 2)
            state.suspicionView?.show(in: &pane)
            pane.draw(on: &canvas, in: part)
        }
    }

    /// Returns the messages per operation; empty until the answer, which the number would give
    /// away.
    private func cost(of run: ClusterSnapshot, isShort: Bool) -> StyledText {
        guard progress.stage(at: state.now) == .answered else { return .label("") }
        let unit = isShort ? "messages" : "messages per operation"
        return .label(": \(Cost(run)?.text ?? "—") \(unit)")
    }

    // MARK: Text

    private var lines: [StyledText] {
        if progress.showsMore { return chapter.more.wrapped(to: width, style: .plain) }
        let question = chapter.question.wrapped(to: width, style: .metric)
        return switch progress.stage(at: state.now) {
        case .watching: chapter.watch.wrapped(to: width, style: .metric)
        case .asking: question + chapter.choices.indices.map(choice)
        case .answering:
            question + (progress.choice.map { [choice($0)] } ?? []) + [.label("Watch …")]
        case .answered: verdict + (progress.solution?.text ?? "").wrapped(to: width, style: .plain)
        }
    }

    private func choice(_ index: Int) -> StyledText {
        StyledText("\(index + 1)", .key) + StyledText("  \(chapter.choices[index])", .plain)
    }

    /// The user's choice if it was wrong, followed by the right answer.
    private var verdict: [StyledText] {
        guard let right = progress.solution?.choice else { return [] }
        let answer = StyledText("✓ \(chapter.choices[right])", .pass)
        guard let choice = progress.choice, choice != right else { return [answer] }
        return [StyledText("✗ \(chapter.choices[choice])", .fail), answer]
    }

    private static let gap = "   "

    /// The keys in the footer, with their labels. The entry for the digits has no single key.
    private var keys: [(key: Key?, text: StyledText)] {
        let stage = progress.stage(at: state.now)
        let isLast = progress.index + 1 == Lesson.chapters.count
        let entries: [(Key?, String, String)?] = [
            stage == .asking ? (nil, "1-\(chapter.choices.count)", "choose") : nil,
            stage == .answered && isLast
                ? nil : (.right, "→", stage == .answered ? "next" : "continue"),
            progress.index == 0 ? nil : (.left, "←", "back"),
            stage == .answered ? ("m", "m", progress.showsMore ? "less" : "more") : nil,
            (.escape, "Esc", "leave"), ("R", "R", "again"), ("L", "L", "keep this cluster"),
        ]
        return entries.compactMap(\.self).map { key, label, word in (key, .key(label, word)) }
    }
}

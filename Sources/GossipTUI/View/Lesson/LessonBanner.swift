import Drawing
import Engine
import Lessons

/// The large letters of `--projector` above a chapter's picture: its title, and then its answer.
///
/// `LessonLayout` reserves the banner's `rows`, and `LessonScreen` draws it.
struct LessonBanner {
    /// The chapter on the screen.
    @Indirect var shown: ChapterState
    let columns: Int

    private static let maxLineCount = 2

    /// The height of the banner. It suits the title and every choice of the question, so it neither
    /// changes within the chapter nor gives the answer away.
    var rows: Int {
        let choices = shown.chapter.question?.choices.indices ?? 0..<0
        let lineCount = choices.map { lines(ofChoice: $0).count }.reduce(title.count, max)
        return lineCount * LargeText.rows
    }

    func draw(on canvas: inout Canvas, in area: Rect, at now: Instant) {
        let outcome = outcome(at: now)
        for (index, line) in (outcome ?? title).enumerated() {
            line.drawCentered(
                on: &canvas, in: area.droppingRows(index * LargeText.rows),
                style: outcome == nil ? .title : .informed)
        }
    }

    private var title: [LargeText] {
        lines(of: shown.chapter.title, or: "Chapter \(shown.step.index + 1)")
    }

    /// Returns the right answer, or the word for a solved puzzle; nil until then.
    private func outcome(at now: Instant) -> [LargeText]? {
        if shown.attempts?.current.isSolved == true { return [LargeText("SOLVED")] }

        // The answer appears only if the run confirms it.
        guard shown.stage(at: now) == .answered, let question = shown.chapter.question,
            shown.result?.confirms(question) == true
        else { return nil }
        return question.answer.map(lines(ofChoice:))
    }

    private func lines(ofChoice index: Int) -> [LargeText] {
        let text = shown.chapter.question?.choices[index].text.text(shown.readings)
        return lines(of: text ?? "", or: "Answer \(index + 1)")
    }

    /// Returns `text` in large letters, or `substitute` if the text cannot be shown in them.
    private func lines(of text: String, or substitute: String) -> [LargeText] {
        LargeText.lines(of: text, columns: columns, atMost: Self.maxLineCount)
            ?? [LargeText(substitute.uppercased())]
    }
}

import Drawing
import Engine
import Lessons

/// The large letters above a chapter's picture, which the option `--projector` turns on. They show
/// the chapter's title, and at the end its *outcome*: the right answer, or `SOLVED` for a puzzle.
struct LessonBanner {
    @Indirect var chapterState: ChapterState
    let columns: Int

    private static let maxLineCount = 2

    private var chapter: Chapter { chapterState.chapter }

    /// The height of the banner, which is enough for the title and for each choice of the question.
    /// So the height stays the same within a chapter, and does not hint at the right choice.
    var rows: Int {
        let choices = chapter.question?.choices.indices ?? 0..<0
        let mostChoiceLines = choices.map { lines(ofChoice: $0).count }.max() ?? 0
        let lineCount = max(title.count, mostChoiceLines)
        return lineCount * LargeText.rows
    }

    func draw(on canvas: inout Canvas, in area: Rect, at now: Instant) {
        let outcome = outcome(at: now)
        let lines = outcome ?? title
        // An outcome borrows the colour of a value that has reached every node.
        let style: Style = outcome == nil ? .title : .informed
        for (index, line) in lines.enumerated() {
            line.drawCentered(
                on: &canvas, in: area.droppingRows(index * LargeText.rows),
                style: style)
        }
    }

    private var title: [LargeText] {
        lines(of: chapter.title, or: "Chapter \(chapterState.step.chapterIndex + 1)")
    }

    /// Returns the right answer, or the word for a solved puzzle; nil until then.
    private func outcome(at now: Instant) -> [LargeText]? {
        let isSolvedPuzzle = chapterState.attempts?.current.isSolved ?? false
        if isSolvedPuzzle { return [LargeText("SOLVED")] }

        guard chapterState.stage(at: now) == .answered, let question = chapter.question else {
            return nil
        }
        // The lesson's file says which choice is right, but the run may fail to show that result.
        let runConfirmsAnswer = chapterState.result?.confirms(question) ?? false
        guard runConfirmsAnswer, let rightChoice = question.correctChoiceIndex else { return nil }
        return lines(ofChoice: rightChoice)
    }

    private func lines(ofChoice index: Int) -> [LargeText] {
        let text = chapter.question?.choices[index].text.singleLineText(chapterState.readings)
        return lines(of: text ?? "", or: "Answer \(index + 1)")
    }

    /// Returns `text` in large letters, or `substitute` if the text is too long or has a character
    /// that the large font lacks.
    private func lines(of text: String, or substitute: String) -> [LargeText] {
        LargeText.lines(of: text, columns: columns, atMost: Self.maxLineCount)
            ?? [LargeText(substitute.uppercased())]
    }
}

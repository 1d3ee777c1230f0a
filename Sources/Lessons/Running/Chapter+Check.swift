import Engine
import Formats
import Text

/// Checking a chapter against its run.
extension Chapter {
    /// Returns the claims that `result` contradicts, and the texts that do not fit 80x24.
    package func mistakes(in result: ChapterResult) -> [LessonError] {
        let all: [[LessonError]] = [
            placeholderMistakes(in: result), failures(of: checks, in: result.readings),
            questionMistakes(in: result), puzzleMistakes(in: result), overflows(in: result),
            [lateStart(in: result)].compactMap(\.self),
        ]
        return all.joined().sorted { $0.line < $1.line }
    }

    /// Returns the readings for `text`. A puzzle's explanation describes the sample solution.
    private func readings(for text: Prose, in result: ChapterResult) -> Readings {
        text == explanation ? result.solutionGrade?.readings ?? result.readings : result.readings
    }

    private func placeholderMistakes(in result: ChapterResult) -> [LessonError] {
        texts.flatMap { text -> [LessonError] in
            let values = readings(for: text, in: result)
            return text.quantities.filter { values[$0] == nil }.map {
                LessonError(line: text.line, absence(of: $0, in: values))
            }
        }
    }

    private func absence(of whole: Quantity, in readings: Readings) -> String {
        guard let quantity = whole.operands.first(where: { readings[$0] == nil }) else {
            return "'\(whole.text)' is undefined in this run, as 0 / 0 is, or too large"
        }
        guard quantity.metric.subject != .settings else {
            return "the setting '\(quantity.text)' has no number in this scenario: give it one"
        }
        guard quantity.instant ?? end > end else {
            return
                "the run has no value for '\(quantity.text)': use another metric, or a later time"
        }
        return
            "'\(quantity.text)' is after the end at \(end.sinceStart.inSeconds.compactText) s: raise 'until'"
    }

    private func failures(of conditions: [Condition], in readings: Readings, start: String = "")
        -> [LessonError]
    {
        conditions.filter { !$0.holds(in: readings) }.map { condition in
            let missing = condition.quantities.first { readings[$0] == nil }
            return LessonError(
                line: condition.lineNumber,
                missing.map { absence(of: $0, in: readings) }
                    ?? "\(start)the run has \(condition.measuredText(in: readings)), not "
                    + condition.requirementText(in: readings))
        }
    }

    /// Returns the mistake of a run that ends by itself before playback begins.
    private func lateStart(in result: ChapterResult) -> LessonError? {
        guard start > .zero, start >= result.end else { return nil }
        return LessonError(
            line: line,
            "the run is over at \(result.end.sinceStart.inSeconds.compactText) s: give an earlier 'from'"
        )
    }

    private func questionMistakes(in result: ChapterResult) -> [LessonError] {
        guard let question else { return [] }
        let readings = result.readings
        var mistakes = failures(
            of: question.correctChoiceIndex.map { question.choices[$0].conditions } ?? [],
            in: readings,
            start: "the marked answer is wrong: ")
        for (index, choice) in question.choices.enumerated()
        where index != question.correctChoiceIndex && !choice.conditions.isEmpty
            && choice.conditions.allSatisfy({ $0.holds(in: readings) })
        {
            mistakes.append(
                LessonError(
                    line: choice.text.line,
                    "the run shows this answer: mark it with [x], or narrow its condition"))
        }
        for index in question.choices.indices where index != question.correctChoiceIndex {
            let unknown = question.choices[index].conditions.filter { condition in
                condition.quantities.contains { readings[$0] == nil }
            }
            mistakes += failures(of: unknown, in: readings)
        }
        if question.instant >= result.end {
            mistakes.append(
                LessonError(
                    line: question.text.line,
                    "the run is over at \(result.end.sinceStart.inSeconds.compactText) s: give an earlier "
                        + "'ask', or a later 'until'"))
        }
        return mistakes
    }

    /// Returns the mistakes of a puzzle's goal and sample solution.
    package func puzzleMistakes(in result: ChapterResult) -> [LessonError] {
        guard let puzzle, let best = result.solutionGrade else { return [] }
        var messages: [String] = []
        if !best.isSolved { messages.append("the solution misses the goal: \(best.shortfall)") }
        if let score = puzzle.score, best.score == nil {
            messages.append(absence(of: score.quantity, in: best.readings))
        }
        var mistakes = messages.map { LessonError(line: puzzle.solutionLine, $0) }
        if let start = result.untouchedGrade, start.isSolved, !best.beats(start, in: puzzle) {
            mistakes.append(
                LessonError(
                    line: puzzle.goal[0].lineNumber,
                    "the goal is met without a move, and the solution is no better: raise the goal")
            )
        }
        return mistakes
    }

    private func overflows(in result: ChapterResult) -> [LessonError] {
        var mistakes = texts.compactMap { text -> LessonError? in
            let (columns, rows) = (text.availableSize.columns, text.availableSize.rows)
            let lines = text.lines(width: columns, readings(for: text, in: result))
            let width = lines.map(\.displayWidth).max() ?? 0
            guard lines.count > rows || width > columns else { return nil }
            let size =
                lines.count > rows
                ? "takes \(lines.count) lines at 80x24: shorten it to \(rows.withNoun("line")) of \(columns) characters"
                : "has a line of \(width) characters: at 80x24 there is room for \(columns)"
            return LessonError(line: text.line, "this text \(size)")
        }
        if let puzzle, puzzle.proof?.wrapped(to: Self.textColumns).count ?? 0 > Self.taskRows {
            mistakes.append(LessonError(line: line, "shorten 'optimal' to \(Self.taskRows) lines"))
        }
        if title.displayWidth > Self.titleColumns {
            mistakes.append(
                LessonError(line: line, "shorten the title to \(Self.titleColumns) characters"))
        }
        return mistakes
    }

    private static let titleColumns = 64
}

import Engine
import Formats
import Text

/// Checking a chapter against its run, so that a lesson claims nothing that the learner will not
/// see. For example, the line `check: messages = 50` is a mistake if the run sends 56 messages.
extension Chapter {
    private static let titleColumns = 64

    /// Returns the claims that `result` contradicts, and the texts that do not fit a screen of
    /// 80x24, in the order of their lines.
    package func mistakes(in result: ChapterResult) -> [LessonError] {
        var mistakes = placeholderMistakes(in: result)
        mistakes += failures(of: checks, in: result.readings)
        mistakes += questionMistakes(in: result)
        mistakes += puzzleMistakes(in: result)
        mistakes += overflows(in: result)
        if let mistake = lateStart(in: result) { mistakes.append(mistake) }
        return mistakes.sorted { $0.line < $1.line }
    }

    // MARK: Placeholders and conditions

    /// Returns the readings for `text`. A puzzle's explanation describes the sample solution.
    private func readings(for text: Prose, in result: ChapterResult) -> Readings {
        if text == explanation, let solution = result.solutionGrade { return solution.readings }
        return result.readings
    }

    /// Returns a mistake for each placeholder, such as `{max}`, that has no value.
    private func placeholderMistakes(in result: ChapterResult) -> [LessonError] {
        var mistakes: [LessonError] = []
        for text in texts {
            let readings = readings(for: text, in: result)
            for quantity in text.quantities where readings[quantity] == nil {
                let message = explainAbsence(of: quantity, in: readings)
                mistakes.append(LessonError(line: text.line, message))
            }
        }
        return mistakes
    }

    /// Returns a mistake for each condition that does not hold: `the run has diameter 8, not 7`.
    private func failures(of conditions: [Condition], in readings: Readings, prefix: String = "")
        -> [LessonError]
    {
        conditions.filter { !$0.holds(in: readings) }.map { condition in
            if let missing = condition.missingQuantity(in: readings) {
                let message = explainAbsence(of: missing, in: readings)
                return LessonError(line: condition.lineNumber, message)
            }

            let measured = condition.measuredText(in: readings)
            let required = condition.requirementText(in: readings)
            return LessonError(
                line: condition.lineNumber, "\(prefix)the run has \(measured), not \(required)")
        }
    }

    /// Returns the reason why `quantity` has no value, with advice if there is any.
    private func explainAbsence(of quantity: Quantity, in readings: Readings) -> String {
        guard let operand = quantity.operands.first(where: { readings[$0] == nil }) else {
            // All operands have values, so the arithmetic has failed.
            return "'\(quantity.text)' is undefined in this run, as 0 / 0 is, or too large"
        }

        let isSetting = operand.metric.subject == .settings  // Such as `batch-interval`.
        if isSetting {
            return "the setting '\(operand.text)' has no number in this scenario: give it one"
        }
        // A quantity may name its time, as in `reached at 1.5`. The line `until` sets `end`.
        if let instant = operand.instant, instant > end {
            return "'\(operand.text)' is after the end at \(Self.text(of: end)): raise 'until'"
        }
        return "the run has no value for '\(operand.text)': use another metric, or a later time"
    }

    // MARK: Questions and puzzles

    private func questionMistakes(in result: ChapterResult) -> [LessonError] {
        guard let question else { return [] }
        let readings = result.readings
        let markedIndex = question.correctChoiceIndex
        var mistakes: [LessonError] = []

        // The marked answer must be right, and no other answer may be.
        if let markedIndex {
            mistakes += failures(
                of: question.choices[markedIndex].conditions, in: readings,
                prefix: "the marked answer is wrong: ")
        }
        for index in question.matchingChoiceIndices(in: readings) where index != markedIndex {
            let message = "the run shows this answer: mark it with [x], or narrow its condition"
            mistakes.append(LessonError(line: question.choices[index].text.line, message))
        }

        // The other answers must not fail merely because a quantity has no value.
        for (index, choice) in question.choices.enumerated() where index != markedIndex {
            let undecided = choice.conditions.filter { $0.missingQuantity(in: readings) != nil }
            mistakes += failures(of: undecided, in: readings)
        }

        // Playback stops for the question at the time in the line `ask`.
        if question.instant >= result.end {
            let advice = "give an earlier 'ask', or a later 'until'"
            let message = "the run is over at \(Self.text(of: result.end)): \(advice)"
            mistakes.append(LessonError(line: question.text.line, message))
        }
        return mistakes
    }

    package func puzzleMistakes(in result: ChapterResult) -> [LessonError] {
        guard let puzzle, let solution = result.solutionGrade else { return [] }
        var mistakes: [LessonError] = []

        if !solution.isSolved {
            let message = "the solution misses the goal: \(solution.shortfall)"
            mistakes.append(LessonError(line: puzzle.solutionLine, message))
        }

        if let score = puzzle.score, solution.score == nil {
            let message = explainAbsence(of: score.quantity, in: solution.readings)
            mistakes.append(LessonError(line: puzzle.solutionLine, message))
        }

        // If the untouched cluster, without any move, meets the goal, the solution must beat it.
        if let untouched = result.untouchedGrade, untouched.isSolved,
            !solution.beats(untouched, in: puzzle)
        {
            let message =
                "the goal is met without a move, and the solution is no better: raise the goal"
            mistakes.append(LessonError(line: puzzle.goal[0].lineNumber, message))
        }
        return mistakes
    }

    // MARK: Room on the screen

    private func overflows(in result: ChapterResult) -> [LessonError] {
        var mistakes = texts.compactMap { overflow(of: $0, in: result) }

        // The line `optimal` gives the proof.
        if let proof = puzzle?.proof, proof.wrapped(to: Self.textColumns).count > Self.taskRows {
            mistakes.append(LessonError(line: line, "shorten 'optimal' to \(Self.taskRows) lines"))
        }
        if title.displayWidth > Self.titleColumns {
            mistakes.append(
                LessonError(line: line, "shorten the title to \(Self.titleColumns) columns"))
        }
        return mistakes
    }

    /// Returns a mistake if `text`, with its numbers filled in, is too tall or too wide.
    private func overflow(of text: Prose, in result: ChapterResult) -> LessonError? {
        let room = text.availableSize
        let lines = text.lines(width: room.columns, readings(for: text, in: result))

        if lines.count > room.rows {
            let advice = "shorten it to \(room.rows.withNoun("line")) of \(room.columns) columns"
            return LessonError(
                line: text.line, "this text takes \(lines.count) lines at 80x24: \(advice)")
        }

        let width = lines.map(\.displayWidth).max() ?? 0
        guard width > room.columns else { return nil }
        let limit = "at 80x24 there is room for \(room.columns)"
        return LessonError(line: text.line, "this text has a line of \(width) columns: \(limit)")
    }

    // MARK: Times

    /// Returns a mistake if the run is over before playback begins. Playback begins at `start`,
    /// which the line `from` sets, and which is zero without that line.
    private func lateStart(in result: ChapterResult) -> LessonError? {
        guard start > .zero, start >= result.end else { return nil }
        return LessonError(
            line: line, "the run is over at \(Self.text(of: result.end)): give an earlier 'from'")
    }

    /// Returns a time such as `1.5 s`.
    private static func text(of instant: Instant) -> String {
        "\(instant.sinceStart.inSeconds.compactText) s"
    }
}

extension Chapter.Question {
    /// Returns the indices of the choices that have conditions, all of which hold.
    func matchingChoiceIndices(in readings: Readings) -> [Int] {
        choices.indices.filter { index in
            let conditions = choices[index].conditions
            return !conditions.isEmpty && conditions.allSatisfy { $0.holds(in: readings) }
        }
    }
}

extension Condition {
    /// Returns the first of the compared quantities that has no value.
    fileprivate func missingQuantity(in readings: Readings) -> Quantity? {
        quantities.first { readings[$0] == nil }
    }
}

import Drawing
import Engine
import Lessons
import Text

/// The text that `LessonScreen` writes below a chapter's picture. It follows the chapter's
/// `ChapterState.Stage`:
///
/// ```
/// watching, reading   the introduction
/// asking              the question and its numbered choices
/// playingToAnswer     the question and the user's choice, while the run reveals the answer
/// answered            the user's choice if it was wrong, the right choice, and the explanation
/// ```
struct ChapterText {
    @Indirect var chapterState: ChapterState
    /// The simulated time on the screen, on which the stage depends.
    let now: Instant

    func lines(width: Int) -> [StyledText] {
        let chapter = chapterState.chapter
        let stage = chapterState.stage(at: now)

        // The key `m` opens another text: the further reading once the chapter is answered, and
        // before that the introduction again.
        if chapterState.showsMore {
            let prose = stage == .answered ? chapter.furtherReadingOrHint : chapter.introduction
            return wrapped(prose, to: width, style: .plain)
        }

        guard let question = chapter.question else {
            return linesWithoutQuestion(at: stage, width: width)
        }

        switch stage {
        case .watching, .reading: return wrapped(chapter.introduction, to: width)
        case .asking: return wrapped(question.text, to: width) + numberedChoices(of: question)
        case .playingToAnswer:
            let chosen = chapterState.choice.map { [numberedChoices(of: question)[$0]] } ?? []
            return wrapped(question.text, to: width) + chosen + [.label("Watch …")]
        case .answered: return answerLines(of: question, width: width)
        }
    }

    private func linesWithoutQuestion(at stage: ChapterState.Stage, width: Int) -> [StyledText] {
        // `PuzzleBoard` normally writes a puzzle's text. A puzzle gets here if it has no results,
        // for example after an interrupted run. Its explanation would give away the solution.
        let isPuzzle = chapterState.chapter.puzzle != nil
        let explanation = explanation(width: width)
        let showsExplanation = stage == .answered && !explanation.isEmpty && !isPuzzle
        return showsExplanation
            ? explanation : wrapped(chapterState.chapter.introduction, to: width)
    }

    /// Returns the index of the choice in this row of the text; nil if the row has none, or if the
    /// question is not being asked.
    func choice(inRow row: Int, width: Int) -> Int? {
        guard chapterState.stage(at: now) == .asking, !chapterState.showsMore,
            let question = chapterState.chapter.question
        else { return nil }
        let index = row - wrapped(question.text, to: width).count
        return question.choices.indices.contains(index) ? index : nil
    }

    private func answerLines(of question: Chapter.Question, width: Int) -> [StyledText] {
        let texts = choiceTexts(of: question)

        // A lesson's file need not say which choice is right.
        guard let rightChoice = question.correctChoiceIndex else {
            var lines = wrapped(question.text, to: width)
            if let choice = chapterState.choice {
                lines.append(StyledText("Your answer: \(texts[choice])", .plain))
            }
            return lines + [.label("This copy of the lesson does not say which answer is right.")]
        }

        // The lesson's file says which choice is right, but the run may fail to show that result.
        // No choice is then marked as right or wrong.
        let runConfirmsAnswer = chapterState.result?.confirms(question) ?? false
        guard runConfirmsAnswer else { return explanation(width: width) }

        var marks: [StyledText] = []
        if let choice = chapterState.choice, choice != rightChoice {
            marks.append(StyledText("✗ \(texts[choice])", .fail))
        }
        marks.append(StyledText("✓ \(texts[rightChoice])", .pass))
        return marks + explanation(width: width)
    }

    private func numberedChoices(of question: Chapter.Question) -> [StyledText] {
        choiceTexts(of: question).enumerated().map { index, text in
            StyledText("\(index + 1)", .key) + StyledText("  \(text)", .plain)
        }
    }

    private func choiceTexts(of question: Chapter.Question) -> [String] {
        question.choices.map { $0.text.singleLineText(chapterState.readings) }
    }

    private func explanation(width: Int) -> [StyledText] {
        wrapped(chapterState.chapter.explanation, to: width, style: .plain)
    }

    private func wrapped(_ text: Prose, to width: Int, style: Style = .metric) -> [StyledText] {
        text.styledLines(width: width, chapterState.readings, style)
    }
}

extension Prose {
    /// Returns the lines in `style`, with faint headers of tables.
    func styledLines(width: Int, _ readings: Readings, _ style: Style) -> [StyledText] {
        visibleLines(width: width, readings).map { line in
            var styled = StyledText(line.text, line.isHeader ? .faint : style)
            styled.isContinued = line.isContinued
            return styled
        }
    }
}

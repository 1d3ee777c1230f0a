import Files
import Formats
import Text

/// The last step in making a `Handout`: a search for answers that have stayed in it.
///
/// An answer that the lesson's parser still finds is an error. Text that only looks like an answer,
/// such as `Answers: B, C`, gets a warning.
struct HandoutCheck {
    let text: String
    /// The lines of the copy by their numbers in the author's lesson; nil for a removed line. A
    /// rewritten code block is a single entry with line breaks.
    let lines: [String?]

    /// Parses the copy, and returns the warnings about it. Throws unless it has the chapters of
    /// `lesson`, and none of its answers.
    func verify(against lesson: Lesson) throws(LessonError) -> [String] {
        var warnings = answerKeyWarnings

        // The copy may refer to files in the lesson's folder. A built-in lesson has no path, so
        // its copy may refer to none.
        let files = lesson.path.map { FileScope.folder($0.pathParts.folder) } ?? .nowhere

        // An error that names no line of its own is reported at line 1.
        let copy = try LessonError.attributingToLine(1) {
            try Lesson(text, name: "the copy for students", files: files)
        }

        for (index, original) in lesson.chapters.enumerated() {
            guard index < copy.chapters.count,
                copy.chapters[index].isCopyWithoutAnswers(of: original)
            else {
                throw LessonError(
                    line: original.line,
                    "the answer cannot be removed from this chapter: write it in plain Markdown")
            }
            if let warning = quotedSolutionWarning(for: original) { warnings.append(warning) }
        }
        return warnings
    }

    private var answerKeyWarnings: [String] {
        var warnings: [String] = []
        for (number, line) in lines.enumerated() {
            guard let line else { continue }

            let isCodeBlock = line.containsBytes("\n")
            guard !isCodeBlock, Self.looksLikeAnswerKey(line) else { continue }
            warnings.append("Line \(number) stays, and may give an answer away: \(line.excerpt).")
        }
        return warnings
    }

    /// Returns true for a line such as `**Answer key:** B`: it has a colon, and begins with a label
    /// of one or two words that speaks of answers or solutions.
    private static func looksLikeAnswerKey(_ line: String) -> Bool {
        guard line.containsBytes(":") else { return false }

        // A remark in brackets is not part of the label: `Answers (for teachers): B`.
        let maxLabelLength = 200
        let label = line.prefix(maxLabelLength).prefix { $0 != ":" && $0 != "(" }
        let words = label.lowercased().split { !$0.isLetter && !$0.isNumber }

        let nouns: Set<Substring> = ["answer", "answers", "solution", "solutions"]
        return words.count <= 2 && words.contains(where: nouns.contains)
    }

    /// Returns a warning if some text, such as a hint, quotes the solution of the chapter's puzzle.
    private func quotedSolutionWarning(for chapter: Chapter) -> String? {
        guard let solution = chapter.puzzle?.solution,
            let number = lines.firstIndex(where: { $0?.containsBytes(solution) ?? false })
        else { return nil }

        return "The text that stays from line \(number) has the solution of \(chapter.name)."
    }
}

extension Chapter {
    /// Returns true if this chapter has the outline of `original`, and gives no answer away.
    ///
    /// The outline is the chapter's names, and the numbers of its scenes and choices. An
    /// explanation would give the answer away, and so would the condition under which a choice is
    /// right.
    fileprivate func isCopyWithoutAnswers(of original: Chapter) -> Bool {
        let hasSameOutline =
            names == original.names && scenes.count == original.scenes.count
            && question?.choices.count == original.question?.choices.count

        let choices = question?.choices ?? []
        let hasConditions = choices.contains { !$0.conditions.isEmpty }
        let explainsAnswer = hasQuestionOrPuzzle && !explanation.isEmpty
        return hasSameOutline && !hasConditions && !explainsAnswer
    }
}

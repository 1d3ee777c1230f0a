import Files
import Formats
import Text

/// The last step in making a `Handout`: a search for answers that have stayed in it.
///
/// It looks for answers that the lesson's parser still finds, and for *leaks*: text that looks like
/// an answer, such as `Answers: B, C`. A handout cannot be taken back, so either prevents it.
struct HandoutCheck {
    let text: String
    /// The lines of the copy by their numbers in the author's lesson; nil for a removed line. A
    /// rewritten code block is a single entry with line breaks.
    let lines: [String?]

    /// Parses the copy, and returns its leaks. Throws unless it has the chapters of `lesson`, and
    /// none of its answers.
    func leaks(of lesson: Lesson) throws(LessonError) -> [LessonError] {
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
        }

        // A lesson that asks nothing has no answer to give away.
        guard lesson.chapters.contains(where: \.hasQuestionOrPuzzle) else { return [] }
        return lines.enumerated().compactMap { number, line in
            // A rewritten code block has only the fields that its run needs.
            guard let line, !line.containsBytes("\n"), let leak = Self.leak(in: line, of: lesson)
            else { return nil }
            return LessonError(
                line: number,
                "the handout would keep \(leak): reword the line, or put it between <!-- and -->")
        }
    }

    /// Returns the words for the answer that `line` gives away; nil if it gives none.
    private static func leak(in line: String, of lesson: Lesson) -> String? {
        let lineWords = words(in: line)
        for chapter in lesson.chapters {
            let solutionWords = words(in: chapter.puzzle?.solution ?? "")
            if !solutionWords.isEmpty, lineWords.firstRange(of: solutionWords) != nil {
                return "the solution of \(chapter.name)"
            }
        }

        guard looksLikeAnswerKey(line) || statesAnswer(lineWords) else { return nil }
        return "\(line.excerpt), which looks like an answer"
    }

    private static let nouns: Set<Substring> = ["answer", "answers", "solution", "solutions"]
    private static let qualifiers: Set<Substring> = ["the", "correct", "right", "sample", "key"]

    private static func words(in text: some StringProtocol) -> [Substring] {
        text.lowercased().split { !$0.isLetter && !$0.isNumber }
    }

    /// Returns true for a line such as `**Answer key:** B`: it has a colon, and begins with a short
    /// label that speaks of answers or solutions. `Your answer: ___` is a blank to fill in.
    private static func looksLikeAnswerKey(_ line: String) -> Bool {
        guard let colon = line.firstIndex(of: ":") else { return false }

        let rest = line[colon...]
        let isBlank = rest.contains("___") && words(in: rest).isEmpty

        // A remark in brackets is not part of the label: `Answers (for teachers): B`.
        let label = words(in: line[..<colon].prefix { $0 != "(" })
        let isShort = label.count <= 2 || label.count(where: { !qualifiers.contains($0) }) == 1
        return isShort && label.contains(where: nouns.contains) && !isBlank
    }

    /// Returns true for the words of `The answer is about 600 ms`, in which a number soon follows.
    private static func statesAnswer(_ words: [Substring]) -> Bool {
        words.indices.contains { index in
            let following = words.dropFirst(index + 1).prefix(3)
            return nouns.contains(words[index]) && following.first == "is"
                && following.contains { $0.contains(where: \.isNumber) }
        }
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

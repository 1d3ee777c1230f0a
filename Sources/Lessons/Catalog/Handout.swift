import Engine
import Files
import Formats
import Text

/// The copy of a lesson for students: the same runs, without solutions, marked answers,
/// explanations and comments.
///
/// The copy is the author's text with lines removed, so that it still reads well on GitHub. It is
/// parsed again, and refused if an answer remains in it.
package struct Handout {
    /// The Markdown text.
    package private(set) var text = ""
    /// Sentences about text that stays, and may give an answer away.
    package private(set) var warnings: [String] = []

    /// The lines of the lesson, by their numbers; nil for those that are removed.
    private var lines: [String?]

    /// The keys that give an answer away.
    private static let secretKeys = ["solution", "optimal", "check", "answer"]

    /// The signs and words with which a teacher marks a choice as right or wrong.
    private static let verdicts = [
        "✓", "✔", "✅", "✗", "✘", "❌", "←", "~~", "(correct", "(right", "(wrong", "(incorrect",
    ]

    /// Creates the copy.
    ///
    /// Throws an `InvalidLesson` if `lesson` has mistakes, or the error of reading its file.
    package init(of lesson: Lesson) throws {
        let course = Course.all.first { lesson.path == nil && $0.name == lesson.name }
        let source = try course?.text ?? TextFile(path: lesson.name).text
        lines = [nil] + source.lines
        do throws(LessonError) {
            let document = try MarkdownDocument(source)
            removeComments(of: document)
            let ends = lesson.chapters.dropFirst().map(\.line) + [lines.count]
            var rest = document.blocks[...]
            for (chapter, end) in zip(lesson.chapters, ends) {
                let result = try ChapterResult(chapter)
                if let mistake = chapter.mistakes(in: result).first { throw mistake }
                rest = rest.drop { $0.line <= chapter.line }
                try hide(chapter, Array(rest.prefix { $0.line < end }), end: end, result.readings)
            }
            text = joinedLines
            warnOfAnswerKeys()
            try verify(against: lesson)
        } catch {
            throw InvalidLesson(file: lesson.name, errors: [error])
        }
    }

    private mutating func remove(_ numbers: some Sequence<Int>) {
        for number in numbers { lines[number] = nil }
    }

    /// Removes the front matter and the comments, also those that are written as links to nowhere.
    private mutating func removeComments(of document: MarkdownDocument) {
        let link = #/\[[^\]]+\]: *(#|<>) /#
        remove(lines.indices.filter { lines[$0]?.prefix(80).starts(with: link) == true })
        for (numbers, rest) in document.comments {
            remove(numbers)
            lines[numbers.lowerBound] = rest
        }
    }

    /// The remaining lines, without runs of blank lines.
    private var joinedLines: String {
        var kept: [String] = []
        for case let line? in lines
        where !line.trimmed.isEmpty || kept.last?.trimmed.isEmpty == false {
            kept.append(line)
        }
        return kept.joined(separator: "\n").trimmed
    }

    // MARK: Chapters

    /// Hides the answers in the `blocks` of a chapter that ends before line `end`.
    private mutating func hide(
        _ chapter: Chapter, _ blocks: [MarkdownBlock], end: Int, _ readings: Readings
    ) throws(LessonError) {
        guard let index = blocks.scenarioIndex, case .code(let code) = blocks[index].kind else {
            return
        }
        let start = blocks[index].line
        let fences = (lines[start] ?? "", lines[start + code.count + 1] ?? "")
        let hasAnswer = chapter.question != nil || chapter.puzzle != nil
        var fields = try ChapterFields(code, start: start, budget: WorkBudget()).fields
            .filter { !hasAnswer || !Self.secretKeys.contains($0.key) }
            .map { "\("\($0.key) \($0.label)".trimmed): \($0.value)".trimmed }
        if hasAnswer {
            fields.append("answer: hidden")
            hideTexts(of: chapter, in: blocks, end: end)
            hide(chapter.question?.choices ?? [], in: blocks.filter(\.isTask), readings)
        } else if !chapter.explanation.isEmpty {
            warnings.append(
                "The text in line \(chapter.explanation.line) stays, because its chapter has no "
                    + "question and no goal.")
        }
        remove(start...(start + code.count + 1))
        let indent = fences.1.prefix { $0 != "`" && $0 != "~" }
        lines[start] = ([fences.0] + fields.map { indent + $0 } + [fences.1]).joined(
            separator: "\n")
    }

    /// Removes the explanation, the further text about an answer, and the tags that fold them.
    private mutating func hideTexts(of chapter: Chapter, in blocks: [MarkdownBlock], end: Int) {
        let headings = blocks.filter { $0.headingLevel != nil }
        for (heading, next) in zip(headings, headings.dropFirst().map(\.line) + [end]) {
            let section = heading.line..<next
            let isHint =
                !chapter.furtherReadingOrHint.isEmpty
                && section.contains(chapter.furtherReadingOrHint.line)
                && (chapter.puzzle != nil || heading.text.lowercased().containsBytes("hint"))
            let lastChoice = blocks.last { $0.isTask && section.contains($0.line) }?.lineNumbers
                .last
            let start = lastChoice.map { $0 + 1 } ?? (isHint ? next : heading.line)
            // Other chapters may use the definition of a link.
            for number in start..<next where lines[number]?.trimmed.linkDefinitionLabel == nil {
                lines[number] = ""
            }
        }
        for number in chapter.line..<end {
            let tags = #/\s*(<details[^>]*>)?\s*(<summary>.*</summary>)?\s*(</details>)?\s*/#
            guard let line = lines[number], line.containsBytes("<"), line.utf8.count < 200 else {
                continue
            }
            if line.wholeMatch(of: tags) != nil { lines[number] = "" }
        }
    }

    /// Removes the marks and the conditions of `choices`. The right answer is often the only one
    /// with a placeholder or a style, so all become plain text if any has one.
    private mutating func hide(
        _ choices: [Chapter.Question.Choice], in tasks: [MarkdownBlock], _ readings: Readings
    ) {
        let sources = zip(choices, tasks).map { Self.source(of: $0, in: $1) }
        let hasMarkup =
            choices.contains { !$0.text.quantities.isEmpty }
            || sources.joined().contains(where: "*_`<[".contains)
        for (task, (choice, source)) in zip(tasks, zip(choices, sources)) {
            let marker = lines[task.line]?.prefix { $0 != "[" } ?? "- "
            let plain = choice.text.singleLineText(readings).escaping {
                "\\*_`{$<[".unicodeScalars.contains($0) ? "\\\($0)" : nil
            }
            remove(task.lineNumbers)
            lines[task.line] = "\(marker)[ ] \(hasMarkup ? plain : source)"
            guard Self.verdicts.contains(where: plain.lowercased().containsBytes) else { continue }
            warnings.append("The choice in line \(task.line) may show whether it is right.")
        }
    }

    /// Returns the Markdown of a choice without its condition.
    private static func source(of choice: Chapter.Question.Choice, in task: MarkdownBlock) -> String
    {
        let text = task.text.onOneLine.unicodeScalars
        guard !choice.conditions.isEmpty, let end = text.lastIndex(of: "`"),
            let start = text[..<end].lastIndex(of: "`")
        else { return String(text) }
        return String(text[..<start]).trimmed
    }

    // MARK: Verification

    /// Warns of the remaining lines that begin like `Answers: B, C`.
    private mutating func warnOfAnswerKeys() {
        let nouns: Set = ["answer", "answers", "solution", "solutions"]
        for (number, line) in lines.enumerated() {
            guard let line, !line.containsBytes("\n"), line.containsBytes(":") else { continue }
            let words = line.prefix(200).prefix { $0 != ":" && $0 != "(" }.lowercased().split {
                !$0.isLetter && !$0.isNumber
            }.map { String($0) }
            guard words.count <= 2, words.contains(where: nouns.contains) else { continue }
            warnings.append("Line \(number) stays, and may give an answer away: \(line.excerpt).")
        }
    }

    /// Reads the copy again. Throws unless it has the runs of `lesson`, and none of its answers.
    private mutating func verify(against lesson: Lesson) throws(LessonError) {
        let files = lesson.path.map { FileScope.folder($0.pathParts.folder) } ?? .nowhere
        let copy = try LessonError.attributingToLine(1) {
            try Lesson(text, name: "the copy for students", files: files)
        }
        for (index, chapter) in lesson.chapters.enumerated() {
            let own = copy.chapters.dropFirst(index).first
            guard let own, own.names == chapter.names, own.scenes.count == chapter.scenes.count,
                own.question?.choices.count == chapter.question?.choices.count,
                own.question?.choices.allSatisfy(\.conditions.isEmpty) != false,
                own.question == nil && own.puzzle == nil || own.explanation.isEmpty
            else {
                throw LessonError(
                    line: chapter.line,
                    "the answer cannot be removed from this chapter: write it in plain Markdown")
            }
            guard let moves = chapter.puzzle?.solution,
                let line = lines.firstIndex(where: { $0?.containsBytes(moves) == true })
            else { continue }
            warnings.append(
                "The text that stays from line \(line) has the solution of \(chapter.name).")
        }
    }
}

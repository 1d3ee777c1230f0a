import Engine
import Files
import Formats
import Text

/// The copy of a lesson for students: the same runs, without solutions, marked answers,
/// explanations and comments.
///
///     the author's lesson                     the handout
///
///     ```gossip                               ```gossip
///     scenario: --topology ring               scenario: --topology ring
///     check: max = 600ms                      answer: hidden
///     ```                                     ```
///
///     ### When will all nodes have it?        ### When will all nodes have it?
///     - [ ] after 300 ms                      - [ ] after 300 ms
///     - [x] after 600 ms `max = 600ms`        - [ ] after 600 ms
///
///     The value travels both ways.
///
/// The copy is the author's text with lines removed or rewritten, so that it still reads well on
/// GitHub. `HandoutCheck` then refuses it if it still has an answer.
package struct Handout {
    package private(set) var text = ""
    /// Sentences about the explanations that stay, because their chapters ask nothing.
    package private(set) var notes: [String] = []
    /// The text that stays, and gives an answer away.
    private var leaks: [LessonError] = []

    /// The lines of the lesson by their numbers, from 1. Lines never move, so the line numbers of
    /// chapters and Markdown blocks stay valid. An entry is one of these:
    ///
    /// - The author's line, or a rewritten choice.
    /// - Nil for a line that is *removed* without a trace.
    /// - Empty for a line that is *blanked*, and so still separates the paragraphs around it.
    /// - A whole rewritten code block with its line breaks, under the number of its first line.
    private var lines: [String?]

    /// The keys in a chapter's code block that give an answer away.
    private static let secretKeys = ["solution", "optimal", "check", "answer"]

    /// The signs and words with which a teacher marks a choice as right or wrong.
    private static let verdicts = [
        "✓", "✔", "✅", "✗", "✘", "❌", "←", "~~", "(correct", "(right", "(wrong", "(incorrect",
    ]

    /// The characters that begin emphasis, code, an HTML tag or a link.
    private static let styleCharacters = "*_`<["
    /// The characters that need a backslash to be plain text in a lesson.
    private static let specialCharacters = "\\*_`{$<["

    /// Throws an `InvalidLesson` if `lesson` has mistakes or the copy would give an answer away, or
    /// the error of reading its file.
    package init(of lesson: Lesson) throws {
        let markdown = try Self.markdown(of: lesson)
        // There is no line 0.
        lines = [nil] + markdown.lines

        do throws(LessonError) {
            let document = try MarkdownDocument(markdown)
            removeComments(of: document)
            try hideAnswers(of: lesson, in: document)
            text = joinedLines

            leaks += try HandoutCheck(text: text, lines: lines).leaks(of: lesson)
        } catch {
            throw InvalidLesson(file: lesson.name, errors: [error])
        }

        guard leaks.isEmpty else {
            throw InvalidLesson(file: lesson.name, errors: leaks.sorted { $0.line < $1.line })
        }
    }

    private static func markdown(of lesson: Lesson) throws -> String {
        let isBuiltIn = lesson.path == nil
        if isBuiltIn, let course = Course.all.first(where: { $0.name == lesson.name }) {
            return course.text
        }

        // The name of any other lesson is the path of its file.
        return try TextFile(path: lesson.name).text
    }

    private mutating func removeLines(_ numbers: some Sequence<Int>) {
        for number in numbers { lines[number] = nil }
    }

    /// The remaining lines, without runs of blank lines.
    private var joinedLines: String {
        var kept: [String] = []
        var followsText = false
        for case let line? in lines {
            let hasText = !line.trimmed.isEmpty
            if hasText || followsText { kept.append(line) }
            followsText = hasText
        }
        return kept.joined(separator: "\n").trimmed
    }

    // MARK: Comments

    /// Removes the front matter and the comments, also those that are written as links to nowhere.
    private mutating func removeComments(of document: MarkdownDocument) {
        // A comment's `rest` is the text around it, which stays: `Push` of `Push <!-- or pull -->`.
        for comment in document.comments {
            removeLines(comment.lines)
            lines[comment.lines.lowerBound] = comment.rest
        }

        // A link to nowhere is a line such as `[//]: # (a note)`. These links are removed second,
        // because a comment's `rest` may be such a link. Only the start of a line is searched.
        let linkToNowhere = #/[ ]*\[[^\]]+\]: *(#|<>) /#
        let maxSearchedLength = 80
        for number in lines.indices {
            guard let start = lines[number]?.prefix(maxSearchedLength) else { continue }
            if start.starts(with: linkToNowhere) { lines[number] = nil }
        }
    }

    // MARK: Chapters

    /// Simulates each chapter and hides its answers. Throws the first mistake that a run shows in
    /// the lesson, such as a `check:` that does not hold.
    private mutating func hideAnswers(of lesson: Lesson, in document: MarkdownDocument)
        throws(LessonError)
    {
        // A chapter's `line` is that of its heading, and it ends where the next chapter begins.
        let endLines = lesson.chapters.dropFirst().map(\.line) + [lines.count]
        var remainingBlocks = document.blocks[...]
        for (chapter, endLine) in zip(lesson.chapters, endLines) {
            let result = try ChapterResult(chapter)
            if let mistake = chapter.mistakes(in: result).first { throw mistake }

            remainingBlocks = remainingBlocks.drop { $0.line <= chapter.line }
            let blocks = Array(remainingBlocks.prefix { $0.line < endLine })
            try hideAnswers(of: chapter, in: blocks, endLine: endLine, readings: result.readings)
        }
    }

    /// Rewrites one chapter: its text, and the code block that describes its run. `readings` are
    /// the numbers measured in that run, which replace placeholders such as `{max}`.
    private mutating func hideAnswers(
        of chapter: Chapter, in blocks: [MarkdownBlock], endLine: Int, readings: Readings
    ) throws(LessonError) {
        guard let codeBlockIndex = blocks.scenarioIndex,
            case .code(let code) = blocks[codeBlockIndex].kind
        else { return }

        // 1. Prepare the new code block while its fences are still there. Step 2 blanks them if the
        // block stands in a section such as `### Answer`.
        let openingLine = blocks[codeBlockIndex].line
        let closingLine = openingLine + code.count + 1
        let fields = try Self.fieldLines(of: chapter, in: code, openingLine: openingLine)
        let newCodeBlock = codeBlock(of: fields, openingLine: openingLine, closingLine: closingLine)

        // 2. Hide the answers in the chapter's text.
        if chapter.hasQuestionOrPuzzle {
            blankExplanations(of: chapter, in: blocks, endLine: endLine)
            blankFoldMarkup(in: chapter.line..<endLine)
            let choices = chapter.question?.choices ?? []
            let taskListItems = blocks.filter(\.isTask)
            rewriteChoices(choices, in: taskListItems, readings: readings)
        } else if !chapter.explanation.isEmpty {
            notes.append(
                "The text in line \(chapter.explanation.line) stays, because its chapter has no "
                    + "question and no goal.")
        }

        // 3. Put the new code block in the place of the author's.
        removeLines(openingLine...closingLine)
        lines[openingLine] = newCodeBlock
    }

    // MARK: The code block

    /// Returns the fields in a chapter's `code` without their comments, each in one line such as
    /// `do: broadcast n0@0.3`. With a question or a puzzle, `answer: hidden` replaces the fields
    /// that have `secretKeys`.
    private static func fieldLines(of chapter: Chapter, in code: [String], openingLine: Int)
        throws(LessonError) -> [String]
    {
        var fields = try ChapterFields(code, start: openingLine, budget: WorkBudget()).fields
        if chapter.hasQuestionOrPuzzle { fields.removeAll { secretKeys.contains($0.key) } }

        var fieldLines = fields.map { field in
            // Some keys are followed by a label, such as `pull` in `compare pull: …`.
            let keyAndLabel = "\(field.key) \(field.label)".trimmed
            return "\(keyAndLabel): \(field.value)".trimmed
        }
        if chapter.hasQuestionOrPuzzle { fieldLines.append("answer: hidden") }
        return fieldLines
    }

    /// Returns `code` between the author's fences, and indented like the closing fence.
    private func codeBlock(of code: [String], openingLine: Int, closingLine: Int) -> String {
        let openingFence = lines[openingLine] ?? ""
        let closingFence = lines[closingLine] ?? ""
        let indentation = closingFence.prefix { $0 != "`" && $0 != "~" }

        var block = [openingFence]
        for line in code { block.append(indentation + line) }
        block.append(closingFence)
        return block.joined(separator: "\n")
    }

    // MARK: Explanations

    /// Blanks the explanation, and the further text about an answer. For each section below a
    /// heading, the first rule that applies decides:
    ///
    /// 1. A question stays up to its last choice, and the explanation below that is blanked.
    /// 2. A hint stays whole.
    /// 3. Any other section, such as `### Answer`, is blanked with its heading.
    private mutating func blankExplanations(
        of chapter: Chapter, in blocks: [MarkdownBlock], endLine: Int
    ) {
        let headings = blocks.filter { $0.headingLevel != nil }
        let sectionEnds = headings.dropFirst().map(\.line) + [endLine]
        for (heading, sectionEnd) in zip(headings, sectionEnds) {
            let section = heading.line..<sectionEnd
            let lastChoice = blocks.last { $0.isTask && section.contains($0.line) }

            if let lastLineOfChoices = lastChoice?.lineNumbers.last {
                blankText(in: (lastLineOfChoices + 1)..<sectionEnd)
            } else if !Self.isHint(section, below: heading, of: chapter) {
                blankText(in: section)
            }
        }
    }

    /// Returns true if `section` is a hint.
    ///
    /// In a puzzle, `furtherReadingOrHint` is always a hint. Otherwise its heading decides:
    /// `### Hint` begins a hint, `### More` does not.
    private static func isHint(
        _ section: Range<Int>, below heading: MarkdownBlock, of chapter: Chapter
    ) -> Bool {
        let candidate = chapter.furtherReadingOrHint
        guard !candidate.isEmpty, section.contains(candidate.line) else { return false }

        let isPuzzle = chapter.puzzle != nil
        return isPuzzle || heading.text.lowercased().containsBytes("hint")
    }

    /// Makes these lines blank, except for definitions of links, which other chapters may use.
    private mutating func blankText(in numbers: Range<Int>) {
        for number in numbers {
            let definesLink = lines[number]?.trimmed.linkDefinitionLabel != nil
            if !definesLink { lines[number] = "" }
        }
    }

    /// Blanks the lines that have only the HTML with which an author folds an explanation away.
    private mutating func blankFoldMarkup(in numbers: Range<Int>) {
        // `<details><summary>Why</summary>`, or `</details>`
        let foldMarkup = #/\s*(<details[^>]*>)?\s*(<summary>.*</summary>)?\s*(</details>)?\s*/#
        // The expression may be slow on a long line, and such markup is short.
        let byteCountLimit = 200
        for number in numbers {
            guard let line = lines[number] else { continue }

            let mayBeMarkup = line.containsBytes("<") && line.utf8.count < byteCountLimit
            if mayBeMarkup, line.wholeMatch(of: foldMarkup) != nil { lines[number] = "" }
        }
    }

    // MARK: Choices

    /// Rewrites the `items` of a task list, which are the Markdown of `choices`, without their
    /// marks and conditions: `- [x] after {max}` and its condition become `- [ ] after 600 ms`.
    private mutating func rewriteChoices(
        _ choices: [Chapter.Question.Choice], in items: [MarkdownBlock], readings: Readings
    ) {
        let markdowns = zip(choices, items).map { Self.markdownWithoutCondition(of: $0, in: $1) }

        // The right answer is often the only one with a placeholder or a style, so all choices
        // become plain text if any has one. `quantities` has one element for each placeholder.
        let hasPlaceholder = choices.contains { !$0.text.quantities.isEmpty }
        let hasStyle = markdowns.joined().contains(where: Self.styleCharacters.contains)
        let needsPlainText = hasPlaceholder || hasStyle

        for (index, markdown) in markdowns.enumerated() {
            let item = items[index]
            let plainText = Self.escaped(choices[index].text.singleLineText(readings))
            // The text before `[x]` or `[ ]`.
            let bullet = lines[item.line]?.prefix { $0 != "[" } ?? "- "

            removeLines(item.lineNumbers)
            lines[item.line] = "\(bullet)[ ] \(needsPlainText ? plainText : markdown)"

            if let mark = Self.verdicts.first(where: plainText.lowercased().containsBytes) {
                let message =
                    "the handout would show whether this choice is right: remove '\(mark)'"
                leaks.append(LessonError(line: item.line, message))
            }
        }
    }

    /// Returns the text of `item` before its condition, which is its last code span. A choice
    /// without a condition keeps its whole text, code spans included.
    ///
    ///     after **600 ms** `max = 600ms`     becomes     after **600 ms**
    private static func markdownWithoutCondition(
        of choice: Chapter.Question.Choice, in item: MarkdownBlock
    ) -> String {
        let scalars = item.text.onOneLine.unicodeScalars
        guard !choice.conditions.isEmpty,
            let closingBacktick = scalars.lastIndex(of: "`"),
            let openingBacktick = scalars[..<closingBacktick].lastIndex(of: "`")
        else { return String(scalars) }

        return String(scalars[..<openingBacktick]).trimmed
    }

    /// Returns Markdown that shows `plainText` as it is: `2 * 3` becomes `2 \* 3`.
    private static func escaped(_ plainText: String) -> String {
        plainText.escaping { scalar in
            specialCharacters.unicodeScalars.contains(scalar) ? "\\\(scalar)" : nil
        }
    }
}

extension Chapter {
    var hasQuestionOrPuzzle: Bool { question != nil || puzzle != nil }
}

import Engine
import Formats
import Text

/// Reads the texts of a chapter: an introduction, and sections that each begin with a heading.
///
///     n0 gets a value, and each node passes it on.        the introduction
///
///     ### When will all {nodes} nodes have it?            the question
///
///     - [ ] after 300 ms                                  its choices, as a task list
///     - [x] after 600 ms `max = 600ms`
///
///     The value travels both ways.                        the explanation
///
/// A section without a task list must have the heading `Answer`, `Explanation`, `More` or `Hint`.
/// The code at the end of a choice is its condition: what the run must measure if the choice is
/// right.
extension Chapter {
    private typealias Blocks = ArraySlice<MarkdownBlock>

    private static let choiceCounts = 2...5
    /// The columns for the number that stands before a choice on the screen.
    private static let choiceNumberWidth = 3
    /// The rows for a wrong choice and the right one, which stand above the explanation.
    private static let rowsAboveExplanation = 2

    private var sceneNames: [String] { scenes.map(\.name) }

    /// The room for a text that has the text area to itself. A puzzle's goal and score take some of
    /// its rows.
    private var fullRoom: Prose.TextAreaSize {
        let isPuzzle = puzzle != nil
        return Prose.TextAreaSize(rows: isPuzzle ? Self.taskRows : Self.textRows)
    }

    /// Reads all texts. The `scenes` and the `puzzle` must be set already.
    mutating func readTexts(in blocks: [MarkdownBlock], _ fields: ChapterFields) throws(LessonError)
    {
        var explanationRoom = fullRoom
        let hasQuestion = blocks.contains(where: \.isTask)
        if hasQuestion { explanationRoom.rows -= Self.rowsAboveExplanation }

        var rest = blocks[...]
        try readIntroduction(Self.takeBody(from: &rest))
        while let heading = rest.popFirst() {
            let body = Self.takeBody(from: &rest)
            guard let choices = Self.rangeOfChoices(in: body) else {
                try readSection(body, below: heading, explanationRoom: explanationRoom)
                continue
            }

            try readQuestion(
                heading, details: body[..<choices.lowerBound], choices: body[choices], fields)
            let belowChoices = body[choices.upperBound...]
            if !belowChoices.isEmpty {
                try readExplanation(belowChoices: belowChoices, in: explanationRoom)
            }
        }
    }

    /// Reads the explanation of a question, which replaces the text of any earlier `### Answer`.
    /// The author then gets a remark instead of an error, because released versions of the program
    /// accept such a lesson.
    private mutating func readExplanation(belowChoices body: Blocks, in room: Prose.TextAreaSize)
        throws(LessonError)
    {
        let replaced = explanation
        explanation = try Prose(body, sceneNames: sceneNames, in: room)
        guard !replaced.isEmpty else { return }

        let remark = "the text in line \(explanation.line) replaces this one: join the two"
        explanation.addRemark(LessonError(line: replaced.line, remark))
    }

    /// Removes and returns the blocks before the next heading.
    private static func takeBody(from blocks: inout Blocks) -> Blocks {
        let body = blocks.prefix { $0.headingLevel == nil }
        blocks = blocks.dropFirst(body.count)
        return body
    }

    private mutating func readIntroduction(_ body: Blocks) throws(LessonError) {
        if let task = body.first(where: \.isTask) {
            throw LessonError(line: task.line, "put the question above its answers, as '### …?'")
        }
        introduction = try Prose(body, sceneNames: sceneNames, in: fullRoom)
    }

    /// Reads the text below a heading such as `### Answer` or `### Hint`.
    private mutating func readSection(
        _ body: Blocks, below heading: MarkdownBlock, explanationRoom: Prose.TextAreaSize
    ) throws(LessonError) {
        switch heading.plain.title.lowercased().filter(\.isLetter) {
        case "answer", "explanation":
            try Self.checkIsUnset(explanation, at: heading)
            explanation = try Prose(body, sceneNames: sceneNames, in: explanationRoom)
        case "more", "hint":
            try Self.checkIsUnset(furtherReadingOrHint, at: heading)
            furtherReadingOrHint = try Prose(body, sceneNames: sceneNames, in: fullRoom)
        default:
            throw LessonError(
                line: heading.line,
                "a heading in a chapter is 'Answer', 'More', 'Hint', or a question above answers "
                    + "such as '- [ ] no'; a new chapter begins with '## '")
        }
    }

    private static func checkIsUnset(_ text: Prose, at heading: MarkdownBlock) throws(LessonError) {
        guard text.isEmpty else {
            throw LessonError(
                line: heading.line, "the chapter has this text in line \(text.line): join the two")
        }
    }

    // MARK: The question

    /// Returns the range from the first to the last item of a task list; nil if there is none.
    private static func rangeOfChoices(in body: Blocks) -> Range<Int>? {
        guard let first = body.firstIndex(where: \.isTask),
            let last = body.lastIndex(where: \.isTask)
        else { return nil }

        // A plain item such as `- never`, right below the choices, is a choice without its box.
        // Include it, so that it is reported as an error and not taken for the explanation.
        let next = last + 1
        let isNextAnItem =
            next < body.endIndex && body[next].firstLinePrefix == "- "
            && body[next].line == body[last].line + 1
        return first..<(isNextAnItem ? next + 1 : next)
    }

    /// Reads the question, whose text is its heading and the `details` above its choices.
    private mutating func readQuestion(
        _ heading: MarkdownBlock, details: Blocks, choices choiceBlocks: Blocks,
        _ fields: ChapterFields
    ) throws(LessonError) {
        let markedIndex = try Self.markedIndex(among: choiceBlocks, isHidden: fields.hidesAnswer())
        guard question == nil, puzzle == nil else {
            throw LessonError(
                line: heading.line,
                "a chapter has one question or one goal: begin another with '## '")
        }

        // Each choice takes one row.
        let room = Prose.TextAreaSize(rows: max(1, fullRoom.rows - choiceBlocks.count))
        question = Question(
            text: try Prose([heading] + details, sceneNames: sceneNames, in: room),
            choices: try choices(in: choiceBlocks), correctChoiceIndex: markedIndex,
            instant: try questionTime(fields))
    }

    /// Returns the position of the one choice with `[x]`; nil if the chapter says `answer: hidden`.
    private static func markedIndex(among blocks: Blocks, isHidden: Bool) throws(LessonError)
        -> Int?
    {
        let marked = blocks.indices.filter { blocks[$0].kind == .task(isChecked: true) }
        let line = blocks[marked.last ?? blocks.startIndex].line

        if isHidden {
            guard marked.isEmpty else {
                throw LessonError(
                    line: line, "the chapter says 'answer: hidden': remove that line, or the [x]")
            }
            return nil
        }
        guard marked.count == 1 else {
            throw LessonError(line: line, "mark exactly one answer with [x]")
        }
        return marked[0] - blocks.startIndex
    }

    /// Returns the time of `ask`, or else of the first command. It is never the very start, which
    /// belongs to the introduction.
    private func questionTime(_ fields: ChapterFields) throws(LessonError) -> Instant {
        let firstCommand = scenes.compactMap(\.cues.first?.instant).min()
        let time = try fields.instant("ask") ?? firstCommand ?? .zero
        return max(time, .zero + .microseconds(1))
    }

    // MARK: Choices

    private func choices(in blocks: Blocks) throws(LessonError) -> [Question.Choice] {
        guard Self.choiceCounts.contains(blocks.count) else {
            throw LessonError(line: blocks[blocks.startIndex].line, "a question has 2 to 5 answers")
        }

        var choices: [Question.Choice] = []
        for block in blocks { choices.append(try choice(in: block)) }
        return choices
    }

    /// Parses an item of the task list:
    ///
    ///     - [x] after 600 ms `max = 600ms`
    private func choice(in item: MarkdownBlock) throws(LessonError) -> Question.Choice {
        guard case .task(let isChecked) = item.kind else {
            throw LessonError(line: item.line, "an answer begins with '- [ ]' or '- [x]'")
        }

        var block = item
        var conditions: [Condition] = []
        if let code = Self.takeCondition(from: &block.text) {
            conditions = try Condition.parseAll(
                inLesson: code.onOneLine, sceneNames: sceneNames, line: block.line)
        }

        if isChecked, conditions.isEmpty {
            throw LessonError(
                line: block.line,
                "end the marked answer with a condition that the run can confirm, such as "
                    + "`max = 800ms`")
        }
        guard !block.text.isEmpty else {
            throw LessonError(line: block.line, "the answer has no text: put it after the box")
        }

        let room = Prose.TextAreaSize(columns: Self.textColumns - Self.choiceNumberWidth, rows: 1)
        let text = try Prose([block], sceneNames: sceneNames, in: room)
        return Question.Choice(text: text, conditions: conditions)
    }

    /// Removes and returns the code at the end of `text` if it has a comparison, as `max = 600ms`
    /// has. A full stop after code is removed in any case.
    private static func takeCondition(from text: inout String) -> String? {
        if text.hasSuffix("`.") { text.removeLast() }
        guard text.last == "`",
            let openingBacktick = text.unicodeScalars.dropLast().lastIndex(of: "`")
        else { return nil }

        let code = String(text[openingBacktick...].dropFirst().dropLast())
        guard code.contains(where: Condition.isRelationSymbol) else { return nil }

        text = text[..<openingBacktick].trimmed
        return code
    }
}

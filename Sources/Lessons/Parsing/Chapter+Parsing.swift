import ArgumentParser
import Engine
import Formats
import Text

extension Chapter {
    /// Creates the chapter from its heading and the blocks up to the next chapter.
    init(heading: MarkdownBlock, _ blocks: [MarkdownBlock], budget: WorkBudget) throws(LessonError)
    {
        var blocks = blocks
        let start = blocks.scenarioIndex
        guard let block = start.map({ blocks.remove(at: $0) }), case .code(let lines) = block.kind
        else {
            throw LessonError(
                line: heading.line,
                "a chapter needs a code block, between lines of ```, with a line such as "
                    + "'do: broadcast n0@0.3'")
        }
        let fields = try ChapterFields(lines, start: block.line, budget: budget)
        let scenes = try fields.scenes()
        let puzzle = try Puzzle(fields, scenes: scenes)
        self.init(
            names: try Self.names(in: fields, below: heading), title: heading.plain.title,
            line: heading.line, scenes: scenes,
            end: try fields.end(of: scenes, faults: puzzle?.faultCues ?? []))
        if let field = fields["view"] { view = try field.parse(view(called:)) }
        selectedNode = try fields["select"]?.parse(node(called:))
        self.start = try fields.instant("from") ?? .zero
        speed = try fields["speed"]?.parse(OptionText.speed)
        checks = try fields.conditions("check", sceneNames: scenes.map(\.name))
        self.puzzle = puzzle
        try read(blocks[...], fields)
        if let field = fields["ask"], question == nil {
            throw field.error("'ask' needs a question: a heading '### …?' with a list of answers")
        }
        if let field = fields["from"], case let stop = question?.instant ?? end, self.start >= stop
        {
            throw field.error(
                "'from' must be earlier than the \(question == nil ? "end" : "question") at "
                    + "\(stop.sinceStart.inSeconds.compactText) s")
        }
        if let field = fields["answer"], question == nil, puzzle == nil {
            throw field.error("the chapter has no question and no goal: remove this line")
        }
        guard !introduction.isEmpty else {
            throw LessonError(line: line, "the chapter has no text: add a paragraph below the code")
        }
    }

    private static func names(in fields: ChapterFields, below heading: MarkdownBlock)
        throws(LessonError) -> [String]
    {
        // A name must be easy to type, so formulas and entities count as they are written.
        let title =
            heading.text.contains(where: "$&<".contains)
            ? heading.text.clipped.terminalEscaped : heading.plain.title
        let slug = title.lowercased().split { !$0.isLetter && !$0.isNumber }.joined(separator: "-")
        let names =
            fields["name"]?.value.lowercased().split(separator: ",").map(\.trimmed) ?? [slug]
        let isName = { (name: String) in
            name.contains(where: \.isLetter) && name.first != "-"
                && name.allSatisfy { $0.isLetter || $0.isNumber || $0 == "-" }
        }
        guard !names.isEmpty, names.allSatisfy(isName) else {
            throw LessonError(
                line: fields["name"]?.line ?? heading.line,
                "a chapter's name has letters, digits and hyphens, as in 'name: two-links'")
        }
        return names
    }

    private func view(called name: String) throws -> View {
        let names = View.allCases.map(\.rawValue)
        guard let view = View(rawValue: name.lowercased()) else {
            throw ValidationError(
                "there is no view '\(name.shortened(to: 30))'"
                    + name.didYouMeanSuffix(
                        among: names, or: ": use \(names.joined(separator: ", "))"))
        }
        guard scenes.count == 1 || view == .map || view == .spread || view.hasCurves else {
            throw ValidationError(
                "compared clusters have the views map, spread, curves and missing")
        }
        guard view != .membership || scenes[0].scenario.detectsFailures else {
            throw ValidationError(
                "this view needs a failure detector: add '--preset memberlist-lan'")
        }
        guard view != .path || scenes[0].scenario.hasSlowSenders else {
            throw ValidationError(
                "this view needs hops that take time to send: add '--bandwidth 10Mbit --value-size "
                    + "100kB', or use the view spread")
        }
        return view
    }

    private func node(called name: String) throws -> NodeID {
        guard scenes.count == 1 else {
            throw ValidationError("compared clusters have no selected node: leave 'select' out")
        }
        return try NodeResolver(scenes[0].scenario).node(NodeReference(name))
    }

    // MARK: Texts

    /// Reads the introduction, and the sections below headings of the third level.
    private mutating func read(_ blocks: ArraySlice<MarkdownBlock>, _ fields: ChapterFields)
        throws(LessonError)
    {
        var (rest, heading): (ArraySlice<MarkdownBlock>, MarkdownBlock?) = (blocks, nil)
        let hasQuestion = blocks.contains(where: \.isTask)
        repeat {
            let body = rest.prefix { $0.headingLevel == nil }
            try read(body, below: heading, fields, hasQuestion: hasQuestion)
            rest = rest.dropFirst(body.count)
            heading = rest.popFirst()
        } while heading != nil
    }

    private mutating func read(
        _ body: ArraySlice<MarkdownBlock>, below heading: MarkdownBlock?, _ fields: ChapterFields,
        hasQuestion: Bool
    ) throws(LessonError) {
        let sections: [String: WritableKeyPath<Chapter, Prose>] = [
            "answer": \.explanation, "explanation": \.explanation, "more": \.furtherReadingOrHint,
            "hint": \.furtherReadingOrHint,
        ]
        let names = scenes.map(\.name)
        let room = Prose.TextAreaSize(rows: puzzle == nil ? Self.textRows : Self.taskRows)
        // A wrong choice and the right one stand above the explanation.
        let explanationRoom = Prose.TextAreaSize(rows: room.rows - (hasQuestion ? 2 : 0))
        guard let heading else {
            if let task = body.first(where: \.isTask) {
                throw LessonError(
                    line: task.line, "put the question above its answers, as '### …?'")
            }
            introduction = try Prose(body, scenes: names, in: room)
            return
        }
        if let first = body.firstIndex(where: \.isTask), var last = body.lastIndex(where: \.isTask)
        {
            // An item right below the answers is an answer without its box.
            if last + 1 < body.endIndex, body[last + 1].firstLinePrefix == "- ",
                body[last + 1].line == body[last].line + 1
            {
                last += 1
            }
            let answer = try Self.answer(among: body[first...last], isHidden: fields.hidesAnswer())
            guard question == nil, puzzle == nil else {
                throw LessonError(
                    line: heading.line,
                    "a chapter has one question or one goal: begin another with '## '")
            }
            question = Question(
                text: try Prose(
                    [heading] + body[..<first], scenes: names,
                    in: Prose.TextAreaSize(rows: max(1, room.rows - (first...last).count))),
                choices: try choices(in: body[first...last]),
                correctChoiceIndex: answer, instant: try questionTime(fields))
            if last + 1 < body.endIndex {
                explanation = try Prose(body[(last + 1)...], scenes: names, in: explanationRoom)
            }
            return
        }
        guard let path = sections[heading.plain.title.lowercased().filter(\.isLetter)] else {
            throw LessonError(
                line: heading.line,
                "a heading in a chapter is 'Answer', 'More', 'Hint', or a question above answers "
                    + "such as '- [ ] no'; a new chapter begins with '## '")
        }
        guard self[keyPath: path].isEmpty else {
            throw LessonError(
                line: heading.line,
                "the chapter has this text in line \(self[keyPath: path].line): join the two")
        }
        self[keyPath: path] = try Prose(
            body, scenes: names, in: path == \Chapter.explanation ? explanationRoom : room)
    }

    /// Returns the time of the question. It is never the very start, which belongs to the
    /// introduction.
    private func questionTime(_ fields: ChapterFields) throws(LessonError) -> Instant {
        let given = try fields.instant("ask") ?? scenes.compactMap(\.cues.first?.instant).min()
        return max(given ?? .zero, .zero + .microseconds(1))
    }

    /// Returns the answers in a task list. The code at the end of an answer is its condition.
    private func choices(in blocks: ArraySlice<MarkdownBlock>) throws(LessonError)
        -> [Question.Choice]
    {
        guard (2...5).contains(blocks.count) else {
            throw LessonError(line: blocks[blocks.startIndex].line, "a question has 2 to 5 answers")
        }
        // The number of an answer stands before it.
        let room = Prose.TextAreaSize(columns: Self.textColumns - 3, rows: 1)
        var choices: [Question.Choice] = []
        for var block in blocks {
            guard case .task(let isChecked) = block.kind else {
                throw LessonError(line: block.line, "an answer begins with '- [ ]' or '- [x]'")
            }
            var conditions: [Condition] = []
            if block.text.hasSuffix("`.") { block.text.removeLast() }
            if block.text.last == "`",
                let start = block.text.unicodeScalars.dropLast().lastIndex(of: "`"),
                case let code = block.text[start...].dropFirst().dropLast(),
                code.contains(where: Condition.isRelationSymbol)
            {
                conditions = try Condition.parseAll(
                    inLesson: String(code).onOneLine, sceneNames: scenes.map(\.name),
                    line: block.line)
                block.text = block.text[..<start].trimmed
            }
            guard !isChecked || !conditions.isEmpty else {
                throw LessonError(
                    line: block.line,
                    "end the marked answer with a condition that the run can confirm, such as "
                        + "`max = 800ms`")
            }
            guard !block.text.isEmpty else {
                throw LessonError(line: block.line, "the answer has no text: put it after the box")
            }
            choices.append(
                Question.Choice(
                    text: try Prose([block], scenes: scenes.map(\.name), in: room),
                    conditions: conditions))
        }
        return choices
    }

    private static func answer(among blocks: ArraySlice<MarkdownBlock>, isHidden: Bool)
        throws(LessonError) -> Int?
    {
        let marked = blocks.indices.filter { blocks[$0].kind == .task(isChecked: true) }
        guard marked.count == (isHidden ? 0 : 1) else {
            throw LessonError(
                line: blocks[marked.last ?? blocks.startIndex].line,
                isHidden
                    ? "the chapter says 'answer: hidden': remove that line, or the [x]"
                    : "mark exactly one answer with [x]")
        }
        return marked.first.map { $0 - blocks.startIndex }
    }
}

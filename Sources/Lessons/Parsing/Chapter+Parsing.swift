import ArgumentParser
import Engine
import Formats
import Text

/// Reads a chapter from its Markdown:
///
///     ## Around the ring
///
///     ```gossip
///     scenario: --topology ring --node-count 12
///     do: broadcast n0@0.3
///     ```
///
///     n0 gets a value, and each node passes it on.
///
/// The lines of the code block, its `ChapterFields`, say what runs and how it is shown. With a
/// field `goal`, they also describe a puzzle. All other blocks are the chapter's texts.
extension Chapter {
    /// Creates the chapter from its heading and the blocks up to the next chapter.
    init(heading: MarkdownBlock, _ blocks: [MarkdownBlock], budget: WorkBudget) throws(LessonError)
    {
        guard let codeIndex = blocks.scenarioIndex, case .code(let lines) = blocks[codeIndex].kind
        else {
            throw LessonError(
                line: heading.line,
                "a chapter needs a code block, between lines of ```, with a line such as "
                    + "'do: broadcast n0@0.3'")
        }
        let fields = try ChapterFields(lines, start: blocks[codeIndex].line, budget: budget)

        let scenes = try fields.scenes()
        let puzzle = try Puzzle(fields, scenes: scenes)
        let names = try Self.names(in: fields, below: heading)
        let end = try fields.end(of: scenes, faults: puzzle?.faultCues ?? [])
        self.init(
            names: names, title: heading.plain.title, line: heading.line, scenes: scenes, end: end)
        self.puzzle = puzzle

        if let field = fields["view"] { view = try field.parse(view(called:)) }
        selectedNode = try fields["select"]?.parse(node(called:))
        start = try fields.instant("from") ?? .zero
        speed = try fields["speed"]?.parse(OptionText.speed)
        checks = try fields.conditions("check", sceneNames: scenes.map(\.name))

        var textBlocks = blocks
        textBlocks.remove(at: codeIndex)
        try readTexts(in: textBlocks, fields)
        try checkTexts(against: fields)
    }

    /// Throws if a field does not fit the question or its absence, or the introduction is missing.
    private func checkTexts(against fields: ChapterFields) throws(LessonError) {
        if let field = fields["ask"], question == nil {
            throw field.error("'ask' needs a question: a heading '### …?' with a list of answers")
        }

        let firstStop = question?.instant ?? end
        if let field = fields["from"], start >= firstStop {
            let stopName = question == nil ? "end" : "question"
            throw field.error(
                "'from' must be earlier than the \(stopName) at "
                    + "\(firstStop.sinceStart.inSeconds.compactText) s")
        }

        if let field = fields["answer"], question == nil, puzzle == nil {
            throw field.error("the chapter has no question and no goal: remove this line")
        }
        guard !introduction.isEmpty else {
            throw LessonError(line: line, "the chapter has no text: add a paragraph below the code")
        }
    }

    // MARK: Names

    /// Returns the names in a line such as `name: by-hand, star`, or else one made of the heading.
    private static func names(in fields: ChapterFields, below heading: MarkdownBlock)
        throws(LessonError) -> [String]
    {
        let field = fields["name"]
        let givenNames = field?.value.lowercased().split(separator: ",").map(\.trimmed)
        let names = givenNames ?? [defaultName(for: heading)]

        guard !names.isEmpty, names.allSatisfy(isValidName) else {
            throw LessonError(
                line: field?.line ?? heading.line,
                "a chapter's name has letters, digits and hyphens, as in 'name: two-links'")
        }
        return names
    }

    /// Returns `around-the-ring` for the heading "Around the ring".
    private static func defaultName(for heading: MarkdownBlock) -> String {
        // A name must be easy to type, so formulas (`$x$`), entities (`&alpha;`) and tags (`<b>`)
        // count as they are written, and not as they are shown.
        let mayHaveSymbols = heading.text.contains(where: "$&<".contains)
        let title = mayHaveSymbols ? heading.text.clipped.terminalEscaped : heading.plain.title
        return title.lowercased().split { !$0.isLetter && !$0.isNumber }.joined(separator: "-")
    }

    /// Accepts `two-links`, but not `3`, which is a chapter's number, nor `-x`, which looks like an
    /// option.
    private static func isValidName(_ name: String) -> Bool {
        name.contains(where: \.isLetter) && name.first != "-"
            && name.allSatisfy { $0.isLetter || $0.isNumber || $0 == "-" }
    }

    // MARK: The picture

    /// Parses the value of `view: latency`. Throws if the scenes have nothing to show in that view.
    private func view(called name: String) throws -> View {
        let names = View.allCases.map(\.rawValue)
        guard let view = View(rawValue: name.lowercased()) else {
            throw ValidationError(
                "there is no view '\(name.shortened(to: 30))'"
                    + name.didYouMeanSuffix(
                        among: names, or: ": use \(names.joined(separator: ", "))"))
        }

        let canShowSeveralScenes = view == .map || view == .spread || view.hasCurves
        if scenes.count != 1, !canShowSeveralScenes {
            throw ValidationError(
                "compared clusters have the views map, spread, curves and missing")
        }
        if view == .membership, !scenes[0].scenario.detectsFailures {
            throw ValidationError(
                "this view needs a failure detector: add '--preset memberlist-lan'")
        }
        if view == .path, !scenes[0].scenario.hasSlowSenders {
            throw ValidationError(
                "this view needs hops that take time to send: add '--bandwidth 10Mbit --value-size "
                    + "100kB', or use the view spread")
        }
        return view
    }

    /// Parses the value of `select: n7`.
    private func node(called name: String) throws -> NodeID {
        guard scenes.count == 1 else {
            throw ValidationError("compared clusters have no selected node: leave 'select' out")
        }
        return try NodeResolver(scenes[0].scenario).node(NodeReference(name))
    }
}

import Text

/// The blocks of a Markdown file, and remarks on what a terminal cannot show as GitHub does.
///
/// A *fence*, such as `~~~`, begins or ends a code block. A *task* is a list item with a check box:
/// `- [x] Push`. A table's *rule* is the line below its header: `|---|---|`.
///
/// The parser follows CommonMark and GitHub's extensions, but accepts some slips: a heading, a
/// fence or a task counts at any indentation, and a table may lack its rule. Section numbers such
/// as §4.3 refer to CommonMark 0.31.2.
///
/// Only the *leaves* inside quotes and list items (see `ContainerStack`) become `blocks`: the line
/// `> - Gossip` is one paragraph, whose `firstLinePrefix` is `│ - `.
///
/// The file is a lesson, which needs only headings, paragraphs, task lists, tables and code blocks,
/// each with its line number. Markup that cannot be shown gets a remark rather than an error,
/// because the lesson can still be played.
struct MarkdownDocument {
    private(set) var blocks: [MarkdownBlock] = []
    private(set) var remarks: [LessonError] = []
    /// The places of the comments and the front matter, so that a copy for students can leave them
    /// out. In that copy, `rest` replaces the `lines`: `Push` for `Push <!-- or pull -->`.
    private(set) var comments: [(lines: ClosedRange<Int>, rest: String)] = []

    private let source: [String]
    /// The index of the next line in `source`, which is also the number of the last line read.
    private var nextIndex = 0
    private var containers = ContainerStack()
    /// The kind of the last block if the next line may continue it; nil if that block has ended.
    private var openLeaf: OpenLeaf?
    private var definedLinkLabels: Set<String> = []
    private var underlinedParagraphs = UnderlinedParagraphs()
    /// For each fence, such as `~~~~`, the index of the last line that has only this fence. It
    /// tells `readCode` without a search whether a closing fence is still to come.
    private var lastIndexOfFence: [String: Int] = [:]

    private enum OpenLeaf {
        case paragraph, table
    }

    /// The indentation from which CommonMark reads a line as code (§4.4).
    private static var codeIndentation: Int { 4 }
    private static var minFenceLength: Int { 3 }

    init(_ text: String) throws(LessonError) {
        source = text.lines.map(\.expandingTabs)
        for (index, line) in source.enumerated() {
            let content = line.trimmed
            if content.last == "`" || content.last == "~" { lastIndexOfFence[content] = index }
        }

        skipFrontMatter()
        while nextIndex < source.count { try readLine() }

        // A link may come before the definition of its label (§4.7).
        for index in blocks.indices {
            blocks[index].text = blocks[index].text.trimmed
            blocks[index].definedLinkLabels = definedLinkLabels
        }
        remarks += underlinedParagraphs.makeHeadings(in: &blocks)
    }

    /// Skips the lines from a `---` in the first line to the next `---`.
    private mutating func skipFrontMatter() {
        guard source.first?.trimmed == "---",
            let closingIndex = source.dropFirst().firstIndex(where: { $0.trimmed == "---" })
        else { return }

        nextIndex = closingIndex + 1
        remark("the front matter, up to line \(nextIndex), is not shown", in: 1)
        comments.append((1...nextIndex, ""))
    }

    private mutating func remark(_ message: String, in line: Int) {
        remarks.append(LessonError(line: line, message))
    }

    /// Appends a block with the prefixes of the open containers, and ends the open leaf.
    private mutating func add(_ kind: MarkdownBlock.Kind, _ text: String, in line: Int) {
        let prefixes = containers.takePrefixes()
        blocks.append(
            MarkdownBlock(
                kind: kind, text: text, lineNumbers: [line], firstLinePrefix: prefixes.firstLine,
                continuationPrefix: prefixes.continuation))
        openLeaf = nil
    }

    // MARK: Lines

    /// Reads the next line, such as `> 1. Push`, and the further lines of a code block, a comment
    /// or a formula that it begins, or the rule of its table. The steps follow "Phase 1: block
    /// structure" in the appendix of CommonMark.
    private mutating func readLine() throws(LessonError) {
        var rest = source[nextIndex][...]
        nextIndex += 1
        let number = nextIndex

        // 1. Match the open containers: the `>` of a quote (§5.1), the indentation of an item
        // (§5.2). Unmatched containers stay open for now, because step 5 may still continue them.
        let matchedCount = containers.consumeContinuationMarkers(&rest)
        let matchesAllContainers = matchedCount == containers.count
        let isInSameContainerAsParagraph = openLeaf == .paragraph && matchesAllContainers

        // 2. An underline ends the paragraph above it, which may become a heading (§4.3).
        if isInSameContainerAsParagraph, readUnderline(rest) { return }

        // 3. Open the containers that begin here. If there are any, they replace the unmatched
        // containers.
        let isIndentedLikeCode = rest.indentation >= Self.codeIndentation
        let opensContainer = containers.open(
            in: &rest, at: matchedCount, interruptsParagraph: isInSameContainerAsParagraph)
        let leavesTable = openLeaf == .table && !matchesAllContainers
        if opensContainer || leavesTable { openLeaf = nil }

        // 4. Remove comments, and complete a formula. Both may consume further lines.
        let fence = rest.trimmed.fence
        let opensCodeBlock = fence != nil
        let line: String
        if opensCodeBlock {
            line = String(rest)
        } else {
            let withoutComments = try removingComments(from: rest)
            line = joiningFormula(withoutComments)
        }
        let content = line.trimmed

        // 5. Continue the open paragraph (§4.8), unless a fence interrupts it (§4.5). A "lazy
        // continuation line" does so even without the markers of its containers (§5.1, §5.2).
        if openLeaf == .paragraph, !opensCodeBlock, continuesParagraph(content) {
            appendToParagraph(line, in: number)
            return
        }

        // 6. The line is no lazy continuation, so the unmatched containers end, unless step 3 has
        // replaced them already.
        if !opensContainer { containers.close(from: matchedCount) }

        // 7. Read the leaf. Indented code (§4.4) is read like any other line, with a remark.
        if isIndentedLikeCode { remarkOnIndentation(of: content, in: number) }
        if let fence {
            try readCode(openedBy: content, fence: fence, indentation: rest.indentation, in: number)
        } else {
            try readLeaf(line, opensContainer: opensContainer, in: number)
        }
    }

    /// Reads `===` or `---` below a paragraph; returns false for other lines, and below a task.
    private mutating func readUnderline(_ line: Substring) -> Bool {
        guard let level = line.setextHeadingLevel, blocks.last?.kind == .paragraph else {
            return false
        }

        // Within a quote or a list item, the underline only ends the paragraph.
        if containers.count == 0 { underlinedParagraphs.add(at: blocks.count - 1, level: level) }
        openLeaf = nil
        return true
    }

    /// Returns true if the trimmed `line` is neither blank nor the start of another kind of leaf.
    /// The caller checks for fences.
    private func continuesParagraph(_ line: String) -> Bool {
        // `##Push` counts too, so that `readLeaf` can report its missing space.
        let isHeading = line.headingLevel != nil || line.hasPrefix("##")
        if line.isEmpty || line.isThematicBreak || isHeading || line.beginsWithBlockTag {
            return false
        }
        let beginsTable = line.isTableRow || alignments(below: line) != nil
        return !beginsTable && line.footnoteLabel == nil
    }

    private mutating func appendToParagraph(_ line: String, in number: Int) {
        blocks[blocks.count - 1].text += "\n" + line.drop(while: \.isWhitespace)
        blocks[blocks.count - 1].lineNumbers.append(number)
    }

    /// Remarks on an indented line, unless it is blank, begins with an HTML tag, or follows a row
    /// of a table.
    private mutating func remarkOnIndentation(of content: String, in number: Int) {
        guard !content.isEmpty, !content.hasPrefix("<"), openLeaf != .table else { return }
        remark(
            "GitHub shows an indented line as code: remove the spaces, or put code between "
                + "lines of ```", in: number)
    }

    // MARK: Leaves

    /// Reads a line that begins a block other than code, or that shows nothing.
    private mutating func readLeaf(_ line: String, opensContainer: Bool, in number: Int)
        throws(LessonError)
    {
        let content = line.trimmed
        if content.isHeadingWithoutSpace {
            throw LessonError(line: number, "put a space after the # signs of a heading")
        }

        if let level = content.headingLevel {
            // `## Push` (§4.2). In a quote or an item's first line, it counts as a paragraph.
            let followsMarker = containers.isInQuote || opensContainer
            let kind: MarkdownBlock.Kind = followsMarker ? .paragraph : .heading(level: level)
            add(kind, content.headingText, in: number)
        } else if opensContainer, !containers.isInQuote, let task = content.taskListItem {
            // `- [x] Push`. A task has no prefixes. They are taken and discarded, so that a later
            // block of the item does not get the bullet.
            _ = containers.takePrefixes()
            let kind = MarkdownBlock.Kind.task(isChecked: task.isChecked)
            blocks.append(MarkdownBlock(kind: kind, text: task.text, lineNumbers: [number]))
            openLeaf = .paragraph
        } else if readRow(content, in: number) {
            openLeaf = .table
        } else if readHiddenLine(content, in: number) {
            openLeaf = nil
        } else {
            readParagraph(String(line.drop(while: \.isWhitespace)), in: number)
        }
    }

    /// Reads the trimmed `line` if it shows nothing; returns false for other lines.
    private mutating func readHiddenLine(_ line: String, in number: Int) -> Bool {
        // A blank line, `* * *` (§4.1), `|===|` or `</details>`
        if line.hasOnlyRuleCharacters || line.isOnlyTags {
            let isMeantAsMarkup = line.isEmpty || line.isThematicBreak || line.hasPrefix("<")
            if !isMeantAsMarkup {
                remark("a line of these signs alone is not shown", in: number)
            }
            return true
        }

        // `<summary>Hint</summary>` is the label of a fold, a section that GitHub opens on a click.
        // If text follows directly, the label is kept as the start of that paragraph.
        if line.isOnlySummaryElement, !nextLineContinuesParagraph {
            remark("the label of a fold is not shown, and its content is not folded", in: number)
            return true
        }

        // `[swim]: https://a.org` (§4.7)
        if let label = line.linkDefinitionLabel {
            definedLinkLabels.insert(label)
            return true
        }
        return false
    }

    private var nextLineContinuesParagraph: Bool {
        guard nextIndex < source.count else { return false }
        let next = source[nextIndex]
        return continuesParagraph(next.trimmed) && !ContainerStack.beginsContainer(next[...])
    }

    private mutating func readParagraph(_ line: String, in number: Int) {
        var text = line
        if containers.isInQuote, let title = line.alertTitle {
            // `> [!NOTE]` becomes `Note:`.
            text = title
        } else if let label = line.footnoteLabel {
            // `[^1]: A remark` becomes `[^1] A remark`.
            definedLinkLabels.insert(label.normalizedLinkLabel)
            text = "[\(label)]" + line.dropFirst(label.count + "[]:".count)
            remark("a footnote is shown where it is defined, not below its reference", in: number)
        }
        add(.paragraph, text, in: number)
        openLeaf = .paragraph
    }

    // MARK: Tables

    /// Returns the alignments of the columns if `line` is a table's header: the next line must be a
    /// rule such as `|---|--:|`.
    private func alignments(below line: String) -> [MarkdownBlock.Alignment]? {
        guard nextIndex < source.count else { return nil }
        return line.headerAlignments(above: source[nextIndex])
    }

    /// Reads `line` if it is a row such as `| push | 3 |`, and skips its rule; false if it is no
    /// row.
    private mutating func readRow(_ line: String, in number: Int) -> Bool {
        if openLeaf == .table, line.contains("|") {
            add(.row(alignments: nil), line, in: number)
            return true
        }

        // The first row of a table. Only it has alignments, which are empty if the rule is missing.
        let alignments = alignments(below: line)
        let hasRule = alignments != nil
        guard hasRule || line.isTableRow else { return false }
        let hasMatchingRule = alignments?.count == line.tableCells.count
        if !hasMatchingRule {
            remark(
                "GitHub shows a table only with a rule below its header, such as |---|---|, that "
                    + "has as many columns", in: number)
        }
        add(.row(alignments: alignments ?? []), line, in: number)
        if hasRule { nextIndex += 1 }
        return true
    }

    // MARK: Code, formulas and comments

    /// Reads the code block (§4.5) that a `line` such as `~~~gossip` begins with `fence`. Each line
    /// of code loses up to `indentation` spaces.
    private mutating func readCode(
        openedBy line: String, fence: Substring, indentation: Int, in number: Int
    ) throws(LessonError) {
        // A block that begins with `~~~~` may contain `~~~`. But if no `~~~~` follows in the
        // file, `~~~` ends the block.
        let hasEndOfSameLength = lastIndexOfFence[String(fence), default: 0] >= nextIndex
        let closingFence = hasEndOfSameLength ? fence : fence.prefix(Self.minFenceLength)

        var code: [String] = []
        while nextIndex < source.count {
            let rest = withoutContainerMarkers(source[nextIndex])
            nextIndex += 1
            let content = rest.trimmed
            guard content.hasPrefix(closingFence) else {
                code.append(String(rest.dropFirst(min(indentation, rest.indentation))))
                continue
            }

            // A fence with a language starts the next block, so this block lacks its end: that is
            // the error below.
            let isBareFence = content.allSatisfy { $0 == fence.first }
            guard isBareFence else { break }

            let language = line.dropFirst(fence.count).split(separator: " ").first ?? ""
            add(.code(code), String(language), in: number)
            return
        }
        throw LessonError(line: number, "the code block has no end: add a line \(closingFence)")
    }

    private func withoutContainerMarkers(_ line: String) -> Substring {
        var rest = line[...]
        _ = containers.consumeContinuationMarkers(&rest)
        return rest
    }

    /// Returns a `line` such as `$$ a` with the further lines of its formula, and moves past them.
    /// The further lines may look like list items, as in `- b $$`. A `line` that opens no formula
    /// is returned unchanged.
    private mutating func joiningFormula(_ line: String) -> String {
        let leavesFormulaOpen = line.trimmed.hasPrefix("$$") && line.count { $0 == "$" } == 2
        guard leavesFormulaOpen else { return line }

        // The formula must end before the next blank line.
        let end = source[nextIndex...].firstIndex { $0.contains("$$") || $0.trimmed.isEmpty }
        guard let end, source[end].contains("$$") else { return line }

        let furtherLines = source[nextIndex...end].map { String(withoutContainerMarkers($0)) }
        nextIndex = end + 1
        return ([line] + furtherLines).joined(separator: " ")
    }

    /// Returns a `line` such as `Push <!-- or pull -->` without its comments, and moves past the
    /// further lines that they take.
    private mutating func removingComments(from line: Substring) throws(LessonError) -> String {
        guard line.utf8.contains(UInt8(ascii: "<")) else { return String(line) }

        let number = nextIndex
        var kept = String.UnicodeScalarView()
        var scanner = InlineScanner(line)
        while !scanner.isAtEnd {
            let start = scanner.position
            if scanner.read("<!--") {
                try skipRestOfComment(with: &scanner, in: number)
            } else {
                // Keep one scalar, or a whole code span or escape, in which no comment begins.
                if scanner.readCodeSpan() == nil { scanner.skipScalarOrToken() }
                kept += scanner.scalars[start..<scanner.position]
            }
        }
        let isUnchanged = kept.elementsEqual(line.unicodeScalars)
        if isUnchanged { return String(line) }

        // `line` is a slice of the source line, which begins with markers such as `> `.
        let containerMarkers = String(line.base.unicodeScalars[..<line.startIndex])
        let remainder = (containerMarkers + String(kept)).trimmingTrailingBlanks
        comments.append((number...nextIndex, remainder))

        // Trim, because two spaces at the end of a line would be a hard line break.
        return String(kept).trimmed
    }

    /// Moves `scanner` past the next `-->`, which may be in a later line.
    private mutating func skipRestOfComment(with scanner: inout InlineScanner, in number: Int)
        throws(LessonError)
    {
        while !scanner.read("-->") {
            if !scanner.isAtEnd {
                scanner.position += 1
            } else if nextIndex < source.count {
                scanner = InlineScanner(source[nextIndex])
                nextIndex += 1
            } else {
                throw LessonError(line: number, "the comment has no end: add -->")
            }
        }
    }
}

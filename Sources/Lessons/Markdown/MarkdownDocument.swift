import Text

/// The blocks of a Markdown file, and remarks on what a terminal cannot show as GitHub does.
///
/// It follows CommonMark and GitHub's extensions, but accepts some slips: a heading, a fence or a
/// task counts at any indentation, and a table may lack the rule below its header.
///
/// A lesson needs only headings, paragraphs, task lists, tables and code blocks, each with its line
/// number. Markup that cannot be shown gets a remark rather than an error, because the lesson can
/// still be played.
struct MarkdownDocument {
    private(set) var blocks: [MarkdownBlock] = []
    private(set) var remarks: [LessonError] = []
    /// The numbers of the lines that comments and the front matter take, each with the text that
    /// is left of these lines.
    private(set) var comments: [(lines: ClosedRange<Int>, rest: String)] = []

    private let source: [String]
    /// The index of the next line in `source`.
    private var index = 0
    private var containers = ContainerStack()
    /// The last block if the next line may continue it.
    private var open: OpenBlock?
    private var labels: Set<String> = []
    /// The level of the heading, by index in `blocks`, for paragraphs above `===` or `---`.
    private var underlines: [Int: Int] = [:]
    /// The last line that has only a fence, by its text.
    private var lastFences: [String: Int] = [:]

    private enum OpenBlock {
        case paragraph, table
    }

    init(_ text: String) throws(LessonError) {
        source = text.lines.map(\.expandingTabs)
        for (index, line) in source.enumerated() where line.last == "`" || line.last == "~" {
            lastFences[line.trimmed] = index
        }
        if source.first?.trimmed == "---",
            let end = source.dropFirst().firstIndex(where: { $0.trimmed == "---" })
        {
            remark("the front matter, up to line \(end + 1), is not shown", in: 1)
            comments.append((1...(end + 1), ""))
            index = end + 1
        }
        while index < source.count { try readLine() }
        for index in blocks.indices {
            (blocks[index].text, blocks[index].definedLinkLabels) = (
                blocks[index].text.trimmed, labels
            )
        }
        resolveUnderlines()
    }

    private mutating func remark(_ message: String, in line: Int) {
        remarks.append(LessonError(line: line, message))
    }

    private mutating func add(_ kind: MarkdownBlock.Kind, _ text: String, in line: Int) {
        let (marker, indent) = containers.takePrefixes()
        blocks.append(
            MarkdownBlock(
                kind: kind, text: text, lineNumbers: [line], firstLinePrefix: marker,
                continuationPrefix: indent))
        open = nil
    }

    // MARK: Lines

    private mutating func readLine() throws(LessonError) {
        let number = index + 1
        var rest = source[index][...]
        index += 1
        let depth = containers.consumeContinuationMarkers(&rest)
        let isDirect = depth == containers.count
        if open == .paragraph, isDirect, let level = rest.setextHeadingLevel,
            blocks.last?.kind == .paragraph
        {
            if containers.count == 0 { underlines[blocks.count - 1] = level }
            return open = nil
        }
        let isIndented = rest.indentation >= 4
        let isNested = containers.open(
            in: &rest, at: depth, interruptsParagraph: open == .paragraph && isDirect)
        if isNested || open == .table && !isDirect { open = nil }
        let fence = rest.trimmed.fence
        let line = fence == nil ? joiningFormula(try removingComments(from: rest)) : String(rest)
        let content = line.trimmed
        if open == .paragraph, fence == nil, continuesParagraph(content) {
            blocks[blocks.count - 1].text += "\n" + line.drop(while: \.isWhitespace)
            return blocks[blocks.count - 1].lineNumbers.append(number)
        }
        if !isNested { containers.close(from: depth) }
        if isIndented, !content.isEmpty, !content.hasPrefix("<"), open != .table {
            remark(
                "GitHub shows an indented line as code: remove the spaces, or put code between "
                    + "lines of ```", in: number)
        }
        guard let fence else { return try readLeaf(line, isItem: isNested, in: number) }
        try readCode(after: fence, indentation: rest.indentation, content, in: number)
    }

    private func continuesParagraph(_ line: String) -> Bool {
        !line.isEmpty && !line.isThematicBreak && line.headingLevel == nil
            && !line.hasPrefix("##") && !line.beginsWithBlockTag && !line.isTableRow
            && alignments(below: line) == nil && line.footnoteLabel == nil
    }

    /// Reads a line that begins a block other than code, or that shows nothing.
    private mutating func readLeaf(_ line: String, isItem: Bool, in number: Int) throws(LessonError)
    {
        let content = line.trimmed
        guard !content.hasPrefix("##") || content.drop(while: { $0 == "#" }).first?.isLetter != true
        else { throw LessonError(line: number, "put a space after the # signs of a heading") }
        let isMarked = containers.isInQuote || isItem
        if let level = content.headingLevel {
            add(isMarked ? .paragraph : .heading(level: level), content.headingText, in: number)
        } else if isItem, !containers.isInQuote, let (isChecked, text) = content.taskListItem {
            _ = containers.takePrefixes()
            blocks.append(
                MarkdownBlock(kind: .task(isChecked: isChecked), text: text, lineNumbers: [number]))
            open = .paragraph
        } else if readRow(content, in: number) {
            open = .table
        } else if content.allSatisfy({ "-=|:_* ".contains($0) }) || content.isOnlyTags {
            if !content.isEmpty, !content.isThematicBreak, !content.hasPrefix("<") {
                remark("a line of these signs alone is not shown", in: number)
            }
            open = nil
        } else if content.isOnlySummaryElement,
            index == source.count || !continuesParagraph(source[index].trimmed)
                || ContainerStack.beginsContainer(source[index][...])
        {
            remark("the label of a fold is not shown, and its content is not folded", in: number)
            open = nil
        } else if let label = content.linkDefinitionLabel {
            labels.insert(label)
            open = nil
        } else {
            readParagraph(String(line.drop(while: \.isWhitespace)), in: number)
        }
    }

    private mutating func readParagraph(_ line: String, in number: Int) {
        var text = line
        let alerts = ["[!note]", "[!tip]", "[!important]", "[!warning]", "[!caution]"]
        if containers.isInQuote, case let word = line.trimmed.lowercased(), alerts.contains(word) {
            text = word.dropFirst(2).prefix(1).uppercased() + word.dropFirst(3).dropLast() + ":"
        } else if let label = line.footnoteLabel {
            labels.insert(label.normalizedLinkLabel)
            text = "[\(label)]" + line.dropFirst(label.count + 3)
            remark("a footnote is shown where it is defined, not below its reference", in: number)
        }
        add(.paragraph, text, in: number)
        open = .paragraph
    }

    // MARK: Tables

    /// Returns the alignments of the columns if `line` is a table's header, above its rule.
    private func alignments(below line: String) -> [MarkdownBlock.Alignment]? {
        guard index < source.count, line.utf8.contains(UInt8(ascii: "|")) else { return nil }
        let rule = source[index].drop { $0 == ">" || $0.isWhitespace }.prefix { $0 != "<" }
        guard let alignments = rule.trimmed.delimiterRowAlignments else { return nil }
        return line.hasPrefix("|") || alignments.count == line.tableCells.count ? alignments : nil
    }

    /// Reads `line` if it is a row of a table; returns false if it is not.
    private mutating func readRow(_ line: String, in number: Int) -> Bool {
        if open == .table, line.contains("|") {
            add(.row(alignments: nil), line, in: number)
            return true
        }
        let alignments = alignments(below: line)
        guard alignments != nil || line.isTableRow else { return false }
        if alignments?.count != line.tableCells.count {
            remark(
                "GitHub shows a table only with a rule below its header, such as |---|---|, that "
                    + "has as many columns", in: number)
        }
        add(.row(alignments: alignments ?? []), line, in: number)
        if alignments != nil { index += 1 }
        return true
    }

    // MARK: Code, formulas and comments

    /// Reads the code block that `line` begins with `fence`.
    private mutating func readCode(
        after fence: Substring, indentation: Int, _ line: String, in number: Int
    ) throws(LessonError) {
        // A long fence may enclose shorter fences, unless it has no end of its own length.
        let length = lastFences[String(fence)] ?? 0 >= index ? fence.count : 3
        let start = fence.prefix(length)
        var code: [String] = []
        while index < source.count {
            var rest = source[index][...]
            index += 1
            _ = containers.consumeContinuationMarkers(&rest)
            guard case let content = rest.trimmed, content.hasPrefix(start) else {
                code.append(String(rest.dropFirst(min(indentation, rest.indentation))))
                continue
            }
            // This is the start of the next block, so the end of this block was forgotten.
            guard content.allSatisfy({ $0 == fence.first }) else { break }
            let language = line.dropFirst(fence.count).split(separator: " ").first ?? ""
            return add(.code(code), String(language), in: number)
        }
        throw LessonError(line: number, "the code block has no end: add a line \(start)")
    }

    /// Returns `line` with the further lines of the formula that it opens with `$$`, and moves past
    /// them. They may look like items or rules.
    private mutating func joiningFormula(_ line: String) -> String {
        guard line.trimmed.hasPrefix("$$"), line.count(where: { $0 == "$" }) == 2,
            let end = source[index...].firstIndex(where: { $0.contains("$$") || $0.trimmed.isEmpty }
            ),
            source[end].contains("$$")
        else { return line }
        let further = source[index...end].map { text -> String in
            var rest = text[...]
            _ = containers.consumeContinuationMarkers(&rest)
            return String(rest)
        }
        index = end + 1
        return ([line] + further).joined(separator: " ")
    }

    /// Returns `line` without its comments, and moves past the further lines that they take.
    private mutating func removingComments(from line: Substring) throws(LessonError) -> String {
        guard line.utf8.contains(UInt8(ascii: "<")) else { return String(line) }
        let number = index
        var (kept, text) = (String.UnicodeScalarView(), InlineScanner(line))
        while !text.isAtEnd {
            let start = text.position
            guard text.read("<!--") else {
                if text.readCodeSpan() == nil { text.skipEscapeOrBackticks() }
                kept += text[start...]
                continue
            }
            while !text.read("-->") {
                guard text.isAtEnd else {
                    text.position += 1
                    continue
                }
                guard index < source.count else {
                    throw LessonError(line: number, "the comment has no end: add -->")
                }
                (text, index) = (InlineScanner(source[index]), index + 1)
            }
        }
        guard !kept.elementsEqual(line.unicodeScalars) else { return String(line) }
        let markers = String(line.base.unicodeScalars[..<line.startIndex])
        comments.append((number...index, (markers + String(kept)).trimmingTrailingBlanks))
        // The spaces before a comment are no line break.
        return String(kept).trimmed
    }

    // MARK: Underlined headings

    /// Makes headings of the underlined paragraphs that are the title or begin a chapter. Others
    /// stay paragraphs, because `---` is also written as a rule right below a text.
    private mutating func resolveUnderlines() {
        guard !underlines.isEmpty else { return }
        let hasMarkedChapters = blocks.contains { $0.headingLevel == 2 }
        var hasTitle = blocks.prefix { $0.headingLevel != 2 }.contains { $0.headingLevel == 1 }
        var needsCode = false
        for index in blocks.indices {
            if let level = underlines[index] {
                let section = (index + 1..<blocks.count).prefix {
                    level == 2 && blocks[$0].headingLevel != 2 && underlines[$0] != 2
                }
                let hasCode = section.contains {
                    hasMarkedChapters ? blocks[$0].isScenario : blocks[$0].isCode
                }
                if level == 1 ? !hasTitle : hasCode && !needsCode {
                    (blocks[index].kind, hasTitle) = (.heading(level: level), true)
                } else {
                    remark(
                        "GitHub shows an underlined text as a heading: put an empty line above "
                            + "the rule, or write a heading with # signs", in: blocks[index].line)
                }
            }
            needsCode = blocks[index].headingLevel == 2 || needsCode && !blocks[index].isCode
        }
    }
}

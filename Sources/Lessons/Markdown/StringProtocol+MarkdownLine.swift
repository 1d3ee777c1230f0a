import Text

/// The kinds of lines in Markdown. Unless noted, a line has no white space at its ends.
extension StringProtocol where SubSequence == Substring {
    /// The number of spaces with which an untrimmed line begins.
    var indentation: Int { prefix(while: \.isWhitespace).count }

    /// True for a rule, such as `---` or `* * *`, with any white space.
    var isThematicBreak: Bool {
        guard let mark = first(where: { !$0.isWhitespace }), "-*_".contains(mark) else {
            return false
        }
        return allSatisfy { $0 == mark || $0.isWhitespace } && count { $0 == mark } >= 3
    }

    /// The level of the heading that the untrimmed line underlines: 1 for `===`, 2 for `---`.
    var setextHeadingLevel: Int? {
        let signs = trimmed
        guard let mark = signs.first, "=-".contains(mark), signs.allSatisfy({ $0 == mark }) else {
            return nil
        }
        return mark == "=" ? 1 : 2
    }

    /// The number of # signs of a heading; nil for other lines.
    var headingLevel: Int? {
        let signs = prefix { $0 == "#" }
        return !signs.isEmpty && self[signs.endIndex...].first?.isWhitespace ?? true
            ? signs.count : nil
    }

    /// The text of a heading, without the # signs before and after it.
    var headingText: String {
        let text = drop { $0 == "#" }
        let rest = text.dropLast(text.reversed().prefix { $0 == "#" }.count)
        return (rest.last?.isWhitespace == true ? rest : text).trimmed
    }

    /// The backticks or tildes with which the line opens a code block; nil if it opens none.
    var fence: Substring? {
        guard hasPrefix("```") || hasPrefix("~~~") else { return nil }
        let fence = prefix { $0 == first }
        return first == "`" && self[fence.endIndex...].contains("`") ? nil : fence
    }

    /// The box and the text of a task, for the content of an item; nil if it has no box.
    var taskListItem: (isChecked: Bool, text: String)? {
        ["[ ]", "[]", "[x]", "[X]"].first { hasPrefix($0) }.map {
            ($0.lowercased() == "[x]", dropFirst($0.count).trimmed)
        }
    }

    // MARK: Tables

    /// True if the line can only be meant as a row, unlike `|V| = |E|`.
    var isTableRow: Bool { hasPrefix("| ") && hasSuffix("|") }

    /// The cells of a row. `\|` is a bar within a cell, also in code.
    var tableCells: [String] {
        var cells = [""]
        for scalar in unicodeScalars.dropFirst(hasPrefix("|") ? 1 : 0) {
            if scalar == "|" {
                guard cells[cells.count - 1].unicodeScalars.last == "\\" else {
                    cells.append("")
                    continue
                }
                cells[cells.count - 1].unicodeScalars.removeLast()
            }
            cells[cells.count - 1].unicodeScalars.append(scalar)
        }
        return cells.dropLast(cells.count > 1 && cells.last == "" ? 1 : 0).map(\.trimmed)
    }

    /// The alignments in the rule below a table's header; nil for other lines.
    var delimiterRowAlignments: [MarkdownBlock.Alignment]? {
        guard contains("|"), allSatisfy({ "-:|= ".contains($0) }) else { return nil }
        return tableCells.map { !$0.hasSuffix(":") ? .left : $0.hasPrefix(":") ? .center : .right }
    }

    // MARK: Definitions

    /// The form of a label in which it is compared: in lower case, and with single spaces.
    var normalizedLinkLabel: String {
        lowercased().split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    /// The label that a line such as `[^1]: A remark` defines, with its `^`.
    var footnoteLabel: Substring? {
        guard hasPrefix("[^") else { return nil }
        let label = dropFirst().prefix { $0 != "]" && !$0.isWhitespace }
        return label.count > 1 && self[label.endIndex...].hasPrefix("]:") ? label : nil
    }

    /// The `normalizedLinkLabel` that a line such as `[swim]: https://…` defines.
    var linkDefinitionLabel: String? {
        guard hasPrefix("["), !hasPrefix("[^") else { return nil }
        var text = InlineScanner(self)
        guard let label = text.readLabel(), !label.isEmpty, text.read(":"), !text.isAtEnd,
            text.skipLinkTarget(), text.isAtEnd
        else { return nil }
        return label
    }

    // MARK: HTML

    /// True if the line begins with a tag that ends a paragraph, such as `<details>`.
    var beginsWithBlockTag: Bool {
        guard hasPrefix("<") else { return false }
        var text = InlineScanner(self)
        return text.readAngleBrackets().flatMap(HTMLTag.init)?.isBlock == true
    }

    /// True for a line of tags that show nothing, such as `</details>`.
    var isOnlyTags: Bool { hasPrefix("<") && hasOnlyTags(ignoringSummary: false) }

    /// True if the only text of the line is a `<summary>`.
    var isOnlySummaryElement: Bool { beginsWithBlockTag && hasOnlyTags(ignoringSummary: true) }

    private func hasOnlyTags(ignoringSummary: Bool) -> Bool {
        var (text, isIgnored) = (InlineScanner(self), false)
        while let scalar = text.currentScalar {
            let start = text.position
            let tag = text.readAngleBrackets().flatMap(HTMLTag.init)
            if let tag, tag.isPresentational || tag.name == "br" {
                if tag.name == "summary" { isIgnored = ignoringSummary && !tag.isClosing }
                continue
            }
            guard scalar == " " || isIgnored else { return false }
            text.position = start + 1
        }
        return true
    }
}

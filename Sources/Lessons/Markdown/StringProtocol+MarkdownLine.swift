import Text

/// Recognizing the kinds of lines in Markdown: `"## Push".headingLevel` is 2.
///
/// Unless noted, a line has no white space at its ends, and no markers of quotes or list items.
extension StringProtocol where SubSequence == Substring {
    /// The number of spaces with which an untrimmed line begins.
    var indentation: Int { prefix(while: \.isWhitespace).count }

    /// True for a horizontal rule, such as `---` or `* * *`, with any white space.
    var isThematicBreak: Bool {
        guard let mark = first(where: { !$0.isWhitespace }), "-*_".contains(mark) else {
            return false
        }
        return allSatisfy { $0 == mark || $0.isWhitespace } && count { $0 == mark } >= 3
    }

    /// True if the line is empty, or has only the characters of horizontal rules, of underlines,
    /// and of the rule below a table's header, as in `|===|`.
    var hasOnlyRuleCharacters: Bool { allSatisfy("-=|:_* ".contains) }

    /// The level of the heading that the untrimmed line underlines: 1 for `===`, 2 for `---`.
    var setextHeadingLevel: Int? {
        let signs = trimmed
        guard let mark = signs.first, "=-".contains(mark), signs.allSatisfy({ $0 == mark }) else {
            return nil
        }
        return mark == "=" ? 1 : 2
    }

    /// The number of # signs of a heading such as `## Push`; nil for other lines.
    var headingLevel: Int? {
        let signs = prefix { $0 == "#" }
        guard !signs.isEmpty else { return nil }
        if let next = self[signs.endIndex...].first, !next.isWhitespace { return nil }
        return signs.count
    }

    /// True for a line such as `##Push`, which is meant as a heading but lacks its space.
    var isHeadingWithoutSpace: Bool {
        guard hasPrefix("##"), let initial = first(where: { $0 != "#" }) else { return false }
        return initial.isLetter
    }

    /// The text of a heading, without the # signs before and after it: `Push` for `## Push ##`.
    var headingText: String {
        let text = drop { $0 == "#" }
        let closingSignCount = text.reversed().prefix { $0 == "#" }.count
        let beforeClosingSigns = text.dropLast(closingSignCount)

        // A sign that touches the text belongs to it, as in `## C#`.
        guard let last = beforeClosingSigns.last, last.isWhitespace else { return text.trimmed }
        return beforeClosingSigns.trimmed
    }

    /// The backticks or tildes with which a line such as `~~~gossip` opens a code block; nil if it
    /// opens none.
    var fence: Substring? {
        guard hasPrefix("```") || hasPrefix("~~~") else { return nil }
        let fence = prefix { $0 == first }

        // With another backtick in the line, as in ```` ```a``` b ````, this is inline code.
        let mayBeCodeSpan = first == "`" && self[fence.endIndex...].contains("`")
        return mayBeCodeSpan ? nil : fence
    }

    /// The state of the check box and the text, for the content of a list item such as `[x] Push`;
    /// nil if it has no box.
    var taskListItem: (isChecked: Bool, text: String)? {
        let boxes = ["[ ]", "[]", "[x]", "[X]"]
        guard let box = boxes.first(where: { hasPrefix($0) }) else { return nil }
        return (isChecked: box.lowercased() == "[x]", text: dropFirst(box.count).trimmed)
    }

    /// `Note:` for the untrimmed line `[!NOTE]`; nil for other lines. On GitHub, such a marker
    /// turns a quote into an *alert*: a coloured box with a title.
    var alertTitle: String? {
        let marker = trimmed.lowercased()
        switch marker {
        case "[!note]", "[!tip]", "[!important]", "[!warning]", "[!caution]":
            let word = marker.dropFirst("[!".count).dropLast()
            return "\(word.prefix(1).uppercased())\(word.dropFirst()):"
        default:
            return nil
        }
    }

    // MARK: Tables

    /// True if the line can only be meant as a row, like `| a | b |` and unlike `|V| = |E|`.
    var isTableRow: Bool { hasPrefix("| ") && hasSuffix("|") }

    /// The cells of a row such as `| a | b |`. `\|` is a bar within a cell, also in code.
    var tableCells: [String] {
        var cells: [String] = []
        var cell = ""
        for scalar in unicodeScalars.dropFirst(hasPrefix("|") ? 1 : 0) {
            if scalar != "|" {
                cell.unicodeScalars.append(scalar)
            } else if cell.unicodeScalars.last == "\\" {
                // An escaped bar replaces its backslash.
                cell.unicodeScalars.removeLast()
                cell.unicodeScalars.append(scalar)
            } else {
                cells.append(cell.trimmed)
                cell = ""
            }
        }

        let endsWithBar = cell.isEmpty && !cells.isEmpty
        if !endsWithBar { cells.append(cell.trimmed) }
        return cells
    }

    /// The alignments in the rule below a table's header, such as `|---|:-:|--:|`; nil for other
    /// lines.
    var delimiterRowAlignments: [MarkdownBlock.Alignment]? {
        let ruleCharacters = "-:|= "
        guard contains("|"), allSatisfy(ruleCharacters.contains) else { return nil }
        return tableCells.map { cell in
            guard cell.hasSuffix(":") else { return .left }
            return cell.hasPrefix(":") ? .center : .right
        }
    }

    /// Returns the alignments of the columns if the line is a table's header; nil if it is not.
    /// `nextLine` is the untrimmed line below it, which must be a rule such as `|---|--:|`.
    func headerAlignments(above nextLine: String) -> [MarkdownBlock.Alignment]? {
        guard utf8.contains(UInt8(ascii: "|")) else { return nil }

        // The rule may stand in a quote, and a comment may follow it.
        let rule = nextLine.drop { $0 == ">" || $0.isWhitespace }.prefix { $0 != "<" }
        guard let alignments = rule.trimmed.delimiterRowAlignments else { return nil }

        // Without a leading bar, as in `a | b`, the line must have as many cells as the rule.
        let isHeader = hasPrefix("|") || alignments.count == tableCells.count
        return isHeader ? alignments : nil
    }

    // MARK: Definitions

    /// The form in which the label of a link, such as the `SWIM` of `[SWIM]`, is compared: in lower
    /// case, and with single spaces.
    var normalizedLinkLabel: String {
        lowercased().split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    /// The label that a line such as `[^1]: A remark` defines, with its `^`.
    var footnoteLabel: Substring? {
        guard hasPrefix("[^") else { return nil }
        let label = dropFirst().prefix { $0 != "]" && !$0.isWhitespace }
        guard label.count > 1, self[label.endIndex...].hasPrefix("]:") else { return nil }
        return label
    }

    /// The `normalizedLinkLabel` that a line such as `[swim]: https://…` defines.
    var linkDefinitionLabel: String? {
        guard hasPrefix("["), !hasPrefix("[^") else { return nil }

        var scanner = InlineScanner(self)
        guard let label = scanner.readLabel(), !label.isEmpty, scanner.read(":") else { return nil }

        // The rest of the line must be exactly one target: a URL, perhaps with a title.
        guard !scanner.isAtEnd, scanner.skipLinkTarget(), scanner.isAtEnd else { return nil }
        return label
    }

    // MARK: HTML

    /// True if the line begins with a tag that ends a paragraph, such as `<details>`.
    var beginsWithBlockTag: Bool {
        guard hasPrefix("<") else { return false }
        var scanner = InlineScanner(self)
        guard let tag = scanner.readAngleBrackets().flatMap(HTMLTag.init) else { return false }
        return tag.isBlock
    }

    /// True for a line of tags that show nothing, such as `</details>`.
    var isOnlyTags: Bool { hasPrefix("<") && hasOnlyTags(ignoringSummary: false) }

    /// True if the only text of the line is a summary, as in `<details><summary>Why?</summary>`.
    var isOnlySummaryElement: Bool { beginsWithBlockTag && hasOnlyTags(ignoringSummary: true) }

    /// Returns true if the line has only spaces, `<br>` and presentational tags, such as `<b>`,
    /// `<details>` and `<summary>`. If `ignoringSummary` is true, anything may stand between
    /// `<summary>` and `</summary>`.
    private func hasOnlyTags(ignoringSummary: Bool) -> Bool {
        var scanner = InlineScanner(self)
        var isInIgnoredSummary = false
        while let scalar = scanner.currentScalar {
            let start = scanner.position
            let tag = scanner.readAngleBrackets().flatMap(HTMLTag.init)
            if let tag, tag.isPresentational || tag.name == "br" {
                if tag.name == "summary" { isInIgnoredSummary = ignoringSummary && !tag.isClosing }
            } else if scalar == " " || isInIgnoredSummary {
                // Advance by one scalar only, even if the scanner has read some other tag.
                scanner.position = start + 1
            } else {
                return false
            }
        }
        return true
    }
}

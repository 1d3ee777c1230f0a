import Text

/// A block of the subset of GitHub's Markdown that lessons use.
struct MarkdownBlock {
    enum Kind: Equatable {
        case heading(level: Int)
        /// A paragraph, or an item of a list with its marker.
        case paragraph
        /// An item of a task list, without its marker.
        case task(isChecked: Bool)
        /// A row of a table.
        case row
        /// A fenced code block with its lines, which begin in the line after the fence.
        case code([String])
    }

    let kind: Kind
    /// The text without its marker; for a code block, the name of its language.
    var text: String
    /// The number of the first line, from 1.
    let line: Int

    var headingLevel: Int? { if case .heading(let level) = kind { level } else { nil } }

    /// Returns the blocks of `text`, without comments, `<details>` tags, rules and front matter.
    static func blocks(in text: String) throws(LessonError) -> [MarkdownBlock] {
        let source = text.lines
        let lines = source.map(\.trimmed)
        var blocks: [MarkdownBlock] = []
        var index = lines.first == "---" ? (lines.dropFirst().firstIndex(of: "---") ?? 0) + 1 : 0
        var isContinued = false
        while index < lines.count {
            var line = lines[index]
            let number = index + 1
            index += 1
            if line.hasPrefix("```") || line.hasPrefix("~~~") {
                let fence = line.prefix(3)
                guard let end = lines[index...].firstIndex(where: { $0.hasPrefix(fence) }),
                    lines[end].allSatisfy({ $0 == fence.first })
                else {
                    throw LessonError(
                        line: number, "the code block has no end: add a line \(fence)")
                }
                let language = line.drop { $0 == fence.first }.trimmed
                blocks.append(
                    Self(kind: .code(Array(source[index..<end])), text: language, line: number))
                (index, isContinued) = (end + 1, false)
                continue
            }
            line = try removingComments(from: line, continuingIn: lines, at: &index)
            // Answers may be folded away on GitHub.
            let isHTML = ["<details", "</details", "<summary"].contains(where: line.hasPrefix)
            guard !line.hasPrefix("##") || line.drop(while: { $0 == "#" }).first?.isLetter != true
            else {
                throw LessonError(line: number, "put a space after the # signs of a heading")
            }
            if isHTML || line.allSatisfy({ "-=|:_* ".contains($0) }) {
                isContinued = false
            } else if let block = Self(marked: line, number: number) {
                blocks.append(block)
                isContinued = block.headingLevel == nil && block.kind != .row
            } else if case let words = line.trimmingPrefix(">").trimmed, isContinued {
                blocks[blocks.count - 1].text += " " + words
            } else {
                blocks.append(
                    Self(kind: .paragraph, text: line.trimmingPrefix(">").trimmed, line: number))
                isContinued = true
            }
        }
        return blocks
    }

    /// Returns `line` without its comments. `index` is that of the next line in `lines`, and moves
    /// past the lines that a comment takes.
    private static func removingComments(
        from line: String, continuingIn lines: [String], at index: inout Int
    ) throws(LessonError) -> String {
        guard line.utf8.contains(UInt8(ascii: "<")) else { return line }
        let number = index
        var (kept, rest) = ("", line[...])
        while let start = rest.firstRange(of: "<!--"),
            rest[..<start.lowerBound].count(where: { $0 == "`" }).isMultiple(of: 2)
        {
            kept += rest[..<start.lowerBound]
            rest = rest[start.upperBound...]
            while rest.firstRange(of: "-->") == nil, index < lines.count {
                (rest, index) = (lines[index][...], index + 1)
            }
            guard let end = rest.firstRange(of: "-->") else {
                throw LessonError(line: number, "the comment has no end: add -->")
            }
            rest = rest[end.upperBound...]
        }
        kept += rest
        return kept.trimmed
    }
}

extension MarkdownBlock {
    /// Creates the block that `line` begins with a marker; nil if it has none.
    private init?(marked line: String, number: Int) {
        let marker = line.prefix { !$0.isWhitespace }
        let rest = line.dropFirst(marker.count).trimmed
        let isBullet = ["-", "*", "+"].contains(marker)
        let isNumbered = marker.count == 2 && marker.last == "." && marker.first?.isNumber == true
        if marker.allSatisfy({ $0 == "#" }) {
            self.init(kind: .heading(level: marker.count), text: rest, line: number)
        } else if line.hasPrefix("|") {
            self.init(kind: .row, text: line, line: number)
        } else if !isBullet && !isNumbered {
            return nil
        } else if let box = ["[ ]", "[]", "[x]", "[X]"].first(where: rest.hasPrefix) {
            let kind = Kind.task(isChecked: box.lowercased() == "[x]")
            self.init(kind: kind, text: rest.dropFirst(box.count).trimmed, line: number)
        } else {
            self.init(kind: .paragraph, text: isBullet ? "- \(rest)" : line, line: number)
        }
    }
}

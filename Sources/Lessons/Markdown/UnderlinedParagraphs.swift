/// The paragraphs of a lesson that are underlined with `===` or `---`:
///
///     Push and pull
///     -------------
///
/// CommonMark makes each of them a heading (§4.3 of version 0.31.2, "Setext headings"). But `---`
/// is also written as a rule right below a text, so here only the lesson's title and the starts of
/// its chapters become headings. That depends on later blocks, so it is decided at the file's end.
struct UnderlinedParagraphs {
    /// The level of `===` and of `#`.
    private static var titleLevel: Int { 1 }
    /// The level of `---` and of `##`.
    private static var chapterLevel: Int { 2 }

    /// The level of each underline, by the index of its paragraph among the blocks.
    private var levels: [Int: Int] = [:]

    mutating func add(at index: Int, level: Int) { levels[index] = level }

    /// Turns underlined paragraphs into headings, and returns a remark on each that stays.
    ///
    /// - `===` makes the title, unless there is a title already, or an underline began a chapter.
    /// - `---` begins a chapter if a *scenario* follows: the code block that a chapter runs. But if
    ///   the chapter above still lacks its scenario, the code block belongs to that chapter.
    func makeHeadings(in blocks: inout [MarkdownBlock]) -> [LessonError] {
        guard !levels.isEmpty else { return [] }

        // In a file that has chapters with `##`, only code in the language `gossip` shows that an
        // underline begins another chapter. In other files, any code block does.
        let needsGossipCode = blocks.contains { $0.headingLevel == Self.chapterLevel }

        let preface = blocks.prefix { $0.headingLevel != Self.chapterLevel }
        var isPastTitle = preface.contains { $0.headingLevel == Self.titleLevel }
        var chapterLacksCode = false
        var remarks: [LessonError] = []

        for index in blocks.indices {
            if let level = levels[index] {
                let isTitle = level == Self.titleLevel && !isPastTitle
                let beginsChapter =
                    level != Self.titleLevel && !chapterLacksCode
                    && hasScenario(after: index, in: blocks, needsGossipCode: needsGossipCode)
                if isTitle || beginsChapter {
                    blocks[index].kind = .heading(level: level)
                    isPastTitle = true
                } else {
                    remarks.append(Self.remark(on: blocks[index]))
                }
            }

            if blocks[index].headingLevel == Self.chapterLevel {
                chapterLacksCode = true
            } else if blocks[index].isCode {
                chapterLacksCode = false
            }
        }
        return remarks
    }

    /// Returns true if a code block follows `index` before another chapter can begin.
    private func hasScenario(after index: Int, in blocks: [MarkdownBlock], needsGossipCode: Bool)
        -> Bool
    {
        for next in index + 1..<blocks.count {
            let block = blocks[next]
            if block.headingLevel == Self.chapterLevel || levels[next] == Self.chapterLevel {
                break
            }
            if needsGossipCode ? block.isScenario : block.isCode { return true }
        }
        return false
    }

    private static func remark(on paragraph: MarkdownBlock) -> LessonError {
        LessonError(
            line: paragraph.line,
            "GitHub shows an underlined text as a heading: put an empty line above "
                + "the rule, or write a heading with # signs")
    }
}

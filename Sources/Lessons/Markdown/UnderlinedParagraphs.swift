/// The paragraphs of a lesson that are underlined with `===` or `---`:
///
///     Push and pull
///     -------------
///
/// CommonMark makes each underlined paragraph a heading (§4.3 of version 0.31.2, "Setext
/// headings"). But `---` is also written as a horizontal rule right below a text, so here only the
/// lesson's title and the starts of its chapters become headings. That depends on later blocks, so
/// it is decided at the file's end.
struct UnderlinedParagraphs {
    /// The level of `===` and of `#`.
    private static var titleLevel: Int { 1 }
    /// The level of `---` and of `##`.
    private static var chapterLevel: Int { 2 }

    /// The level of each underline, by the index of its paragraph among the blocks.
    private var levels: [Int: Int] = [:]

    mutating func add(at index: Int, level: Int) { levels[index] = level }

    /// Turns underlined paragraphs into headings, and returns a warning about each that stays a
    /// paragraph.
    ///
    /// - `===` makes the title, unless there is a title already, or an underline began a chapter.
    /// - `---` begins a chapter if a scenario's code block follows. But if the chapter above has no
    ///   code block yet, the scenario belongs to the chapter above.
    ///
    /// For example, with an underline `---` below `Try it` and below `Pull`:
    ///
    ///     ## Push
    ///     Try it         stays a paragraph, because `Push` still awaits its code
    ///     (a scenario)
    ///     Pull           begins a chapter
    ///     (a scenario)
    func makeHeadings(in blocks: inout [MarkdownBlock]) -> [LessonError] {
        guard !levels.isEmpty else { return [] }

        // So far, only lines such as `# Gossip` and `## Push` are headings.
        let hasHashChapters = blocks.contains { $0.headingLevel == Self.chapterLevel }
        let preface = blocks.prefix { $0.headingLevel != Self.chapterLevel }
        var isTitleAllowed = !preface.contains { $0.headingLevel == Self.titleLevel }
        var chapterAwaitsCode = false
        var remarks: [LessonError] = []

        for index in blocks.indices {
            if let level = levels[index] {
                let becomesHeading: Bool
                if level == Self.titleLevel {
                    becomesHeading = isTitleAllowed
                } else if chapterAwaitsCode {
                    becomesHeading = false
                } else {
                    becomesHeading = hasScenario(
                        after: index, in: blocks, hasHashChapters: hasHashChapters)
                }

                if becomesHeading {
                    blocks[index].kind = .heading(level: level)
                    // No underlined title can follow an underlined heading.
                    isTitleAllowed = false
                } else {
                    remarks.append(Self.remark(on: blocks[index]))
                }
            }

            if blocks[index].headingLevel == Self.chapterLevel {
                chapterAwaitsCode = true
            } else if blocks[index].isCode {
                chapterAwaitsCode = false
            }
        }
        return remarks
    }

    /// Returns true if a scenario follows `index` before another chapter can begin.
    ///
    /// If the file `hasHashChapters`, which begin with `##`, only code in the language `gossip`
    /// counts as a scenario. In other files, any code block does.
    private func hasScenario(after index: Int, in blocks: [MarkdownBlock], hasHashChapters: Bool)
        -> Bool
    {
        for next in index + 1..<blocks.count {
            let block = blocks[next]
            let mayBeginChapter =
                block.headingLevel == Self.chapterLevel || levels[next] == Self.chapterLevel
            if mayBeginChapter { return false }

            let countsAsScenario = hasHashChapters ? block.isScenario : block.isCode
            if countsAsScenario { return true }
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

/// A block of GitHub's Markdown, without the quotes and lists around it.
///
/// The line `> Push *or* pull` is a paragraph with the text `Push *or* pull` and the prefix `│ `.
/// The text still has its inline markup, which `InlineText` removes.
struct MarkdownBlock {
    enum Kind: Equatable {
        case heading(level: Int)
        case paragraph
        /// An item of a task list, without its box.
        case task(isChecked: Bool)
        /// A row of a table. Only a table's first row has the alignments of the columns.
        case row(alignments: [Alignment]?)
        /// A fenced code block with its lines, which begin in the line after the fence.
        case code([String])
    }

    enum Alignment {
        case left, center, right
    }

    var kind: Kind
    /// The text with its line breaks; for a code block, the name of its language.
    var text: String
    /// The number in the file of each line of `text`, from 1.
    var lineNumbers: [Int]
    /// The bullets, numbers and bars of quotes before the first line, and before further lines.
    var firstLinePrefix = ""
    var continuationPrefix = ""
    /// The labels that the file defines for links and footnotes, in lower case and with single
    /// spaces: `swim` for `[SWIM]: https://a.org`.
    var definedLinkLabels: Set<String> = []

    var line: Int { lineNumbers[0] }

    var headingLevel: Int? { if case .heading(let level) = kind { level } else { nil } }

    var isCode: Bool { if case .code = kind { true } else { false } }

    var isTask: Bool { if case .task = kind { true } else { false } }

    /// The text without markup. Braces, as in `{max}`, stay ordinary text.
    var plain: InlineText { InlineText(text, in: self) }

    /// True for a code block in the language `gossip`: a chapter's *scenario*, which says what it
    /// runs.
    var isScenario: Bool { isCode && text == "gossip" }
}

extension [MarkdownBlock] {
    /// The index of the scenario among a chapter's blocks: the first code block in the language
    /// `gossip`, or else the first code block that is not in the language `math`.
    var scenarioIndex: Int? {
        firstIndex(where: \.isScenario) ?? firstIndex { $0.isCode && $0.text != "math" }
    }
}

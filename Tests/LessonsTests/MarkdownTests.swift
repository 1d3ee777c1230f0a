import Engine
import Testing
import Text

@testable import Lessons

/// Markdown on the screen. Unless there is a remark, the words are those that cmark-gfm shows.
@Suite struct MarkdownTests {
    private static let flood = "do: broadcast n0@0.3"

    /// Returns the lines of a chapter's `text`, which begins in line 6, and the remarks on it.
    private func shown(_ text: String) throws -> (lines: [String], remarks: [String]) {
        let lesson = try Lesson(Example.source(Self.flood, text), name: "mine.md")
        let chapter = lesson.chapters[0]
        return (
            chapter.introduction.lines(width: 76, try ChapterResult(chapter).readings),
            lesson.remarks.map { "\($0.line): \($0.message)" }
        )
    }

    @Test(arguments: [
        ("2*(n-1) messages, or 3*(n-1)", "2*(n-1) messages, or 3*(n-1)"),
        ("Cut n0|* and then n1|*, as you like", "Cut n0|* and then n1|*, as you like"),
        ("***a** b* snake_case_name **open", "a b snake_case_name **open"),
        ("``a ` b`` and a lone `", "a ` b and a lone `"),
        ("&le; 5&nbsp;ms &rarr; R&amp;D &#65; AT&T", "≤ 5 ms → R&D A AT&T"),
        ("&#0; &#123;max}", "\u{FFFD} {max}"),
        ("[gossip](https://a.org/Gossip_(protocol) \"Title\") now", "gossip now"),
        ("[a][b], [b] and [c]\n\n[b]: https://a.org", "a, b and [c]"),
        ("[a [b](x) c](y) d](z)", "[a b c](y) d](z)"), ("](]( [a](", "](]( [a]("),
        ("<http://a> <http://b", "http://a <http://b"),
        ("<details><summary>Why?</summary>Cycles.</details>", "Why? Cycles."),
        ("log<sub>2</sub> n<sup>2</sup> <kbd>q</kbd>", "log₂ n² q"),
        ("It costs $5 or $6.", "It costs $5 or $6."), ("|V| = |E| + 1", "|V| = |E| + 1"),
        (#"$O(\log_2 n)$ and $\frac{b}{n}$"#, "O(log₂ n) and b/n"),
        (#"$\frac{a+b}{2c} \le \sqrt{n}$"#, "(a+b)/(2c) ≤ √n"),
        (#"$\frac{n(n-1)}{2}$, $1/\frac{a}{b}$"#, "n(n-1)/2, 1/(a/b)"),
        (#"$s = e^{-(k+1)(1-s)}$, $x_{max}$"#, "s = e^(-(k+1)(1-s)), x_max"),
        (#"$n = {nodes}$, $a*b*c$"#, "n = 25, a*b*c"),
        ("$$\na\n- b\n=\nc\n$$", "a - b = c"), ("```math\n\\beta^2\n```", "β²"),
    ])
    func `Inline markup becomes its text`(source: String, line: String) throws {
        let (lines, remarks) = try shown(source)
        #expect(lines == [line] && remarks.isEmpty, "\(lines) \(remarks)")
    }

    @Test(arguments: [
        ("9. nine\n10. ten\n10. eleven", ["9. nine", "10. ten", "11. eleven"]),
        ("- a\n  - b\n\n    c", ["- a", "  - b", "    c"]),
        ("in\n1986. we", ["in 1986. we"]), ("> a\nb", ["│ a b"]),
        ("a  \nb\\\nc<br>d", ["a", "b", "c", "d"]),
        ("| a | b |\n|---|---|\n| - | - |\n| 1 | 2 |", ["a   b", "-   -", "1   2"]),
        ("a | b\n--|--:\n`x\\|y` | 123", ["a       b", "x|y   123"]),
        ("````text\n```\n{a} *b*\n````", ["```", "{a} *b*"]),
    ])
    func `Blocks keep their lines`(source: String, expected: [String]) throws {
        let (lines, remarks) = try shown(source)
        #expect(lines == expected && remarks.isEmpty, "\(lines) \(remarks)")
    }

    @Test func `A long closing fence may have a space after it`() throws {
        let (lines, remarks) = try shown("~~~~text\n~~~\na\n~~~~ ")
        #expect(lines == ["~~~", "a"] && remarks.isEmpty, "\(lines) \(remarks)")
    }

    @Test(arguments: [
        ("a\n![map](map.png)", "7: an image cannot be shown"),
        ("~~old~~", "6: text cannot be struck through"),
        ("2*n or 3*n", "6: GitHub shows the text between two stars in italics"),
        ("&nosuch;", "6: the entity '&nosuch;' is not known"),
        ("<video>", "6: '<video>' is shown as it is written"),
        (#"$\underbrace{a}$"#, "6: the formula is not shown as on GitHub"),
        ("a\n\n    code", "8: GitHub shows an indented line as code"),
        ("a\n---\nb", "6: GitHub shows an underlined text as a heading"),
        ("| a |\n|---|\n| 1 | 2 |", "8: GitHub hides the cells beyond"),
        ("```mermaid\ngraph\n```", "6: a diagram cannot be shown"),
        ("a\n```gossip\nuntil: 1\n```", "7: this block is shown, and not run"),
        ("a  \nb  \nc  \nd  \ne  \nf  \ng", "6: the text has no room for its line breaks"),
    ])
    func `A difference from GitHub is a remark, and no mistake`(source: String, expected: String)
        throws
    {
        let remarks = try shown(source).remarks
        #expect(remarks.count == 1 && remarks[0].hasPrefix(expected), "\(remarks)")
        #expect(Example.mistakes(in: Example.source(Self.flood, source)) == [])
    }

    @Test func `An answer that the text below the choices replaces gets a remark`() throws {
        let text = """
            Watch.
            ### Answer
            First.
            ### When?
            - [ ] soon
            - [x] after 800 ms `max = 800ms`

            Second.
            """
        #expect(
            try shown(text).remarks == ["8: the text in line 13 replaces this one: join the two"])
    }

    @Test func `Underlined headings are the title and begin chapters`() throws {
        let body = "```gossip\n```\nText.\n\n"
        let lesson = try Lesson("Title\n===\n## One ##\n\(body)Two\n---\n\(body)", name: "a.md")
        #expect(lesson.title == "Title" && lesson.chapters.map(\.title) == ["One", "Two"])
        #expect(lesson.remarks.isEmpty)
    }

    @Test func `A formula in a title is shown, and its name can be typed`() throws {
        let chapter = try Lesson("# A\n## Rate $\\beta^2$\n```\n```\nB", name: "a.md").chapters[0]
        #expect(chapter.title == "Rate β²" && chapter.name == "rate-beta-2")
    }

    @Test func `The courses have no remarks`() {
        for course in Course.all { #expect(course.lesson.remarks == [], "\(course.name)") }
    }

    /// Any text is refused with a line that exists, or laid out without control characters.
    @Test(arguments: 0..<4)
    func `No markup stops the program`(seed: Int) {
        var random = RandomStream(seed: UInt64(seed), purpose: .workload)
        let pieces = [
            "*", "__", "~", "`", "```", "$", "$$", "\\", "\\frac", "^", "{", "}", "{max}", "[", "]",
            "](", ")", "!", "<", ">", "<sub>", "</sub>", "<br>", "&#0;", "&#27;", "|", "---", "- ",
            "1. ", "://", "[^a]", ":", "\n", "\n", " ", "\t", "a", "\u{301}", "\0",
        ]
        for _ in 0..<150 {
            let text = (0..<12).map { _ in pieces[Int.random(in: pieces.indices, using: &random)] }
            let source = Example.source("", text.joined())
            let numbers = 1...source.lines.count
            do throws(InvalidLesson) {
                let lesson = try Lesson(source, name: "mine.md")
                let lines = lesson.chapters[0].introduction.lines(width: 76, [:])
                #expect(lines.allSatisfy { $0 == $0.terminalEscaped }, "seed \(seed): \(text)")
                #expect(lesson.remarks.allSatisfy { numbers.contains($0.line) }, "\(text)")
            } catch {
                #expect(error.errors.allSatisfy { numbers.contains($0.line) }, "\(text)")
            }
        }
    }
}

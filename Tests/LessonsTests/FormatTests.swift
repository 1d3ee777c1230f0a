import Engine
import Foundation
import TestSupport
import Testing
import Text

@testable import Lessons

/// Reading and checking lesson files.
@Suite struct FormatTests {
    private static let flood = "do: broadcast n0@0.3"

    @Test func `A chapter has its scenario, commands, question and texts`() throws {
        let chapter = try Example.chapter(
            "name: One, first\nscenario: --topology ring\ndo: heal@2\ndo: kill n3@1\nask: 1.5",
            Example.question + "\n### More\nRead on.")
        #expect(chapter.names == ["one", "first"] && chapter.title == "Chapter")
        #expect(chapter.scenes[0].scenario.topology == .ring)
        #expect(chapter.scenes[0].cues.map(\.command) == [.kill(NodeID(3)), .heal])
        #expect(chapter.end == .zero + .seconds(4))
        let question = try #require(chapter.question)
        #expect(
            question.correctChoiceIndex == 1 && question.instant == .zero + .milliseconds(1_500))
        #expect(question.choices.map { $0.text.singleLineText([:]) } == ["soon", "after 800 ms"])
        #expect(chapter.furtherReadingOrHint.singleLineText([:]) == "Read on.")
    }

    @Test func `A file is read as editors and word processors save it`() throws {
        let plain = Example.source(
            "scenario: --topology 'grid' --fault \"kill n12 at 9\"\ndo: cut n1-n2|n6@0.1 broadcast n0@0.3",
            Example.question)
        let expected = try Lesson(plain, name: "a")
        let variants = [
            plain.replacing("\n", with: "\r\n"), plain.replacing("\n", with: "\r"),
            plain.replacing("'grid'", with: "‘grid’").replacing("\"kill", with: "“kill")
                .replacing("9\"", with: "9”"),
            plain.replacing("--", with: "–").replacing("n1-n2", with: "n1–n2"),
            plain.replacing("--", with: "—").replacing(": ", with: ":\u{A0}"),
            plain.replacing("\n", with: " \t\n"), plain.replacing("```", with: "~~~"),
            plain.replacing("- [", with: "* [").replacing("[x]", with: "[X]"),
            plain.replacing("gossip", with: "").replacing("scenario", with: "Scenario"),
        ]
        for variant in variants {
            let chapter = try Lesson(variant, name: "a").chapters[0]
            #expect(chapter == expected.chapters[0], "\(variant)")
        }
    }

    @Test(arguments: [
        ("**Bold**, *slanted* and `a*b*`: 2 * 3 * 4", ["Bold, slanted and a*b*: 2 * 3 * 4"]),
        ("[A link](https://example.org) <https://example.org>", ["A link https://example.org"]),
        (
            "_one_ __two__ send_empty 2 * 3\n<details><summary>Spoiler</summary>",
            ["one two send_empty 2 * 3"]
        ),
        ("{0-4} \\{max} `{max}`", ["{0-4} {max} {max}"]),
        ("one\ntwo <!-- not\nthis -->\n\nthree\n* four", ["one two", "three", "- four"]),
        ("| a | long |\n|---|---|\n| three | {nodes} |", ["a       long", "three   25"]),
        ("red \u{1B}[31m", ["red \u{1B}[31m".terminalEscaped]),
    ])
    func `Markdown becomes plain lines`(source: String, lines: [String]) throws {
        let chapter = try Example.chapter(Self.flood, source)
        let readings = try ChapterResult(chapter).readings
        #expect(chapter.introduction.lines(width: 76, readings) == lines)
    }

    @Test(arguments: [
        ("senario: --topology ring", "4: there is no key 'senario'; did you mean 'scenario'?"),
        ("until 3", "4: put a colon right after 'until'"),
        ("until: 3\nuntil: 4", "5: 'until' is in line 4 already"),
        ("scenario: --topology rnig", "did you mean 'ring'?"),
        ("scenario: --count 5", "4: Unknown option '--count'. Did you mean '--node-count'?"),
        ("scenario: --bin ./node", "4: Unknown option '--bin'"),
        ("scenario: --node-count 5000", "4: a lesson has at most 2,000 nodes"),
        ("scenario: --do 'heal@1'", "4: put the commands into a line of their own"),
        ("\ndo: broadcast n0", "5: 'broadcast n0' has no time"),
        ("do: heal@1 end@3", "4: write the end in a line of its own"),
        ("do: heal at 5000", "4: a chapter lasts at most 600 s"),
        ("do: drop message 3@1", "2: there is no message 3"),
        ("scenario: --time-limit 1 --recovery 1\ndo: kill n3@100", "before the command at 100 s"),
        ("topology: ring", "4: options go after 'scenario', as in 'scenario: --topology ring'"),
        (
            "do: broadcast n0@0, heal@1 # a remark\ncheck: max > nodes",
            "5: 'max > nodes' compares different units"
        ),
        (
            "scenario: --latency 401\ndo: broadcast n0@0\nuntil: 4\ncheck: max = 3.2s",
            "7: the run has max 3,208 ms, not 3,200 ms"
        ),
        ("do: drop message 3@99999", "4: a chapter lasts at most 600 s"),
        ("do: heal@3\nuntil: 2", "5: 'until' must be later than 3 s"),
        ("compare a: --rate 1", "4: a chapter compares 2 to 4 clusters"),
        ("do b: heal@1", "4: no cluster is called 'b'"),
        ("view: mpa", "4: there is no view 'mpa'; did you mean 'map'?"),
        ("view: membership", "4: this view needs a failure detector"),
        ("view: path", "4: this view needs hops that take time to send"),
        ("ask: 1", "4: 'ask' needs a question"),
        ("select: n25", "4: there is no node 'n25'"),
        ("compare a:\ncompare b:\nselect: n1", "6: compared clusters have no selected node"),
        ("until: 3\nfrom: 3", "5: 'from' must be earlier than the end at 3 s"),
        ("scenario: --time-limit 1 --recovery 1\nfrom: 9", "give an earlier 'from'"),
        ("name: 12", "4: a chapter's name has letters"),
        ("change: links", "4: this line is for puzzles"),
        ("check: diamter = 8", "4: there is no metric 'diamter'; did you mean 'diameter'?"),
        (
            "check: max < 800",
            "4: 'max < 800' must end with a value with its unit, as in 'max < 800ms'"
        ),
        ("check: diameter < 8,5", "4: 'diameter < 8,5' must end with a value"),
        ("scenario: --topology total --node-count 300 --rate 1000", "2: this takes more than"),
        ("scenario: --topology total --node-count 300 --rate 1000000", "GB of memory"),
        ("check: diameter = 7", "4: the run has diameter 8, not 7"),
        ("check: rounds = 7", "4: the run has no value for 'rounds'"),
        ("check: nodes at 9 = 25", "4: 'nodes at 9' is after the end at 2 s"),
    ])
    func `A mistake in the code block has its line, and what would be right`(
        fields: String, expected: String
    ) {
        let mistakes = Example.mistakes(in: Example.source(fields))
        #expect(mistakes.count == 1 && mistakes[0].contains(expected), "\(mistakes)")
    }

    @Test(arguments: [
        (
            "[x] after 800 ms `max = 800ms`", "[x] late `max > 1s`",
            "9: the marked answer is wrong: the run has max 800 ms, not > 1,000 ms"
        ),
        ("max < 800ms", "max <= 800ms", "8: the run shows this answer"),
        (" `max = 800ms`", "", "9: end the marked answer with a condition"),
        ("[ ]", "[x]", "9: mark exactly one answer"),
        ("### When", "###When", "7: put a space after"),
        ("800ms`\n\n", "800ms`\n- never\n", "10: an answer begins with"),
        ("max < 800ms", "detect < 1s", "8: the run has no value for 'detect'"),
        ("[x]", "[ ]", "8: mark exactly one answer"),
        ("### When?\n", "", "7: put the question above its answers"),
        ("{max}", "{maxx}", "11: there is no metric 'maxx'"),
        ("{max}", "\\frac{b}{n}", "11: '{b}' is no metric: put a formula between $ signs"),
        ("{max}", "{max", "11: the placeholder has no end"),
        ("{max}", "{max of ring}", "11: 'max of ring' must be 'max' or 'max at 1.5'"),
        ("{max}", "{error}", "11: the run has no value for 'error'"),
        ("{max}.", "{max}.\n### Notes", "12: a heading in a chapter is"),
        (
            "It took", String(repeating: "word ", count: 70),
            "11: this text takes 5 lines at 80x24: shorten it to 4"
        ),
        ("soon", String(repeating: "word ", count: 16), "8: this text takes 2 lines"),
        ("Watch.", String(repeating: "x", count: 77), "6: this text has a line of 77 columns"),
        ("Watch.", "", "2: the chapter has no text"),
    ])
    func `A mistake in the text has its line`(old: String, new: String, expected: String) {
        #expect(Example.mistakes(in: Example.source(Self.flood, Example.question)) == [])
        let text = Example.question.replacing(old, with: new)
        let mistakes = Example.mistakes(in: Example.source(Self.flood, text))
        #expect(mistakes.count == 1 && mistakes[0].hasPrefix(expected), "\(mistakes)")
    }

    @Test func `Mistakes in the structure are found in every chapter`() {
        #expect(Example.mistakes(in: "") == ["1: a lesson begins with its title, as in '# Gossip'"])
        #expect(Example.mistakes(in: "# A\n\ntext")[0].hasPrefix("3: a lesson needs a chapter"))
        #expect(
            Example.mistakes(in: "# A\n## B\n```\n")[0].hasPrefix("3: the code block has no end"))
        let chapter = "## B\n```\n```\ntext\n"
        let mistakes = Example.mistakes(in: "# A\n\(chapter)## C\ntext\n\(chapter)")
        #expect(
            mistakes.map { $0.prefix(26) } == [
                "6: a chapter needs a code ", "8: the chapter in line 2 i",
            ])
    }

    @Test func `A lesson reads only the files beside it`() throws {
        let files = FileManager.default
        let root = NSTemporaryDirectory() + "lesson-" + UUID().uuidString
        try files.createDirectory(atPath: "\(root)/in/below", withIntermediateDirectories: true)
        defer { try? files.removeItem(atPath: root) }
        for name in ["outside.txt", "in/beside.txt", "in/below/deep.txt"] {
            try Data("a b\nb c\n".utf8).write(to: URL(fileURLWithPath: "\(root)/\(name)"))
        }
        try files.createSymbolicLink(
            atPath: "\(root)/in/link.txt", withDestinationPath: "../outside.txt")
        func lesson(_ fields: String) throws -> Lesson {
            try Data(Example.source(fields).utf8).write(to: URL(fileURLWithPath: "\(root)/in/a.md"))
            return try Lesson(path: "\(root)/in/a.md")
        }
        for name in ["beside.txt", "./beside.txt", "beside.txt+n0-n2"] {
            let scene = try lesson("scenario: --topology \(name)\ndo: kill b@1").chapters[0].scenes[
                0]
            #expect(scene.scenario.nodeCount == 3 && scene.cues[0].command == .kill(NodeID(1)))
        }
        let others = [
            "../outside.txt", "\(root)/outside.txt", "link.txt", "below/deep.txt",
            "%2E%2E/outside.txt",
        ]
        for (index, name) in others.enumerated() {
            let lines = [
                "scenario: --topology \(name)", "scenario: --topology=\(name)",
                "scenario: --latency-map \(name)", "do: topology \(name)@1",
            ]
            for line in LongTests.areWanted ? lines : [lines[index % lines.count]] {
                let error = #expect(throws: InvalidLesson.self) { try lesson(line) }
                #expect(
                    error?.description.contains("only regular files in its own folder") == true,
                    "\(line): \(error?.description ?? "")")
            }
        }
    }

    /// A damaged lesson is refused with a line that exists, or it can be checked.
    @Test(arguments: 0..<(LongTests.areWanted ? 4 : 1))
    func `No damage to a lesson stops the program`(seed: Int) {
        var random = RandomStream(seed: UInt64(seed), purpose: .workload)
        let sources = [
            Example.source("compare a:\ncompare b: --loss 0.1\n" + Self.flood, "{max of a at 1}"),
            Example.source(Self.flood, Example.question), Example.source(Example.puzzle),
        ]
        let pieces = [
            "", "\n", "`", "```", "{", "}", "#", "## ", "- [x] ", "|", "<!--", "@", ":", " at ",
            " of ", "'", "\\", "-", "0", "999999999999999999999", "é", ",", "=", "](",
        ]
        for round in 0..<(LongTests.areWanted ? 150 : 45) {
            var text = Array(sources[round % sources.count])
            for _ in 0..<Int.random(in: 1...3, using: &random) {
                let start = Int.random(in: 0..<text.count, using: &random)
                let end = min(text.count, start + Int.random(in: 0...6, using: &random))
                text.replaceSubrange(
                    start..<end, with: pieces[Int.random(in: pieces.indices, using: &random)])
            }
            let lineCount = text.count { $0 == "\n" } + 1
            for mistake in Example.mistakes(in: String(text)) {
                let line = Int(mistake.prefix { $0 != ":" }) ?? 0
                #expect(
                    (1...lineCount).contains(line), "seed \(seed): \(mistake) in \(String(text))")
            }
        }
    }
}

import Engine
import TestSupport
import Testing

@testable import Homework
@testable import Lessons

/// Solutions as mail, chat programs and forms deliver them.
@Suite struct SubmissionTests {
    private let lesson: Lesson

    init() throws { lesson = try Lesson(Example.source(Example.puzzle), name: "lesson.md") }

    private func read(_ text: String) -> [String] {
        let file = try? SubmissionFile(text, for: lesson)
        return (file?.submissions ?? []).map { submission in
            let solution = submission.solution.map { "\($0.puzzleName): \($0.moves ?? "open")" }
            return "\(submission.line) \(submission.student) / \(solution ?? "none")"
        }
    }

    @Test(arguments: [
        "Ada L: gossip-tui lesson my lesson.md two --solution 'link n0 n1, drop n3>n4'",
        "Ada L  scripts/run lesson puzzles two --solution=\"link n0 n1, drop n3>n4\"",
        "Ada L: /usr/bin/gossip-tui lesson puzzles two –solution ‘link n0 n1, drop n3>n4’",
        "\"Ada L\",\"gossip-tui lesson puzzles two --solution 'link n0 n1, drop n3>n4'\"",
        "Ada L;\"gossip-tui lesson puzzles two --solution \"\"link n0 n1, drop n3>n4\"\"\"",
        "Ada L\ttwo --solution link n0 n1, drop n3>n4",
        "\"gossip-tui lesson puzzles two --solution 'link n0 n1, drop n3>n4'\",Ada L",
        "> Ada L: `gossip-tui lesson puzzles two --solution 'link n0 n1, drop n3&gt;n4'` thanks",
        "Ada L: gossip-tui lesson puzzles two --solution 'link n0 n1,\r\ndrop n3>n4'",
        "Ada L: gossip-tui lesson\npuzzles two\n--solution\n'link n0 n1, drop n3>n4'",
    ])
    func `A line is read in any wrapping`(line: String) {
        #expect(
            read("\r\n# a comment\r\n\(line)\r\n") == [
                "3 Ada L / two: link n0 n1, drop n3>n4"
            ])
    }

    @Test func `A combining mark hides no quote and no separator`() {
        let line = "Ada;\u{301}L: two --solution 'kill n1'\u{301} it's done"
        #expect(read(line) == ["1 Ada, \u{301}L / two: kill n1"])
    }

    @Test func `A quoted cell may follow a space`() {
        let table = "Name, Answer\n\"L, Ada\", \"two --solution 'kill n1, kill n2'\""
        #expect(read(table) == ["2 L, Ada / two: kill n1, kill n2"])
    }

    @Test func `No student and no solution is lost`() {
        let text = """
            A: I could not do it
            #12 B: one --solution 'kill n1' and two --solution 'kill n2'

            C:
            # Your best solutions:
            gossip-tui lesson puzzles one --solution 'kill n3'
            gossip-tui lesson puzzles two --solution 'kill n4'
            D: gossip-tui lesson puzzles one --solution 'kill n5,
            E: gossip-tui lesson puzzles one --solution 'kill n6'

            gossip-tui lesson puzzles one --solution 'kill n7'
            """
        #expect(
            read(text) == [
                "1 A / none", "2 #12 B / one: kill n1", "2 #12 B / two: kill n2",
                "6 C / one: kill n3", "7 C / two: kill n4", "8 D / one: open", "9 E / one: kill n6",
                "11  / one: kill n7",
            ])
    }

    @Test(arguments: [",", ";", "\t"])
    func `A form has a column of names, and one for each puzzle`(separator: String) {
        let command = "gossip-tui lesson puzzles"
        let rows = [
            ["Time", "First name", "Last name", "Puzzle 1", "Your solution to 2"],
            [
                "10:01", "A", "\"B, C\"", "\(command) one --solution 'kill n1'",
                "\"# Mine:\n\(command) two --solution 'kill n2, kill \"\"x y\"\"'\"",
            ],
            ["10:02", "D", "E", "too hard", ""], ["", "", "", "", ""],
        ]
        #expect(
            read(rows.map { $0.joined(separator: separator) }.joined(separator: "\r\n")) == [
                "2 A B, C / one: kill n1", "2 A B, C / two: kill n2, kill \"x y\"", "4 D E / none",
            ])
    }

    /// A damaged file is refused, or its submissions are in lines that exist.
    @Test(arguments: LongTests.sample(0..<2, oneIn: 2))
    func `No damage to a file stops the program`(seed: Int) {
        var random = RandomStream(seed: UInt64(seed), purpose: .workload)
        let command = "gossip-tui lesson lesson.md one --solution 'link n0 n4, link n0 n8'"
        let sources = [
            "Ada: \(command)\n\nBob\nlink n0 n6\n[10:02] <cy> \(command)",
            "Name,Email,Solution\nAda,a@x.org,\(command)\n\"B, C\",,<p>link n0 n6</p>",
            "From: =?utf-8?q?Ad=C3=A4?= <a@x.org>\nContent-Type: multipart/mixed; boundary=b\n\n"
                + "--b\nContent-Transfer-Encoding: base64\n\nbGluayBuMCBuNg==\n--b\n\n\(command)",
        ]
        let pieces = [
            "", "\n", ",", ";", "'", "\"", ":", ": ", "=", "<", ">", "\u{301}", "#", "--",
        ]
        for round in 0..<60 {
            var text = Array(sources[round % sources.count])
            for _ in 0..<Int.random(in: 1...3, using: &random) {
                let start = Int.random(in: 0..<text.count, using: &random)
                let end = min(text.count, start + Int.random(in: 0...6, using: &random))
                text.replaceSubrange(
                    start..<end, with: pieces[Int.random(in: pieces.indices, using: &random)])
            }
            let lines = 1...(text.count { $0 == "\n" } + 1)
            for submission in (try? SubmissionFile(String(text), for: lesson))?.submissions ?? [] {
                #expect(lines.contains(submission.line), "seed \(seed): \(String(text))")
            }
        }
    }
}

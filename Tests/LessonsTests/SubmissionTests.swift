import Testing

@testable import Lessons

/// Solutions as mail, chat programs and forms deliver them.
@Suite struct SubmissionTests {
    private func read(_ text: String) -> [String] {
        Submission.all(in: text).map { submission in
            let solution = submission.solution.map { "\($0.puzzle): \($0.moves ?? "open")" }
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
            read("\u{FEFF}\r\n# a comment\r\n\(line)\r\n") == [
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
                "1 A: I could not do it / none", "2 #12 B / one: kill n1", "2 #12 B / two: kill n2",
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
}
